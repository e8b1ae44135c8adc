//! Calls of operations in tests: with validation, defaults and roles, and without a server.
//!
//! [`call`] is enough for most tests. [`node`] also gives an operation its `#[state]` values, or
//! another caller. The [first page](crate#write-an-operation) has an example.

#[doc(inline)]
pub use arsenal_core::testing::{Outcome, TestNode, call, node};
#[cfg(feature = "search")]
#[doc(inline)]
pub use arsenal_server::search;
