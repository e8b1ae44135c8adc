//! The operations `sandbox.*` and their types.

use super::*;

impl Client {
    /// Creates another sandbox with the definition of an existing one.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/clone`
    #[inline]
    pub fn sandbox_clone(
        &self,
        id: impl Display,
        body: &SandboxCloneBody,
    ) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/clone")
                .path("id", id)
                .json_of(body),
        )
    }

    /// Creates a sandbox: actors that start and stop together.
    ///
    /// The actors may run on several nodes. If one node cannot start its actors, the other nodes
    /// stop theirs, unless `best_effort` is set. The voters keep the definition, so any node can
    /// change or delete the sandbox, and the sandbox survives a restart of all nodes. A repeated
    /// request with the same `Idempotency-Key` to the same node does not create another sandbox.
    ///
    /// `POST /api/v1/cluster/sandboxes`
    #[inline]
    pub fn sandbox_create(&self, body: &SandboxCreateBody) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes").json_of(body),
        )
    }

    /// Deletes a sandbox, and stops its actors on every node.
    ///
    /// Children stop before their supervisors. A node that does not respond is listed as pending,
    /// and its actors stop as soon as it responds. `reasons` names the actors that do not stop.
    ///
    /// [`Call::query`] sets `stop_ms`.
    ///
    /// `DELETE /api/v1/cluster/sandboxes/{id}`
    #[inline]
    pub fn sandbox_delete(&self, id: impl Display) -> Call<SandboxDeleted> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/cluster/sandboxes/{id}").path("id", id),
        )
    }

    /// Ends all faults in a sandbox.
    ///
    /// The response lists the faults that were still active. Cuts between nodes end by themselves.
    ///
    /// `DELETE /api/v1/cluster/sandboxes/{id}/faults`
    #[inline]
    pub fn sandbox_end_fault(&self, id: impl Display) -> Call<SandboxFaultResult> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/cluster/sandboxes/{id}/faults")
                .path("id", id),
        )
    }

    /// Streams the events of a sandbox.
    ///
    /// The events report changes, lost nodes, and actors that fail or restart.
    ///
    /// The data of each event is `ClusterEvent`: see [`Event::read`](crate::Event::read).
    ///
    /// `GET /api/v1/cluster/sandboxes/{id}/events`
    #[inline]
    pub fn sandbox_events(
        &self,
        id: impl Display,
        query: &SandboxEventsQuery,
    ) -> Call<Events> {
        Call::events(
            self,
            Request::get("/api/v1/cluster/sandboxes/{id}/events")
                .path("id", id)
                .query_of(query),
        )
    }

    /// Exports the definition of a sandbox, for `sandbox.create`.
    ///
    /// The definition also works on another cluster. `arsenal sandbox export ID > FILE` writes a
    /// file for `arsenal sandbox create --file`.
    ///
    /// `GET /api/v1/cluster/sandboxes/{id}/definition`
    #[inline]
    pub fn sandbox_export(&self, id: impl Display) -> Call<SandboxDefinition> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/sandboxes/{id}/definition").path("id", id),
        )
    }

    /// Sets a new time to live for a sandbox, counted from now.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/extend`
    #[inline]
    pub fn sandbox_extend(
        &self,
        id: impl Display,
        body: &SandboxExtendBody,
    ) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/extend")
                .path("id", id)
                .json_of(body),
        )
    }

    /// Injects a fault into one sandbox.
    ///
    /// The fault affects only the actors of this sandbox. `kill` kills actors. `delay` and `drop`
    /// affect the messages of instrumented actors. `cut` cuts a link between nodes of a simulated
    /// cluster. All faults except `kill` end by themselves.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/faults`
    #[inline]
    pub fn sandbox_fault(
        &self,
        id: impl Display,
        body: &SandboxFaultBody,
    ) -> Call<SandboxFaultResult> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/faults")
                .path("id", id)
                .json_of(body),
        )
    }

    /// Shows the definition and the state of a sandbox on each node.
    ///
    /// For each node, `shares` has the actors that should run and those that do, with their
    /// restarts, errors and resource use.
    ///
    /// `GET /api/v1/cluster/sandboxes/{id}`
    #[inline]
    pub fn sandbox_inspect(&self, id: impl Display) -> Call<Sandbox> {
        Call::json(self, Request::get("/api/v1/cluster/sandboxes/{id}").path("id", id))
    }

    /// Lists the sandboxes of the cluster.
    ///
    /// `GET /api/v1/cluster/sandboxes`
    #[inline]
    pub fn sandbox_list(
        &self,
        query: &SandboxListQuery,
    ) -> Call<Gathered<Page<Sandbox>>> {
        Call::json(self, Request::get("/api/v1/cluster/sandboxes").query_of(query))
    }

    /// Starts a load of test messages on the actors of a sandbox.
    ///
    /// The response is the first report. `sandbox.report` has the latencies and failures, and
    /// compares runs. Each node sends to its own actors, and keeps to the rate whether they reply
    /// or not.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/load`
    #[inline]
    pub fn sandbox_load(
        &self,
        id: impl Display,
        body: &SandboxLoadBody,
    ) -> Call<RunReport> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/load")
                .path("id", id)
                .json_of(body),
        )
    }

    /// Moves actors of a sandbox to another node, with their state.
    ///
    /// An actor keeps its state if the state's type derives `ArsenalState` and the blueprint reads
    /// it. Otherwise, the actor starts with a new state.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/migrate`
    #[inline]
    pub fn sandbox_migrate(
        &self,
        id: impl Display,
        body: &SandboxMigrateBody,
    ) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/migrate")
                .path("id", id)
                .json_of(body),
        )
    }

    /// Pauses all actors of a sandbox.
    ///
    /// Messages wait until `sandbox.resume`. Only instrumented actors can be paused; `not_paused`
    /// in the reports counts the others.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/pause`
    #[inline]
    pub fn sandbox_pause(&self, id: impl Display) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/pause")
                .path("id", id),
        )
    }

    /// Switches a sandbox to another program, or back to the previous one.
    ///
    /// The sandbox must run in processes of its own (`isolation` = `process`). The new program
    /// starts beside the old one, which ends as soon as the actors of the new one run. If they do
    /// not start on all nodes, the old program stays.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/reload`
    #[inline]
    pub fn sandbox_reload(
        &self,
        id: impl Display,
        body: &SandboxReloadBody,
    ) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/reload")
                .path("id", id)
                .json_of(body),
        )
    }

    /// Reports the latencies, failures and faults during a sandbox's load.
    ///
    /// `baseline` compares the run with another run. That run may belong to another sandbox, such
    /// as a sandbox with another version of the program.
    ///
    /// `GET /api/v1/cluster/sandboxes/{id}/report`
    #[inline]
    pub fn sandbox_report(
        &self,
        id: impl Display,
        query: &SandboxReportQuery,
    ) -> Call<RunReport> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/sandboxes/{id}/report")
                .path("id", id)
                .query_of(query),
        )
    }

    /// Restarts all actors of a sandbox, or some of them.
    ///
    /// The actors can be selected by node, by blueprint or by name. A sandbox that has failed
    /// starts again as a whole, on the nodes that are available. Actors whose node is not in the
    /// cluster start on other nodes.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/restart`
    #[inline]
    pub fn sandbox_restart(
        &self,
        id: impl Display,
        body: &SandboxRestartBody,
    ) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/restart")
                .path("id", id)
                .json_of(body),
        )
    }

    /// Resumes the actors of a paused sandbox.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/resume`
    #[inline]
    pub fn sandbox_resume(&self, id: impl Display) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/resume")
                .path("id", id),
        )
    }

    /// Changes the number of actors of one child of a sandbox.
    ///
    /// Running actors that are still needed stay on their nodes.
    ///
    /// `POST /api/v1/cluster/sandboxes/{id}/scale`
    #[inline]
    pub fn sandbox_scale(
        &self,
        id: impl Display,
        body: &SandboxScaleBody,
    ) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes/{id}/scale")
                .path("id", id)
                .json_of(body),
        )
    }

    /// Stops all loads on a sandbox.
    ///
    /// The response is the report of the last load.
    ///
    /// `DELETE /api/v1/cluster/sandboxes/{id}/load`
    #[inline]
    pub fn sandbox_stop_load(&self, id: impl Display) -> Call<RunReport> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/cluster/sandboxes/{id}/load")
                .path("id", id),
        )
    }
}

