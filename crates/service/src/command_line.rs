//! The command line of a program without a cluster. Without a command, it serves.

use std::{
    env,
    io::{self, Write as _},
    process::ExitCode,
};

use crate::{
    config::TABLE,
    equipment::{Planned, Title},
    exit::exit_code,
    settings::{ConfigError, Flags, Table},
    standalone,
};

/// The command that serves, which is also the default.
const SERVE: &str = "serve";

/// The first line of the help of `serve`.
const ABOUT: &str = "Serves the operations over HTTP, with their documentation at /docs";

/// The last paragraph of the help of `serve`.
const SOURCES: &str = "Each flag is also an environment variable (--http is ARSENAL_HTTP), and a key of\n\
                       the configuration file. Flags take precedence, then variables.";

/// Runs what the command line asks for: a command of the feature `cli`, the help, or the server. `planned` has the
/// states, hooks and metrics of the program, which only the server uses.
pub(crate) fn run(title: Title, planned: Planned) -> ExitCode {
    let words: Vec<String> =
        env::args_os().skip(1).map(|word| word.to_string_lossy().into_owned()).collect();
    let first_word = words.first().map_or("", String::as_str);
    // The word `serve` is optional.
    let names_serve = first_word == SERVE;
    let flag_words = if names_serve { words.get(1..).unwrap_or_default() } else { &words };
    let own = planned.settings.beside(TABLE);
    let table = own.table;
    let flags = Flags::parse(table, flag_words);
    #[cfg(feature = "cli")]
    {
        let is_serve =
            names_serve || flags.is_ok() || commands::is_flag_of_serve(table, first_word);
        if let Some(code) = commands::run(title, table, is_serve) {
            return code;
        }
    }
    let has_flag = |short: &str, long: &str| words.iter().any(|word| word == short || word == long);
    let Title { name, version } = title;
    // The table of settings has neither `--version` nor `--help`, so both end up as errors here.
    let outcome = match flags {
        Ok(flags) => standalone::serve(title, flags, own, planned),
        Err(_) if has_flag("-V", "--version") => return print(&format!("{name} {version}")),
        Err(_) if has_flag("-h", "--help") || first_word == "help" => {
            return print(&help(name, table));
        }
        Err(_) if !names_serve && !first_word.starts_with('-') => {
            Err(unknown_command(first_word).into())
        }
        Err(error) => Err(error.into()),
    };
    exit_code(name, outcome)
}

/// Returns the help of a program that only serves.
fn help(program: &str, table: Table) -> String {
    let flags = table.help();
    let example = format!("Example:\n  {program} {SERVE} --http 127.0.0.1:8080");
    format!(
        "{ABOUT}\n\nUsage: {program} [{SERVE}] [FLAGS]\n\nFlags:{flags}\n\n{SOURCES}\n\n{example}"
    )
}

/// Prints a text on standard output, and returns success even if the reader has closed the pipe.
fn print(text: &str) -> ExitCode {
    drop(writeln!(io::stdout(), "{text}"));
    ExitCode::SUCCESS
}

/// Returns the error for a word that is no command of this program, with the feature that would add it.
fn unknown_command(word: &str) -> ConfigError {
    let needs = match word {
        "dev" | "certs" | "top" => "it needs the feature `cluster`",
        "mcp" => "it needs the features `cli` and `mcp`",
        _ => "operations are commands with the feature `cli`",
    };
    ConfigError::new(format!("there is no command `{word}`: {needs} of `arsenal`"))
}

/// The commands of a program with the feature `cli`.
#[cfg(feature = "cli")]
mod commands {
    use std::{env, ffi::OsString, process::ExitCode};

    use clap::Command;

    use super::{ABOUT, SERVE, Table, Title};

    /// Returns true if a word is a flag that only `serve` has. A command line that begins with such a flag
    /// is meant for `serve`, even if the rest of it has a mistake.
    pub(super) fn is_flag_of_serve(table: Table, word: &str) -> bool {
        let Some(flag) = word.strip_prefix("--") else { return false };
        let key = flag.split_once('=').map_or(flag, |(key, _value)| key);
        // The commands of operations have `--token-file`, too.
        key != "token-file" && table.arguments().any(|argument| argument.get_id() == key)
    }

    /// Runs a command other than `serve`; `None` if the command line is not for such a command.
    pub(super) fn run(title: Title, table: Table, is_serve: bool) -> Option<ExitCode> {
        let program = arsenal_cli::standalone(Command::new(title.name))
            .version(title.version)
            .about("Serves the operations of this program, and calls them as commands")
            .subcommand(Command::new(SERVE).about(ABOUT).args(table.arguments()));
        #[cfg(feature = "mcp")]
        let program = program.subcommand(crate::mcp::command());
        let program = arsenal_cli::with_examples(program);
        let arguments: Vec<OsString> = env::args_os().collect();
        // `is_ours` is true if `arsenal_cli` handles the arguments: they name none of the commands above, or a shell
        // asks for completions. Such a shell passes no command.
        let wants_completions = arguments.len() == 1 && arsenal_cli::is_ours(&program, &arguments);
        if is_serve && !wants_completions {
            return None;
        }
        if arsenal_cli::is_ours(&program, &arguments) {
            return Some(arsenal_cli::run(&program, &arguments));
        }
        #[cfg(feature = "mcp")]
        if arguments.get(1).is_some_and(|first| first == "mcp") {
            let outcome = crate::mcp::run_matched(&program.get_matches_from(arguments));
            return Some(crate::exit::exit_code(title.name, outcome));
        }
        None
    }
}
