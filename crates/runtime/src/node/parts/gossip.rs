//! Gossip as a component.

use std::{
    sync::{Arc, OnceLock},
    time::Duration,
};

use arsenal_core::{context::NodeParts, health::Health};
use arsenal_membership::Chitchat;
use arsenal_node::component::{Component, ComponentError};
use async_trait::async_trait;
use tokio::time::sleep;

use crate::node::ClusterNode;

/// chitchat's id of every cluster, named or not. It separates programs that share a network.
const CLUSTER: &str = "arsenal";

/// The interval at which a restart is checked for its end.
const LOOK_EVERY: Duration = Duration::from_millis(50);

/// The gossip of a node. It restarts itself after a failure, with a higher incarnation.
#[derive(Debug, Default)]
pub(crate) struct GossipPart(OnceLock<Chitchat>);

impl GossipPart {
    /// Returns the gossip; `None` before the node has started.
    pub(crate) fn get(&self) -> Option<&Chitchat> {
        self.0.get()
    }
}

#[async_trait]
impl Component for GossipPart {
    fn name(&self) -> &'static str {
        "gossip"
    }

    async fn start(&self, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        if let Some(gossip) = self.get() {
            // Stopped for a restart: it starts again by itself.
            while !gossip.is_running() {
                sleep(LOOK_EVERY).await;
            }
        } else {
            let node = ClusterNode::with(parts);
            let name = node.cluster_name.clone();
            let ticks = node.ticks().clone();
            self.0.get_or_init(|| Chitchat::start_with_ticks(&node.network, CLUSTER, name, ticks));
        }
        Ok(())
    }

    async fn stop(&self) {
        if let Some(gossip) = self.get() {
            gossip.restart();
        }
    }

    fn health(&self) -> Health {
        if self.get().is_some_and(Chitchat::is_running) {
            Health::ok()
        } else {
            Health::warning("gossip is being restarted")
        }
    }

    fn is_urgent(&self) -> bool {
        true
    }
}
