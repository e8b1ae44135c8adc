//! A supervisor whose child fails repeatedly.

use std::time::Duration;

use arsenal_cluster::prelude::*;
use ractor::{Actor, ActorProcessingErr, ActorRef, SupervisionEvent};
use schemars::JsonSchema;
use serde::Serialize;

use super::fragile::Fragile;

/// A supervisor whose child fails repeatedly.
///
/// The supervisor restarts the child each time, and never gives up.
#[blueprint]
fn crashing(
    /// Time from the start of each child to its failure, in ms.
    #[param(range(min = 100, max = 3_600_000), default = 2_000)]
    fail_after_ms: u32,
) -> Child {
    Child::actor(Crashing, Duration::from_millis(fail_after_ms.into()))
}

/// A supervisor that restarts its child after every failure.
#[derive(Debug)]
struct Crashing;

/// The state of the supervisor.
#[derive(ArsenalState, Debug, JsonSchema, Serialize)]
struct Crashes {
    /// Number of restarts of the child.
    restarts: u64,
    #[serde(skip)]
    fail_after: Duration,
}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Crashing {
    type Msg = ();
    type State = Crashes;
    type Arguments = Duration;

    async fn pre_start(
        &self,
        myself: ActorRef<()>,
        fail_after: Duration,
    ) -> Result<Crashes, ActorProcessingErr> {
        start_child(&myself, fail_after).await?;
        Ok(Crashes { restarts: 0, fail_after })
    }

    async fn handle_supervisor_evt(
        &self,
        myself: ActorRef<()>,
        event: SupervisionEvent,
        crashes: &mut Crashes,
    ) -> Result<(), ActorProcessingErr> {
        if let SupervisionEvent::ActorFailed(..) = event {
            start_child(&myself, crashes.fail_after).await?;
            crashes.restarts += 1;
        }
        Ok(())
    }
}

async fn start_child(
    supervisor: &ActorRef<()>,
    fail_after: Duration,
) -> Result<(), ActorProcessingErr> {
    let supervisor = supervisor.get_cell();
    Fragile::spawn_linked_instrumented(None, Fragile, Some(fail_after), supervisor).await?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_child_is_there_however_often_it_fails() {
        let (crashing, task) = Actor::spawn(None, Crashing, Duration::from_secs(1)).await.unwrap();
        let first = crashing.get_children().remove(0).get_id();
        tokio::time::sleep(Duration::from_millis(20_500)).await;
        let children = crashing.get_children();
        assert_eq!(children.len(), 1);
        assert_ne!(children[0].get_id(), first);
        crashing.stop(None);
        task.await.unwrap();
    }
}
