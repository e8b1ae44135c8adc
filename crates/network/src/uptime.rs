//! The uptime of the machine: a clock that keeps running while the machine sleeps.
//!
//! The clock of the runtime may stop during sleep, as it does on Linux. A node that wakes up would
//! then take outdated state for current. So the node reads both clocks: if they differ, the machine
//! slept.

use std::{
    fmt,
    sync::Arc,
    time::{Duration, SystemTime},
};

use tokio::time::Instant;

use crate::ticks::Ticks;

/// A monotonic clock that counts from an arbitrary start.
#[derive(Clone)]
pub struct Uptime {
    read: Arc<dyn Fn() -> Duration + Send + Sync>,
    ticks: Ticks,
}

impl Uptime {
    /// Creates a clock from a function that never returns an earlier time.
    pub fn new(read: impl Fn() -> Duration + Send + Sync + 'static) -> Self {
        Self { read: Arc::new(read), ticks: Ticks::default() }
    }

    /// Returns the clock of the machine. On Linux this is `CLOCK_BOOTTIME`, which includes sleep.
    /// On other systems it is the clock of the runtime, which may not include sleep: a node there
    /// detects a sleep only through its paths.
    pub fn of_machine() -> Self {
        #[cfg(target_os = "linux")]
        return Self::new(boottime);
        #[cfg(not(target_os = "linux"))]
        return Self::of_runtime();
    }

    /// Returns the clock of the current runtime, which is virtual in simulations.
    pub fn of_runtime() -> Self {
        let zero = Instant::now();
        Self::new(move || zero.elapsed())
    }

    /// Returns the current time of the clock.
    pub fn now(&self) -> Duration {
        (self.read)()
    }

    /// Returns the ticks that all parts of a node with this clock share.
    #[doc(hidden)]
    pub const fn ticks(&self) -> &Ticks {
        &self.ticks
    }

    /// Returns the same clock with ticks of its own, for another node.
    #[doc(hidden)]
    #[must_use]
    pub fn with_own_ticks(self) -> Self {
        Self { ticks: Ticks::default(), ..self }
    }
}

/// Returns the wall-clock time of the machine; `None` if the runtime uses virtual time, as in
/// tests.
#[expect(clippy::disallowed_methods, reason = "this is the machine's clock")]
#[doc(hidden)]
pub fn machine_time() -> Option<SystemTime> {
    let runtime = Instant::now().into_std();
    let machine = std::time::Instant::now();
    let apart = machine.max(runtime) - machine.min(runtime);
    (apart < Duration::from_millis(100)).then(SystemTime::now)
}

#[cfg(target_os = "linux")]
fn boottime() -> Duration {
    let time = rustix::time::clock_gettime(rustix::time::ClockId::Boottime);
    Duration::try_from(time).unwrap_or_default()
}

impl fmt::Debug for Uptime {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("Uptime").field(&self.now()).finish()
    }
}

/// A reading of both clocks at the same moment.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Reading {
    instant: Instant,
    uptime: Duration,
}

impl Reading {
    /// Reads both clocks. The instant is read first, so that a sleep between the two readings is
    /// noticed at once.
    pub fn of(uptime: &Uptime) -> Self {
        let instant = Instant::now();
        Self { instant, uptime: uptime.now() }
    }

    /// Returns the time of the runtime's clock, which may stop during sleep.
    #[doc(hidden)]
    pub const fn instant(&self) -> Instant {
        self.instant
    }

    /// Returns the time that the machine slept between the two readings: the time that the instants
    /// do not include.
    #[doc(hidden)]
    pub fn slept_since(&self, before: &Self) -> Duration {
        let passed = self.uptime.saturating_sub(before.uptime);
        passed.saturating_sub(self.instant.saturating_duration_since(before.instant))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_the_instants_do_not_show_was_slept() {
        let instant = Instant::now();
        let second = Duration::from_secs(1);
        let reading = |instants: u32, uptime: u32| Reading {
            instant: instant + second * instants,
            uptime: second * uptime,
        };
        let before = reading(5, 100);
        assert_eq!(reading(6, 101).slept_since(&before), Duration::ZERO);
        assert_eq!(reading(6, 701).slept_since(&before), second * 600);
        assert_eq!(reading(9, 101).slept_since(&before), Duration::ZERO, "virtual time");
        assert_eq!(reading(5, 99).slept_since(&before), Duration::ZERO);
    }

    #[test]
    fn the_clock_of_the_machine_goes_on() {
        let uptime = Uptime::of_machine();
        let before = uptime.now();
        assert!(uptime.now() >= before);
    }
}
