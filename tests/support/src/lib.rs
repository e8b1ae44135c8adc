//! Code that the tests of several crates share.

mod fuzz;
mod ports;
mod releases;
mod skip;

pub use fuzz::fuzz;
pub use ports::{Ports, reserved_port};
pub use releases::{LAST_RELEASE, RELEASES, released_program, released_state};
pub use skip::skip;
