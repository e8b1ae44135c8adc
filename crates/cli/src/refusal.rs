//! Prints why a command line was not run, or the help that it has asked for.

use std::{path::Path, process::ExitCode};

use arsenal_core::{nearest::text_distance, registry::DASHBOARD_PATH};
use clap::{
    Command,
    error::{ContextKind, ContextValue, ErrorKind},
};

use crate::{
    catalogue::Catalogue,
    commands::{
        self,
        guess::{self, LETTERS_PER_TYPO},
        server_flags, whole,
    },
    error::Exit,
    help,
    output::{Screen, say, write},
};

/// Prints an error of clap with what helps against it, and returns the exit code. `words` are those after the name of the program.
pub(crate) fn print(
    program: &Command,
    catalogue: &Catalogue,
    words: &[String],
    error: clap::Error,
) -> ExitCode {
    let error = &without_misleading_tips(error);
    if error.kind() != ErrorKind::InvalidSubcommand {
        // Help is an error in `clap`, too. If printing fails, only the exit code remains.
        drop(error.print());
        if [ErrorKind::UnknownArgument, ErrorKind::MissingRequiredArgument].contains(&error.kind())
        {
            print_examples(program, catalogue, words);
            print_verbs_if_missing(program, catalogue, words);
            print_advice(program, catalogue, words, error);
        } else if is_about_format(error) {
            print_advice(program, catalogue, words, error);
        }
        hint_at_file_flag(catalogue, words, error);
        return ExitCode::from(u8::try_from(error.exit_code()).unwrap_or(Exit::Usage as u8));
    }
    let whole = whole(program, catalogue, words);
    // A guess has turned `help TOPIC` into `TOPIC --help`.
    if let [topic, flag] = words
        && flag == "--help"
        && let Some(page) = help::topic(topic, &whole, catalogue)
    {
        drop(write(&page, &Screen::default()));
        return ExitCode::SUCCESS;
    }
    let commands = guess::Commands { whole: &whole, program, catalogue };
    if guess::asks_for_dashboard(commands, words) {
        return print_dashboard_address(words);
    }
    say(format_args!("{}", guess::refusal(commands, words)));
    print_advice(program, catalogue, words, error);
    hint_at_server(words);
    ExitCode::from(Exit::Usage as u8)
}

/// Returns true for an unknown value of `--output`, such as the `jsonpath` of kubectl.
fn is_about_format(error: &clap::Error) -> bool {
    let Some(ContextValue::String(flag)) = error.get(ContextKind::InvalidArg) else { return false };
    error.kind() == ErrorKind::InvalidValue && flag.starts_with("--output ")
}

/// Removes the tips of clap about an unknown long flag that lead astray: to pass the flag as a value, or to take a flag that only shares some letters.
fn without_misleading_tips(mut error: clap::Error) -> clap::Error {
    let Some(ContextValue::String(unknown)) = error.get(ContextKind::InvalidArg) else {
        return error;
    };
    if error.kind() != ErrorKind::UnknownArgument || !unknown.starts_with("--") {
        return error;
    }
    let is_far_fetched = matches!(
        error.get(ContextKind::SuggestedArg),
        Some(ContextValue::String(suggested)) if !may_be_meant(unknown, suggested)
    );
    if is_far_fetched {
        error.remove(ContextKind::SuggestedArg);
        // clap has written the suggested flag into this line.
        error.remove(ContextKind::Usage);
    }
    if let Some(ContextValue::StyledStrs(mut tips)) = error.remove(ContextKind::Suggested) {
        tips.retain(|tip| !tip.to_string().contains("as a value"));
        if !tips.is_empty() {
            error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips));
        }
    }
    error
}

/// Returns true if a typed flag is a known one with a typo, or if the name of one is a part of the other.
fn may_be_meant(typed: &str, known: &str) -> bool {
    let typed = typed.trim_start_matches('-');
    let known = known.trim_start_matches('-');
    let typos_max = (typed.len() / LETTERS_PER_TYPO).max(1);
    let has_typo = text_distance(typed, known).is_some_and(|typos| typos <= typos_max);
    // Two swapped letters count as two typos, which is too many for a short name.
    let has_same_letters =
        typed.len() == known.len() && known.chars().all(|letter| typed.contains(letter));
    has_typo || has_same_letters || known.contains(typed) || typed.contains(known)
}

/// Prints the examples of the command that the words name.
pub(crate) fn print_examples(program: &Command, catalogue: &Catalogue, words: &[String]) {
    let whole = whole(program, catalogue, words);
    let commands = guess::Commands { whole: &whole, program, catalogue };
    if let Some(examples) =
        commands.named_exactly(words).and_then(|(command, _)| command.get_after_help())
    {
        say(format_args!("\n{examples}"));
    }
}