/// The body of [`Client::sandbox_clone`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxCloneBody {
    /// The name of the new sandbox. By default, the name of the existing sandbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// The body of [`Client::sandbox_create`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxCreateBody {
    /// Starts the actors that can start now, even if others cannot. The state of the sandbox says
    /// which actors are missing; they start as soon as they can.
    #[serde(default, skip_serializing_if = "is_default")]
    pub best_effort: bool,
    /// The actors to start. May be empty.
    pub children: Vec<ChildRequestInput>,
    /// The isolation of the sandbox: its actors run inside the nodes, or in separate operating
    /// system processes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub isolation: Option<Isolation>,
    /// Labels by which `sandbox.list` can select the sandbox: at most 64, of 1 KiB each.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// The limits on each node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<SandboxLimitsInput>,
    /// A name by which people recognise the sandbox. It need not be unique.
    pub name: String,
    /// The labels that the nodes must have. The label `zone` is the zone of a node.
    #[serde(default, skip_serializing_if = "is_default")]
    pub node_labels: BTreeMap<String, String>,
    /// The nodes to use; all nodes that are up if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// The policy for the actors of a node that is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_node_loss: Option<NodeLoss>,
    /// The strategy that distributes the actors over the nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub placement_strategy: Option<PlacementStrategy>,
    /// The program that runs the actors, with `isolation` = `process`; the program of the nodes if
    /// absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<SandboxProgramInput>,
    /// The rules for restarting an actor that fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restart: Option<RestartRulesInput>,
    /// Deletes the sandbox automatically after this time, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_to_live_s: Option<u32>,
}

