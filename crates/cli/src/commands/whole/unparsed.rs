//! Reads the words of a command line before clap parses them.
//!
//! The commands depend on the operations of the server, and flags choose the server. So these flags must
//! be known before the parser can be built.

use std::{collections::VecDeque, ffi::OsString};

use arsenal_client::Client;
use arsenal_core::{
    registry::Registry,
    spec::OperationSpec,
    vocabulary::{CommandName, command_of},
};

use super::CALL;
use crate::{
    catalogue::{Catalogue, Operation},
    commands::{kebab, several, tree::SHORT},
    settings::ServerFlags,
};

/// The flags with a value that may also be typed before the command.
const SERVER_FLAGS: [&str; 7] = [
    "--server",
    "--cluster",
    "--context",
    "--token-file",
    "--ca-file",
    "--credential-file",
    "--scheme",
];

/// The switch that sends a request to the servers of all contexts. It may also be typed before the command.
const ALL_CONTEXTS: &str = "--all-contexts";

/// The words that seem to name an operation.
#[derive(Clone, Copy)]
pub(super) struct CommandWords<'a> {
    /// The word for the tag of the operation.
    pub(super) group: &'a str,
    /// The word for the verb, unless the command line ends after the group.
    pub(super) verb: Option<&'a str>,
}

impl<'a> CommandWords<'a> {
    /// Takes the first two words that are neither flags nor `help`, after an optional `call`.
    pub(super) fn find(words: &'a [String]) -> Option<Self> {
        let all_words = words.iter().map(String::as_str);
        let mut names = all_words.filter(|&word| !word.starts_with('-') && word != "help");
        let first = names.next()?;
        let group = if first == CALL { names.next()? } else { first };
        Some(Self { group, verb: names.next() })
    }

    /// Returns the operation with this name that is linked into this program.
    fn linked_operation(self) -> Option<&'static OperationSpec> {
        Registry::linked().find(|spec| self.spell(&CommandName::spelled_like(spec.name)))
    }

    /// Returns true if the words name this operation, by any of its names.
    fn name_operation(self, operation: &Operation) -> bool {
        self.spell(&CommandName::spelled_like(&operation.name))
            || (operation.is_built_in() && self.spell(&command_of(&operation.name)))
    }

    /// Returns true if the words are those of a command, perhaps with the short form of its verb.
    fn spell(self, command: &CommandName) -> bool {
        let typed_verb = kebab(self.verb.unwrap_or_default());
        let has_verb = command.verb.as_ref().is_none_or(|verb| {
            *verb == typed_verb || SHORT.contains(&(verb.as_str(), typed_verb.as_str()))
        });
        command.group == kebab(self.group) && has_verb
    }
}

/// Returns the operation that the words seem to name.
pub(crate) fn typed_operation<'a>(
    catalogue: &'a Catalogue,
    words: &[String],
) -> Option<&'a Operation> {
    let typed = CommandWords::find(words)?;
    catalogue.operations().find(|operation| typed.name_operation(operation))
}

/// Returns the flags that choose the server.
///
/// If the named operation of this program has a parameter such as `server`, then `--server` means that
/// parameter, and `--arsenal-server` chooses the server.
pub(crate) fn server_flags(words: &[String]) -> ServerFlags {
    let operation = CommandWords::find(words).and_then(CommandWords::linked_operation);
    let parameters = operation.map_or_default(|spec| spec.parameters);
    let value_of = |name: &str| {
        let is_parameter = parameters.iter().any(|parameter| kebab(parameter.name) == name);
        let flag = if is_parameter { format!("--arsenal-{name}") } else { format!("--{name}") };
        flag_value(words, &flag)
    };
    ServerFlags {
        server: value_of("server"),
        context: value_of("context"),
        token_file: value_of("token-file").map(Into::into),
        ca_file: value_of("ca-file").map(Into::into),
        simulated: None,
    }
}

/// Returns a client of the server whose operations become the commands. If the words name several
/// contexts, that is the server of the first context.
pub(crate) fn describing_client(words: &[String]) -> Option<Client> {
    let flags = server_flags(words);
    let has_all_contexts = words.iter().any(|word| word == ALL_CONTEXTS);
    let Ok(Some(contexts)) = several::contexts(flags.context.as_deref(), has_all_contexts) else {
        return flags.client().ok();
    };
    let first_context = ServerFlags {
        context: contexts.into_iter().next(),
        ca_file: flags.ca_file,
        ..ServerFlags::default()
    };
    let place = first_context.place_of_context().ok()?;
    first_context.client_at(&place).ok()
}

/// Returns the other cluster to which the server is to pass the request on. `served` are the operations
/// of the server.
pub(crate) fn other_cluster(words: &[String], served: &[Operation]) -> Option<String> {
    if let Some(cluster) = flag_value(words, "--arsenal-cluster") {
        return Some(cluster);
    }
    let cluster = flag_value(words, "--cluster")?;
    let Some(typed) = CommandWords::find(words) else { return Some(cluster) };
    let is_parameter = served.iter().any(|operation| {
        typed.name_operation(operation)
            && operation.details().parameters.iter().any(|parameter| parameter.flag == "cluster")
    });
    if is_parameter { None } else { Some(cluster) }
}

/// Returns the first value of a flag, written as `--flag VALUE` or `--flag=VALUE`.
fn flag_value(words: &[String], flag: &str) -> Option<String> {
    words.iter().enumerate().find_map(|(index, word)| match word.strip_prefix(flag)? {
        "" => words.get(index + 1).cloned(),
        rest => rest.strip_prefix('=').map(str::to_owned),
    })
}

/// Moves flags that choose the server from the front of a command line to its end, where clap expects
/// them. The first argument is the name of the program.
pub(crate) fn reordered(arguments: &[OsString]) -> Vec<OsString> {
    let mut words: VecDeque<OsString> = arguments.iter().cloned().collect();
    let program = words.pop_front();
    let mut moved = Vec::new();
    while let Some(first) = words.front() {
        let first = first.to_string_lossy();
        let mut movable_flags = SERVER_FLAGS.iter().chain([&ALL_CONTEXTS]);
        if !movable_flags.any(|flag| first.starts_with(flag)) {
            break;
        }
        let is_value_in_next_word = SERVER_FLAGS.contains(&first.as_ref());
        moved.extend(words.pop_front());
        if is_value_in_next_word {
            moved.extend(words.pop_front());
        }
    }
    program.into_iter().chain(words).chain(moved).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_server_is_known_before_the_command_is_parsed() {
        let flags =
            |line: &str| server_flags(&line.split(' ').map(str::to_owned).collect::<Vec<_>>());
        assert_eq!(flags("own list --server=x --context y").server.as_deref(), Some("x"));
        assert_eq!(flags("own list --server=x --context y").context.as_deref(), Some("y"));
        assert_eq!(flags("own list --servers x"), ServerFlags::default());
    }

    #[test]
    fn flags_of_the_server_can_come_first() {
        let words = |line: &str| line.split(' ').map(OsString::from).collect::<Vec<_>>();
        let typed = words("arsenal --context dev --server=x cluster status -o json");
        let expected = words("arsenal cluster status -o json --context dev --server=x");
        assert_eq!(reordered(&typed), expected);
        assert_eq!(reordered(&words("arsenal --help")), words("arsenal --help"));
    }
}
