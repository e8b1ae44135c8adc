//! Code that the tests of several crates share.

mod fuzz;
mod ports;
mod skip;

pub use fuzz::fuzz;
pub use ports::{Ports, reserved_port};
pub use skip::skip;
