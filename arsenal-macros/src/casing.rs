//! `rename_all`: the spelling of the names that clients see, with the words of serde.

use syn::{LitStr, parse::ParseStream};

use crate::{expected::list, keys};

/// A way to spell a name that Rust writes in snake case.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Casing {
    Lower,
    Upper,
    Pascal,
    Camel,
    Snake,
    ScreamingSnake,
    Kebab,
    ScreamingKebab,
}

const CASINGS: [(&str, Casing); 8] = [
    ("camelCase", Casing::Camel),
    ("PascalCase", Casing::Pascal),
    ("snake_case", Casing::Snake),
    ("SCREAMING_SNAKE_CASE", Casing::ScreamingSnake),
    ("kebab-case", Casing::Kebab),
    ("SCREAMING-KEBAB-CASE", Casing::ScreamingKebab),
    ("lowercase", Casing::Lower),
    ("UPPERCASE", Casing::Upper),
];

impl Casing {
    /// Reads `= "camelCase"`.
    pub(crate) fn read(input: ParseStream<'_>) -> syn::Result<Self> {
        Self::of(&keys::value(input)?)
    }

    /// Returns the casing that a literal names.
    pub(crate) fn of(literal: &LitStr) -> syn::Result<Self> {
        let known = CASINGS.iter().find(|(word, _)| literal.value() == *word);
        known.map(|(_, casing)| *casing).ok_or_else(|| {
            let message = format!("expected one of {}", list(CASINGS.map(|(word, _)| word)));
            syn::Error::new(literal.span(), message)
        })
    }

    /// Spells the name of a field, as serde does.
    pub(crate) fn apply(self, name: &str) -> String {
        match self {
            Self::Lower | Self::Snake => name.to_owned(),
            Self::Upper | Self::ScreamingSnake => name.to_ascii_uppercase(),
            Self::Kebab => name.replace('_', "-"),
            Self::ScreamingKebab => name.to_ascii_uppercase().replace('_', "-"),
            Self::Pascal => name.split('_').map(capitalised).collect(),
            Self::Camel => with_first_letter(&Self::Pascal.apply(name), char::to_ascii_lowercase),
        }
    }
}

/// Returns a word with a capital first letter.
pub(crate) fn capitalised(word: &str) -> String {
    with_first_letter(word, char::to_ascii_uppercase)
}

fn with_first_letter(word: &str, change: fn(&char) -> char) -> String {
    let mut letters = word.chars();
    letters.next().as_ref().map(change).into_iter().chain(letters).collect()
}
