//! Waiting for a state with a time limit. Only this module sleeps or reads the clock.

#![expect(clippy::disallowed_methods, reason = "no runtime and no simulation: real processes")]

use std::{
    env, fs,
    thread::sleep,
    time::{Duration, Instant},
};

/// Time limit for reaching a state. It is generous, because only failing tests reach it.
const PATIENCE: Duration = Duration::from_secs(30);

const PAUSE: Duration = Duration::from_millis(50);

/// Calls a function until it returns `Ok`. `Err` describes what is still missing.
pub(crate) fn until<T>(what: &str, mut ask: impl FnMut() -> Result<T, String>) -> T {
    let mut start = (Instant::now(), Ticks::now());
    loop {
        match ask() {
            Ok(found) => return found,
            Err(_) if start.0.elapsed() < PATIENCE => sleep(PAUSE),
            // Nodes that get no processor for seconds rightly distrust their paths, and prove nothing.
            Err(_) if Ticks::now().is_starved_since(start.1) => {
                start = (Instant::now(), Ticks::now());
            }
            Err(missing) => panic!("timed out waiting until {what}: {missing}"),
        }
    }
}

/// The time of all processors so far, and the part that the host of a virtual machine gave to others. Zero if unknown.
#[derive(Clone, Copy)]
struct Ticks {
    all: u64,
    stolen: u64,
}

impl Ticks {
    fn now() -> Self {
        let stat = fs::read_to_string("/proc/stat").unwrap_or_default();
        let columns: Vec<u64> =
            stat.split_whitespace().skip(1).take(8).flat_map(str::parse).collect();
        Self { all: columns.iter().sum(), stolen: columns.get(7).copied().unwrap_or_default() }
    }

    /// True if more than a quarter of the time was stolen.
    fn is_starved_since(self, earlier: Self) -> bool {
        self.stolen.saturating_sub(earlier.stolen) * 4 > self.all.saturating_sub(earlier.all)
    }
}

/// Calls a function repeatedly for a while. Panics at the first `Err`.
pub(crate) fn stays(what: &str, how_long: Duration, mut ask: impl FnMut() -> Result<(), String>) {
    let start = Instant::now();
    while start.elapsed() < how_long {
        if let Err(wrong) = ask() {
            panic!("no longer true that {what}: {wrong}");
        }
        sleep(PAUSE);
    }
}

/// Runs a function, and returns its result and its duration.
///
/// Other tests would prolong it, so nextest must run the caller alone.
pub(crate) fn measured<T>(work: impl FnOnce() -> T) -> (T, Duration) {
    if let Ok(group) = env::var("NEXTEST_TEST_GROUP") {
        assert_eq!(group, "timed", "add this test to that group in .config/nextest.toml");
    }
    let start = Instant::now();
    let done = work();
    (done, start.elapsed())
}