/// The query of [`Client::sandbox_events`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxEventsQuery {
    /// Number of past events of the cluster to search first; those about this sandbox are sent.
    /// Ignored if the request has a `Last-Event-ID`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replay: Option<u32>,
}

/// The body of [`Client::sandbox_extend`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxExtendBody {
    /// Keeps the sandbox until somebody deletes it, instead of for a limited time.
    #[serde(default, skip_serializing_if = "is_default")]
    pub forever: bool,
    /// Time from now until the sandbox is deleted, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_to_live_s: Option<u32>,
}

/// The body of [`Client::sandbox_fault`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SandboxFaultBody {
    /// For `cut`: the two nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub between: Option<Vec<String>>,
    /// Maximum number of actors that get the fault on each node. If absent, all actors get it,
    /// except that `kill` kills only one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// For `delay`: the time for which each message waits, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay_ms: Option<u32>,
    /// For all kinds but `kill`: the time after which the fault ends by itself, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u32>,
    /// The kind of the fault.
    pub kind: SandboxFaultKind,
    /// For `drop`: the percentage of the messages that is dropped.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percent: Option<u32>,
    /// Only the actors of this blueprint, or the actor with this name; all actors if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// The query of [`Client::sandbox_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxListQuery {
    /// Only sandboxes whose name contains this text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only sandboxes with this label, `KEY=VALUE` or `KEY`. May be repeated.
    #[serde(default, skip_serializing_if = "is_default")]
    pub label: Vec<String>,
    /// Only sandboxes in this state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<SandboxState>,
    /// Maximum number of rows over all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The body of [`Client::sandbox_load`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxLoadBody {
    /// The time for which messages are sent, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_s: Option<u32>,
    /// The message as JSON, as in `process.message`. In it, the text `$number` stands for the
    /// number of the message, and `$process` for the name of the receiving actor.
    pub message: Value,
    /// Number of messages per second to each actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<u32>,
    /// The name of the run, for `sandbox.report`; by default its start time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
    /// The time after which a message without a reply counts as failed, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout_ms: Option<u32>,
    /// Only the actors of this blueprint, or the actor with this name; all actors if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// The body of [`Client::sandbox_migrate`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxMigrateBody {
    /// Only actors of this blueprint.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blueprint: Option<String>,
    /// Maximum number of actors to move. By default, all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// The node from which the actors move.
    pub from: String,
    /// The node to which the actors move.
    pub to: String,
}

