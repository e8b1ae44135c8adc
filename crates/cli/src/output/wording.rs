//! The words of the glossary for the fields of built-in answers, whose names are released.

/// The words of field names that people know by another word.
const RENAMED: [(&str, &str); 4] =
    [("process", "actor"), ("processes", "actors"), ("pid", "id"), ("pids", "ids")];

/// Returns the name of a field as the words of a label: `child_pids` is `child ids`.
pub(super) fn label(name: &str) -> String {
    let words: Vec<&str> = name.trim_start_matches("is_").split('_').map(renamed).collect();
    words.join(" ")
}

/// Returns the heading of a column. It stays one word, so that scripts can split the line.
pub(super) fn heading(heading: &str) -> String {
    let lower_case = heading.to_lowercase();
    let words: Vec<&str> = lower_case.split('_').map(renamed).collect();
    words.join("_").to_uppercase()
}

fn renamed(word: &str) -> &str {
    RENAMED.iter().find(|(name, _)| *name == word).map_or(word, |(_, new_word)| new_word)
}
