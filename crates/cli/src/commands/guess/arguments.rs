//! Corrects an argument that a command does not take: leaves it out, replaces it, or adds the word that it lacks.

use std::path::Path;

use arsenal_core::effect::Effect;

use super::{Commands, flags, is_looking};
use crate::{
    catalogue::{Kind, Operation, Parameter, Place},
    commands::{flag, typed_operation},
};

/// Guessed switches that ask a read for what it does anyway.
const NEEDLESS_FLAGS: [&str; 4] = ["--all-namespaces", "--all-nodes", "--timestamps", "-A"];

/// Switches of `kubectl drain` that a drain here has no use for.
pub(super) const NEEDLESS_IN_DRAIN: [&str; 2] = ["--delete-emptydir-data", "--ignore-daemonsets"];

/// The flags by which gh shortens a list.
const LIMIT_FLAGS: [&str; 2] = ["--limit", "-L"];

/// Operations with the parameter that a single value without a flag means, although it is optional.
const MAIN_PARAMETERS: [(&str, &str); 4] = [
    ("log.search", "text"),
    ("process.start", "name"),
    ("silence.create", "alert"),
    ("supervisor.start_child", "name"),
];

/// Operations with a word after their command that only repeats what they do.
const NEEDLESS_WORDS: [(&str, &str); 2] = [("fault.create", "cut"), ("fault.create", "partition")];

/// Returns the command line without the argument that clap does not know, if its meaning is clear.
pub(super) fn corrected(
    commands: Commands<'_>,
    words: &[String],
    unknown: &str,
) -> Option<Vec<String>> {
    let Some((command, name_length)) = commands.named_exactly(words) else {
        let completed_by = |verb: &str| with_verb(commands, words, verb, unknown);
        return completed_by("list").or_else(|| completed_by("create"));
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
            .or_else(|| without_needless_value(operation, words, unknown))
    };
    if unknown == flags::FIELD_SELECTOR {
        flags::with_selected_fields(command, words)
    } else if unknown.starts_with('-') {
        flags::with_known_flag(command, words, unknown)
            .or_else(without_needless)
            .or_else(|| with_children(commands, words))
    } else {
        without_needless().or_else(|| with_flag_for_values(commands, words, name_length))
    }
}

/// Returns true if the words ask for a shorter list.
pub(super) fn has_limit(words: &[String]) -> bool {
    LIMIT_FLAGS.iter().any(|flag| flags::GivenFlag::find(words, flag).is_some())
}

/// Replaces `--blueprint` and `--replicas` of a new sandbox by the one flag that takes both.
fn with_children(commands: Commands<'_>, words: &[String]) -> Option<Vec<String>> {
    typed_operation(commands.catalogue, words)
        .filter(|operation| operation.is_built_in() && operation.name == "sandbox.create")?;
    let count = flags::GivenFlag::find(words, "--replicas")
        .or_else(|| flags::GivenFlag::find(words, "--count"));
    let without_count = count.as_ref().map_or_else(|| words.to_vec(), |flag| flag.replaced_by(&[]));
    let blueprint = flags::GivenFlag::find(&without_count, "--blueprint")?;
    let count = count.map_or("1", |flag| flag.value);
    let children = format!("--children=blueprint={},count={count}", blueprint.value);
    Some(blueprint.replaced_by(&[&children]))
}

/// Adds the verb to a group that is followed by a flag, as in `audit --limit 10` and `profile --duration 3s`.
fn with_verb(
    commands: Commands<'_>,
    words: &[String],
    verb: &str,
    unknown: &str,
) -> Option<Vec<String>> {
    let (group, flags) = words.split_first()?;
    let completed = [&[group.clone(), String::from(verb)], flags].concat();
    let (command, _) = commands.named_exactly(&completed)?;
    let long_name = unknown.strip_prefix("--")?;
    let takes_flag = command.get_arguments().any(|arg| arg.get_long() == Some(long_name));
    let operation = typed_operation(commands.catalogue, &completed)?;
    let is_harmless = operation.details().effect() == Effect::Reads
        || (operation.is_built_in() && operation.name == "profile.create");
    // Most commands of the group take these, so they do not show that this verb is meant.
    let is_general = ["--node", "--output", "--timeout"].contains(&unknown);
    (takes_flag && is_harmless && !is_general).then_some(completed)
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
        || (operation.name == "supervisor.drain" && NEEDLESS_IN_DRAIN.contains(&unknown))
        || (index == name_length && operation.name == "cluster.findings" && is_alert_id(unknown))
        || (index == name_length && NEEDLESS_WORDS.contains(&(operation.name.as_str(), unknown)));
    let mut corrected = words.to_vec();
    corrected.remove(index);
    (is_needless && operation.is_built_in()).then_some(corrected)
}

/// Returns true for a word such as `crash_loop:Fragile`, which names a finding, too.
pub(super) fn is_alert_id(word: &str) -> bool {
    word.starts_with(|letter: char| letter.is_ascii_lowercase()) && word.contains(':')
}

/// Leaves out a flag with its value: the limit of a list that is always whole, or the order that events have anyway.
fn without_needless_value(
    operation: &Operation,
    words: &[String],
    unknown: &str,
) -> Option<Vec<String>> {
    let given = flags::GivenFlag::find(words, unknown)?;
    let is_list = operation.verb() == "list" || operation.name == "cluster.findings";
    let is_needless = if LIMIT_FLAGS.contains(&unknown) {
        is_list && given.value.parse::<u32>().is_ok()
    } else {
        let is_by_time = unknown == "--sort-by" && given.value.to_lowercase().contains("time");
        is_by_time && operation.name == "cluster.activity"
    };
    (is_needless && operation.is_built_in()).then(|| given.replaced_by(&[]))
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
        [] => {
            let (_, main) = MAIN_PARAMETERS.iter().find(|(name, _)| *name == operation.name)?;
            details.parameter(main)?
        }
        several => several.iter().find(|parameter| parameter.name == "name")?,
    };
    if values.len() > 1 && !matches!(parameter.kind, Kind::List(_)) {
        return None;
    }
    let with_flags = values.iter().map(|value| format!("{}={value}", flag(parameter)));
    Some(before.iter().cloned().chain(with_flags).chain(flags.iter().cloned()).collect())
}
