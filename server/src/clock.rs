//! The wall clock of the machine.

use std::time::SystemTime;

#[expect(clippy::disallowed_methods, reason = "the clock enters the program here")]
pub(crate) fn now() -> SystemTime {
    SystemTime::now()
}
