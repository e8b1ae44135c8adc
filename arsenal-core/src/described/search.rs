//! Search for operations by words.

use std::sync::Arc;

use super::DescribedOperation;
use crate::{
    lean::SharedSort as _,
    registry::Registry,
    spec::OperationSpec,
    vocabulary::{command_of, meanings},
};

/// Weights of a word, by the best place where it occurs. The name of an operation is more
/// significant than the text about it.
const IS_WORD_OF_NAME: u32 = 16;
const MEANS_WORD_OF_NAME: u32 = 12;
const IN_NAME: u32 = 8;
const IN_PATH: u32 = 4;
const IN_SUMMARY: u32 = 3;
const IN_PARAMETER_NAME: u32 = 2;
const IN_TEXT: u32 = 1;

impl Registry {
    /// Returns the operations in which every word of a text occurs, best match first. If the text
    /// has no word, returns all operations, sorted by name. Case is ignored.
    ///
    /// A word may be part of another word. It is weighted by the best place where it occurs: as a
    /// whole word of the name (the tag is one, and so are the words of the operation's command) 16,
    /// as a plural or a synonym of such a word 12, elsewhere in the name 8, in a path 4, in the
    /// summary 3, in the name of a parameter 2, in the description of the operation or of a
    /// parameter 1. The weight of an operation is the sum over all words; operations of equal
    /// weight are sorted by name.
    pub fn search(&self, text: &str) -> Vec<&'static OperationSpec> {
        let all = self.operations().iter().map(|spec| Arc::new(DescribedOperation::from(*spec)));
        search(all.collect(), text).iter().filter_map(|operation| operation.spec()).collect()
    }
}

/// As [`Registry::search`], for operations of any program that are sorted by name.
pub fn search(all: Vec<Arc<DescribedOperation>>, text: &str) -> Vec<Arc<DescribedOperation>> {
    let words: Vec<SearchWord> = text.split_whitespace().map(SearchWord::new).collect();
    if words.is_empty() {
        return all;
    }
    let mut ranked: Vec<_> = all
        .into_iter()
        .filter_map(|operation| Some((rank(&operation, &words)?, operation)))
        .collect();
    ranked.shared_sort_by_key(|(rank, _)| std::cmp::Reverse(*rank));
    ranked.into_iter().map(|(_, operation)| operation).collect()
}

/// A word of a search, in lower case.
struct SearchWord {
    typed: String,
    /// The word, its singular and its synonyms.
    meanings: Vec<String>,
}

impl SearchWord {
    fn new(word: &str) -> Self {
        let typed = word.to_lowercase();
        Self { meanings: meanings(&typed), typed }
    }
}

/// Returns the weight of an operation; `None` if a word does not occur.
fn rank(spec: &DescribedOperation, words: &[SearchWord]) -> Option<u32> {
    let places = places(spec);
    let best = |word: &SearchWord| {
        if places.words_of_name.contains(&word.typed) {
            return Some(IS_WORD_OF_NAME);
        }
        if word.meanings.iter().any(|meaning| places.words_of_name.contains(meaning)) {
            return Some(MEANS_WORD_OF_NAME);
        }
        let matching = places.texts.iter().filter(|(_, text)| text.contains(word.typed.as_str()));
        matching.map(|(weight, _)| *weight).max()
    };
    words.iter().map(best).sum()
}

/// The texts that are searched, in lower case.
struct Places {
    words_of_name: Vec<String>,
    texts: Vec<(u32, String)>,
}

/// Returns the texts of an operation that are searched, each with its weight.
fn places(spec: &DescribedOperation) -> Places {
    let name = spec.name.to_lowercase();
    let words_of_name = name.split(['.', '_', '-']).chain([&*spec.tag, &*name]);
    let mut words_of_name: Vec<String> = words_of_name.map(str::to_lowercase).collect();
    if spec.is_built_in {
        let command = command_of(&spec.name).to_string();
        words_of_name.extend(command.split([' ', '-']).map(str::to_owned));
    }
    let parameters =
        spec.spec().into_iter().flat_map(|linked| linked.parameters).flat_map(|parameter| {
            [(IN_PARAMETER_NAME, parameter.name), (IN_TEXT, parameter.description)]
        });
    let paths = spec.templates();
    let texts = [
        (IN_NAME, &*spec.name),
        (IN_NAME, &spec.tag),
        (IN_SUMMARY, &spec.summary),
        (IN_TEXT, &spec.description),
    ];
    let texts = texts.into_iter().chain(paths.map(|path| (IN_PATH, path))).chain(parameters);
    let texts = texts.map(|(weight, text)| (weight, text.to_lowercase())).collect();
    Places { words_of_name, texts }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        samples::{ID, catalogue, leaked, operation},
        spec::Method,
    };

    fn found(text: &str) -> Vec<&'static str> {
        let mut specs = catalogue();
        specs.push(OperationSpec {
            summary: "Moves things.",
            description: "Of any ITEM that is heavy.",
            parameters: ID,
            ..operation("cargo.move", Method::Post, "/api/v1/cargo/{id}")
        });
        let registry = Registry::from_specs(leaked(specs)).unwrap();
        registry.search(text).into_iter().map(|spec| spec.name).collect()
    }

    #[test]
    fn every_word_must_occur_somewhere() {
        assert_eq!(found("heavy things"), ["cargo.move"]);
        assert_eq!(found("heavy elsewhere"), [""; 0]);
        assert_eq!(found("STATUS cluster"), ["cluster.status"]);
        assert_eq!(found("item parts"), ["item.add"]);
    }

    #[test]
    fn what_it_is_called_counts_more_than_what_is_written_about_it() {
        assert_eq!(
            found("item"),
            ["item.add", "item.delete", "item.list", "item.show", "cargo.move"]
        );
        assert_eq!(found("item list")[0], "item.list");
        assert_eq!(found("things"), ["item.add", "item.list", "cargo.move"]);
    }

    #[test]
    fn plurals_and_synonyms_find_the_words_of_a_name() {
        assert_eq!(found("remove items"), ["item.delete"]);
        assert_eq!(found("describe item"), ["item.show"]);
    }

    #[test]
    fn no_word_finds_all_by_name() {
        assert_eq!(found(" ").len(), 7);
        assert!(found("").is_sorted());
    }
}
