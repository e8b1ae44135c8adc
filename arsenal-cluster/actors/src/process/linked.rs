//! The table for the ractor that Arsenal itself links.

use arsenal_core::{clock::WallClock, error::OperationError, name::NodeName};
use ractor::{ActorCell, ActorId, ActorStatus, pg, registry};

use super::{
    ActorHandle, ActorKey, ActorSource, AnyActor, GroupPlace, NamedProcess, ProcessAddress,
    ProcessStatus, ProcessTable,
    handle::{ancestors, descendants},
};

impl ProcessTable {
    /// Creates the table for one start of a node.
    ///
    /// If the OS process is shared with other nodes, the processes of the node are those below its
    /// root. If not, they are all actors except those of simulated nodes.
    pub fn new(node: NodeName, generation: u64, is_shared: bool, clock: WallClock) -> Self {
        Self::with_source(Box::new(Registries), node, generation, is_shared, clock)
    }

    /// Returns the actor of this node that an address refers to.
    ///
    /// A name given by Arsenal takes precedence over a name in ractor; both are valid on this node
    /// only.
    ///
    /// # Errors
    /// `gone` if the process ended and its end is remembered, with the reason; `not_found` if the
    /// node has restarted since, no process has the name, or nothing is known about the id.
    pub fn find(&self, address: &ProcessAddress) -> Result<ActorCell, OperationError> {
        linked(self.locate(address)?).ok_or_else(of_other_library)
    }

    /// Returns the actor that an address refers to, if operations may change it.
    ///
    /// # Errors
    ///
    /// `not_found`, and `forbidden` if the process is protected.
    pub fn find_free(&self, address: &ProcessAddress) -> Result<ActorCell, OperationError> {
        linked(self.locate_free(address)?).ok_or_else(of_other_library)
    }
}

impl NamedProcess {
    /// Describes an actor of this node.
    pub fn of(table: &ProcessTable, cell: &ActorCell) -> Self {
        table.named_process(cell)
    }
}

/// Returns these actors and all below them, each once.
#[doc(hidden)]
pub fn below(roots: Vec<ActorCell>) -> Vec<ActorCell> {
    descendants(any(roots)).into_iter().filter_map(linked).collect()
}

/// Returns the supervisor of an actor, the supervisor of that supervisor, and so on, each once.
#[doc(hidden)]
pub fn above(cell: &ActorCell) -> impl Iterator<Item = ActorCell> {
    ancestors(cell).filter_map(linked)
}

fn linked(actor: AnyActor) -> Option<ActorCell> {
    match actor {
        AnyActor::Linked(cell) => Some(cell),
        AnyActor::Other(_) => None,
    }
}

fn of_other_library() -> OperationError {
    OperationError::conflict("it does not run on the version of ractor that Arsenal uses")
}

fn any(cells: Vec<ActorCell>) -> Vec<AnyActor> {
    cells.into_iter().map(AnyActor::Linked).collect()
}

impl From<ActorCell> for AnyActor {
    fn from(cell: ActorCell) -> Self {
        Self::Linked(cell)
    }
}

impl ActorHandle for ActorCell {
    fn key(&self) -> ActorKey {
        match self.get_id() {
            ActorId::Local(pid) => ActorKey { session: None, pid },
            ActorId::Remote { node_id, pid } => ActorKey { session: Some(node_id), pid },
        }
    }

    fn name(&self) -> Option<String> {
        self.get_name()
    }

    fn status(&self) -> ProcessStatus {
        self.get_status().into()
    }

    fn supervisor(&self) -> Option<AnyActor> {
        self.try_get_supervisor().map(AnyActor::Linked)
    }

    fn children(&self) -> Vec<AnyActor> {
        any(self.get_children())
    }
}

/// The registries of ractor, which are global to the OS process.
#[derive(Debug)]
struct Registries;

impl ActorSource for Registries {
    fn all(&self) -> Vec<AnyActor> {
        any(registry::get_all_pids())
    }

    fn get(&self, local: u64) -> Option<AnyActor> {
        registry::where_is_pid(ActorId::Local(local)).map(AnyActor::Linked)
    }

    fn named(&self, name: &str) -> Option<AnyActor> {
        registry::where_is(name).map(AnyActor::Linked)
    }

    fn names(&self) -> Vec<String> {
        registry::registered()
    }

    fn groups(&self) -> Vec<GroupPlace> {
        let keys = pg::which_scopes_and_groups().into_iter();
        keys.map(|key| GroupPlace { scope: key.get_scope(), name: key.get_group() }).collect()
    }

    fn members(&self, group: &GroupPlace) -> Vec<AnyActor> {
        any(pg::get_scoped_local_members(&group.scope, &group.name))
    }
}

impl From<ActorStatus> for ProcessStatus {
    fn from(status: ActorStatus) -> Self {
        match status {
            ActorStatus::Unstarted => Self::Unstarted,
            ActorStatus::Starting => Self::Starting,
            ActorStatus::Running => Self::Running,
            ActorStatus::Upgrading => Self::Upgrading,
            ActorStatus::Draining => Self::Draining,
            ActorStatus::Stopping => Self::Stopping,
            ActorStatus::Stopped => Self::Stopped,
        }
    }
}
