//! Starts the process of an entity, and gives it its name.

use std::{
    future::poll_fn,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::Arc,
    task::Poll,
    time::Duration,
};

use arsenal_actors::{
    blueprint::Child,
    child_start::{ChildStart, StartReason, StateUse},
    instrument::records,
    logs::starting_as,
};
use arsenal_core::{
    error::Code, execution::panic_text, name::NodeName, secret::text_without_known_secrets,
};
use arsenal_directory::{
    agreement::{Answer, Command, Revision},
    names::{NameClass, NewName},
};
use arsenal_runtime::node::{
    SpawnError, entities_scope,
    handle::{EntityRefusal, Fence},
};
use serde_json::value::RawValue;
use tokio::{
    sync::oneshot,
    time::{Instant, timeout},
};

use super::{
    keeper::{DECIDED_WITHIN, Keeper},
    resident::Process,
    routing::unavailable,
};
use crate::supervisor::{
    declared::violations_text,
    moving::{Moves, TakeAnswer},
    transfer::take_name,
};

/// Maximum time for an entity to load its state, and for its `pre_start`.
const STARTED_WITHIN: Duration = Duration::from_secs(30);

/// An entity that moves here.
pub(super) struct Arrival {
    pub(super) from: NodeName,
    pub(super) moves: Moves,
    /// The time until which the other node waits for the answer.
    pub(super) until: Instant,
    pub(super) answer: oneshot::Sender<TakeAnswer>,
}

/// A process that has the name of its entity.
pub(super) struct Started {
    pub(super) process: Process,
    /// The age of the name, by which the older of two processes keeps it.
    pub(super) stamp: u64,
}

impl Keeper {
    /// Starts an entity for a message.
    pub(super) async fn start(&mut self) -> Result<Started, EntityRefusal> {
        let arguments = self.arguments()?;
        if self.kind.is_strict() {
            // An invalid id is not worth a decision.
            (self.kind.blueprint.check)(&arguments)
                .map_err(|invalid| EntityRefusal::InvalidId(violations_text(&invalid.into())))?;
            self.epoch = Some(Box::pin(self.claim()).await?);
        }
        let (child, state) = self.describe(&arguments, ChildStart::default())?;
        let process = self.launch(child).await?;
        // The hosts may have changed during the start. Checked after the name is given, so that whoever sees a later
        // change has seen the name.
        let belongs_here = || {
            self.host.preferred_host(&self.resident.name).as_ref()
                == Some(&self.host.node.me().id.name)
        };
        let stamp =
            self.give_name(&process, None).filter(|_| self.kind.is_strict() || belongs_here());
        let is_durable = process.record.is_durable();
        let from = self
            .host
            .node
            .directory()
            .names()
            .previous_holder(entities_scope(), &self.resident.name);
        if stamp.is_some() && from.is_some() {
            self.life().started(&StartReason::TakenOver { from }, &state, is_durable);
        } else {
            self.life().note_durability(is_durable);
        }
        self.keep_if_named(process, stamp)
    }

    /// Starts an entity with the state that it had on another node, and answers that node.
    pub(super) async fn arrive(&mut self, arrival: Arrival) -> Result<Started, EntityRefusal> {
        let Arrival { from, moves: Moves { stamp, state }, until, answer } = arrival;
        let moved_state = state.and_then(|state| RawValue::from_string(state).ok());
        let start = ChildStart { reason: StartReason::Moved { from }, epoch: None, moved_state };
        let started = if self.kind.is_strict() {
            self.arrive_strict(start, stamp).await
        } else {
            self.arrive_eventual(start, stamp, until).await
        };
        // The other node may have stopped waiting.
        let _gone = answer.send(started.as_ref().map(drop).map_err(ToString::to_string));
        started
    }

    async fn arrive_eventual(
        &self,
        start: ChildStart,
        stamp: u64,
        until: Instant,
    ) -> Result<Started, EntityRefusal> {
        let process = self.launch_moved(&self.arguments()?, start).await?;
        // With the smaller stamp it wins against its source, which goes on by itself after the deadline.
        let is_awaited = Instant::now() < until;
        let stamp = is_awaited.then(|| self.give_name(&process, Some(stamp.saturating_sub(1))));
        self.keep_if_named(process, stamp.flatten())
    }

    async fn arrive_strict(
        &mut self,
        start: ChildStart,
        epoch: Revision,
    ) -> Result<Started, EntityRefusal> {
        let arguments = self.arguments()?;
        // The decision cannot be taken back, so the blueprint shows first that it can read the state.
        if start.moved_state.is_some() {
            self.describe(&arguments, ChildStart { epoch: Some(epoch), ..start.clone() })?;
        }
        let taken = take_name(&self.host.node, entities_scope(), &self.resident.name, epoch).await;
        self.epoch =
            Some(taken.ok_or_else(|| unavailable("the voters have not decided on its move"))?);
        let process = self.launch_moved(&arguments, start).await?;
        let stamp = self.give_name(&process, None);
        self.keep_if_named(process, stamp)
    }

    async fn launch_moved(
        &self,
        arguments: &[u8],
        start: ChildStart,
    ) -> Result<Process, EntityRefusal> {
        let reason = start.reason.clone();
        let (child, state) = self.describe(arguments, start)?;
        let process = self.launch(child).await?;
        self.life().started(&reason, &state, process.record.is_durable());
        Ok(process)
    }

