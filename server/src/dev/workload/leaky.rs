//! An actor with a growing mailbox.

use std::{sync::Arc, time::Duration};

use arsenal_cluster::prelude::*;
use ractor::{Actor, ActorProcessingErr, ActorRef, concurrency};
use schemars::JsonSchema;
use serde::Serialize;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::MissedTickBehavior,
};

/// Maximum number of waiting messages, so that a demo that keeps running uses only a few megabytes.
const WAITING_MAX: usize = 10_000;

/// An actor with a growing mailbox.
///
/// The actor receives more messages than it can handle, until 10,000 messages wait.
#[blueprint]
fn leaky(
    /// Number of messages per second.
    #[param(range(min = 1, max = 1_000), default = 50)]
    per_second: u32,
    /// Time to handle one message, in ms.
    #[param(range(min = 1, max = 60_000), default = 100)]
    handling_ms: u32,
) -> Child {
    Child::actor(Leaky { per_second, handling_ms }, ())
}

/// An actor that receives more messages than it can handle.
#[derive(Debug)]
struct Leaky {
    per_second: u32,
    handling_ms: u32,
}

/// The messages of a leaky actor. They are not available as JSON, because a message from outside
/// would wait behind all others.
#[derive(ArsenalMessage, Debug)]
#[message(show)]
enum LeakyMessage {
    /// A unit of work, with its permit from the limit of waiting messages.
    Work(OwnedSemaphorePermit),
}

/// The state of a leaky actor.
#[derive(ArsenalState, Debug, JsonSchema, Serialize)]
struct Done {
    /// Number of completed units of work.
    done: u64,
}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Leaky {
    type Msg = LeakyMessage;
    type State = Done;
    type Arguments = ();

    async fn pre_start(
        &self,
        myself: ActorRef<LeakyMessage>,
        (): (),
    ) -> Result<Done, ActorProcessingErr> {
        let period = Duration::from_secs(1) / self.per_second;
        concurrency::spawn(feed(myself, period));
        Ok(Done { done: 0 })
    }

    async fn handle(
        &self,
        _: ActorRef<LeakyMessage>,
        LeakyMessage::Work(place): LeakyMessage,
        Done { done }: &mut Done,
    ) -> Result<(), ActorProcessingErr> {
        tokio::time::sleep(Duration::from_millis(self.handling_ms.into())).await;
        drop(place);
        *done += 1;
        Ok(())
    }
}

/// Sends work until the actor ends. The waiting messages are then dropped, and their permits
/// released.
async fn feed(actor: ActorRef<LeakyMessage>, period: Duration) {
    let places = Arc::new(Semaphore::new(WAITING_MAX));
    let mut beat = tokio::time::interval(period);
    beat.set_missed_tick_behavior(MissedTickBehavior::Delay);
    while let Ok(place) = Arc::clone(&places).acquire_owned().await {
        beat.tick().await;
        if actor.cast(LeakyMessage::Work(place)).is_err() {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn less_is_done_than_comes_in() {
        let leaky = Leaky { per_second: 10, handling_ms: 1_000 };
        let (leaky, task) = Actor::spawn(None, leaky, ()).await.unwrap();
        tokio::time::sleep(Duration::from_millis(10_050)).await;
        // Draining stops new messages and handles all that are waiting.
        let start = tokio::time::Instant::now();
        leaky.drain().unwrap();
        task.await.unwrap();
        assert!(start.elapsed() > Duration::from_secs(80), "{:?}", start.elapsed());
    }

    #[tokio::test(start_paused = true)]
    async fn no_more_wait_than_may() {
        let (actor, task) =
            Actor::spawn(None, Leaky { per_second: 1_000, handling_ms: 60_000 }, ()).await.unwrap();
        tokio::time::sleep(Duration::from_secs(30)).await;
        let start = tokio::time::Instant::now();
        actor.drain().unwrap();
        task.await.unwrap();
        let worked_off = start.elapsed().as_secs() / 60;
        assert_eq!(worked_off, WAITING_MAX as u64 - 1, "the first message was partly handled");
    }
}
