//! The types that get the fields and values of later releases.
//!
//! A type of the same name in [`types`](crate::types) never changes, and converts to and from its
//! successor here with `From`. [`Call::read_as`] reads an answer as a successor.

use crate::prelude::*;

impl Client {
    /// Streams log lines as they are written.
    ///
    /// Lines are skipped if more than 500 are written in a quarter of a second, or if the client
    /// reads too slowly. A line with `missed` then reports the gap.
    ///
    /// The data of each event is `FromNode<LogLine>`: see [`Event::read`](crate::Event::read).
    ///
    /// `GET /api/v1/cluster/logs/events`
    #[inline]
    pub fn log_follow(&self, query: &LogFollowQuery) -> Call<Events> {
        Call::events(self, Request::get("/api/v1/cluster/logs/events").query_of(query))
    }

    /// Lists the log levels that are raised.
    ///
    /// `GET /api/v1/cluster/logs/levels`
    #[inline]
    pub fn log_levels(&self) -> Call<Gathered<Vec<RaisedLevel>>> {
        Call::json(self, Request::get("/api/v1/cluster/logs/levels"))
    }

    /// Raises the log level of one actor or actor type for a while.
    ///
    /// The additional lines appear only in `log.search` and `log.follow`. The program's own log
    /// output does not change.
    ///
    /// `PUT /api/v1/cluster/logs/levels`
    #[inline]
    pub fn log_raise(&self, body: &LogRaiseBody) -> Call<Gathered<Vec<RaisedLevel>>> {
        Call::json(
            self,
            Request::new(Method::PUT, "/api/v1/cluster/logs/levels").json_of(body),
        )
    }

    /// Resets all raised log levels, and lists those that were reset.
    ///
    /// `DELETE /api/v1/cluster/logs/levels`
    #[inline]
    pub fn log_reset(&self) -> Call<Gathered<Vec<RaisedLevel>>> {
        Call::json(self, Request::new(Method::DELETE, "/api/v1/cluster/logs/levels"))
    }

    /// Searches the recent log lines.
    ///
    /// Each line has the actor, the message and the request that it belongs to. Lines are kept in
    /// memory until newer lines displace them; `gaps` reports such losses. Warnings and errors are
    /// kept separately, so other lines do not displace them.
    ///
    /// `GET /api/v1/cluster/logs`
    #[inline]
    pub fn log_search(&self, query: &LogSearchQuery) -> Call<Gathered<LogLines>> {
        Call::json(self, Request::get("/api/v1/cluster/logs").query_of(query))
    }

    /// Shows the last messages and log lines of an actor.
    ///
    /// This also works after the actor has ended: the last 1,000 actors that failed are remembered,
    /// and so are the last 1,000 that ended in another way. The content of a message is shown only
    /// if a trace with payloads was running, and the message type has `#[message(show)]`.
    ///
    /// `GET /api/v1/processes/{pid}/history`
    #[inline]
    pub fn process_history(&self, pid: impl Display) -> Call<Gathered<ProcessHistory>> {
        Call::json(
            self,
            Request::get("/api/v1/processes/{pid}/history").path("pid", pid),
        )
    }

    /// Shows the rates, durations, timeouts and losses of messages.
    ///
    /// There is one row for each actor type and message, for casts and for calls. Each kind of
    /// problem comes with its latest example. The numbers of handled messages are a few seconds
    /// old.
    ///
    /// `GET /api/v1/cluster/messages`
    #[inline]
    pub fn process_messages(
        &self,
        query: &ProcessMessagesQuery,
    ) -> Call<Gathered<MessageTable>> {
        Call::json(self, Request::get("/api/v1/cluster/messages").query_of(query))
    }

    /// Lists the actors with the largest states.
    ///
    /// Each actor serialises its state between two messages, and only the bytes are counted. A node
    /// measures for at most three seconds, and begins with the actors that have handled the most
    /// messages.
    ///
    /// `GET /api/v1/cluster/state-sizes`
    #[inline]
    pub fn process_sizes(
        &self,
        query: &ProcessSizesQuery,
    ) -> Call<Gathered<StateSizes>> {
        Call::json(self, Request::get("/api/v1/cluster/state-sizes").query_of(query))
    }

    /// Counts the running, unhealthy and failed actors of each type.
    ///
    /// Only instrumented actors are counted. The numbers are a few seconds old, or up to a minute
    /// old if there are very many actors.
    ///
    /// `GET /api/v1/cluster/process-types`
    #[inline]
    pub fn process_types(&self) -> Call<Gathered<Vec<ProcessType>>> {
        Call::json(self, Request::get("/api/v1/cluster/process-types"))
    }

    /// Counts the entities of each blueprint on each node.
    ///
    /// `process.list` with a `name` such as `cart/*` lists the individual entities.
    ///
    /// `GET /api/v1/supervisor/entities`
    #[inline]
    pub fn supervisor_list_entities(&self) -> Call<Gathered<Vec<EntitiesOfNode>>> {
        Call::json(self, Request::get("/api/v1/supervisor/entities"))
    }
}

/// The query of [`Client::log_follow`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct LogFollowQuery {
    /// Only lines that contain this text, in upper or lower case.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// Only lines of this level, and more severe ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub level: Option<LogLevel>,
    /// Only lines written by or about this actor, even if it has ended: its id, or its whole name
    /// with `*` as wildcard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// Only lines of actors of a matching type: a substring, or the whole name with `*` as
    /// wildcard.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Only lines from the handler of this message, or from this callback.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Only lines caused by requests for this operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// Only lines of this request: the header `Arsenal-Request-Id` of its response.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<String>,
    /// Only lines of this trace: its id, or a whole `traceparent`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace: Option<String>,
    /// Only lines from this time on, such as `5m` (that long ago) or `2026-11-24 09:00` (UTC).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// Only lines before this time, which is written like `since`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// Only lines of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Number of past lines of each node to send first. Ignored if the request has a
    /// `Last-Event-ID`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replay: Option<u16>,
}

/// The body of [`Client::log_raise`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct LogRaiseBody {
    /// Raises the level for one actor: its id, or its whole name with `*` as wildcard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// Time until the level returns to normal, at most `1h`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration: Option<String>,
    /// The most verbose level to keep.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub level: Option<LogLevel>,
    /// Raises the level for the actors of a matching type: a substring, or the whole name with `*`
    /// as wildcard.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The query of [`Client::log_search`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct LogSearchQuery {
    /// Only lines that contain this text, in upper or lower case.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// Only lines of this level, and more severe ones.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub level: Option<LogLevel>,
    /// Only lines written by or about this actor, even if it has ended: its id, or its whole name
    /// with `*` as wildcard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// Only lines of actors of a matching type: a substring, or the whole name with `*` as
    /// wildcard.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Only lines from the handler of this message, or from this callback.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Only lines caused by requests for this operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// Only lines of this request: the header `Arsenal-Request-Id` of its response.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<String>,
    /// Only lines of this trace: its id, or a whole `traceparent`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace: Option<String>,
    /// Only lines from this time on, such as `5m` (that long ago) or `2026-11-24 09:00` (UTC).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// Only lines before this time, which is written like `since`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// Only lines of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Groups the lines by the log statement that wrote them, and shows the last line and the
    /// number of lines of each group.
    #[serde(default, skip_serializing_if = "is_default")]
    pub grouped: bool,
    /// Maximum number of lines. The newest lines are shown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u16>,
}

/// The query of [`Client::process_messages`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ProcessMessagesQuery {
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Maximum number of rows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u16>,
}

/// The query of [`Client::process_sizes`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ProcessSizesQuery {
    /// Only actors of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Maximum number of rows over all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u16>,
}

/// A note that somebody is taking care of an alert.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Acknowledgement {
    /// The time of the acknowledgement, in ms since 1970.
    pub at_ms: i64,
    /// The caller who acknowledged the alert.
    pub by: String,
    /// A note for other operators.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
}

/// A finding that has lasted long enough to notify people.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Alert {
    /// The acknowledgement; present if somebody is taking care of the alert.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub acknowledged: Option<Acknowledgement>,
    /// The time of the last change, in ms since 1970.
    pub changed_at_ms: i64,
    /// All nodes that the alert has affected so far.
    #[serde(default)]
    pub concerned: Vec<String>,
    /// The time at which the alert ended, in ms since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_at_ms: Option<i64>,
    /// The finding as it was last seen, with the worst level that it has had.
    pub finding: Finding,
    /// The time at which the finding became an alert, in ms since 1970.
    pub fired_at_ms: i64,
    /// The id of the alert, which is the id of its finding. An alert that fires again has the same
    /// id.
    pub id: String,
    /// True while the finding lasts, and for a short time after it has ended.
    pub is_firing: bool,
    /// The time of the last change for which notifications were sent, in ms since 1970.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notified_at_ms: Option<i64>,
    /// The node that raised the alert.
    pub raised_by: String,
    /// The id of the silence that suppresses the notifications of the alert.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub silenced_by: Option<String>,
    /// The time at which the finding was first seen (RFC 3339).
    pub since: String,
}

/// A step in the life of an alert.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum AlertStep {
    /// The alert has begun to fire.
    Fired,
    /// The alert has become critical.
    Worsened,
    /// A remedy waits for approval.
    Proposed,
    /// The alert has ended.
    Ended,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    AlertStep { Fired = "fired", Worsened = "worsened", Proposed = "proposed", Ended =
    "ended", }
}

/// The current and the earlier alerts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Alerts {
    /// The alerts that have ended, the latest first.
    pub ended: Vec<Alert>,
    /// The alerts that are firing, the worst first.
    pub firing: Vec<Alert>,
}

/// An actor that gets many messages.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct BusyActor {
    /// The name of the actor, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Messages per second.
    pub per_s: f64,
    /// The id of the actor.
    pub pid: String,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    pub type_: String,
}

