//! The sandboxes as their node calls them.

use std::sync::Arc;

use arsenal_actors::instrument::ActorQuota;
use arsenal_core::{
    context::NodeParts,
    telemetry::{Exposition, Kind, MetricsSource},
};
use arsenal_directory::Scope;
use arsenal_membership::NodeFacts;
use arsenal_runtime::node::{Drained, Tool};
use async_trait::async_trait;
use futures_util::{StreamExt as _, stream};
use ractor::ActorCell;
use tokio::time::{Instant, timeout_at};

use super::{Sandboxes, delete};

/// The maximum number of sandboxes that end at the same time when a node leaves.
const ENDED_AT_ONCE: usize = 8;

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

    /// Ends the sandboxes that the voters do not know. The others go on: this node gets its share back when it returns.
    async fn leave(&self, parts: &Arc<NodeParts>, until: Instant, drained: &mut Drained) {
        let left = || until.saturating_duration_since(Instant::now());
        drained.sandboxes = self.count_own_sandboxes();
        let ending = stream::iter(self.records().ids()).for_each_concurrent(
            ENDED_AT_ONCE,
            |id| async move {
                if let Err(error) = delete(&parts.own_context(left()), &id).await {
                    tracing::warn!(sandbox = %id, %error, "could not end a sandbox of this node");
                }
            },
        );
        // The rest of the time is for processes that do not belong to a sandbox.
        if timeout_at(until - left() / 3, ending).await.is_err() {
            tracing::warn!("sandboxes of this node did not end in time");
        }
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
