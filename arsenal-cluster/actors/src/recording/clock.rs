//! The two clocks of the counters: an exact one, and a coarse one that costs nothing to read.
//!
//! Each message is stamped with a *tick*, a tenth of a second. The tick comes from a counter that a
//! dedicated thread advances, because reading a real clock twice would cost a tenth of what ractor
//! needs for a message. The thread rests once a tick has passed that nobody read, so an idle program is
//! not woken for it. Simulated nodes read their virtual time instead.
//!
//! Of the handlers, one in 64 and one per tick are measured; the others are assumed to take as long.

use std::{
    cell::Cell,
    sync::OnceLock,
    thread::{self, Thread},
    time::Duration,
};

use tokio::time::Instant;

use super::{coarse_clock::CoarseClock, node_scope::NodeScope};

/// Length of a tick.
const TICK_NANOS: u64 = 100_000_000;

/// The golden ratio of a tick, which spreads the moments at which ticks are noticed evenly.
const PHASE_STEP: u64 = 61_803_399;

/// Time between the start of the clock and its first reading.
const EARLIER: Duration = Duration::from_secs(60);

/// The coarse clock of real time.
static COARSE: CoarseClock = CoarseClock::new();

/// The thread that advances [`COARSE`], once there has been a record.
static TICKING: OnceLock<Option<Thread>> = OnceLock::new();

thread_local! {
    /// The start of the clock of the simulated node that has its turn.
    static OWN_EPOCH: Cell<Option<Instant>> = const { Cell::new(None) };
}

/// Does work for a simulated node that started at this time. The start of the process would put the ticks
/// elsewhere in each run of a seed.
#[doc(hidden)]
pub fn counting_from<T>(start: Instant, work: impl FnOnce() -> T) -> T {
    let before = OWN_EPOCH.replace(start.checked_sub(EARLIER));
    let result = work();
    OWN_EPOCH.set(before);
    result
}

/// Returns the nanoseconds since the clock of this process started, measured by the clock of the
/// current runtime.
#[doc(hidden)]
pub fn nanos() -> u64 {
    let since = Instant::now().saturating_duration_since(epoch());
    u64::try_from(since.as_nanos()).unwrap_or(u64::MAX)
}

/// Returns the moment that is this many nanoseconds after the start of the clock.
pub(crate) fn instant_of(nanos: u64) -> Instant {
    epoch() + Duration::from_nanos(nanos)
}

/// Returns the current tick. If time is real, the result may be one tick behind.
#[inline]
pub(crate) fn tick() -> u32 {
    if NodeScope::current().is_simulated() {
        return exact_tick();
    }
    COARSE.current().unwrap_or_else(first_reading)
}

/// Returns the same as [`tick`] to a reader of records, for whom the thread need not run.
pub(crate) fn tick_without_waking() -> u32 {
    if NodeScope::current().is_simulated() {
        return exact_tick();
    }
    COARSE.shown().unwrap_or_else(|| noticed_tick(real_nanos()))
}

#[cold]
fn first_reading() -> u32 {
    let reading = COARSE.read(noticed_tick(real_nanos()));
    if reading.ends_rest
        && let Some(thread) = TICKING.wait()
    {
        thread.unpark();
    }
    reading.tick
}

/// Returns the beginning of a tick in nanoseconds.
pub(crate) fn nanos_of(tick: u32) -> u64 {
    u64::from(tick).saturating_mul(TICK_NANOS)
}

/// Starts the coarse clock, unless it runs. Must be called whenever a record was created.
pub(crate) fn start_ticking() {
    // A simulated node has no use for real time.
    if OWN_EPOCH.get().is_some() {
        return;
    }
    TICKING.get_or_init(|| {
        COARSE.advance(noticed_tick(real_nanos()));
        let spawned = thread::Builder::new().name(String::from("arsenal-ticks")).spawn(advance);
        if let Err(error) = &spawned {
            tracing::error!(%error, "failed to spawn the tick thread; message ages are not available");
        }
        spawned.ok().map(|handle| handle.thread().clone())
    });
}

#[expect(clippy::infinite_loop, reason = "it lasts as long as the process")]
fn advance() {
    loop {
        let Some(shown) = COARSE.shown() else {
            thread::park();
            continue;
        };
        let now = real_nanos();
        match noticed_at(shown.saturating_add(1)).checked_sub(now) {
            None | Some(0) => COARSE.advance(noticed_tick(now)),
            Some(remaining) => thread::park_timeout(Duration::from_nanos(remaining)),
        }
    }
}

/// Returns the moment from which the coarse clock shows a tick. Ticks are samples of what actors do, so they
/// must not keep step with a timer of the program.
fn noticed_at(tick: u32) -> u64 {
    nanos_of(tick) + u64::from(tick) * PHASE_STEP % TICK_NANOS
}

/// Returns the tick that the coarse clock shows at a moment.
fn noticed_tick(nanos: u64) -> u32 {
    let tick = tick_of(nanos);
    if nanos >= noticed_at(tick) { tick } else { tick.saturating_sub(1) }
}

fn exact_tick() -> u32 {
    tick_of(nanos())
}

/// Returns the tick of a time in nanoseconds.
pub(crate) fn tick_of(nanos: u64) -> u32 {
    u32::try_from(nanos / TICK_NANOS).unwrap_or(u32::MAX)
}

/// Returns the nanoseconds since the clock of this process started, whatever the runtime's clock says.
#[expect(clippy::disallowed_methods, reason = "all runtimes of the process share it")]
fn real_nanos() -> u64 {
    let since = std::time::Instant::now().saturating_duration_since(process_epoch().into_std());
    u64::try_from(since.as_nanos()).unwrap_or(u64::MAX)
}

fn epoch() -> Instant {
    OWN_EPOCH.get().unwrap_or_else(process_epoch)
}

/// Returns the start of the clock. It is in real time, even if the first caller is in a runtime
/// whose clock is ahead. It lies [`EARLIER`] in the past, because the clock of a paused runtime may
/// have started before the first call.
#[expect(clippy::disallowed_methods, reason = "all runtimes of the process share it")]
fn process_epoch() -> Instant {
    static EPOCH: OnceLock<Instant> = OnceLock::new();
    *EPOCH.get_or_init(|| {
        let now = std::time::Instant::now();
        Instant::from_std(now.checked_sub(EARLIER).unwrap_or(now))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tick_is_shown_from_a_moment_within_it() {
        for tick in (1..2_000).chain([u32::MAX - 1]) {
            let moment = noticed_at(tick);
            assert_eq!(tick_of(moment), tick);
            assert_eq!([moment - 1, moment].map(noticed_tick), [tick - 1, tick]);
        }
    }
}
