//! The data model of a simulated cluster.

use std::net::SocketAddr;

use arsenal_core::name::NodeName;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The maximum number of nodes in a simulated cluster: they share one core.
pub const NODES_MAX: usize = 20;

/// The largest seed: every JSON reader keeps this integer exactly.
pub const SEED_MAX: u64 = (1 << 53) - 1;

/// The state of a simulated cluster at one moment.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SimulationStatus {
    /// The seed that determines all randomness of the simulated links.
    pub seed: u64,
    /// The time at which the simulated cluster was created, by the clock of the real node (RFC
    /// 3339).
    pub made_at: String,
    /// The age of the simulated cluster in milliseconds of the wall clock.
    pub age_ms: u64,
    /// The simulated clock.
    pub clock: ClockStatus,
    /// The simulated nodes, all of which are voters.
    pub nodes: Vec<SimulatedNode>,
    /// The links that are cut or have unusual conditions, one direction each.
    pub links: Vec<LinkStatus>,
}

/// A simulated cluster that has ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct EndedSimulation {
    /// The seed that determined all randomness of the simulated links.
    pub seed: u64,
    /// Number of nodes, including failed ones.
    pub node_count: usize,
    /// The lifetime of the simulated cluster in virtual milliseconds.
    pub virtual_ms: u64,
}

/// The clock of a simulated cluster.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ClockStatus {
    /// Virtual milliseconds since the cluster was created.
    pub virtual_ms: u64,
    /// The time that the clocks of the simulated nodes show (RFC 3339).
    pub shows: String,
    /// True if the clock is paused.
    pub paused: bool,
    /// The requested speed, in virtual seconds per second.
    pub speed: f64,
    /// The speed measured over the last second; absent before the first measurement.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub speed_reached: Option<f64>,
    /// True if the machine is too slow, so that virtual time passes more slowly than requested.
    pub behind: bool,
    /// Virtual milliseconds that were skipped since the cluster was created, because the machine
    /// was too slow.
    pub given_up_ms: u64,
}

/// A node of a simulated cluster.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SimulatedNode {
    /// The name of the node.
    pub name: NodeName,
    /// The state of the node.
    pub state: SimulatedState,
    /// The current or last generation of the node, which identifies one run of it.
    pub generation: u64,
    /// The address at which the other simulated nodes reach it. It is not reachable from outside.
    pub address: SocketAddr,
}

/// The state of a simulated node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SimulatedState {
    /// The node is running.
    Running,
    /// The node is frozen, as after `kill -STOP`. Its connections stay open.
    Frozen,
    /// The node has ended, as after `kill -9`.
    Failed,
}

impl SimulatedState {
    /// Returns the state as it appears in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Running => "running",
            Self::Frozen => "frozen",
            Self::Failed => "failed",
        }
    }
}

/// One direction of a link between two nodes.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct LinkStatus {
    /// The sending node.
    pub from: NodeName,
    /// The receiving node.
    pub to: NodeName,
    /// True if the link drops everything.
    pub cut: bool,
    /// The minimum delay in milliseconds.
    pub delay_ms: u64,
    /// The maximum additional delay in milliseconds.
    pub jitter_ms: u64,
    /// The share of datagrams that are lost, from 0 to 1. On connections, the same share arrives
    /// 200 ms late.
    pub loss: f64,
    /// The share of datagrams that arrive twice, from 0 to 1.
    pub duplication: f64,
    /// The share of datagrams that are overtaken by later ones, from 0 to 1.
    pub reordering: f64,
}

/// The result of advancing a paused clock.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Stepped {
    /// The virtual milliseconds that have passed. There are fewer than requested if the clock was
    /// resumed, or paused again, in the meantime.
    pub passed_ms: u64,
    /// The state of the clock now.
    pub clock: ClockStatus,
}
