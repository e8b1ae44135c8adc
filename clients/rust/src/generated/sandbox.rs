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

    /// Creates a sandbox: processes on several nodes that start and end together.
    ///
    /// If one node cannot start its share, the other nodes end theirs, unless `best_effort` is set.
    /// The voters keep the definition, so any node can change or delete the sandbox, and it
    /// outlives them all. A repeated request with the same `Idempotency-Key` to the same node does
    /// not create another sandbox.
    ///
    /// `POST /api/v1/cluster/sandboxes`
    #[inline]
    pub fn sandbox_create(&self, body: &SandboxCreateBody) -> Call<Sandbox> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/sandboxes").json_of(body),
        )
    }

    /// Deletes a sandbox and ends its processes on every node, from the leaves up.
    ///
    /// A node that does not respond is listed as pending, and its processes end as soon as it
    /// responds. `reasons` names processes that do not end.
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
    /// Returns those that went on. Cuts between nodes end by themselves.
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

    /// Streams what happens to a sandbox: changes, lost nodes, failed and restarted processes.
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

    /// Returns the definition of a sandbox, which `sandbox.create` takes, also on another cluster.
    ///
    /// `arsenal sandbox export ID > FILE` writes a file for `arsenal sandbox create --file`.
    ///
    /// `GET /api/v1/cluster/sandboxes/{id}/definition`
    #[inline]
    pub fn sandbox_export(&self, id: impl Display) -> Call<SandboxDefinition> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/sandboxes/{id}/definition").path("id", id),
        )
    }

    /// Changes the time for which a sandbox lives, counted from now.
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

    /// Begins a fault that concerns the processes of one sandbox alone.
    ///
    /// `kill` ends processes, `delay` and `drop` concern the messages of instrumented actors, and
    /// `cut` a link between nodes of a simulated cluster. All but `kill` end by themselves.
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

    /// Shows a sandbox: its definition, its state, and the reports of its nodes.
    ///
    /// `shares` has the wanted and the running processes of each node, their restarts, errors and
    /// resources.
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

    /// Sends messages to processes of a sandbox, to test them.
    ///
    /// The response is the first report. `sandbox.report` has the latencies and failures, and
    /// compares runs. Each node sends to its own processes, at this rate whether they reply or not.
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

    /// Moves processes of a sandbox to another node, with their state.
    ///
    /// The state travels if its type derives `ArsenalState` and the blueprint reads it. Otherwise,
    /// the processes start anew.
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

    /// Pauses all actors of a sandbox: messages wait until it is resumed.
    ///
    /// Only instrumented actors can be paused; `not_paused` in the reports counts the others.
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

    /// Lets a sandbox run another program, or the previous one again.
    ///
    /// For sandboxes with `isolation` = `process`. The new program starts beside the old one, which
    /// ends as soon as the processes of the new one run. If they do not start on all nodes, the old
    /// program stays.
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

    /// Reports what happened during a load on a sandbox: latencies, failures, faults.
    ///
    /// `baseline` compares it with another run, also of another sandbox, such as one with another
    /// version of the program.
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

    /// Restarts processes of a sandbox: all, or those on one node, of one blueprint, or with one
    /// name.
    ///
    /// A sandbox that has failed starts again as a whole, on the nodes that are there. Processes
    /// whose node is not in the cluster start on other nodes.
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

    /// Lets the actors of a paused sandbox continue.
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

    /// Changes the number of processes of one child.
    ///
    /// Processes that run already stay where they are, as far as they are wanted.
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

    /// Ends the loads on a sandbox.
    ///
    /// Returns the report of the last one.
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
    /// The name of the new sandbox; that of the existing one if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// The body of [`Client::sandbox_create`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxCreateBody {
    /// Starts what can be started now. The state of the sandbox says what is missing; it starts as
    /// soon as that is possible.
    #[serde(default, skip_serializing_if = "is_default")]
    pub best_effort: bool,
    /// The processes to start. May be empty.
    pub children: Vec<ChildRequestInput>,
    /// The separation of the sandbox from its nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub isolation: Option<Isolation>,
    /// Labels of the sandbox, by which `sandbox.list` can select it: at most 64, of 1 KiB each.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// The limits on each node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<SandboxLimitsInput>,
    /// The name of the sandbox, as text for users. It need not be unique.
    pub name: String,
    /// The labels that the nodes must have. The label `zone` is the zone of a node.
    #[serde(default, skip_serializing_if = "is_default")]
    pub node_labels: BTreeMap<String, String>,
    /// The nodes to use; all nodes that are up if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// The consequence for the processes of a lost node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_node_loss: Option<NodeLoss>,
    /// The placement of the processes on the nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub placement_strategy: Option<PlacementStrategy>,
    /// The program of the sandbox, with `isolation` = `process`; that of the nodes if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<SandboxProgramInput>,
    /// The reaction to a process that fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restart: Option<RestartRulesInput>,
    /// Time in seconds after which the sandbox is deleted; never if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_to_live_s: Option<u32>,
}

