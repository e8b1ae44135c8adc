//! Runs the command of one operation: checks the flags, builds the request, sends it, and prints the answer.
//!
//! [`run`] does everything that comes before the request, and puts the result into a [`Call`]. The call is
//! then carried out once, in batches, repeatedly, as a stream or as a long operation.

use arsenal_core::{effect::Effect, for_readers, schema::SchemaView};
use clap::{ArgMatches, Command, FromArgMatches as _, parser::ValueSource};
use serde_json::Value;

use super::{
    arguments,
    batches::Batches,
    body,
    call::Call,
    checks::{follows_run, missing, note_likely_mistakes, refuse_ignored_flags, settle_output},
    confirm::{confirm, is_to_be_confirmed},
    connect::{Connection, connect},
    experiment,
    file::BodySource,
    flags::CommonFlags,
    login::with_sign_in_advice,
    long, parameters,
    paste::CommandWriter,
    several, stream,
};
use crate::{
    catalogue::{Catalogue, Details, Operation},
    error::{Exit, Failure},
    output::{Format, Tree, any},
    waiting::unless_interrupted,
};

/// Runs the command of an operation with its parsed command line.
///
/// # Errors
///
/// The command line has a mistake, the request fails, or the answer reports unfinished work.
pub(crate) async fn run(
    program: &Command,
    catalogue: &Catalogue,
    operation: &Operation,
    matches: &ArgMatches,
) -> Result<(), Failure> {
    let details = operation.details();
    let schema = operation.answer_schema(&details);
    let schema = SchemaView::new(&schema, &schema);
    let mut flags = CommonFlags::from_arg_matches(matches)
        .map_err(|error| Failure::usage(error.to_string()))?;
    settle_output(&mut flags, &details, &schema, matches)?;
    let contexts = several::contexts(flags.server.context.as_deref(), flags.request.all_contexts)?;
    match &contexts {
        Some(_) => several::check(operation, &details, &flags)?,
        // The public is not told of closed operations. The server will say what the request lacks.
        None if operation.is_missing_there && !catalogue.is_public_view() => {
            return Err(missing(operation, &flags));
        }
        None => {}
    }
    refuse_ignored_flags(operation, &details, &flags)?;
    note_likely_mistakes(operation, &details, &flags, matches);
    let document = experiment::document(&details, matches, &mut flags)?;
    let (request, arguments::Body { value: mut body, long_list, source, files }) =
        arguments::request(catalogue, &details, matches, &flags.request)?;
    if let Some(mut document) = document {
        // A value from a flag replaces the value in the file.
        if let Value::Object(from_file) = &mut document.value
            && let Some(Value::Object(from_flags)) = body
        {
            from_file.extend(from_flags);
        }
        let Connection { client, .. } =
            unless_interrupted(connect(&flags, &details.callers)).await?;
        unless_interrupted(experiment::prepare(&client, &details, &document, &mut flags)).await?;
        body = Some(document.value);
    }
    let batches = body
        .as_ref()
        .and_then(|body| Batches::of(&details, body, long_list, flags.request.skip_invalid));
    let unbatched_count = item_count(&details, body.as_ref()).filter(|_| batches.is_none());
    // Each batch gets a body of its own.
    let (request, upload) =
        body::encode(request, &details, body.filter(|_| batches.is_none()), files)?;
    let paste =
        CommandWriter::new(program, catalogue, &flags.server, flags.request.cluster.clone());
    // A dry run answers with a plan, to which the schema of the operation does not apply.
    let schema = if flags.request.dry_run { any() } else { schema };
    let call = |Connection { client, server, credential }| Call {
        operation,
        details: &details,
        schema: schema.clone(),
        paste: paste.clone(),
        client,
        server,
        credential,
        flags: flags.clone(),
        request: request.clone(),
        upload: upload.clone(),
    };
    if let Some(contexts) = contexts {
        return unless_interrupted(several::ask(contexts, &flags, &details.callers, call)).await;
    }
    let mut call = call(unless_interrupted(connect(&flags, &details.callers)).await?);
    let outcome = match switch_for_tables(&call, matches) {
        Some(switch) => carry_out_with_switch(&mut call, switch).await,
        None => carry_out(&call, batches).await,
    };
    if let Some(count) = unbatched_count.filter(|_| outcome.is_ok() && flags.request.dry_run) {
        call.note_valid_items(count);
    }
    match outcome {
        // A program that reads the output gets the problem of the server unchanged.
        Err(failure) if call.flags.output.drops_data() => {
            Err(explained(failure, source, &call).await)
        }
        outcome => outcome,
    }
}

