//! The half of a move that happens on the node that the process leaves. Children, entities and the
//! processes of sandboxes all move in this way.
//!
//! The process is paused, and its state is read or saved. Then either the move is cancelled and the process
//! continues, or the process forwards its waiting messages to its successor and ends.

use std::{sync::Arc, time::Duration};

use arsenal_actors::instrument::{Record, records};
use arsenal_core::process::ProcessName;
use arsenal_directory::Scope;
use arsenal_runtime::node::{ClusterNode, handle::MovedAway};
use ractor::ActorCell;
use serde_json::value::RawValue;
use tokio::time::{Instant, timeout};

/// Maximum time for a process to show its state: its handler may be running.
const STATE_WITHIN: Duration = Duration::from_secs(2);

/// Maximum time for a durable process to end its handler and to save its state.
const SAVED_WITHIN: Duration = Duration::from_secs(5);

/// The longest pause of a moving process. After this time the process resumes by itself.
const PAUSED_MAX: Duration = Duration::from_mins(1);

/// The time for a process that has moved to pass on its messages, before its time to stop begins.
const PASSED_ON_WITHIN: Duration = Duration::from_secs(1);

/// A process that is paused between two messages, until another node runs it or it stays.
#[derive(Clone, Debug)]
pub struct Departure {
    node: Arc<ClusterNode>,
    scope: Scope,
    name: ProcessName,
    cell: ActorCell,
    /// The record of the actor. `None` if the actor is not instrumented: such an actor cannot be
    /// paused, and handles its messages to the end.
    record: Option<Arc<Record>>,
}

impl Departure {
    /// Pauses a process of this node.
    pub fn begin(node: &Arc<ClusterNode>, name: ProcessName, cell: ActorCell) -> Self {
        let record = records::get(cell.get_id().pid());
        // A durable process pauses by itself, when it begins to save its state.
        if let Some(record) = record.as_ref().filter(|record| !record.is_durable()) {
            record.halt(Some(Instant::now() + PAUSED_MAX));
        }
        Self { node: Arc::clone(node), scope: Scope::default(), name, cell, record }
    }

    /// Sets the scope in which the successor has the name, if that is not the default one.
    #[must_use]
    pub(super) fn in_scope(self, scope: &Scope) -> Self {
        Self { scope: scope.clone(), ..self }
    }

    /// Reads the state of the process as JSON. Returns `None` if the type of the state cannot be
    /// shown; the process then starts afresh on the other node. A durable process saves its state instead.
    ///
    /// # Errors
    ///
    /// The reason why the state cannot be read now.
    pub async fn state(&self) -> Result<Option<Box<RawValue>>, String> {
        if let Some(record) = self.record.as_ref().filter(|record| record.is_durable()) {
            return self.save(record).await.map(|()| None);
        }
        let Some(record) = self.record.as_ref().filter(|record| record.types.state_spec.is_some())
        else {
            return Ok(None);
        };
        let reply = self.node.root().and_then(|via| record.ask_state(&self.cell, via));
        let reply = reply.ok_or("too many requests are reading its state")?;
        match timeout(STATE_WITHIN, reply).await {
            Ok(Ok(Ok(state))) => Ok(Some(state)),
            Ok(Ok(Err(error))) => Err(error.to_string()),
            Ok(Err(_ended)) => Err(String::from("the actor has ended")),
            Err(_elapsed) => Err(String::from("its handler is busy")),
        }
    }

    async fn save(&self, record: &Record) -> Result<(), String> {
        let via = self.node.root().ok_or("its node has ended")?;
        let reply = record.ask_to_save(&self.cell, via, Instant::now() + PAUSED_MAX);
        match timeout(SAVED_WITHIN, reply).await {
            Ok(Ok(saved)) => saved.map_err(|error| format!("its state was not saved: {error}")),
            Ok(Err(_ended)) => Err(String::from("the actor has ended")),
            Err(_elapsed) => Err(format!("its state was not saved within {SAVED_WITHIN:?}")),
        }
    }

    /// Cancels the move: the process resumes on this node.
    pub fn cancel(self) {
        if let Some(record) = self.record {
            record.halt(None);
        }
    }

    /// Lets the process handle no further message, and forward each to the process that has the name now.
    pub(super) fn forward(&self) {
        let Some(record) = &self.record else { return };
        // The screen takes each message before the handler does. A strict child already has a screen.
        record.screen(MovedAway {
            runtime: Arc::downgrade(&self.node),
            scope: self.scope.clone(),
            name: self.name.clone(),
        });
        record.close_screen();
        record.halt(None);
        record.resume();
    }

    /// Forwards all waiting messages to the process that has the name now, and ends this process.
    /// The process is killed if it has not stopped within `patience`.
    pub async fn finish(self, patience: Duration) {
        self.forward();
        let Self { node, cell, .. } = self;
        let local = cell.get_id().pid();
        // From now on, the name refers to the process on the other node.
        node.processes().names().forget(local);
        // An error means that the process is already ending.
        let _ends_already = cell.drain();
        if cell.wait(Some(PASSED_ON_WITHIN + patience)).await.is_err() {
            cell.kill();
        }
        node.processes().found_ended(local);
    }
}
