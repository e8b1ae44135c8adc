//! A request of the command line that is ready to be sent, and the printing of its answer.

use std::time::{Duration, UNIX_EPOCH};

use arsenal_client::{About, Client, Request};
use arsenal_core::{effect::Effect, schema::SchemaView, vocabulary::CommandName};
use tokio::time::sleep;

use super::{
    flags::CommonFlags,
    paste::CommandWriter,
    report::{is_unsaved_document, report},
    size,
    upload::Upload,
};
use crate::{
    catalogue::{Details, Operation, is_file, is_json, now},
    error::{Exit, Failure},
    output::{Origin, Reading, Screen, Tree, harmless, pretty_json, say, write, write_file},
    settings::Credential,
};

/// The shortest time between two requests of `--watch`.
const WATCH_MIN: Duration = Duration::from_millis(200);

/// The tags of the built-in operations that name nodes, and that a program with actors and no cluster has.
const ACTOR_TAGS: [&str; 8] =
    ["alert", "cluster", "health", "log", "process", "profile", "supervisor", "trace"];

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

impl Call<'_> {
    /// Says after a dry run how many items of the operation's list were checked.
    pub(super) fn note_valid_items(&self, count: usize) {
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
        let mut screen = Screen::of(&flags.output);
        // A pager would hide the remark that nothing was saved.
        if is_unsaved_document(self, schema) {
            screen.pager_above = None;
        }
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
    pub(super) async fn watch(&self, interval: Duration) -> Result<(), Failure> {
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
            sleep(interval.max(WATCH_MIN)).await;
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