/// Returns the number of items in the list of a body, if the operation may send that list in batches.
fn item_count(details: &Details, body: Option<&Value>) -> Option<usize> {
    body?.get(&details.batched()?.name)?.as_array().map(Vec::len)
}

/// Adds to a failure the lines of the file that have mistakes, and the ways to sign in.
async fn explained(failure: Failure, source: Option<BodySource>, call: &Call<'_>) -> Failure {
    let failure = match source {
        Some(source) => source.locate_mistakes(failure, &call.client, call.details).await,
        None => failure,
    };
    with_sign_in_advice(with_command_name(failure, call.operation), call)
}

/// Names the command that the user has typed where the server names its operation, as in a refusal for a lacking role.
fn with_command_name(failure: Failure, operation: &Operation) -> Failure {
    let Some(rest) = failure.message.strip_prefix(&format!("`{}`", operation.name)) else {
        return failure;
    };
    Failure { message: format!("`{}`{rest}", operation.command), ..failure }
}

/// Sends a read with a switch turned on. A server of an earlier release refuses that, and is asked again without it.
async fn carry_out_with_switch(call: &mut Call<'_>, switch: &'static str) -> Result<(), Failure> {
    let plain = call.request.clone();
    call.request = plain.clone().query(switch, true);
    match carry_out(call, None).await {
        Err(failure) if failure.exit == Exit::Usage => {
            call.request = plain;
            carry_out(call, None).await
        }
        outcome => outcome,
    }
}

/// Returns the parameter that makes an answer better to read, if it is printed as a table and no flag decides that.
fn switch_for_tables(call: &Call<'_>, matches: &ArgMatches) -> Option<&'static str> {
    let switch = for_readers::switch_of(&call.operation.name)?;
    let parameter = call.details.parameters.iter().find(|parameter| parameter.name == switch)?;
    let is_table = call.flags.output.drops_data() && call.flags.output.output != Format::Name;
    (is_table && matches.value_source(&parameters::id(parameter)) != Some(ValueSource::CommandLine))
        .then_some(switch)
}

/// Sends a request in the way that its operation and the flags need.
async fn carry_out(call: &Call<'_>, batches: Option<Batches<'_>>) -> Result<(), Failure> {
    if call.details.is_stream && !call.flags.request.dry_run {
        return unless_interrupted(stream::print(call)).await;
    }
    if let Some(batches) = batches {
        return unless_interrupted(carry_out_in_batches(call, batches)).await;
    }
    if is_to_be_confirmed(call) && !call.flags.request.dry_run {
        unless_interrupted(confirm(call, None)).await?;
    }
    match call.flags.request.watch {
        Some(interval) => unless_interrupted(call.watch(interval)).await,
        None if follows_run(call.details, &call.flags) => long::follow(call).await,
        None => unless_interrupted(call.once()).await,
    }
}

/// Sends a long list in several requests, after dry runs have checked all of these requests.
async fn carry_out_in_batches(call: &Call<'_>, mut batches: Batches<'_>) -> Result<(), Failure> {
    let (plan, about) = batches.check(call).await?;
    if call.flags.request.dry_run {
        call.note_valid_items(batches.len());
        return call.finish(plan.as_ref(), &call.schema, &about);
    }
    if call.details.effect() == Effect::Destroys {
        confirm(call, Some(plan.unwrap_or(Tree::Null))).await?;
    }
    let (answer, about) = batches.run(call).await?;
    call.finish(answer.as_ref(), &call.schema, &about)
}