/// A change that a node has seen.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Change {
    /// The status of a node changed.
    #[non_exhaustive]
    NodeStatus {
        /// The status that was reported before; absent in the first report.
        #[serde(skip_serializing_if = "Option::is_none")]
        before: Option<NodeStatus>,
        /// The generation of the node, which identifies one run of it.
        generation: u64,
        /// The node.
        node: String,
        /// The reason for the new status.
        reason: String,
        /// The new status.
        status: NodeStatus,
    },
    /// A node was removed from the member list: it was down for a long time and is not a voter.
    #[non_exhaustive]
    NodeForgotten {
        /// The node.
        node: String,
    },
    /// The quorum verdict of this node changed.
    #[non_exhaustive]
    Verdict {
        /// The previous verdict.
        before: Verdict,
        /// The voters that do not answer.
        missing: Vec<String>,
        /// The new verdict.
        verdict: Verdict,
    },
    /// The voter list changed.
    #[non_exhaustive]
    Voters {
        /// The version of the new list.
        version: u64,
        /// The voters.
        voters: Vec<String>,
    },
    /// Split brain: two sides of the cluster can decide independently. Changes are refused until an
    /// operator resolves it.
    #[non_exhaustive]
    SplitBrain {
        /// The evidence that was seen first.
        evidence: Evidence,
    },
    /// The split brain is resolved.
    SplitBrainResolved,
    /// Another operating system process claimed the name of a live node and was refused.
    #[non_exhaustive]
    NameRefused {
        /// The generation that was refused.
        generation: u64,
        /// The generation that holds the name.
        holder: u64,
        /// The name.
        node: String,
    },
    /// Other nodes refuse this node because another operating system process with its name is
    /// alive. This node takes no part in decisions.
    #[non_exhaustive]
    NameHeld {
        /// The generation that holds the name.
        holder: u64,
    },
    /// This node was frozen for a while. It checks its connections before it decides anything.
    #[non_exhaustive]
    Paused {
        /// Length of the pause in milliseconds.
        for_ms: u64,
    },
    /// The gossip of this node was restarted, after a failure or on request.
    #[non_exhaustive]
    GossipRestarted {
        /// Number of restarts since the node started.
        times: u32,
    },
    /// The refresh loop of this node was restarted, after a panic or on request.
    #[non_exhaustive]
    BeatRestarted {
        /// Number of restarts since the node started.
        times: u32,
    },
    /// A mutating request, reported by the node that received it.
    #[non_exhaustive]
    Changed {
        /// The caller.
        by: String,
        /// The operation.
        operation: String,
        /// `ok`, the error code, or `cancelled`.
        outcome: String,
        /// The requested path, still percent-encoded. A long path is truncated.
        path: String,
        /// Number of such requests since the last report. The other fields describe the first of them.
        times: u32,
    },
    /// An actor failed.
    #[non_exhaustive]
    ProcessFailed {
        /// The error message.
        error: String,
        /// Number of messages that were left in the actor's mailbox, if they were counted.
        #[serde(skip_serializing_if = "Option::is_none")]
        lost_messages: Option<u64>,
        /// The message that the actor was handling, or the callback that was running.
        #[serde(skip_serializing_if = "Option::is_none")]
        message: Option<String>,
        /// The name of the actor, if it had one.
        #[serde(skip_serializing_if = "Option::is_none")]
        name: Option<String>,
        /// The id of the actor.
        pid: String,
        /// Number of such failures since the last report. The other fields describe the first of them.
        times: u32,
        /// The type of the actor.
        #[serde(rename = "type")]
        type_: String,
    },
    /// An actor was started to replace a failed one.
    #[non_exhaustive]
    ProcessRestarted {
        /// The id of the actor.
        pid: String,
        /// Number of actors of this kind that have replaced failed ones, including this one.
        restarts: u32,
        /// Number of such restarts since the last report. The other fields describe the first of them.
        times: u32,
        /// The type of the actor.
        #[serde(rename = "type")]
        type_: String,
    },
    /// A sandbox was created.
    #[non_exhaustive]
    SandboxCreated {
        /// The sandbox id.
        id: String,
        /// The sandbox name.
        name: String,
        /// Number of sandboxes created since the last report. The other fields describe the first of
        /// them.
        times: u32,
    },
    /// A sandbox was deleted.
    #[non_exhaustive]
    SandboxDeleted {
        /// The sandbox id.
        id: String,
        /// The sandbox name.
        name: String,
        /// Number of sandboxes deleted since the last report. The other fields describe the first of
        /// them.
        times: u32,
    },
    /// An operator cut the link to another node. Both ends report it.
    #[non_exhaustive]
    LinkCut {
        /// The caller who injected the fault.
        by: String,
        /// The other node.
        node: String,
        /// The time at which the cut ends by itself (RFC 3339).
        until: String,
    },
    /// The link to another node is no longer cut. Both ends report it.
    #[non_exhaustive]
    LinkHealed {
        /// The other node.
        node: String,
    },
    /// The node has started.
    #[non_exhaustive]
    NodeStarted {
        /// The settings of the program that differ from its previous start, each in a few words.
        #[serde(default, skip_serializing_if = "is_default")]
        changed_settings: Vec<String>,
        /// The name and the version of the program at the node's previous start, if they differ.
        #[serde(skip_serializing_if = "Option::is_none")]
        previous_program: Option<String>,
        /// The name and the version of the node's program.
        program: String,
    },
    /// A step in the life of a child or an entity.
    #[non_exhaustive]
    Child {
        /// The name of the child or entity.
        name: String,
        /// True if the actor's state survived; absent if the actor has no state that can move.
        #[serde(skip_serializing_if = "Option::is_none")]
        state_kept: Option<bool>,
        /// The step.
        step: ChildStep,
        /// The step in a sentence, with its reason.
        summary: String,
        /// Number of such steps of the same blueprint since the last report. The other fields describe
        /// the first of them.
        times: u32,
    },
    /// A step in the life of an alert.
    #[non_exhaustive]
    Alert {
        /// The id of the alert.
        id: String,
        /// The step.
        step: AlertStep,
        /// The summary of its finding, or the proposal.
        summary: String,
    },
    /// Events before the next one are no longer available. Sent only to clients that follow the
    /// events.
    #[non_exhaustive]
    EventsMissed {
        /// The reason.
        why: Missed,
    },
    /// A kind that this version of the client does not know.
    #[serde(untagged)]
    Other(Value),
}

/// The times at which a check must hold.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CheckHolds {
    /// The check must hold in every answer.
    Always,
    /// The check must hold before the faults, and again after them.
    Finally,
    /// The check must hold at least once, to show that the experiment has reached the state that it
    /// is meant to test.
    Sometimes,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    CheckHolds { Always = "always", Finally = "finally", Sometimes = "sometimes", }
}

/// The class of a child, which says whether it may run on both sides of a network partition.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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

/// A step in the life of a child or an entity.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ChildStep {
    /// A child has started for the first time. The starts of entities are only counted.
    Started,
    /// The actor has moved to the node that reports this.
    Moved,
    /// The actor has started on the node that reports this, because its previous node is gone.
    TakenOver,
    /// A move has failed, and the actor continues on its previous node.
    NotMoved,
    /// The actor has not moved, and has ended with its node.
    EndedWithNode,
    /// The actor was ended, because another actor has its name.
    Discarded,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ChildStep { Started = "started", Moved = "moved", TakenOver = "taken_over", NotMoved
    = "not_moved", EndedWithNode = "ended_with_node", Discarded = "discarded", }
}

/// One event in the Trace Event Format.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ChromeEvent {
    /// Further details.
    #[serde(default, skip_serializing_if = "is_default")]
    pub args: BTreeMap<String, Value>,
    /// Binding point of an arrow's end: `e` for the enclosing slice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bp: Option<String>,
    /// Category of the event.
    pub cat: String,
    /// Duration in µs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dur: Option<u64>,
    /// Id of the message that an arrow stands for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Name of the event.
    pub name: String,
    /// Type of the event: `X` is a handler, `s` and `f` are the ends of a message's arrow, `i` is a
    /// moment, `M` is a name.
    pub ph: String,
    /// Number of the node.
    pub pid: u64,
    /// Scope of a moment: `t` for its thread.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub s: Option<String>,
    /// Local part of the actor id, plus one; 0 stands for everything outside of actors.
    pub tid: u64,
    /// Time in µs. If the clock of a node is behind, its times are moved forward, so that no arrow
    /// points back in time.
    pub ts: u64,
}

/// An event in the cluster, as one node saw it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ClusterEvent {
    /// The time at which the node saw it (RFC 3339).
    pub at: String,
    /// The change.
    pub change: Change,
    /// The number of the event, counted from the start of the node.
    pub number: u64,
    /// The node that saw it.
    pub seen_by: String,
}

/// A cluster that did not answer, or not completely.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ClusterFailure {
    /// The name of the cluster.
    pub cluster: String,
    /// The code of the problem, for programs.
    pub code: String,
    /// The description of the problem, for people.
    pub detail: String,
}

/// A path between two members.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Connection {
    /// One end. If the node that answered is an end of the path, it is this one.
    pub from: String,
    /// Number of pings since the last answered one. Known only for paths of the node that answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missed: Option<u32>,
    /// Round-trip time of the last answered ping in ms. Known only for paths of the node that
    /// answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub round_trip_ms: Option<f64>,
    /// The other end.
    pub to: String,
}

/// The entities of one blueprint on one node. The counts begin with the start of the node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct EntitiesOfNode {
    /// The blueprint.
    pub blueprint: String,
    /// The class of the entities, which says whether one id may run on both sides of a network
    /// partition.
    pub class: ChildClass,
    /// Number of starts that failed.
    pub failed_starts: u64,
    /// True if the node starts such entities now.
    pub is_host: bool,
    /// The last problem, with the name of its entity.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last_problem: Option<String>,
    /// The maximum number of these entities on the node. The node refuses to start more.
    pub max_per_node: u64,
    /// Number of entities that moved to another node.
    pub moved: u64,
    /// The node.
    pub node: String,
    /// Number of starts that were refused because of `max_per_node`.
    pub refused: u64,
    /// Number of entities that ended without saving, because an older copy ran on another node or
    /// the node's lease expired.
    pub replaced: u64,
    /// Number of entities that run.
    pub running: u64,
    /// Number of starts, including those of entities that moved here.
    pub started: u64,
    /// Number of entities that stopped because they were idle.
    pub stopped_idle: u64,
}

/// The kind of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum EventKind {
    /// `node_status`
    NodeStatus,
    /// `node_forgotten`
    NodeForgotten,
    /// `verdict`
    Verdict,
    /// `voters`
    Voters,
    /// `split_brain`
    SplitBrain,
    /// `split_brain_resolved`
    SplitBrainResolved,
    /// `name_refused`
    NameRefused,
    /// `name_held`
    NameHeld,
    /// `paused`
    Paused,
    /// `gossip_restarted`
    GossipRestarted,
    /// `beat_restarted`
    BeatRestarted,
    /// `events_missed`
    EventsMissed,
    /// `changed`
    Changed,
    /// `process_failed`
    ProcessFailed,
    /// `process_restarted`
    ProcessRestarted,
    /// `sandbox_created`
    SandboxCreated,
    /// `sandbox_deleted`
    SandboxDeleted,
    /// `link_cut`
    LinkCut,
    /// `link_healed`
    LinkHealed,
    /// `node_started`
    NodeStarted,
    /// `child`
    Child,
    /// `alert`
    Alert,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    EventKind { NodeStatus = "node_status", NodeForgotten = "node_forgotten", Verdict =
    "verdict", Voters = "voters", SplitBrain = "split_brain", SplitBrainResolved =
    "split_brain_resolved", NameRefused = "name_refused", NameHeld = "name_held", Paused
    = "paused", GossipRestarted = "gossip_restarted", BeatRestarted = "beat_restarted",
    EventsMissed = "events_missed", Changed = "changed", ProcessFailed =
    "process_failed", ProcessRestarted = "process_restarted", SandboxCreated =
    "sandbox_created", SandboxDeleted = "sandbox_deleted", LinkCut = "link_cut",
    LinkHealed = "link_healed", NodeStarted = "node_started", Child = "child", Alert =
    "alert", }
}

