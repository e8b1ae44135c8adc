//! Finds the actors, the modules and the `main` of a source file. Pure.
//!
//! The search reads tokens, so comments and strings cannot mislead it, and it needs no grammar of the whole
//! language.

use std::path::{Path, PathBuf};

use proc_macro2::{Group, LexError, TokenStream, TokenTree};

use super::{
    items::{Actor, Main},
    test_only::Production,
    tokens::{
        attribute, body_of, inner_attribute, inside, is_name_of_macro, is_token, token_after,
        value_of,
    },
};

/// The items of a file that concern Arsenal.
#[derive(Debug, Default)]
pub(crate) struct Outline {
    /// The actors outside of tests.
    pub(crate) actors: Vec<Actor>,
    /// Several, if a `cfg` chooses between them.
    pub(crate) mains: Vec<Main>,
    pub(super) modules: Vec<Module>,
}

/// A declaration `mod name;`.
#[derive(Debug)]
pub(super) struct Module {
    pub(super) name: String,
    /// The inline modules around the declaration, as folders.
    pub(super) parents: PathBuf,
    /// The value of `#[path]`.
    pub(super) path: Option<String>,
    pub(super) is_for_tests: bool,
}

/// The surroundings of an item.
#[derive(Clone, Copy)]
struct Scope<'a> {
    production: &'a Production<'a>,
    /// The inline modules, as folders.
    parents: &'a Path,
    is_top_level: bool,
    is_in_macro: bool,
    is_for_tests: bool,
}

impl Outline {
    /// Searches a source file. Fails if the text is not made of Rust's tokens.
    pub(super) fn read(source: &str, production: &Production<'_>) -> Result<Self, LexError> {
        let parents = Path::new("");
        let scope = Scope {
            production,
            parents,
            is_top_level: true,
            is_in_macro: false,
            is_for_tests: false,
        };
        let mut outline = Self::default();
        outline.search(source.trim_start_matches('\u{feff}').parse()?, scope);
        Ok(outline)
    }

    /// Searches the items of a file or of a block.
    fn search(&mut self, tokens: TokenStream, mut scope: Scope<'_>) {
        let tokens: Vec<TokenTree> = tokens.into_iter().collect();
        let mut inner_attributes = tokens.windows(3).filter_map(inner_attribute);
        scope.is_for_tests |=
            inner_attributes.any(|attribute| scope.production.excludes(attribute));
        let ends_item = |token: &TokenTree| body_of(token).is_some() || is_token(token, ";");
        for item in tokens.split_inclusive(ends_item) {
            self.search_item(item, scope);
        }
    }

    /// Notes one item if it is an actor, `main` or a module, and searches inside of the item.
    fn search_item(&mut self, item: &[TokenTree], mut scope: Scope<'_>) {
        let attributes: Vec<&Group> = item.windows(2).filter_map(attribute).collect();
        scope.is_for_tests |=
            attributes.iter().any(|attribute| scope.production.excludes(attribute));
        if !scope.is_for_tests {
            self.actors.extend(Actor::read(item, &attributes, scope.is_in_macro));
            self.mains.extend(Main::read(item, &attributes).filter(|_| scope.is_top_level));
        }
        let mut parents = scope.parents.to_owned();
        if let Some(name) = token_after(item, "mod") {
            let name = name.to_string().trim_start_matches("r#").to_owned();
            let path = attributes.iter().find_map(|attribute| value_of(&inside(attribute), "path"));
            if item.last().and_then(body_of).is_none() {
                self.modules.push(Module { name, parents, path, is_for_tests: scope.is_for_tests });
                return;
            }
            parents.push(path.unwrap_or(name));
        }
        // In a macro, items may stand between any delimiters. Elsewhere, they stand only between braces.
        let is_in_macro = scope.is_in_macro || item.windows(2).any(is_name_of_macro);
        let inner_scope = Scope { parents: &parents, is_top_level: false, is_in_macro, ..scope };
        for token in item {
            if let TokenTree::Group(group) = token
                && (is_in_macro || body_of(token).is_some())
            {
                self.search(group.stream(), inner_scope);
            }
        }
    }
}
