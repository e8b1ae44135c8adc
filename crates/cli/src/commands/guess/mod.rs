//! Understands a command line that clap has refused, if its meaning is clear.
//!
//! People bring their habits from kubectl, gh and docker: `get nodes`, `describe actor stock`, `logs -f`, `--json`. A guess is
//! run only if it leads to exactly one command. Otherwise [`refusal`] names the commands that may be meant.

mod advice;
mod arguments;
mod flags;
mod phrases;
mod suggestions;
#[cfg(test)]
mod tests;
mod values;

use arsenal_core::{effect::Effect, vocabulary::meanings};
use clap::{
    Command,
    error::{ContextKind, ContextValue, ErrorKind},
};

use self::arguments::has_limit;
pub(crate) use self::{
    advice::{advice, asks_for_dashboard, other_command, parameters_of},
    suggestions::{LETTERS_PER_TYPO, refusal, verbs_of},
    values::with_known_value,
};
use crate::{
    catalogue::{Catalogue, Operation, Place},
    help,
};

/// The verbs of built-in changes, each with the words that can mean nothing else. Looser synonyms only lead to a suggestion.
const EQUAL_CHANGES: [(&str, &[&str]); 12] = [
    ("acknowledge", &["ack"]),
    ("create", &["add", "new"]),
    ("delete", &["del", "remove", "rm"]),
    ("end", &["heal", "stop"]),
    ("inject", &["add", "start"]),
    ("move", &["migrate", "mv"]),
    ("pause", &["suspend"]),
    ("resume", &["unpause"]),
    ("revoke", &["del", "delete", "remove", "rm"]),
    ("send", &["message"]),
    ("start", &["add", "create", "new", "spawn"]),
    ("stop", &["abort", "cancel", "terminate"]),
];

/// Operations that lack something which people expect of `describe`, each with the words that say where it is.
const NEIGHBOURS: [(&str, &str); 2] = [
    ("process.inspect", "`actor state` shows the data of the actor"),
    ("sandbox.inspect", "`sandbox report` shows the results of a load"),
];

/// The commands among which a guess chooses.
#[derive(Clone, Copy)]
pub(crate) struct Commands<'a> {
    /// The whole command line.
    pub(crate) whole: &'a Command,
    /// The commands that run in the program itself. They can be suggested, but not run from here.
    pub(crate) program: &'a Command,
    pub(crate) catalogue: &'a Catalogue,
}

/// Returns the words that the user has meant, with one mistake less. `words` are those after the name of the program.
pub(crate) fn corrected(
    commands: Commands<'_>,
    words: &[String],
    error: &clap::Error,
) -> Option<Vec<String>> {
    if error.kind() == ErrorKind::InvalidValue {
        return flags::with_custom_columns(words);
    }
    let guessable = [
        ErrorKind::InvalidSubcommand,
        ErrorKind::UnknownArgument,
        ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand,
        ErrorKind::MissingSubcommand,
    ];
    if !guessable.contains(&error.kind()) {
        return None;
    }
    if let Some(("help", topic)) = words.split_first().map(|(first, rest)| (first.as_str(), rest)) {
        return Some([topic, &[String::from("--help")]].concat());
    }
    let typed = Typed::of(words);
    if matches!(words, [topic, flag] if help::TOPICS.contains(&topic.as_str()) && flag == "--help")
    {
        return None;
    }
    if let Some(split) = commands.with_noun_apart(&typed) {
        return Some(split);
    }
    let is_unknown_command = error.kind() == ErrorKind::InvalidSubcommand;
    let mut guessed = phrases::translated(commands, &typed);
    if is_unknown_command {
        guessed = guessed
            .or_else(|| commands.by_synonyms(&typed))
            .or_else(|| phrases::for_lone_verb(commands, &typed));
    }
    if let Some(guessed) = guessed {
        return commands.can_run(&guessed).then_some(guessed);
    }
    let Some(ContextValue::String(argument)) = error.get(ContextKind::InvalidArg) else {
        return None;
    };
    arguments::corrected(commands, words, argument)
}

