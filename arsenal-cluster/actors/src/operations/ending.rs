//! Ends a process: immediately, after its current handler, or after all its messages.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    answer::Shortfall,
    context::NodeContext,
    error::OperationError,
    process::{ProcessAddress, ProcessId},
};
use arsenal_node::Node;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, timeout};

use super::{answered_within, for_people};
use crate::{
    library::{AnyActor, Signal, descendants},
    process::{ProcessStatus, ProcessTable, Rest, WholeTree, millis},
    recording::{Callback, clock, factory_counters, loses_jobs, records},
};

/// The time limit for ending a process and all below it in order. After that, each of them ends by
/// itself as soon as it can.
const TREE_WITHIN: Duration = Duration::from_secs(60);

/// The ways to stop an actor, together with all actors that it supervises.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum EndMode {
    /// Kills the actor as soon as its handler waits for anything; its cleanup (`post_stop`) does not run.
    Kill,
    /// Stops the actor after its current handler and after the actors below it; waiting messages are lost.
    #[default]
    Stop,
    /// Stops the actor after its waiting messages, and then the actors below it; new messages are refused.
    Drain,
}

/// A request to end a process.
#[derive(Clone, Debug)]
pub struct EndRequest {
    /// The way to end the process.
    pub mode: EndMode,
    /// The reason that its supervisor receives; ignored unless the process is stopped.
    pub reason: Option<String>,
    /// Maximum time to wait for the end.
    pub timeout: Duration,
}

/// The result of a request to stop an actor.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessEnd {
    /// The id of the actor.
    pub pid: ProcessId,
    /// The requested way to stop the actor.
    pub mode: EndMode,
    /// True if the actor has ended. If false, the actor will end later, and `detail` says what it is waiting for.
    pub ended: bool,
    /// The lifecycle status of the actor.
    pub status: ProcessStatus,
    /// Time spent waiting for the end, in ms.
    pub waited_ms: u64,
    /// The reason why the actor has not ended yet; absent if it has ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Shortfall::Failed)]
    pub detail: Option<String>,
}

/// Ends a process of this node. Its supervisor may start it again.
///
/// # Errors
///
/// `not_found`; `forbidden` if the process is protected; `conflict` if jobs would be lost.
pub async fn end(
    context: &NodeContext,
    address: &ProcessAddress,
    request: EndRequest,
) -> Result<ProcessEnd, OperationError> {
    let table = ProcessTable::of(context)?;
    let cell = table.locate_free(address)?;
    table.refuse_claimed(cell.key().pid)?;
    refuse_protected_below(table, cell.clone()).await?;
    let loses_jobs = |actor: &AnyActor| loses_jobs(actor.key().pid, is_factory(table, actor));
    if request.mode == EndMode::Drain && descendants(vec![cell.clone()]).iter().any(loses_jobs) {
        let detail = "the actor is a factory, or supervises one, and the queued jobs would be lost";
        return Err(OperationError::conflict(detail).suggest(
            "stop it with the mode `stop`; the mode `drain` needs the feature `cluster`, and \
             `CountedFactory` as the factory's `lifecycle_hooks`",
        ));
    }
    let pid = table.id(cell.key().pid);
    tracing::info!(
        process = %pid, mode = ?request.mode, reason = request.reason,
        by = %context.principal().name(), "ending a process"
    );
    let mode = request.mode;
    let patience = answered_within(context, request.timeout);
    let begun = Instant::now();
    let has_ended = end_within(context, &cell, request, patience).await?;
    Ok(ProcessEnd {
        pid,
        mode,
        ended: has_ended,
        status: cell.status(),
        waited_ms: millis(begun.elapsed()),
        detail: (!has_ended).then(|| why_not(&cell, mode)),
    })
}

/// True if an actor has observed workers, or reports jobs.
fn is_factory(table: &ProcessTable, actor: &AnyActor) -> bool {
    let is_worker = |child: &AnyActor| {
        records::get(child.key().pid).is_some_and(|record| record.types.is_worker)
    };
    actor.name().is_some_and(|name| factory_counters(table.home, &name).is_some())
        || actor.children().iter().any(is_worker)
}