    /// Asks the voters for the name. Returns its epoch.
    async fn claim(&self) -> Result<Revision, EntityRefusal> {
        let _turn = self.host.decisions.acquire().await;
        let name = &self.resident.name;
        let agreement = self.host.node.directory().agreement();
        let no_majority = || {
            unavailable(
                "the entity is strict, and its node does not reach a majority of the voters (in a \
                 new cluster, all of them)",
            )
        };
        let still_owned = || {
            unavailable(
                "the entity is strict, and the lease of its previous node has not expired yet",
            )
        };
        let session = agreement.session().ok_or_else(no_majority)?;
        let owner = agreement.look(|agreed| agreed.owner(entities_scope(), name));
        if owner.is_some_and(|owner| owner.session != session) {
            return Err(still_owned());
        }
        let claim = Command::Claim { scope: entities_scope().clone(), name: name.clone(), session };
        match self.host.node.decide(claim, DECIDED_WITHIN).await {
            Ok(Answer::Done(epoch)) => Ok(epoch),
            Ok(Answer::Taken { .. }) => Err(still_owned()),
            Ok(_) | Err(_) => Err(no_majority()),
        }
    }

    /// Returns the arguments of the blueprint as JSON: the id, under the name of the only parameter.
    fn arguments(&self) -> Result<Vec<u8>, EntityRefusal> {
        let id = self
            .resident
            .name
            .as_str()
            .split_once('/')
            .and_then(|(_, id)| (self.kind.rules.read_id)(id));
        let (parameter, id) = self.kind.blueprint.parameters.first().zip(id).ok_or_else(|| {
            EntityRefusal::InvalidId(String::from("the blueprint takes an id of another type"))
        })?;
        Ok(serde_json::json!({ parameter.name: id }).to_string().into_bytes())
    }

    fn describe(
        &self,
        arguments: &[u8],
        start: ChildStart,
    ) -> Result<(Child, StateUse), EntityRefusal> {
        let node = &self.host.node;
        let epoch =
            self.epoch.or(start.epoch).map(|began_at| node.directory().agreement().epoch(began_at));
        let describe = || {
            let reason = start.reason.clone();
            let (child, state) = ChildStart { epoch, ..start }
                .watching(|| node.describe(self.kind.blueprint, arguments));
            self.life().described(&reason, &state);
            child.map(|child| (child, state))
        };
        match catch_unwind(AssertUnwindSafe(describe)) {
            Ok(Ok((child, state))) => Ok((child.announced(self.kind.rules.joins_groups), state)),
            Ok(Err(error)) if *error.code() == Code::InvalidInput => {
                Err(EntityRefusal::InvalidId(violations_text(&error)))
            }
            Ok(Err(error)) => Err(failed_start(&error.to_string())),
            Err(panic) => {
                Err(failed_start(&format!("its blueprint panicked: {}", panic_text(&*panic))))
            }
        }
    }

    async fn launch(&self, child: Child) -> Result<Process, EntityRefusal> {
        let node = &self.host.node;
        let failed = |error: SpawnError| failed_start(&error.to_string());
        let parent = self.kind.parent(node).await.map_err(failed)?;
        let spawning = Arc::clone(node.actor_quota()).spawning(child.spawn(parent.clone()));
        let spawning = starting_as(self.resident.name.clone(), spawning);
        let spawned = tokio::select! {
            biased;
            () = self.until_lease_is_lost() => return Err(unavailable("the entity is strict, and its node has lost contact with the voters")),
            spawned = timeout(STARTED_WITHIN, spawning) => spawned,
        };
        let spawned = spawned.map_err(|_elapsed| {
            EntityRefusal::Failed(format!("it did not start within {STARTED_WITHIN:?}"))
        })?;
        let cell = spawned.map_err(SpawnError::Start).map_err(failed)?;
        let local = cell.get_id().pid();
        node.processes().started(local, Some(parent.get_id().pid()));
        let Some(record) = records::get(local) else {
            node.processes().found_ended(local);
            return Err(EntityRefusal::Failed(String::from("it ended right after its start")));
        };
        let name = &self.resident.name;
        if let Some(epoch) = self.epoch {
            record.screen(Fence::of_entity(Arc::downgrade(node), local, name.clone(), epoch));
        }
        node.processes().add_entity(name, &record);
        Ok(Process { cell, record })
    }

    /// Ends at the first poll at which a strict entity may not act. Polled before a start, it keeps that from going on.
    fn until_lease_is_lost(&self) -> impl Future<Output = ()> {
        poll_fn(|_| if self.has_lease() { Poll::Pending } else { Poll::Ready(()) })
    }

    /// Tells all nodes where the entity runs. Returns the stamp of its name; `None` if an older process has the name.
    pub(super) fn give_name(&self, process: &Process, stamp: Option<u64>) -> Option<u64> {
        let new = NewName {
            scope: entities_scope().clone(),
            name: self.resident.name.clone(),
            class: if self.kind.is_strict() { NameClass::Strict } else { NameClass::Eventual },
            local: process.record.local,
            stamp: self.epoch.or(stamp),
            value: None,
        };
        self.host.node.directory().names().register(new).ok().map(|entry| entry.stamp)
    }

    /// Kills a process that has not got the name. No handle has sent it a message.
    fn keep_if_named(
        &self,
        process: Process,
        stamp: Option<u64>,
    ) -> Result<Started, EntityRefusal> {
        let Some(stamp) = stamp else {
            process.cell.kill();
            self.host.node.processes().ended(process.record.local);
            return Err(unavailable("the entity has just started on another node"));
        };
        Ok(Started { process, stamp })
    }
}

/// Returns the refusal for an error of the program. Callers and findings show its text.
fn failed_start(reason: &str) -> EntityRefusal {
    EntityRefusal::Failed(text_without_known_secrets(reason).into_owned())
}
