//! Calls of an actor: by its reference, and by a handle on the same node, on another one, and as an entity.

use std::{
    error::Error,
    sync::{OnceLock, atomic::Ordering::Relaxed},
    time::Duration,
};

use arsenal_cluster::{
    handle::Handle,
    prelude::*,
    supervisor::{Entities, Handles as _},
};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};

use crate::{calls::start_nodes, pair::SENT};

const BODY_BYTES: usize = 64;
const PATIENCE: Duration = Duration::from_secs(60);

/// The echo that has started first.
static FIRST_ECHO: OnceLock<ActorRef<EchoMessage>> = OnceLock::new();

struct Echo;

#[derive(ArsenalMessage)]
#[message(cluster)]
enum EchoMessage {
    Echo(Vec<u8>, RpcReplyPort<Vec<u8>>),
}

impl Actor for Echo {
    type Msg = EchoMessage;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, me: ActorRef<EchoMessage>, (): ()) -> Result<(), ActorProcessingErr> {
        FIRST_ECHO.get_or_init(|| me);
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<EchoMessage>,
        EchoMessage::Echo(body, reply): EchoMessage,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        Ok(reply.send(body)?)
    }
}

/// A process that returns the bytes that it gets.
#[blueprint(actor = Echo)]
fn echo(
    /// The number of the echo.
    number: u32,
) -> Child {
    _ = number;
    Child::actor(Echo, ())
}

/// Makes the calls. Returns the bytes that were sent for them.
pub async fn call(work: &str, count: u32) -> Result<u64, Box<dyn Error>> {
    let (a, b) = start_nodes(|builder| builder.declare(Entities::of::<Echo>())).await?;
    let home = if work == "remote handle" { &b } else { &a };
    home.runtime().spawn(Some("echo".parse()?), Child::actor(Echo, ())).await?;
    // The name reaches the other node, and the nodes take entities.
    tokio::time::sleep(Duration::from_secs(10)).await;
    let handle = match work {
        "entity" => entity_of_own_node().await?,
        _ => Handle::named("echo".parse()?),
    };
    let reference = FIRST_ECHO.get().ok_or("no echo has started")?;
    let before = SENT.load(Relaxed);
    for _ in 0..count {
        let body = match work {
            "reference" => reference.call(message, Some(PATIENCE)).await?.success_or("no reply")?,
            _ => handle.call(message, PATIENCE).await?,
        };
        assert_eq!(body.len(), BODY_BYTES);
    }
    Ok(SENT.load(Relaxed) - before)
}

/// Starts entities until one runs on the node of the handles: a call to it sends no bytes.
async fn entity_of_own_node() -> Result<Handle<EchoMessage>, Box<dyn Error>> {
    for number in 0..100 {
        let entity = Echo::entity(&number)?;
        entity.call(message, PATIENCE).await?;
        let before = SENT.load(Relaxed);
        entity.call(message, PATIENCE).await?;
        if SENT.load(Relaxed) == before {
            return Ok(entity);
        }
    }
    Err("all entities run on the other node".into())
}

fn message(reply: RpcReplyPort<Vec<u8>>) -> EchoMessage {
    EchoMessage::Echo(vec![7; BODY_BYTES], reply)
}
