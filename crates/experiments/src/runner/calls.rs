//! The calls that the runner has under way: sending the calls of the loads, timing calls out, and counting outcomes.

use std::time::Duration;

use arsenal_core::name::NodeName;
use arsenal_node::load::{is_skipped, is_too_heavy};

use super::{Runner, StageCommand, loads::Load};
use crate::{
    call::{CallOutcome, OperationCall},
    file::Span,
    report::CallCounts,
};

/// The time beyond the timeout of a call in which the node's own error may still arrive.
const GRACE_MS: u64 = 100;

/// The maximum number of slices of the load in a replay.
const SLICES_MAX: u64 = 600;

/// The length of the shortest slice.
const SLICE_MIN_MS: u64 = 250;

/// A call that has no outcome yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingCall {
    purpose: Purpose,
    sent_at: Duration,
    timeout_ms: u64,
}

/// The part of the experiment that a call belongs to.
#[derive(Clone, Copy, Debug)]
pub(super) enum Purpose {
    /// The current step of the setup or the cleanup.
    Step,
    /// A call of a load.
    Load {
        /// The index of the load.
        index: usize,
        /// The time at which the call was due, from the start of the load.
        due_ms: u64,
    },
}

impl Runner {
    /// Takes the outcome of a call. An outcome that arrives after the runner has timed the call out is ignored.
    pub(super) fn on_call_outcome(&mut self, call_id: u64, outcome: CallOutcome) {
        let Some(pending) = self.pending_calls.remove(&call_id) else { return };
        match pending.purpose {
            Purpose::Step => self.on_step_outcome(outcome),
            Purpose::Load { index, due_ms } => {
                self.count_in_slice(due_ms, &outcome);
                self.count_for_faults(due_ms, &outcome);
                if let Some(load) = self.loads.get_mut(index) {
                    load.record(outcome, self.now.saturating_sub(pending.sent_at));
                }
            }
        }
    }

    /// Counts the outcome of a call in the slice of time in which the call was due.
    fn count_in_slice(&mut self, due_ms: u64, outcome: &CallOutcome) {
        let index = usize::try_from(due_ms / self.slice_ms()).unwrap_or(0);
        if self.slices.len() <= index {
            self.slices.resize(index + 1, CallCounts::default());
        }
        if let Some(slice) = self.slices.get_mut(index) {
            slice.add(outcome);
        }
    }

    /// Counts the outcome of a call for each fault that was active at some time while the call was under way.
    fn count_for_faults(&mut self, due_ms: u64, outcome: &CallOutcome) {
        let now_ms = self.time_ms();
        for started in self.started_faults.values_mut() {
            if started.fault.start_ms() <= now_ms && due_ms < started.fault.end_ms() {
                started.calls.add(outcome);
            }
        }
    }

    /// Returns the length of the slices of time by which a replay shows the load.
    pub(super) fn slice_ms(&self) -> u64 {
        self.plan.experiment.duration.millis().div_ceil(SLICES_MAX).max(SLICE_MIN_MS)
    }

    /// Gives each overdue call the outcome `unknown`. The runner has to do that, because a frozen node does not even
    /// report its own timeout.
    pub(super) fn time_out_calls(&mut self) {
        let mut overdue = Vec::new();
        for (call_id, call) in &self.pending_calls {
            let deadline = call.sent_at + Duration::from_millis(call.timeout_ms + GRACE_MS);
            if deadline <= self.now {
                overdue.push((*call_id, Span::from_millis(call.timeout_ms)));
            }
        }
        for (call_id, timeout) in overdue {
            let outcome = CallOutcome::Unknown(format!("no answer within {timeout}"));
            self.on_call_outcome(call_id, outcome);
        }
    }

    /// Sends the calls of all loads that have become due. A call that cannot be sent is counted as skipped.
    pub(super) fn send_load(&mut self) {
        if self.has_verdict() {
            return;
        }
        let now_ms = self.time_ms();
        let last_due_ms = now_ms.min(self.plan.experiment.duration.millis() - 1);
        let mut pending_weight = self.pending_weight();

        for index in 0..self.loads.len() {
            while let Some(due) =
                self.loads.get_mut(index).and_then(|load| load.next_due(last_due_ms))
            {
                let lateness = Duration::from_millis(now_ms - due.due_ms);
                // A load that falls behind, or whose calls pile up, must not exhaust the node that it measures.
                let is_overloaded =
                    is_skipped(lateness, self.pending_calls.len()) || is_too_heavy(pending_weight);
                let node = if is_overloaded { None } else { self.route(index, due.node_choice) };

                let Some(load) = self.loads.get_mut(index) else { break };
                let Some(node) = node else {
                    load.report.skipped += 1;
                    continue;
                };
                pending_weight = pending_weight.saturating_add(load.weight());
                self.send_call(node, due.call, Purpose::Load { index, due_ms: due.due_ms });
            }
        }
    }