/// The evidence of a split brain.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
#[non_exhaustive]
pub enum Evidence {
    /// Two live nodes use different voter lists, and neither list replaced the other.
    #[non_exhaustive]
    VoterLists {
        /// The other node.
        node: String,
        /// The voters of this node.
        ours: Vec<String>,
        /// The voters of the other node.
        theirs: Vec<String>,
    },
    /// Two running nodes have the same name. Each of them has a path to a part of the cluster, or
    /// decides alone.
    #[non_exhaustive]
    DuplicateName {
        /// The generations that are alive and not refused by all other nodes.
        generations: Vec<u64>,
        /// The name.
        node: String,
    },
    /// Another node has seen a split brain.
    #[non_exhaustive]
    SeenBy {
        /// That node.
        node: String,
    },
    /// A kind that this version of the client does not know.
    #[serde(untagged)]
    Other(Value),
}

/// A chaos experiment: load, faults, and the checks that must hold under them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Experiment {
    /// Declares that the experiment has no faults on purpose, to measure the load and the checks
    /// alone. Any other run without a fault is inconclusive.
    #[serde(default, skip_serializing_if = "is_default")]
    pub baseline: bool,
    /// The conditions that must hold, besides the built-in checks.
    #[serde(default, skip_serializing_if = "is_default")]
    pub checks: Vec<ExperimentCheck>,
    /// Calls that undo the setup. They run only if the whole setup has succeeded, and a run passes
    /// only if they succeed.
    #[serde(default, skip_serializing_if = "is_default")]
    pub cleanup: Vec<ExperimentStep>,
    /// The time during which the load runs and faults are injected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration: Option<String>,
    /// Faults at fixed times.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Vec<ExperimentFault>,
    /// Findings that do not fail the experiment: their codes, their ids, or the names of detectors.
    /// `panics` and `clocks` switch off the built-in checks with these names.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ignore: Vec<String>,
    /// The limits on the damage that the faults may do, and the time that the recovery may take.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<ExperimentLimits>,
    /// Operations that are called at a steady rate during the experiment.
    #[serde(default, skip_serializing_if = "is_default")]
    pub load: Vec<ExperimentLoad>,
    /// The name of the experiment in reports, findings and alerts.
    pub name: String,
    /// Number of simulated nodes, which are called a, b, c and so on. A real run uses the nodes of
    /// its cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u64>,
    /// Further faults, which the seed chooses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub random: Option<RandomFaults>,
    /// The seed of a real run, and the first seed of a search.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
    /// Calls that prepare the program, in this order.
    #[serde(default, skip_serializing_if = "is_default")]
    pub setup: Vec<ExperimentStep>,
}

/// A condition on the answer of a GET operation. Each node calls the operation once a second.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ExperimentCheck {
    /// The arguments of the operation, by name.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The smallest allowed number, or length of a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_least: Option<f64>,
    /// The largest allowed number, or length of a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_most: Option<f64>,
    /// The name of the operation.
    pub call: String,
    /// The name of a load. The value must grow by one with each acknowledged call of that load, and
    /// may grow with each call whose outcome is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counts: Option<String>,
    /// The exact value that is expected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub equals: Option<Value>,
    /// The times at which the check must hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holds: Option<CheckHolds>,
    /// The name of the check in reports.
    pub name: String,
    /// The value in the answer, as a JSON pointer such as `/items/0/count`; by default the whole
    /// answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pointer: Option<String>,
    /// For `finally`: the time after `duration` within which the check must hold; by default
    /// `limits.recovery`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub within: Option<String>,
}

/// A fault with its target and its time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ExperimentFault {
    /// The type or the name of instrumented actors; `*` stands for any text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<String>,
    /// The time at which the fault is injected, from the start of the load.
    pub at: String,
    /// The two nodes at the ends of a link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub between: Option<Vec<String>>,
    /// Number of matching actors that get the fault; one by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// The delay of each packet or message; 100ms by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay: Option<String>,
    /// The duration of the fault; 10s by default.
    #[serde(rename = "for")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub for_: Option<String>,
    /// The kind of the fault.
    pub kind: ExperimentFaultKind,
    /// The node that gets the fault. For a fault of actors: only the actors on this node are
    /// chosen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The nodes on one side of a partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// The percentage of the packets or messages that is lost; 10 by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percent: Option<u32>,
}

/// A kind of fault.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ExperimentFaultKind {
    /// A `node` is killed as by `kill -9`, and starts again when the fault ends.
    Kill,
    /// A `node` leaves the cluster gracefully, and starts again when the fault ends.
    Restart,
    /// A `node` is frozen. Its connections stay open.
    Freeze,
    /// A `node` reaches no other node.
    Isolate,
    /// The store of a `node` cannot be written. In the simulator only.
    FullDisk,
    /// Some `nodes` reach only each other.
    Partition,
    /// Nothing passes `between` two nodes.
    Cut,
    /// Nothing passes from the first node of `between` to the second.
    CutOneWay,
    /// All traffic `between` two nodes is slowed by a `delay`.
    SlowLink,
    /// Packets `between` two nodes have a varying `delay`; `percent` of them are lost, duplicated
    /// or reordered. In the simulator only.
    FlakyLink,
    /// Connections from the first node of `between` stall, while gossip passes. In the simulator
    /// only.
    Stall,
    /// The connection `between` two nodes breaks once. In the simulator only.
    Reset,
    /// Some `actors` are killed once.
    KillActors,
    /// Some `actors` are paused, and handle no messages.
    PauseActors,
    /// Each message to some `actors` has a `delay`.
    DelayMessages,
    /// Some `actors` lose `percent` of their messages.
    DropMessages,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ExperimentFaultKind { Kill = "kill", Restart = "restart", Freeze = "freeze", Isolate
    = "isolate", FullDisk = "full_disk", Partition = "partition", Cut = "cut", CutOneWay
    = "cut_one_way", SlowLink = "slow_link", FlakyLink = "flaky_link", Stall = "stall",
    Reset = "reset", KillActors = "kill_actors", PauseActors = "pause_actors",
    DelayMessages = "delay_messages", DropMessages = "drop_messages", }
}

/// The limits of an experiment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ExperimentLimits {
    /// Maximum percentage of the actors of a type or name that have a fault at a time. One actor is
    /// always allowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors_percent: Option<u64>,
    /// Isolates a real node that cannot be killed, restarted or frozen, instead of refusing the
    /// run.
    #[serde(default, skip_serializing_if = "is_default")]
    pub may_isolate_instead: bool,
    /// Allows faults that leave no connected majority of the voters.
    #[serde(default, skip_serializing_if = "is_default")]
    pub may_lose_majority: bool,
    /// Maximum number of nodes that are lost or cut off at a time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u64>,
    /// The time after `duration` within which the findings must be gone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovery: Option<String>,
}

/// An operation that is called at a steady rate.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ExperimentLoad {
    /// The arguments of the operation, by name. In their strings, `$number` stands for the number
    /// of the call.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the operation.
    pub call: String,
    /// The name of the load in reports and for `counts`; by default the name of the operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Number of calls per second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<u64>,
    /// The time after which the outcome of a call is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout: Option<String>,
    /// The nodes that get the calls; by default all running nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub via: Vec<String>,
}

/// One call of an operation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ExperimentStep {
    /// The arguments of the operation, by name.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the operation.
    pub call: String,
}

/// A problem.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Finding {
    /// Recommended action.
    pub advice: String,
    /// At most five changes from the ten minutes before the problem began: new versions and
    /// settings first, then the latest changes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub changes: Vec<RecentChange>,
    /// Kind of the problem.
    pub code: FindingCode,
    /// The name of the program's detector that found the problem, if `code` is `custom`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Evidence of the problem, as text.
    pub evidence: String,
    /// The experiment that has probably caused the problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub experiment: Option<String>,
    /// The id of the finding, which stays the same while the problem lasts.
    pub id: String,
    /// Severity of the problem.
    pub level: FindingLevel,
    /// Consequence of the problem, in one sentence.
    pub meaning: String,
    /// The key of the entry in `numbers` that is best shown as a chart.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub measure: Option<String>,
    /// Suggested next steps: operations that show more or repair the problem, the best first.
    pub next: Vec<NextOperation>,
    /// Affected nodes.
    pub nodes: Vec<String>,
    /// Evidence of the problem, in numbers.
    pub numbers: BTreeMap<String, f64>,
    /// Affected actors, at most ten.
    #[serde(default, skip_serializing_if = "is_default")]
    pub processes: Vec<String>,
    /// Start of the problem, as far as known (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The source line at which the first affected handler, or one run of the affected operation,
    /// waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stack: Option<WaitStack>,
    /// Short description of the problem.
    pub summary: String,
    /// Rust type of the affected actors, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The kind of a problem. Findings of the same level are sorted in this order.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FindingCode {
    /// Two sides of the cluster both claim the quorum.
    SplitBrain,
    /// The node that answers reaches other nodes, but they refuse each other.
    JoinRefused,
    /// Most voters are missing on this side.
    Minority,
    /// The voters reach each other, but have no leader.
    NoLeader,
    /// The voters have a leader, but it cannot commit.
    LeaderStalled,
    /// The nodes have different copies of the voters' decisions.
    CopiesDiffer,
    /// The nodes form groups that do not reach each other.
    Partition,
    /// A node does not answer, and no other node reaches it.
    NodeDown,
    /// A node is alive, but cannot be reached from here.
    NodeCutOff,
    /// Two nodes do not reach each other, though others reach both.
    LinkCut,
    /// A node has just stopped answering.
    NodeSilent,
    /// A node restarts repeatedly without leaving the cluster first.
    NodeRestarting,
    /// The clock of a node is wrong.
    ClockSkew,
    /// Gossip of a node does not arrive.
    GossipFailing,
    /// Nodes lose their leases, because the round trips to voters are too long.
    VotersTooFar,
    /// A node cannot write to its data directory.
    StoreFailing,
    /// A node does not get the decisions of the voters.
    VoterBehind,
    /// A record of the voters cannot be read.
    RecordUnreadable,
    /// A repair or a recovery has held records back, which wait for an operator.
    RecordsHeld,
    /// A component of a node failed too often and stays down.
    ToolFailed,
    /// A node runs out of memory.
    MemoryShort,
    /// A node reaches the limit of its open files.
    FilesShort,
    /// The disk of a node is nearly full.
    DiskShort,
    /// Actors wait for each other.
    Deadlock,
    /// Two actors have the same name, although it must be unique.
    NamesInConflict,
    /// A child of the cluster does not run.
    ChildMissing,
    /// A handler does not end.
    StuckHandler,
    /// More messages arrive than are handled.
    MailboxGrowth,
    /// Actors of several types fail below one supervisor.
    FailingTree,
    /// Actors fail repeatedly.
    CrashLoop,
    /// Children or entities have lost their state, or would lose it with their node.
    StateLost,
    /// Messages or calls to the actors of a type go wrong: they time out, get no answer, are not
    /// delivered, cannot be read, or are too large.
    MessagesFailing,
    /// An operation fails.
    OperationFailing,
    /// An operation comes close to its time limit.
    OperationSlow,
    /// A child of the cluster is close to its restart limit.
    RestartsShort,
    /// Actors do not do their work for another reason, such as a pause.
    ProcessUnwell,
    /// Entities do not start, or cannot save their state.
    EntitiesFailing,
    /// Actors of a sandbox ended with their node.
    SandboxLost,
    /// Actors of a sandbox do not run, and do not start by themselves.
    SandboxStopped,
    /// Actors of a sandbox keep running without their sandbox.
    SandboxOrphaned,
    /// A child of the cluster runs on the wrong node.
    ChildMisplaced,
    /// The memory, or the number of actors of a type, of tasks or of open files, keeps growing.
    Growth,
    /// A node differs from the others.
    NodeDiffers,
    /// A measurement suddenly differs from its usual values.
    Anomaly,
    /// A node has left the cluster, but is still a voter.
    VoterMissing,
    /// The nodes run different versions.
    VersionSkew,
    /// Actors have failed.
    Failures,
    /// A detector of the program has found a problem.
    Custom,
    /// A remedy has not helped, and has given up.
    RemedyExhausted,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    FindingCode { SplitBrain = "split_brain", JoinRefused = "join_refused", Minority =
    "minority", NoLeader = "no_leader", LeaderStalled = "leader_stalled", CopiesDiffer =
    "copies_differ", Partition = "partition", NodeDown = "node_down", NodeCutOff =
    "node_cut_off", LinkCut = "link_cut", NodeSilent = "node_silent", NodeRestarting =
    "node_restarting", ClockSkew = "clock_skew", GossipFailing = "gossip_failing",
    VotersTooFar = "voters_too_far", StoreFailing = "store_failing", VoterBehind =
    "voter_behind", RecordUnreadable = "record_unreadable", RecordsHeld = "records_held",
    ToolFailed = "tool_failed", MemoryShort = "memory_short", FilesShort = "files_short",
    DiskShort = "disk_short", Deadlock = "deadlock", NamesInConflict =
    "names_in_conflict", ChildMissing = "child_missing", StuckHandler = "stuck_handler",
    MailboxGrowth = "mailbox_growth", FailingTree = "failing_tree", CrashLoop =
    "crash_loop", StateLost = "state_lost", MessagesFailing = "messages_failing",
    OperationFailing = "operation_failing", OperationSlow = "operation_slow",
    RestartsShort = "restarts_short", ProcessUnwell = "process_unwell", EntitiesFailing =
    "entities_failing", SandboxLost = "sandbox_lost", SandboxStopped = "sandbox_stopped",
    SandboxOrphaned = "sandbox_orphaned", ChildMisplaced = "child_misplaced", Growth =
    "growth", NodeDiffers = "node_differs", Anomaly = "anomaly", VoterMissing =
    "voter_missing", VersionSkew = "version_skew", Failures = "failures", Custom =
    "custom", RemedyExhausted = "remedy_exhausted", }
}

