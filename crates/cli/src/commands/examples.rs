//! The examples at the end of each command's help.
//!
//! Arsenal's commands have theirs in `examples.txt`. Any other operation gets one that is made of its required parameters.

use clap::Command;

use crate::{
    catalogue::{Catalogue, Kind, Operation, Parameter, Place},
    commands::{flag, shell_quoted},
};

/// One example on each line, without the name of the program. The first ones of a group also stand in the help of the group.
const WRITTEN: &str = include_str!("examples.txt");

/// The number of examples in the help of a group.
const OF_GROUP_MAX: usize = 3;

/// Adds examples to the help of the commands that run in the program itself, such as `serve`.
#[doc(hidden)]
pub fn with_examples(program: Command) -> Command {
    let program_name = program.get_name().to_owned();
    let writer = ExampleWriter { program_name: &program_name, catalogue: &Catalogue::default() };
    program.mut_subcommands(|command| writer.add_to_all(command, ""))
}

/// Adds examples to the one command of a whole command line that the typed words name.
pub(crate) fn with_examples_at(
    whole: Command,
    catalogue: &Catalogue,
    typed_words: &[&str],
) -> Command {
    let program_name = whole.get_name().to_owned();
    let writer = ExampleWriter { program_name: &program_name, catalogue };
    writer.add_along(whole, "", typed_words)
}

struct ExampleWriter<'a> {
    program_name: &'a str,
    catalogue: &'a Catalogue,
}

impl ExampleWriter<'_> {
    /// Adds examples to a command and to all below it. `parent_words` name the command above it.
    fn add_to_all(&self, command: Command, parent_words: &str) -> Command {
        let words = joined(parent_words, command.get_name());
        self.add_to(command.mut_subcommands(|below| self.add_to_all(below, &words)), &words)
    }

    /// Follows the typed words down from the command that `words` name, and adds examples to the command at which they end.
    fn add_along(&self, command: Command, words: &str, typed_words: &[&str]) -> Command {
        let next = typed_words.split_first().and_then(|(word, rest)| {
            Some((command.find_subcommand(word)?.get_name().to_owned(), rest))
        });
        match next {
            Some((name, rest)) => {
                let words_below = joined(words, &name);
                command.mut_subcommand(name, |below| self.add_along(below, &words_below, rest))
            }
            None if words.is_empty() => command,
            None => self.add_to(command, words),
        }
    }

    /// Adds examples to the command that these words name.
    fn add_to(&self, command: Command, words: &str) -> Command {
        let examples = self.examples_of(&command, words);
        if examples.is_empty() || command.get_after_help().is_some() {
            return command;
        }
        let style = command.get_styles().get_header();
        let title = if examples.len() == 1 { "Example:" } else { "Examples:" };
        let mut lines = vec![format!("{style}{title}{style:#}")];
        lines.extend(examples.iter().map(|example| format!("  {} {example}", self.program_name)));
        command.after_help(lines.join("\n"))
    }

    /// Returns the examples of a command, without the name of the program.
    fn examples_of(&self, command: &Command, words: &str) -> Vec<String> {
        if let Some(operation) = self.catalogue.called_by_words(words) {
            let mut examples = Vec::new();
            if operation.is_built_in() {
                examples = written_for(&operation.command.to_string());
            }
            if examples.is_empty() {
                examples.push(made_for(operation));
            }
            return examples;
        }
        // A group may have the name of one of Arsenal's, and other commands.
        let is_available = |example: &String| {
            let verb = example.split(' ').nth(words.split(' ').count()).unwrap_or_default();
            let operation = self.catalogue.called_by_words(&format!("{words} {verb}"));
            !command.has_subcommands()
                || (command.find_subcommand(verb).is_some()
                    && operation.is_none_or(Operation::is_built_in))
        };
        let mut examples = written_for(words);
        examples.retain(is_available);
        if examples.is_empty() {
            let below = command.get_subcommands().take(OF_GROUP_MAX);
            examples.extend(below.filter_map(|below| {
                self.examples_of(below, &format!("{words} {}", below.get_name())).into_iter().next()
            }));
        }
        examples.truncate(OF_GROUP_MAX);
        examples
    }
}