    /// Chooses the node for a call of a load, as a load balancer would: a random node, or else the next usable node.
    fn route(&self, load_index: usize, node_choice: u64) -> Option<usize> {
        let via = &self.loads.get(load_index)?.definition.via;
        let nodes = &self.plan.stage.nodes;
        let is_usable = |node: usize, name: &NodeName| {
            // A real runner cannot reach the other side of a cut. A simulated runner reaches each node that runs.
            let sender = self.plan.runner.unwrap_or(node);
            (via.is_empty() || via.contains(name)) && self.damage.connects(sender, node)
        };

        let first = usize::try_from(node_choice % nodes.len() as u64).unwrap_or(0);
        let mut in_turn = nodes.iter().enumerate().cycle().skip(first).take(nodes.len());
        let (node, _) = in_turn.find(|(node, name)| is_usable(*node, name))?;
        Some(node)
    }

    /// Returns the bytes of memory that the arguments of all unanswered calls of loads take on the nodes, once parsed.
    fn pending_weight(&self) -> usize {
        self.loads.iter().map(Load::pending_weight).fold(0, usize::saturating_add)
    }

    /// Tells the stage to make a call on a node, and remembers the call until its outcome arrives.
    pub(super) fn send_call(&mut self, node: usize, call: OperationCall, purpose: Purpose) {
        self.last_call_id += 1;
        let call_id = self.last_call_id;
        let pending = PendingCall { purpose, sent_at: self.now, timeout_ms: call.timeout_ms };
        self.pending_calls.insert(call_id, pending);
        self.commands.push(StageCommand::Call { call_id, node, call });
    }
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use arsenal_core::lean::from_json;
    use serde_json::{Value, json};

    use super::*;
    use crate::plan::{Plan, Stage};

    /// Returns the ids of the calls that are sent at this time of the load.
    fn sent_at(runner: &mut Runner, time_ms: u64) -> Vec<u64> {
        runner.now = Duration::from_millis(time_ms);
        runner.send_load();
        let id_of = |command| match command {
            StageCommand::Call { call_id, .. } => Some(call_id),
            StageCommand::Renew { .. } => None,
        };
        runner.commands.drain(..).filter_map(id_of).collect()
    }

    /// Returns a runner whose loads have begun, with 100 calls per second for each of the arguments.
    fn runner_with_loads(arguments: &[Value]) -> Runner {
        let load_of = |(index, arguments): (usize, &Value)| {
            let name = format!("load-{index}");
            json!({ "name": name, "call": "any.call", "rate": 100, "arguments": arguments })
        };
        let loads: Vec<Value> = arguments.iter().enumerate().map(load_of).collect();
        let experiment = from_json(&json!({ "name": "test", "load": loads }).to_string()).unwrap();
        let plan = Plan::new(experiment, Stage::simulated(vec!["a".parse().unwrap()])).unwrap();
        let mut runner = Runner::new(plan, String::from("run"), String::new());
        runner.load_started_at = Some(Duration::ZERO);
        runner
    }

    #[test]
    fn the_greatest_weight_does_not_overflow() {
        // serde_json would parse what stands behind this key, so the word has the greatest weight.
        let heaviest = json!({ "text": "$serde_json::private::RawValue" });
        let mut runner = runner_with_loads(&[json!({ "a": 0 }), heaviest]);

        assert_eq!(sent_at(&mut runner, 99).len(), 11);
        assert_matches!(sent_at(&mut runner, 199)[..], []);
    }

    #[test]
    fn heavy_calls_are_left_out_until_earlier_ones_have_ended() {
        // About 7 MiB as values.
        let arguments = json!({ "items": vec![json!({ "a": 0 }); 10_000] });
        let mut runner = runner_with_loads(&[arguments]);

        let call_ids = sent_at(&mut runner, 199);
        assert_eq!(call_ids.len(), 10);
        assert_eq!(runner.loads[0].report.skipped, 10);
        runner.on_call_outcome(call_ids[0], CallOutcome::Acknowledged);
        runner.on_call_outcome(call_ids[1], CallOutcome::Unknown(String::from("no answer")));
        runner.on_call_outcome(call_ids[2], CallOutcome::Rejected(String::from("refused")));
        assert_eq!(sent_at(&mut runner, 399).len(), 3);
    }
}
