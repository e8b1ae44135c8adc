//! Builds the whole command line: the commands of the program, and a command for each operation.
//!
//! An operation `tag.verb` becomes the command `tag verb`, and all operations of a tag form a group. A
//! group can have the name of another command. `call tag verb` reaches the operation in any case.

mod unparsed;

use arsenal_core::registry::Registry;
use clap::{Arg, ArgMatches, Command, Subcommand as _};

use self::unparsed::CommandWords;
pub(crate) use self::unparsed::{
    describing_client, other_cluster, reordered, server_flags, typed_operation,
};
use super::login::LoginCommand;
use super::{OwnCommand, groups, kebab};
use crate::{
    catalogue::{Catalogue, Operation},
    help,
    output::{OutputFlags, Screen},
};

/// The command below which every operation can be reached, even if its group has the name of another
/// command.
const CALL: &str = "call";

/// The ids of the flags that choose a part of a cluster.
const CLUSTER_FLAGS: [&str; 3] = ["cluster", "node", "simulated"];

/// The names that no group can have at the top level, besides the names of commands.
const RESERVED_NAMES: [&str; 2] = [CALL, "help"];

/// The commands that are as old as the commands of operations. A group with such a name is below
/// [`CALL`]. Every later command gives way to a group of the program, so that an upgrade of Arsenal
/// takes no command away from a program.
const FIRST_COMMANDS: [&str; 6] = ["api", "completions", "context", "man", "new", "top"];

/// Returns the whole command line for the words that the user has typed.
///
/// Only the commands of the group that the words name get their flags, because no other flag is parsed.
pub(crate) fn whole(program: &Command, catalogue: &Catalogue, words: &[String]) -> Command {
    let typed_group = CommandWords::find(words).map(|typed| typed.group);
    let mut all_groups = groups(catalogue, typed_group);
    if !help::has_cluster(program) {
        all_groups = all_groups.into_iter().map(hide_cluster_flags).collect();
    }

    let program = with_own(program);
    let top_level_groups: Vec<Command> =
        all_groups.iter().filter(|group| !is_taken(&program, group.get_name())).cloned().collect();
    let top_level_names: Vec<String> =
        top_level_groups.iter().map(|group| group.get_name().to_owned()).collect();
    let is_call_needed = top_level_groups.len() < all_groups.len();
    let call = Command::new(CALL)
        .about("Calls an operation whose group has the name of another command")
        .hide(!is_call_needed)
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands(all_groups);
    let program = program.subcommands(top_level_groups).subcommand(call);

    let has_colors = Screen::of(&OutputFlags::default()).has_colors;
    let overview = help::overview(&program, catalogue, &top_level_names, has_colors);
    program.override_help(overview)
}

/// Returns the program with Arsenal's own commands: the commands that are not operations.
pub(crate) fn with_own(program: &Command) -> Command {
    let program = program.clone().subcommands(own_commands(program));
    if help::has_cluster(&program) { program } else { hide_cluster_flags(program) }
}

/// Returns true if this is the name of a command that is not an operation.
pub(crate) fn is_own(program: &Command, name: &str) -> bool {
    own_commands(program).iter().any(|command| command.get_name() == name)
}

/// Returns the operation that a parsed command line has chosen, with the arguments of that operation.
pub(crate) fn chosen<'a>(
    program: &Command,
    catalogue: &'a Catalogue,
    matches: &'a ArgMatches,
) -> Option<(&'a Operation, &'a ArgMatches)> {
    let (group, group_matches) = match matches.subcommand()? {
        (CALL, call_matches) => call_matches.subcommand()?,
        (name, _) if is_own(program, name) => return None,
        top_level_group => top_level_group,
    };
    let (verb, arguments) = group_matches.subcommand()?;
    let (_tag, operations) = catalogue.by_tag().into_iter().find(|(tag, _)| kebab(tag) == group)?;
    let operation = operations.into_iter().find(|operation| kebab(operation.verb()) == verb)?;
    Some((operation, arguments))
}

