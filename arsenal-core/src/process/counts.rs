//! Numbers of processes, as a node reports them to the other nodes.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The numbers of actors on a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ProcessCounts {
    /// Number of all actors on the node.
    pub total: usize,
    /// Number of actors that were started through Arsenal.
    pub started_by_arsenal: usize,
    /// Number of Arsenal's internal actors, which carry messages between nodes or supervise other
    /// actors.
    #[serde(default)]
    pub internal: usize,
    /// Number of actors of each type, if the type is known. At most 50 types.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by_type: Option<BTreeMap<String, usize>>,
    /// Number of Arsenal's internal actors of each type that `by_type` counts.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub internal_by_type: BTreeMap<String, usize>,
    /// The thread time that instrumented actors used between the last two measurements, divided by
    /// wall time: 1 means that one thread was always busy. Absent before the second measurement.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub busy_share: Option<f64>,
    /// The busy share of each type in `by_type` whose actors used any thread time.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub busy_by_type: BTreeMap<String, f64>,
}
