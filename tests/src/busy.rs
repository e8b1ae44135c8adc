//! Operations that keep all threads of a node busy: with work that blocks, and with calls.

use std::{
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
    thread,
    time::Duration,
};

use arsenal_cluster::{handle::Handle, prelude::*};
use arsenal_core::process::ProcessName;
use futures_util::future::join_all;
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use schemars::JsonSchema;
use serde::Serialize;
use tokio::{runtime, sync::oneshot};

/// The number of calls of a flood that are in flight.
const IN_FLIGHT: usize = 64;

/// The time limit of each, which outlasts any block.
const CALL_WITHIN: Duration = Duration::from_secs(100);

static IS_FLOODING: AtomicBool = AtomicBool::new(false);
static ANSWERED: AtomicU64 = AtomicU64::new(0);
static FAILED: AtomicU64 = AtomicU64::new(0);

/// Answers each call with its number.
#[blueprint]
fn mirror() -> Child {
    Child::actor(Mirror, ())
}

struct Mirror;

#[derive(ArsenalMessage, Debug)]
#[message(cluster)]
enum MirrorMessage {
    Reflect(u64, RpcReplyPort<u64>),
}

impl Actor for Mirror {
    type Msg = MirrorMessage;
    type State = ();
    type Arguments = ();

    async fn pre_start(
        &self,
        _: ActorRef<MirrorMessage>,
        (): (),
    ) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<MirrorMessage>,
        MirrorMessage::Reflect(number, reply): MirrorMessage,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        Ok(reply.send(number)?)
    }
}

/// The calls of this node's flood so far.
#[derive(Debug, Serialize, JsonSchema)]
struct Flood {
    /// Calls that got their own number back.
    answered: u64,
    /// All other calls that have ended.
    failed: u64,
}

/// Calls a mirror as fast as it answers, until the flood is stopped.
///
/// Returns the counts so far.
#[operation(post, "/api/v1/test/flood", name = "test.flood", partition = any)]
#[expect(clippy::disallowed_methods, reason = "the flood outlasts its request")]
async fn flood(
    /// The name of the mirror; absent to stop.
    to: Option<ProcessName>,
) -> Result<Flood, OperationError> {
    let was_flooding = IS_FLOODING.swap(to.is_some(), Ordering::Relaxed);
    if let Some(name) = to.filter(|_| !was_flooding) {
        for _ in 0..IN_FLIGHT {
            drop(tokio::spawn(keep_calling(Handle::named(name.clone()))));
        }
    }
    Ok(Flood { answered: ANSWERED.load(Ordering::Relaxed), failed: FAILED.load(Ordering::Relaxed) })
}

async fn keep_calling(mirror: Handle<MirrorMessage>) {
    for number in (0..u64::MAX).take_while(|_| IS_FLOODING.load(Ordering::Relaxed)) {
        let reply = mirror.ask(|reply| MirrorMessage::Reflect(number, reply), CALL_WITHIN).await;
        let counter = if reply.is_ok_and(|back| back == number) { &ANSWERED } else { &FAILED };
        counter.fetch_add(1, Ordering::Relaxed);
    }
}

/// Blocks every worker thread of the runtime at the same time.
#[operation(post, "/api/v1/test/block", name = "test.block", partition = any, timeout = "100s")]
async fn block(
    /// The time for which all of them are blocked.
    #[param(range(max = 60))]
    seconds: u64,
) -> Result<(), OperationError> {
    let runtime = runtime::Handle::current();
    let workers = runtime.metrics().num_workers();
    let all_blocked = Arc::new(std::sync::Barrier::new(workers));
    let (spawned, tasks) = oneshot::channel();
    // Spawned by a worker, the last task might wait for that very worker.
    thread::spawn(move || {
        let spawn_one = |_| runtime.spawn(block_worker(Arc::clone(&all_blocked), seconds));
        drop(spawned.send((0..workers).map(spawn_one).collect::<Vec<_>>()));
    });
    join_all(tasks.await.map_err(|error| OperationError::internal().because(error))?).await;
    Ok(())
}

#[expect(clippy::unused_async, reason = "it is a task that never waits")]
#[expect(clippy::disallowed_methods, reason = "to block is its purpose")]
async fn block_worker(all_blocked: Arc<std::sync::Barrier>, seconds: u64) {
    all_blocked.wait();
    thread::sleep(Duration::from_secs(seconds));
}
