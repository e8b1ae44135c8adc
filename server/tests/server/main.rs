//! Tests of the program `arsenal`, and of the files that are generated from its operations.

// These two need all operations.
#[cfg(all(feature = "demo", feature = "sandboxes", feature = "simulation"))]
mod client;
#[cfg(all(feature = "demo", feature = "sandboxes", feature = "simulation"))]
mod document;
mod programs;

arsenal_core::operations!(arsenal_server);
