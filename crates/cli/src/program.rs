//! Parses a command line, and runs what it asks for.

use std::{ffi::OsString, path::Path, process::ExitCode};

use arsenal_client::Client;
use clap::{
    ArgMatches, Command, FromArgMatches as _,
    error::{ContextKind, ContextValue, ErrorKind},
};

use crate::{
    catalogue::{Cache, Catalogue, Operation},
    commands::{self, OwnCommand, chosen, is_own, kebab, reordered, server_flags, whole, with_own},
    error::Failure,
    harmless::escaped_json,
    manual,
    output::{Format, Screen, say, write},
    program_name::name_program,
    shell,
    waiting::unless_interrupted,
};

/// Returns true if these arguments are for [`run`], and not for a command of the program itself. From then
/// on, commands of both kinds prefer a server on this machine that has the name of the program.
pub fn is_ours(program: &Command, arguments: &[OsString]) -> bool {
    name_program(program.get_name());
    let first = arguments.get(1).map(|first| first.to_string_lossy());
    let is_own = first.is_none_or(|first| {
        ["-V", "--version"].contains(&&*first) || program.find_subcommand(&*first).is_some()
    });
    !is_own || shell::is_asking(arguments)
}

/// Runs a command that works with a server, and returns the exit code of the program. `program` is
/// the command line of the program with its own commands.
pub fn run(program: &Command, arguments: &[OsString]) -> ExitCode {
    name_program(program.get_name());
    let runtime = match tokio::runtime::Builder::new_current_thread().enable_all().build() {
        Ok(runtime) => runtime,
        Err(error) => return fail(program, &Failure::failed(error.to_string()), None, false),
    };
    if shell::is_asking(arguments) {
        let words = shell::typed_words();
        let known = server_flags(&words).client().map(|client| Cache::of(client.server()).known());
        let catalogue = Catalogue::linked().overlaid(known.unwrap_or_default());
        shell::complete(|| whole(program, &catalogue, &words));
        return ExitCode::SUCCESS;
    }
    let (catalogue, parsed) = runtime.block_on(parsed(program, &reordered(arguments)));
    let matches = match parsed {
        Ok(matches) => matches,
        Err(refusal) => {
            // Help is an error in `clap`, too. If printing fails, only the exit code remains.
            drop(refusal.print());
            hint_at_operations(program, &catalogue, arguments, &refusal);
            hint_at_server(arguments, &refusal);
            hint_at_file_flag(&catalogue, arguments, &refusal);
            return ExitCode::from(u8::try_from(refusal.exit_code()).unwrap_or(2));
        }
    };
    let explain = |failure| explain_missing_token(failure, arguments);
    let code = match chosen(program, &catalogue, &matches) {
        Some((operation, matches)) => {
            let running = commands::run_operation(program, &catalogue, operation, matches);
            let done = runtime.block_on(running);
            // An open operation asks for no token of Arsenal.
            let done =
                if operation.callers().audience.is_open() { done } else { done.map_err(explain) };
            let format = matches.try_get_one::<Format>("output").ok().flatten();
            let is_json = matches!(format, Some(Format::Json | Format::Jsonl));
            ended(program, &done, Some(operation), is_json)
        }
        None => {
            let done = own(program, &catalogue, &matches, &runtime).map_err(explain);
            ended(program, &done, None, false)
        }
    };
    // Whatever still waits must not keep the program.
    runtime.shutdown_background();
    code
}

/// Parses the arguments with the operations of this program and of the server.
async fn parsed(
    program: &Command,
    arguments: &[OsString],
) -> (Catalogue, Result<ArgMatches, clap::Error>) {
    let words = words_of(arguments);
    let mut client = commands::describing_client(&words);
    let is_help = words.iter().any(|word| ["-h", "--help", "help"].contains(&word.as_str()));
    let is_own = is_own(program, words.first().map_or("", String::as_str));
    let mut served = match &client {
        Some(client) if is_help || is_own => Cache::of(client.server()).known(),
        Some(client) => Cache::of(client.server()).refreshed(client, false).await,
        None => Vec::new(),
    };
    if let Some((own, cluster)) =
        client.clone().zip(commands::other_cluster(&words, &served).filter(|_| !is_own))
    {
        let relayed = client.insert(own.with_cluster(cluster));
        served = Cache::of_client(relayed).refreshed(relayed, false).await;
    }
    let parse = |served: Vec<Operation>| {
        let catalogue = Catalogue::linked().overlaid(served);
        let parsed = whole(program, &catalogue, &words).try_get_matches_from(arguments);
        (catalogue, parsed)
    };
    let (catalogue, parsed) = parse(served);
    match client {
        Some(client) if is_outdated(program, &catalogue, &parsed) => {
            parse(asked_again(&client).await)
        }
        _ => (catalogue, parsed),
    }
}

/// Returns the arguments after the name of the program, as texts.
fn words_of(arguments: &[OsString]) -> Vec<String> {
    arguments.iter().skip(1).map(|word| word.to_string_lossy().into_owned()).collect()
}

