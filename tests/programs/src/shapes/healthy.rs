//! Six shapes that are healthy although they look ill, each with and without its one declaration.

use std::{future::pending, time::Duration};

use ractor::{Actor, ActorCell, ActorRef, SupervisionEvent};
use tokio::{
    sync::{Mutex, OwnedSemaphorePermit, Semaphore, mpsc, oneshot},
    time::{sleep, timeout},
};

use super::{Hang, actor};
use crate::Outcome;

const fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

#[derive(Debug)]
pub enum Job {
    Run(usize),
}

/// Long jobs under a time limit, one after the other.
async fn run_job(myself: ActorRef<Job>, Job::Run(number): Job) -> Outcome {
    const LENGTHS: [u64; 5] = [40, 1, 120, 15, 70];
    static HANG: Hang = Hang::new();
    if HANG.is_due() {
        pending::<()>().await;
    }
    let job = tokio::spawn(sleep(seconds(LENGTHS[number % LENGTHS.len()])));
    timeout(seconds(125), job).await??;
    Ok(myself.cast(Job::Run(number + 1))?)
}

#[derive(Debug)]
pub enum Stream {
    Read(mpsc::Receiver<()>),
}

/// Reads a stream for as long as it lasts.
async fn read_stream(_: ActorRef<Stream>, Stream::Read(mut events): Stream) -> Outcome {
    while events.recv().await.is_some() {}
    Ok(())
}

/// Sends five events a second. Its hang is that it stalls.
async fn feed(events: mpsc::Sender<()>) -> Outcome {
    static HANG: Hang = Hang::new();
    while !HANG.is_due() {
        events.send(()).await?;
        sleep(Duration::from_millis(200)).await;
    }
    pending().await
}

/// Polls, pauses within its handler, and sends itself the next round.
async fn poll(myself: ActorRef<()>, (): ()) -> Outcome {
    static HANG: Hang = Hang::new();
    static CURSOR: Mutex<()> = Mutex::const_new(());
    let _cursor = CURSOR.lock().await;
    if HANG.is_due() {
        drop(CURSOR.lock().await);
    }
    sleep(seconds(10)).await;
    Ok(myself.cast(())?)
}

/// A worker of a pool whose queue is always full.
async fn work(_: ActorRef<OwnedSemaphorePermit>, _place: OwnedSemaphorePermit) -> Outcome {
    static HANG: Hang = Hang::new();
    if HANG.is_due() {
        let (_never_used, answer) = oneshot::channel::<()>();
        answer.await?;
    }
    sleep(seconds(1)).await;
    Ok(())
}

/// Keeps 40 s of work waiting for a worker.
async fn keep_busy(worker: ActorRef<OwnedSemaphorePermit>) -> Outcome {
    let places = std::sync::Arc::new(Semaphore::new(40));
    loop {
        worker.cast(places.clone().acquire_owned().await?)?;
    }
}

/// Serves one connection, and ends with it.
async fn serve(myself: ActorRef<Stream>, Stream::Read(mut requests): Stream) -> Outcome {
    static HANG: Hang = Hang::new();
    while requests.recv().await.is_some() {
        if HANG.is_due() {
            pending::<()>().await;
        }
    }
    myself.stop(None);
    Ok(())
}

/// A client that sends a few requests, and is idle for up to a minute and a half in between.
async fn visit(connection: ActorRef<Stream>, number: u64) -> Outcome {
    let (requests, received) = mpsc::channel(1);
    connection.cast(Stream::Read(received))?;
    for pause in [1, 1, 2, number * 37 % 90, 1, 1, number * 11 % 20] {
        requests.send(()).await?;
        sleep(seconds(pause)).await;
    }
    Ok(())
}

/// Works off the burst of the start, and then a message now and then.
async fn load(_: ActorRef<()>, (): ()) -> Outcome {
    static HANG: Hang = Hang::new();
    if HANG.is_due() {
        pending::<()>().await;
    }
    sleep(Duration::from_millis(20)).await;
    Ok(())
}

/// It hears of the ends of its children, so a remedy would be free to kill them.
struct Root;

#[arsenal::observed]
impl Actor for Root {
    type Msg = ();
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<()>, (): ()) -> Outcome {
        Ok(())
    }

    async fn handle_supervisor_evt(
        &self,
        _: ActorRef<()>,
        _: SupervisionEvent,
        (): &mut (),
    ) -> Outcome {
        Ok(())
    }
}

async fn spawn<A: Actor<Arguments = ()>>(
    actor: A,
    name: String,
    root: &ActorCell,
) -> Outcome<ActorRef<A::Msg>> {
    Ok(Actor::spawn_linked(Some(name), actor, (), root.clone()).await?.0)
}

/// Writes the function that starts the six types of the module around it.
macro_rules! start {
    () => {
        pub async fn start() -> Outcome {
            let root = Actor::spawn(None, Root, ()).await?.0.get_cell();
            for number in 0..3 {
                spawn(Importer, format!("importer-{number}"), &root)
                    .await?
                    .cast(Job::Run(number))?;
                tokio::spawn(keep_busy(spawn(Worker, format!("worker-{number}"), &root).await?));
            }
            let (events, stream) = mpsc::channel(1);
            spawn(Watcher, "watcher".into(), &root).await?.cast(Stream::Read(stream))?;
            tokio::spawn(feed(events));
            spawn(Poller, "poller".into(), &root).await?.cast(())?;
            let loader = spawn(Loader, "loader".into(), &root).await?;
            (0..4_000).try_for_each(|_| loader.cast(()))?;
            loader.send_interval(seconds(2), || ());
            tokio::spawn(async move {
                for number in 0..u64::MAX {
                    let connection = spawn(Connection, format!("client-{number}"), &root).await;
                    tokio::spawn(visit(connection.expect("the root runs"), number));
                    sleep(seconds(1)).await;
                }
            });
            Ok(())
        }
    };
}

#[expect(clippy::wildcard_imports, reason = "the module only gives the types a scope")]
pub mod undeclared {
    use super::*;

    actor!(Importer, Job, run_job);
    actor!(Watcher, Stream, read_stream);
    actor!(Poller, (), poll);
    actor!(Worker, OwnedSemaphorePermit, work);
    actor!(Connection, Stream, serve);
    actor!(Loader, (), load);
    start!();
}

#[expect(clippy::wildcard_imports, reason = "the module only gives the types a scope")]
pub mod declared {
    use super::*;

    actor!(Importer, Job, run_job, handling = "125s");
    actor!(Watcher, Stream, read_stream, handling(Read = "endless"));
    actor!(Poller, (), poll, handling = "15s");
    actor!(Worker, OwnedSemaphorePermit, work, backlog = "endless");
    actor!(Connection, Stream, serve, handling = "endless");
    actor!(Loader, (), load, backlog = "5m");
    start!();
}
