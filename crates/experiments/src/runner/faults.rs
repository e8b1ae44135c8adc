//! Starts and ends the faults of the plan at their times, and chooses the nodes whose actors get a fault.

use std::collections::BTreeMap;

use arsenal_core::{lean::CollectInserting as _, name::NodeName};
use arsenal_node::outage::Outage;

use super::{Runner, Verdict};
use crate::{file::ExperimentFault, plan::Damage, report::CallCounts, rng::SeededRng};

/// A number of actors or links for each of some nodes, by the index of the node.
type CountsByNode = BTreeMap<usize, usize>;

/// A fault that has started. It may have ended since.
#[derive(Debug)]
pub(super) struct StartedFault {
    pub(super) fault: ExperimentFault,
    /// The nodes that the fault is aimed at, each with the number of its actors that are to get the fault.
    pub(super) targets: CountsByNode,
    /// The nodes that have confirmed the fault, each with the number of its affected actors, or 1 for its links.
    pub(super) effects: CountsByNode,
    /// The outcomes of the calls that were under way during the fault.
    pub(super) calls: CallCounts,
}

impl Runner {
    /// Returns the faults that are active now.
    pub(super) fn active(&self) -> impl Iterator<Item = &ExperimentFault> {
        self.active_faults.iter().filter_map(|index| self.plan.faults.get(*index))
    }

    /// Starts and ends the faults whose time has come. If a fault cannot start safely, the run is aborted.
    pub(super) fn update_faults(&mut self) {
        let due_faults = self.due_faults();
        if due_faults == self.active_faults {
            return;
        }
        self.active_faults.clone_from(&due_faults);
        self.damage = Damage::of(self.active(), &self.plan.stage.nodes);
        // The nodes learn of the change at once, not with the next regular lease (their list of the active faults).
        self.next_renewal_at = self.now;

        for index in due_faults {
            if !self.started_faults.contains_key(&index)
                && let Err(problem) = self.start_fault(index)
            {
                self.end(Verdict::Aborted, problem);
                return;
            }
        }
    }

    /// Returns the indexes of the faults that are to be active now.
    fn due_faults(&self) -> Vec<usize> {
        let now_ms = self.time_ms();
        let mut due_faults = Vec::new();
        for (index, fault) in self.plan.faults.iter().enumerate() {
            // A fault that is shorter than the time between two calls of `advance` must not be missed. It lasts until
            // the next call.
            let is_overdue =
                fault.start_ms() <= now_ms && !self.started_faults.contains_key(&index);
            if fault.is_active_at(now_ms) || is_overdue {
                due_faults.push(index);
            }
        }
        due_faults
    }

    /// Chooses the targets of a fault and records its start. The error is the problem with which the run ends.
    fn start_fault(&mut self, index: usize) -> Result<(), String> {
        let Some(fault) = self.plan.faults.get(index).cloned() else { return Ok(()) };
        let problem = |reason: String| format!("The fault `{}` {reason}.", fault.with_times());
        self.check_limits_with_down_nodes().map_err(problem)?;
        let targets = self.choose_targets(&fault).map_err(problem)?;

        self.expect_actors_back(&fault);
        let started = StartedFault {
            fault,
            targets,
            effects: CountsByNode::new(),
            calls: CallCounts::default(),
        };
        self.started_faults.insert(index, started);
        Ok(())
    }

    /// Checks the limits on nodes again. The plan knew only its own faults, but a node may also have died by itself,
    /// or may not have come back from an earlier fault.
    fn check_limits_with_down_nodes(&self) -> Result<(), String> {
        if self.down_nodes.is_empty() {
            return Ok(());
        }
        let mut damage = self.damage.clone();
        for node in &self.down_nodes {
            damage.outages.insert(*node, Outage::Killed);
        }
        self.plan.check_node_limits(&damage).map_err(|reason| {
            let down_nodes = self.plan.stage.names_of(self.down_nodes.iter().copied());
            format!("was not injected: with {} down, it {reason}", NodeName::listed(&down_nodes))
        })
    }

    /// Returns the nodes that a fault is aimed at, with the number of actors on each.
    ///
    /// The runner only divides the `count` of a fault among the nodes. Each node then chooses its own actors.
    fn choose_targets(&self, fault: &ExperimentFault) -> Result<CountsByNode, String> {
        let named_nodes = self.plan.stage.indexes_of(fault.named_nodes());
        let Some(pattern) = &fault.actors else {
            // A fault of nodes or links is aimed at the nodes that it names, and at none of their actors.
            return Ok(named_nodes.into_iter().map(|node| (node, 0)).collect_inserting());
        };
        let all_nodes = 0..self.peers.len();
        self.plan.check_actor_limit(fault, self.actors_on_all_nodes(pattern))?;

        let is_eligible = |node: &usize| {
            let is_meant = named_nodes.is_empty() || named_nodes.contains(node);
            is_meant && !self.damage.outages.contains_key(node)
        };
        let mut candidates: Vec<usize> = all_nodes.filter(is_eligible).collect();
        let mut rng = SeededRng::new(self.plan.experiment.seed, &fault.with_times());
        let mut targets = CountsByNode::new();
        for _ in 0..fault.actor_count() {
            candidates.retain(|node| {
                let chosen = targets.get(node).copied().unwrap_or_default();
                chosen < self.actor_count(*node, pattern)
            });
            let Some(node) = rng.choose(&candidates) else { break };
            *targets.entry(*node).or_default() += 1;
        }
        Ok(targets)
    }

    /// Returns the number of actors that match a pattern, as the nodes have last reported it.
    pub(super) fn actors_on_all_nodes(&self, pattern: &str) -> usize {
        (0..self.peers.len()).map(|node| self.actor_count(node, pattern)).sum()
    }

    /// Returns the number of actors that match a pattern on a node, as the node has last reported it.
    fn actor_count(&self, node: usize, pattern: &str) -> usize {
        let counts = self.peers.get(node).and_then(|peer| peer.actor_counts.as_ref());
        counts.and_then(|counts| counts.get(pattern)).copied().unwrap_or_default()
    }
}