/// The severity of a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FindingLevel {
    /// Something does not work.
    Critical,
    /// An operator should look at the problem.
    Warning,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    FindingLevel { Critical = "critical", Warning = "warning", }
}

/// The current problems, and the scope of the check.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Findings {
    /// Time of the check (RFC 3339).
    pub at: String,
    /// Problems, the worst first; empty if there are none.
    pub findings: Vec<Finding>,
    /// Scope of the check.
    pub looked_at: LookedAt,
}

/// The health of a cluster or a node.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum HealthVerdict {
    /// No problem is known.
    Healthy,
    /// An operator should look at something.
    Warning,
    /// The health is not known, because the node does not answer.
    Unknown,
    /// A part of the cluster or the node does not work.
    Degraded,
    /// The cluster or the node as a whole does not work.
    Critical,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    HealthVerdict { Healthy = "healthy", Warning = "warning", Unknown = "unknown",
    Degraded = "degraded", Critical = "critical", }
}

/// A version of a record that is held back: it has no effect until an operator keeps it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct HeldRow {
    /// True if another version is in effect.
    pub has_other_version: bool,
    /// The id of this version.
    pub id: String,
    /// True if this version is the deletion of the record.
    #[serde(default, skip_serializing_if = "is_default")]
    pub is_deletion: bool,
    /// The kind of record.
    pub kind: String,
    /// The name of the record within its kind.
    pub name: String,
    /// The content of the record; `null` for a deletion.
    pub value: Value,
}

/// An event with its cluster.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JoinedEvent {
    /// Time by the clock of the node (RFC 3339).
    pub at: String,
    /// The same time in µs since 1970, for calculations. The clocks of nodes differ, so the order
    /// of events is that of the list, not of these times.
    pub at_us: u64,
    /// The name of the cluster.
    pub cluster: String,
    /// Duration of the handler in µs, for `handled` and `failed`. For `replied`, the time in µs
    /// since the handler began.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_us: Option<u64>,
    /// The error, for `failed` and for `stopped` after a failure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The kind of event.
    pub kind: TraceKind,
    /// Name of the message; known if the message type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The node on which the event happened.
    pub node: String,
    /// The position of the event among the events of the trace on this node, from 1.
    pub number: u64,
    /// Id of the message whose handler caused this event; known if the handler ran on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent_span_id: Option<String>,
    /// The content of the message, shortened. Present if the trace requests payloads, and the
    /// message type allows them with `#[message(show)]`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payload: Option<String>,
    /// The actor. For `sent`, this is the sender, if known; otherwise the actor to which the event
    /// happened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pid: Option<String>,
    /// Id of the message, the same in all its events on every node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub span_id: Option<String>,
    /// The receiver, for `sent`. Absent if the receiver is on another node, whose `received` event
    /// has the same `span_id`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// The W3C trace that the message belongs to. All messages that one request causes have the
    /// same id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace_id: Option<String>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Time in µs that the message waited in the mailbox, for `received`; known if the message was
    /// sent on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waited_us: Option<u64>,
}

/// The session of one cluster.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JoinedSession {
    /// The time by which the clock of that cluster is ahead, in microseconds; 0 if the difference
    /// is too small to measure.
    pub clock_ahead_us: i64,
    /// The name of the cluster.
    pub cluster: String,
    /// The id of the session.
    pub id: String,
    /// True if the session is still recording.
    pub is_running: bool,
}

/// The sessions from which joined events come.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JoinedSessions {
    /// The clusters and nodes whose events are missing.
    pub failures: Vec<ClusterFailure>,
    /// Notes about the result, such as which clusters have no session.
    #[serde(default, skip_serializing_if = "is_default")]
    pub notes: Vec<String>,
    /// Number of events in these sessions that were not read.
    pub omitted: u64,
    /// The sessions that were read.
    pub sessions: Vec<JoinedSession>,
}

/// The events of several clusters.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JoinedTrace {
    /// The events in the order of their times, which are converted to the clock of this cluster.
    pub events: Vec<JoinedEvent>,
    /// The clusters and nodes whose events are missing.
    pub failures: Vec<ClusterFailure>,
    /// Notes about the result, such as which clusters have no session.
    #[serde(default, skip_serializing_if = "is_default")]
    pub notes: Vec<String>,
    /// Number of events in these sessions that were not read.
    pub omitted: u64,
    /// The sessions that were read.
    pub sessions: Vec<JoinedSession>,
}

/// The events of several clusters in the Trace Event Format.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct JoinedTraceFile {
    /// The unit for the display of times.
    #[serde(rename = "displayTimeUnit")]
    pub display_time_unit: String,
    /// The sessions from which the events come.
    pub metadata: JoinedSessions,
    /// The events.
    #[serde(rename = "traceEvents")]
    pub trace_events: Vec<ChromeEvent>,
}

/// The log lines that a node has dropped to make room for newer ones.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LogCoverage {
    /// The time since which no line is missing (RFC 3339). Warnings and errors usually reach
    /// further back.
    pub complete_since: String,
    /// Number of lines that were dropped, whether or not they match the filter.
    pub forgotten: u64,
    /// The node.
    pub node: String,
}

/// The level of a log line, from the most severe to the most verbose.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LogLevel {
    /// `error`
    Error,
    /// `warn`
    Warn,
    /// `info`
    Info,
    /// `debug`
    Debug,
    /// `trace`
    Trace,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    LogLevel { Error = "error", Warn = "warn", Info = "info", Debug = "debug", Trace =
    "trace", }
}

/// A log line.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LogLine {
    /// The name of the actor that wrote the line; for a line of Arsenal, the actor that the line is
    /// about.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// The time by the clock of the node (RFC 3339).
    pub at: String,
    /// The level.
    pub level: LogLevel,
    /// The message that the actor was handling, or the callback that was running.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// Number of lines that a stream has skipped; present only in the line that marks the gap.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missed: Option<u64>,
    /// The node.
    pub node: String,
    /// The operation whose request caused the line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The id of the actor that wrote the line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pid: Option<String>,
    /// The file and the line of the statement, or else its module.
    pub place: String,
    /// The id of the request that caused the line.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<String>,
    /// The text, followed by the fields. It may contain anything that a client has sent.
    pub text: String,
    /// In a grouped list, the number of equal lines on the node. The row shows the last of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub times: Option<u64>,
    /// The id of the request's W3C trace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace: Option<String>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The last lines that pass a filter.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LogLines {
    /// The nodes that no longer have all lines of the time that was asked for.
    #[serde(default, skip_serializing_if = "is_default")]
    pub gaps: Vec<LogCoverage>,
    /// The lines, the oldest first, by the clocks of their nodes.
    pub lines: Vec<LogLine>,
    /// Number of earlier lines that also match. Use `until` to read them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted: Option<u64>,
}

/// The scope of a check for problems.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LookedAt {
    /// Nodes that did not answer. The problems of their actors are not known.
    pub missing: Vec<String>,
    /// Number of nodes that answered.
    pub nodes: u64,
    /// The things that could not be checked, and how to change that.
    #[serde(default, skip_serializing_if = "is_default")]
    pub not_judged: Vec<NotJudged>,
    /// Number of actors on these nodes.
    pub processes: u64,
    /// Number of sandboxes that these nodes own.
    pub sandboxes: u64,
    /// Number of further findings, which are not listed because there are too many.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unlisted: Option<u64>,
}

/// Series over a time range, in equal steps.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MeasurementHistory {
    /// The beginning of the first step (RFC 3339).
    pub from: String,
    /// The beginning of the first step, in ms since 1970.
    pub from_ms: i64,
    /// Nodes that did not answer.
    pub missing: Vec<String>,
    /// The requested series.
    pub series: Vec<SeriesHistory>,
    /// Length of a step in seconds.
    pub step_s: u32,
}

/// One message that went wrong.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MessageExample {
    /// The time at which the message went wrong (RFC 3339).
    pub at: String,
    /// The operation or the handler that sent the message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub caller: Option<String>,
    /// The reason why the message went wrong.
    pub detail: String,
    /// The name or the id of the recipient.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// The id of the request that caused the message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<String>,
    /// The node that counted the message.
    pub seen_by: String,
}

