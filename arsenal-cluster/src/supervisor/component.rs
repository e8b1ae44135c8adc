//! The supervisor as a component of each node.

use std::sync::MutexGuard;

use arsenal_core::{locks::IgnorePoison as _, process::ProcessName};
use arsenal_directory::agreement::{RecordKey, Storage};
use futures_util::future::join3;
use tokio::sync::{Mutex, mpsc};

use super::{
    CHILD, Strategies, TroubledChild, forwarding::Forwarding, health::Missing, requests::Request,
    run::Run, scope, unconfirmed::Unconfirmed, watchers::Watchers,
};
use crate::{
    component::{Component, ComponentError, ComponentNode},
    node::NodeRuntime,
};

/// Maximum number of requests that wait for the supervisor of a node.
const REQUESTS_MAX: usize = 1_024;

/// The part of the supervisor on one node.
#[derive(Debug)]
pub(crate) struct ClusterSupervisor {
    pub(super) strategies: Strategies,
    pub(super) requests: mpsc::Sender<Request>,
    /// Held while the component runs.
    incoming: Mutex<mpsc::Receiver<Request>>,
    pub(super) forwarding: Forwarding,
    pub(super) unconfirmed: Unconfirmed,
    pub(super) watchers: Watchers,
    missing: std::sync::Mutex<Missing>,
    troubles: std::sync::Mutex<Vec<TroubledChild>>,
}

impl ClusterSupervisor {
    pub(crate) fn new(strategies: Strategies, storage: &Storage) -> Self {
        let (requests, incoming) = mpsc::channel(REQUESTS_MAX);
        Self {
            strategies,
            requests,
            incoming: Mutex::new(incoming),
            forwarding: Forwarding::new(),
            unconfirmed: Unconfirmed::new(storage),
            watchers: Watchers::default(),
            missing: std::sync::Mutex::default(),
            troubles: std::sync::Mutex::default(),
        }
    }

    pub(super) fn troubles(&self) -> MutexGuard<'_, Vec<TroubledChild>> {
        self.troubles.lock().ignore_poison()
    }

    pub(super) fn missing(&self) -> MutexGuard<'_, Missing> {
        self.missing.lock().ignore_poison()
    }
}

impl Component for ClusterSupervisor {
    fn name(&self) -> &'static str {
        "supervisor"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["directory"]
    }

    async fn start(&self, _node: &ComponentNode) -> Result<(), ComponentError> {
        Ok(self.unconfirmed.load().await?)
    }

    async fn run(&self, node: &ComponentNode) -> Result<(), ComponentError> {
        let (runtime, mut incoming) = (node.runtime(), self.incoming.lock().await);
        let supervising = Run::new(runtime).go_on(&mut incoming);
        join3(supervising, self.forwarding.run(runtime), self.unconfirmed.run(runtime)).await;
        Ok(())
    }
}

impl NodeRuntime {
    pub(super) fn supervisor(&self) -> &ClusterSupervisor {
        self.part::<ClusterSupervisor>()
    }

    /// True if the supervisor runs a child with this name, so that it has a process again in a moment.
    pub(crate) fn is_expected(&self, name: &ProcessName) -> bool {
        let key = RecordKey::new(CHILD, name.as_str());
        self.directory().agreement().look(|agreed| agreed.record(&key).is_some())
            || self.directory().names().first(&scope(), name).is_some()
    }
}
