//! Calls of operations in tests: with validation, defaults and roles, and without a server.
//!
//! [`call`] is enough for most tests. [`node`] also gives an operation its `#[state]` values, or
//! another caller. The [first page](crate#write-an-operation) has an example.
//!
//! Operations that use actors need a real node. With the feature `cluster`, `Program::test` starts one, and
//! `Program::test_cluster` several. [`call`] then runs there.

#[doc(inline)]
pub use arsenal_core::testing::{Outcome, TestNode, call, node};
#[cfg(all(feature = "simulation", feature = "supervisor"))]
#[doc(inline)]
pub use arsenal_server::TestCluster;
#[cfg(feature = "search")]
#[doc(inline)]
pub use arsenal_server::search;
