//! The help of the command line: its first page, and the sentence of each group.

mod overview;
mod sections;

use clap::{ArgGroup, Command};

pub(crate) use self::{
    overview::{Extent, overview},
    sections::sentence_of_group,
};
use crate::catalogue::Catalogue;

/// The id of an empty group of arguments, which marks a program without a cluster.
const STANDALONE: &str = "arsenal-standalone";

/// Marks the command line of a program that has no cluster. It has neither `top` nor `new`, and its help
/// does not speak of nodes.
#[doc(hidden)]
pub fn standalone(program: Command) -> Command {
    program.group(ArgGroup::new(STANDALONE))
}

/// Returns true unless the program is marked as one without a cluster.
pub(crate) fn has_cluster(program: &Command) -> bool {
    program.get_groups().all(|group| group.get_id() != STANDALONE)
}

/// Returns true unless the program or its server is known to have no cluster.
fn speaks_of_cluster(program: &Command, catalogue: &Catalogue) -> bool {
    has_cluster(program) && !catalogue.is_served_alone()
}

/// Returns the exit codes of a program's commands, with their meanings.
pub(crate) fn exit_codes(program: &Command, catalogue: &Catalogue) -> Vec<(u8, &'static str)> {
    let mut codes = vec![
        (0, "The command succeeded"),
        (1, "The operation failed, in whole or in part"),
        (2, "The command or a value is not valid; nothing ran"),
        (3, "Something that the command names was not found"),
        (4, "The server refused the request in its present state"),
        (5, "Credentials are missing, or do not allow the operation"),
        (6, "No answer came in time"),
    ];
    if speaks_of_cluster(program, catalogue) {
        codes.push((7, "There is a result, but some nodes did not answer"));
    }
    codes.push((130, "The command was interrupted"));
    codes
}

/// The words after `help` that are no commands.
pub(crate) const TOPICS: [&str; 2] = ["all", "exit-codes"];

/// Returns the page of `help TOPIC`, for the topics that are no commands. `whole` has all commands.
pub(crate) fn topic(name: &str, whole: &Command, catalogue: &Catalogue) -> Option<String> {
    if whole.find_subcommand(name).is_some() {
        return None;
    }
    match name {
        "all" => Some(overview(whole, catalogue, Extent::AllCommands)),
        "exit-codes" => {
            let codes = exit_codes(whole, catalogue);
            let lines: Vec<String> =
                codes.iter().map(|(code, meaning)| format!("{code:>3}  {meaning}\n")).collect();
            Some(lines.concat())
        }
        _ => None,
    }
}
