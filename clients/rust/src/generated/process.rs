//! The operations `process.*` and their types.

use super::*;

impl Client {
    /// Lists the recent failures of actors, newest first.
    ///
    /// Each row has the error message, and the source location of a panic. A node keeps the last
    /// 1,000 failures of instrumented actors since its start. An actor that is restarted repeatedly
    /// appears once per failure. To find the running actors with the most restarts, sort
    /// `process.list` by `restarts`.
    ///
    /// [`Call::query`] sets `grouped`.
    ///
    /// `GET /api/v1/cluster/failures`
    #[inline]
    pub fn process_failures(
        &self,
        query: &ProcessFailuresQuery,
    ) -> Call<Gathered<Page<ProcessFailure>>> {
        Call::json(self, Request::get("/api/v1/cluster/failures").query_of(query))
    }

    /// Finds all actors with a given name.
    ///
    /// Searches both the names in Arsenal and the names in ractor. A name is unique on its node, so
    /// the result has several actors only if several nodes use the name. Operations that take an
    /// actor id use this search to resolve a name. The timeout is short, so that one unresponsive
    /// node does not delay them.
    ///
    /// `GET /api/v1/cluster/processes/named/{name}`
    #[inline]
    pub fn process_find(&self, name: impl Display) -> Call<Gathered<Vec<NamedProcess>>> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/processes/named/{name}").path("name", name),
        )
    }

    /// Shows all known details of an actor.
    ///
    /// For an actor that is not instrumented, only ractor's data is known; other fields are absent.
    ///
    /// `GET /api/v1/processes/{pid}`
    #[inline]
    pub fn process_inspect(&self, pid: impl Display) -> Call<ProcessDetail> {
        Call::json(self, Request::get("/api/v1/processes/{pid}").path("pid", pid))
    }

    /// Lists actors, optionally sorted by a metric.
    ///
    /// Without `sort`, rows are sorted by node and start time. With `sort`, each node selects its
    /// first rows, and the response has the first rows of all nodes. Actors without a known value
    /// are omitted unless `include_unranked` is set: for an actor that is not instrumented, only
    /// the number of children is known. In each row, `rank` has the value and unit of the metric,
    /// and `health.reasons` has the problems. `window_ms` sorts by the change of the metric:
    /// `sort=handled&window_ms=1000` lists the busiest actors of one second. Entities come last,
    /// unless their metric is above zero.
    ///
    /// The cursor is the position of the last row, so actors that start or end do not shift other
    /// rows. If actors end between two requests, a page may have fewer rows than `limit`, or none.
    /// Only the last page has no `next_cursor`. An actor whose metric changes between two pages may
    /// appear twice or not at all. This does not apply to ages, because they are sorted by the time
    /// at which they began.
    ///
    /// `total` and `totals_by_health` count all actors that match the filters, on every page and in
    /// every order. On a node with more than 2,000 actors, the count of actors that are not
    /// instrumented may be some seconds old.
    ///
    /// [`Call::query`] sets `include_unranked`.
    ///
    /// `GET /api/v1/cluster/processes`
    #[inline]
    pub fn process_list(&self, query: &ProcessListQuery) -> Call<Gathered<ProcessPage>> {
        Call::json(self, Request::get("/api/v1/cluster/processes").query_of(query))
    }

    /// Sets whether all messages of an actor are measured, or samples.
    ///
    /// A sample is one of 64 messages, and the first message in each tenth of a second. Samples are
    /// enough for busy time and quantiles. Measuring all messages costs up to a quarter more time
    /// per message if the handlers do nothing.
    ///
    /// `POST /api/v1/processes/{pid}/measure`
    #[inline]
    pub fn process_measure(
        &self,
        pid: impl Display,
        body: &ProcessMeasureBody,
    ) -> Call<ProcessMeasure> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/processes/{pid}/measure")
                .path("pid", pid)
                .json_of(body),
        )
    }

    /// Sends a message to an actor, and returns the reply if there is one.
    ///
    /// `process.inspect` lists the messages that an actor accepts, with their schema, for example
    /// `"get"` or `{"add": 5}`. The message type must derive `ArsenalMessage` with
    /// `#[message(json)]`. The actor need not be instrumented.
    ///
    /// `POST /api/v1/processes/{pid}/message`
    #[inline]
    pub fn process_message(
        &self,
        pid: impl Display,
        body: &ProcessMessageBody,
    ) -> Call<MessageOutcome> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/processes/{pid}/message")
                .path("pid", pid)
                .json_of(body),
        )
    }

    /// Pauses the message handling of an actor for a limited time.
    ///
    /// A running handler is not interrupted. Messages queue up during the pause. The state of the
    /// actor can be read, and `process.stop` stops it in every mode. But once a message is waiting,
    /// the actor does not handle the failures of its children, and a stop by its supervisor or
    /// program takes effect only after the pause. The pause ends by itself. Only instrumented
    /// actors can be paused.
    ///
    /// `POST /api/v1/processes/{pid}/pause`
    #[inline]
    pub fn process_pause(
        &self,
        pid: impl Display,
        body: &ProcessPauseBody,
    ) -> Call<ProcessPause> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/processes/{pid}/pause")
                .path("pid", pid)
                .json_of(body),
        )
    }

    /// Restarts an actor, which loses its state.
    ///
    /// The new actor has the same blueprint, arguments, name and supervisor, but a new id and a new
    /// state. The old actor is stopped, or killed if it does not stop in time. A restart that has
    /// begun completes even if the client disconnects. An actor that was not started from a
    /// blueprint is refused with `conflict`, because only its own supervisor can start it.
    ///
    /// `POST /api/v1/processes/{pid}/restart`
    #[inline]
    pub fn process_restart(
        &self,
        pid: impl Display,
        body: &ProcessRestartBody,
    ) -> Call<ProcessRestart> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/processes/{pid}/restart")
                .path("pid", pid)
                .json_of(body),
        )
    }

    /// Resumes a paused actor.
    ///
    /// If the actor was not paused, nothing changes and `was_paused` is false.
    ///
    /// `POST /api/v1/processes/{pid}/resume`
    #[inline]
    pub fn process_resume(&self, pid: impl Display) -> Call<ProcessPause> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/processes/{pid}/resume").path("pid", pid),
        )
    }

    /// Starts an actor from a blueprint.
    ///
    /// The actor runs on `node`. If that is absent, it runs on the node of its supervisor, or else
    /// on the node that receives the request. If `supervisor` is absent, the root supervisor of the
    /// node supervises it. `blueprint.list` lists the available blueprints. For an actor that must
    /// survive the loss of its node, use `supervisor.start_child`.
    ///
    /// A dry run returns the node. The dry run fails if the start would be refused, but it cannot
    /// foresee an error in the actor's own startup code.
    ///
    /// `POST /api/v1/processes`
    #[inline]
    pub fn process_start(&self, body: &ProcessStartBody) -> Call<ProcessStart> {
        Call::json(self, Request::new(Method::POST, "/api/v1/processes").json_of(body))
    }

    /// Shows the state of an actor, as it is between two messages.
    ///
    /// The actor must be instrumented, and the type of its state must derive `ArsenalState`. A
    /// paused actor responds. If a handler is running, the actor responds when the handler has
    /// finished.
    ///
    /// `GET /api/v1/processes/{pid}/state`
    #[inline]
    pub fn process_state(
        &self,
        pid: impl Display,
        query: &ProcessStateQuery,
    ) -> Call<ProcessState> {
        Call::json(
            self,
            Request::get("/api/v1/processes/{pid}/state")
                .path("pid", pid)
                .query_of(query),
        )
    }

    /// Stops an actor.
    ///
    /// The mode `stop` lets the running handler finish and discards waiting messages. With `drain`,
    /// the actor stops after its waiting messages. `kill` cancels the handler at its next await
    /// point; a handler that never awaits cannot be cancelled. The supervisor of the actor may
    /// start it again. A child of the cluster is always started again, until
    /// `supervisor.terminate_child` removes the child. If the response has `ended: false`, it says
    /// why the actor has not ended yet; the actor will still end.
    ///
    /// `DELETE /api/v1/processes/{pid}`
    #[inline]
    pub fn process_stop(
        &self,
        pid: impl Display,
        query: &ProcessStopQuery,
    ) -> Call<ProcessEnd> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/processes/{pid}")
                .path("pid", pid)
                .query_of(query),
        )
    }

    /// Traces the messages of an actor.
    ///
    /// Records each message that the actor receives, its waiting time, the result of its handler,
    /// and the messages that the handler sends. With `follow`, each received message begins a
    /// request (or continues the request of its `traceparent`), and all messages that result from
    /// it are traced on all nodes. The session then runs on all nodes, otherwise only on the node
    /// of the actor. The session ends on each node when its time is over, when it has its maximum
    /// number of events, or on `trace.delete`. Follow it with `trace.events`, and read it with
    /// `trace.inspect`. Without `follow`, the session also ends with its actor: a restarted actor
    /// is a new actor.
    ///
    /// Up to 8 sessions can follow the same request. If a session is full on one node, that node
    /// records no further events for it, but the nodes that the request reaches later do.
    ///
    /// An actor that is not instrumented is refused (409), and so are Arsenal's internal actors
    /// (403). Protected actors can be traced, because tracing changes nothing.
    ///
    /// `POST /api/v1/processes/{pid}/trace`
    #[inline]
    pub fn process_trace(
        &self,
        pid: impl Display,
        body: &ProcessTraceBody,
    ) -> Call<TraceOnNodes> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/processes/{pid}/trace")
                .path("pid", pid)
                .json_of(body),
        )
    }
}

