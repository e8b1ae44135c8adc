//! The compile-time check that a struct with `#[param(rename_all = …)]` is not written in another spelling than it is read.
//!
//! A derive does not see the other derives of its struct, so the expansion asks the compiler. The compiler prefers a constant that
//! a type has itself to that of a trait.

use serde::Serialize;

use super::inspect::Probe;

/// The usage of a struct that serde writes.
#[derive(Debug)]
pub struct AlsoWritten;

/// The usage of a struct that is never written.
#[derive(Debug)]
pub struct OnlyRead;

impl<T: Serialize> Probe<T> {
    /// The usage of the struct.
    pub const USAGE: AlsoWritten = AlsoWritten;
}

/// The answer for a struct that does not implement `Serialize`.
pub trait Unwritten {
    /// The usage of the struct.
    const USAGE: OnlyRead = OnlyRead;
}

impl<T> Unwritten for Probe<T> {}

/// A usage for which `#[param(rename_all = …)]` is enough.
#[diagnostic::on_unimplemented(
    message = "this struct implements `Serialize`, which would write its fields with other names",
    label = "write `#[serde(rename_all = …)]` instead: it holds for both directions"
)]
pub trait HasOneSpelling {}

#[diagnostic::do_not_recommend]
impl HasOneSpelling for OnlyRead {}

/// Compiles only for a struct that is never written.
pub fn require_one_spelling(_: impl HasOneSpelling) {}
