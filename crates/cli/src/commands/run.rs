//! Runs the command of one operation: checks the flags, builds the request, sends it, and prints the answer.
//!
//! [`run`] does everything that comes before the request, and puts the result into a [`Call`]. The call is
//! then carried out once, in batches, repeatedly, as a stream or as a long operation.

use std::time::{Duration, UNIX_EPOCH};

use arsenal_client::{About, Client, Request};
use arsenal_core::{
    effect::Effect, for_readers, schema::SchemaView, time_text::lacks_offset,
    vocabulary::CommandName,
};
use clap::{ArgMatches, Command, FromArgMatches as _, parser::ValueSource};
use serde_json::Value;
use tokio::time::sleep;

use super::{
    arguments,
    batches::Batches,
    body,
    confirm::{confirm, is_to_be_confirmed},
    connect::{Connection, connect},
    download::Destination,
    experiment,
    file::BodySource,
    flags::CommonFlags,
    login::with_sign_in_advice,
    long, parameters,
    paste::CommandWriter,
    report::report,
    several, size, stream,
    upload::Upload,
};
use crate::{
    catalogue::{Catalogue, Details, Operation, is_document, is_file, is_json, now},
    error::{Exit, Failure},
    output::{
        Format, Origin, Reading, Screen, Tree, any, harmless, pretty_json, say, write, write_file,
    },
    settings::{CallerFlags, Credential},
    waiting::unless_interrupted,
};

/// The shortest time between two requests of `--watch`.
const WATCH_MIN: Duration = Duration::from_millis(200);

/// The tags of the built-in operations that name nodes, and that a program with actors and no cluster has.
const ACTOR_TAGS: [&str; 8] =
    ["alert", "cluster", "health", "log", "process", "profile", "supervisor", "trace"];

/// The names of the parameters in which built-in operations take a time.
const TIME_PARAMETERS: [&str; 5] = ["since", "until", "from", "to", "at"];

/// The mode of the cluster whose clock is not that of this machine.
pub(super) const SIMULATED: &str = "simulated";

/// The escape sequence that clears a terminal.
const CLEAR_SCREEN: &str = "\u{1b}[H\u{1b}[2J";

/// A request that is ready to be sent, with all that is needed to print its answer.
pub(super) struct Call<'a> {
    pub(super) operation: &'a Operation,
    /// The route, the parameters and the properties of the operation.
    pub(super) details: &'a Details,
    /// The schema of the answer.
    pub(super) schema: SchemaView<'a>,
    /// Turns the requests that an answer suggests into commands.
    pub(super) paste: CommandWriter<'a>,
    pub(super) client: Client,
    /// The server for which a new credential is kept; `None` if the request goes to another cluster.
    pub(super) server: Option<String>,
    /// The credential of the program's caller that the client sends.
    pub(super) credential: Option<Credential>,
    pub(super) flags: CommonFlags,
    pub(super) request: Request,
    /// The body of the request, if it has files.
    pub(super) upload: Option<Upload>,
}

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
    note_times_in_utc(operation, &details, matches);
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
    with_sign_in_advice(failure, call)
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

