//! The parts of an [`OperationError`](struct@OperationError). Clients get it as a problem document
//! (RFC 9457).
//!
//! A program's own error type derives [`OperationError`](macro@OperationError), which gives each
//! variant a status, a code and an entry in the documentation.

#[doc(inline)]
pub use arsenal_core::{
    address::address,
    error::{BrokenRule, Code, ErrorResponse, Failure, RuleKind, Violation, ViolationPlace},
};

#[doc(no_inline)]
pub use crate::OperationError;