/// A way in which a message or a call goes wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum MessageFate {
    /// The call reached its time limit before the reply arrived.
    TimedOut,
    /// The actor dropped the reply port or ended, or its node was lost.
    NotAnswered,
    /// The message reached no mailbox.
    NotDelivered,
    /// The recipient cannot read the message, or the caller cannot read the reply.
    Unreadable,
    /// The message or its reply does not fit into a frame between nodes.
    TooLarge,
    /// The handler failed or panicked.
    Failed,
    /// The actor ended while the message waited.
    LeftInMailbox,
    /// The handler began after the caller had given up.
    HandledLate,
    /// The call took longer than a second, or than half of its time limit. It may have timed out
    /// later.
    Slow,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    MessageFate { TimedOut = "timed_out", NotAnswered = "not_answered", NotDelivered =
    "not_delivered", Unreadable = "unreadable", TooLarge = "too_large", Failed =
    "failed", LeftInMailbox = "left_in_mailbox", HandledLate = "handled_late", Slow =
    "slow", }
}

/// Messages that went wrong in the same way.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MessageProblem {
    /// Number of these messages since the start of the nodes that counted them.
    pub count: u64,
    /// The last of these messages.
    pub last: MessageExample,
    /// Number of these messages in the last minute.
    pub last_minute: u64,
    /// The way in which the messages went wrong.
    pub outcome: MessageFate,
}

/// One message of one actor type on one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MessageRow {
    /// Number of handled messages since the start of the node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub handled: Option<u64>,
    /// The mean duration of the handler in the last minute, from samples, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mean_ms: Option<f64>,
    /// The name of the message; absent if it is not known, as for messages that were left in a
    /// mailbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The node of the recipients, or that of the sender if there was no recipient.
    pub node: String,
    /// An upper bound on the 99th percentile of the handler's duration, at most twice the true
    /// value, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Handled messages per second in the last minute.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub per_s: Option<f64>,
    /// The ways in which these messages have gone wrong.
    #[serde(default, skip_serializing_if = "is_default")]
    pub problems: Vec<MessageProblem>,
    /// The problems in a few words.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub summary: Option<String>,
    /// The Rust type of the recipients, or that of the message if no recipient is known.
    #[serde(rename = "type")]
    pub type_: String,
}

/// The messages of the actors, and what became of them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct MessageTable {
    /// The actors that received the most messages in the last few seconds; at most three of a type
    /// on each node.
    pub busiest: Vec<BusyActor>,
    /// One row for each type, message and node: first those with problems in the last minute, then
    /// the most frequent.
    pub messages: Vec<MessageRow>,
    /// Number of rows beyond the limit.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted: Option<u64>,
}

/// The reason why a client that follows the events missed some of them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Missed {
    /// The node was restarted since the last event. Its events since the restart follow, if they
    /// are still in its log.
    Restarted,
    /// The last event came from another node, whose event numbers do not apply to this node. New
    /// events follow.
    OtherNode,
    /// The log no longer holds all of the missed events. The events that it still holds follow.
    Forgotten,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Missed { Restarted = "restarted", OtherNode = "other_node", Forgotten = "forgotten",
    }
}

/// A suggested next step: an operation that shows more or repairs a problem, ready to be sent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NextOperation {
    /// The request body; absent if the operation needs none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub body: Option<BTreeMap<String, Value>>,
    /// Short description of the operation.
    pub label: String,
    /// The HTTP method.
    pub method: String,
    /// The name of the operation.
    pub operation: String,
    /// The path with its query.
    pub path: String,
}

/// The health of a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NodeHealth {
    /// Time of the check (RFC 3339).
    pub at: String,
    /// The problems that concern the node, the worst first.
    pub findings: Vec<Finding>,
    /// The last measurements of the node; absent if it does not answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub measurements: Option<NodeMeasurements>,
    /// The node.
    pub node: String,
    /// The health of the node.
    pub status: HealthVerdict,
}

/// A node. Unknown values are absent.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NodeInfo {
    /// The address at which the node serves other nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster_address: Option<String>,
    /// Age of these values in ms; zero for the node that answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts_age_ms: Option<u64>,
    /// The generation of the node, which identifies one run of it; zero if the node is expected but
    /// was never seen.
    pub generation: u64,
    /// The address at which the node serves HTTP.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub http_address: Option<String>,
    /// The name of the node.
    pub name: String,
    /// The process id in the operating system.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub os_process: Option<u32>,
    /// The numbers of actors on the node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub processes: Option<ProcessCounts>,
    /// The program that the node is part of, with its version.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<String>,
    /// The reason for the status, as text.
    pub reason: String,
    /// The node's part of the registry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub registry: Option<RegistryInfo>,
    /// The resources that the node uses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resources: Option<Resources>,
    /// The role of the node in quorum decisions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
    /// The sandbox that the node runs, if another node has started it only for that sandbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<String>,
    /// The time since which the status holds (RFC 3339).
    pub since: String,
    /// The start time of the node (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_at: Option<String>,
    /// The status of the node, as the node that answered sees it.
    pub status: NodeStatus,
    /// The Arsenal version of the node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    /// The zone of the node, set with `--zone`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
}

/// The last measurements of a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NodeMeasurements {
    /// Time of the measurement (RFC 3339); absent if there was none yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
    /// The rate at which the node measures itself.
    pub sampling: SamplingRate,
    /// The values by series. Unknown ones are absent.
    pub values: BTreeMap<String, f64>,
}

/// The state of a trace on one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NodeSession {
    /// Reason for the end; absent while the trace runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended: Option<SessionEnd>,
    /// Time of the end (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<String>,
    /// Number of events on this node.
    pub events: u64,
    /// Start time on this node (RFC 3339).
    pub started_at: String,
}

/// The state of a node, as another node sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NodeStatus {
    /// The node answers.
    Up,
    /// The node does not answer, but is not considered down yet.
    Suspect,
    /// The node is considered down.
    Down,
    /// Other nodes can reach the node, but this node cannot.
    Partitioned,
    /// The node has left the cluster gracefully.
    Left,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    NodeStatus { Up = "up", Suspect = "suspect", Down = "down", Partitioned =
    "partitioned", Left = "left", }
}

/// Something that cannot be checked for problems, because it is not measured.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NotJudged {
    /// The step that would let Arsenal check it.
    pub advice: String,
    /// Number of such things; 0 if none was seen at all.
    pub count: u64,
    /// A short description of what is not checked.
    pub summary: String,
    /// The kind of thing: `actors`, `mailboxes`, `runtime` or `detectors`.
    pub what: String,
}

/// One run of a long operation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OperationRun {
    /// The time from the start until now, or until the end of the run, in ms; absent if the run is
    /// lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub elapsed_ms: Option<u64>,
    /// The reason why the run has failed or is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<crate::Problem>,
    /// The id, for `operation.inspect_run` and `operation.cancel_run`.
    pub id: String,
    /// The name of the operation; absent if the run is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The last progress that the operation reported.
    pub progress: OperationRunProgress,
    /// Says whether the operation ran; absent until the run has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ran: Option<Ran>,
    /// The answer of the operation, once it has returned one. A cancelled run may have one, too.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<Value>,
    /// The time of the start (RFC 3339); absent if the run is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_at: Option<String>,
    /// The caller that started the run; absent if the run is lost.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_by: Option<String>,
    /// The state of the run.
    pub state: OperationRunState,
}

/// The progress of a run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OperationRunProgress {
    /// Number of units of work that are done.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub done: Option<u64>,
    /// A description of the current step.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<String>,
    /// Total number of units of work, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<u64>,
}

/// The state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum OperationRunState {
    /// The operation is running.
    Running,
    /// The operation was asked to stop, and is still running.
    Cancelling,
    /// The operation has returned its result.
    Succeeded,
    /// The operation has returned an error, has panicked or has reached its time limit.
    Failed,
    /// The operation has stopped early, because it was asked to.
    Cancelled,
    /// The server that ran the operation has stopped or does not answer, so the outcome is unknown.
    Lost,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    OperationRunState { Running = "running", Cancelling = "cancelling", Succeeded =
    "succeeded", Failed = "failed", Cancelled = "cancelled", Lost = "lost", }
}

/// Runs of long operations.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OperationRuns {
    /// The runs, the newest first, without their results and errors.
    pub items: Vec<OperationRun>,
    /// Number of all runs that match.
    pub total: u64,
    /// The servers that did not answer. Their runs are missing from the list.
    #[serde(default, skip_serializing_if = "is_default")]
    pub unanswered: Vec<String>,
}

/// A group of members that reach each other but no other member.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PartitionSide {
    /// The members of the group.
    pub members: Vec<String>,
}

/// A message whose handler has begun.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PastMessage {
    /// The time at which the handler began (RFC 3339); it may be up to 0.2 s too early.
    pub at: String,
    /// The name of the message, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The position of the message among all that the actor has handled, from 1.
    pub number: u64,
    /// The content of the message, if a trace with payloads was running.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payload: Option<String>,
    /// The id of the actor.
    pub pid: String,
    /// The trace id of the message's request, if a trace was running. `log.search` finds the lines
    /// of that request by this id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace: Option<String>,
}

/// An actor that is running or has ended.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PastProcess {
    /// The way in which the actor ended: `stopped`, `killed` or `failed`; absent while it runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub end: Option<String>,
    /// The time at which the actor ended (RFC 3339); absent while it runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<String>,
    /// The error with which the actor failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The source location of the panic, if the actor panicked.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    /// Number of messages that were left in its mailbox, if they were counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_messages: Option<u64>,
    /// The name of the actor, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The id of the actor.
    pub pid: String,
    /// The reason for the stop; present if Arsenal stopped the actor because it was idle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The time at which the actor started (RFC 3339).
    pub started_at: String,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    pub type_: String,
}

/// A child that would move.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct PlannedMove {
    /// The node that the child is on; absent if it does not run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The child.
    pub name: String,
    /// The reason why the child's state would be lost in the move, or why that is not known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub obstacle: Option<String>,
    /// The node that the child would move to; absent if no other node fits, so that it would not
    /// run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
}

/// The numbers of actors on a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ProcessCounts {
    /// The busy share of each type in `by_type` whose actors used any thread time.
    #[serde(default, skip_serializing_if = "is_default")]
    pub busy_by_type: BTreeMap<String, f64>,
    /// The thread time that instrumented actors used between the last two measurements, divided by
    /// wall time: 1 means that one thread was always busy. Absent before the second measurement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub busy_share: Option<f64>,
    /// Number of actors of each type, if the type is known. At most 50 types.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_type: Option<BTreeMap<String, u64>>,
    /// Number of Arsenal's internal actors, which carry messages between nodes or supervise other
    /// actors.
    #[serde(default)]
    pub internal: u64,
    /// Number of Arsenal's internal actors of each type that `by_type` counts.
    #[serde(default, skip_serializing_if = "is_default")]
    pub internal_by_type: BTreeMap<String, u64>,
    /// Number of actors that were started through Arsenal.
    pub started_by_arsenal: u64,
    /// Number of all actors on the node.
    pub total: u64,
}