/// The query of [`Client::process_failures`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessFailuresQuery {
    /// Only failures on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only actors with a matching name in Arsenal: a substring, or the whole name with `*` as
    /// wildcard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Maximum number of rows over all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The query of [`Client::process_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessListQuery {
    /// Only actors of this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only actors of this kind. `internal` selects the actors of Arsenal and of ractor_cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<ProcessKind>,
    /// Includes the internal actors of Arsenal and of ractor_cluster.
    #[serde(default, skip_serializing_if = "is_default")]
    pub include_internal: bool,
    /// Only actors with a matching name in Arsenal or in ractor: a substring, or the whole name
    /// with `*` as wildcard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    /// Case-sensitive.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
    /// Only actors with this lifecycle status.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status: Option<ProcessStatus>,
    /// Only children of this actor, given by id, name or `name@node`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supervisor: Option<String>,
    /// Only instrumented actors (`true`), or only others (`false`).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub instrumented: Option<bool>,
    /// Only actors with this health; `health.reasons` explains it. Known for instrumented actors
    /// only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub health: Option<HealthStatus>,
    /// The metric to sort by.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sort: Option<SortKey>,
    /// The sort order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub order: Option<Order>,
    /// Sorts by the change of the metric during a window of this length (the request takes as long,
    /// and rates are measured over the same window), in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub window_ms: Option<u32>,
    /// Maximum number of rows over all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The body of [`Client::process_measure`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ProcessMeasureBody {
    /// Measures all messages, or only samples.
    pub mode: MeasureMode,
}

