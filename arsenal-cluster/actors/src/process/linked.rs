//! The functions of the process table that take or return the cells of the ractor that Arsenal itself links.

use arsenal_core::error::OperationError;
use ractor::ActorCell;

use super::{AnyActor, NamedProcess, ProcessAddress, ProcessTable};
use crate::library::{ancestors, descendants};

impl ProcessTable {
    /// Returns the actor of this node that an address refers to.
    ///
    /// A name given by Arsenal takes precedence over a name in ractor; both are valid on this node
    /// only.
    ///
    /// # Errors
    /// `gone` if the process ended and its end is remembered, with the reason; `not_found` if the
    /// node has restarted since, no process has the name, or nothing is known about the id.
    pub fn find(&self, address: &ProcessAddress) -> Result<ActorCell, OperationError> {
        linked_cell(self.locate(address)?).ok_or_else(foreign_version_error)
    }

    /// Returns the actor that an address refers to, if operations may change it.
    ///
    /// # Errors
    ///
    /// `not_found`, and `forbidden` if the process is protected.
    pub fn find_free(&self, address: &ProcessAddress) -> Result<ActorCell, OperationError> {
        linked_cell(self.locate_free(address)?).ok_or_else(foreign_version_error)
    }
}

impl NamedProcess {
    /// Describes an actor of this node.
    pub fn of(table: &ProcessTable, cell: &ActorCell) -> Self {
        table.named_process(cell)
    }
}

/// Returns the cells of those actors that run on the linked ractor.
#[doc(hidden)]
pub fn cells(actors: Vec<AnyActor>) -> Vec<ActorCell> {
    actors.into_iter().filter_map(linked_cell).collect()
}

/// Returns these actors and all below them, each once.
#[doc(hidden)]
pub fn below(roots: Vec<ActorCell>) -> Vec<ActorCell> {
    cells(descendants(roots.into_iter().map(AnyActor::Linked).collect()))
}

/// Returns the supervisor of an actor, the supervisor of that supervisor, and so on, each once.
#[doc(hidden)]
pub fn above(cell: &ActorCell) -> impl Iterator<Item = ActorCell> {
    ancestors(cell).filter_map(linked_cell)
}

/// Returns the cell of an actor; `None` if the actor runs on another version of ractor.
fn linked_cell(actor: AnyActor) -> Option<ActorCell> {
    match actor {
        AnyActor::Linked(cell) => Some(cell),
        AnyActor::Other(_) => None,
    }
}

/// Returns the error for an actor that has no cell of the linked ractor.
fn foreign_version_error() -> OperationError {
    OperationError::conflict("the actor does not run on the version of ractor that Arsenal uses")
}
