//! The traits through which a node calls the sandbox tool.

use std::{sync::Arc, time::Duration};

use arsenal_actors::instrument::ActorQuota;
use arsenal_core::{
    context::NodeParts,
    telemetry::{Exposition, Kind, MetricsSource},
};
use arsenal_directory::Scope;
use arsenal_membership::NodeFacts;
use arsenal_runtime::node::{Drained, Tool};
use async_trait::async_trait;
use ractor::ActorCell;
use tokio::time::{Instant, timeout};

use super::Sandboxes;

#[async_trait]
impl Tool for Sandboxes {
    fn publish(&self, facts: &mut NodeFacts) {
        facts.failed_in = self.failed_in_sandboxes();
    }

    fn quota_below(&self, supervisor: &ActorCell) -> Option<Arc<ActorQuota>> {
        self.shares().quota(&self.node.processes().sandbox(supervisor)?.id)
    }

    fn scope_here(&self) -> Option<Scope> {
        self.scope_of_running_code()
    }

    fn scope_prefix(&self) -> Option<&'static str> {
        Some(super::inside::SCOPE_PREFIX)
    }

    /// Removes the records of sandboxes whose creation has failed, which only this node knows
    /// about. All other sandboxes continue, and this node gets its shares back when it returns.
    async fn leave(&self, parts: &Arc<NodeParts>, until: Instant, drained: &mut Drained) {
        drained.sandboxes = self.count_own_sandboxes();
        let Ok(sandboxes) = Self::of(&parts.own_context(Duration::ZERO)).cloned() else { return };
        // The rest of the time is for the processes of the node.
        let time = until.saturating_duration_since(Instant::now()) / 3;
        let _in_time = timeout(time, sandboxes.forget_withdrawn()).await;
    }

    fn close(&self) {
        self.shares().close();
    }
}

impl MetricsSource for Sandboxes {
    fn write(&self, text: &mut Exposition) {
        let help = "Sandboxes that this node owns.";
        text.family("arsenal_sandboxes", Kind::Gauge, help).sample(&[], self.count_own_sandboxes());
    }
}
