//! The operations `supervisor.*` and their types.

use super::*;

impl Client {
    /// Creates a backup of the cluster's children, sandboxes and settings.
    ///
    /// The backup has all records that the voters keep, at one revision, with every change that was
    /// acknowledged before the request. It needs a majority of the voters. `supervisor.restore`
    /// accepts the response unchanged, on this or another cluster.
    ///
    /// `GET /api/v1/supervisor/backup`
    #[inline]
    pub fn supervisor_backup(&self) -> Call<Backup> {
        Call::json(self, Request::get("/api/v1/supervisor/backup"))
    }

    /// Deletes a group of children.
    ///
    /// The children keep running, and each of them then restarts on its own.
    ///
    /// `DELETE /api/v1/supervisor/groups/{name}`
    #[inline]
    pub fn supervisor_delete_group(&self, name: impl Display) -> Call<GroupRow> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/supervisor/groups/{name}")
                .path("name", name),
        )
    }

    /// Deletes an invalid record that the voters keep.
    ///
    /// Use this operation if the usual operation for that kind of record cannot name or read the
    /// record. Valid records are refused. The response shows the record as it was.
    ///
    /// `DELETE /api/v1/supervisor/records`
    #[inline]
    pub fn supervisor_delete_record(
        &self,
        query: &SupervisorDeleteRecordQuery,
    ) -> Call<BackupRecord> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/supervisor/records").query_of(query),
        )
    }

    /// Moves all children off a node, which stays in the cluster.
    ///
    /// No child runs on the node until `supervisor.undrain`. To make a node leave the cluster, use
    /// `node.drain`, which also moves its children first.
    ///
    /// `POST /api/v1/supervisor/nodes/{node}/drain`
    #[inline]
    pub fn supervisor_drain(&self, node: impl Display) -> Call<Redistribution> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/supervisor/nodes/{node}/drain")
                .path("node", node),
        )
    }

    /// Shows one child of the cluster.
    ///
    /// `GET /api/v1/supervisor/children/{name}`
    #[inline]
    pub fn supervisor_inspect_child(&self, name: impl Display) -> Call<ChildRow> {
        Call::json(
            self,
            Request::get("/api/v1/supervisor/children/{name}").path("name", name),
        )
    }

    /// Lists all supervisors.
    ///
    /// The rows have the same format as in `process.list`. Sort by `children` to see the largest
    /// supervisors, by `children_failed` to see those with the most failures below them, and by
    /// `restarts` to see those that restart most often themselves. To see the tree below a
    /// supervisor, use `supervisor.trees` with `root`.
    ///
    /// `GET /api/v1/supervisors`
    #[inline]
    pub fn supervisor_list(
        &self,
        query: &SupervisorListQuery,
    ) -> Call<Gathered<Page<Process>>> {
        Call::json(self, Request::get("/api/v1/supervisors").query_of(query))
    }

    /// Lists the children of the cluster, with their state.
    ///
    /// `why_not_running` says why a child does not run. Every node knows all children, so no other
    /// node is asked.
    ///
    /// `GET /api/v1/supervisor/children`
    #[inline]
    pub fn supervisor_list_children(
        &self,
        query: &SupervisorListChildrenQuery,
    ) -> Call<Page<ChildRow>> {
        Call::json(self, Request::get("/api/v1/supervisor/children").query_of(query))
    }

    /// Lists the groups of children that restart together.
    ///
    /// `GET /api/v1/supervisor/groups`
    #[inline]
    pub fn supervisor_list_groups(&self) -> Call<Vec<GroupRow>> {
        Call::json(self, Request::get("/api/v1/supervisor/groups"))
    }

    /// Moves a child to another node, with its state.
    ///
    /// The child keeps its state if the state's type derives `ArsenalState` and the blueprint reads
    /// it. Messages that arrive meanwhile are forwarded. The child stays on the new node for as
    /// long as that node can run it.
    ///
    /// `POST /api/v1/supervisor/children/{name}/move`
    #[inline]
    pub fn supervisor_move_child(
        &self,
        name: impl Display,
        body: &SupervisorMoveChildBody,
    ) -> Call<ChildRow> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/supervisor/children/{name}/move")
                .path("name", name)
                .json_of(body),
        )
    }

    /// Pauses all optional moves of children between nodes.
    ///
    /// Children of a lost or drained node still move.
    ///
    /// `POST /api/v1/supervisor/pause`
    #[inline]
    pub fn supervisor_pause(&self) -> Call<Redistribution> {
        Call::json(self, Request::new(Method::POST, "/api/v1/supervisor/pause"))
    }

    /// Moves each child to the node that its placement prefers.
    ///
    /// The children move a few at a time. The response lists the moves. `supervisor.what_if` shows
    /// them without moving anything.
    ///
    /// `POST /api/v1/supervisor/rebalance`
    #[inline]
    pub fn supervisor_rebalance(&self) -> Call<Vec<PlannedMove>> {
        Call::json(self, Request::new(Method::POST, "/api/v1/supervisor/rebalance"))
    }

    /// Restarts the actor of a child.
    ///
    /// This also starts a child that the cluster has given up on after too many restarts.
    ///
    /// `POST /api/v1/supervisor/children/{name}/restart`
    #[inline]
    pub fn supervisor_restart_child(&self, name: impl Display) -> Call<ChildRow> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/supervisor/children/{name}/restart")
                .path("name", name),
        )
    }

    /// Restores the children, sandboxes and settings from a backup.
    ///
    /// If any record is invalid, nothing is written; a dry run checks the records, too. Records
    /// that exist stay as they are, unless `replace` is set, so a request can be repeated. A large
    /// backup can be sent in parts, in the order of its records.
    ///
    /// `POST /api/v1/supervisor/restore`
    #[inline]
    pub fn supervisor_restore(&self, body: &SupervisorRestoreBody) -> Call<Restored> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/supervisor/restore").json_of(body),
        )
    }

    /// Resumes the moves of children after `supervisor.pause`.
    ///
    /// `POST /api/v1/supervisor/resume`
    #[inline]
    pub fn supervisor_resume(
        &self,
        body: &SupervisorResumeBody,
    ) -> Call<Redistribution> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/supervisor/resume").json_of(body),
        )
    }

    /// Creates a backup from this node's copy, which may be out of date.
    ///
    /// Unlike `supervisor.backup`, it works without a majority of the voters. `supervisor.show` has
    /// the revision of the copy.
    ///
    /// `GET /api/v1/supervisor/salvage`
    #[inline]
    pub fn supervisor_salvage(&self) -> Call<Backup> {
        Call::json(self, Request::get("/api/v1/supervisor/salvage"))
    }

    /// Creates or replaces a group of children that restart together.
    ///
    /// The children may run on different nodes. When a child that has failed or was lost with its
    /// node runs again, the strategy says which other children restart. A move or a requested
    /// restart of a child restarts no other child.
    ///
    /// `PUT /api/v1/supervisor/groups/{name}`
    #[inline]
    pub fn supervisor_set_group(
        &self,
        name: impl Display,
        body: &SupervisorSetGroupBody,
    ) -> Call<GroupRow> {
        Call::json(
            self,
            Request::new(Method::PUT, "/api/v1/supervisor/groups/{name}")
                .path("name", name)
                .json_of(body),
        )
    }

    /// Shows the state of the cluster's supervisor.
    ///
    /// The response says how many children should run, how many do, and how children move between
    /// nodes.
    ///
    /// `GET /api/v1/supervisor`
    #[inline]
    pub fn supervisor_show(&self) -> Call<SupervisorState> {
        Call::json(self, Request::get("/api/v1/supervisor"))
    }

    /// Starts a child: an actor that the cluster keeps running.
    ///
    /// If the child's node is lost, another node takes over. The response says on which node the
    /// child runs. Without a majority of the voters, only `eventual` children can be started: the
    /// node stores such a child, answers with `is_unconfirmed`, and hands it to the voters later. A
    /// child survives a restart of all nodes if they have data directories.
    ///
    /// `POST /api/v1/supervisor/children`
    #[inline]
    pub fn supervisor_start_child(
        &self,
        body: &SupervisorStartChildBody,
    ) -> Call<ChildRow> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/supervisor/children").json_of(body),
        )
    }

    /// Deletes a child of the cluster, and stops its actor.
    ///
    /// The response shows the child as it was.
    ///
    /// `DELETE /api/v1/supervisor/children/{name}`
    #[inline]
    pub fn supervisor_terminate_child(&self, name: impl Display) -> Call<ChildRow> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/supervisor/children/{name}")
                .path("name", name),
        )
    }

    /// Shows all supervision trees, and marks the failing branches.
    ///
    /// `failing` marks an unhealthy actor and all its supervisors, even if the unhealthy actor
    /// itself is not shown. `failing=true` shows only those paths, and `health` describes the
    /// problem. If there are many actors, the upper levels are shown. `omitted` counts the actors
    /// that are deeper than `depth`, exceed `limit`, or do not fit into one response (0.7 MB per
    /// node). To see lower levels, use `root`.
    ///
    /// `GET /api/v1/cluster/supervision-trees`
    #[inline]
    pub fn supervisor_trees(
        &self,
        query: &SupervisorTreesQuery,
    ) -> Call<Gathered<BTreeMap<String, SupervisionTrees>>> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/supervision-trees").query_of(query),
        )
    }

    /// Lets a drained node run children again.
    ///
    /// `supervisor.rebalance` moves the node's former children back.
    ///
    /// `POST /api/v1/supervisor/nodes/{node}/undrain`
    #[inline]
    pub fn supervisor_undrain(&self, node: impl Display) -> Call<Redistribution> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/supervisor/nodes/{node}/undrain")
                .path("node", node),
        )
    }

    /// Shows which children would move if nodes stop, or on a rebalance.
    ///
    /// Nothing changes. `obstacle` reports a state that is too large to move. Entities are listed
    /// only if they have an obstacle.
    ///
    /// `GET /api/v1/supervisor/what-if`
    #[inline]
    pub fn supervisor_what_if(
        &self,
        query: &SupervisorWhatIfQuery,
    ) -> Call<Vec<PlannedMove>> {
        Call::json(self, Request::get("/api/v1/supervisor/what-if").query_of(query))
    }
}

