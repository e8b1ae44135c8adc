//! Builds the whole command line: the commands of the program, and a command for each operation.
//!
//! An operation `tag.verb` becomes the command `tag verb`, or the one that the catalogue has chosen for it. Commands with the
//! same first word form a group. A group can have the name of another command. `call tag verb` reaches the operation in any case.

mod unparsed;

use std::ffi::OsString;

use arsenal_core::registry::Registry;
use clap::{Arg, ArgMatches, Command, Subcommand as _};

use self::unparsed::CommandWords;
pub(crate) use self::unparsed::{
    describing_client, other_cluster, reordered, server_flags, typed_operation,
};
use super::login::LoginCommand;
use super::{OwnCommand, groups, guess, kebab};
use crate::{
    catalogue::{Catalogue, Operation},
    help,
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

/// The number of mistakes that guesses mend in one command line.
const CORRECTIONS_MAX: usize = 6;

/// The outcome of parsing a command line.
pub(crate) struct Parsed {
    /// The words after the name of the program, as they were understood.
    pub(crate) words: Vec<String>,
    pub(crate) outcome: Result<ArgMatches, clap::Error>,
    /// True if the words are not those that the user has typed.
    pub(crate) is_guessed: bool,
}

/// Parses a command line as it was typed. The first argument is the name of the program.
pub(crate) fn parse(program: &Command, catalogue: &Catalogue, arguments: &[OsString]) -> Parsed {
    let words = words_after_program(arguments);
    let outcome = whole(program, catalogue, &words).try_get_matches_from(arguments);
    Parsed { words, outcome, is_guessed: false }
}

/// Parses a command line, or the one that the user has clearly meant.
pub(crate) fn parse_or_guess(
    program: &Command,
    catalogue: &Catalogue,
    mut arguments: Vec<OsString>,
) -> Parsed {
    let mut parsed = parse(program, catalogue, &arguments);
    // A guess works on texts, and would damage a path that is no UTF-8.
    if arguments.iter().any(|argument| argument.to_str().is_none()) {
        return parsed;
    }
    for _ in 0..CORRECTIONS_MAX {
        let corrected = guess::with_known_value(catalogue, &parsed.words).or_else(|| {
            let error = parsed.outcome.as_ref().err()?;
            let whole = whole(program, catalogue, &parsed.words);
            let commands = guess::Commands { whole: &whole, program, catalogue };
            guess::corrected(commands, &parsed.words, error)
        });
        let Some(words) = corrected else { break };
        arguments.truncate(1);
        arguments.extend(words.into_iter().map(OsString::from));
        parsed = Parsed { is_guessed: true, ..parse(program, catalogue, &arguments) };
    }
    parsed
}

/// Returns the arguments after the name of the program, as texts.
pub(crate) fn words_after_program(arguments: &[OsString]) -> Vec<String> {
    arguments.iter().skip(1).map(|word| word.to_string_lossy().into_owned()).collect()
}

/// Returns the whole command line for the words that the user has typed.
///
/// Only the commands of the group that the words name get their flags, because no other flag is parsed.
pub(crate) fn whole(program: &Command, catalogue: &Catalogue, words: &[String]) -> Command {
    let typed = CommandWords::find(words);
    let typed_group = typed.map(|typed| typed.group);
    let mut all_groups = groups(catalogue, typed_group);
    if !help::has_cluster(program) {
        all_groups = all_groups.into_iter().map(hide_cluster_flags).collect();
    }

    let program = with_own(program);
    let top_level_groups: Vec<Command> =
        all_groups.iter().filter(|group| !is_taken(&program, group.get_name())).cloned().collect();
    let is_call_needed =
        all_groups.iter().any(|group| !group.is_hide_set() && is_taken(&program, group.get_name()));
    let call = Command::new(CALL)
        .about("Calls an operation whose group has the name of another command")
        .hide(!is_call_needed)
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands(all_groups);
    let program = program.subcommands(top_level_groups).subcommand(call);

    let typed_words: Vec<&str> =
        typed_group.into_iter().chain(typed.and_then(|typed| typed.verb)).collect();
    let program = super::examples::with_examples_at(program, catalogue, &typed_words);
    let overview = help::overview(&program, catalogue, help::Extent::OneScreen);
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
    let (words, arguments) = match group_matches.subcommand() {
        Some((verb, arguments)) => (format!("{group} {verb}"), arguments),
        None => (group.to_owned(), group_matches),
    };
    Some((catalogue.called_by_words(&words)?, arguments))
}

/// Returns the words that name an operation on the command line.
pub(super) fn words_of(program: &Command, operation: &Operation) -> Vec<String> {
    let mut words = operation.command.words();
    if is_taken(&with_own(program), &operation.command.group) {
        words.insert(0, CALL.to_owned());
    }
    words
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
            let without_words = whole(&Command::new("shop"), &catalogue, &[]);
            let exit_codes = help::topic("exit-codes", &without_words, &catalogue).unwrap();
            assert_eq!(exit_codes.contains("nodes"), has_cluster);
            assert_eq!(help("shop job list --help").contains("--node"), has_cluster);
        }
    }

    #[test]
    fn the_first_page_of_the_help_lists_only_what_the_server_has() {
        let details = Details { is_built_in: true, ..Details::default() };
        let served = Operation::served("cluster.findings".into(), "Lists.".into(), details);
        let catalogue = Catalogue::built_in().overlaid(vec![served]);
        let command = whole(&Command::new("shop"), &catalogue, &[String::from("--help")]);
        let help = command.try_get_matches_from(["shop", "--help"]).unwrap_err().to_string();
        assert!(help.contains("  findings ") && !help.contains("sandbox"), "{help}");
    }

    #[test]
    fn a_later_command_gives_way_to_a_group_of_the_program() {
        let groups = ["login", "man"].map(String::from);
        assert!(gives_way("login", &groups));
        assert!(!gives_way("logout", &groups));
        assert!(!gives_way("man", &groups));
    }
}