/// The query of [`Client::sandbox_events`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxEventsQuery {
    /// Starts with those among this many of the last events of the cluster, if the request has no
    /// `Last-Event-ID`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replay: Option<u32>,
}

/// The body of [`Client::sandbox_extend`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxExtendBody {
    /// Lets it live until it is deleted by hand, instead of a time.
    #[serde(default, skip_serializing_if = "is_default")]
    pub forever: bool,
    /// Time in seconds after which it is deleted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_to_live_s: Option<u32>,
}

/// The body of [`Client::sandbox_fault`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SandboxFaultBody {
    /// For `cut`: the two nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub between: Option<Vec<String>>,
    /// Maximum number of processes on each node; all if absent. `kill` takes one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// For `delay`: the time in ms for which each message waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay_ms: Option<u32>,
    /// Duration in ms of all but `kill`. The fault ends by itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u32>,
    /// The kind of the fault.
    pub kind: SandboxFaultKind,
    /// For `drop`: the part of the messages that is dropped, in percent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percent: Option<u32>,
    /// Only processes of this blueprint, or the one with this name; all if absent.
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
    /// Duration in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_s: Option<u32>,
    /// The message as JSON, as in `process.message`. In it, the text `$number` stands for the
    /// number of the message, and `$process` for the name of its receiver.
    pub message: Value,
    /// Number of messages per second to each process.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<u32>,
    /// The name of the run, for `sandbox.report`; by default the time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
    /// Time in ms after which a missing reply counts as failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout_ms: Option<u32>,
    /// Only processes of this blueprint, or the one with this name; all if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// The body of [`Client::sandbox_migrate`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxMigrateBody {
    /// Only processes of this blueprint.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blueprint: Option<String>,
    /// Maximum number of processes; all if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// The node that they are on.
    pub from: String,
    /// The node that they move to.
    pub to: String,
}

/// The body of [`Client::sandbox_reload`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxReloadBody {
    /// The new program; that of the nodes if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<SandboxProgramInput>,
    /// Returns to the program before the last reload instead.
    #[serde(default, skip_serializing_if = "is_default")]
    pub rollback: bool,
}

/// The query of [`Client::sandbox_report`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxReportQuery {
    /// The name of the run; the last one if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<String>,
    /// Another run to compare with: `RUN`, or `SANDBOX/RUN`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<String>,
    /// Maximum time in ms to wait for the end of the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub wait_ms: Option<u32>,
}

/// The body of [`Client::sandbox_restart`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxRestartBody {
    /// Only processes on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only processes of this blueprint, or the one with this name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub only: Option<String>,
}

/// The body of [`Client::sandbox_scale`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SandboxScaleBody {
    /// The blueprint of the child; its position in `children`, from zero, if several have the same.
    pub child: String,
    /// The new number of processes.
    pub count: u32,
}

/// A fault that was applied on a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AppliedFault {
    /// Number of actors that it concerns.
    pub actors: u32,
    /// The time at which it began (RFC 3339).
    pub at: String,
    /// The kind of the fault.
    pub kind: SandboxFaultKind,
    /// The node.
    pub node: String,
}

