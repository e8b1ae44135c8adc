//! The identity of a process without its counters. Cheap: reads no counters and walks no tree.

use arsenal_core::{answer::columns, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ActorHandle, ProcessId, ProcessTable};
use crate::recording::{records, short_type};

/// The id, names and type of an actor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["pid", "name", "type", "node"]))]
pub struct NamedProcess {
    /// The id of the actor in the cluster.
    pub pid: ProcessId,
    /// The node that the actor runs on.
    pub node: NodeName,
    /// The name of the actor in Arsenal.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The name of the actor in ractor.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ractor_name: Option<String>,
    /// The Rust type of the actor, without its modules; known if the actor is instrumented.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
}

impl ProcessTable {
    pub(crate) fn named_process(&self, cell: &dyn ActorHandle) -> NamedProcess {
        let local = cell.key().pid;
        let own = self.label(local).map(str::to_owned);
        let of_record = || Some(short_type(records::get(local)?.types.actor).into_owned());
        NamedProcess {
            pid: self.id(local),
            node: self.node.clone(),
            name: self.names().of(local).map(|name| name.to_string()),
            ractor_name: cell.name(),
            actor_type: own.or_else(of_record),
        }
    }
}
