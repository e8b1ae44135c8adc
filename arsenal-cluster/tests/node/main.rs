//! The quick tests of the crate.

mod discovery;
mod messages;
#[cfg(feature = "simulation")]
mod names;
