//! The record of a sandbox, as the voters store it and as operations show it.

use std::collections::BTreeMap;

use arsenal_core::{answer::columns, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{PlacementStrategy, ShareReport};
use crate::sandbox::{
    Isolation, NodeLoss, RestartRules, SandboxChild, SandboxId, SandboxLimits, SandboxProgram,
    definition::is_default,
};

/// The state of a sandbox.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SandboxState {
    /// All actors of the sandbox are running, as far as is known.
    #[default]
    Running,
    /// Some actors of the sandbox do not run: `shares` says why.
    Degraded,
    /// The actors handle no messages until the sandbox is resumed.
    Paused,
    /// The sandbox has ended: `reason` says why. Its record stays until it is deleted.
    Failed,
}

/// A sandbox, as known to the voters.
// Stored by the voters as JSON: fields are only ever added, each with a default.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "id", "name", "state", "Age=created_at", "expires_at", "owner", "reason",
]))]
pub struct Sandbox {
    /// The id of the sandbox.
    pub id: SandboxId,
    /// The name by which people recognise the sandbox.
    pub name: String,
    /// The node that created the sandbox.
    pub owner: NodeName,
    /// Time of creation (RFC 3339).
    pub created_at: String,
    /// The strategy that distributed the actors over the nodes.
    pub placement_strategy: PlacementStrategy,
    /// The requested actors.
    pub children: Vec<SandboxChild>,
    /// The part of the sandbox on each node.
    pub shares: Vec<Share>,
    /// The state of the sandbox.
    #[serde(default)]
    pub state: SandboxState,
    /// The reason for the state, if there is one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The caller who created the sandbox.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub created_by: Option<String>,
    /// The requested nodes; all that are up if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<NodeName>>,
    /// The labels that the nodes of the sandbox must have.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub node_labels: BTreeMap<String, String>,
    /// The isolation of the sandbox from its nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub isolation: Isolation,
    /// The program that runs the actors; the program of the nodes if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub program: Option<SandboxProgram>,
    /// True if the sandbox had another program before the last `sandbox.reload`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub was_reloaded: bool,
    /// The program before the last `sandbox.reload`; the program of the nodes if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub previous_program: Option<SandboxProgram>,
    /// The policy for the actors of a node that is lost.
    #[serde(default, skip_serializing_if = "is_default")]
    pub on_node_loss: NodeLoss,
    /// The rules for restarting an actor that fails.
    #[serde(default, skip_serializing_if = "is_default")]
    pub restart: RestartRules,
    /// The limits on each node.
    #[serde(default, skip_serializing_if = "is_default")]
    pub limits: SandboxLimits,
    /// The labels of the sandbox.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub labels: BTreeMap<String, String>,
    /// The time to live of the sandbox in seconds, from its creation or its last extension; absent
    /// if it never expires.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time_to_live_s: Option<u32>,
    /// The time at which the sandbox is deleted (RFC 3339); absent if it never expires.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<String>,
}

/// The part of a sandbox that runs on one node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "node", "state", "processes", "Running=report.running", "Restarts=report.restarts",
    "Waiting=report.waiting_messages", "Error=report.last_error",
]))]
pub struct Share {
    /// The node.
    pub node: NodeName,
    /// The generation of the node that the share was started on.
    pub generation: u64,
    /// Number of actors that were started on the node.
    pub processes: u32,
    /// The state of the share.
    pub state: ShareState,
    /// Number of the share's actors that should run but do not, mostly after failures; absent if
    /// none is known. `process.failures` lists the errors.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failed: Option<u32>,
    /// The actors of the share; absent if an earlier release created the sandbox.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub plan: Vec<Assigned>,
    /// The report of the share's node; absent in lists, and if the node does not answer.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report: Option<ShareReport>,
}

impl Share {
    /// Returns the node that runs the processes.
    pub fn runs_on(&self) -> &NodeName {
        self.report.as_ref().and_then(|report| report.runs_on.as_ref()).unwrap_or(&self.node)
    }

    /// Returns a share without processes.
    pub(in crate::sandbox) const fn empty(node: NodeName, generation: u64) -> Self {
        let state = ShareState::Started;
        Self { node, generation, processes: 0, state, failed: None, plan: Vec::new(), report: None }
    }
}

/// The actors of one child on a node. Their names end in consecutive numbers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Assigned {
    /// The position of the child in `children`, from zero.
    pub child: u32,
    /// The number of the first actor.
    pub first: u32,
    /// Number of actors.
    pub count: u32,
    /// The node that the actors move from, with their state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<NodeName>,
}

/// The state of a share, as known to the owner.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum ShareState {
    /// The share was started, and its node can be reached and has not restarted since. `failed`
    /// shows if some of its actors no longer run.
    Started,
    /// The node does not answer, so the share may still be running.
    Unreachable,
    /// The node has restarted since, so the share no longer runs.
    Lost,
}
