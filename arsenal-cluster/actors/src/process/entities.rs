//! Entities among the processes of a node. There may be a hundred thousand, and their number follows the load. So lists
//! show them after the other processes unless they stand out, and a rising number is no leak.

use super::{Order, ProcessName, ProcessQuery, ProcessTable, trends::Followed};
use crate::recording::Record;

/// The label of the supervisor above the entities of one blueprint.
#[doc(hidden)]
pub const ENTITIES_LABEL: &str = "Entities";

impl ProcessTable {
    /// Marks an entity, and gives it the name by which lists show it. The cluster has that name in a scope of its own.
    #[doc(hidden)]
    pub fn add_entity(&self, name: &ProcessName, record: &Record) {
        record.set_entity();
        record.set_name(name.as_str());
        self.names().register_here(name.clone(), record.local);
        let types = &mut self.table().entity_types;
        if !types.contains(&record.types.actor) {
            types.push(record.types.actor);
        }
    }

    /// Returns true if this node has ever started an entity.
    pub(super) fn has_entities(&self) -> bool {
        !self.table().entity_types.is_empty()
    }

    pub(super) fn is_entity_type(&self, name: &'static str) -> bool {
        self.table().entity_types.contains(&name)
    }

    /// Returns true if the number of the entities of some type keeps rising.
    pub(crate) fn has_growing_entities(&self) -> bool {
        let types = self.table().entity_types.clone();
        types.into_iter().any(|name| self.trends().keeps_growing(&Followed::Actors(Some(name))))
    }
}

impl ProcessQuery {
    /// Returns the number by which a process with this value is sorted. An entity with nothing to show comes last.
    pub(super) fn place(&self, value: i64, record: Option<&Record>) -> i64 {
        if value != 0 || !record.is_some_and(Record::is_entity) {
            return value;
        }
        match self.order {
            Order::Desc if self.window.is_none() => i64::MIN,
            Order::Asc if self.sort.is_none() => i64::MAX,
            // Smaller changes, or larger numbers, still follow.
            Order::Desc | Order::Asc => value,
        }
    }
}

/// Returns the value of a row in a sorted list from its [place](ProcessQuery::place).
pub(super) const fn value_at(place: i64) -> i64 {
    if place == i64::MIN { 0 } else { place }
}
