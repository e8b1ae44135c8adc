//! A node as a participant: joining a run, showing its status, and stopping it from any node.
//!
//! A *participant* injects the faults of a run on its node, and reads the checks. The *runner* directs the run, and
//! sends each participant a *lease*: the list of the faults that are to be active now, which expires unless it is
//! renewed.

use std::{collections::BTreeMap, sync::Arc};

use arsenal_core::{
    answer::{FanOut, columns},
    context::NodeContext,
    duration::milliseconds,
    error::OperationError,
    locks::IgnorePoison as _,
    name::NodeName,
};
use arsenal_node::findings::wording::caller;
use futures_util::FutureExt as _;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::{Experiments, Machines, operations::call_stop};
use crate::{
    lease::{Lease, Renewal, RenewalReply, RunDefinition},
    participant::{HeldLease, Participant},
    report::{ExperimentReplay, ExperimentStage, ExperimentSummary, ExperimentVerdict},
};

/// A run, as one of its nodes knows it.
#[derive(Eq, Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["node", "id", "runner", "faults", "lease_ms"]))]
pub struct RunningExperiment {
    /// The node that reports the run.
    pub node: NodeName,
    /// The id of the run.
    pub id: String,
    /// The name of the experiment.
    pub name: String,
    /// The node that directs the run.
    pub runner: NodeName,
    /// The active faults.
    pub faults: Vec<String>,
    /// The time after which the faults end by themselves if the runner is lost.
    pub lease_ms: u64,
}

impl Experiments {
    /// Takes a lease from the runner, joins its run if necessary, and returns the reply.
    ///
    /// If the node joins, its checks run with the rights of the caller of `context`.
    pub fn renew(self: &Arc<Self>, context: &NodeContext, renewal: Renewal) -> RenewalReply {
        let Renewal { lease, definition } = renewal;
        let mut participation = self.participation.lock().ignore_poison();

        if let Some(participant) = &participation.latest {
            let run_id = &participant.definition.run.id;
            participant.renew(lease.clone());
            // A participant whose lease has expired, as on a node that was frozen, is replaced below. A participant that
            // was stopped stays, so that the runner learns of the stop and cannot start the faults again.
            if *run_id == lease.run_id && (participant.is_active() || participant.was_told_of_end())
            {
                return participant.reply();
            }
            if participant.is_active() {
                let reason =
                    format!("Node {} already takes part in the run `{run_id}`.", self.node.name());
                return RenewalReply { end_reason: Some(reason), ..RenewalReply::default() };
            }
        }

        // The default reply says that the node does not know the run, so the next renewal brings the definition.
        let Some(definition) = definition else { return RenewalReply::default() };
        let processes = self.allows_faults().then(|| Arc::clone(&self.processes));
        let participant = Arc::new(Participant::new(*definition, lease, processes));
        participation.latest = Some(Arc::clone(&participant));

        // The set keeps the tasks of earlier runs until they are joined.
        while participation.tasks.try_join_next().is_some() {}
        let task = Arc::clone(self).participate(Arc::clone(&participant), context.clone());
        participation.tasks.spawn(task.boxed());
        participant.reply()
    }

    /// Runs a participant to its end. If its lease has expired, stores a report that says that the runner was lost.
    async fn participate(self: Arc<Self>, participant: Arc<Participant>, context: NodeContext) {
        let RunDefinition { run, seed, nodes, .. } = &participant.definition;
        // In a simulated run, the simulator breaks the links by itself.
        let links = if run.stage == ExperimentStage::Real { self.links() } else { None };
        participant.run(&context, links).await;

        let own_name = self.node.name();
        if let Some(runner) = &run.runner
            && runner != own_name
            && !participant.was_told_of_end()
        {
            // Readers prefer the runner's own report to this one, if the runner ever answers again.
            let mut replay = ExperimentReplay::empty(run.clone(), *seed, nodes.clone());
            let problem = format!(
                "Node {own_name} lost contact with the runner {runner}, and ended its faults."
            );
            replay.conclude(ExperimentVerdict::Aborted, problem);
            // A report that cannot be written stays in memory, and nobody waits for this task.
            drop(self.store_replay(replay).await);
        }
    }

    /// Returns the run that this node takes part in or leads.
    pub fn status(&self) -> Option<RunningExperiment> {
        let Some(participant) = self.active_participant() else {
            // During the setup and the cleanup, only the runner knows of the run.
            let run = self.led_run().as_ref()?.runner.summary();
            return self.status_without_faults(run);
        };
        let HeldLease { lease, expires_at } = participant.held_lease();
        let definition = &participant.definition;
        let faults = lease.faults.iter().filter_map(|leased| definition.faults.get(leased.index));

        let mut status = self.status_without_faults(definition.run.clone())?;
        status.faults = faults.map(ToString::to_string).collect();
        status.lease_ms = milliseconds(expires_at.saturating_duration_since(Instant::now()));
        Some(status)
    }

    /// Returns the status of a run without active faults, or `None` for a simulated run, whose runner is on no node.
    fn status_without_faults(&self, run: ExperimentSummary) -> Option<RunningExperiment> {
        Some(RunningExperiment {
            node: self.node.name().clone(),
            id: run.id,
            name: run.name,
            runner: run.runner?,
            faults: Vec::new(),
            lease_ms: 0,
        })
    }

    /// Stops the run of the cluster, and returns it. The list is empty if no node that answers knows of a run.
    pub async fn stop_all(
        context: &NodeContext,
    ) -> Result<FanOut<Vec<RunningExperiment>>, OperationError> {
        let FanOut { data, nodes, mut failures, mut failures_omitted } = call_stop(context).await?;
        // Each node reports the same run, because only one can run in a cluster.
        let stopped: Vec<RunningExperiment> = data.into_values().flatten().take(1).collect();
        if !stopped.is_empty() {
            // One node that knows the run is enough, because it tells all others. The nodes that did not answer are
            // probably those that the experiment has cut off.
            failures.clear();
            failures_omitted = None;
        }
        Ok(FanOut { data: stopped, nodes, failures, failures_omitted })
    }

    /// Stops the run that this node takes part in or leads, and returns it.
    pub(super) async fn stop(&self, context: &NodeContext) -> Option<RunningExperiment> {
        let running = self.status()?;
        let reason = format!("The run was stopped by {}.", caller(context.principal().name()));
        if let Some(led_run) = self.led_run().as_mut() {
            led_run.runner.end(ExperimentVerdict::Aborted, reason.clone());
        }
        if let Some(participant) = self.active_participant() {
            let last_lease =
                Lease { run_id: running.id.clone(), end_reason: Some(reason), ..Lease::default() };
            // The request to stop does not reach the other side of a cut, and the runner may be gone.
            for peer in &participant.definition.nodes_allowing_faults {
                self.signal(peer, &last_lease);
            }
            participant.renew(last_lease);
        }
        if let Some(machines) = context.service::<Arc<dyn Machines>>() {
            // The empty map ends all kills and freezes of nodes. If this fails, they still end when their lease
            // expires.
            drop(machines.hold(Some(BTreeMap::new())).await);
        }
        Some(RunningExperiment { lease_ms: 0, ..running })
    }

    fn active_participant(&self) -> Option<Arc<Participant>> {
        self.latest_participant().filter(|participant| participant.is_active())
    }
}