/// Replaces the advice of a server to send a token, if an empty variable is the reason why none was sent.
fn explain_missing_token(mut failure: Failure, arguments: &[OsString]) -> Failure {
    if let Some(problem) = &mut failure.problem
        && commands::asks_for_token(problem)
        && let Some(note) = server_flags(&words_of(&reordered(arguments))).empty_token_note()
    {
        problem.suggestion = Some(note);
    }
    failure
}

/// Lists the operations of a group that lacks the one that was typed.
fn hint_at_operations(
    program: &Command,
    catalogue: &Catalogue,
    arguments: &[OsString],
    refusal: &clap::Error,
) {
    let group = arguments.get(1).map(|word| word.to_string_lossy()).unwrap_or_default();
    let operations = catalogue.by_tag().into_iter().find(|(tag, _)| kebab(tag) == group);
    if refusal.kind() != ErrorKind::InvalidSubcommand {
        return;
    }
    let name = program.get_name();
    match operations {
        Some((_, operations)) => {
            let verbs: Vec<String> = operations.iter().map(|one| kebab(one.verb())).collect();
            let verbs = verbs.join(", ");
            say(format_args!(
                "\n`{name} {group}` has {verbs}. `{name} --help` lists all operations."
            ));
        }
        None => say(format_args!(
            "\nThe operations of another program are known while it runs; see --server."
        )),
    }
}

/// Names the choices of servers, if an unknown command may be an operation of a server that was not asked.
fn hint_at_server(arguments: &[OsString], refusal: &clap::Error) {
    let flags = server_flags(&words_of(&reordered(arguments)));
    let has_several_contexts = flags.context.as_ref().is_some_and(|names| names.contains(','));
    if refusal.kind() != ErrorKind::InvalidSubcommand || has_several_contexts {
        return;
    }
    match flags.place_without_token() {
        Ok(place) => commands::note_other_servers(&place),
        Err(failure) => say(format_args!("{failure}")),
    }
}

/// Names the flag for files, if a file was typed without that flag for an operation that can take one.
fn hint_at_file_flag(catalogue: &Catalogue, arguments: &[OsString], refusal: &clap::Error) {
    let Some(ContextValue::String(word)) = refusal.get(ContextKind::InvalidArg) else { return };
    let path = Path::new(word);
    let is_file = !word.starts_with('-') && (path.extension().is_some() || path.is_file());
    let operation = commands::typed_operation(catalogue, &words_of(&reordered(arguments)));
    let takes_file = operation.is_some_and(|operation| operation.details().has_body());
    if refusal.kind() == ErrorKind::UnknownArgument && is_file && takes_file {
        say(format_args!("\nTo take the values from a file, write `-f {word}`."));
    }
}

async fn asked_again(client: &Client) -> Vec<Operation> {
    Cache::of_client(client).refreshed(client, true).await
}

/// Returns true if the server may have other operations than those that are remembered.
fn is_outdated(
    program: &Command,
    catalogue: &Catalogue,
    parsed: &Result<ArgMatches, clap::Error>,
) -> bool {
    match parsed {
        Ok(matches) => chosen(program, catalogue, matches)
            .is_some_and(|(operation, matches)| commands::exceeds_server(operation, matches)),
        Err(error) => {
            [ErrorKind::InvalidSubcommand, ErrorKind::UnknownArgument].contains(&error.kind())
        }
    }
}

/// Runs a command that is not an operation.
fn own(
    program: &Command,
    catalogue: &Catalogue,
    matches: &ArgMatches,
    runtime: &tokio::runtime::Runtime,
) -> Result<(), Failure> {
    #[cfg(feature = "cluster")]
    if let Some(done) = commands::cluster::run(matches, runtime) {
        return done;
    }
    if let Ok(command) = commands::login::LoginCommand::from_arg_matches(matches) {
        return runtime.block_on(command.run(program));
    }
    let command = OwnCommand::from_arg_matches(matches);
    let text = match command.map_err(|error| Failure::usage(error.to_string()))? {
        OwnCommand::Context(command) => commands::run_context(command)?,
        OwnCommand::Api(flags) => {
            return runtime.block_on(unless_interrupted(commands::run_api(catalogue, flags)));
        }
        OwnCommand::Completions { shell } => shell::script(program, &shell)?,
        OwnCommand::Man => manual::page(&with_own(program), catalogue),
    };
    write(&text, &Screen::default())
}

fn ended(
    program: &Command,
    done: &Result<(), Failure>,
    operation: Option<&Operation>,
    is_json: bool,
) -> ExitCode {
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => fail(program, failure, operation, is_json),
    }
}

/// Prints an error, and returns the exit code.
fn fail(
    program: &Command,
    failure: &Failure,
    operation: Option<&Operation>,
    is_json: bool,
) -> ExitCode {
    match &failure.problem {
        Some(problem) if is_json => {
            say(format_args!(
                "{}",
                escaped_json(&serde_json::to_string(problem).unwrap_or_default())
            ));
        }
        _ => {
            let details = operation.map(Operation::details);
            let message = commands::message(failure, details.as_deref());
            if !message.is_empty() {
                say(format_args!("{}: {message}", program.get_name()));
            }
        }
    }
    ExitCode::from(failure.exit as u8)
}
