//! The state of a component, as operations show it.

use arsenal_core::{
    answer::{Unit, columns},
    health::Health,
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The state of a component on one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "Tool")]
#[non_exhaustive]
#[schemars(transform = columns([
    "name", "node", "state", "health.status", "restarts", "since", "Error=last_error",
]))]
pub struct ComponentStatus {
    /// The name of the component.
    pub name: String,
    /// The node.
    pub node: NodeName,
    /// The phase of the component's life.
    pub state: ComponentState,
    /// The health of the component; `critical` if it does not run.
    pub health: Health,
    /// Time of the last change of `state`, or of its last restart (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
    /// Number of restarts since the node started.
    pub restarts: u32,
    /// The last failure; absent if there was none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
    /// Time of the last failure (RFC 3339); absent if there was none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last_error_at: Option<String>,
    /// The components that must run before this one starts.
    pub needs: Vec<String>,
}

/// A phase in the life of a component.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "ToolState")]
#[non_exhaustive]
pub enum ComponentState {
    /// The component is being started.
    Starting,
    /// The component is running.
    Running,
    /// The component has failed, and is about to be restarted.
    Restarting,
    /// The component has failed too often, and is not restarted automatically.
    Failed,
    /// The component is being stopped.
    Stopping,
    /// The component was stopped.
    Stopped,
}