/// The query of [`Client::supervisor_delete_record`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorDeleteRecordQuery {
    /// The kind of the record, as in a backup.
    pub kind: String,
    /// The name of the record, as in a backup.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// The query of [`Client::supervisor_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorListQuery {
    /// Only supervisors on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only supervisors with a matching name in Arsenal or in ractor: a substring, or the whole
    /// name with `*` as wildcard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    /// Case-sensitive.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Only supervisors with this lifecycle status.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<ProcessStatus>,
    /// Includes the internal actors of Arsenal and of ractor_cluster.
    #[serde(default, skip_serializing_if = "is_default")]
    pub include_internal: bool,
    /// The metric to sort by. Without it, rows are sorted by node and start time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sort: Option<SortKey>,
    /// The sort order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<Order>,
    /// Maximum number of rows over all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The query of [`Client::supervisor_list_children`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorListChildrenQuery {
    /// Only children whose name contains this text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only children that this node is responsible for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only children in this state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<ChildState>,
    /// Only children that do not run.
    #[serde(default, skip_serializing_if = "is_default")]
    pub not_running: bool,
    /// Maximum number of rows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The body of [`Client::supervisor_move_child`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorMoveChildBody {
    /// The node to which the child moves. If absent, the child stays where it is, and loses its tie
    /// to the node of an earlier move.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// The body of [`Client::supervisor_restore`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorRestoreBody {
    /// The records, as `supervisor.backup` returns them.
    pub records: Vec<BackupRecord>,
    /// Replaces records that exist.
    #[serde(default, skip_serializing_if = "is_default")]
    pub replace: bool,
}

