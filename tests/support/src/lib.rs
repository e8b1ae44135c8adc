//! Code that the tests of several crates share.

mod ports;

pub use ports::{Ports, reserved_port};