/// The body of [`Client::sandbox_reload`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxReloadBody {
    /// The new program. By default, the program that the nodes run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<SandboxProgramInput>,
    /// Returns to the program that ran before the last reload.
    #[serde(default, skip_serializing_if = "is_default")]
    pub rollback: bool,
}

/// The query of [`Client::sandbox_report`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxReportQuery {
    /// The name of the run. By default, the last run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
    /// Another run to compare with: `RUN`, or `SANDBOX/RUN`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<String>,
    /// Maximum time to wait for the end of the run, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait_ms: Option<u32>,
}

/// The body of [`Client::sandbox_restart`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxRestartBody {
    /// Only actors on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only actors of this blueprint, or the actor with this name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub only: Option<String>,
}

/// The body of [`Client::sandbox_scale`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxScaleBody {
    /// The child to scale: the name of its blueprint or, if several children have that blueprint,
    /// its position in `children`, counted from zero.
    pub child: String,
    /// The new number of actors.
    pub count: u32,
}

/// A fault that was injected on a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AppliedFault {
    /// Number of actors that the fault affects.
    pub actors: u32,
    /// The time at which the fault was injected (RFC 3339).
    pub at: String,
    /// The kind of the fault.
    pub kind: SandboxFaultKind,
    /// The node.
    pub node: String,
}

/// The actors of one child on a node. Their names end in consecutive numbers.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Assigned {
    /// The position of the child in `children`, from zero.
    pub child: u32,
    /// Number of actors.
    pub count: u32,
    /// The number of the first actor.
    pub first: u32,
    /// The node that the actors move from, with their state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
}

/// A comparison of two runs. Each ratio is this run divided by the other one; it is absent if
/// the other one has no such number.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Baseline {
    /// Number of failed messages in the other run.
    pub failed: u64,
    /// The other run's median time to a reply, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p50_ms: Option<f64>,
    /// Ratio of the median times.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p50_ratio: Option<f64>,
    /// The other run's 99th percentile of the time to a reply, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Ratio of the 99th percentiles.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p99_ratio: Option<f64>,
    /// Ratio of the replies per second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replies_per_second_ratio: Option<f64>,
    /// The name of the other run.
    pub run: String,
    /// The sandbox of the other run.
    pub sandbox: String,
}

/// A number of actors of one blueprint.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ChildRequest {
    /// The arguments of the blueprint, the same for all actors.
    #[serde(default)]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the blueprint.
    pub blueprint: String,
    /// Actors that start below each of these actors, and are supervised by it.
    #[serde(default)]
    pub children: Vec<ChildRequest>,
    /// Number of actors to start.
    pub count: u32,
    /// The nodes for these actors, among those of the sandbox; all of them if absent.
    pub nodes: Option<Vec<String>>,
}

/// A number of actors of one blueprint.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ChildRequestInput {
    /// The arguments of the blueprint, the same for all actors.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the blueprint.
    pub blueprint: String,
    /// Actors that start below each of these actors, and are supervised by it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub children: Vec<ChildRequestInput>,
    /// Number of actors to start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// The nodes for these actors, among those of the sandbox; all of them if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
}

/// The isolation of a sandbox from its nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Isolation {
    /// The actors run inside the nodes, under a supervisor of their own.
    InNode,
    /// Each node starts an operating system process for the actors, which can have limits on memory
    /// and CPU. Whatever happens in that process does not affect the node.
    Process,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Isolation { InNode = "in_node", Process = "process", }
}

/// The policy for the actors of a node that is lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeLoss {
    /// The actors start again when the node returns.
    Hold,
    /// The actors start again on the other nodes of the sandbox.
    Reschedule,
    /// The whole sandbox fails, and its `reason` says why.
    Fail,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    NodeLoss { Hold = "hold", Reschedule = "reschedule", Fail = "fail", }
}

