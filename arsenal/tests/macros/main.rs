//! Tests that the macros work in a crate that depends on `arsenal` alone.

// Tests see all dependencies of their package. These lines hide those that a user does not have.
extern crate std as arsenal_cluster;
extern crate std as arsenal_core;

#[cfg(all(test, feature = "node"))]
mod actors;
#[cfg(test)]
#[cfg(feature = "cluster")]
mod application;
#[cfg(test)]
mod operations;
