//! Waiting for a state with a time limit. Only this module sleeps or reads the clock.

#![expect(clippy::disallowed_methods, reason = "no runtime and no simulation: real processes")]

use std::{
    env,
    thread::sleep,
    time::{Duration, Instant},
};

/// Time limit for reaching a state. It is generous, because only failing tests reach it.
const PATIENCE: Duration = Duration::from_secs(30);

const PAUSE: Duration = Duration::from_millis(50);

/// Calls a function until it returns `Ok`. `Err` describes what is still missing.
pub(crate) fn until<T>(what: &str, mut ask: impl FnMut() -> Result<T, String>) -> T {
    let start = Instant::now();
    loop {
        match ask() {
            Ok(found) => return found,
            Err(missing) if start.elapsed() >= PATIENCE => {
                panic!("timed out waiting until {what}: {missing}")
            }
            Err(_) => sleep(PAUSE),
        }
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