/// Says which command a guess runs, and what it does differently; `None` if that is no news. The values are left out, because
/// they may be secret.
pub(crate) fn note(
    operation: &Operation,
    typed: &[String],
    understood: &[String],
) -> Option<String> {
    let command = &operation.command;
    let is_dropped_id = |word: &String| arguments::is_alert_id(word) && !understood.contains(word);
    let meaning = if flags::has_dropped_fields(typed, understood) {
        format!(
            "`{command} --output json`, which has all fields; for a table of some, use `--columns NAMES`"
        )
    } else if has_limit(typed) && !has_limit(understood) && !operation.details().is_stream {
        format!("`{command}`, which has no limit and lists all")
    } else if operation.name == "cluster.findings" && typed.iter().any(is_dropped_id) {
        format!("`{command}`, which shows that finding among all others")
    } else if operation.tag() == "log" && understood.iter().any(|word| word == "--actor") {
        // A name after `logs` is taken for an actor, but may have been meant as a node.
        format!("`{command} --actor NAME`; for a node, use `--node NAME`")
    } else if typed.starts_with(&command.words()) {
        return None;
    } else if let Some((_, more)) = NEIGHBOURS.iter().find(|(name, _)| *name == operation.name) {
        format!("`{command}`; {more}")
    } else {
        format!("`{command}`")
    };
    Some(format!("understood as {meaning}"))
}

/// A command line, divided at its first flag.
struct Typed {
    /// The words before the first flag: the command, and the values that need no flag.
    names: Vec<String>,
    flags: Vec<String>,
}

impl Typed {
    fn of(words: &[String]) -> Self {
        let name_count = words.iter().take_while(|word| !word.starts_with('-')).count();
        let (names, flags) = words.split_at(name_count);
        Self { names: names.to_vec(), flags: flags.to_vec() }
    }

    /// Returns the command line with a command in place of its first `replaced` names.
    fn with_command(&self, command: &str, replaced: usize) -> Vec<String> {
        let values = self.names.iter().skip(replaced).chain(&self.flags).cloned();
        command.split(' ').map(str::to_owned).chain(values).collect()
    }

    /// Returns the name at an index in lower case.
    fn name(&self, index: usize) -> Option<String> {
        self.names.get(index).map(|name| name.to_lowercase())
    }
}

impl<'a> Commands<'a> {
    /// Splits the second word of `describe actor/NAME`, as kubectl writes it.
    fn with_noun_apart(self, typed: &Typed) -> Option<Vec<String>> {
        let (noun, value) = typed.names.get(1)?.split_once('/')?;
        if meant_below(self.whole, noun).is_none() || self.named_exactly(&typed.names).is_some() {
            return None;
        }
        let mut names = typed.names.clone();
        names.splice(1..2, [noun.to_owned(), value.to_owned()]);
        Some([names, typed.flags.clone()].concat())
    }

    /// Finds the command by the synonyms of its words, in either order.
    fn by_synonyms(self, typed: &Typed) -> Option<Vec<String>> {
        let first = typed.name(0)?;
        let Some(second) = typed.name(1) else {
            let command = self.by_noun_alone(&first, typed)?;
            return Some(typed.with_command(&command, 1));
        };
        let has_value = typed.names.len() > 2;
        let command = self
            .by_noun_and_verb(&first, &second, has_value)
            .or_else(|| self.by_noun_and_verb(&second, &first, has_value))
            .or_else(|| is_looking(&first).then(|| self.read_called(&second)).flatten())
            .or_else(|| is_looking(&second).then(|| self.read_called(&first)).flatten())?;
        Some(typed.with_command(&command, 2))
    }

    /// Returns the command for a single word, such as `nodes` or `problems`.
    fn by_noun_alone(self, noun: &str, typed: &Typed) -> Option<String> {
        let asks_for_help = typed.flags.iter().any(|flag| flag == "-h" || flag == "--help");
        match meant_below(self.whole, noun) {
            Some(group) if asks_for_help => Some(group.get_name().to_owned()),
            Some(_) => self.by_noun_and_verb(noun, "list", false),
            None => self.read_called(noun),
        }
    }

