//! Lets an expansion ask the compiler whether a type is an [`Upload`] or a [`Patch`]. A macro sees only the name, which a type of
//! the program may have, too.
//!
//! The compiler prefers the items that a type has itself to those of a trait, so [`OrdinaryType`] answers for all other types.

use std::marker::PhantomData;

use super::{Patch, Upload};

/// The questions about the type `T`.
#[derive(Debug)]
pub struct TypeProbe<T>(PhantomData<fn(T)>);

/// The answers for a type that is nothing special.
pub trait OrdinaryType<T> {
    /// True if the type is one or more files.
    const IS_UPLOAD: bool = false;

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

impl<T> TypeProbe<Patch<T>> {
    /// Returns true for [`Patch::Keep`].
    pub const fn is_left_out(value: &Patch<T>) -> bool {
        value.is_keep()
    }
}
