//! The lines at which handlers and operations wait.

mod chain;
mod findings;
mod looking;
mod offers;
mod operations;
mod pending;

pub use self::operations::stack_of_process;
pub(crate) use self::{
    findings::WaitInspector,
    looking::Looking,
    pending::{Pending, Seen, reason},
};
