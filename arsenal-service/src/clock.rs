//! The wall clock of the machine.

use std::time::SystemTime;

/// Returns the time of the machine.
#[expect(clippy::disallowed_methods, reason = "the clock enters the program here")]
pub fn now() -> SystemTime {
    SystemTime::now()
}