/// The body of [`Client::supervisor_resume`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorResumeBody {
    /// Lets children move to nodes that join, if their placement prefers those nodes. Unchanged if
    /// absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_join: Option<bool>,
}

/// The body of [`Client::supervisor_set_group`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct SupervisorSetGroupBody {
    /// The names of the children. With `rest_for_one`, each depends on those before it.
    pub children: Vec<String>,
    /// The children that restart after one has failed: `one_for_all` or `rest_for_one`.
    pub strategy: RestartStrategy,
}

/// The body of [`Client::supervisor_start_child`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorStartChildBody {
    /// The arguments of the blueprint. `blueprint.inspect` shows their schema.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the blueprint.
    pub blueprint: String,
    /// The behaviour during a network partition: an `eventual` child may run once on each side, and
    /// a `strict` child never runs twice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub class: Option<ChildClass>,
    /// The labels that the child's node must have. The label `zone` is the zone of a node.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// Maximum number of restarts within the restart window. After that, the child stays stopped.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_restarts: Option<u32>,
    /// The restart window: the period in which restarts are counted, in seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_seconds: Option<u32>,
    /// The name of the child and of its actor; generated if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The nodes that the child may run on; all nodes if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// The rule that chooses the child's node: `uniform`, `least_loaded`, or a rule of the program.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub placement: Option<String>,
    /// The cases in which the child is restarted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restart: Option<RestartPolicy>,
    /// The time that the child's actor gets to stop before it is killed, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shutdown_ms: Option<u32>,
}

