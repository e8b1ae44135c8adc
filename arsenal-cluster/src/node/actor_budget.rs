//! The number of actors that may be started through a node.

use std::sync::Arc;

use ractor::ActorCell;

use super::{NodeBuilder, NodeRuntime};
use crate::{health::MemoryLimits, instrument::ActorQuota};

/// The memory that the default budget of a node allows for each actor. An idle one takes about 12 KiB; the rest is for
/// states, messages and the node itself.
pub const ACTOR_BYTES: usize = 32 << 10;

/// The default budget if the memory is not known, and that of a simulated node, which must not depend on the machine.
const ACTORS_DEFAULT: usize = 100_000;

impl NodeBuilder {
    /// Returns the quota of the node.
    pub(super) fn actor_quota(&self, is_simulated: bool) -> ActorQuota {
        let by_memory = || {
            let limits = if is_simulated { None } else { MemoryLimits::read() }?;
            // The user of a sandbox has chosen the memory of its process, whose end harms no node.
            let bytes = if self.sandbox.is_some() { limits.machine } else { limits.process };
            Some(usize::try_from(bytes).unwrap_or(usize::MAX) / ACTOR_BYTES)
        };
        let most = self.actors_max.or_else(by_memory).unwrap_or(ACTORS_DEFAULT);
        ActorQuota::new(
            most,
            format!("the node has reached its maximum of {most} actors (--max-actors)"),
        )
    }
}

impl NodeRuntime {
    /// Returns the quota of a process that starts below a supervisor: that of its sandbox, or else of the node.
    pub(super) fn quota_below(&self, supervisor: &ActorCell) -> Arc<ActorQuota> {
        let sandbox = self.processes.sandbox(supervisor);
        let of_sandbox = sandbox.and_then(|sandbox| self.shares().quota(&sandbox.id));
        of_sandbox.unwrap_or_else(|| Arc::clone(&self.actor_quota))
    }
}
