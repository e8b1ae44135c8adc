//! The processes that move from this node to another one, with their state and their waiting messages.
//!
//! The voters have decided on the move before it begins, so a process never stays. Its new node asks for its state, as often
//! as it takes. The old process keeps its messages until the new one has the name.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use arsenal_core::process::{ProcessAddress, ProcessName};
use arsenal_directory::Scope;
use arsenal_runtime::node::ClusterNode;
use arsenal_supervisor::Departure;
use serde_json::value::RawValue;
use tokio::{
    sync::oneshot,
    task::JoinSet,
    time::{Instant, sleep, timeout},
};

use super::{Keeper, STOP_WITHIN};
use crate::sandbox::share::processes::ProcessKey;

/// The time for which a process waits for the request of its new node, and then for its successor there.
pub(super) const HELD_FOR: Duration = Duration::from_secs(15);

/// The interval at which a successor is looked for.
const LOOK_EVERY: Duration = Duration::from_millis(10);

/// The state of a process, if it has one, or the reason for which it cannot be read now.
pub(super) type Shown = Result<Option<Box<RawValue>>, String>;

/// The processes whose state was asked for.
#[derive(Default)]
pub(super) struct Departures {
    /// Each with the revision that the keeper had followed then.
    paused: BTreeMap<ProcessKey, (Departure, u64)>,
    /// A task that ends a process returns its key.
    tasks: JoinSet<Option<ProcessKey>>,
}

impl Departures {
    pub(super) fn keys(&self) -> impl Iterator<Item = &ProcessKey> {
        self.paused.keys()
    }

    /// Waits until a process has left. Returns true if the keeper has followed another revision meanwhile, by which the
    /// process may have to come back.
    pub(super) async fn next(&mut self, revision: u64) -> Option<bool> {
        loop {
            if let Ok(Some(key)) = self.tasks.join_next().await? {
                return Some(self.paused.remove(&key).is_some_and(|(_, then)| then != revision));
            }
        }
    }
}

impl Keeper {
    /// Answers the request of another node for a process.
    pub(super) fn hand_over(&mut self, name: &ProcessName, answer: oneshot::Sender<Shown>) {
        let key = ProcessKey::of(&self.share.sandbox, name);
        if let Some(key) = &key {
            self.begin_departure(key, name);
        }
        let departure = key.and_then(|key| Some(self.departures.paused.get(&key)?.0.clone()));
        self.departures.tasks.spawn(async move {
            let state = match departure {
                Some(departure) => departure.state().await,
                None => Ok(None),
            };
            // The other node asks again.
            let _gone = answer.send(state);
            None
        });
    }

    fn begin_departure(&mut self, key: &ProcessKey, name: &ProcessName) {
        let Some(local) = self.running.remove(key) else { return };
        self.by_local.remove(&local);
        self.held.remove(key);
        // The other node takes them one after the other.
        let until = Instant::now() + HELD_FOR;
        self.held.values_mut().for_each(|held| *held = until);
        let node = Arc::clone(&self.share.sandboxes.node);
        let address = ProcessAddress::Id(node.processes().id(local));
        let Ok(cell) = node.processes().find(&address) else { return };
        let departure = Departure::begin(&node, name.clone(), cell);
        self.departures.paused.insert(key.clone(), (departure.clone(), self.wanted.revision()));
        let (key, name) = (key.clone(), name.clone());
        self.departures.tasks.spawn(async move {
            if timeout(HELD_FOR, until_arrived(&node, &name)).await.is_err() {
                tracing::warn!(%name, "a process has not started on its new node: its state and its messages are lost");
            }
            departure.finish(STOP_WITHIN).await;
            Some(key)
        });
    }
}

/// Waits until a process of another node has a name.
async fn until_arrived(node: &ClusterNode, name: &ProcessName) {
    let holders = || node.directory().names().find(&Scope::default(), name);
    while holders().iter().all(|holder| holder.process.node == node.me().id.name) {
        sleep(LOOK_EVERY).await;
    }
}