/// The strategy for distributing the actors of a sandbox over the nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlacementStrategy {
    /// Spreads the actors over the nodes as evenly as possible.
    Spread,
    /// Puts all actors on one node.
    Pack,
    /// Chooses the node by the name of the actor, so that few actors move if nodes join or leave.
    Uniform,
    /// Puts the actors on the nodes that have the fewest actors.
    LeastLoaded,
    /// Puts the actors on the nodes that each child names.
    Explicit,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    PlacementStrategy { Spread = "spread", Pack = "pack", Uniform = "uniform",
    LeastLoaded = "least_loaded", Explicit = "explicit", }
}

/// The rules for restarting an actor that fails.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RestartRules {
    /// Maximum number of restarts on a node within the restart window. After one more failure, all
    /// actors of the sandbox on that node end.
    pub max_restarts: u32,
    /// The restart window: the period in which restarts are counted, in seconds.
    pub max_seconds: u32,
    /// The actors that restart after a failure. An actor that ends without an error is not
    /// restarted.
    pub strategy: RestartStrategy,
}

/// The rules for restarting an actor that fails.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RestartRulesInput {
    /// Maximum number of restarts on a node within the restart window. After one more failure, all
    /// actors of the sandbox on that node end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_restarts: Option<u32>,
    /// The restart window: the period in which restarts are counted, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seconds: Option<u32>,
    /// The actors that restart after a failure. An actor that ends without an error is not
    /// restarted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub strategy: Option<RestartStrategy>,
}

/// A run over all nodes of a sandbox.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RunReport {
    /// The comparison with another run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<Baseline>,
    /// Number of failed messages for each error.
    #[serde(default, skip_serializing_if = "is_default")]
    pub errors: BTreeMap<String, u64>,
    /// Number of messages that failed: they were not delivered, or got no reply.
    pub failed: u64,
    /// The faults that were injected during the run.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Vec<AppliedFault>,
    /// True if the message has no reply, so that there are no latencies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub has_no_reply: Option<bool>,
    /// The longest time to a reply, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub longest_ms: Option<f64>,
    /// The nodes whose part is missing, because they do not answer or have restarted.
    #[serde(default, skip_serializing_if = "is_default")]
    pub missing: Vec<String>,
    /// Median time to the reply, in ms, from the moment at which the message was due.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p50_ms: Option<f64>,
    /// The 90th percentile of the time to the reply, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p90_ms: Option<f64>,
    /// The 99th percentile of the time to the reply, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Number of actors that failed during the run.
    pub process_failures: u64,
    /// Number of actors that got messages.
    pub processes: u32,
    /// Time for which messages were sent, in ms.
    pub ran_ms: u64,
    /// Number of replies.
    pub replied: u64,
    /// Number of replies per second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replies_per_second: Option<f64>,
    /// The name of the run.
    pub run: String,
    /// The names of all runs that are remembered, the latest last.
    #[serde(default, skip_serializing_if = "is_default")]
    pub runs: Vec<String>,
    /// The sandbox.
    pub sandbox: String,
    /// Number of messages that were sent.
    pub sent: u64,
    /// Number of messages that were not sent, because too many waited for their replies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub skipped: Option<u64>,
    /// The time at which the run began (RFC 3339).
    pub started_at: String,
    /// The state of the run.
    pub state: RunState,
}

/// The state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunState {
    /// Messages are being sent.
    Running,
    /// The run is over.
    Done,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RunState { Running = "running", Done = "done", }
}

/// A sandbox, as known to the voters.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Sandbox {
    /// The requested actors.
    pub children: Vec<ChildRequest>,
    /// Time of creation (RFC 3339).
    pub created_at: String,
    /// The caller who created the sandbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub created_by: Option<String>,
    /// The time at which the sandbox is deleted (RFC 3339); absent if it never expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<String>,
    /// The id of the sandbox.
    pub id: String,
    /// The isolation of the sandbox from its nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub isolation: Option<Isolation>,
    /// The labels of the sandbox.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// The limits on each node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<SandboxLimits>,
    /// The name by which people recognise the sandbox.
    pub name: String,
    /// The labels that the nodes of the sandbox must have.
    #[serde(default, skip_serializing_if = "is_default")]
    pub node_labels: BTreeMap<String, String>,
    /// The requested nodes; all that are up if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// The policy for the actors of a node that is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_node_loss: Option<NodeLoss>,
    /// The node that created the sandbox.
    pub owner: String,
    /// The strategy that distributed the actors over the nodes.
    pub placement_strategy: PlacementStrategy,
    /// The program before the last `sandbox.reload`; the program of the nodes if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub previous_program: Option<SandboxProgram>,
    /// The program that runs the actors; the program of the nodes if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<SandboxProgram>,
    /// The reason for the state, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The rules for restarting an actor that fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restart: Option<RestartRules>,
    /// The part of the sandbox on each node.
    pub shares: Vec<Share>,
    /// The state of the sandbox.
    pub state: SandboxState,
    /// The time to live of the sandbox in seconds, from its creation or its last extension; absent
    /// if it never expires.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_to_live_s: Option<u32>,
    /// True if the sandbox had another program before the last `sandbox.reload`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub was_reloaded: Option<bool>,
}

