//! Short-lived actors, many per second, and one actor that receives a message from each.

use std::{sync::Arc, time::Duration};

use arsenal_cluster::{
    node::RuntimeExt as _,
    prelude::*,
    process::{ProcessId, ProcessStart},
};
use ractor::{Actor, ActorProcessingErr, ActorRef, SupervisionEvent};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::{MissedTickBehavior, interval},
};

/// Lifetime of a short-lived actor.
const LIFE: Duration = Duration::from_millis(100);

/// Interval at which actors are started.
const BEAT: Duration = Duration::from_millis(10);

/// Maximum number of short-lived actors at once. A node that has fallen behind would otherwise start thousands before the
/// first of them ends, and their memory would look like a leak.
const ALIVE_MAX: usize = 1000;

/// The result of a run.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
pub(crate) struct Churned {
    /// The actor that received all messages.
    pub(crate) counter: ProcessId,
    /// Number of actors that were started and stopped. Each sent one message to the counter.
    pub(crate) started: u64,
    /// Number of actors that were started from a blueprint with a name, below the counter, and that
    /// ended by themselves.
    pub(crate) named: u64,
}

/// Starts and stops many short-lived actors.
///
/// Each actor sends one message to a counter, and is stopped after a moment. In each interval, one
/// more actor is started like `process.start` does it, with a name, below the counter. As a
/// supervisor, the counter reports nothing.
#[operation(post, "/api/v1/test/churn/{node}", tag = "churn", target = node(node), timeout = "10m")]
pub(crate) async fn churn(
    context: NodeContext,
    /// The node that runs the actors.
    node: NodeName,
    /// Number of actors per second.
    per_second: u32,
    /// Duration of the run in ms.
    duration_ms: u32,
) -> Result<Churned, OperationError> {
    let runtime = context.runtime()?;
    let (counter, _) = Teller::spawn_instrumented(None, Teller { _place: None }, None)
        .await
        .map_err(|error| OperationError::internal().because(error.to_string()))?;
    let places = Arc::new(Semaphore::new(ALIVE_MAX));
    let mut beats = interval(BEAT);
    beats.set_missed_tick_behavior(MissedTickBehavior::Burst);
    let per_beat = per_second / 100;
    let (mut started, mut named) = (0, 0);
    let counter_id = runtime.processes().id(counter.get_id().pid());
    for _ in 0..duration_ms / 10 {
        beats.tick().await;
        for _ in 0..per_beat {
            let teller = Teller { _place: Arc::clone(&places).acquire_owned().await.ok() };
            runtime.spawn(None, Child::actor(teller, Some(counter.clone()))).await?;
            started += 1;
        }
        let request = json!({
            "node": node, "blueprint": "passing", "arguments": { "fails": named % 10 == 0 },
            "name": format!("passing {} {named}", counter_id.local), "supervisor": counter_id,
        });
        let _started: ProcessStart = context.invoke("process.start_on", &request).await?;
        named += 1;
    }
    Ok(Churned { counter: counter_id, started, named })
}

/// Sends a message to another actor, or receives one, and stops after a moment.
struct Teller {
    /// The place of a short-lived actor among the [`ALIVE_MAX`].
    _place: Option<OwnedSemaphorePermit>,
}

/// A message between these actors.
#[derive(ArsenalMessage, Debug)]
#[message(json)]
enum Word {
    /// A greeting.
    Said,
    /// The request to stop.
    Stop,
}

impl Actor for Teller {
    type Msg = Word;
    type State = Option<ActorRef<Word>>;
    type Arguments = Option<ActorRef<Word>>;

    async fn pre_start(
        &self,
        myself: ActorRef<Word>,
        told: Option<ActorRef<Word>>,
    ) -> Result<Option<ActorRef<Word>>, ActorProcessingErr> {
        if told.is_some() {
            myself.cast(Word::Said)?;
            myself.send_after(LIFE, || Word::Stop);
        }
        Ok(told)
    }

    async fn handle(
        &self,
        myself: ActorRef<Word>,
        word: Word,
        told: &mut Option<ActorRef<Word>>,
    ) -> Result<(), ActorProcessingErr> {
        match (word, told) {
            (Word::Said, Some(other)) => other.cast(Word::Said)?,
            (Word::Said, None) => {}
            (Word::Stop, _) => myself.stop(None),
        }
        Ok(())
    }

    /// Ignores the end of its children and reports nothing.
    async fn handle_supervisor_evt(
        &self,
        _: ActorRef<Word>,
        _: SupervisionEvent,
        _: &mut Option<ActorRef<Word>>,
    ) -> Result<(), ActorProcessingErr> {
        Ok(())
    }
}