fn joined(words: &str, word: &str) -> String {
    if words.is_empty() { word.to_owned() } else { format!("{words} {word}") }
}

/// Returns the written examples that begin with these words.
fn written_for(words: &str) -> Vec<String> {
    let begins_with_words = |line: &&str| {
        line.strip_prefix(words).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    };
    WRITTEN.lines().filter(begins_with_words).map(str::to_owned).collect()
}

/// Returns the command of an operation with a value for each required parameter.
fn made_for(operation: &Operation) -> String {
    let mut words = operation.command.words();
    for parameter in &operation.details().parameters {
        if parameter.place == Place::Path {
            words.push(sample_value(parameter));
        } else if parameter.is_required && parameter.is_secret {
            words.extend([String::from("--secret"), parameter.flag.clone()]);
        } else if parameter.is_required && parameter.kind == Kind::Boolean {
            words.push(flag(parameter));
        } else if parameter.is_required {
            words.extend([flag(parameter), sample_value(parameter)]);
        }
    }
    words.join(" ")
}

/// Returns the example or the first choice of a parameter, or else a placeholder.
fn sample_value(parameter: &Parameter) -> String {
    if let Some(example) = &parameter.example {
        return shell_quoted(example);
    }
    let placeholder = parameter.name.to_uppercase();
    match &parameter.kind {
        Kind::Choice(choices) => choices.first().map_or(placeholder, |first| shell_quoted(first)),
        Kind::Object(..) => String::from("NAME=VALUE"),
        kind if kind.has_files() || parameter.place == Place::Raw => String::from("FILE"),
        Kind::Any
        | Kind::Boolean
        | Kind::Number { .. }
        | Kind::Text
        | Kind::Word
        | Kind::File
        | Kind::List(_) => placeholder,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{catalogue::Details, commands::parse};

    #[test]
    fn a_built_in_operation_that_needs_values_has_a_written_example() {
        for operation in Catalogue::built_in().operations() {
            let command = operation.command.to_string();
            let needs_values = made_for(operation) != command;
            assert!(!needs_values || !written_for(&command).is_empty(), "{command}");
        }
    }

    #[test]
    fn the_examples_of_operations_are_taken_as_they_are_written() {
        let catalogue = Catalogue::built_in();
        for operation in catalogue.operations() {
            for example in written_for(&operation.command.to_string()) {
                let command = example.split(" > ").next().unwrap();
                // Outside of quotation marks, spaces separate the words.
                let words = command.split('\'').enumerate().flat_map(|(index, part)| {
                    if index % 2 == 1 { vec![part] } else { part.split_whitespace().collect() }
                });
                let arguments: Vec<_> =
                    ["arsenal"].into_iter().chain(words).map(Into::into).collect();
                let parsed = parse(&Command::new("arsenal"), &catalogue, &arguments);
                parsed.outcome.unwrap_or_else(|error| panic!("{example}: {error}"));
            }
        }
    }

    #[test]
    fn an_operation_of_a_program_gets_an_example_with_its_required_parameters() {
        let parameter = |name: &str, place, is_required| Parameter {
            name: name.to_owned(),
            flag: name.to_owned(),
            place,
            is_required,
            ..Parameter::default()
        };
        let title = Parameter {
            example: Some(String::from("Buy milk")),
            ..parameter("title", Place::Field, true)
        };
        let parameters =
            vec![parameter("id", Place::Path, true), title, parameter("tag", Place::Query, false)];
        let details = Details { parameters, ..Details::default() };
        let operation = Operation::served("note.set_title".into(), String::new(), details);
        assert_eq!(made_for(&operation), "note set-title ID --title 'Buy milk'");
    }
}
