//! Flags whose meaning depends on their value.

use crate::{catalogue::Catalogue, commands::typed_operation};

/// What Kubernetes and others call the role `read`.
const READING_ROLES: [&str; 5] = ["read-only", "reader", "readonly", "view", "viewer"];

/// Returns the command line with the role `read` in place of another name for it, which the server would refuse.
pub(crate) fn with_known_role(catalogue: &Catalogue, words: &[String]) -> Option<Vec<String>> {
    let is_guessed_role = |index: &usize| {
        let value = words.get(*index).and_then(|word| match word.split_once('=') {
            Some((flag, value)) => (flag == "--role").then_some(value),
            None => (words.get(index - 1)? == "--role").then_some(word.as_str()),
        });
        value.is_some_and(|value| READING_ROLES.contains(&value))
    };
    let index = (1..words.len()).find(is_guessed_role)?;
    typed_operation(catalogue, words)
        .filter(|operation| operation.is_built_in() && operation.name == "token.create")?;
    let mut corrected = words.to_vec();
    let word = corrected.get_mut(index)?;
    *word = String::from(if word.contains('=') { "--role=read" } else { "read" });
    Some(corrected)
}
