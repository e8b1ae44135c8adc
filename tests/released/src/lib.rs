//! Names every documented path of each release, so that the compiler notices a removal.

#![allow(unused, irrefutable_let_patterns, reason = "names are resolved, and never used")]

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
fn any<T>() -> T {
    unreachable!("nothing calls the functions of this crate")
}

#[rustfmt::skip]
mod paths;