/// Some processes of one child on a node. Their names end in consecutive numbers.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Assigned {
    /// The position of the child in `children`, from zero.
    pub child: u32,
    /// Number of processes.
    pub count: u32,
    /// The number of the first process.
    pub first: u32,
    /// The node that they move from, with their state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
}

/// A comparison of two runs. Each ratio is this run divided by the other one; it is absent if
/// the other one has no such number.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Baseline {
    /// Its number of messages without the expected result.
    pub failed: u64,
    /// Its median time to a reply, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p50_ms: Option<f64>,
    /// Ratio of the median times.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p50_ratio: Option<f64>,
    /// Its time for 99 % of the replies, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Ratio of the times for 99 % of the replies.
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

/// Some processes of one blueprint.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ChildRequest {
    /// The arguments of the blueprint, the same for all processes.
    #[serde(default)]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the blueprint.
    pub blueprint: String,
    /// Processes that start below each of these processes, which supervises them.
    #[serde(default)]
    pub children: Vec<ChildRequest>,
    /// Number of processes to start.
    pub count: u32,
    /// The nodes for these processes, among those of the sandbox; all of them if absent.
    pub nodes: Option<Vec<String>>,
}

/// Some processes of one blueprint.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ChildRequestInput {
    /// The arguments of the blueprint, the same for all processes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the blueprint.
    pub blueprint: String,
    /// Processes that start below each of these processes, which supervises them.
    #[serde(default, skip_serializing_if = "is_default")]
    pub children: Vec<ChildRequestInput>,
    /// Number of processes to start.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u32>,
    /// The nodes for these processes, among those of the sandbox; all of them if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
}

/// The separation of a sandbox from its nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Isolation {
    /// Its processes run in the nodes, under a supervisor of their own.
    InNode,
    /// Each node starts an operating system process for them, which can have limits on memory and
    /// CPU. Whatever happens in it does not affect the node.
    Process,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Isolation { InNode = "in_node", Process = "process", }
}

/// The consequence for the processes of a lost node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeLoss {
    /// They start again when the node returns.
    Hold,
    /// They start again on the other nodes of the sandbox.
    Reschedule,
    /// The whole sandbox ends, and says why.
    Fail,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    NodeLoss { Hold = "hold", Reschedule = "reschedule", Fail = "fail", }
}

/// The strategy for distributing the processes of a sandbox over the nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PlacementStrategy {
    /// As evenly over the nodes as possible.
    Spread,
    /// All on one node.
    Pack,
    /// By the names of the processes, so that few of them move if nodes come or go.
    Uniform,
    /// On the nodes with the fewest processes.
    LeastLoaded,
    /// On the nodes that each child names.
    Explicit,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    PlacementStrategy { Spread = "spread", Pack = "pack", Uniform = "uniform",
    LeastLoaded = "least_loaded", Explicit = "explicit", }
}

/// The reaction to a process that fails.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RestartRules {
    /// Number of restarts on a node within `max_seconds`. After one more, all processes of the
    /// sandbox on the node end.
    pub max_restarts: u32,
    /// The period in which restarts are counted, in seconds.
    pub max_seconds: u32,
    /// The processes that start again. A process that ends without an error does not.
    pub strategy: RestartStrategy,
}

/// The reaction to a process that fails.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RestartRulesInput {
    /// Number of restarts on a node within `max_seconds`. After one more, all processes of the
    /// sandbox on the node end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_restarts: Option<u32>,
    /// The period in which restarts are counted, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seconds: Option<u32>,
    /// The processes that start again. A process that ends without an error does not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub strategy: Option<RestartStrategy>,
}

/// A run over all nodes of a sandbox.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RunReport {
    /// The comparison with another run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<Baseline>,
    /// The same by error.
    #[serde(default, skip_serializing_if = "is_default")]
    pub errors: BTreeMap<String, u64>,
    /// Number of messages without the expected result.
    pub failed: u64,
    /// The faults of the time.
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
    /// The same for 90 % of the replies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p90_ms: Option<f64>,
    /// The same for 99 % of the replies.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Number of processes that failed meanwhile.
    pub process_failures: u64,
    /// Number of processes that got messages.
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
    /// The time at which it began (RFC 3339).
    pub started_at: String,
    /// The state of the run.
    pub state: RunState,
}