/// The definition of a sandbox. `sandbox.export` returns it, and `sandbox.create` takes it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SandboxDefinition {
    /// The actors to start. May be empty.
    pub children: Vec<ChildRequest>,
    /// The isolation of the sandbox: its actors run inside the nodes, or in separate operating
    /// system processes.
    pub isolation: Isolation,
    /// Labels by which `sandbox.list` can select the sandbox: at most 64, of 1 KiB each.
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    /// The limits on each node.
    pub limits: SandboxLimits,
    /// A name by which people recognise the sandbox. It need not be unique.
    pub name: String,
    /// The labels that the nodes must have. The label `zone` is the zone of a node.
    #[serde(default)]
    pub node_labels: BTreeMap<String, String>,
    /// The nodes to use; all nodes that are up if absent.
    pub nodes: Option<Vec<String>>,
    /// The policy for the actors of a node that is lost.
    pub on_node_loss: NodeLoss,
    /// The strategy that distributes the actors over the nodes.
    pub placement_strategy: PlacementStrategy,
    /// The program that runs the actors, with `isolation` = `process`; the program of the nodes if
    /// absent.
    pub program: Option<SandboxProgram>,
    /// The rules for restarting an actor that fails.
    pub restart: RestartRules,
    /// Deletes the sandbox automatically after this time, in seconds.
    pub time_to_live_s: Option<u32>,
}

/// The result of deleting a sandbox.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxDeleted {
    /// The id of the sandbox.
    pub id: String,
    /// The nodes that did not answer, or on which actors do not end. The actors there are ended as
    /// soon as possible.
    pub pending: Vec<String>,
    /// The reason for each of these nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub reasons: BTreeMap<String, String>,
    /// Number of actors that were ended.
    pub stopped: u64,
}

/// A kind of fault that affects only one sandbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SandboxFaultKind {
    /// Kills actors.
    Kill,
    /// Delays each message before it is handled.
    Delay,
    /// Drops messages before they are handled.
    Drop,
    /// Cuts the link between two nodes, in a simulated cluster.
    Cut,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SandboxFaultKind { Kill = "kill", Delay = "delay", Drop = "drop", Cut = "cut", }
}

/// The result of injecting a fault.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxFaultResult {
    /// The fault on each node.
    pub faults: Vec<AppliedFault>,
    /// The sandbox.
    pub sandbox: String,
}

/// The limits of a sandbox on each of its nodes. A limit that is absent does not apply.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxLimits {
    /// Maximum number of actors, including those that other actors spawn. An actor beyond the limit
    /// does not start, and all actors of the sandbox on the node end.
    pub actors: Option<u32>,
    /// Maximum CPU time in percent of one processor, with `isolation` = `process`. Without cgroup
    /// v2, it only limits the number of threads.
    pub cpu_percent: Option<u32>,
    /// Maximum number of messages that may wait for one actor. An actor with more fails.
    pub mailbox: Option<u32>,
    /// Maximum memory in MiB, with `isolation` = `process`.
    pub memory_mib: Option<u32>,
    /// Maximum number of messages that the actors handle in a second. Further messages wait.
    pub messages_per_second: Option<u32>,
}

