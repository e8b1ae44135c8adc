//! The operations `simulation.*` and their types.

use super::*;

impl Client {
    /// Creates a simulated cluster beside the real one.
    ///
    /// Its nodes `a`, `b`, `c`, … run in this process on virtual time, and have the operations of
    /// this program. Requests still go to the real cluster. To address the simulated one, use the
    /// header `Arsenal-Mode: simulated` or `cluster.set_mode`. A node has at most one simulated
    /// cluster.
    ///
    /// `POST /api/v1/simulation`
    #[inline]
    pub fn simulation_create(
        &self,
        body: &SimulationCreateBody,
    ) -> Call<SimulationStatus> {
        Call::json(self, Request::new(Method::POST, "/api/v1/simulation").json_of(body))
    }

    /// Injects a network partition between simulated nodes.
    ///
    /// The links are cut without notifying the nodes. With `groups`, the groups do not reach each
    /// other, a node without a group is isolated, and earlier cuts are replaced. With `from` and
    /// `to`, one direction is cut in addition to earlier cuts.
    ///
    /// `POST /api/v1/simulation/partitions`
    #[inline]
    pub fn simulation_create_partition(
        &self,
        body: &SimulationCreatePartitionBody,
    ) -> Call<SimulatedLinks> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/simulation/partitions").json_of(body),
        )
    }

    /// Deletes the simulated cluster with all its actors.
    ///
    /// Requests then go to the real cluster. The response lists what was deleted.
    ///
    /// `DELETE /api/v1/simulation`
    #[inline]
    pub fn simulation_delete(&self) -> Call<EndedSimulation> {
        Call::json(self, Request::new(Method::DELETE, "/api/v1/simulation"))
    }

    /// Kills a simulated node as `kill -9` does, even if it is frozen.
    ///
    /// The other nodes see its connections close. Failing a failed node changes nothing.
    ///
    /// `POST /api/v1/simulation/nodes/{node}/fail`
    #[inline]
    pub fn simulation_fail_node(&self, node: impl Display) -> Call<SimulatedNode> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/simulation/nodes/{node}/fail")
                .path("node", node),
        )
    }

    /// Freezes a simulated node, as `kill -STOP` does.
    ///
    /// Its connections stay open, and no node is notified. Freezing a frozen node changes nothing;
    /// a failed node cannot be frozen.
    ///
    /// `POST /api/v1/simulation/nodes/{node}/freeze`
    #[inline]
    pub fn simulation_freeze_node(&self, node: impl Display) -> Call<SimulatedNode> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/simulation/nodes/{node}/freeze")
                .path("node", node),
        )
    }

    /// Ends all partitions of the simulated cluster.
    ///
    /// Every cut link works again. Delay, loss and the other settings of the links do not change.
    ///
    /// `DELETE /api/v1/simulation/partitions`
    #[inline]
    pub fn simulation_heal_partitions(&self) -> Call<SimulatedLinks> {
        Call::json(self, Request::new(Method::DELETE, "/api/v1/simulation/partitions"))
    }

    /// Shows the nodes, clock and faulty links of the simulated cluster.
    ///
    /// `GET /api/v1/simulation`
    #[inline]
    pub fn simulation_inspect(&self) -> Call<SimulationReport> {
        Call::json(self, Request::get("/api/v1/simulation"))
    }

    /// Pauses the clock of the simulated cluster.
    ///
    /// Its nodes still answer requests that need no virtual time. Every call to another node needs
    /// virtual time. A running step completes first.
    ///
    /// `POST /api/v1/simulation/clock/pause`
    #[inline]
    pub fn simulation_pause_clock(&self) -> Call<ClockStatus> {
        Call::json(self, Request::new(Method::POST, "/api/v1/simulation/clock/pause"))
    }

    /// Restarts a failed simulated node, with a new generation.
    ///
    /// Its memory is lost, as after any restart. A running node is not changed. To resume a frozen
    /// node, use `simulation.thaw_node`.
    ///
    /// `POST /api/v1/simulation/nodes/{node}/recover`
    #[inline]
    pub fn simulation_recover_node(&self, node: impl Display) -> Call<SimulatedNode> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/simulation/nodes/{node}/recover")
                .path("node", node),
        )
    }

    /// Resumes the clock of the simulated cluster.
    ///
    /// `POST /api/v1/simulation/clock/resume`
    #[inline]
    pub fn simulation_resume_clock(&self) -> Call<ClockStatus> {
        Call::json(self, Request::new(Method::POST, "/api/v1/simulation/clock/resume"))
    }

    /// Sets the delay, loss, duplication and reordering of simulated links.
    ///
    /// Absent values are reset to their defaults, so a request without values resets all links.
    /// Links that are cut stay cut.
    ///
    /// `POST /api/v1/simulation/links`
    #[inline]
    pub fn simulation_set_links(
        &self,
        body: &SimulationSetLinksBody,
    ) -> Call<SimulatedLinks> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/simulation/links").json_of(body),
        )
    }

    /// Sets the speed of virtual time in the simulated cluster.
    ///
    /// If the machine is too slow, virtual time passes more slowly: see `behind` and
    /// `speed_reached`.
    ///
    /// `POST /api/v1/simulation/clock/speed`
    #[inline]
    pub fn simulation_set_speed(
        &self,
        body: &SimulationSetSpeedBody,
    ) -> Call<ClockStatus> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/simulation/clock/speed").json_of(body),
        )
    }

    /// Advances the paused clock of the simulated cluster.
    ///
    /// The virtual time passes as fast as possible. The response comes when the time has passed.
    /// The step completes even if the client disconnects.
    ///
    /// `POST /api/v1/simulation/clock/step`
    #[inline]
    pub fn simulation_step_clock(
        &self,
        body: &SimulationStepClockBody,
    ) -> Call<Stepped> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/simulation/clock/step").json_of(body),
        )
    }

    /// Resumes a frozen simulated node, as `kill -CONT` does.
    ///
    /// Its clock jumps first, then the node reads the data that has arrived. A running node is not
    /// changed. To restart a failed node, use `simulation.recover_node`.
    ///
    /// `POST /api/v1/simulation/nodes/{node}/thaw`
    #[inline]
    pub fn simulation_thaw_node(&self, node: impl Display) -> Call<SimulatedNode> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/simulation/nodes/{node}/thaw")
                .path("node", node),
        )
    }
}