/// An actor that failed.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ProcessFailure {
    /// Time of the failure (RFC 3339).
    pub at: String,
    /// The error message.
    pub error: String,
    /// Number of messages that the actor had handled.
    pub handled: u64,
    /// The source location of the panic; absent if the actor failed with an error.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub location: Option<String>,
    /// Number of messages that were left in the mailbox, or in all mailboxes of a grouped row;
    /// absent if they are not counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_messages: Option<u64>,
    /// The message that the actor was handling, or the callback that was running, if the name is
    /// known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The name of the actor in Arsenal or ractor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The node that the actor ran on.
    pub node: String,
    /// The id of the actor, which is never reused.
    pub pid: String,
    /// Time for which the actor had run, in ms.
    pub ran_ms: u64,
    /// Number of restarts of this type under the same supervisor, up to and including this actor.
    pub restarts: u32,
    /// The supervisor of the actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supervisor: Option<String>,
    /// In a grouped list, the number of equal failures on the node. The row shows the last of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub times: Option<u64>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    pub type_: String,
}

/// The last messages and log lines of an actor. All lists are empty if no node remembers it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ProcessHistory {
    /// The last log lines, the oldest first; absent if the program keeps no log lines. `log.search`
    /// finds more.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lines: Option<Vec<LogLine>>,
    /// The last 16 messages of each of these actors, the oldest first.
    pub messages: Vec<PastMessage>,
    /// The actor with the requested id, or the last three actors with the requested name, the
    /// latest first.
    pub processes: Vec<PastProcess>,
}

/// The actors of one type.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ProcessType {
    /// The number of threads that the handlers have recently kept busy, on average; 1 is one thread
    /// all the time.
    pub busy_share: f64,
    /// Number of actors that have failed since the start.
    pub failed: u64,
    /// Number of actors that run.
    pub running: u64,
    /// The Rust type of the actors, without its modules.
    #[serde(rename = "type")]
    pub type_: String,
    /// Number of running actors whose health is not `ok`.
    pub unhealthy: u64,
}

/// The quorum verdict and the voters that it is based on. Errors that the quorum causes contain
/// it in the member `cluster`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Quorum {
    /// All voters.
    pub expected: Vec<String>,
    /// The voters that answer.
    pub live: Vec<String>,
    /// The voters that do not answer.
    pub missing: Vec<String>,
    /// The time since which the verdict holds (RFC 3339).
    pub since: String,
    /// The verdict.
    pub verdict: Verdict,
}

/// A log level that was raised for some actors on one node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RaisedLevel {
    /// The name or the id of the actor, if one was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// Number of actors that matched when the level was raised. The level also applies to matching
    /// actors that start later.
    pub actors: u64,
    /// The most verbose level that is kept.
    pub level: LogLevel,
    /// The node.
    pub node: String,
    /// The type of the actors, if one was given.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// The time at which the level returns to normal (RFC 3339).
    pub until: String,
}

/// Says whether an operation ran.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Ran {
    /// The operation ran.
    Yes,
    /// The operation did not run and will not.
    No,
    /// The operation may have run, or may still run.
    Unknown,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Ran { Yes = "yes", No = "no", Unknown = "unknown", }
}

/// Faults that the seed chooses, within the limits.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RandomFaults {
    /// The type or the name of the actors, for the kinds that need them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<String>,
    /// Number of random faults in a run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// The kinds to choose from; by default `kill`, `freeze`, `isolate`, `cut`, `cut_one_way` and
    /// `slow_link`, or with `actors` the four kinds for actors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kinds: Option<Vec<ExperimentFaultKind>>,
    /// The longest duration of one fault.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub longest: Option<String>,
    /// The nodes that may get faults, with their links; by default all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
}

/// Something that changed shortly before a problem began. It need not be the cause.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RecentChange {
    /// The child or entity, if the change is a step of its life, such as a move.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actor: Option<String>,
    /// The time of the change (RFC 3339). A change that is repeated keeps the time of the first
    /// one.
    pub at: String,
    /// The node that saw the change.
    pub node: String,
    /// The change in one sentence.
    pub summary: String,
}

/// A node's part of the registry.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RegistryInfo {
    /// The nodes whose names the node can look up.
    pub members: Vec<String>,
    /// Number of names that the node holds.
    pub names: u64,
}

/// A call that a rule has made, has proposed, or would have made.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyAttempt {
    /// The id of the alert that the rule has answered.
    pub alert: String,
    /// The caller who has approved the proposal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub approved_by: Option<String>,
    /// The operation and its arguments.
    pub call: RemedyCall,
    /// The time of the decision, in ms since 1970.
    pub created_at_ms: i64,
    /// The node that has made the decision. The call is in the audit of that node.
    pub decided_by: String,
    /// The reason for the outcome.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// The time at which the call ended or must end, or the proposal expires, in ms since 1970.
    pub ends_at_ms: i64,
    /// The error of the call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The reason why the rule gave up on the target after this attempt.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exhausted: Option<String>,
    /// The finding just before the decision, with the line at which the handler waited.
    pub finding: Finding,
    /// The number of the entry. Attempts, proposals and observations share one sequence.
    pub id: u64,
    /// The node of the target.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The current state, or the result.
    pub outcome: RemedyOutcome,
    /// The affected actor, if the finding names one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub process: Option<String>,
    /// The number of the proposal whose approval has led to this attempt.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proposal: Option<u64>,
    /// The id of the call in the audit and the log.
    pub request_id: String,
    /// Number of attempts in a row for the target, including this attempt.
    pub round: u32,
    /// The name of the rule.
    pub rule: String,
    /// The position of the step in the rule, from 1; 0 stands for the rule's `undo`.
    pub step: u64,
    /// The target against which the budget is counted: a child, the actors of a type on a node, or
    /// a node.
    pub target: String,
}

/// The limits of a rule for each target.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyBudget {
    /// Maximum number of attempts in a row.
    pub attempts: u32,
    /// The pause after the first attempt, in seconds. The pause doubles with each further attempt.
    pub pause_s: u32,
    /// The time without the finding after which the count of attempts starts again from zero, in
    /// seconds.
    pub period_s: u32,
}

/// A call of an operation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyCall {
    /// The arguments by name, with secrets hidden.
    pub arguments: BTreeMap<String, Value>,
    /// The name of the operation.
    pub operation: String,
}

/// The alerts that a rule answers.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyCondition {
    /// The kind of the finding; `custom` for a detector of the program.
    pub code: FindingCode,
    /// The name of the detector's function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Limits the rule to nodes that have all these labels.
    #[serde(default)]
    pub labels: BTreeMap<String, String>,
    /// Limits the rule to actors of this type, named without modules. For all types, leave the key
    /// out.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The alerts that a rule answers.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyConditionInput {
    /// The kind of the finding; `custom` for a detector of the program.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<FindingCode>,
    /// The name of the detector's function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Limits the rule to nodes that have all these labels.
    #[serde(default, skip_serializing_if = "is_default")]
    pub labels: BTreeMap<String, String>,
    /// Limits the rule to actors of this type, named without modules. For all types, leave the key
    /// out.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// A guard that a rule can switch off.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RemedyGuard {
    /// The rule does not act if more than a third of the nodes, or of the actors of a type, are
    /// affected.
    CommonCause,
    /// The rule does not act while nodes run different versions, or for two minutes after a node
    /// has left or started.
    Upgrade,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RemedyGuard { CommonCause = "common_cause", Upgrade = "upgrade", }
}

/// The action that a rule takes when a step is due.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RemedyMode {
    /// Does nothing.
    Off,
    /// Records the call that the rule would have made.
    Observe,
    /// Makes a proposal, which a person or an agent can approve.
    Ask,
    /// Calls the operation.
    Act,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RemedyMode { Off = "off", Observe = "observe", Ask = "ask", Act = "act", }
}

/// The state or the result of an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RemedyOutcome {
    /// The rule would have made the call, but only observes.
    WouldHave,
    /// The proposal waits for an approval.
    Proposed,
    /// The proposal was approved, and its call was made as a new attempt.
    Approved,
    /// The proposal was rejected.
    Rejected,
    /// The proposal has expired, or no longer fits the finding.
    Withdrawn,
    /// The attempt is stored, and the call has not ended.
    Running,
    /// The call has ended, and the rule is checking that the finding does not come back.
    Proving,
    /// The finding has not come back.
    Helped,
    /// The finding has remained, or has come back.
    NotHelped,
    /// The finding could not be checked, or might have ended by itself, so the effect of the call
    /// is unknown.
    Unproven,
    /// The operation has answered with an error.
    Failed,
    /// The call was refused, and the operation did not run.
    NotRun,
    /// The `undo` of the rule has run.
    Undone,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RemedyOutcome { WouldHave = "would_have", Proposed = "proposed", Approved =
    "approved", Rejected = "rejected", Withdrawn = "withdrawn", Running = "running",
    Proving = "proving", Helped = "helped", NotHelped = "not_helped", Unproven =
    "unproven", Failed = "failed", NotRun = "not_run", Undone = "undone", }
}

/// All rules, with the state that they share.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyOverview {
    /// Number of attempts that the hourly limit still allows.
    pub attempts_left: u64,
    /// Maximum number of attempts of all rules in an hour.
    pub attempts_per_hour: u64,
    /// The reason why this node can neither act nor record decisions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// The pause of all remedies; absent if they are not paused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paused: Option<RemedyPause>,
    /// The rules, sorted by name.
    pub rules: Vec<RemedyRow>,
}

/// The pause of all remedies.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyPause {
    /// The caller who has paused the remedies.
    pub by: String,
    /// The start of the pause, in ms since 1970.
    pub paused_at_ms: i64,
    /// The reason that the caller has given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

/// A rule, with the results of the last seven days.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyRow {
    /// Number of attempts.
    pub attempts: u64,
    /// The caller with whose rights the rule acts; absent for a built-in rule without changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub author: Option<String>,
    /// The reason why the rule cannot be used.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub blocked: Option<String>,
    /// The targets on which the rule has given up.
    pub exhausted: Vec<String>,
    /// Number of attempts that have helped.
    pub helped: u64,
    /// The name of the rule.
    pub name: String,
    /// Number of proposals.
    pub proposals: u64,
    /// The rule, with secrets hidden.
    pub rule: RemedyRule,
    /// The condition and the steps, on a single line.
    pub summary: String,
    /// Number of times that the rule would have acted, but only observed.
    pub would_have: u64,
}

/// A rule that answers alerts with operations.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyRule {
    /// The time for which the finding of an alert must have lasted before the rule acts, in
    /// seconds.
    pub after_s: u32,
    /// The limits on the attempts for each target.
    pub budget: RemedyBudget,
    /// The names of the experiments whose findings the rule acts on, in any mode except `off`.
    #[serde(default)]
    pub experiments: Vec<String>,
    /// The action that the rule takes when a step is due: none, a record, a proposal, or the call
    /// itself.
    pub mode: RemedyMode,
    /// The time for which the finding must stay away before a call counts as having helped, in
    /// seconds.
    pub proof_s: u32,
    /// The operations, in the order in which the rule tries them. The last step is repeated until
    /// the budget is spent.
    pub steps: Vec<RemedyStep>,
    /// The operation that undoes the steps once the finding has stayed away.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undo: Option<RemedyStep>,
    /// The guards that are switched off. A guard holds the rule back, for example during an
    /// upgrade.
    #[serde(default)]
    pub unguarded: Vec<RemedyGuard>,
    /// The alerts that the rule answers.
    pub when: RemedyCondition,
}

