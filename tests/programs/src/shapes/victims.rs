//! A queue with a slow database, and two types that keep calling it.

use std::time::Duration;

use ractor::{Actor, ActorRef, RpcReplyPort};
use tokio::time::sleep;

use super::actor;
use crate::Outcome;

type QueueRef = ActorRef<RpcReplyPort<()>>;

actor!(Queue, RpcReplyPort<()>, query_database);
actor!(Dispatcher, QueueRef, keep_calling);
actor!(Consumer, QueueRef, keep_calling);

async fn query_database(_: QueueRef, reply: RpcReplyPort<()>) -> Outcome {
    sleep(Duration::from_millis(200)).await;
    Ok(reply.send(())?)
}

async fn keep_calling(myself: ActorRef<QueueRef>, queue: QueueRef) -> Outcome {
    queue.call(|reply| reply, None).await?;
    Ok(myself.cast(queue)?)
}

pub async fn start() -> Outcome {
    let (queue, _) = Actor::spawn(Some("jobs".into()), Queue, ()).await?;
    Actor::spawn(None, Dispatcher, ()).await?.0.cast(queue.clone())?;
    for _ in 0..3 {
        Actor::spawn(None, Consumer, ()).await?.0.cast(queue.clone())?;
    }
    Ok(())
}
