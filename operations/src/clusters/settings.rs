//! `GET /api/v1/clusters/settings`

use std::collections::BTreeMap;

use arsenal_core::prelude::*;
use arsenal_fleet::Fleet;
use arsenal_node::Node;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The settings of a node that are used in comparisons.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ComparedSettings {
    /// The values in force, by flag. For a file or an address, the value only says whether it is set.
    pub settings: BTreeMap<String, String>,
    /// The clock of the node (RFC 3339).
    pub at: String,
}

/// Shows the settings of this node that are used in comparisons.
#[operation(get, "/api/v1/clusters/settings", name = "clusters.settings", without_cluster)]
pub async fn settings(context: NodeContext) -> Result<ComparedSettings, OperationError> {
    let at = humantime::format_rfc3339_micros(Node::of(&context)?.clock().time()).to_string();
    Ok(ComparedSettings { settings: Fleet::of(&context)?.settings(), at })
}
