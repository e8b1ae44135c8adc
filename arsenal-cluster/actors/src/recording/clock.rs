//! The two clocks of the counters: an exact one, and a coarse one that costs nothing to read.
//!
//! Each message is stamped with a *tick*, a tenth of a second. The tick comes from a counter that a
//! dedicated thread advances, because reading a real clock twice would cost a tenth of what ractor
//! needs for a message. Simulated nodes read their virtual time instead.
//!
//! Of the handlers, one in 64 and one per tick are measured; the others are assumed to take as long.

use std::{
    cell::Cell,
    sync::{
        OnceLock,
        atomic::{AtomicBool, AtomicU32, Ordering},
    },
    thread::{self, Thread},
    time::Duration,
};

use tokio::time::Instant;

use super::{node_scope::NodeScope, records};

/// Length of a tick.
const TICK_NANOS: u64 = 100_000_000;

/// The golden ratio of a tick, which spreads the moments at which ticks are noticed evenly.
const PHASE_STEP: u64 = 61_803_399;

/// Time between the start of the clock and its first reading.
const EARLIER: Duration = Duration::from_secs(60);

/// Ticks of real time since the start of the clock.
static TICKS: AtomicU32 = AtomicU32::new(0);

/// Set while the tick thread is parked because there are no records.
static IS_PARKED: AtomicBool = AtomicBool::new(false);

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
    if NodeScope::current().is_simulated() { exact_tick() } else { TICKS.load(Ordering::Relaxed) }
}

/// Returns the beginning of a tick in nanoseconds.
pub(crate) fn nanos_of(tick: u32) -> u64 {
    u64::from(tick).saturating_mul(TICK_NANOS)
}

/// Advances ticks as long as there are records. Must be called whenever a record was created.
pub(crate) fn keep_ticking() {
    static TICKING: OnceLock<Option<Thread>> = OnceLock::new();
    // Its time must not become that of the real node.
    if OWN_EPOCH.get().is_some() {
        return;
    }
    let ticking = TICKING.get_or_init(|| {
        TICKS.store(exact_tick(), Ordering::Relaxed);
        let spawned = thread::Builder::new().name(String::from("arsenal-ticks")).spawn(advance);
        if let Err(error) = &spawned {
            tracing::error!(%error, "failed to spawn the tick thread; message ages are not available");
        }
        spawned.ok().map(|handle| handle.thread().clone())
    });
    if IS_PARKED.swap(false, Ordering::SeqCst) {
        // The first messages must not be stamped with the time at which the thread was parked.
        TICKS.store(exact_tick(), Ordering::Relaxed);
        if let Some(thread) = ticking {
            thread.unpark();
        }
    }
}

#[expect(clippy::infinite_loop, reason = "it lasts as long as the process")]
fn advance() {
    let mut phase = 0;
    loop {
        TICKS.store(exact_tick(), Ordering::Relaxed);
        if records::is_empty() {
            IS_PARKED.store(true, Ordering::SeqCst);
            // Checked again: a record that was created in between did not wake this thread.
            if records::is_empty() {
                thread::park();
            }
            IS_PARKED.store(false, Ordering::SeqCst);
        } else {
            // Ticks are samples of what actors do, so they must not keep step with a timer of the program.
            phase = (phase + PHASE_STEP) % TICK_NANOS;
            let next = nanos_of(exact_tick().saturating_add(1)) + phase;
            thread::park_timeout(Duration::from_nanos(next.saturating_sub(nanos())));
        }
    }
}

fn exact_tick() -> u32 {
    tick_of(nanos())
}

/// Returns the tick of a time in nanoseconds.
pub(crate) fn tick_of(nanos: u64) -> u32 {
    u32::try_from(nanos / TICK_NANOS).unwrap_or(u32::MAX)
}

/// Returns the start of the clock. It is in real time, even if the first caller is in a runtime
/// whose clock is ahead. It lies [`EARLIER`] in the past, because the clock of a paused runtime may
/// have started before the first call.
#[expect(clippy::disallowed_methods, reason = "all runtimes of the process share it")]
fn epoch() -> Instant {
    static EPOCH: OnceLock<Instant> = OnceLock::new();
    if let Some(own) = OWN_EPOCH.get() {
        return own;
    }
    *EPOCH.get_or_init(|| {
        let now = std::time::Instant::now();
        Instant::from_std(now.checked_sub(EARLIER).unwrap_or(now))
    })
}
