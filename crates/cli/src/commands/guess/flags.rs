//! Flags that other command lines name differently.

use std::ops::Range;

use clap::{Arg, Command, builder::PossibleValue};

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

/// Guessed values of flags with the choices that they mean. A guess also takes the beginning of a choice.
const CHOICES: [(&str, &str); 1] = [("cpu", "busy")];

/// The flag of kubectl that filters a list, as in `node=b,status=running`.
pub(super) const FIELD_SELECTOR: &str = "--field-selector";

/// The fields of kubectl that have another name here.
const FIELDS: [(&str, &str); 3] =
    [("metadata.name", "name"), ("spec.nodeName", "node"), ("status.phase", "status")];

/// A flag with its value in a command line, written as `--flag VALUE` or `--flag=VALUE`.
pub(super) struct GivenFlag<'a> {
    pub(super) value: &'a str,
    words: &'a [String],
    /// The indices of the one or two words.
    place: Range<usize>,
}

impl<'a> GivenFlag<'a> {
    /// Finds the first use of a flag. Whatever follows `--` is no flag.
    pub(super) fn find(words: &'a [String], flag: &str) -> Option<Self> {
        let mut before_separator = words.iter().take_while(|word| *word != "--");
        let index = before_separator.position(|word| word.split('=').next() == Some(flag))?;
        let (value, word_count) = match words.get(index)?.split_once('=') {
            Some((_, value)) => (value, 1),
            None => (words.get(index + 1)?.as_str(), 2),
        };
        Some(Self { value, words, place: index..index + word_count })
    }

    /// Returns the command line with other words in place of the flag and its value.
    pub(super) fn replaced_by(&self, others: &[&str]) -> Vec<String> {
        let mut words = self.words.to_vec();
        words.splice(self.place.clone(), others.iter().copied().map(str::to_owned));
        words
    }
}

/// Replaces a guessed flag.
pub(super) fn with_known_flag(
    command: &Command,
    words: &[String],
    guessed: &str,
) -> Option<Vec<String>> {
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

/// Replaces a field selector by flags, if the command has a parameter for each of its fields.
pub(super) fn with_selected_fields(command: &Command, words: &[String]) -> Option<Vec<String>> {
    let given = GivenFlag::find(words, FIELD_SELECTOR)?;
    let as_flag = |condition: &str| {
        let (typed, value) = condition.split_once("==").or_else(|| condition.split_once('='))?;
        let field = meant_field(typed);
        let mut parameters =
            command.get_arguments().filter(|arg| arg.get_help_heading() == Some("Parameters"));
        parameters.any(|arg| arg.get_long() == Some(field)).then(|| format!("--{field}={value}"))
    };
    let flags: Vec<String> = given.value.split(',').map(as_flag).collect::<Option<_>>()?;
    Some(given.replaced_by(&flags.iter().map(String::as_str).collect::<Vec<&str>>()))
}

/// Replaces the output format `custom-columns=NAME:.name,NODE:.node` by `--columns`. The headings are left out.
pub(super) fn with_custom_columns(words: &[String]) -> Option<Vec<String>> {
    let given = GivenFlag::find(words, "-o").or_else(|| GivenFlag::find(words, "--output"))?;
    let columns = given.value.strip_prefix("custom-columns=")?.split(',');
    let fields = columns.map(|column| Some(meant_field(column.split_once(":.")?.1)));
    let fields: Vec<&str> = fields.collect::<Option<_>>()?;
    Some(given.replaced_by(&["--columns", &fields.join(",")]))
}

/// Returns the name that a field of kubectl has here.
fn meant_field(typed: &str) -> &str {
    let renamed = FIELDS.iter().find(|(of_kubectl, _)| *of_kubectl == typed);
    renamed.map_or(typed, |(_, field)| field)
}

/// Returns true if the word after `--json` names fields. Any other word may be a value of the command.
fn are_fields(word: &str) -> bool {
    !word.starts_with('-') && (word.contains(',') || ["id", "name", "status"].contains(&word))
}

/// Returns true if a guess has left out the fields that were typed after `--json`.
pub(super) fn has_dropped_fields(typed: &[String], understood: &[String]) -> bool {
    let Some(next) = typed.iter().skip_while(|word| *word != "--json").nth(1) else { return false };
    !next.starts_with('-') && !understood.contains(next)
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