/// The body of [`Client::simulation_create`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SimulationCreateBody {
    /// Number of nodes. All of them are voters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node_count: Option<u64>,
    /// The seed for all randomness of the links; random if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
}

/// The body of [`Client::simulation_create_partition`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SimulationCreatePartitionBody {
    /// The nodes whose messages are lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<Vec<String>>,
    /// Groups of nodes, such as `[["a", "b"], ["c"]]`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub groups: Option<Vec<Vec<String>>>,
    /// The nodes that do not receive these messages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<Vec<String>>,
}

/// The body of [`Client::simulation_set_links`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SimulationSetLinksBody {
    /// The two ends of the link, which changes in both directions; all links if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub between: Option<Vec<String>>,
    /// Minimum delay (by default 2 ms), in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay_ms: Option<u32>,
    /// The fraction of datagrams that arrive twice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duplication: Option<f64>,
    /// Maximum random delay on top of the minimum (by default 6 ms), in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub jitter_ms: Option<u32>,
    /// The fraction of datagrams that are lost. On connections, the same fraction of the data
    /// arrives 200 ms late.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub loss: Option<f64>,
    /// The fraction of datagrams that are overtaken by later datagrams.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reordering: Option<f64>,
}

/// The body of [`Client::simulation_set_speed`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SimulationSetSpeedBody {
    /// Virtual seconds per second.
    pub speed: f64,
}

/// The body of [`Client::simulation_step_clock`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SimulationStepClockBody {
    /// Virtual time to advance, in ms.
    pub milliseconds: u64,
}