/// The body of [`Client::process_message`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessMessageBody {
    /// The message, as JSON.
    pub message: Value,
    /// Only sends the message, or also waits for the reply. By default, waits if the message has a
    /// reply.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<MessageMode>,
    /// Time to wait for the reply, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout_ms: Option<u32>,
}

/// The body of [`Client::process_pause`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessPauseBody {
    /// Time until the actor resumes (counted from now, even if it is already paused), in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u32>,
}

/// The body of [`Client::process_restart`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessRestartBody {
    /// The reason for the restart, which is sent to the supervisor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Time that the actor gets to stop before it is killed, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout_ms: Option<u32>,
}

/// The body of [`Client::process_start`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessStartBody {
    /// The arguments of the blueprint. `blueprint.inspect` shows their schema.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the blueprint.
    pub blueprint: String,
    /// The name of the actor on its node. If the name itself ends in `@` and the name of a node,
    /// its address always includes its own node: `x@b` on node c is `x@b@c`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The node that runs the actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The supervisor of the actor, given by id, name or `name@node`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supervisor: Option<String>,
}

/// The query of [`Client::process_state`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessStateQuery {
    /// Time to wait for a running handler, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout_ms: Option<u32>,
}

/// The query of [`Client::process_stop`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessStopQuery {
    /// The way to stop the actor; `stop` by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mode: Option<EndMode>,
    /// The reason for stopping. With the mode `stop`, it is sent to the supervisor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// Time to wait for the actor to stop, in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout_ms: Option<u32>,
}

/// The body of [`Client::process_trace`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ProcessTraceBody {
    /// Time until the session stops on each node (at most 10 minutes), in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u32>,
    /// Also traces the messages that result from the received ones, on all nodes.
    #[serde(default, skip_serializing_if = "is_default")]
    pub follow: bool,
    /// Number of events after which the session stops on a node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max_events: Option<u32>,
    /// Only messages with these names, as in JSON; all messages if absent. With `follow`, only the
    /// first message of a request must match.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub messages: Option<Vec<String>>,
    /// Records up to 256 characters of the content of messages whose type has `#[message(show)]`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub payloads: bool,
    /// The fraction of messages to trace: 1 for all, 0.01 for one in 100, and at least one in a
    /// million. All messages of a request are traced, or none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sampling: Option<f64>,
}

