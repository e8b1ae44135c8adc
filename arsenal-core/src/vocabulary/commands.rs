//! The command of each built-in operation.

use std::fmt;

/// The tags of the built-in operations.
pub const BUILT_IN_TAGS: &[&str] = &[
    "alert",
    "audit",
    "blueprint",
    "caller",
    "cluster",
    "clusters",
    "experiment",
    "fault",
    "group",
    "health",
    "log",
    "node",
    "operation",
    "process",
    "profile",
    "registry",
    "remedy",
    "sandbox",
    "silence",
    "simulation",
    "supervisor",
    "threshold",
    "token",
    "tool",
    "trace",
    "trouble",
    "voter",
];

/// The tags whose group of commands has another name.
const GROUPS: [(&str, &str); 3] =
    [("clusters", "fleet"), ("process", "actor"), ("tool", "component")];

/// The operations whose command does not follow from their name.
const COMMANDS: [(&str, &str); 30] = [
    ("cluster.findings", "findings"),
    ("cluster.health", "status"),
    ("cluster.status", "cluster quorum"),
    ("cluster.topology", "node list"),
    ("clusters.describe", "fleet export"),
    ("fault.create", "fault inject"),
    ("fault.delete", "fault end"),
    ("group.list", "actor groups"),
    ("node.drain", "node leave"),
    ("process.message", "actor send"),
    ("remedy.attempt", "remedy show-attempt"),
    ("sandbox.fault", "sandbox inject-fault"),
    ("simulation.create_partition", "simulation inject-partition"),
    ("simulation.heal_partitions", "simulation end-partitions"),
    ("supervisor.backup", "backup create"),
    ("supervisor.delete_group", "child delete-group"),
    ("supervisor.delete_record", "voter delete-record"),
    ("supervisor.inspect_child", "child show"),
    ("supervisor.list_children", "child list"),
    ("supervisor.list_groups", "child list-groups"),
    ("supervisor.move_child", "child move"),
    ("supervisor.restart_child", "child restart"),
    ("supervisor.restore", "backup restore"),
    ("supervisor.salvage", "backup salvage"),
    ("supervisor.set_group", "child set-group"),
    ("supervisor.start_child", "child start"),
    ("supervisor.terminate_child", "child delete"),
    ("trace.delete", "trace stop"),
    ("trouble.create", "trouble inject"),
    ("trouble.delete", "trouble end"),
];

/// The words of a command, after the name of the program.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct CommandName {
    /// The first word.
    pub group: String,
    /// The second word; `None` for a command of one word, such as `status`.
    pub verb: Option<String>,
}

/// Returns the command of a built-in operation.
pub fn command_of(operation: &str) -> CommandName {
    if let Some((_, words)) = COMMANDS.iter().find(|(name, _)| *name == operation) {
        return CommandName::parse(words);
    }
    let CommandName { group: tag, verb } = CommandName::spelled_like(operation);
    let renamed_group = GROUPS.iter().find(|(renamed_tag, _)| *renamed_tag == tag);
    CommandName {
        group: renamed_group.map_or(tag, |(_, group)| (*group).to_owned()),
        verb: verb.map(|verb| verb.replace("inspect", "show")),
    }
}

impl CommandName {
    /// Returns the command that is spelled like the name of an operation: `note.list_all` is `note list-all`.
    pub fn spelled_like(operation: &str) -> Self {
        let hyphenated = operation.replace('_', "-");
        let (group, verb) = hyphenated.split_once('.').unwrap_or(("", &hyphenated));
        Self { group: group.to_owned(), verb: Some(verb.to_owned()) }
    }

    /// Reads one word, or two with a space between them.
    pub fn parse(words: &str) -> Self {
        match words.split_once(' ') {
            Some((group, verb)) => Self { group: group.to_owned(), verb: Some(verb.to_owned()) },
            None => Self { group: words.to_owned(), verb: None },
        }
    }

    /// Returns the words in their order.
    pub fn words(&self) -> Vec<String> {
        [&self.group].into_iter().chain(&self.verb).cloned().collect()
    }
}

impl fmt::Display for CommandName {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.words().join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_has_the_words_of_the_glossary() {
        for (operation, command) in [
            ("process.inspect", "actor show"),
            ("operation.inspect_run", "operation show-run"),
            ("supervisor.list_children", "child list"),
            ("cluster.findings", "findings"),
            ("sandbox.stop_load", "sandbox stop-load"),
        ] {
            assert_eq!(command_of(operation).to_string(), command);
        }
    }
}
