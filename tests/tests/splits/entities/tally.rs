//! Entities that count their messages, and report each step to the journal.

use std::time::Duration;

use arsenal_cluster::{
    child_start::ChildStart,
    handle::Handle,
    instrument::Durable,
    node::NodeBuilder,
    prelude::*,
    supervisor::{Entities, Handles as _},
};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::sleep;

use super::journal::{Entity, Journal};

/// The time after which a stored entity stops. The others never do, so only the rule for names can end a second process.
pub(super) const IDLE_AFTER: Duration = Duration::from_millis(200);

/// The time of a load and of a save, in which messages meet an entity that starts or stops.
const DATABASE_TIME: Duration = Duration::from_millis(15);

#[derive(ArsenalMessage)]
#[message(cluster)]
pub(super) enum TallyMessage {
    Tell(Work),
    Ask(Work, RpcReplyPort<()>),
}

#[derive(Serialize, Deserialize)]
pub(super) struct Work {
    pub(super) message: usize,
    pub(super) takes: Duration,
}

#[derive(Default, ArsenalState, Serialize, Deserialize, JsonSchema)]
struct Count(u64);

/// The state of a node: its slot, and the journal of all nodes.
#[derive(Clone)]
struct Site(usize, Journal);

struct Tally<const IS_STRICT: bool, const IS_STORED: bool> {
    journal: Journal,
    process: usize,
}

impl<const IS_STRICT: bool, const IS_STORED: bool> Tally<IS_STRICT, IS_STORED> {
    fn child(id: u8, Site(slot, journal): Site) -> Result<Child, OperationError> {
        let start = ChildStart::current();
        let entity = Entity { is_strict: IS_STRICT, is_stored: IS_STORED, id };
        let process = journal.lock().described(entity, slot, start.epoch);
        let tally = Self { journal, process };
        Ok(if IS_STORED {
            Child::durable(tally)
        } else {
            Child::actor(tally, start.state()?.unwrap_or_default())
        })
    }
}

impl<const IS_STRICT: bool, const IS_STORED: bool> Drop for Tally<IS_STRICT, IS_STORED> {
    fn drop(&mut self) {
        self.journal.lock().ended(self.process);
    }
}

impl<const IS_STRICT: bool, const IS_STORED: bool> Durable for Tally<IS_STRICT, IS_STORED> {
    async fn load(&self, _epoch: u64) -> Result<Count, ActorProcessingErr> {
        let count = self.journal.lock().load(self.process);
        sleep(DATABASE_TIME).await;
        Ok(Count(count))
    }

    async fn save(&self, count: &Count, _epoch: u64) -> Result<(), ActorProcessingErr> {
        sleep(DATABASE_TIME).await;
        self.journal.lock().save(self.process, count.0);
        Ok(())
    }
}

impl<const IS_STRICT: bool, const IS_STORED: bool> Actor for Tally<IS_STRICT, IS_STORED> {
    type Msg = TallyMessage;
    type State = Count;
    type Arguments = Count;

    async fn pre_start(
        &self,
        _: ActorRef<TallyMessage>,
        count: Count,
    ) -> Result<Count, ActorProcessingErr> {
        self.journal.lock().acts(self.process);
        Ok(count)
    }

    async fn handle(
        &self,
        _: ActorRef<TallyMessage>,
        message: TallyMessage,
        count: &mut Count,
    ) -> Result<(), ActorProcessingErr> {
        let (work, reply) = match message {
            TallyMessage::Tell(work) => (work, None),
            TallyMessage::Ask(work, reply) => (work, Some(reply)),
        };
        count.0 += 1;
        self.journal.lock().handles(self.process, work.message, count.0);
        if !work.takes.is_zero() {
            sleep(work.takes).await;
            self.journal.lock().acts(self.process);
        }
        let _gone = reply.map(|reply| reply.send(()));
        Ok(())
    }
}

/// An eventual entity whose state moves.
#[blueprint(actor = Tally<false, false>)]
fn moving(id: u8, #[state] site: Site) -> Result<Child, OperationError> {
    Tally::<false, false>::child(id, site)
}

/// An eventual entity whose state is in a database.
#[blueprint(actor = Tally<false, true>)]
fn stored(id: u8, #[state] site: Site) -> Result<Child, OperationError> {
    Tally::<false, true>::child(id, site)
}

/// A strict entity whose state moves.
#[blueprint(actor = Tally<true, false>)]
fn strict_moving(id: u8, #[state] site: Site) -> Result<Child, OperationError> {
    Tally::<true, false>::child(id, site)
}

/// A strict entity whose state is in a database.
#[blueprint(actor = Tally<true, true>)]
fn strict_stored(id: u8, #[state] site: Site) -> Result<Child, OperationError> {
    Tally::<true, true>::child(id, site)
}

pub(super) fn declare(builder: NodeBuilder, slot: usize, journal: Journal) -> NodeBuilder {
    builder
        .state(move |_| Site(slot, journal))
        .declare(Entities::of::<Tally<false, false>>().idle_after(Duration::MAX))
        .declare(Entities::of::<Tally<false, true>>().idle_after(IDLE_AFTER))
        .declare(Entities::of::<Tally<true, false>>().idle_after(Duration::MAX).strict())
        .declare(Entities::of::<Tally<true, true>>().idle_after(IDLE_AFTER).strict())
}

pub(super) fn handle(Entity { is_strict, is_stored, id }: Entity) -> Handle<TallyMessage> {
    let handle = match (is_strict, is_stored) {
        (false, false) => Tally::<false, false>::entity(&id),
        (false, true) => Tally::<false, true>::entity(&id),
        (true, false) => Tally::<true, false>::entity(&id),
        (true, true) => Tally::<true, true>::entity(&id),
    };
    handle.unwrap()
}