/// A supervisor above an actor.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Ancestor {
    /// The name of the actor, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The id of the actor.
    pub pid: String,
    /// The Rust type of the actor; known if the actor is instrumented.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The ways to stop an actor, together with all actors that it supervises.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EndMode {
    /// Kills the actor as soon as its handler waits for anything; its cleanup (`post_stop`) does
    /// not run.
    Kill,
    /// Stops the actor after its current handler and after the actors below it; waiting messages
    /// are lost.
    Stop,
    /// Stops the actor after its waiting messages, and then the actors below it; new messages are
    /// refused.
    Drain,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    EndMode { Kill = "kill", Stop = "stop", Drain = "drain", }
}

/// Counters of a factory.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FactoryCounters {
    /// Jobs that the workers have completed.
    pub completed: u64,
    /// Jobs that were discarded because the factory was full or is ending.
    pub discarded: u64,
    /// Jobs that expired while they waited.
    pub expired: u64,
    /// Jobs in the queue or with a worker. The value is at most 0.1 s old.
    pub in_flight: u64,
    /// Mean time from the submission of a job to its completion, in ms; absent before the first
    /// completed job.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mean_ms: Option<f64>,
    /// Jobs in the queue. The value is at most 0.1 s old.
    pub queued: u64,
    /// Jobs that exceeded the rate limit.
    pub rate_limited: u64,
    /// Jobs that the factory received.
    pub received: u64,
    /// Number of workers. The value is at most 0.1 s old.
    pub workers: u64,
}

/// The name of a ractor process group.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct GroupName {
    /// The name of the group.
    pub group: String,
    /// The scope of the group.
    pub scope: String,
}

/// The choice of which handlers are timed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MeasureMode {
    /// One handler in 64, and the first handler in each tenth of a second.
    Sampled,
    /// Every handler.
    Full,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    MeasureMode { Sampled = "sampled", Full = "full", }
}

/// A message that an actor accepts.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MessageInfo {
    /// The purpose of the message.
    pub description: String,
    /// True if the message has a reply.
    pub is_call: bool,
    /// True if the message can be given as JSON.
    pub is_offered: bool,
    /// The name of the message in JSON.
    pub name: String,
}

/// The ways to send a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MessageMode {
    /// Puts the message into the mailbox without waiting for a reply. A reply is dropped.
    Send,
    /// Waits for the reply.
    Call,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    MessageMode { Send = "send", Call = "call", }
}

/// The result of sending a message.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MessageOutcome {
    /// Number of waiting messages after this one was sent; known if the actor is instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mailbox_depth: Option<u64>,
    /// The way in which the message was sent.
    pub mode: MessageMode,
    /// The actor that received the message.
    pub pid: String,
    /// The reply; absent if the message was not a call.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reply: Option<Value>,
}

/// The id, names and type of an actor.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NamedProcess {
    /// The name of the actor in Arsenal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The node that the actor runs on.
    pub node: String,
    /// The id of the actor in the cluster.
    pub pid: String,
    /// The name of the actor in ractor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ractor_name: Option<String>,
    /// The Rust type of the actor, without its modules; known if the actor is instrumented.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// An actor with all its details.
