//! Declares fuzz targets: see `tests/fuzz/README.md`.
//!
//! A target is a module beside its parser, so the parser stays private. It is compiled only for the unit tests of its
//! crate and by cargo-fuzz, which sets `cfg(fuzzing)`. A feature would be visible to users.

#[cfg(any(test, fuzzing))]
mod bodies;
#[cfg(any(test, fuzzing))]
mod envelopes;
#[cfg(any(test, fuzzing))]
mod numbers;
#[cfg(all(any(test, fuzzing), feature = "routes"))]
mod public;
#[cfg(any(test, fuzzing))]
mod serde_types;
#[cfg(any(test, fuzzing))]
mod trace_context;
#[cfg(any(test, fuzzing))]
mod values;

/// Declares a target for libFuzzer, and a unit test with seeded inputs. Takes the name, a list of valid inputs, and a
/// `fn(&[u8]) -> bool` that returns true if the parser has accepted the input.
#[doc(hidden)]
#[macro_export]
macro_rules! fuzz_target {
    ($name:ident, $samples:expr, $read:expr) => {
        #[test]
        fn $name() {
            ::arsenal_test_support::fuzz(&$samples, $read);
        }

        #[cfg(fuzzing)]
        $crate::__private::inventory::submit! {
            $crate::fuzz::Target {
                name: stringify!($name),
                samples: || $samples.iter().map(|sample| AsRef::<[u8]>::as_ref(sample).to_vec()).collect(),
                read: $read,
            }
        }
    };
}

/// A target for libFuzzer.
#[cfg(fuzzing)]
#[derive(Debug)]
pub struct Target {
    /// The name by which `tests/fuzz/run` chooses the target.
    pub name: &'static str,
    /// Returns valid inputs.
    pub samples: fn() -> Vec<Vec<u8>>,
    /// Parses an input, and panics if a property does not hold. Returns true if the input is valid.
    pub read: fn(&[u8]) -> bool,
}

#[cfg(fuzzing)]
inventory::collect!(Target);

#[cfg(fuzzing)]
impl Target {
    /// Returns the targets of all linked crates.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        inventory::iter::<Self>.into_iter()
    }
}