/// Ends an actor with all that it supervises, and waits for the end. Returns true if the actor has
/// ended.
///
/// # Errors
///
/// `overloaded` if too many processes are being ended.
async fn end_within(
    context: &NodeContext,
    cell: &AnyActor,
    request: EndRequest,
    patience: Duration,
) -> Result<bool, OperationError> {
    let EndRequest { mode, reason, timeout: _ } = request;
    let table = ProcessTable::of(context)?;
    if mode == EndMode::Kill {
        return Ok(kill(table, cell.clone(), patience).await);
    }
    // Runs in the background: if the caller gives up, the tree must not be left half ended.
    let table = Arc::clone(table);
    let cell = cell.clone();
    let ending = Node::of(context)?.run_in_background(async move {
        let tree = WholeTree::new(&table, reason, TREE_WITHIN, Rest::Left);
        match mode {
            EndMode::Drain => tree.drain(cell).await,
            EndMode::Stop | EndMode::Kill => tree.stop(cell).await,
        }
    });
    timeout(patience, ending).await.map_or(Ok(false), |ended| ended.map(|left| left.is_empty()))
}

/// Kills an actor and all below it, and waits for its own end. Returns true if the actor has ended.
pub async fn kill(table: &ProcessTable, cell: AnyActor, patience: Duration) -> bool {
    // ractor also kills the actors below, except those that are already ending and those that were
    // unlinked to end by themselves.
    table.ever_below(&cell).iter().for_each(|actor| actor.signal(Signal::Kill));
    let has_ended = cell.wait(patience).await;
    if has_ended {
        // The root supervisor is notified later. Until then, lookups must not find the name of the
        // dead process.
        table.found_ended(cell.key().pid);
    }
    has_ended
}

fn why_not(cell: &AnyActor, mode: EndMode) -> String {
    let record = records::get(cell.key().pid);
    let handling = record.as_ref().and_then(|record| record.handling(clock::nanos()));
    let waiting = record.and_then(|record| record.depth()).filter(|depth| *depth > 0);
    let callback = handling.and_then(|one| Some((Callback::named(one.message?)?, one.duration)));
    if let Some((callback, time)) = callback.filter(|(one, _)| *one != Callback::PostStop) {
        let name = callback.name();
        let time = for_people(time);
        return format!(
            "its `{name}` has run for {time}; the actor ends when that callback returns"
        );
    }
    match (handling.filter(|_| callback.is_none()), waiting, mode) {
        (_, Some(depth), EndMode::Drain) => {
            format!("messages still to be handled: {depth}")
        }
        (Some(handling), _, EndMode::Kill) if !handling.waits => format!(
            "its handler has kept a thread busy for {}; the kill takes effect once it waits",
            for_people(handling.duration)
        ),
        (Some(handling), _, _) => format!(
            "its handler has run for {}; the actor ends when the handler returns (the mode `kill` \
             does not wait)",
            for_people(handling.duration)
        ),
        (None, _, _) if cell.status() < ProcessStatus::Stopping => {
            String::from("the actors below it end first, and some are still busy")
        }
        (None, _, _) => String::from("it is ending: its cleanup (`post_stop`) is still running"),
    }
}

/// Checks that no actor below this one is protected, because those would end together with it.
///
/// # Errors
///
/// `forbidden` if an actor below it is protected.
pub async fn refuse_protected_below(
    table: &Arc<ProcessTable>,
    top: AnyActor,
) -> Result<(), OperationError> {
    let protected = table.run_blocking(move |table| {
        let below = descendants(vec![top]);
        below.iter().find(|cell| table.is_protected(&***cell)).map(|cell| cell.key().pid)
    });
    match protected.await? {
        None => Ok(()),
        Some(local) => {
            let id = table.id(local);
            Err(OperationError::forbidden(format!(
                "the actor supervises `{id}`, which is protected"
            )))
        }
    }
}