/// The state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunState {
    /// Messages are being sent.
    Running,
    /// It is over.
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
    /// The requested processes.
    pub children: Vec<ChildRequest>,
    /// Time of creation (RFC 3339).
    pub created_at: String,
    /// The user who created it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub created_by: Option<String>,
    /// The time at which it is deleted (RFC 3339); absent if it lives for ever.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expires_at: Option<String>,
    /// The id of the sandbox.
    pub id: String,
    /// The separation from its nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub isolation: Option<Isolation>,
    /// Its labels.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// The limits on each node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<SandboxLimits>,
    /// The name of the sandbox, for people.
    pub name: String,
    /// The labels that its nodes must have.
    #[serde(default, skip_serializing_if = "is_default")]
    pub node_labels: BTreeMap<String, String>,
    /// The requested nodes; all that are up if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// The consequence for the processes of a lost node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_node_loss: Option<NodeLoss>,
    /// The node that created it.
    pub owner: String,
    /// The strategy that distributed its processes over the nodes.
    pub placement_strategy: PlacementStrategy,
    /// That program; that of the nodes if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub previous_program: Option<SandboxProgram>,
    /// The program that runs its processes; that of the nodes if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<SandboxProgram>,
    /// The reason for its state, if there is one to know.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The reaction to a process that fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restart: Option<RestartRules>,
    /// The share of each node.
    pub shares: Vec<Share>,
    /// The state of the sandbox.
    pub state: SandboxState,
    /// Time in seconds for which it lives, from its creation or its last extension; absent if it
    /// lives for ever.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_to_live_s: Option<u32>,
    /// True if the sandbox had another program before the last `sandbox.reload`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub was_reloaded: Option<bool>,
}

/// The definition of a sandbox. `sandbox.export` returns it, and `sandbox.create` takes it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SandboxDefinition {
    /// The processes to start. May be empty.
    pub children: Vec<ChildRequest>,
    /// The separation of the sandbox from its nodes.
    pub isolation: Isolation,
    /// Labels of the sandbox, by which `sandbox.list` can select it: at most 64, of 1 KiB each.
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    /// The limits on each node.
    pub limits: SandboxLimits,
    /// The name of the sandbox, as text for users. It need not be unique.
    pub name: String,
    /// The labels that the nodes must have. The label `zone` is the zone of a node.
    #[serde(default)]
    pub node_labels: BTreeMap<String, String>,
    /// The nodes to use; all nodes that are up if absent.
    pub nodes: Option<Vec<String>>,
    /// The consequence for the processes of a lost node.
    pub on_node_loss: NodeLoss,
    /// The placement of the processes on the nodes.
    pub placement_strategy: PlacementStrategy,
    /// The program of the sandbox, with `isolation` = `process`; that of the nodes if absent.
    pub program: Option<SandboxProgram>,
    /// The reaction to a process that fails.
    pub restart: RestartRules,
    /// Time in seconds after which the sandbox is deleted; never if absent.
    pub time_to_live_s: Option<u32>,
}

/// The result of deleting a sandbox.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxDeleted {
    /// The id of the sandbox.
    pub id: String,
    /// The nodes that did not answer, or on which processes do not end. They are ended as soon as
    /// that is possible.
    pub pending: Vec<String>,
    /// The reason for each of these nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub reasons: BTreeMap<String, String>,
    /// Number of processes that were ended.
    pub stopped: u64,
}

/// A kind of fault that concerns one sandbox alone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SandboxFaultKind {
    /// Kills processes.
    Kill,
    /// Lets each message wait before it is handled.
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

/// The result of a request for a fault.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxFaultResult {
    /// The fault on each node.
    pub faults: Vec<AppliedFault>,
    /// The sandbox.
    pub sandbox: String,
}

