//! Lets an expansion ask the compiler whether a type is an [`Upload`], a [`Patch`] or a caller. A macro sees only the name, which a type of
//! the program may have, too.
//!
//! The compiler prefers the items that a type has itself to those of a trait, so [`OrdinaryType`] answers for all other types.

use std::marker::PhantomData;

use schemars::JsonSchema;
use serde::Serialize;

use super::{Patch, Upload};
use crate::{caller::Identity, decode::Argument};

/// The questions about the type `T`.
#[derive(Debug)]
pub struct TypeProbe<T>(PhantomData<fn(T)>);

/// The answers for a type that is nothing special.
pub trait OrdinaryType<T> {
    /// True if the type is one or more files.
    const IS_UPLOAD: bool = false;

    /// True if the type can be a parameter.
    const IS_ARGUMENT: bool = false;

    /// True if the type is a kind of caller.
    const IS_CALLER: bool = false;

    /// True if the type is a kind of caller, and would also compile as a parameter.
    const IS_SENDABLE_CALLER: bool = false;

    /// True if the type is an answer in plain JSON.
    const IS_JSON: bool = false;

    /// Returns true if a value stands for an argument that is left out.
    fn is_left_out(_value: &T) -> bool {
        false
    }
}

impl<T> OrdinaryType<T> for TypeProbe<T> {}

macro_rules! uploads {
    ($($upload:ty),*) => { $(
        impl TypeProbe<$upload> {
            /// True: the type is one or more files.
            pub const IS_UPLOAD: bool = true;
        }
    )* };
}

uploads!(Upload, Option<Upload>, Vec<Upload>, Option<Vec<Upload>>, Patch<Upload>);

impl<T: Argument> TypeProbe<T> {
    /// True: the type can be a parameter.
    pub const IS_ARGUMENT: bool = true;
}

impl<T: Identity> TypeProbe<T> {
    /// True: the type is a kind of caller.
    pub const IS_CALLER: bool = true;
}

impl<T: Identity + JsonSchema> TypeProbe<T> {
    /// True: the type is a kind of caller, and would also compile as a parameter.
    pub const IS_SENDABLE_CALLER: bool = true;
}

impl<T: Serialize + JsonSchema> TypeProbe<T> {
    /// True: the type is an answer in plain JSON.
    pub const IS_JSON: bool = true;
}

/// Makes a type depend on a constant that asserts something about it. If the assertion fails, rustc reports nothing else.
pub trait Asserted<const HOLDS: bool> {
    /// The type itself.
    type Itself;
}

impl<T, const HOLDS: bool> Asserted<HOLDS> for T {
    type Itself = T;
}

/// A type that derives `Answer`, which implements this for `false`. Its `IntoReply` depends on this trait for its real `IS_JSON`,
/// because rustc would otherwise only report conflicting implementations.
#[diagnostic::on_unimplemented(
    message = "`{Self}` derives `Answer`, but `Serialize` and `JsonSchema` make it plain JSON",
    label = "remove these two here, and derive them for the type of its body"
)]
pub trait TypedAnswer<const IS_JSON: bool> {}

#[expect(
    clippy::same_name_method,
    reason = "it hides the method that all other types get from a trait"
)]
impl<T> TypeProbe<Patch<T>> {
    /// Returns true for [`Patch::Keep`].
    pub const fn is_left_out(value: &Patch<T>) -> bool {
        value.is_keep()
    }
}
