//! The operations `trace.*` and their types.

use super::*;

impl Client {
    /// Traces the messages of all actors of a type.
    ///
    /// The messages that their handlers send are recorded, too, but not the messages that result
    /// from those: to trace a whole request, use `process.trace` with `follow`. Only instrumented
    /// actors are traced, including actors that start later. A type without actors is therefore
    /// accepted, and so are unknown message names. The session ends on each node when its time is
    /// over, when it has its maximum number of events, or on `trace.delete`. After that,
    /// `trace.inspect` can read its events for at most ten minutes: a node keeps the last 16 ended
    /// sessions, and fewer if new sessions need the space.
    ///
    /// `POST /api/v1/traces`
    #[inline]
    pub fn trace_create(&self, body: &TraceCreateBody) -> Call<TraceOnNodes> {
        Call::json(self, Request::new(Method::POST, "/api/v1/traces").json_of(body))
    }

    /// Stops a tracing session before its time is over.
    ///
    /// Its events stay available for at most ten minutes; see `trace.create`.
    ///
    /// `DELETE /api/v1/traces/{id}`
    #[inline]
    pub fn trace_delete(&self, id: impl Display) -> Call<TraceOnNodes> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/traces/{id}").path("id", id),
        )
    }

    /// Streams all events of a tracing session, until the session ends.
    ///
    /// The stream begins with the first event, or after the event in `Last-Event-ID`; no event is
    /// lost. A slow client receives events late, but does not block any actor. Events of one node
    /// arrive in order. Events of different nodes arrive in any order; `trace.inspect` sorts them.
    ///
    /// The data of each event is `FromNode<TraceEvent>`: see [`Event::read`](crate::Event::read).
    ///
    /// `GET /api/v1/traces/{id}/events`
    #[inline]
    pub fn trace_events(&self, id: impl Display) -> Call<Events> {
        Call::events(self, Request::get("/api/v1/traces/{id}/events").path("id", id))
    }

    /// Exports a trace as a file for programs, or for Perfetto and Chrome.
    ///
    /// Missing data is listed in the file: in `failures`, or in the `failures` of its `metadata`.
    ///
    /// `GET /api/v1/traces/{id}/export`
    #[inline]
    pub fn trace_export(
        &self,
        id: impl Display,
        query: &TraceExportQuery,
    ) -> Call<TraceExport> {
        Call::json(
            self,
            Request::get("/api/v1/traces/{id}/export").path("id", id).query_of(query),
        )
    }

    /// Shows a tracing session with all its events, in order.
    ///
    /// The events of one node are in the order of their numbers. No message is received before it
    /// was sent, even if the clocks of the nodes differ. The session may still be running.
    ///
    /// [`Call::query`] sets `summary`.
    ///
    /// `GET /api/v1/traces/{id}`
    #[inline]
    pub fn trace_inspect(
        &self,
        id: impl Display,
        query: &TraceInspectQuery,
    ) -> Call<TraceEvents> {
        Call::json(
            self,
            Request::get("/api/v1/traces/{id}").path("id", id).query_of(query),
        )
    }

    /// Lists all tracing sessions, newest first.
    ///
    /// Lists running sessions, and those that ended less than ten minutes ago. A node runs at most
    /// 8 sessions at a time. It keeps the last 16 ended sessions, and fewer if new sessions need
    /// the space.
    ///
    /// `GET /api/v1/traces`
    #[inline]
    pub fn trace_list(&self) -> Call<Gathered<Vec<TraceSession>>> {
        Call::json(self, Request::get("/api/v1/traces"))
    }
}

/// The body of [`Client::trace_create`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TraceCreateBody {
    /// Time until the session stops on each node (at most 10 minutes), in ms.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration_ms: Option<u32>,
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
    /// The type: a substring, or the whole name with `*` as wildcard. An actor of this type need
    /// not exist yet.
    #[serde(rename = "type")]
    pub type_: String,
}

/// The query of [`Client::trace_export`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TraceExportQuery {
    /// The file format.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<TraceFormat>,
    /// Maximum number of events over all nodes. The file has the first events of each node,
    /// distributed as evenly as possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
}

/// The query of [`Client::trace_inspect`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct TraceInspectQuery {
    /// Maximum number of events over all nodes. The response has the first events of each node,
    /// distributed as evenly as possible.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
}

/// The trace that a file was exported from, and what is missing from the file.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ChromeMetadata {
    /// The nodes that did not answer, or not completely. Their events are missing.
    pub failures: Vec<crate::NodeFailure>,
    /// True if the trace was still running, so it may have more events than the file.
    pub is_running: bool,
    /// Number of events that are missing from the file, on the nodes that answered.
    pub omitted: u64,
    /// The trace.
    pub session: String,
}

/// One event of a trace.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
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
}

/// A trace as a file.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TraceExport {
    /// The unit for the display of times.
    #[serde(rename = "displayTimeUnit")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub display_time_unit: Option<String>,
    /// The events of all nodes that responded, in order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub events: Option<Vec<TraceEvent>>,
    /// The nodes that did not respond, or not completely.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failures: Option<Vec<crate::NodeFailure>>,
    /// Further data about the trace.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub metadata: Option<ChromeMetadata>,
    /// Number of events that are missing from the list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub omitted: Option<u64>,
    /// The session.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub session: Option<TraceSession>,
    /// The events.
    #[serde(rename = "traceEvents")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trace_events: Option<Vec<ChromeEvent>>,
}

/// The file format of an exported trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TraceFormat {
    /// The format of `trace.inspect`.
    Json,
    /// The Trace Event Format, for <https://ui.perfetto.dev> and `chrome://tracing`. Nodes are
    /// shown as processes, actors as threads, handlers as slices and messages as arrows.
    Chrome,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    TraceFormat { Json = "json", Chrome = "chrome", }
}
