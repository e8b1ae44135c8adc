//! The nodes on which an experiment runs, and the faults that can be injected into them. Pure.

use std::collections::BTreeSet;

use arsenal_core::{lean::CollectInserting as _, name::NodeName};

use super::Damage;
use crate::file::{ExperimentFault, TargetKind, json_name};

/// The nodes of a run. Plans, leases and the runner identify a node by its index in `nodes`.
#[derive(Clone, Debug)]
pub struct Stage {
    /// The names of the nodes.
    pub nodes: Vec<NodeName>,
    /// The nodes that vote. A program without a cluster has none.
    pub(crate) voters: BTreeSet<usize>,
    /// The restrictions of real nodes, or `None` in the simulator.
    pub(crate) real: Option<RealNodes>,
}

/// The facts about real nodes that restrict the faults and the choice of the runner, the node that directs the run.
#[derive(Clone, Debug)]
pub(crate) struct RealNodes {
    /// The node that received the request.
    pub(crate) receiver: usize,
    /// The nodes that were started with `--allow-faults`.
    pub(crate) allowing_faults: BTreeSet<usize>,
    /// The nodes whose processes can be killed and frozen, because `arsenal dev` has started them.
    pub(crate) controlled: BTreeSet<usize>,
}

impl Stage {
    /// Returns a stage of simulated nodes, which all vote and can have every kind of fault.
    pub fn simulated(nodes: Vec<NodeName>) -> Self {
        Self { voters: (0..nodes.len()).collect_inserting(), nodes, real: None }
    }

    /// Returns the index of a node, or `None` if the node is no part of the run.
    pub(crate) fn index_of(&self, name: &NodeName) -> Option<usize> {
        self.nodes.iter().position(|node| node == name)
    }

    /// Returns the indexes of the named nodes that are part of the run.
    pub(crate) fn indexes_of<'a, I>(&self, names: I) -> BTreeSet<usize>
    where
        I: IntoIterator<Item = &'a NodeName>,
    {
        names.into_iter().filter_map(|name| self.index_of(name)).collect_inserting()
    }

    /// Returns the names of the nodes with these indexes.
    pub(crate) fn names_of(&self, indexes: impl IntoIterator<Item = usize>) -> Vec<NodeName> {
        indexes.into_iter().filter_map(|index| self.nodes.get(index).cloned()).collect()
    }

    /// Returns the real nodes that were started with `--allow-faults`.
    pub(crate) fn nodes_allowing_faults(&self) -> Vec<NodeName> {
        match &self.real {
            Some(real) => self.names_of(real.allowing_faults.iter().copied()),
            None => Vec::new(),
        }
    }

    /// Returns true if so many voters are a majority. Without voters, there is no majority to lose.
    pub(super) fn is_majority(&self, voter_count: usize) -> bool {
        self.voters.is_empty() || 2 * voter_count > self.voters.len()
    }

    /// Returns true if a fault has to kill or freeze a real process that `arsenal dev` does not control.
    pub(super) fn lacks_process_control(&self, fault: &ExperimentFault) -> bool {
        let Some(real) = &self.real else { return false };
        let node = fault.node.as_ref().and_then(|name| self.index_of(name));
        fault.kind.is_outage() && node.is_some_and(|node| !real.controlled.contains(&node))
    }

    /// Checks that a fault can be injected into these nodes. The error says why it cannot.
    pub(super) fn check_can_inject(&self, fault: &ExperimentFault) -> Result<(), String> {
        let kind = json_name(fault.kind);
        let damage = Damage::of([fault], &self.nodes);
        // A partition with all nodes on one side, or the isolation of the only node, would break nothing.
        if fault.kind.target() != TargetKind::Actors && damage == Damage::default() {
            return Err(format!("`{kind}` needs a node on the other side"));
        }

        let Some(real) = &self.real else { return Ok(()) };
        if fault.kind.needs_simulator() {
            return Err(format!(
                "only the simulator has `{kind}`: use `arsenal experiment search`"
            ));
        }
        if self.lacks_process_control(fault) {
            return Err(format!(
                "`{kind}` needs a node that `arsenal dev` has started; use `isolate`, or set `limits.may_isolate_instead`"
            ));
        }
        // Each end of a link injects its own half of the fault, so both ends have to allow faults.
        let mut involved = damage.link_ends();
        involved.extend(self.indexes_of(fault.named_nodes()));
        let refusing = self.names_of(involved.difference(&real.allowing_faults).copied());
        if !refusing.is_empty() {
            let refusing = NodeName::listed(&refusing);
            return Err(format!("`{kind}` needs --allow-faults on {refusing}"));
        }
        Ok(())
    }
}
