//! The words of the glossary for the fields of built-in answers, whose names are released.

/// The words of field names that people know by another word.
const RENAMED: [(&str, &str); 4] =
    [("process", "actor"), ("processes", "actors"), ("pid", "id"), ("pids", "ids")];

/// The fields that only wrap the values which an answer is about. Labels leave them out.
const WRAPPERS: [&str; 8] =
    ["counts", "measurements", "node", "rates", "redistribution", "report", "session", "values"];

/// Returns true if the labels of the values within a field do not name the field.
pub(super) fn is_wrapper(name: &str) -> bool {
    WRAPPERS.contains(&name)
}

/// Returns the name of a field as the words of a label: `child_pids` is `child ids`.
pub(super) fn label(name: &str) -> String {
    words_of(name.trim_start_matches("is_")).join(" ")
}

/// Returns the heading of a column. It stays one word, so that scripts can split the line.
pub(super) fn heading(heading: &str) -> String {
    words_of(&heading.to_lowercase()).join("_").to_uppercase()
}

fn words_of(name: &str) -> Vec<&str> {
    // These are processes indeed: those of the operating system, and those in ractor's term.
    let is_literal = name.starts_with("os_") || name.starts_with("process_group");
    name.split('_').map(|word| if is_literal { word } else { renamed(word) }).collect()
}

fn renamed(word: &str) -> &str {
    RENAMED.iter().find(|(name, _)| *name == word).map_or(word, |(_, new_word)| new_word)
}
