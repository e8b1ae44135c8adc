//! The blueprint and arguments that each process was started from, and the processes that are being
//! replaced.

use std::{collections::BTreeMap, sync::Arc};

use arsenal_core::error::OperationError;
use bytes::Bytes;

use super::ProcessTable;

/// The blueprint and arguments that an actor was started from.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub struct ChildSpec {
    /// The blueprint.
    #[cfg(feature = "ractor")]
    pub blueprint: &'static crate::blueprint::BlueprintSpec,
    /// The arguments, as one JSON object.
    pub arguments: Bytes,
}

/// The child specs of processes, by local process number.
#[derive(Debug, Default)]
pub(super) struct ChildSpecs(BTreeMap<u64, Kept>);

#[derive(Debug)]
struct Kept {
    recipe: ChildSpec,
    /// True while the process is being ended to start another one from its child spec.
    is_claimed: bool,
}

/// The exclusive right to replace a process, with the child spec of its replacement. Released on
/// drop.
#[derive(Debug)]
#[doc(hidden)]
pub struct Claim {
    table: Arc<ProcessTable>,
    local: u64,
    /// The child spec of the replacement.
    pub recipe: ChildSpec,
}

impl Drop for Claim {
    fn drop(&mut self) {
        if let Some(kept) = self.table.table().recipes.0.get_mut(&self.local) {
            kept.is_claimed = false;
        }
    }
}

impl ChildSpecs {
    pub(super) fn keep(&mut self, local: u64, recipe: ChildSpec) {
        self.0.insert(local, Kept { recipe, is_claimed: false });
    }

    pub(super) fn forget(&mut self, local: u64) {
        self.0.remove(&local);
    }

    fn claim(&mut self, local: u64) -> Result<ChildSpec, OperationError> {
        let kept = self.0.get_mut(&local).ok_or_else(not_from_blueprint)?;
        if std::mem::replace(&mut kept.is_claimed, true) {
            return Err(is_replaced());
        }
        Ok(kept.recipe.clone())
    }
}

impl ProcessTable {
    /// Returns the child spec of a process.
    #[doc(hidden)]
    pub fn recipe(&self, local: u64) -> Option<ChildSpec> {
        self.table().recipes.0.get(&local).map(|kept| kept.recipe.clone())
    }

    /// Claims the exclusive right to replace a process.
    ///
    /// # Errors
    ///
    /// `conflict` if the process was not started from a blueprint, or is already being replaced.
    #[doc(hidden)]
    pub fn claim_recipe(self: &Arc<Self>, local: u64) -> Result<Claim, OperationError> {
        let recipe = self.table().recipes.claim(local)?;
        Ok(Claim { table: Arc::clone(self), local, recipe })
    }

    /// Checks that a process is not being replaced.
    ///
    /// # Errors
    ///
    /// `conflict` if the process is being replaced: its replacement would not know of a request
    /// made now.
    #[doc(hidden)]
    pub fn refuse_claimed(&self, local: u64) -> Result<(), OperationError> {
        let is_claimed = self.table().recipes.0.get(&local).is_some_and(|kept| kept.is_claimed);
        if is_claimed { Err(is_replaced()) } else { Ok(()) }
    }
}

fn not_from_blueprint() -> OperationError {
    let detail = "the actor was not started from a blueprint, so only its own supervisor can start \
        it again";
    OperationError::conflict(detail).suggest(
        "stop it with `process.stop`; a supervisor that restarts its children then replaces it",
    )
}

fn is_replaced() -> OperationError {
    OperationError::conflict("the actor is already being restarted")
}
