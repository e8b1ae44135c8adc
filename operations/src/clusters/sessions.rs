//! Reads one tracing session of each cluster, for `clusters.trace` and `clusters.export_trace`.

use arsenal_actors::trace::{ClusterEvents, SessionId, TraceEvents};
use arsenal_core::{answer::Shortfall, error::Code, prelude::*};
use arsenal_fleet::{BuiltInRead, ClusterFailure};
use arsenal_node::Node;
use futures_util::future::join_all;
use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{
    clock_offset::clock_ahead_us,
    selection::{ClusterSelection, WantedRecording},
};

/// The sessions to join.
#[derive(Clone, Debug, Parameters)]
pub struct SessionChoice {
    /// A session as `cluster/id`, or `cluster` for the newest session there; may be repeated. By default, the newest
    /// session of each cluster.
    #[param(length(min = 1, max = 64), items(length(max = 200)))]
    pub session: Option<Vec<String>>,
    /// Only the events of this W3C trace.
    #[param(length(min = 32, max = 32))]
    pub trace_id: Option<String>,
    /// Maximum number of events that are read from each cluster.
    #[param(range(max = 10_000), default = 10_000)]
    pub limit: u32,
}

/// The sessions from which joined events come.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = with_notes)]
pub struct JoinedSessions {
    /// The sessions that were read.
    pub sessions: Vec<JoinedSession>,
    /// Number of events in these sessions that were not read.
    pub omitted: u64,
    /// The clusters and nodes whose events are missing.
    #[schemars(transform = Shortfall::Unanswered)]
    pub failures: Vec<ClusterFailure>,
}

/// The sessions with their notes, as they are sent. [`JoinedSessions`] cannot gain the field, because programs construct it.
#[derive(Serialize)]
pub(super) struct NotedSessions {
    /// The sessions that were read, and the failures.
    #[serde(flatten)]
    pub(super) sessions: JoinedSessions,
    /// A sentence for each cluster that is left out.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) notes: Vec<String>,
}

/// Adds the field `notes` of [`NotedSessions`] to the schema of [`JoinedSessions`].
fn with_notes(schema: &mut Schema) {
    if let Some(fields) = schema.get_mut("properties").and_then(Value::as_object_mut) {
        let description = "Notes about the result, such as which clusters have no session.";
        let notes =
            json!({ "description": description, "type": "array", "items": { "type": "string" } });
        fields.insert(String::from("notes"), notes);
    }
}

/// The session of one cluster.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct JoinedSession {
    /// The name of the cluster.
    pub cluster: String,
    /// The id of the session.
    pub id: String,
    /// True if the session is still recording.
    pub is_running: bool,
    /// The time by which the clock of that cluster is ahead, in microseconds; 0 if the difference
    /// is too small to measure.
    pub clock_ahead_us: i64,
}

/// The events of the chosen sessions.
#[derive(Default)]
pub(super) struct SessionEvents {
    /// The events of each cluster, on the clock of that cluster.
    pub(super) by_cluster: Vec<ClusterEvents>,
    /// The sessions that were read, and what is missing.
    pub(super) sessions: JoinedSessions,
    /// A sentence for each cluster that is left out.
    pub(super) notes: Vec<String>,
}

/// The session of one cluster, as it was read.
struct ClusterSession {
    trace: TraceEvents,
    /// The time by which the clock of the cluster is ahead.
    clock_ahead_us: i64,
}

impl SessionChoice {
    /// Reads the chosen sessions side by side. A cluster that fails is listed, and does not fail the others.
    pub(super) async fn read(self, context: &NodeContext) -> Result<SessionEvents, OperationError> {
        let node = Node::of(context)?;
        let selections = ClusterSelection::parse_all(context, self.session)?;
        selections.iter().try_for_each(check_session_id)?;
        let trace_id = self.trace_id.as_deref().map(parse_trace_id).transpose()?;
        let reads = selections.iter().map(|selection| read_session(node, selection, self.limit));
        let outcomes = join_all(reads).await;
        let mut joined = SessionEvents::default();
        for (selection, outcome) in selections.iter().zip(outcomes) {
            match outcome {
                Ok(Some(mut session)) => {
                    if trace_id.is_some() {
                        session.trace.events.retain(|event| event.trace_id == trace_id);
                    }
                    joined.add(&selection.reader.name, session);
                }
                Ok(None) => joined.notes.push(selection.note_of_omission("trace")),
                Err(error) => joined.sessions.failures.push(selection.reader.failure(&error)),
            }
        }
        if joined.sessions.sessions.is_empty() && joined.sessions.failures.is_empty() {
            return Err(OperationError::not_found("no cluster has a trace")
                .suggest("start a session in each cluster with `trace.create`"));
        }
        Ok(joined)
    }
}

impl SessionEvents {
    /// Adds the session of a cluster, and the failures of that cluster's nodes.
    fn add(&mut self, cluster: &str, session: ClusterSession) {
        let ClusterSession { trace, clock_ahead_us } = session;
        let sessions = &mut self.sessions;
        sessions.omitted = sessions.omitted.saturating_add(trace.omitted);
        sessions.failures.extend(trace.failures.into_iter().map(|failure| ClusterFailure {
            cluster: cluster.to_owned(),
            code: failure.code,
            detail: failure.detail,
        }));
        sessions.sessions.push(JoinedSession {
            cluster: cluster.to_owned(),
            id: trace.session.plan.id.to_string(),
            is_running: trace.session.is_running,
            clock_ahead_us,
        });
        self.by_cluster.push(ClusterEvents {
            cluster: cluster.to_owned(),
            ahead_us: clock_ahead_us,
            events: trace.events,
        });
    }
}

/// Returns a W3C trace id as events have it, in lower case. Any other text would silently match no event.
fn parse_trace_id(text: &str) -> Result<String, OperationError> {
    if text.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return Ok(text.to_ascii_lowercase());
    }
    let detail = format!("a trace id has 32 hexadecimal digits, but this is `{text}`");
    Err(OperationError::new(Code::InvalidInput, detail))
}

/// Refuses an id that no session can have. That is a mistake of the caller, and no failure of a cluster.
fn check_session_id(selection: &ClusterSelection) -> Result<(), OperationError> {
    if let WantedRecording::WithId(id) = &selection.recording
        && let Err(mistake) = id.parse::<SessionId>()
    {
        return Err(OperationError::new(Code::InvalidInput, format!("`{id}` {mistake}")));
    }
    Ok(())
}

/// Reads at most `limit` events of a cluster's session, and measures its clock; `None` if the cluster is left out.
async fn read_session(
    node: &Node,
    selection: &ClusterSelection,
    limit: u32,
) -> Result<Option<ClusterSession>, OperationError> {
    let Some(id) = selection.id(BuiltInRead::TRACE_LIST).await? else { return Ok(None) };
    let arguments = json!({ "id": id, "limit": limit });
    let trace = selection.reader.read(BuiltInRead::TRACE_INSPECT, arguments).await?;
    let clock_ahead_us = clock_ahead_us(node, &selection.reader).await;
    Ok(Some(ClusterSession { trace, clock_ahead_us }))
}