#[expect(clippy::struct_excessive_bools, reason = "as the server answers")]
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProcessDetail {
    /// The supervisor of the actor, the supervisor of that supervisor, and so on.
    pub ancestors: Vec<Ancestor>,
    /// The children of the actor, in the order in which they started; at most 100.
    pub child_pids: Vec<String>,
    /// Number of actors that it supervises.
    pub children: u64,
    /// Number of its children that have failed; only instrumented children are counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub children_failed: Option<u32>,
    /// Number of children that are not listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub children_omitted: Option<u64>,
    /// The counters of the actor; absent if it is not instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counts: Option<ProcessCounters>,
    /// The job counters of a factory; known if the factory has a name in ractor, and
    /// `factory_stats!()` or `CountedFactory` as its `stats`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub factory: Option<FactoryCounters>,
    /// The ractor process groups that the actor is a member of.
    pub groups: Vec<GroupName>,
    /// The health of the actor, with reasons; absent if it is not instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// True if the messages and handlers of the actor are counted. If false, only the data that
    /// ractor provides is known.
    pub instrumented: bool,
    /// The kind of the actor.
    pub kind: ProcessKind,
    /// True if every handler is measured, not only samples.
    pub measured_fully: bool,
    /// JSON Schema of a message for `process.message`; absent if no message can be given as JSON.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message_schema: Option<BTreeMap<String, Value>>,
    /// The Rust type of its messages; known if the actor is instrumented or the type derives
    /// `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message_type: Option<String>,
    /// The messages that the actor accepts; known if their type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub messages: Option<Vec<MessageInfo>>,
    /// The name of the actor in Arsenal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The node that the actor runs on.
    pub node: String,
    /// The id of the actor in the cluster.
    pub pid: String,
    /// True if operations that would change the actor are refused.
    pub protected: bool,
    /// The name of the actor in ractor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ractor_name: Option<String>,
    /// The metric by which the list is sorted, with its value for this actor; absent if the list is
    /// not sorted by a metric.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rank: Option<Rank>,
    /// True if the actor has a name in Arsenal's registry.
    pub registered: bool,
    /// The sandbox that the actor belongs to; absent if it belongs to none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<ProcessSandbox>,
    /// The source line at which the handler waits, if the handler has run for at least a second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stack: Option<WaitStack>,
    /// The blueprint and arguments that the actor was started from; absent if it was not started
    /// from a blueprint.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_from: Option<StartedFrom>,
    /// True if `process.state` can show its state.
    pub state_offered: bool,
    /// JSON Schema of its state; absent if `process.state` cannot show the state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state_schema: Option<BTreeMap<String, Value>>,
    /// The Rust type of its state; known if the actor is instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state_type: Option<String>,
    /// The lifecycle status of the actor.
    pub status: ProcessStatus,
    /// The supervisor of the actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supervisor: Option<String>,
    /// True if other nodes can send messages to the actor.
    pub supports_remoting: bool,
    /// The Rust type of the actor, without its modules; known if the actor is instrumented.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The result of a request to stop an actor.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProcessEnd {
    /// The reason why the actor has not ended yet; absent if it has ended.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// True if the actor has ended. If false, the actor will end later, and `detail` says what it
    /// is waiting for.
    pub ended: bool,
    /// The requested way to stop the actor.
    pub mode: EndMode,
    /// The id of the actor.
    pub pid: String,
    /// The lifecycle status of the actor.
    pub status: ProcessStatus,
    /// Time spent waiting for the end, in ms.
    pub waited_ms: u64,
}

/// An actor that failed.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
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
    /// The Rust type of the actor, without its modules.
    #[serde(rename = "type")]
    pub type_: String,
}

/// The choice of which handlers of an actor are timed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProcessMeasure {
    /// The handlers that are timed.
    pub mode: MeasureMode,
    /// The id of the actor.
    pub pid: String,
}

/// The pause of an actor.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessPause {
    /// Running time of the current handler, which a pause does not interrupt, in ms; absent if no
    /// handler runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub handling_for_ms: Option<u64>,
    /// Number of waiting messages; known if their type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mailbox_depth: Option<u64>,
    /// True if the actor is paused: it handles no further messages.
    pub paused: bool,
    /// The id of the actor.
    pub pid: String,
    /// The time at which the pause ends by itself (RFC 3339); absent if the actor is not paused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// True if the actor was already paused before this request.
    pub was_paused: bool,
}

/// An actor that replaced another one.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessRestart {
    /// The blueprint that both actors were started from.
    pub blueprint: String,
    /// The name of both actors, if they have one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The new actor.
    pub pid: String,
    /// The actor that was replaced; it has ended.
    pub previous: String,
}

/// An actor that was started.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessStart {
    /// The blueprint that the actor was started from.
    pub blueprint: String,
    /// The name of the actor, if it has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The id of the actor.
    pub pid: String,
    /// The supervisor of the actor.
    pub supervisor: String,
}

/// The state of an actor between two messages.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessState {
    /// The actor.
    pub pid: String,
    /// The state as JSON.
    pub state: Value,
    /// The Rust type of the actor's state.
    #[serde(rename = "type")]
    pub type_: String,
}

/// The blueprint and arguments that an actor was started from.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StartedFrom {
    /// The arguments of the blueprint.
    pub arguments: BTreeMap<String, Value>,
    /// The name of the blueprint.
    pub blueprint: String,
}