/// The clock of a simulated cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ClockStatus {
    /// True if the machine is too slow, so that virtual time passes more slowly than requested.
    pub behind: bool,
    /// Virtual milliseconds that were skipped since the cluster was created, because the machine
    /// was too slow.
    pub given_up_ms: u64,
    /// True if the clock is paused.
    pub paused: bool,
    /// The time that the clocks of the simulated nodes show (RFC 3339).
    pub shows: String,
    /// The requested speed, in virtual seconds per second.
    pub speed: f64,
    /// The speed measured over the last second; absent before the first measurement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub speed_reached: Option<f64>,
    /// Virtual milliseconds since the cluster was created.
    pub virtual_ms: u64,
}

/// A simulated cluster that has ended.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct EndedSimulation {
    /// Number of nodes, including failed ones.
    pub node_count: u64,
    /// The seed that determined all randomness of the simulated links.
    pub seed: u64,
    /// The lifetime of the simulated cluster in virtual milliseconds.
    pub virtual_ms: u64,
}

/// One direction of a link between two nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LinkStatus {
    /// True if the link drops everything.
    pub cut: bool,
    /// The minimum delay in milliseconds.
    pub delay_ms: u64,
    /// The share of datagrams that arrive twice, from 0 to 1.
    pub duplication: f64,
    /// The sending node.
    pub from: String,
    /// The maximum additional delay in milliseconds.
    pub jitter_ms: u64,
    /// The share of datagrams that are lost, from 0 to 1. On connections, the same share arrives
    /// 200 ms late.
    pub loss: f64,
    /// The share of datagrams that are overtaken by later ones, from 0 to 1.
    pub reordering: f64,
    /// The receiving node.
    pub to: String,
}

/// The links of a simulated cluster that differ from the default.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SimulatedLinks {
    /// Links that are cut or have other settings than the defaults, one entry per direction.
    pub links: Vec<LinkStatus>,
}

/// A node of a simulated cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SimulatedNode {
    /// The address at which the other simulated nodes reach it. It is not reachable from outside.
    pub address: String,
    /// The current or last generation of the node, which identifies one run of it.
    pub generation: u64,
    /// The name of the node.
    pub name: String,
    /// The state of the node.
    pub state: SimulatedState,
}

/// The state of a simulated node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SimulatedState {
    /// The node is running.
    Running,
    /// The node is frozen, as after `kill -STOP`. Its connections stay open.
    Frozen,
    /// The node has ended, as after `kill -9`.
    Failed,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SimulatedState { Running = "running", Frozen = "frozen", Failed = "failed", }
}

/// The simulated cluster of a node, if there is one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SimulationReport {
    /// The simulated node that receives the requests, if one was chosen. Otherwise the first
    /// running node receives them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub entry: Option<String>,
    /// True if a simulated cluster exists.
    pub has_simulation: bool,
    /// The real cluster or the simulated one.
    pub mode: Mode,
    /// The simulated cluster; absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub simulation: Option<SimulationStatus>,
}

/// The state of a simulated cluster at one moment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SimulationStatus {
    /// The age of the simulated cluster in milliseconds of the wall clock.
    pub age_ms: u64,
    /// The simulated clock.
    pub clock: ClockStatus,
    /// The links that are cut or have unusual conditions, one direction each.
    pub links: Vec<LinkStatus>,
    /// The time at which the simulated cluster was created, by the clock of the real node (RFC
    /// 3339).
    pub made_at: String,
    /// The simulated nodes, all of which are voters.
    pub nodes: Vec<SimulatedNode>,
    /// The seed that determines all randomness of the simulated links.
    pub seed: u64,
}

/// The result of advancing a paused clock.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Stepped {
    /// The state of the clock now.
    pub clock: ClockStatus,
    /// The virtual milliseconds that have passed. There are fewer than requested if the clock was
    /// resumed, or paused again, in the meantime.
    pub passed_ms: u64,
}