/// The limits of a sandbox on each of its nodes. An absent one does not apply.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxLimits {
    /// Number of actors, including those that its processes start. One more does not start, and all
    /// of them end.
    pub actors: Option<u32>,
    /// CPU time in percent of one processor, with `isolation` = `process`. Without cgroup v2, it
    /// only limits the number of threads.
    pub cpu_percent: Option<u32>,
    /// Number of messages that may wait for one actor. An actor with more fails.
    pub mailbox: Option<u32>,
    /// Memory in MiB, with `isolation` = `process`.
    pub memory_mib: Option<u32>,
    /// Number of messages that its actors handle in a second. If there are more, they have to wait.
    pub messages_per_second: Option<u32>,
}

/// The limits of a sandbox on each of its nodes. An absent one does not apply.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxLimitsInput {
    /// Number of actors, including those that its processes start. One more does not start, and all
    /// of them end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<u32>,
    /// CPU time in percent of one processor, with `isolation` = `process`. Without cgroup v2, it
    /// only limits the number of threads.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_percent: Option<u32>,
    /// Number of messages that may wait for one actor. An actor with more fails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mailbox: Option<u32>,
    /// Memory in MiB, with `isolation` = `process`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory_mib: Option<u32>,
    /// Number of messages that its actors handle in a second. If there are more, they have to wait.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub messages_per_second: Option<u32>,
}

/// A program on the nodes that runs the processes of a sandbox.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxProgram {
    /// Its path, which every node of the sandbox must allow with `--sandbox-program`.
    pub path: String,
    /// Its SHA-256 hash in hex. If it is absent, that of the first node applies to all.
    pub sha256: Option<String>,
}

/// A program on the nodes that runs the processes of a sandbox.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SandboxProgramInput {
    /// Its path, which every node of the sandbox must allow with `--sandbox-program`.
    pub path: String,
    /// Its SHA-256 hash in hex. If it is absent, that of the first node applies to all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sha256: Option<String>,
}

/// The state of a sandbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SandboxState {
    /// All its processes should run, as far as is known.
    Running,
    /// Some of its processes do not run: `shares` says why.
    Degraded,
    /// Its actors handle no messages until it is resumed.
    Paused,
    /// It has ended: `reason` says why. Its record stays until it is deleted.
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
    /// Number of its processes that should run and do not, mostly after failures; absent if none is
    /// known. `cluster/failures` lists the errors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failed: Option<u32>,
    /// The generation of the node that the share was started on.
    pub generation: u64,
    /// The node.
    pub node: String,
    /// Its processes; absent if an earlier release created the sandbox.
    #[serde(default, skip_serializing_if = "is_default")]
    pub plan: Vec<Assigned>,
    /// Number of processes that were started on the node.
    pub processes: u32,
    /// The report of its node; absent in lists, and if the node does not answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub report: Option<ShareReport>,
    /// The state of the share.
    pub state: ShareState,
}

/// The report of a node on its share.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ShareReport {
    /// Number of all actors, including those that the processes started.
    pub actors: u32,
    /// CPU time over the last second, in percent of one processor; known with `isolation` =
    /// `process`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_percent: Option<f32>,
    /// Number of them that have ended by themselves, and are not to run again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub done: Option<u32>,
    /// Number of failures of processes so far.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failures: Option<u32>,
    /// The faults that go on.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Vec<AppliedFault>,
    /// The reason for which the node has ended all of them; absent if it has not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub gave_up: Option<String>,
    /// The last error of a process.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
    /// Memory in bytes; known with `isolation` = `process`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory_bytes: Option<u64>,
    /// Number of actors that cannot be paused, because they are not instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_paused: Option<u32>,
    /// The reason for which the program that the sandbox should have does not run on the node, so
    /// that the earlier one does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program_error: Option<String>,
    /// Number of restarts after failures.
    pub restarts: u32,
    /// Number of them that run.
    pub running: u32,
    /// The node that runs the processes, with `isolation` = `process`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub runs_on: Option<String>,
    /// The error of a process whose last start has failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub start_error: Option<String>,
    /// Number of waiting messages.
    #[serde(default)]
    pub waiting_messages: u64,
    /// Number of processes that should run.
    pub wanted: u32,
}

/// The state of a share, as known to the owner.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ShareState {
    /// The share was started, and its node can be reached and has not restarted since. `failed`
    /// shows if some of its processes no longer run.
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
