//! The order of Arsenal's commands in the help, by job, and the sentence of each group.

/// The commands for one job.
pub(super) struct Section {
    pub(super) title: &'static str,
    /// The commands that have a line of their own on the first page.
    pub(super) main: &'static [&'static str],
    /// The commands that the first page only names, if it would not fit on a screen otherwise.
    pub(super) further: &'static [&'static str],
}

/// The sections in their order.
pub(super) const SECTIONS: [Section; 5] = [
    Section {
        title: "Start here",
        main: &["dev", "status", "findings", "top", "new"],
        further: &[],
    },
    Section {
        title: "Observe",
        main: &["actor", "node", "log", "alert", "trace", "profile"],
        further: &["health", "cluster", "fleet", "registry", "component", "blueprint"],
    },
    Section { title: "Repair", main: &["child", "supervisor", "remedy", "backup"], further: &[] },
    Section {
        title: "Test",
        main: &["experiment", "sandbox", "simulation", "fault"],
        further: &[],
    },
    Section {
        title: "Run and administer",
        main: &["serve", "token"],
        further: &[
            "context",
            "login",
            "logout",
            "caller",
            "audit",
            "silence",
            "threshold",
            "voter",
            "certs",
            "mcp",
            "api",
            "operation",
            "trouble",
            "completions",
            "man",
            "call",
        ],
    },
];

/// The sentence of each group of built-in operations.
const SENTENCES: [(&str, &str); 28] = [
    ("actor", "Lists actors, looks into them, and restarts or stops them"),
    ("alert", "Lists and acknowledges alerts: findings that have lasted"),
    ("audit", "Searches and verifies the record of who did what"),
    ("backup", "Saves and restores children, sandboxes and settings"),
    ("blueprint", "Lists the kinds of actors that a node can start by name"),
    ("caller", "Shows who you are to the server, and what you may do"),
    ("child", "Starts and moves the actors that the cluster keeps running"),
    ("cluster", "Shows the quorum, partitions, connections and events"),
    ("component", "Lists and restarts the background parts of a node"),
    ("experiment", "Runs a file of faults, load and checks, and reports on it"),
    ("fault", "Cuts a link between real nodes, and ends such faults"),
    ("fleet", "Shows several clusters at once, and their differences"),
    ("health", "Shows the measurements of the nodes, now and over time"),
    ("log", "Searches and follows the log lines of all nodes"),
    ("node", "Lists the nodes, and takes one out of the cluster"),
    ("operation", "Lists the API's operations, and follows long ones"),
    ("profile", "Finds where CPU time, waits and allocations go"),
    ("registry", "Lists and registers the names of actors on all nodes"),
    ("remedy", "Manages the rules that answer alerts, and their proposals"),
    ("sandbox", "Runs actors apart from all others, under load and faults"),
    ("silence", "Keeps alerts from notifying anybody for a while"),
    ("simulation", "Runs a whole cluster inside one node, on virtual time"),
    ("supervisor", "Shows supervision trees; drains and rebalances nodes"),
    ("threshold", "Sets the values at which a measurement becomes a finding"),
    ("token", "Creates and revokes a token for each person or program"),
    ("trace", "Records the messages of actors, and exports the record"),
    ("trouble", "Injects and ends the sample problems of the demo"),
    ("voter", "Repairs and replaces the nodes that decide for the cluster"),
];

/// Returns the sentence of a group of built-in operations.
pub(crate) fn sentence_of_group(group: &str) -> Option<&'static str> {
    SENTENCES.iter().find(|(name, _)| *name == group).map(|(_, sentence)| *sentence)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::Catalogue;

    #[test]
    fn every_built_in_group_has_a_section_and_a_sentence() {
        for operation in Catalogue::built_in().operations() {
            let group = operation.command.group.as_str();
            let mut listed = SECTIONS.iter().flat_map(|section| [section.main, section.further]);
            assert!(listed.any(|names| names.contains(&group)), "{group}");
            assert_eq!(sentence_of_group(group).is_some(), operation.command.verb.is_some());
        }
    }
}