/// Returns the words that name an operation on the command line.
pub(super) fn words_of(program: &Command, operation: &Operation) -> Vec<String> {
    let group = kebab(operation.tag());
    let verb = kebab(operation.verb());
    if is_taken(&with_own(program), &group) {
        vec![CALL.to_owned(), group, verb]
    } else {
        vec![group, verb]
    }
}

/// Returns true if a group cannot have this name at the top level. `program` has all other commands.
fn is_taken(program: &Command, name: &str) -> bool {
    RESERVED_NAMES.contains(&name) || program.find_subcommand(name).is_some()
}

/// Returns the commands that are not operations, except for those that give way to a group of the program.
fn own_commands(program: &Command) -> Vec<Command> {
    // clap adds derived commands only to a parent, which is dropped again below.
    let mut parent = Command::new("own");
    if help::has_cluster(program) {
        #[cfg(feature = "cluster")]
        {
            parent = super::cluster::ClusterCommand::augment_subcommands(parent);
        }
    }
    parent = LoginCommand::augment_subcommands(parent);
    // Such a program can still sign in to the server of another program.
    if !cfg!(feature = "sso") && Registry::linked().all(|spec| spec.supplement().caller.is_none()) {
        for name in ["login", "logout"] {
            parent = parent.mut_subcommand(name, |command| command.hide(true));
        }
    }
    parent = OwnCommand::augment_subcommands(parent);

    let operations_of_program = Registry::linked().filter(|spec| !spec.is_built_in());
    let groups_of_program: Vec<String> =
        operations_of_program.map(|spec| kebab(spec.tag)).collect();
    parent
        .get_subcommands()
        .filter(|command| !gives_way(command.get_name(), &groups_of_program))
        .filter(|command| {
            FIRST_COMMANDS.contains(&command.get_name())
                || program.find_subcommand(command.get_name()).is_none()
        })
        .cloned()
        .collect()
}

/// Returns true if a group of the program has the name of a command, and may have had that name before
/// Arsenal added the command.
fn gives_way(command: &str, groups_of_program: &[String]) -> bool {
    !FIRST_COMMANDS.contains(&command) && groups_of_program.iter().any(|group| group == command)
}

/// Hides the flags that only a cluster understands. The flags still work, because the server may be a
/// node of a cluster.
fn hide_cluster_flags(command: Command) -> Command {
    let hide_if_for_cluster = |arg: Arg| {
        if CLUSTER_FLAGS.contains(&arg.get_id().as_str()) { arg.hide(true) } else { arg }
    };
    command.mut_args(hide_if_for_cluster).mut_subcommands(hide_cluster_flags)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::Details;

    #[test]
    fn the_help_speaks_of_a_cluster_only_if_the_server_has_one() {
        for has_cluster in [true, false] {
            let details = Details { has_cluster: Some(has_cluster), ..Details::default() };
            let served = Operation::served("job.list".into(), "Lists jobs.".into(), details);
            let catalogue = Catalogue::default().overlaid(vec![served]);
            let help = |line: &str| {
                let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
                let command = whole(&Command::new("shop"), &catalogue, &words[1..]);
                command.try_get_matches_from(words).unwrap_err().to_string()
            };
            assert_eq!(help("shop --help").contains("cluster"), has_cluster);
            assert_eq!(help("shop job list --help").contains("--node"), has_cluster);
        }
    }

    #[test]
    fn the_first_page_of_the_help_lists_only_what_the_server_has() {
        let served =
            Operation::served("cluster.findings".into(), String::new(), Details::default());
        let catalogue = Catalogue::built_in().overlaid(vec![served]);
        let command = whole(&Command::new("shop"), &catalogue, &[String::from("--help")]);
        let help = command.try_get_matches_from(["shop", "--help"]).unwrap_err().to_string();
        assert!(help.contains("  findings\n") && !help.contains("topology"), "{help}");
    }

    #[test]
    fn a_later_command_gives_way_to_a_group_of_the_program() {
        let groups = ["login", "man"].map(String::from);
        assert!(gives_way("login", &groups));
        assert!(!gives_way("logout", &groups));
        assert!(!gives_way("man", &groups));
    }
}