    /// Returns the command for a group and a verb. `has_value` is true if a value without a flag follows.
    fn by_noun_and_verb(self, noun: &str, verb: &str, has_value: bool) -> Option<String> {
        let group = meant_below(self.whole, noun)?;
        let group_name = group.get_name();
        if !group.has_subcommands() {
            return is_looking(verb).then(|| group_name.to_owned());
        }
        let command_for = |verb: &str| {
            let found = meant_below(group, verb)?.get_name();
            let command = format!("{group_name} {found}");
            let is_literal = found == verb && noun.starts_with(group_name);
            (is_literal || self.may_be_called(&command, verb)).then_some(command)
        };
        if !is_looking(verb) {
            return command_for(verb);
        }
        // `get nodes` lists, and `get node b` shows.
        let takes_value = |command: &String| {
            self.catalogue
                .called_by_words(command)
                .is_some_and(|operation| operation.details().parameter_at(Place::Path).is_some())
        };
        let mut candidates = [verb, "list", "show"].into_iter().filter_map(command_for);
        candidates.find(|command| takes_value(command) == has_value).or_else(|| command_for(verb))
    }

    /// Returns true if a command may run although it was typed with other words, among them this verb.
    ///
    /// Any synonym will do for a read. In the domain of the user's program, `cancel` may not mean the same as `terminate`.
    fn may_be_called(self, command: &str, typed_verb: &str) -> bool {
        let Some(operation) = self.catalogue.called_by_words(command) else { return true };
        if operation.details().effect() == Effect::Reads {
            return true;
        }
        let verb = operation.command.verb.as_deref().unwrap_or_default();
        let mut equal_verbs = EQUAL_CHANGES.iter().filter(|(own, _)| *own == verb);
        let is_equal =
            verb == typed_verb || equal_verbs.any(|(_, others)| others.contains(&typed_verb));
        operation.is_built_in() && is_equal
    }

    /// Returns the only read whose verb is this noun, as `remedy proposals` is for `proposals`.
    fn read_called(self, noun: &str) -> Option<String> {
        let mut verbs = meanings(noun);
        verbs.extend([format!("list-{noun}"), format!("list-{noun}s")]);
        let has_verb = |operation: &&Operation| {
            let verb = operation.command.verb.as_ref().unwrap_or(&operation.command.group);
            verbs.contains(verb) || operation.verb() == noun
        };
        let is_read = |operation: &&Operation| operation.details().effect() == Effect::Reads;
        let mut found = self.catalogue.operations().filter(has_verb).filter(is_read);
        let only = found.next().filter(|_| found.next().is_none())?;
        Some(only.command.to_string())
    }

    /// Returns false for a command that runs in the program itself, unless only its help is wanted.
    fn can_run(self, words: &[String]) -> bool {
        let is_search = words.iter().take(2).eq(["experiment", "search"]);
        let is_of_program =
            words.first().is_some_and(|first| self.program.find_subcommand(first).is_some());
        !(is_search || is_of_program) || words.iter().any(|word| word == "--help")
    }

    /// Returns the command that the words name exactly, and the number of words in its name.
    pub(crate) fn named_exactly(self, words: &[String]) -> Option<(&'a Command, usize)> {
        let mut command = self.whole;
        for (index, word) in words.iter().enumerate() {
            command = command.find_subcommand(word)?;
            if !command.has_subcommands() {
                return Some((command, index + 1));
            }
        }
        None
    }
}

/// Returns true for the verbs that only look at something, such as `get`, `describe` and `ls`.
fn is_looking(verb: &str) -> bool {
    meanings(verb).iter().any(|meaning| meaning == "list" || meaning == "show") || verb == "status"
}

/// Returns the one command below `parent` that a word means. Hidden aliases do not count: `node drain` is not what a user of
/// kubectl means by these words.
fn meant_below<'a>(parent: &'a Command, word: &str) -> Option<&'a Command> {
    let visible = || parent.get_subcommands().filter(|command| !command.is_hide_set());
    let meanings = meanings(word);
    let is_form_of_word =
        |name: &str| word.starts_with(name) && meanings.iter().any(|meaning| meaning == name);
    if let Some(same_word) = visible().find(|command| is_form_of_word(command.get_name())) {
        return Some(same_word);
    }
    let mut synonyms =
        visible().filter(|command| meanings.iter().any(|meaning| meaning == command.get_name()));
    synonyms.next().filter(|_| synonyms.next().is_none())
}
