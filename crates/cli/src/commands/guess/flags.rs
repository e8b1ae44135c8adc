//! Flags that other command lines name differently, and values that were typed without their flag.

use std::path::Path;

use arsenal_core::effect::Effect;
use clap::{Arg, Command, builder::PossibleValue};

use super::{Commands, is_looking};
use crate::{
    catalogue::{Catalogue, Kind, Operation, Parameter, Place},
    commands::{flag, typed_operation},
};

/// Guessed flags with the words that may replace them. The first replacement that a command takes wins.
const FLAGS: &[(&str, &[&str])] = &[
    ("--all-namespaces", &["--all"]),
    ("--comment", &["--note", "--reason"]),
    ("--confirm", &["--yes"]),
    ("--duration", &["--ttl"]),
    ("--expires", &["--ttl"]),
    ("--expires-in", &["--ttl"]),
    ("--follow", &["--watch"]),
    ("--for", &["--duration"]),
    ("--force", &["--mode=kill", "--yes"]),
    ("--format", &["--output"]),
    ("--from", &["--since"]),
    ("--grace-period", &["--grace"]),
    ("--grep", &["--text"]),
    ("--json", &["--output=json"]),
    ("--limit", &["--replay"]),
    ("--lines", &["--limit", "--replay"]),
    ("--message", &["--note", "--reason"]),
    ("--nodes", &["--between"]),
    ("--read-only", &["--role=read"]),
    ("--reason", &["--note"]),
    ("--replicas", &["--count"]),
    ("--search", &["--text"]),
    ("--selector", &["--label"]),
    ("--severity", &["--level", "--health"]),
    ("--sort-by", &["--sort", "--by"]),
    ("--state", &["--status"]),
    ("--tail", &["--limit", "--replay"]),
    ("--to", &["--until", "--node"]),
    ("--yaml", &["--output=yaml"]),
    ("-A", &["--all"]),
    ("-L", &["--limit"]),
    ("-l", &["--label"]),
    ("-m", &["--note", "--reason"]),
];

/// Guessed switches that ask a read for what it does anyway.
const NEEDLESS_FLAGS: [&str; 4] = ["--all-namespaces", "--all-nodes", "--timestamps", "-A"];

/// Guessed values of flags with the choices that they mean. A guess also takes the beginning of a choice.
const CHOICES: [(&str, &str); 1] = [("cpu", "busy")];

/// Operations with a word after their command that only repeats what they do.
const NEEDLESS_WORDS: [(&str, &str); 2] = [("fault.create", "cut"), ("fault.create", "partition")];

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

/// Returns the command line without the argument that clap does not know, if its meaning is clear.
pub(super) fn corrected(
    commands: Commands<'_>,
    words: &[String],
    unknown: &str,
) -> Option<Vec<String>> {
    let Some((command, name_length)) = commands.named_exactly(words) else {
        return as_list(commands, words, unknown);
    };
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
    let without_needless = || {
        let operation = typed_operation(commands.catalogue, words)?;
        without_needless(operation, words, name_length, unknown)
    };
    if unknown.starts_with('-') {
        with_known_flag(command, words, unknown).or_else(without_needless)
    } else {
        without_needless().or_else(|| with_flag_for_values(commands, words, name_length))
    }
}

/// Adds the verb to a group that is followed by a flag of its list, as in `audit --limit 10`.
fn as_list(commands: Commands<'_>, words: &[String], unknown: &str) -> Option<Vec<String>> {
    let (group, flags) = words.split_first()?;
    let listing = [&[group.clone(), String::from("list")], flags].concat();
    let (command, _) = commands.named_exactly(&listing)?;
    let long_name = unknown.strip_prefix("--")?;
    let takes_flag = command.get_arguments().any(|arg| arg.get_long() == Some(long_name));
    let is_read =
        typed_operation(commands.catalogue, &listing)?.details().effect() == Effect::Reads;
    // Most commands of the group take these, so they do not show that the list is meant.
    let is_general = ["--node", "--output", "--timeout"].contains(&unknown);
    (takes_flag && is_read && !is_general).then_some(listing)
}

/// Leaves out an argument that asks a built-in operation for nothing more than it does.
fn without_needless(
    operation: &Operation,
    words: &[String],
    name_length: usize,
    unknown: &str,
) -> Option<Vec<String>> {
    let index = words.iter().rposition(|word| word == unknown)?;
    let is_read = operation.details().effect() == Effect::Reads;
    let is_needless = (is_read && NEEDLESS_FLAGS.contains(&unknown))
        || (index == name_length && NEEDLESS_WORDS.contains(&(operation.name.as_str(), unknown)));
    let mut corrected = words.to_vec();
    corrected.remove(index);
    (is_needless && operation.is_built_in()).then_some(corrected)
}

/// Replaces a guessed flag.
fn with_known_flag(command: &Command, words: &[String], guessed: &str) -> Option<Vec<String>> {
    let (_, replacements) = FLAGS.iter().find(|(flag, _)| *flag == guessed)?;
    let with_its_flag = |replacement: &&'static str| {
        let (flag, value) = replacement.split_once('=').unwrap_or((replacement, ""));
        let takes_value = |arg: &Arg| {
            value.is_empty()
                || arg.get_possible_values().iter().any(|choice| choice.get_name() == value)
        };
        let mut offered = command.get_arguments().filter(|arg| !arg.is_hide_set());
        let arg =
            offered.find(|arg| arg.get_long() == flag.strip_prefix("--") && takes_value(arg))?;
        Some((*replacement, arg))
    };
    let (replacement, arg) = replacements.iter().find_map(with_its_flag)?;
    // An old name may mislead, and the question says so: `node drain` is not what it is in kubectl.
    if replacement == "--yes" && command.is_hide_set() {
        return None;
    }
    let is_guessed = |word: &String| word.split('=').next() == Some(guessed);
    let index = words.iter().position(is_guessed)?;
    let mut corrected = words.to_vec();
    let typed = corrected.remove(index);
    // gh names fields after `--json`. Here the JSON always has all of them.
    if guessed == "--json" && corrected.get(index).is_some_and(|word| are_fields(word)) {
        corrected.remove(index);
    }
    let mut new_words: Vec<String> = replacement.split('=').map(str::to_owned).collect();
    new_words.extend(typed.split_once('=').map(|(_, value)| value.to_owned()));
    corrected.splice(index..index, new_words);
    if let Some(value) = corrected.get_mut(index + 1)
        && let Some(choice) = meant_choice(arg, value)
    {
        *value = choice;
    }
    Some(corrected)
}

/// Returns true if the word after `--json` names fields. Any other word may be a value of the command.
fn are_fields(word: &str) -> bool {
    !word.starts_with('-') && (word.contains(',') || ["id", "name", "status"].contains(&word))
}

/// Returns the only choice of a flag that a value can mean. kubectl begins such a value with a full stop.
fn meant_choice(arg: &Arg, value: &str) -> Option<String> {
    if !arg.get_action().takes_values() {
        return None;
    }
    let value = value.trim_start_matches('.');
    let meant =
        CHOICES.iter().find(|(guessed, _)| *guessed == value).map_or(value, |(_, meant)| meant);
    let choices = arg.get_possible_values();
    let mut fitting =
        choices.iter().map(PossibleValue::get_name).filter(|name| name.starts_with(meant));
    fitting.next().filter(|_| fitting.next().is_none()).map(str::to_owned)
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
    let may_be_file = |value: &String| details.has_body() && Path::new(value).extension().is_some();
    if values.is_empty() || values.iter().any(may_be_file) {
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
