//! Code that runs before and after operations, on the node that executes them.

#[doc(inline)]
pub use arsenal_core::{
    hooks::{Hooks, Outcome, Scope},
    spec::{Access, Method, OperationSpec},
};