/// The limits of a sandbox on each of its nodes. A limit that is absent does not apply.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxLimitsInput {
    /// Maximum number of actors, including those that other actors spawn. An actor beyond the limit
    /// does not start, and all actors of the sandbox on the node end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<u32>,
    /// Maximum CPU time in percent of one processor, with `isolation` = `process`. Without cgroup
    /// v2, it only limits the number of threads.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_percent: Option<u32>,
    /// Maximum number of messages that may wait for one actor. An actor with more fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mailbox: Option<u32>,
    /// Maximum memory in MiB, with `isolation` = `process`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory_mib: Option<u32>,
    /// Maximum number of messages that the actors handle in a second. Further messages wait.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub messages_per_second: Option<u32>,
}

/// A program on the nodes that runs the actors of a sandbox.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxProgram {
    /// The path of the program, which every node of the sandbox must allow with
    /// `--sandbox-program`.
    pub path: String,
    /// The SHA-256 hash of the program in hex. If it is absent, all nodes must have the same hash
    /// as the first node.
    pub sha256: Option<String>,
}

/// A program on the nodes that runs the actors of a sandbox.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxProgramInput {
    /// The path of the program, which every node of the sandbox must allow with
    /// `--sandbox-program`.
    pub path: String,
    /// The SHA-256 hash of the program in hex. If it is absent, all nodes must have the same hash
    /// as the first node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sha256: Option<String>,
}

/// The state of a sandbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SandboxState {
    /// All actors of the sandbox are running, as far as is known.
    Running,
    /// Some actors of the sandbox do not run: `shares` says why.
    Degraded,
    /// The actors handle no messages until the sandbox is resumed.
    Paused,
    /// The sandbox has ended: `reason` says why. Its record stays until it is deleted.
    Failed,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SandboxState { Running = "running", Degraded = "degraded", Paused = "paused", Failed
    = "failed", }
}

/// The part of a sandbox that runs on one node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Share {
    /// Number of the share's actors that should run but do not, mostly after failures; absent if
    /// none is known. `process.failures` lists the errors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failed: Option<u32>,
    /// The generation of the node that the share was started on.
    pub generation: u64,
    /// The node.
    pub node: String,
    /// The actors of the share; absent if an earlier release created the sandbox.
    #[serde(default, skip_serializing_if = "is_default")]
    pub plan: Vec<Assigned>,
    /// Number of actors that were started on the node.
    pub processes: u32,
    /// The report of the share's node; absent in lists, and if the node does not answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub report: Option<ShareReport>,
    /// The state of the share.
    pub state: ShareState,
}

/// The report of a node on its share.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ShareReport {
    /// Number of all actors, including those that the requested actors spawned.
    pub actors: u32,
    /// CPU time over the last second, in percent of one processor; known with `isolation` =
    /// `process`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_percent: Option<f32>,
    /// Number of requested actors that have ended by themselves, and are not restarted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub done: Option<u32>,
    /// Number of failures of actors so far.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failures: Option<u32>,
    /// The active faults.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Vec<AppliedFault>,
    /// The reason why the node has ended all actors of the share; absent if it has not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub gave_up: Option<String>,
    /// The last error of an actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
    /// Memory in bytes; known with `isolation` = `process`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory_bytes: Option<u64>,
    /// Number of actors that cannot be paused, because they are not instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_paused: Option<u32>,
    /// The reason why the sandbox's new program does not run on the node. The previous program runs
    /// instead.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program_error: Option<String>,
    /// Number of restarts after failures.
    pub restarts: u32,
    /// Number of requested actors that are running.
    pub running: u32,
    /// The node that runs the actors, with `isolation` = `process`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub runs_on: Option<String>,
    /// The error of an actor whose last start has failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub start_error: Option<String>,
    /// Number of waiting messages.
    #[serde(default)]
    pub waiting_messages: u64,
    /// Number of requested actors that should run.
    pub wanted: u32,
}

/// The state of a share, as known to the owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShareState {
    /// The share was started, and its node can be reached and has not restarted since. `failed`
    /// shows if some of its actors no longer run.
    Started,
    /// The node does not answer, so the share may still be running.
    Unreachable,
    /// The node has restarted since, so the share no longer runs.
    Lost,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ShareState { Started = "started", Unreachable = "unreachable", Lost = "lost", }
}
