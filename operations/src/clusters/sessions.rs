//! Reads one tracing session of each cluster, and measures its clock.

use std::time::{SystemTime, UNIX_EPOCH};

use arsenal_actors::trace::{ClusterEvents, SessionId, TraceEvents};
use arsenal_core::{answer::Shortfall, error::Code, prelude::*};
use arsenal_fleet::{ClusterFailure, Source};
use arsenal_node::Node;
use futures_util::future::join_all;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::chosen::Chosen;

/// Number of readings of a clock. The quickest one counts.
const READINGS: usize = 4;

/// The sessions to join.
#[derive(Clone, Debug, Parameters)]
pub struct SessionChoice {
    /// A session as `cluster/id`, or `cluster` for its newest one; may be repeated. By default, the newest of each
    /// cluster.
    #[param(length(min = 1, max = 64), items(length(max = 200)))]
    pub session: Option<Vec<String>>,
    /// Only the events of this W3C trace.
    #[param(length(min = 32, max = 32))]
    pub trace_id: Option<String>,
    /// Maximum number of events that are read from each cluster.
    #[param(range(max = 10_000), default = 10_000)]
    pub limit: u32,
}

/// The origin of joined events.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
pub struct JoinedSessions {
    /// The sessions.
    pub sessions: Vec<JoinedSession>,
    /// Number of their events that were not read.
    pub omitted: u64,
    /// The clusters and nodes whose events are missing.
    #[schemars(transform = Shortfall::Unanswered)]
    pub failures: Vec<ClusterFailure>,
}

/// The session of one cluster.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct JoinedSession {
    /// The cluster.
    pub cluster: String,
    /// The session.
    pub id: String,
    /// True if it still runs.
    pub is_running: bool,
    /// The time by which the clock of the cluster is ahead; 0 if that is less than can be measured.
    pub clock_ahead_us: i64,
}

impl SessionChoice {
    pub(super) async fn read(
        self,
        context: &NodeContext,
    ) -> Result<(Vec<ClusterEvents>, JoinedSessions), OperationError> {
        let (node, chosen) = (Node::of(context)?, Chosen::all(context, self.session)?);
        for id in chosen.iter().filter_map(|it| it.id.as_ref()) {
            id.parse::<SessionId>()
                .map_err(|why| OperationError::new(Code::InvalidInput, format!("`{id}` {why}")))?;
        }
        let read = join_all(chosen.iter().map(|it| session(node, it, self.limit))).await;
        let (mut parts, mut about) = (Vec::new(), JoinedSessions::default());
        let wanted = self.trace_id.map(|id| id.to_ascii_lowercase());
        for (Chosen { source, .. }, read) in chosen.iter().zip(read) {
            let Ok(Some((read, ahead_us))) =
                read.inspect_err(|error| about.failures.push(source.failure(error)))
            else {
                continue;
            };
            let (TraceEvents { session, mut events, omitted, failures }, cluster) =
                (read, &source.name);
            events.retain(|event| wanted.is_none() || event.trace_id == wanted);
            about.omitted = about.omitted.saturating_add(omitted);
            about.failures.extend(failures.into_iter().map(|it| ClusterFailure {
                cluster: cluster.clone(),
                code: it.code,
                detail: it.detail,
            }));
            about.sessions.push(JoinedSession {
                cluster: cluster.clone(),
                id: session.plan.id.to_string(),
                is_running: session.is_running,
                clock_ahead_us: ahead_us,
            });
            parts.push(ClusterEvents { cluster: cluster.clone(), ahead_us, events });
        }
        Ok((parts, about))
    }
}

async fn session(
    node: &Node,
    chosen: &Chosen,
    limit: u32,
) -> Result<Option<(TraceEvents, i64)>, OperationError> {
    let Some(id) = chosen.id("trace.list").await? else { return Ok(None) };
    let events = chosen.source.read("trace.inspect", json!({ "id": id, "limit": limit })).await?;
    let ahead = match ahead_us(node, &chosen.source, "clusters.settings").await {
        // Every release has it, but it takes longer and has only milliseconds.
        None => ahead_us(node, &chosen.source, "cluster.health").await,
        measured => measured,
    };
    Ok(Some((events, ahead.unwrap_or(0))))
}

async fn ahead_us(node: &Node, source: &Source, operation: &str) -> Option<i64> {
    let micros =
        |time: SystemTime| i64::try_from(time.duration_since(UNIX_EPOCH).ok()?.as_micros()).ok();
    let mut readings = Vec::new();
    for _ in 0..READINGS {
        let before = micros(node.clock().time())?;
        let answer: Value = source.read(operation, json!({})).await.ok()?;
        let took = micros(node.clock().time())? - before;
        let there = micros(humantime::parse_rfc3339(answer.get("at")?.as_str()?).ok()?)?;
        readings.push((took, there - before - took / 2));
    }
    // Synchronised clocks are better than this measurement.
    readings.into_iter().min().map(|(took, ahead)| if ahead.abs() > took { ahead } else { 0 })
}
