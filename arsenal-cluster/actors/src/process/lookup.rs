//! Finds the process of this node that an address refers to.

use std::{fmt, sync::Arc, time::Duration};

use arsenal_core::{
    error::{Code, OperationError},
    name::NodeName,
};

use super::{
    ActorHandle, ActorKey, AnyActor, NamedProcess, ProcessAddress, ProcessId, ProcessName,
    ProcessStatus, ProcessTable, handle::ancestors,
};
use crate::recording::{End, Ended, Record, clock, records};

impl ProcessTable {
    /// Returns the actor that an address refers to, unless it is protected.
    pub(crate) fn locate_free(&self, address: &ProcessAddress) -> Result<AnyActor, OperationError> {
        let cell = self.locate(address)?;
        if self.is_protected(&*cell) {
            let id = self.id(cell.key().pid);
            let detail = format!("actor `{id}` is protected: the node or its program needs it");
            return Err(OperationError::forbidden(detail));
        }
        Ok(cell)
    }

    /// Returns the actor of this node that an address refers to.
    pub(crate) fn locate(&self, address: &ProcessAddress) -> Result<AnyActor, OperationError> {
        match address {
            ProcessAddress::Id(id) => self.by_id(id),
            ProcessAddress::NameOn(name, node) if *node != self.node => Err(elsewhere(name, node)),
            ProcessAddress::Name(name) | ProcessAddress::NameOn(name, _) => {
                self.named(name).into_iter().next().ok_or_else(|| self.nothing_named(name))
            }
        }
    }

    /// Returns the id of the process of this node that an address refers to, and collects nothing
    /// else about it.
    ///
    /// # Errors
    /// `gone` if the process ended and its end is remembered; otherwise `not_found`.
    pub fn identify(&self, address: &ProcessAddress) -> Result<ProcessId, OperationError> {
        Ok(self.id(self.locate(address)?.key().pid))
    }

    /// Returns all processes of this node with this name: at most one that Arsenal named so,
    /// followed by at most one that is registered so in ractor.
    pub fn find_named(&self, name: &ProcessName) -> Vec<NamedProcess> {
        self.named(name).iter().map(|cell| self.named_process(&**cell)).collect()
    }

    fn named(&self, name: &ProcessName) -> Vec<AnyActor> {
        let own = self.names().find(name).or_else(|| self.further_names.local(name));
        let own = own.and_then(|local| self.actor(local));
        let ractors = self.source.named(name.as_str()).filter(|cell| self.has(&**cell));
        let is_other = |cell: &AnyActor| own.as_ref().map(|own| own.key()) != Some(cell.key());
        let ractors = ractors.filter(is_other);
        own.into_iter().chain(ractors).collect()
    }

    fn by_id(&self, id: &ProcessId) -> Result<AnyActor, OperationError> {
        let not_found = |why: String| OperationError::not_found(format!("no actor `{id}`: {why}"));
        if id.node != self.node {
            return Err(not_found(format!("this is node `{}`", self.node)));
        }
        if id.generation < self.generation {
            return Err(not_found(format!("node `{}` has restarted since", self.node)));
        }
        if id.generation > self.generation {
            return Err(not_found(format!(
                "node `{}` has not reached the generation in that id",
                self.node
            )));
        }
        self.actor(id.local).ok_or_else(|| match self.history().end_of(id.local) {
            Some(ended) => gone(id, &ended),
            None => not_found(String::from("it has ended, or never existed")),
        })
    }

    /// Returns an actor of this node.
    fn actor(&self, local: u64) -> Option<AnyActor> {
        self.source.get(local).filter(|cell| self.has(&**cell))
    }

    /// True if an actor of this OS process belongs to this node.
    pub(super) fn has(&self, cell: &dyn ActorHandle) -> bool {
        self.is_own(cell, |cell| {
            let mut ids = vec![cell.key()];
            ids.extend(ancestors(cell).map(|above| above.key()));
            let is_above = |id: ActorKey| ids.contains(&id);
            if self.is_shared {
                self.root.get().is_some_and(|root| is_above(root.key()))
            } else {
                !self.elsewhere.any_root(is_above)
            }
        })
    }

    /// True if an actor belongs to this node. The record of an instrumented actor names its node;
    /// for other actors, `by_place` decides by their place in the supervision tree.
    pub(super) fn is_own(
        &self,
        cell: &dyn ActorHandle,
        by_place: impl FnOnce(&dyn ActorHandle) -> bool,
    ) -> bool {
        let id = cell.key();
        id.is_local()
            && records::get(id.pid)
                .map_or_else(|| by_place(cell), |record| record.home == self.home)
    }

    /// True if an address refers to this actor of this node.
    pub(super) fn is_at(&self, cell: &dyn ActorHandle, address: &ProcessAddress) -> bool {
        self.locate(address).is_ok_and(|found| found.key() == cell.key())
    }

    fn nothing_named(&self, name: &ProcessName) -> OperationError {
        if let Some(error) = self.further_names.missing(name) {
            return error;
        }
        let nobody = format!("no actor is called `{name}` on node `{}`", self.node);
        let Some(ended) = self.history().end_of_named(name.as_str()) else {
            return OperationError::not_found(nobody);
        };
        let how = how_it_ended(&ended.end, ago(&ended));
        OperationError::not_found(format!(
            "{nobody}; `{}` had this name: {how}",
            self.id(ended.local)
        ))
    }
}

/// Returns the record of an actor, for operations that need an instrumented one.
///
/// # Errors
///
/// `conflict` if the actor is not instrumented; `gone` if it is ending, because its record may be
/// gone already.
#[doc(hidden)]
pub fn instrumented(cell: &dyn ActorHandle, what: &str) -> Result<Arc<Record>, OperationError> {
    records::get(cell.key().pid).ok_or_else(|| {
        if matches!(cell.status(), ProcessStatus::Stopping | ProcessStatus::Stopped) {
            return ended();
        }
        let detail = format!("the actor is not instrumented, so it cannot {what}");
        OperationError::conflict(detail).suggest(
            "put `#[arsenal::observed]` on its `impl Actor`, or spawn it with `spawn_instrumented`",
        )
    })
}

/// Returns the error for a process that ended during an operation.
pub fn ended() -> OperationError {
    OperationError::new(Code::Gone, "the actor has ended meanwhile")
}

fn elsewhere(name: &ProcessName, node: &NodeName) -> OperationError {
    OperationError::not_found(format!("`{name}@{node}` is not on this node"))
}

fn gone(id: &ProcessId, ended: &Ended) -> OperationError {
    let what = ended.name.as_ref().map_or_else(String::new, |name| format!(" (`{name}`)"));
    let how = how_it_ended(&ended.end, ago(ended));
    OperationError::new(Code::Gone, format!("the actor `{id}`{what} is gone: {how}"))
}

/// Returns the time since the end, as text.
fn ago(ended: &Ended) -> impl fmt::Display {
    let past = Duration::from_nanos(clock::nanos().saturating_sub(ended.at));
    humantime::format_duration(Duration::from_secs(past.as_secs()))
}

fn how_it_ended(end: &End, ago: impl fmt::Display) -> String {
    match end {
        End::Stopped => format!("it was stopped {ago} ago"),
        End::Killed => format!("it was killed {ago} ago, or its supervisor ended"),
        End::Failed { error, location: None } => format!("it failed {ago} ago: {error}"),
        End::Failed { error, location: Some(place) } => {
            format!("it failed {ago} ago at {place}: {error}")
        }
    }
}

#[cfg(test)]
#[path = "lookup_tests.rs"]
mod tests;
