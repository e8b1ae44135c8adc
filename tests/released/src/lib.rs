//! Uses the whole public API of each release, so that the compiler notices a break.

#![allow(unused, irrefutable_let_patterns, reason = "names are resolved, and never used")]

use std::marker::PhantomData;

/// Checks the members of a type or a trait under each of its paths.
macro_rules! members {
    ($($path:path),+ => $members:tt) => {
        $(const _: () = { use $path as It; $members };)+
    };
}

/// Checks one meaning of a name that has several, such as a trait and its derive. A plain import is
/// content with any of them, so private items hide the others here.
macro_rules! only {
    (type $path:path) => { only!($path, use std::line as it; fn it() {}); };
    (value $path:path) => { only!($path, use std::line as it; enum it {}); };
    (macro $path:path) => { only!($path, fn it() {} enum it {}); };
    ($path:path, $($hiding:item)+) => {
        #[allow(non_camel_case_types, hidden_glob_reexports)]
        const _: () = {
            mod one {
                mod all { pub(crate) use $path as it; }
                pub(crate) use all::*;
                $($hiding)+
            }
            use one::it as _;
        };
    };
}

/// Stands for an argument of any type.
const fn any<T>() -> T {
    panic!("nothing calls the functions of this crate")
}

/// Compiles if a value can be sent to another thread.
fn is_send(_value: impl Send) {}

/// The type of a value. Unlike an assignment, a comparison of two of these allows no coercion.
struct TypeOf<T: ?Sized>(PhantomData<T>);

const fn type_of<T: ?Sized>(_value: &T) -> TypeOf<T> {
    TypeOf(PhantomData)
}

impl<T: ?Sized> TypeOf<T> {
    /// Compiles if this is the type.
    fn is<Expected: Same<T> + ?Sized>(self) {}
}

#[diagnostic::on_unimplemented(message = "the released type `{Self}` has become `{T}`")]
trait Same<T: ?Sized> {}

impl<T: ?Sized> Same<T> for T {}

#[rustfmt::skip]
mod paths;
