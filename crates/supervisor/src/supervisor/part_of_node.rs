//! The traits through which a node calls the supervisor.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    context::NodeParts, error::OperationError, name::NodeName, process::ProcessName,
};
use arsenal_directory::agreement::RecordKey;
use arsenal_runtime::node::{
    Drained, Successor, Supervision, Tool, direct, entities_scope,
    handle::{EntityRefusal, EntityRoute},
};
use async_trait::async_trait;
use bytes::Bytes;
use futures_util::future::join;
use tokio::time::Instant;

use super::{
    CHILD, Supervisor,
    moving::{Circumstances, DirectAnswer, DirectRequest, TakeChild},
    scope,
    surroundings::is_about_to_leave,
};

#[async_trait]
impl Tool for Supervisor {
    /// Moves the children and entities of this node to other nodes, before any process ends.
    async fn leave(&self, parts: &Arc<NodeParts>, until: Instant, _drained: &mut Drained) {
        // The other half of the time is for the remaining tools and processes.
        let time = until.saturating_duration_since(Instant::now()) / 2;
        let (remaining, ()) = join(self.leave_children(time), self.entities.leave(time)).await;
        for name in remaining {
            tracing::warn!(%name, "a child of the cluster ends here: it fits no other node, or did not move");
            if let Some(row) = self
                .child(&name)
                .filter(|row| row.report.as_ref().is_some_and(|report| report.pid.is_some()))
            {
                self.lives.of(&name, &row.desired.blueprint).ends_with_node();
            }
        }
        self.lives.hand_over(parts).await;
    }

    fn close(&self) {
        self.entities.close();
    }
}

#[async_trait]
impl Supervision for Supervisor {
    fn leaving_with_strict_actors(&self) -> Option<Vec<NodeName>> {
        if !self.declared.has_strict() {
            return None;
        }
        let mut owners: Vec<NodeName> = self.node.directory().agreement().look(|agreed| {
            let sessions = agreed.sessions().iter();
            let owning =
                sessions.filter(|(session, _)| agreed.owned_by(**session).next().is_some());
            owning.map(|(_, owner)| owner.node.clone()).collect()
        });
        let members = self.node.members();
        owners.retain(|node| {
            members
                .others()
                .get(node)
                .is_some_and(|state| state.status.is_callable() && is_about_to_leave(state))
        });
        Some(owners)
    }

    fn is_expected(&self, name: &ProcessName) -> bool {
        let directory = self.node.directory();
        let key = RecordKey::new(CHILD, name.as_str());
        // A child that was accepted without the voters has a claim, but no record yet.
        directory.agreement().look(|agreed| agreed.record(&key).is_some())
            || directory.names().first(&scope(), name).is_some()
            || self.declared.has_child(name)
    }

    fn missing(&self, name: &ProcessName) -> Option<OperationError> {
        self.missing_child(name)
    }

    async fn until_started(&self, name: &ProcessName, time: Duration) {
        // An error means that the child was removed meanwhile, which also ends the wait.
        let _child = self.started_child(name, time).await;
    }

    async fn restart(
        &self,
        local: u64,
        patience: Duration,
    ) -> Result<Option<Successor>, OperationError> {
        let Some(name) = self.child_of_process(local) else { return Ok(None) };
        let previous_pid = self.node.processes().id(local);
        let previous_report = self.child(&name).and_then(|row| row.report);
        self.restart_own_child(&name).await?;
        let row = self.changed_child(&name, previous_report.as_ref(), patience).await?;
        let pid = row.report.and_then(|report| report.pid).filter(|pid| *pid != previous_pid);
        let pid = pid.ok_or_else(|| {
            let why = row.why_not_running.unwrap_or_else(|| String::from("it is still ending"));
            OperationError::conflict(format!("the child `{name}` has not restarted yet: {why}"))
        })?;
        Ok(Some(Successor { pid, name, blueprint: row.desired.blueprint }))
    }

    fn route_to_entity(&self, name: &ProcessName) -> Result<EntityRoute, EntityRefusal> {
        self.entities.route(name)
    }

    fn entity_lost_name(&self, name: &ProcessName) {
        self.entities.nudge(name);
    }

    async fn answer(&self, request: &[u8], time_left: Duration) -> Option<Bytes> {
        let (request, circumstances) = direct::decode_both::<_, Circumstances>(request)?;
        if let DirectRequest::TakeChild(TakeChild { from: Some(from), moves: Some(_), .. }) =
            &request
        {
            let is_leaving = circumstances.as_ref().is_some_and(|known| known.is_leaving);
            self.lives.note_move_from(from, is_leaving);
        }
        let is_entity = circumstances.is_some_and(|known| known.scope == *entities_scope());
        let answer = match request {
            DirectRequest::TakeChild(entity) if is_entity => {
                DirectAnswer::Taken(self.entities.take(entity, time_left).await)
            }
            DirectRequest::HasChild(name) if is_entity => {
                DirectAnswer::Has(self.entities.has(&name))
            }
            DirectRequest::TakeChild(child) => {
                DirectAnswer::Taken(self.take_child(child, time_left).await)
            }
            DirectRequest::HasChild(name) => DirectAnswer::Has(self.has_child(&name)),
        };
        Some(direct::encode(&answer))
    }
}
