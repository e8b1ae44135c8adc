//! An actor and an operation that wait at the places in `places.rs`.

use std::time::Duration;

use arsenal_cluster::{
    handle::{Handle, Recipient},
    prelude::*,
};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};

use crate::places;

/// An actor that waits on request.
#[blueprint]
fn waiting() -> Child {
    Child::actor(Waiting, ())
}

/// The messages of a waiting actor.
#[derive(ArsenalMessage, Debug)]
#[message(json, cluster)]
enum WaitingMessage {
    /// Words: it calls the process with the first id, which calls the next one; the last word is the way to wait.
    Begin(String),
    /// The same, with a reply.
    Pass(String, RpcReplyPort<bool>),
}

struct Waiting;

impl Actor for Waiting {
    type Msg = WaitingMessage;
    type State = ();
    type Arguments = ();

    async fn pre_start(
        &self,
        _: ActorRef<WaitingMessage>,
        (): (),
    ) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<WaitingMessage>,
        message: WaitingMessage,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        let (words, reply) = match message {
            WaitingMessage::Begin(words) => (words, None),
            WaitingMessage::Pass(words, reply) => (words, Some(reply)),
        };
        if let Some((pid, rest)) = words.split_once(' ') {
            let (next, pass) = (Handle::new(Recipient::Process(pid.parse()?)), |port| {
                WaitingMessage::Pass(rest.into(), port)
            });
            next.call(pass, Duration::from_hours(1)).await?; // call
        } else {
            places::wait(&words).await?;
        }
        Ok(reply.map(|reply| reply.send(true)).transpose().map(drop)?)
    }
}

/// Waits for a lock until the release.
#[operation(post, "/api/v1/test/locks", name = "test.lock", timeout = "60s")]
pub(crate) async fn lock() -> Result<(), OperationError> {
    places::wait("lock").await.map_err(|error| OperationError::internal().because(error))
}

/// Ends the waits on all nodes.
#[operation(post, "/api/v1/test/releases", name = "test.release", target = all_nodes)]
pub(crate) async fn release() -> Result<(), OperationError> {
    places::release();
    Ok(())
}
