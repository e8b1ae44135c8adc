//! Shares that may be running and must not be forgotten. However an operation ends, even if it is
//! dropped at its deadline, its remaining shares are passed to the janitor.

use arsenal_core::name::NodeName;

use super::{Cleanups, SandboxId};

/// Passes its shares to the janitor on drop, and not earlier: if the janitor and the operation
/// ended a share at the same time, each would count only a part of its processes.
pub(super) struct Leftovers<'a> {
    cleanups: &'a Cleanups,
    sandbox: &'a SandboxId,
    shares: Vec<(NodeName, u64)>,
}

impl<'a> Leftovers<'a> {
    pub(super) fn new(cleanups: &'a Cleanups, sandbox: &'a SandboxId) -> Self {
        Self { cleanups, sandbox, shares: Vec::new() }
    }

    /// Adds a share that may be running on this generation of a node.
    pub(super) fn add(&mut self, node: NodeName, generation: u64) {
        self.shares.push((node, generation));
    }

    /// Removes the share on this node, because it has ended.
    pub(super) fn ended(&mut self, node: &NodeName) {
        self.shares.retain(|(other, _)| other != node);
    }

    /// Keeps all shares running.
    pub(super) fn keep(mut self) {
        self.shares.clear();
    }
}

impl Drop for Leftovers<'_> {
    fn drop(&mut self) {
        for (node, generation) in self.shares.drain(..) {
            self.cleanups.add(node, generation, self.sandbox.clone());
        }
    }
}
