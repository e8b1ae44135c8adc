//! Builds the supervision trees of one node from its actors.

use std::sync::Arc;

use arsenal_core::error::OperationError;

use super::{
    SupervisedProcess, SupervisionTrees, TreesQuery,
    forest::{Fact, Forest},
    picture::{Bounds, picture},
};
use crate::{
    process::{
        AnyActor, HealthStatus, Process, ProcessAddress, ProcessQuery, ProcessTable,
        handle::descendants, listing::Candidate, observing::Checkup,
    },
    recording::Record,
};

impl ProcessTable {
    /// Returns the supervision trees of this node; empty if the requested root is not on this node.
    ///
    /// # Errors
    ///
    /// `gone` or `not_found` if the root is given by an id of this node and has ended.
    pub async fn trees(
        self: &Arc<Self>,
        query: TreesQuery,
    ) -> Result<SupervisionTrees, OperationError> {
        let root = match &query.root {
            None => None,
            Some(address) => match self.root_of_tree(address)? {
                None => return Ok(SupervisionTrees::default()),
                found => found,
            },
        };
        self.run_blocking(move |table| table.grow(&query, root.as_ref())).await
    }

    /// Returns the requested root if it is on this node. A name does not say which node it belongs
    /// to, so an unknown name is not an error.
    fn root_of_tree(&self, address: &ProcessAddress) -> Result<Option<AnyActor>, OperationError> {
        match address {
            ProcessAddress::Id(id) if id.node == self.node => self.locate(address).map(Some),
            ProcessAddress::Id(_) => Ok(None),
            ProcessAddress::Name(_) | ProcessAddress::NameOn(..) => Ok(self.locate(address).ok()),
        }
    }

    fn grow(&self, query: &TreesQuery, root: Option<&AnyActor>) -> SupervisionTrees {
        let plant = || self.forest(query, root);
        // The tree below one process is built each time, because it may be small.
        let forest = if root.is_none() && self.has_many() {
            let asked = format!("{:?}", (&query.name, &query.actor_type, query.failing));
            self.forests.get(&asked, plant)
        } else {
            Arc::new(plant())
        };
        let size = |number: u32| usize::try_from(number).unwrap_or(usize::MAX);
        let bounds = Bounds { depth: size(query.depth), limit: size(query.limit) };
        picture(&forest, bounds, |cell| SupervisedProcess::of(self.row(&**cell)))
    }

    fn forest(&self, query: &TreesQuery, root: Option<&AnyActor>) -> Forest<AnyActor> {
        let filter = ProcessQuery {
            name: query.name.clone(),
            actor_type: query.actor_type.clone(),
            ..ProcessQuery::default()
        };
        let top = root.map(|root| root.key().pid);
        let cells = root.map_or_else(|| self.cells(), |root| descendants(vec![root.clone()]));
        // Actors of other nodes are below the sessions that they are connected through.
        let own = cells.into_iter().filter(|cell| cell.key().is_local());
        let checkup = self.checkup();
        let mut facts: Vec<_> = own.map(|cell| self.fact(cell, &filter, &checkup)).collect();
        // The requested root has no parent in the tree, even if its supervisor is also below it.
        for fact in facts.iter_mut().filter(|fact| Some(fact.local) == top) {
            fact.above = None;
        }
        Forest::new(facts, query.failing)
    }

    fn fact(&self, cell: AnyActor, filter: &ProcessQuery, checkup: &Checkup) -> Fact<AnyActor> {
        let mut candidate = Candidate::of(cell.clone());
        let is_ill = |record: &Arc<Record>| checkup.health_of(record) != HealthStatus::Ok;
        Fact {
            local: candidate.local,
            above: cell.supervisor().map(|above| above.key().pid),
            // A failed process no longer exists, so its supervisor is marked in its place.
            ails: candidate.record.as_ref().is_some_and(is_ill)
                || checkup.unreplaced.contains_key(&candidate.local),
            is_match: self.is_asked_for(filter, &mut candidate, checkup),
            process: cell,
        }
    }
}

impl SupervisedProcess {
    /// Creates the row of a process, without its children.
    pub(super) fn of(row: Process) -> Self {
        let health = row.health.filter(|health| health.status != HealthStatus::Ok);
        Self {
            pid: row.pid,
            name: row.name,
            ractor_name: row.ractor_name,
            actor_type: row.actor_type,
            kind: row.kind,
            sandbox: row.sandbox,
            status: row.status,
            instrumented: row.instrumented,
            failing: health.is_some(),
            health,
            restarts: row.counts.map(|counts| counts.restarts),
            children_failed: row.children_failed,
            children_total: row.children,
            children: Vec::new(),
            omitted: None,
        }
    }
}
