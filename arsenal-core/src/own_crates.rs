//! Tells the crates of Arsenal from those of a program.
//!
//! A name cannot decide this, because a program may call its own crate `arsenal-billing`. So each crate of Arsenal
//! marks itself with [`own_crate!`](crate::own_crate), and the linker collects the marks.

/// Marks the calling crate as a part of Arsenal. It stands once in each `lib.rs`.
///
/// * `own_crate!(built_ins)` is for a crate with built-in operations, or with types in their schemas.
/// * `own_crate!()` is for all others. The operations in their tests then stand for those of a program.
/// * `own_crate!(built_ins, "name")` and `own_crate!("name")` mark a dependency that does not depend on core.
#[doc(hidden)]
#[macro_export]
macro_rules! own_crate {
    () => {
        $crate::own_crate!(::core::env!("CARGO_PKG_NAME"));
    };
    (built_ins) => {
        $crate::own_crate!(built_ins, ::core::env!("CARGO_PKG_NAME"));
    };
    (built_ins, $package:expr) => {
        $crate::__private::inventory::submit! {
            $crate::own_crates::OwnCrate { package: $package, has_built_ins: true }
        }
    };
    ($package:expr) => {
        $crate::__private::inventory::submit! {
            $crate::own_crates::OwnCrate { package: $package, has_built_ins: false }
        }
    };
}

/// The mark that [`own_crate!`](crate::own_crate) leaves.
#[derive(Debug)]
pub struct OwnCrate {
    /// The name of the package, such as `arsenal-core`.
    pub package: &'static str,
    /// True if the operations of the crate are built in, and its types yield their names to those of a program.
    pub has_built_ins: bool,
}

inventory::collect!(OwnCrate);

own_crate!(built_ins);

impl OwnCrate {
    /// Returns true if this is the name of the package (`arsenal-core`) or of its crate (`arsenal_core`).
    fn is_called(&self, name: &str) -> bool {
        let as_in_rust = |byte: u8| if byte == b'-' { b'_' } else { byte };
        self.package.len() == name.len()
            && (self.package == name || self.package.bytes().map(as_in_rust).eq(name.bytes()))
    }
}

/// Returns true if the crate or package with this name is a part of Arsenal that is linked into the program.
pub fn is_own_crate(name: &str) -> bool {
    inventory::iter::<OwnCrate>().any(|mark| mark.is_called(name))
}

/// Returns true if the operations and the types of the crate or package with this name come with Arsenal.
pub(crate) fn has_built_ins(name: &str) -> bool {
    inventory::iter::<OwnCrate>().any(|mark| mark.has_built_ins && mark.is_called(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    own_crate!("arsenal-surface");

    #[test]
    fn a_mark_decides_and_not_the_name() {
        assert!(has_built_ins("arsenal-core") && has_built_ins("arsenal_core"));
        assert!(is_own_crate("arsenal_surface") && !has_built_ins("arsenal_surface"));
        assert!(!is_own_crate("arsenal_billing") && !is_own_crate("arsenal_cor"));
    }
}
