//! Code that the tests of several crates share.

mod ports;
mod skip;

pub use ports::{Ports, reserved_port};
pub use skip::skip;
