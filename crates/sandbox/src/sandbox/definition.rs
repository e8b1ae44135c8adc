//! The definition of a sandbox: what a user asks for.

use arsenal_supervisor::RestartStrategy;
use std::collections::BTreeMap;

use arsenal_actors::secrets::hide_arguments;
use arsenal_core::{Parameters, name::NodeName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::{CHILDREN_MAX, Count, PlacementStrategy, SandboxRequest, model};

/// Maximum time for which a sandbox lives by itself, in seconds: 30 days.
pub const TIME_TO_LIVE_MAX: u32 = 30 * 24 * 60 * 60;

/// The definition of a sandbox. `sandbox.export` returns it, and `sandbox.create` takes it.
// Also a file of users: fields are only ever added, each with a default.
#[derive(Clone, Debug, Serialize, Parameters)]
#[schemars(extend("x-arsenal-document" = true))]
pub struct SandboxDefinition {
    /// A name by which people recognise the sandbox. It need not be unique.
    #[param(length(min = 1, max = 64), pattern = r"^[^\x00-\x1f\x7f-\x9f]+$", example = "try")]
    pub name: String,
    /// The actors to start. May be empty.
    #[param(length(max = CHILDREN_MAX))]
    pub children: Vec<ChildRequest>,
    /// The nodes to use; all nodes that are up if absent.
    #[param(length(min = 1, max = 1000))]
    pub nodes: Option<Vec<NodeName>>,
    /// The labels that the nodes must have. The label `zone` is the zone of a node.
    #[param(default = BTreeMap::new())]
    pub node_labels: BTreeMap<String, String>,
    /// The strategy that distributes the actors over the nodes.
    #[param(default = PlacementStrategy::Spread)]
    pub placement_strategy: PlacementStrategy,
    /// The isolation of the sandbox: its actors run inside the nodes, or in separate operating
    /// system processes.
    #[param(default = Isolation::InNode)]
    pub isolation: Isolation,
    /// The program that runs the actors, with `isolation` = `process`; the program of the nodes if
    /// absent.
    pub program: Option<SandboxProgram>,
    /// The policy for the actors of a node that is lost.
    #[param(default = NodeLoss::Hold)]
    pub on_node_loss: NodeLoss,
    /// The rules for restarting an actor that fails.
    #[param(default = RestartRules::default())]
    pub restart: RestartRules,
    /// The limits on each node.
    #[param(default = SandboxLimits::default())]
    pub limits: SandboxLimits,
    /// Labels by which `sandbox.list` can select the sandbox: at most 64, of 1 KiB each.
    #[param(default = BTreeMap::new())]
    pub labels: BTreeMap<String, String>,
    /// Deletes the sandbox automatically after this time, in seconds.
    #[param(range(min = 1, max = TIME_TO_LIVE_MAX))]
    pub time_to_live_s: Option<u32>,
}

/// A number of actors of one blueprint.
#[derive(Clone, Debug, PartialEq, Serialize, Parameters)]
pub struct ChildRequest {
    /// The name of the blueprint.
    #[param(values = "blueprint.list")]
    pub blueprint: String,
    /// Number of actors to start.
    #[param(default = Count::default())]
    pub count: Count,
    /// The arguments of the blueprint, the same for all actors.
    #[param(default = Map::new())]
    pub arguments: Map<String, Value>,
    /// The nodes for these actors, among those of the sandbox; all of them if absent.
    #[param(length(min = 1, max = 1000))]
    pub nodes: Option<Vec<NodeName>>,
    /// Actors that start below each of these actors, and are supervised by it.
    #[param(length(max = CHILDREN_MAX), default = Vec::new())]
    pub children: Vec<Self>,
}

impl ChildRequest {
    /// Returns the number of processes with all that start below them.
    pub(super) fn total(&self) -> u32 {
        self.count.get().saturating_mul(total(&self.children).saturating_add(1))
    }
}

/// Returns the number of processes of some children, with all that start below them.
pub(super) fn total(children: &[ChildRequest]) -> u32 {
    children.iter().map(ChildRequest::total).fold(0, u32::saturating_add)
}

/// Hides the secret arguments of some children, and of all that start below them.
pub(super) fn hide_secrets(children: &mut [ChildRequest]) {
    for child in children {
        hide_arguments(&child.blueprint, &mut child.arguments);
        hide_secrets(&mut child.children);
    }
}

impl SandboxDefinition {
    /// Returns the definition as an answer may show it. If it had secrets, no sandbox can be created from the result.
    #[must_use]
    pub fn without_secrets(mut self) -> Self {
        hide_secrets(&mut self.children);
        self
    }
}

impl From<model::ChildRequest> for ChildRequest {
    fn from(child: model::ChildRequest) -> Self {
        let model::ChildRequest { blueprint, count, arguments } = child;
        Self { blueprint, count, arguments, nodes: None, children: Vec::new() }
    }
}

impl From<SandboxRequest> for SandboxDefinition {
    fn from(request: SandboxRequest) -> Self {
        let SandboxRequest { name, children, nodes, placement_strategy } = request;
        Self {
            name,
            children: children.into_iter().map(ChildRequest::from).collect(),
            nodes,
            node_labels: BTreeMap::new(),
            placement_strategy,
            isolation: Isolation::default(),
            program: None,
            on_node_loss: NodeLoss::default(),
            restart: RestartRules::default(),
            limits: SandboxLimits::default(),
            labels: BTreeMap::new(),
            time_to_live_s: None,
        }
    }
}

/// The isolation of a sandbox from its nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Isolation {
    /// The actors run inside the nodes, under a supervisor of their own.
    #[default]
    InNode,
    /// Each node starts an operating system process for the actors, which can have limits on memory
    /// and CPU. Whatever happens in that process does not affect the node.
    Process,
}

