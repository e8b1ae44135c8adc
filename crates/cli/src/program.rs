//! Parses a command line, and runs what it asks for.

use std::{
    ffi::OsString,
    io::{self, IsTerminal as _},
    process::ExitCode,
};

use arsenal_client::Client;
use clap::{ArgMatches, Command, FromArgMatches as _, error::ErrorKind};

use crate::{
    catalogue::{Cache, Catalogue, Details, Operation, Parameter},
    commands::{
        self, OwnCommand, Parsed, chosen, is_own, reordered, server_flags, whole, with_own,
        words_after_program,
    },
    error::{Exit, Failure},
    harmless::escaped_json,
    manual,
    output::{Format, Screen, say, write},
    program_name::name_program,
    refusal, shell,
    waiting::unless_interrupted,
};

/// The groups whose commands take the names of operations, so that their errors mean these names and not commands.
const TAGS_WITH_OPERATIONS_AS_VALUES: [&str; 4] = ["audit", "operation", "remedy", "token"];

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
    let (catalogue, parsed) = runtime.block_on(parsed(program, reordered(arguments)));
    let matches = match parsed.outcome {
        Ok(matches) => matches,
        Err(error) => return refusal::print(program, &catalogue, &parsed.words, error),
    };
    let explain = |failure| explain_missing_token(failure, arguments);
    let code = match chosen(program, &catalogue, &matches) {
        Some((operation, matches)) => {
            let typed = words_after_program(arguments);
            if parsed.is_guessed
                && io::stderr().is_terminal()
                && let Some(note) = commands::guess::note(operation, &typed, &parsed.words)
            {
                say(format_args!("{note}"));
            }
            let running = commands::run_operation(program, &catalogue, operation, matches);
            let done = runtime.block_on(running);
            // An open operation asks for no token of Arsenal.
            let done =
                if operation.callers().audience.is_open() { done } else { done.map_err(explain) };
            let format = matches.try_get_one::<Format>("output").ok().flatten();
            let is_json = matches!(format, Some(Format::Json | Format::Jsonl));
            let details = details_as_typed(operation, matches);
            let for_people = |failure| with_advice(failure, &catalogue, operation, &parsed.words);
            let done = if is_json { done } else { done.map_err(for_people) };
            let code = ended(program, &done, Some(&details), is_json);
            let is_misused =
                done.is_err_and(|failure| failure.exit == Exit::Usage && failure.problem.is_some());
            if parsed.is_guessed && is_misused && !is_json {
                refusal::print_examples(program, &catalogue, &parsed.words);
            }
            code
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
async fn parsed(program: &Command, arguments: Vec<OsString>) -> (Catalogue, Parsed) {
    let words = words_after_program(&arguments);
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
    let mut catalogue = Catalogue::linked().overlaid(served);
    let as_typed = commands::parse(program, &catalogue, &arguments);
    let would_run =
        as_typed.outcome.is_ok() && commands::guess::with_known_value(&catalogue, &words).is_none();
    match client {
        Some(client) if is_outdated(program, &catalogue, &as_typed.outcome) => {
            catalogue = Catalogue::linked().overlaid(asked_again(&client).await);
        }
        _ if would_run => return (catalogue, as_typed),
        _ => {}
    }
    // A guess comes last, so that it never takes the words of an operation that the server has.
    let parsed = commands::parse_or_guess(program, &catalogue, arguments);
    (catalogue, parsed)
}

/// Returns the details of an operation in which each duration has the flag that the user has typed, for messages.
fn details_as_typed(operation: &Operation, matches: &ArgMatches) -> Details {
    let mut details = operation.details().into_owned();
    for parameter in &mut details.parameters {
        let texts = matches.try_get_many::<String>(&commands::argument_id(parameter));
        if texts.is_ok_and(|texts| texts.is_some()) {
            parameter.duration_flag = None;
        }
    }
    details
}

/// Gives a failure advice in the terms of the command line. `words` are those after the name of the program.
fn with_advice(
    mut failure: Failure,
    catalogue: &Catalogue,
    operation: &Operation,
    words: &[String],
) -> Failure {
    let takes_operations = TAGS_WITH_OPERATIONS_AS_VALUES.contains(&operation.tag());
    if let Some(problem) = &mut failure.problem {
        if !takes_operations {
            failure.message = catalogue.with_commands_in(&failure.message);
        } else if problem.suggestion.as_ref().is_some_and(|text| text.starts_with("did you mean")) {
            return failure;
        }
        let lacks_actor = problem.code == "not_found"
            && operation.details().parameters.iter().any(Parameter::names_actor);
        let fallback = lacks_actor
            .then_some("`actor list --name TEXT` finds the actors with a text in their name");
        let suggestion = problem.suggestion.as_deref().or(fallback);
        problem.suggestion = suggestion.map(|text| catalogue.with_commands_in(text));
    } else if failure.exit == Exit::Unreachable && server_flags(words).finds_no_server() {
        failure.message.push_str(
            "\nno server runs on this machine; start one, or name another with --server or --context",
        );
    }
    failure
}

/// Replaces the advice of a server to send a token, if an empty variable is the reason why none was sent.
fn explain_missing_token(mut failure: Failure, arguments: &[OsString]) -> Failure {
    if let Some(problem) = &mut failure.problem
        && commands::asks_for_token(problem)
        && let Some(note) =
            server_flags(&words_after_program(&reordered(arguments))).empty_token_note()
    {
        problem.suggestion = Some(note);
    }
    failure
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
    details: Option<&Details>,
    is_json: bool,
) -> ExitCode {
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(failure) => fail(program, failure, details, is_json),
    }
}

/// Prints an error, and returns the exit code.
fn fail(
    program: &Command,
    failure: &Failure,
    details: Option<&Details>,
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
            let message = commands::message(failure, details);
            if !message.is_empty() {
                say(format_args!("{}: {message}", program.get_name()));
            }
        }
    }
    ExitCode::from(failure.exit as u8)
}