/// The query of [`Client::supervisor_trees`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorTreesQuery {
    /// Only the trees of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Number of levels to show. The maximum is 60, because JSON parsers limit nesting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub depth: Option<u32>,
    /// Maximum number of actors per node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// Only paths to actors with a matching name in Arsenal or in ractor: a substring, or the whole
    /// name with `*` as wildcard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only paths to actors of a matching type: a substring, or the whole name with `*` as
    /// wildcard.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Only paths to unhealthy actors.
    #[serde(default, skip_serializing_if = "is_default")]
    pub failing: bool,
    /// Only the tree below this actor, given by id, name or `name@node`. Nodes without this actor
    /// return no trees.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub root: Option<String>,
}

/// The query of [`Client::supervisor_what_if`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct SupervisorWhatIfQuery {
    /// The nodes that would stop. If none is given, the response shows the moves that
    /// `supervisor.rebalance` would make.
    #[serde(default, skip_serializing_if = "is_default")]
    pub without: Vec<String>,
}

/// Everything that the voters keep for the cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Backup {
    /// The records.
    pub records: Vec<BackupRecord>,
}

/// A record of the voters.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct BackupRecord {
    /// The kind of record.
    pub kind: String,
    /// The name of the record within its kind.
    pub name: String,
    /// The content of the record.
    pub value: Value,
}

/// The class of a child, which says whether it may run on both sides of a network partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChildClass {
    /// The child may run once on each side. After the partition, the older actor continues, and the
    /// other one ends.
    Eventual,
    /// The child never runs twice. It runs only on the side with the majority of the voters.
    Strict,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ChildClass { Eventual = "eventual", Strict = "strict", }
}

/// The state of a child, as its responsible node reports it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ChildReport {
    /// The last error of the child's actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_error: Option<String>,
    /// The id of the child's actor, while it runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pid: Option<String>,
    /// Number of restarts on this node.
    #[serde(default)]
    pub restarts: u32,
    /// Number of restarts that are left in the current period.
    #[serde(default)]
    pub restarts_left: u32,
    /// The time since which the state holds (RFC 3339).
    pub since: String,
    /// The state.
    pub state: ChildState,
}

/// A child, with its desired and its actual state.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ChildRow {
    /// The definition of the child: how it should run.
    pub desired: DesiredChild,
    /// The node that the child's placement chooses; absent if no node fits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub desired_node: Option<String>,
    /// True if the voters have not stored the child yet. Only the answering node has stored it, and
    /// sends it to the voters as soon as they can decide again.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub is_unconfirmed: Option<bool>,
    /// The name of the child, and of its actor.
    pub name: String,
    /// The node that is responsible for the child; absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The actual state of the child; absent if no node is responsible for it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub report: Option<ChildReport>,
    /// The reason why the child does not run; absent if it runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why_not_running: Option<String>,
}

/// The state of a child on the node that is responsible for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ChildState {
    /// The child's actor is starting.
    Starting,
    /// The child's actor is running.
    Running,
    /// The child's actor has ended, and is restarted after a delay.
    Waiting,
    /// The child was restarted too often, and stays stopped. `supervisor.restart_child` starts it
    /// again.
    GaveUp,
    /// The child is moving to another node.
    Moving,
    /// The child has ended and is not restarted. It is removed in a moment.
    Done,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ChildState { Starting = "starting", Running = "running", Waiting = "waiting", GaveUp
    = "gave_up", Moving = "moving", Done = "done", }
}

/// The definition of a child. The voters keep it, so it outlives any single node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DesiredChild {
    /// The arguments of the blueprint.
    #[serde(default)]
    pub arguments: BTreeMap<String, Value>,
    /// The blueprint of the child.
    pub blueprint: String,
    /// The class, which says whether the child may run on both sides of a network partition.
    pub class: ChildClass,
    /// The time at which the child was requested (RFC 3339).
    #[serde(default)]
    pub created_at: String,
    /// Maximum number of restarts within the restart window. After that, the child stays stopped.
    pub max_restarts: u32,
    /// The restart window: the period in which restarts are counted, in seconds.
    pub max_seconds: u32,
    /// The nodes that the child may run on.
    pub placement: Placement,
    /// The node that an operator moved the child to. It is preferred while it can run the child.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub preferred_node: Option<String>,
    /// The cases in which the child is restarted.
    pub restart: RestartPolicy,
    /// Number of requests to restart the child.
    #[serde(default)]
    pub restart_requests: u32,
    /// The time that the child's actor gets to stop before it is killed, in ms.
    pub shutdown_ms: u32,
}

