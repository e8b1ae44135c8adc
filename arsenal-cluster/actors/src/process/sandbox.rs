//! The sandbox that a process belongs to: that of the nearest share above it.

use std::collections::BTreeMap;

use arsenal_core::process::SandboxId;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ActorHandle, ProcessTable, handle::lineage};

/// Maximum number of supervisor levels that are searched for a share.
const LEVELS_MAX: usize = 1000;

/// The sandbox that an actor belongs to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ProcessSandbox {
    /// The id of the sandbox.
    pub id: SandboxId,
    /// The name of the sandbox; absent if a node of an older release owns the sandbox.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// Sandboxes by the local number of their share's supervisor on this node.
pub(super) type SandboxShares = BTreeMap<u64, ProcessSandbox>;

impl ProcessTable {
    /// Marks a supervisor as the root of this node's share of a sandbox, unless the supervisor has already ended.
    #[doc(hidden)]
    pub fn set_sandbox(&self, supervisor: u64, sandbox: ProcessSandbox) {
        let mut started = self.table();
        if started.has(supervisor) {
            started.sandboxes.insert(supervisor, sandbox);
        }
    }

    /// Returns the sandbox that an actor of this node belongs to.
    #[doc(hidden)]
    pub fn sandbox(&self, cell: &dyn ActorHandle) -> Option<ProcessSandbox> {
        if self.table().sandboxes.is_empty() {
            return None;
        }
        // Actors may supervise each other in a cycle; the limit ends the search.
        lineage(cell)
            .take(LEVELS_MAX)
            .filter(|above| above.is_local())
            .find_map(|above| self.table().sandboxes.get(&above.pid).cloned())
    }
}