/// The policy for the actors of a node that is lost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum NodeLoss {
    /// The actors start again when the node returns.
    #[default]
    Hold,
    /// The actors start again on the other nodes of the sandbox.
    Reschedule,
    /// The whole sandbox fails, and its `reason` says why.
    Fail,
}

/// The rules for restarting an actor that fails.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Parameters)]
pub struct RestartRules {
    /// The actors that restart after a failure. An actor that ends without an error is not
    /// restarted.
    #[param(default = RestartStrategy::Never)]
    pub strategy: RestartStrategy,
    /// Maximum number of restarts on a node within the restart window. After one more failure, all
    /// actors of the sandbox on that node end.
    #[param(range(max = 1_000_000), default = RESTARTS_MAX_DEFAULT)]
    pub max_restarts: u32,
    /// The restart window: the period in which restarts are counted, in seconds.
    #[param(range(min = 1, max = 86_400), default = RESTARTS_WITHIN_DEFAULT)]
    pub max_seconds: u32,
}

const RESTARTS_MAX_DEFAULT: u32 = 3;
const RESTARTS_WITHIN_DEFAULT: u32 = 5;

impl Default for RestartRules {
    fn default() -> Self {
        Self {
            strategy: RestartStrategy::default(),
            max_restarts: RESTARTS_MAX_DEFAULT,
            max_seconds: RESTARTS_WITHIN_DEFAULT,
        }
    }
}

/// The limits of a sandbox on each of its nodes. A limit that is absent does not apply.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Parameters)]
pub struct SandboxLimits {
    /// Maximum number of actors, including those that other actors spawn. An actor beyond the limit
    /// does not start, and all actors of the sandbox on the node end.
    #[param(range(min = 1))]
    pub actors: Option<u32>,
    /// Maximum number of messages that the actors handle in a second. Further messages wait.
    #[param(range(min = 1))]
    pub messages_per_second: Option<u32>,
    /// Maximum number of messages that may wait for one actor. An actor with more fails.
    #[param(range(min = 1))]
    pub mailbox: Option<u32>,
    /// Maximum memory in MiB, with `isolation` = `process`.
    #[param(range(min = 64))]
    pub memory_mib: Option<u32>,
    /// Maximum CPU time in percent of one processor, with `isolation` = `process`. Without cgroup
    /// v2, it only limits the number of threads.
    #[param(range(min = 1, max = 100_000))]
    pub cpu_percent: Option<u32>,
}

/// A program on the nodes that runs the actors of a sandbox.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Parameters)]
pub struct SandboxProgram {
    /// The path of the program, which every node of the sandbox must allow with
    /// `--sandbox-program`.
    #[param(length(min = 1, max = 4096), example = "/opt/shop/2.0/shop")]
    pub path: String,
    /// The SHA-256 hash of the program in hex. If it is absent, all nodes must have the same hash
    /// as the first node.
    #[param(pattern = "^[0-9a-fA-F]{64}$")]
    pub sha256: Option<String>,
}

pub(super) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}