/// A step of a rule: an operation and its arguments.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RemedyStep {
    /// The arguments by name. A whole value may be one of the placeholders `$node`, `$process` (the
    /// actor id) and `$child`. By default, the rule uses the arguments with which the finding
    /// offers the operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub arguments: Option<BTreeMap<String, Value>>,
    /// The name of the operation.
    pub call: String,
}

/// The resources that a node uses. An unknown number is absent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Resources {
    /// CPU time divided by wall time over the last sample, in percent of one core.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_percent: Option<f32>,
    /// Load average of the machine over one minute.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub load_one_minute: Option<f64>,
    /// Resident memory of the node's process in bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory_bytes: Option<u64>,
}

/// The result of restoring a backup.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Restored {
    /// Number of records that were left unchanged.
    pub kept: u64,
    /// The named tokens that the restore has made valid. Revoke again those that were revoked after
    /// the backup was taken.
    #[serde(default, skip_serializing_if = "is_default")]
    pub valid_tokens: Vec<String>,
    /// Number of records that were written.
    pub written: u64,
}

/// The role of a node in quorum decisions.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Role {
    /// The vote of the node counts.
    Voter,
    /// The node follows the decisions of the voters.
    Observer,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Role { Voter = "voter", Observer = "observer", }
}

/// The rate at which a node measures itself, and the reason.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct SamplingRate {
    /// Time between two samples, in ms.
    pub every_ms: u32,
    /// The reason for this rate.
    pub reason: SamplingReason,
}

/// The reason for the rate at which a node measures itself.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SamplingReason {
    /// Somebody has asked for measurements in the last 30 s.
    Watched,
    /// Something is wrong on the node.
    Trouble,
    /// Nothing is wrong, and nobody watches.
    Calm,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SamplingReason { Watched = "watched", Trouble = "trouble", Calm = "calm", }
}

/// A measurement that each node takes of itself.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Series {
    /// CPU time of the process, in percent of one core.
    CpuPercent,
    /// Resident memory of the process.
    MemoryBytes,
    /// Used memory, in percent of the memory of the container or the machine.
    MemoryPercent,
    /// Load average of the machine over one minute.
    Load,
    /// Open files and connections of the process.
    OpenFiles,
    /// Open files and connections in percent of their limit.
    OpenFilesPercent,
    /// Threads of the process.
    Threads,
    /// Bytes that the network interfaces of the machine receive in a second.
    ReceivedBytesPerS,
    /// Bytes that the network interfaces of the machine send in a second.
    SentBytesPerS,
    /// Used space on the disk of the data directory, in percent.
    DiskPercent,
    /// Share of time for which the threads of the runtime are busy, in percent.
    RuntimeBusyPercent,
    /// Tasks that wait for a thread of the runtime.
    RuntimeQueue,
    /// Time for which a task that is ready waits for a thread of the runtime.
    RuntimeDelayMs,
    /// Actors.
    Actors,
    /// Messages that wait in mailboxes.
    MailboxMessages,
    /// Messages that actors handle in a second.
    MessagesPerS,
    /// Actors that fail in a second.
    FailuresPerS,
    /// Actors that replace failed ones in a second.
    RestartsPerS,
    /// Operations that end in a second.
    OperationsPerS,
    /// Operations that fail in a second, not counting requests that are refused because of the
    /// caller.
    OperationErrorsPerS,
    /// Frames that go to other nodes in a second.
    FramesPerS,
    /// The longest round-trip time to another node.
    RoundTripMs,
    /// Other nodes whose gossip arrives.
    GossipNodes,
    /// The 99th percentile of the durations of operations.
    OperationP99Ms,
    /// The 99th percentile of the durations of message handlers.
    HandlerP99Ms,
    /// Free space on the disk of the data directory.
    DiskFreeBytes,
    /// Tasks of the runtime, including one for each actor.
    RuntimeTasks,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Series { CpuPercent = "cpu_percent", MemoryBytes = "memory_bytes", MemoryPercent =
    "memory_percent", Load = "load", OpenFiles = "open_files", OpenFilesPercent =
    "open_files_percent", Threads = "threads", ReceivedBytesPerS =
    "received_bytes_per_s", SentBytesPerS = "sent_bytes_per_s", DiskPercent =
    "disk_percent", RuntimeBusyPercent = "runtime_busy_percent", RuntimeQueue =
    "runtime_queue", RuntimeDelayMs = "runtime_delay_ms", Actors = "actors",
    MailboxMessages = "mailbox_messages", MessagesPerS = "messages_per_s", FailuresPerS =
    "failures_per_s", RestartsPerS = "restarts_per_s", OperationsPerS =
    "operations_per_s", OperationErrorsPerS = "operation_errors_per_s", FramesPerS =
    "frames_per_s", RoundTripMs = "round_trip_ms", GossipNodes = "gossip_nodes",
    OperationP99Ms = "operation_p99_ms", HandlerP99Ms = "handler_p99_ms", DiskFreeBytes =
    "disk_free_bytes", RuntimeTasks = "runtime_tasks", }
}

/// A series of all nodes over a time range.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct SeriesHistory {
    /// The values of all nodes together: their sum, or their average for shares and times. A
    /// percentile is computed from the durations of all nodes, and is not an average.
    pub all: Vec<Option<f64>>,
    /// The series.
    pub name: Series,
    /// For each node, one value for each step; `null` where it is not known.
    pub nodes: BTreeMap<String, Vec<Option<f64>>>,
    /// The unit of its values.
    pub unit: Unit,
}

/// The reason why a trace has ended on a node.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SessionEnd {
    /// The trace reached its duration.
    Time,
    /// The trace reached its maximum number of events.
    Events,
    /// The trace was stopped on request.
    Request,
    /// The only traced actor has ended.
    ProcessEnded,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SessionEnd { Time = "time", Events = "events", Request = "request", ProcessEnded =
    "process_ended", }
}

/// A silence, which suppresses the notifications of matching alerts for a while.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Silence {
    /// Silences only the alert with this id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub alert: Option<String>,
    /// The caller who created the silence.
    pub by: String,
    /// Silences only alerts with this finding code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<FindingCode>,
    /// The id of the silence.
    #[serde(default)]
    pub id: String,
    /// Silences only alerts that affect this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The reason for the silence, for other operators.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The time at which the silence ends, in ms since 1970.
    pub until_ms: i64,
}

/// A function in a stack.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct StackFrame {
    /// The source file, relative to the folder of its package; absent without line tables.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The name of the function.
    pub function: String,
    /// True for code of the program, false for code of a library.
    pub is_own: bool,
    /// The line of the `.await` or of the call in this function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
}

/// The size of the state of one actor.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct StateSize {
    /// The name of the actor, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The actor.
    pub pid: String,
    /// The size of the actor's state as JSON, in bytes. The measurement stops at 64 MiB, or after
    /// 1.5 s.
    pub state_bytes: u64,
    /// The Rust type of the actor, without modules.
    #[serde(rename = "type")]
    pub type_: String,
}

/// The actors with the largest states.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct StateSizes {
    /// Number of actors that were measured.
    pub measured: u64,
    /// Number of actors whose state cannot be measured, because it does not derive `ArsenalState`
    /// or the actor uses `#[observed]`.
    pub not_measurable: u64,
    /// The actors, the largest first.
    pub processes: Vec<StateSize>,
    /// The sum over all actors that were measured, in bytes.
    pub total_bytes: u64,
    /// Number of actors that were not measured, because they were busy or the time ran out.
    pub unanswered: u64,
}

/// Something that has thresholds.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ThresholdName {
    /// Number of messages that wait for an actor.
    MailboxDepth,
    /// Time for which the oldest message of an actor has waited, in ms.
    OldestMessageMs,
    /// Time for which a handler has run, in ms.
    HandlingMs,
    /// Number of failures in a row of actors of one type below one supervisor.
    FailuresInARow,
    /// Used memory, in percent of the memory of the container or the machine.
    MemoryPercent,
    /// Open files and connections in percent of their limit.
    OpenFilesPercent,
    /// Used space on the disk of the data directory, in percent.
    DiskPercent,
    /// Failed runs of an operation in percent of all its runs in the last minute.
    OperationErrorsPercent,
    /// Runs of an operation that took more than half of its time limit, in percent of all its runs
    /// in the last minute.
    OperationSlowPercent,
    /// Difference between the clocks of two nodes, in ms.
    ClockSkewMs,
    /// Time for which a finding must last before it becomes an alert, in seconds: one value for
    /// warnings, and one for critical findings.
    AlertAfterS,
    /// Time from the end of a finding to the end of its alert, in seconds: one value for warnings,
    /// and one for critical findings.
    AlertEndsAfterS,
    /// Number of actors of a type, while that number keeps growing.
    GrowingActors,
    /// Number of tasks of the runtime other than actors, while that number keeps growing.
    GrowingTasks,
    /// Number of open files and connections, while that number keeps growing.
    GrowingFiles,
    /// Resident memory of the process while it keeps growing, in MB.
    GrowingMemoryMb,
    /// Messages or calls of one kind that went wrong, in percent of all of that kind in the last
    /// minute.
    MessageErrorsPercent,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ThresholdName { MailboxDepth = "mailbox_depth", OldestMessageMs =
    "oldest_message_ms", HandlingMs = "handling_ms", FailuresInARow =
    "failures_in_a_row", MemoryPercent = "memory_percent", OpenFilesPercent =
    "open_files_percent", DiskPercent = "disk_percent", OperationErrorsPercent =
    "operation_errors_percent", OperationSlowPercent = "operation_slow_percent",
    ClockSkewMs = "clock_skew_ms", AlertAfterS = "alert_after_s", AlertEndsAfterS =
    "alert_ends_after_s", GrowingActors = "growing_actors", GrowingTasks =
    "growing_tasks", GrowingFiles = "growing_files", GrowingMemoryMb =
    "growing_memory_mb", MessageErrorsPercent = "message_errors_percent", }
}

/// A threshold with its current and its default values.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ThresholdRow {
    /// The value at which a finding is critical.
    pub critical: u64,
    /// The default of `critical`.
    pub default_critical: u64,
    /// The default of `warning`.
    pub default_warning: u64,
    /// The quantity that the threshold limits.
    pub description: String,
    /// True if an operator has changed the values.
    pub is_changed: bool,
    /// The name of the threshold.
    pub name: ThresholdName,
    /// The actor type to which the values apply; absent if they apply to all types without values
    /// of their own.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// The value at which a finding is a warning.
    pub warning: u64,
}

