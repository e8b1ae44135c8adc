//! Flags that other command lines name differently, and values that were typed without their flag.

use std::path::Path;

use clap::{Arg, Command};

use super::{Commands, is_looking};
use crate::{
    catalogue::{Kind, Parameter, Place},
    commands::{flag, typed_operation},
};

/// Guessed flags with the words that may replace them. The first replacement that a command takes wins.
const FLAGS: &[(&str, &[&str])] = &[
    ("--expires", &["--ttl"]),
    ("--expires-in", &["--ttl"]),
    ("--for", &["--duration"]),
    ("--force", &["--mode=kill"]),
    ("--format", &["--output"]),
    ("--from", &["--since"]),
    ("--grace-period", &["--grace"]),
    ("--grep", &["--text"]),
    ("--json", &["--output=json"]),
    ("--read-only", &["--role=read"]),
    ("--replicas", &["--count"]),
    ("--search", &["--text"]),
    ("--selector", &["--label"]),
    ("--sort-by", &["--sort", "--by"]),
    ("--tail", &["--limit", "--replay"]),
    ("--to", &["--until", "--node"]),
    ("--yaml", &["--output=yaml"]),
    ("-A", &["--all"]),
    ("-L", &["--limit"]),
    ("-l", &["--label"]),
];

/// Returns the command line without the argument that clap does not know, if its meaning is clear.
pub(super) fn corrected(
    commands: Commands<'_>,
    words: &[String],
    unknown: &str,
) -> Option<Vec<String>> {
    let (command, name_length) = commands.named_exactly(words)?;
    // gh names the shell of its completions with a flag.
    if command.get_name() == "completions" && ["-s", "--shell"].contains(&unknown) {
        return Some(words.iter().filter(|word| *word != unknown).cloned().collect());
    }
    // A command of one word needs no verb: `findings list`.
    let is_needless_verb = name_length == 1
        && words.get(1).is_some_and(|second| second == unknown && is_looking(second));
    if is_needless_verb && typed_operation(commands.catalogue, words).is_some() {
        return Some(words.iter().take(1).chain(words.iter().skip(2)).cloned().collect());
    }
    if unknown.starts_with('-') {
        with_known_flag(command, words, unknown)
    } else {
        with_flag_for_values(commands, words, name_length)
    }
}

/// Replaces a guessed flag.
fn with_known_flag(command: &Command, words: &[String], guessed: &str) -> Option<Vec<String>> {
    let (_, replacements) = FLAGS.iter().find(|(flag, _)| *flag == guessed)?;
    let is_offered = |replacement: &&&str| {
        let (flag, value) = replacement.split_once('=').unwrap_or((replacement, ""));
        let takes_value = |arg: &Arg| {
            value.is_empty()
                || arg.get_possible_values().iter().any(|choice| choice.get_name() == value)
        };
        let mut offered = command.get_arguments().filter(|arg| !arg.is_hide_set());
        offered.any(|arg| arg.get_long() == flag.strip_prefix("--") && takes_value(arg))
    };
    let replacement = replacements.iter().find(is_offered)?;
    let is_guessed = |word: &String| word.split('=').next() == Some(guessed);
    let index = words.iter().position(is_guessed)?;
    let mut corrected = words.to_vec();
    let typed = corrected.remove(index);
    let mut new_words: Vec<String> = replacement.split('=').map(str::to_owned).collect();
    new_words.extend(typed.split_once('=').map(|(_, value)| value.to_owned()));
    corrected.splice(index..index, new_words);
    Some(corrected)
}

/// Adds the flag to the values that follow the command, as in `sandbox create try`, if only one parameter can be meant.
fn with_flag_for_values(
    commands: Commands<'_>,
    words: &[String],
    name_length: usize,
) -> Option<Vec<String>> {
    let operation = typed_operation(commands.catalogue, words).filter(|one| one.is_built_in())?;
    let details = operation.details();
    let in_path = details.parameters.iter().filter(|parameter| parameter.place == Place::Path);
    let (before, rest) = words.split_at_checked(name_length + in_path.count())?;
    if before.iter().any(|word| word.starts_with('-')) {
        return None;
    }
    let value_count = rest.iter().take_while(|word| !word.starts_with('-')).count();
    let (values, flags) = rest.split_at(value_count);
    if let [path] = values
        && details.has_body()
        && Path::new(path).extension().is_some()
        && Path::new(path).is_file()
    {
        return Some([before, &[String::from("--file")], rest].concat());
    }
    // For a file that does not exist, a hint names the flag.
    if values.is_empty() || values.iter().any(|value| Path::new(value).extension().is_some()) {
        return None;
    }
    let is_missing = |parameter: &&Parameter| {
        let is_typed = flags.iter().any(|word| word.split('=').next() == Some(&flag(parameter)));
        parameter.is_required && parameter.place != Place::Path && !is_typed
    };
    let missing: Vec<&Parameter> = details.parameters.iter().filter(is_missing).collect();
    let parameter = match missing.as_slice() {
        [only] => only,
        // The one value of a search is its text.
        [] if operation.name == "log.search" => details.parameter("text")?,
        several => several.iter().find(|parameter| parameter.name == "name")?,
    };
    if values.len() > 1 && !matches!(parameter.kind, Kind::List(_)) {
        return None;
    }
    let with_flags = values.iter().map(|value| format!("{}={value}", flag(parameter)));
    Some(before.iter().cloned().chain(with_flags).chain(flags.iter().cloned()).collect())
}
