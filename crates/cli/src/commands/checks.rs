//! Checks the flags of a command against its operation, before any request is sent.

use std::io::{self, IsTerminal as _};

use arsenal_core::{effect::Effect, schema::SchemaView, time_text::lacks_offset};
use clap::{ArgMatches, parser::ValueSource};

use super::{download::Destination, flags::CommonFlags, parameters, size};
use crate::{
    catalogue::{Details, Operation, is_document},
    error::{Exit, Failure},
    output::{Format, any, say},
    settings::CallerFlags,
};

/// The names of the parameters in which built-in operations take a time.
const TIME_PARAMETERS: [&str; 5] = ["since", "until", "from", "to", "at"];

/// The operations on single actors that a program lacks if it is only observed.
const ACTOR_OPERATIONS_OF_NODES: [&str; 4] =
    ["process.message", "process.restart", "process.start", "process.state"];

/// Chooses the default format for the answer, and checks the output flags of a change before it runs.
pub(super) fn settle_output(
    flags: &mut CommonFlags,
    details: &Details,
    schema: &SchemaView<'_>,
    matches: &ArgMatches,
) -> Result<(), Failure> {
    let printed_schema = if follows_run(details, flags) {
        schema.field("result")
    } else if flags.answer.include || details.has_raw_answer() {
        any()
    } else {
        schema.clone()
    };
    if details.has_raw_answer() {
        Destination::of(&flags.answer)?;
    }
    // A document such as a backup is meant to be saved, and a table would lose parts of it.
    let has_chosen_format = matches.value_source("output") == Some(ValueSource::CommandLine);
    if !has_chosen_format && flags.output.drops_data() && is_document(&printed_schema) {
        flags.output.output = Format::Json;
    }
    // A dry run prints its plan, and a stream its events. Neither has the schema of the answer.
    let prints_answer = !flags.request.dry_run && !details.is_stream;
    if prints_answer && details.effect() != Effect::Reads {
        flags.output.check_before_change(&printed_schema)?;
    }
    Ok(())
}

/// Returns true if the command waits for the end of a long operation, and prints its result.
pub(super) fn follows_run(details: &Details, flags: &CommonFlags) -> bool {
    details.is_long && !flags.request.no_wait && !flags.request.dry_run
}

/// Returns the failure for a command whose operation the server does not have.
pub(super) fn missing(operation: &Operation, flags: &CommonFlags) -> Failure {
    let needs_data_dir = ["audit", "token"].contains(&operation.tag());
    let hint = if needs_data_dir {
        "; it needs --data-dir or ARSENAL_DATA_DIR"
    } else if ACTOR_OPERATIONS_OF_NODES.contains(&&*operation.name) {
        "; it needs the feature `cluster`, and a node that `arsenal::run()` or `Embedding` starts"
    } else {
        ""
    };
    let name = &operation.name;
    let message = match &flags.request.cluster {
        Some(cluster) => {
            format!("cluster `{cluster}` has no operation `{name}`: it is not in this version")
        }
        None => format!("this server has no operation `{name}`{hint}"),
    };
    Failure::new(Exit::NotFound, message)
}

/// Refuses flags that would have no effect on this operation, so that no user relies on such a flag.
pub(super) fn refuse_ignored_flags(
    operation: &Operation,
    details: &Details,
    flags: &CommonFlags,
) -> Result<(), Failure> {
    let name = &operation.command;
    if flags.request.no_wait && !details.is_long {
        return Err(Failure::usage(format!("`{name}` is not a long operation, and always waits")));
    }
    if size::lacks_chosen_node(details, flags) {
        return Err(size::runs_alone());
    }
    if flags.request.node.is_some() && flags.request.cluster.is_some() {
        return Err(Failure::usage(
            "the server chooses the node of another cluster; leave out --node",
        ));
    }
    if flags.request.watch.is_some() && !details.is_repeatable() {
        return Err(Failure::usage(format!("`{name}` cannot be repeated with --watch")));
    }
    if flags.request.file.is_some() && !details.has_body() {
        return Err(Failure::usage(format!("`{name}` takes no values from a file")));
    }
    if flags.request.skip_invalid && details.batched().is_none() {
        return Err(Failure::usage(format!("`{name}` has no list whose items can be skipped")));
    }
    if (flags.answer.save.is_some() || flags.answer.overwrite) && !details.has_raw_answer() {
        return Err(Failure::usage(format!(
            "`{name}` returns no file; `-o json > FILE` saves its answer"
        )));
    }
    if flags.answer.save.is_some() && (flags.request.watch.is_some() || flags.request.all) {
        return Err(Failure::usage("--save takes one answer; leave out --watch and --all"));
    }
    if flags.answer.include && (details.is_long || details.is_stream || details.batched().is_some())
    {
        return Err(Failure::usage(format!(
            "`{name}` has no single answer whose head could be included"
        )));
    }
    if flags.caller != CallerFlags::default() && details.callers.schemes.is_empty() {
        return Err(Failure::usage(format!("`{name}` takes no credential of a caller")));
    }
    Ok(())
}

/// Points out flags that are valid, but probably do not do what the user expects.
pub(super) fn note_likely_mistakes(
    operation: &Operation,
    details: &Details,
    flags: &CommonFlags,
    matches: &ArgMatches,
) {
    // An operation of the program may read its parameters in any way.
    if operation.is_built_in() {
        note_times_in_utc(details, matches);
        note_receiving_node(operation, details, flags, matches);
        note_ids_of_actors(operation, flags);
    }
}

/// Tells the user that a time without an offset is read as UTC. The server cannot know the time zone of
/// this machine, and a filter that is off by some hours would just find nothing.
fn note_times_in_utc(details: &Details, matches: &ArgMatches) {
    for parameter in &details.parameters {
        if !TIME_PARAMETERS.contains(&parameter.name.as_str()) {
            continue;
        }
        let Ok(Some(values)) = matches.try_get_many::<String>(&parameters::id(parameter)) else {
            continue;
        };
        if values.into_iter().any(|value| lacks_offset(value)) {
            let flag = &parameter.flag;
            say(format_args!(
                "--{flag} is read as UTC; for another time zone, add its offset, such as +01:00"
            ));
        }
    }
}

/// Tells a user at a terminal how to get the names of actors. A pipe needs no hint, because other commands take the ids.
fn note_ids_of_actors(operation: &Operation, flags: &CommonFlags) {
    let prints_ids = operation.name == "process.list" && flags.output.output == Format::Name;
    if prints_ids && io::stdout().is_terminal() {
        say(format_args!(
            "not every actor has a name, so these are ids; for the names, use `--columns name --no-headers`"
        ));
    }
}

/// Tells the user that `--node` only chooses the receiver of a request whose `--nodes` was probably meant.
fn note_receiving_node(
    operation: &Operation,
    details: &Details,
    flags: &CommonFlags,
    matches: &ArgMatches,
) {
    let Some(node) = &flags.request.node else { return };
    let Some(nodes) = details.parameter("nodes") else { return };
    let is_typed = matches.value_source(&parameters::id(nodes)) == Some(ValueSource::CommandLine);
    // A file may have the nodes. Beside a parameter `node`, the receiver has a flag that nobody mistakes.
    if !is_typed && flags.request.file.is_none() && details.parameter("node").is_none() {
        say(format_args!(
            "--node only chooses the node that receives the request; to limit `{}` to that node, use `--nodes {node}`",
            operation.command
        ));
    }
}
