//! The children: processes that report everything that they do.

use std::{
    fmt,
    sync::{
        Arc, Mutex,
        atomic::{AtomicU64, Ordering},
    },
    time::Duration,
};

use arsenal_cluster::{
    child_start::ChildStart, node::Node, prelude::*, process::ProcessAddress,
    simulation::SimulatedCluster,
};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};

/// What a process did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Deed {
    Started,
    Handled,
    /// The process is gone, for whatever reason.
    Gone,
}

/// An event, as the process itself reported it.
#[derive(Clone, Debug)]
pub(crate) struct Event {
    /// The time of the world.
    pub(crate) at: Duration,
    pub(crate) child: String,
    /// A number that no other process has.
    pub(crate) process: u64,
    /// The epoch with which a strict child has started.
    pub(crate) epoch: Option<u64>,
    pub(crate) deed: Deed,
}

static LOG: Mutex<Vec<Event>> = Mutex::new(Vec::new());

/// The time of the world in microseconds.
static NOW: AtomicU64 = AtomicU64::new(0);

static PROCESSES: AtomicU64 = AtomicU64::new(1);

/// Sets the time of the events that follow.
pub(crate) fn set_time(now: Duration) {
    NOW.store(u64::try_from(now.as_micros()).expect("a short run"), Ordering::Relaxed);
}

/// Returns the time of the world.
pub(crate) fn time() -> Duration {
    Duration::from_micros(NOW.load(Ordering::Relaxed))
}

pub(crate) fn log() -> Vec<Event> {
    LOG.lock().unwrap().clone()
}

/// Asks the processes whose names begin like this to act, each on its own node.
pub(crate) fn poke(cluster: &SimulatedCluster, prefix: &'static str) {
    poke_on(cluster, 0..cluster.world().len(), prefix);
}

/// Like [`poke`], on these nodes only.
pub(crate) fn poke_on(
    cluster: &SimulatedCluster,
    slots: impl Iterator<Item = usize>,
    prefix: &'static str,
) {
    for slot in slots {
        let poke = |node: &Node| {
            let runtime = Arc::clone(node.runtime());
            async move {
                for (_, local) in runtime.processes().names().list(prefix, None, usize::MAX) {
                    let id = ProcessAddress::Id(runtime.processes().id(local));
                    if let Ok(cell) = runtime.processes().find(&id) {
                        // It may be ending.
                        drop(cell.send_message(Count::Poke));
                    }
                }
            }
        };
        drop(cluster.begin(slot, poke));
    }
}

/// The messages of a child.
#[derive(Debug, ArsenalMessage)]
#[message(cluster, json)]
pub(crate) enum Count {
    /// Lets the process report that it may act.
    Poke,
    /// Adds to its number.
    Add(u64),
    /// Asks for its number.
    Total(RpcReplyPort<u64>),
}

/// The state of a child. It moves with the child.
#[derive(serde::Serialize, serde::Deserialize, schemars::JsonSchema, ArsenalState)]
pub(crate) struct Counted {
    child: String,
    #[serde(skip)]
    process: u64,
    #[serde(skip)]
    epoch: Option<u64>,
    total: u64,
}

impl Counted {
    fn report(&self, deed: Deed) {
        let Self { process, epoch, .. } = *self;
        let event = Event { at: time(), child: self.child.clone(), process, epoch, deed };
        LOG.lock().unwrap().push(event);
    }
}

impl Drop for Counted {
    fn drop(&mut self) {
        if self.process > 0 {
            self.report(Deed::Gone);
        }
    }
}

/// Counts.
pub(crate) struct Counter;

impl Actor for Counter {
    type Msg = Count;
    type State = Counted;
    type Arguments = Counted;

    async fn pre_start(
        &self,
        _: ActorRef<Count>,
        mut counted: Counted,
    ) -> Result<Counted, ActorProcessingErr> {
        counted.process = PROCESSES.fetch_add(1, Ordering::Relaxed);
        counted.report(Deed::Started);
        Ok(counted)
    }

    async fn handle(
        &self,
        _: ActorRef<Count>,
        message: Count,
        counted: &mut Counted,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            Count::Poke => counted.report(Deed::Handled),
            Count::Add(more) => counted.total += more,
            Count::Total(reply) => {
                // The caller may have gone.
                drop(reply.send(counted.total));
            }
        }
        Ok(())
    }
}

/// A child that counts, and goes on counting where it moves.
#[blueprint]
fn reporter(
    /// The name of the child.
    child: String,
    /// Makes the record of the child larger.
    padding: Option<String>,
) -> Result<Child, OperationError> {
    drop(padding);
    let start = ChildStart::current();
    let total = start.state::<Counted>()?.map_or(0, |moved| moved.total);
    Ok(Child::actor(Counter, Counted { child, process: 0, epoch: start.epoch, total }))
}

impl fmt::Display for Event {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { at, child, process, deed, .. } = self;
        write!(formatter, "{:>9.3} {child} #{process} {deed:?}", at.as_secs_f64())
    }
}
