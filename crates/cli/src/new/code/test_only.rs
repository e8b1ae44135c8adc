//! Recognises the attributes that keep code out of production. Pure.

use std::collections::BTreeSet;

use proc_macro2::{Group, TokenTree};

use super::tokens::{inside, is_named, is_token, value_of};

/// The words that mark a `cfg`, a feature or a crate as one for tests. A prefix would also match `testnet`.
const TEST_WORDS: [&str; 15] = [
    "bench",
    "benches",
    "benchmark",
    "benchmarks",
    "doctest",
    "fuzz",
    "fuzzing",
    "mock",
    "mocks",
    "test",
    "testing",
    "testkit",
    "tests",
    "testutil",
    "testutils",
];

/// Returns true for names such as `test`, `test-utils` and `with_mocks`.
pub(crate) fn is_name_for_tests(name: &str) -> bool {
    name.split(['-', '_']).any(|word| TEST_WORDS.contains(&word))
}

/// The builds of a crate that are no tests.
pub(super) struct Production<'a> {
    /// These features are not for tests, whatever their names are.
    pub(super) default_features: BTreeSet<&'a str>,
}

impl Production<'_> {
    /// Returns true for `#[test]` and its variants, and for a `cfg` that holds only in tests.
    pub(super) fn excludes(&self, attribute: &Group) -> bool {
        match inside(attribute).as_slice() {
            [name, TokenTree::Group(predicate)] if is_token(name, "cfg") => {
                self.all(predicate) == Holds::Never
            }
            _ => is_named(attribute, "test"),
        }
    }

    fn evaluate(&self, predicate: &[TokenTree]) -> Holds {
        match predicate {
            [name, TokenTree::Group(list)] if is_token(name, "all") => self.all(list),
            [name, TokenTree::Group(list)] if is_token(name, "not") => self.all(list).negated(),
            [name, TokenTree::Group(list)] if is_token(name, "any") => {
                self.each(list).into_iter().max().unwrap_or(Holds::Never)
            }
            [name] if is_name_for_tests(&name.to_string()) => Holds::Never,
            _ if self.is_test_feature(predicate) => Holds::Never,
            _ => Holds::Sometimes,
        }
    }

    fn all(&self, list: &Group) -> Holds {
        self.each(list).into_iter().min().unwrap_or(Holds::Always)
    }

    fn each(&self, list: &Group) -> Vec<Holds> {
        let tokens = inside(list);
        let predicates = tokens.split(|token| is_token(token, ",")).filter(|part| !part.is_empty());
        predicates.map(|predicate| self.evaluate(predicate)).collect()
    }

    fn is_test_feature(&self, predicate: &[TokenTree]) -> bool {
        let Some(feature) = value_of(predicate, "feature") else { return false };
        is_name_for_tests(&feature) && !self.default_features.contains(feature.as_str())
    }
}

/// The value of a predicate in production. In this order, `all` is the minimum and `any` the maximum.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Holds {
    Never,
    Sometimes,
    Always,
}

impl Holds {
    const fn negated(self) -> Self {
        match self {
            Self::Never => Self::Always,
            Self::Sometimes => Self::Sometimes,
            Self::Always => Self::Never,
        }
    }
}

#[cfg(test)]
mod tests {
    use proc_macro2::Delimiter;

    use super::*;

    #[test]
    fn code_is_excluded_only_if_no_build_for_production_has_it() {
        let production = Production { default_features: ["speed-test"].into() };
        for (attribute, is_excluded) in [
            ("tokio::test(start_paused = true)", true),
            (r#"cfg(any(test, feature = "test",))"#, true),
            (r#"cfg(feature = "test-utils")"#, true),
            ("cfg(all(test, not(windows)))", true),
            ("cfg(not(test))", false),
            (r#"cfg(any(test, feature = "metrics"))"#, false),
            (r#"cfg(feature = "testnet")"#, false),
            (r#"cfg(feature = "speed-test")"#, false),
            ("cfg_attr(test, automock)", false),
        ] {
            let brackets = Group::new(Delimiter::Bracket, attribute.parse().unwrap());
            assert_eq!(production.excludes(&brackets), is_excluded, "{attribute}");
        }
    }
}