/// Chooses the default format for the answer, and checks the output flags of a change before it runs.
fn settle_output(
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
fn follows_run(details: &Details, flags: &CommonFlags) -> bool {
    details.is_long && !flags.request.no_wait && !flags.request.dry_run
}

/// Sends a request in the way that its operation and the flags need.
async fn carry_out(call: &Call<'_>, batches: Option<Batches<'_>>) -> Result<(), Failure> {
    if call.details.is_stream && !call.flags.request.dry_run {
        return unless_interrupted(stream::print(call)).await;
    }
    if let Some(batches) = batches {
        return unless_interrupted(call.in_batches(batches)).await;
    }
    if is_to_be_confirmed(call) && !call.flags.request.dry_run {
        unless_interrupted(confirm(call, None)).await?;
    }
    match call.flags.request.watch {
        Some(interval) => unless_interrupted(call.watch(interval.max(WATCH_MIN))).await,
        None if follows_run(call.details, &call.flags) => long::follow(call).await,
        None => unless_interrupted(call.once()).await,
    }
}

/// Returns the failure for a command whose operation the server does not have.
fn missing(operation: &Operation, flags: &CommonFlags) -> Failure {
    let needs_data_dir = ["audit", "token"].contains(&operation.tag());
    let hint = if needs_data_dir { "; it needs --data-dir or ARSENAL_DATA_DIR" } else { "" };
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
fn refuse_ignored_flags(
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

/// Tells the user that a time without an offset is read as UTC. The server cannot know the time zone of
/// this machine, and a filter that is off by some hours would just find nothing.
fn note_times_in_utc(operation: &Operation, details: &Details, matches: &ArgMatches) {
    // An operation of the program may read its times in any way.
    if !operation.is_built_in() {
        return;
    }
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

impl Call<'_> {
    /// Sends a long list in several requests, after dry runs have checked all of these requests.
    async fn in_batches(&self, mut batches: Batches<'_>) -> Result<(), Failure> {
        let (plan, about) = batches.check(self).await?;
        if self.flags.request.dry_run {
            self.note_valid_items(batches.len());
            return self.finish(plan.as_ref(), &self.schema, &about);
        }
        if self.details.effect() == Effect::Destroys {
            confirm(self, Some(plan.unwrap_or(Tree::Null))).await?;
        }
        let (answer, about) = batches.run(self).await?;
        self.finish(answer.as_ref(), &self.schema, &about)
    }

    /// Says after a dry run how many items of the operation's list were checked.
    fn note_valid_items(&self, count: usize) {
        if let Some(list) = self.details.batched().filter(|_| self.flags.output.drops_data()) {
            say(format_args!("valid {}: {count}", list.name));
        }
    }

    /// Prints an answer, and reports what it lacks.
    pub(super) fn finish(
        &self,
        answer: Option<&Tree>,
        schema: &SchemaView<'_>,
        about: &About,
    ) -> Result<(), Failure> {
        let name = &self.operation.command;
        let flags = &self.flags;
        let is_for_people = flags.output.drops_data();
        if flags.request.dry_run && is_for_people && !size::is_from_cluster(about) {
            say(format_args!("{name}: the request is valid; nothing ran"));
            return Ok(());
        }
        let Some(answer) = answer.filter(|answer| **answer != Tree::Null || !is_for_people) else {
            say(format_args!("{name}: done"));
            return Ok(());
        };
        let screen = Screen::of(&flags.output);
        if is_for_people && is_file(schema) {
            return write_file(answer, &screen);
        }
        let has_changed = self.details.effect() != Effect::Reads && !flags.request.dry_run;
        let text = match self.text(answer, schema, about, &screen) {
            Ok(text) => text,
            // The change cannot be repeated, so its answer is printed in a format that always works.
            Err(failure) if has_changed && write(&pretty_json(answer), &screen).is_ok() => {
                return Err(Failure::failed(format!(
                    "`{name}` ran, and its answer is printed as JSON, because: {failure}"
                )));
            }
            Err(failure) if has_changed => return Err(unprintable(name, &failure)),
            Err(failure) => return Err(failure),
        };
        match write(&text, &screen) {
            Err(failure) if has_changed && failure.exit != Exit::Enough => {
                Err(unprintable(name, &failure))
            }
            // A reader such as `head` has closed the pipe. That must not hide that a change has failed.
            Err(failure) if has_changed => report(self, answer, schema, about).and(Err(failure)),
            Err(failure) => Err(failure),
            Ok(()) => report(self, answer, schema, about),
        }
    }

    /// Repeats the request. In a terminal, the new result replaces the old one; elsewhere, only
    /// changes are printed.
    async fn watch(&self, interval: Duration) -> Result<(), Failure> {
        let screen = Screen::of(&self.flags.output);
        let screen = Screen { pager_above: None, is_repeated: true, ..screen };
        let clear = if screen.width.is_some() { CLEAR_SCREEN } else { "" };
        let mut last_answer = None;
        loop {
            match self.send(&self.request).await {
                // A terminal is redrawn even if the answer is the same, because the ages in it change.
                Ok((Some(answer), about))
                    if screen.width.is_some() || last_answer.as_ref() != Some(&answer) =>
                {
                    let text = self.text(&answer, &self.schema, &about, &screen)?;
                    write(&format!("{clear}{text}"), &screen)?;
                    last_answer = Some(answer);
                }
                Ok(_) => {}
                // A server that has answered before may only be restarting.
                Err(failure) if failure.exit == Exit::Unreachable && last_answer.is_some() => {
                    say(format_args!("{failure}"));
                }
                Err(failure) => return Err(failure),
            }
            sleep(interval).await;
        }
    }

    /// Returns the source of the answer.
    pub(super) fn origin(&self) -> Origin<'_> {
        if self.flags.request.dry_run {
            Origin::DryRun
        } else if self.operation.is_built_in() {
            Origin::BuiltIn(&self.operation.name, self.paste.catalogue)
        } else {
            Origin::Program
        }
    }

    /// Returns an answer as text, in the format that the flags choose.
    fn text(
        &self,
        answer: &Tree,
        schema: &SchemaView<'_>,
        about: &About,
        screen: &Screen,
    ) -> Result<String, Failure> {
        if let Some(text) =
            answer.text().filter(|_| self.flags.output.drops_data() && !is_json(&about.media_type))
        {
            // A pipe gets the text as it is. In a terminal, the next prompt begins a line of its own.
            let line_break =
                if screen.width.is_some() && !text.ends_with('\n') { "\n" } else { "" };
            return Ok(harmless(text.to_owned(), screen) + line_break);
        }
        // The times of a simulated cluster are virtual, so their distance from now means nothing.
        let now_ms = if about.mode == SIMULATED { None } else { now_ms() };
        let command = |next: &Tree| self.paste.suggested(next);
        // A program without actors may use the same tags for operations of its own.
        let findings = self.paste.catalogue.get("cluster.findings");
        let has_actors = findings.is_some_and(|operation| !operation.is_missing_there);
        let is_built_in = has_actors && ACTOR_TAGS.contains(&self.operation.tag());
        let is_alone = is_built_in && !size::is_from_cluster(about);
        let reading = Reading {
            schema: schema.clone(),
            now_ms,
            is_alone,
            command: &command,
            origin: self.origin(),
        };
        self.flags.output.text(answer, &reading, screen)
    }
}

/// Returns the failure for a change that has run, and whose answer did not reach standard output.
fn unprintable(command: &CommandName, cause: &Failure) -> Failure {
    Failure::failed(format!("`{command}` ran, but its answer cannot be printed: {cause}"))
}

/// Returns the time of this machine in milliseconds since 1970.
fn now_ms() -> Option<i64> {
    let since_epoch = now().duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since_epoch.as_millis()).ok()
}