/// Says how the job is done that the words seem to ask for.
fn print_advice(program: &Command, catalogue: &Catalogue, words: &[String], error: &clap::Error) {
    let whole = whole(program, catalogue, words);
    let commands = guess::Commands { whole: &whole, program, catalogue };
    if let Some(advice) = guess::advice(commands, words) {
        say(format_args!("\n{advice}"));
    } else if let Some(ContextValue::String(unknown)) = error.get(ContextKind::InvalidArg)
        && let Some(sentence) = guess::other_command(commands, words, unknown)
    {
        say(format_args!("\n{sentence}"));
    } else if error.kind() == ErrorKind::UnknownArgument
        && let Some((command, _)) = commands.named_exactly(words)
        && let Some(parameters) = guess::parameters_of(command)
    {
        say(format_args!("\n{parameters}"));
    }
}

/// Prints the address of the dashboard of the server that commands would ask.
fn print_dashboard_address(words: &[String]) -> ExitCode {
    let printed = server_flags(words).place_without_token().and_then(|place| {
        say(format_args!("Open the dashboard in a browser:"));
        // A program may have a page of its own at `/`.
        let server = place.server.trim_end_matches('/');
        write(&format!("{server}{DASHBOARD_PATH}\n"), &Screen::default())
    });
    let Err(failure) = printed else { return ExitCode::SUCCESS };
    say(format_args!("{failure}"));
    ExitCode::from(Exit::Usage as u8)
}

/// Lists the commands of a group that was typed with flags, but without a verb.
fn print_verbs_if_missing(program: &Command, catalogue: &Catalogue, words: &[String]) {
    let [name, second, ..] = words else { return };
    let whole = whole(program, catalogue, words);
    let group = whole.find_subcommand(name).filter(|group| group.has_subcommands());
    if let Some(group) = group.filter(|_| second.starts_with('-')) {
        say(format_args!("\n{}", guess::verbs_of(program.get_name(), group)));
    }
}

/// Names the choices of servers, as an unknown command may be an operation of a server that was not asked.
fn hint_at_server(words: &[String]) {
    let flags = server_flags(words);
    if flags.context.as_ref().is_some_and(|names| names.contains(',')) {
        return;
    }
    match flags.place_without_token() {
        Ok(place) => commands::note_other_servers(&place),
        Err(failure) => say(format_args!("{failure}")),
    }
}

/// Names the flag for files, if a file was typed without that flag, or with an unknown one, for an operation that can take one.
fn hint_at_file_flag(catalogue: &Catalogue, words: &[String], error: &clap::Error) {
    let Some(ContextValue::String(unknown)) = error.get(ContextKind::InvalidArg) else { return };
    let mut from_unknown = words.iter().skip_while(|word| *word != unknown);
    let file = if unknown.starts_with('-') {
        from_unknown.nth(1).filter(|value| Path::new(value).is_file())
    } else {
        let path = Path::new(unknown);
        (path.extension().is_some() || path.is_file()).then_some(unknown)
    };
    let operation = commands::typed_operation(catalogue, words);
    let takes_file = operation.is_some_and(|operation| operation.details().has_body());
    if let Some(file) = file.filter(|_| error.kind() == ErrorKind::UnknownArgument && takes_file) {
        say(format_args!("\nTo take the values from a file, write `-f {file}`."));
    }
}

#[cfg(test)]
mod tests {
    use clap::Arg;

    use super::*;

    #[test]
    fn a_flag_before_its_verb_keeps_its_tip() {
        let list = Command::new("list").arg(Arg::new("sort").long("sort"));
        let group = Command::new("actor").subcommand(list);
        let error = group.try_get_matches_from(["actor", "--sort", "name", "list"]).unwrap_err();
        let message = without_misleading_tips(error).to_string();
        assert!(message.contains("'list --sort' exists"), "{message}");
    }

    #[test]
    fn a_tip_names_only_a_flag_that_may_be_meant() {
        let message_for = |flag: &str| {
            let known = ["save", "limit", "no-headers"].map(|name| Arg::new(name).long(name));
            let command = Command::new("list").arg(Arg::new("name")).args(known);
            let error = command.try_get_matches_from(["list", flag]).unwrap_err();
            without_misleading_tips(error).to_string()
        };
        for (typed, meant) in
            [("--limt", "--limit"), ("--limti", "--limit"), ("--no-head", "--no-headers")]
        {
            let message = message_for(typed);
            assert!(
                message.contains(&format!("a similar argument exists: '{meant}'")),
                "{message}"
            );
        }
        for unlike in ["--state", "--ignore-daemonsets", "--grace-period"] {
            let message = message_for(unlike);
            assert!(message.contains(unlike) && !message.contains("tip"), "{message}");
            assert!(!message.contains("--save"), "{message}");
        }
    }
}