/// A group with its name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct GroupRow {
    /// The names of the children, in their order.
    pub children: Vec<String>,
    /// The name of the group.
    pub name: String,
    /// The children that restart after one has failed.
    pub strategy: RestartStrategy,
}

/// Actors that are not shown.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Omission {
    /// The reason why the topmost of these actors are not shown; those below them may also be too
    /// deep.
    pub by: OmittedBy,
    /// Number of actors, on all levels below.
    pub processes: u64,
}

/// The reasons why actors are not shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OmittedBy {
    /// The actors are deeper than the requested number of levels.
    Depth,
    /// The actors exceed the requested number, or do not fit into one response. Upper levels are
    /// shown first.
    Limit,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    OmittedBy { Depth = "depth", Limit = "limit", }
}

/// The nodes that a child may run on, and the rule to choose one of them.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Placement {
    /// The labels that the child's node must have.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// The nodes that the child may run on; empty for all nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub nodes: Vec<String>,
    /// The rule: `uniform` spreads the children by their names, and `least_loaded` chooses the node
    /// with the fewest children. A program may add its own rules.
    pub strategy: Strategy,
}

/// A child that would move.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PlannedMove {
    /// The node that the child is on; absent if it does not run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The child.
    pub name: String,
    /// The node that the child would move to; absent if no other node fits, so that it would not
    /// run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// The settings for moving children between nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Redistribution {
    /// The drained nodes, which run no children.
    #[serde(default, skip_serializing_if = "is_default")]
    pub drained: Vec<String>,
    /// True if children only move when their node is lost or drained.
    #[serde(default)]
    pub is_paused: bool,
    /// True if children move to a node that joins when their placement prefers that node.
    #[serde(default)]
    pub on_join: bool,
    /// Number of requests to rebalance. Each moves every child to the node that its placement
    /// prefers.
    #[serde(default)]
    pub rebalances: u64,
}

/// The cases in which a child is restarted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RestartPolicy {
    /// The child is always restarted.
    Permanent,
    /// The child is restarted after a failure, or if its node is gone. If it ends without an error,
    /// it is done.
    Transient,
    /// The child is never restarted.
    Temporary,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RestartPolicy { Permanent = "permanent", Transient = "transient", Temporary =
    "temporary", }
}

/// The result of restoring a backup.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Restored {
    /// Number of records that were left unchanged.
    pub kept: u64,
    /// Number of records that were written.
    pub written: u64,
}

/// The name of a placement rule.
pub type Strategy = String;

/// An actor with all actors that it supervises. Unknown values are absent.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SupervisedProcess {
    /// The children that are shown, in the order of their starts.
    #[serde(default, skip_serializing_if = "is_default")]
    pub children: Vec<SupervisedProcess>,
    /// Number of its children that have failed; only instrumented children are counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub children_failed: Option<u32>,
    /// Number of its children, shown or not.
    pub children_total: u64,
    /// True if the actor or any actor below it is unhealthy, whether that actor is shown or not.
    pub failing: bool,
    /// The problems of the actor; absent if none is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// True if the messages and handlers of the actor are counted.
    pub instrumented: bool,
    /// The kind of the actor.
    pub kind: ProcessKind,
    /// The name of the actor in Arsenal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The actors below it that match the query but are not shown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted: Option<Omission>,
    /// The id of the actor in the cluster.
    pub pid: String,
    /// The name of the actor in ractor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ractor_name: Option<String>,
    /// Number of restarts of this type under the same supervisor, up to and including this actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restarts: Option<u32>,
    /// The sandbox that the actor belongs to; absent if it belongs to none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<ProcessSandbox>,
    /// The lifecycle status of the actor.
    pub status: ProcessStatus,
    /// The Rust type of the actor, without its modules; known if the actor is instrumented.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The supervision trees of one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SupervisionTrees {
    /// The trees that are not shown at all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted: Option<Omission>,
    /// Number of actors that match the filters, shown or not, including the supervisors above them.
    pub processes: u64,
    /// The actors without a supervisor, in the order of their starts; or only the requested actor.
    pub roots: Vec<SupervisedProcess>,
    /// Number of actors that are shown.
    pub shown: u64,
}

/// The supervisor as a whole.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SupervisorState {
    /// Number of children that should run.
    pub children: u64,
    /// The settings for moving children between nodes.
    pub redistribution: Redistribution,
    /// The revision of the agreed state on this node.
    pub revision: u64,
    /// Number of these children that are running.
    pub running: u64,
}
