//! The first page of the help: the commands of the program, and the operations by group.

use std::fmt::Write as _;

use clap::{ArgGroup, Command};
use unicode_width::UnicodeWidthStr as _;

use crate::catalogue::Catalogue;

/// The width of the text.
const WIDTH: usize = 100;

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

/// Returns the exit codes of a program's commands.
pub(crate) fn exit_codes(program: &Command, catalogue: &Catalogue) -> &'static str {
    if speaks_of_cluster(program, catalogue) {
        "1 failed, 2 wrong usage, 3 not found, 4 refused by the state of the cluster,\n\
         5 not allowed, 6 no answer, 7 some nodes did not answer"
    } else {
        "1 failed, 2 wrong usage, 3 not found, 4 refused by the state of the server,\n\
         5 not allowed, 6 no answer"
    }
}

/// Returns the text of `--help`. `groups` are the names of the groups of operations.
pub(crate) fn overview(
    command: &Command,
    catalogue: &Catalogue,
    groups: &[String],
    has_colors: bool,
) -> String {
    let name = command.get_name();
    let about = command.get_about().map(ToString::to_string).unwrap_or_default();
    let heading = |text: &str| {
        if !has_colors {
            return text.to_owned();
        }
        let style = anstyle::Style::new().bold().underline();
        format!("{style}{text}{style:#}")
    };
    let (operations, own): (Vec<_>, Vec<_>) = command
        .get_subcommands()
        .filter(|one| !one.is_hide_set())
        .partition(|one| groups.iter().any(|group| group == one.get_name()));
    let width = command.get_subcommands().map(|one| one.get_name().len()).max().unwrap_or_default();
    let rows = |commands: &[&Command]| {
        commands.iter().fold(String::new(), |mut text, one| {
            let about = one.get_about().map(ToString::to_string).unwrap_or_default();
            let indent = format!("\n{:1$}", "", width + 4);
            let about = wrapped(&about, WIDTH - width - 4).join(&indent);
            writeln!(text, "  {:width$}  {about}", one.get_name())
                .expect("a string takes all text");
            text
        })
    };
    let otherwise = if has_cluster(command) {
        format!(
            " Without a command, `{name} dev` runs: three\nnodes on this machine, with demo actors."
        )
    } else if command.find_subcommand("serve").is_some() {
        format!(" Without a command, `{name} serve` runs.")
    } else {
        String::new()
    };
    let exit_codes = exit_codes(command, catalogue);
    format!(
        "{about}\n\n{} {name} [COMMAND]\n\n{}\n{}\n{}\n{}\n\
         {}\n  -h, --help     Prints help\n  -V, --version  Prints the version\n\n\
         `{name} <GROUP> <OPERATION> --help` describes an operation.{otherwise}\n\n\
         Exit codes: {exit_codes}\n",
        heading("Usage:"),
        heading("Commands:"),
        rows(&own),
        heading(if speaks_of_cluster(command, catalogue) {
            "Operations of the cluster:"
        } else {
            "Operations:"
        }),
        rows(&operations),
        heading("Options:"),
    )
}

/// Breaks a text into lines of this width.
pub(crate) fn wrapped(text: &str, width: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    for word in text.split(' ') {
        match lines.last_mut() {
            Some(line) if line.is_empty() || line.width() + word.width() < width => {
                let space = if line.is_empty() { "" } else { " " };
                line.push_str(space);
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}