/// The topology of the cluster, as one node sees it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Topology {
    /// The paths between members, each once.
    pub connections: Vec<Connection>,
    /// All members.
    pub nodes: Vec<NodeInfo>,
    /// The groups of members that cannot reach each other; empty if there is only one group.
    /// Members that are down belong to no group.
    pub partitions: Vec<PartitionSide>,
    /// The program's own settings on each node that answered, by flag, without secrets. Present
    /// only with `include_settings`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub settings: Option<BTreeMap<String, BTreeMap<String, String>>>,
    /// The time of this snapshot (RFC 3339).
    pub updated_at: String,
}

/// One event of a trace.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TraceEvent {
    /// Time by the clock of the node (RFC 3339).
    pub at: String,
    /// The same time in µs since 1970, for calculations. The clocks of nodes differ, so the order
    /// of events is that of the list, not of these times.
    pub at_us: u64,
    /// Duration of the handler in µs, for `handled` and `failed`. For `replied`, the time in µs
    /// since the handler began.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_us: Option<u64>,
    /// The error, for `failed` and for `stopped` after a failure.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// The kind of event.
    pub kind: TraceKind,
    /// Name of the message; known if the message type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The node on which the event happened.
    pub node: String,
    /// The position of the event among the events of the trace on this node, from 1.
    pub number: u64,
    /// Id of the message whose handler caused this event; known if the handler ran on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent_span_id: Option<String>,
    /// The content of the message, shortened. Present if the trace requests payloads, and the
    /// message type allows them with `#[message(show)]`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payload: Option<String>,
    /// The actor. For `sent`, this is the sender, if known; otherwise the actor to which the event
    /// happened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pid: Option<String>,
    /// Id of the message, the same in all its events on every node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub span_id: Option<String>,
    /// The receiver, for `sent`. Absent if the receiver is on another node, whose `received` event
    /// has the same `span_id`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// The W3C trace that the message belongs to. All messages that one request causes have the
    /// same id.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace_id: Option<String>,
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Time in µs that the message waited in the mailbox, for `received`; known if the message was
    /// sent on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waited_us: Option<u64>,
}

/// A session with its events.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TraceEvents {
    /// The events of all nodes that answered, in order. The events of each node keep their order,
    /// and no message is received before it was sent. Clocks decide the remaining order, including
    /// that of replies.
    pub events: Vec<TraceEvent>,
    /// The nodes that did not answer, or not completely.
    pub failures: Vec<crate::NodeFailure>,
    /// Number of events that are missing from the list: those beyond its limit, and those that a
    /// node did not return.
    pub omitted: u64,
    /// The trace.
    pub session: TraceSession,
    /// A summary of the events by handler and sender, if it was requested. `events` is then empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub summary: Option<Vec<TracedHandler>>,
}

/// A kind of event.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TraceKind {
    /// A message was sent to or by a traced actor.
    Sent,
    /// An actor took the message from its mailbox.
    Received,
    /// The handler of the message ended.
    Handled,
    /// The reply to the message was sent; known for calls that came from another node or as JSON.
    Replied,
    /// The handler of the message failed, panicked or was killed.
    Failed,
    /// An actor began to start. Its type is traced, or a traced handler spawned the actor.
    Spawned,
    /// A traced actor ended. There is no such event for an actor that is only followed.
    Stopped,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    TraceKind { Sent = "sent", Received = "received", Handled = "handled", Replied =
    "replied", Failed = "failed", Spawned = "spawned", Stopped = "stopped", }
}

/// A trace on all nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TraceSession {
    /// Time after which the trace ends on each node, in ms.
    pub duration_ms: u32,
    /// Number of events on all nodes that answered.
    pub events: u64,
    /// The id of the trace.
    pub id: String,
    /// True if the trace still runs on any node.
    pub is_running: bool,
    /// Number of events after which the trace ends on a node.
    pub max_events: u32,
    /// Names of the messages that are traced; empty for all messages.
    #[serde(default, skip_serializing_if = "is_default")]
    pub messages: Vec<String>,
    /// State of the trace on each node.
    pub nodes: BTreeMap<String, NodeSession>,
    /// The actors whose messages are traced.
    pub on: Traced,
    /// True if events show the content of messages whose type allows that.
    pub payloads: bool,
    /// The fraction of the messages that is traced, up to 1.
    pub sampling: f64,
}

/// The actors whose messages are traced.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Traced {
    /// The process.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub process: Option<TracedProcess>,
    /// The type.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The traced messages that have the same name, the same type of recipient and the same type of
/// sender.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TracedHandler {
    /// The last error.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    /// Number of handlers that failed.
    pub failed: u64,
    /// The type of the senders, if they are actors that are traced or run on the same node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The longest of these durations, in µs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_us: Option<u64>,
    /// The mean duration of the handlers that ended, in µs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mean_us: Option<u64>,
    /// The name of the message, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The content of the message that failed last, or else of the slowest one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub payload: Option<String>,
    /// Number of messages whose handlers began.
    pub received: u64,
    /// The W3C trace id of that message, by which `log.search` finds its log lines.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace_id: Option<String>,
    /// The Rust type of the recipients, without its modules.
    #[serde(rename = "type")]
    pub type_: String,
    /// The longest time in a mailbox, in µs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waited_max_us: Option<u64>,
}

/// One actor whose messages are traced.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TracedProcess {
    /// True if all messages that the actor's messages cause are traced too, on all nodes.
    pub follow: bool,
    /// The id of the actor.
    pub pid: String,
}

/// The unit of a series.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unit {
    /// A number of things.
    Count,
    /// Hundredths.
    Percent,
    /// Bytes.
    Bytes,
    /// Bytes per second.
    BytesPerS,
    /// Things per second.
    PerS,
    /// Milliseconds.
    Ms,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Unit { Count = "count", Percent = "percent", Bytes = "bytes", BytesPerS =
    "bytes_per_s", PerS = "per_s", Ms = "ms", }
}

/// The quorum verdict: the side of a network partition that a node is on.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// The node is configured to run alone, so it needs no quorum.
    Solo,
    /// The node has not reached a majority of the voters since it started.
    Forming,
    /// All voters answer.
    Whole,
    /// More than half of the voters answer, and have done so for long enough.
    Majority,
    /// At most half of the voters answer.
    Minority,
    /// More than half of the voters answer, but not yet for long enough.
    Unstable,
    /// Two groups of nodes, with different voter lists, claim to decide for the cluster.
    SplitBrain,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Verdict { Solo = "solo", Forming = "forming", Whole = "whole", Majority = "majority",
    Minority = "minority", Unstable = "unstable", SplitBrain = "split_brain", }
}

/// The location of a value in a request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ViolationPlace {
    /// A segment of the path.
    Path,
    /// The query.
    Query,
    /// A header.
    Header,
    /// The body.
    Body,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ViolationPlace { Path = "path", Query = "query", Header = "header", Body = "body", }
}

/// One thing that a handler or an operation waits for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Wait {
    /// The actor whose reply is awaited, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub callee: Option<String>,
    /// The functions of the program, from the waiting function up to the handler; then the
    /// functions of the library in which it waits.
    pub frames: Vec<StackFrame>,
    /// The type of the actor with its message, such as `Till.Pay`, or the name of the operation.
    pub handler: String,
    /// The kind of thing that the handler waits for.
    pub kind: WaitKind,
    /// The id of the actor; absent for an operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pid: Option<String>,
}

/// The kind of thing that code waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum WaitKind {
    /// The reply to a call, or another channel for one value.
    Reply,
    /// A mutex, a read-write lock or a semaphore.
    Lock,
    /// A value from a channel, or room in it.
    Channel,
    /// A socket or a pipe.
    Socket,
    /// A sleep, an interval or a time limit.
    Timer,
    /// The end of another task.
    Task,
    /// A notification.
    Notification,
    /// The thread sleeps in a blocking call.
    Blocked,
    /// The thread is computing.
    Computing,
    /// Something else.
    Unknown,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    WaitKind { Reply = "reply", Lock = "lock", Channel = "channel", Socket = "socket",
    Timer = "timer", Task = "task", Notification = "notification", Blocked = "blocked",
    Computing = "computing", Unknown = "unknown", }
}

/// The place at which a handler or an operation waits, followed through all actors whose
/// replies it waits for.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct WaitStack {
    /// The information that the stack lacks, and how to get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// The waits in one sentence, without its subject; empty if none is known.
    pub summary: String,
    /// The waits of the handler, then those of the actor whose reply it waits for, and so on. A
    /// handler has several waits in a `select!` or under a time limit.
    pub waits: Vec<Wait>,
}

successor!(Acknowledgement);

successor!(Alert);

successor!(Alerts);

successor!(Change);

successor!(CheckHolds);

successor!(ChildClass);

successor!(ChromeEvent);

successor!(ClusterEvent);

successor!(ClusterFailure);

successor!(Connection);

successor!(EventKind);

successor!(Evidence);

successor!(Experiment);

successor!(ExperimentCheck);

successor!(ExperimentFault);

successor!(ExperimentFaultKind);

successor!(ExperimentLimits);

successor!(ExperimentLoad);

successor!(ExperimentStep);

successor!(Finding);

successor!(FindingCode);

successor!(FindingLevel);

successor!(Findings);

successor!(HealthVerdict);

successor!(HeldRow);

successor!(JoinedEvent);

successor!(JoinedSession);

successor!(JoinedSessions);

successor!(JoinedTrace);

successor!(JoinedTraceFile);

successor!(LookedAt);

successor!(MeasurementHistory);

successor!(Missed);

successor!(NextOperation);

successor!(NodeHealth);

successor!(NodeInfo);

successor!(NodeMeasurements);

successor!(NodeSession);

successor!(NodeStatus);

successor!(NotJudged);

successor!(OperationRun);

successor!(OperationRunProgress);

successor!(OperationRunState);

successor!(OperationRuns);

successor!(PartitionSide);

successor!(PlannedMove);

successor!(ProcessCounts);

successor!(ProcessFailure);

successor!(Quorum);

successor!(Ran);

successor!(RandomFaults);

successor!(RegistryInfo);

successor!(RemedyAttempt);

successor!(RemedyBudget);

successor!(RemedyCall);

successor!(RemedyCondition);

successor!(RemedyConditionInput);

successor!(RemedyGuard);

successor!(RemedyMode);

successor!(RemedyOutcome);

successor!(RemedyOverview);

successor!(RemedyPause);

successor!(RemedyRow);

successor!(RemedyRule);

successor!(RemedyStep);

successor!(Resources);

successor!(Restored);

successor!(Role);

successor!(SamplingRate);

successor!(SamplingReason);

successor!(Series);

successor!(SeriesHistory);

successor!(SessionEnd);

successor!(Silence);

successor!(StackFrame);

successor!(ThresholdName);

successor!(ThresholdRow);

successor!(Topology);

successor!(TraceEvent);

successor!(TraceEvents);

successor!(TraceKind);

successor!(TraceSession);

successor!(Traced);

successor!(TracedProcess);

successor!(Unit);

successor!(Verdict);

successor!(ViolationPlace);

successor!(Wait);

successor!(WaitKind);

successor!(WaitStack);
