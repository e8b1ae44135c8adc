//! Measures the states of the actors of a node, each in the task of its actor.

use std::{cmp::Reverse, pin::pin, sync::Arc, time::Duration};

use arsenal_actors::{
    process::{Pattern, ProcessAddress, ProcessId, ProcessTable},
    recording::{Record, clock},
};
use arsenal_core::{answer::columns, lean::SharedSort as _, prelude::*};
use futures_util::{StreamExt as _, stream};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::{sleep, timeout};

use crate::node::ClusterNode;

/// The time for which a node measures.
const MEASURED_WITHIN: Duration = Duration::from_secs(3);

/// The time for which an actor in a handler is waited for. It answers between two messages.
const ANSWERED_WITHIN: Duration = Duration::from_secs(1);

/// Number of actors that are asked at a time.
const ASKED_MAX: usize = 32;

/// The actors with the largest states.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct StateSizes {
    /// The actors, the largest first.
    pub processes: Vec<StateSize>,
    /// The sum over all actors that were measured, in bytes.
    pub total_bytes: u64,
    /// Number of actors that were measured.
    pub measured: usize,
    /// Number of actors that were not measured, because they were busy or the time ran out.
    pub unanswered: usize,
    /// Number of actors whose state cannot be measured, because it does not derive `ArsenalState`
    /// or the actor uses `#[observed]`.
    pub not_measurable: usize,
}

/// The size of the state of one actor.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["pid", "name", "type", "state_bytes"]))]
#[non_exhaustive]
pub struct StateSize {
    /// The actor.
    pub pid: ProcessId,
    /// The name of the actor, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The Rust type of the actor, without modules.
    #[serde(rename = "type")]
    pub actor_type: String,
    /// The size of the actor's state as JSON, in bytes. The measurement stops at 64 MiB, or after
    /// 1.5 s.
    pub state_bytes: u64,
    /// True if the measurement took so long that it may have stopped early. Only the node of the actor knows it.
    #[serde(skip)]
    pub(crate) was_slow: bool,
}

/// The part of one node.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
struct NodeSizes {
    sizes: StateSizes,
    limit: usize,
}

/// Lists the actors with the largest states.
///
/// Each actor serialises its state between two messages, and only the bytes are counted. A node measures for at most three
/// seconds, and begins with the actors that have handled the most messages.
#[operation(
    get,
    "/api/v1/cluster/state-sizes",
    name = "process.sizes",
    target = all_nodes(node),
    gather = merge,
    timeout = "10s",
    concurrency = 2,
)]
async fn list_sizes(
    context: NodeContext,
    /// Only actors of this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Only actors of a matching type: a substring, or the whole name with `*` as wildcard.
    #[param(name = "type", length(max = 256))]
    actor_type: Option<String>,
    /// Maximum number of rows over all nodes.
    #[param(range(min = 1, max = 1000), default = 10)]
    limit: u16,
) -> Result<NodeSizes, OperationError> {
    let pattern = Pattern::in_any_case(actor_type.as_deref().unwrap_or_default());
    let is_wanted = Box::new(move |record: &Record| pattern.matches(record.short_type()));
    let sizes = ClusterNode::of(&context)?.state_sizes(is_wanted, limit.into()).await?;
    Ok(NodeSizes { sizes, limit: limit.into() })
}

fn merge(answers: Vec<NodeAnswer<NodeSizes>>) -> StateSizes {
    let mut all = StateSizes::default();
    for NodeAnswer { answer: NodeSizes { mut sizes, limit }, .. } in answers {
        all.processes.append(&mut sizes.processes);
        all.keep_largest(limit);
        all.total_bytes += sizes.total_bytes;
        all.measured += sizes.measured;
        all.unanswered += sizes.unanswered;
        all.not_measurable += sizes.not_measurable;
    }
    all
}

impl StateSizes {
    fn keep_largest(&mut self, limit: usize) {
        self.processes.shared_sort_by(|left, right| {
            right.state_bytes.cmp(&left.state_bytes).then_with(|| left.pid.cmp(&right.pid))
        });
        self.processes.truncate(limit);
    }
}

impl ClusterNode {
    /// Measures the states of the actors that pass a test, and returns the largest.
    pub async fn state_sizes(
        &self,
        is_wanted: Box<dyn Fn(&Record) -> bool + Send>,
        limit: usize,
    ) -> Result<StateSizes, OperationError> {
        let (records, not_measurable) =
            self.processes().run_blocking(move |table| measurable(table, &*is_wanted)).await?;
        let mut sizes =
            StateSizes { unanswered: records.len(), not_measurable, ..StateSizes::default() };
        let answers =
            stream::iter(records).map(|record| self.size_of(record)).buffer_unordered(ASKED_MAX);
        let mut answers = pin!(answers.take_until(sleep(MEASURED_WITHIN)));
        while let Some(answer) = answers.next().await {
            let Some(size) = answer else { continue };
            sizes.measured += 1;
            sizes.unanswered -= 1;
            sizes.total_bytes += size.state_bytes;
            sizes.processes.push(size);
            if sizes.processes.len() > 2 * limit {
                sizes.keep_largest(limit);
            }
        }
        sizes.keep_largest(limit);
        Ok(sizes)
    }

    async fn size_of(&self, record: Arc<Record>) -> Option<StateSize> {
        let pid = self.processes().id(record.local);
        let cell = self.processes().find(&ProcessAddress::Id(pid.clone())).ok()?;
        let mut answer = pin!(record.ask_size(&cell, self.root()?));
        let quick_answer = timeout(ANSWERED_WITHIN, answer.as_mut()).await;
        let was_slow = quick_answer.is_err();
        let state_bytes = match quick_answer {
            Ok(size) => size.ok()?,
            Err(_) if record.handling(clock::nanos()).is_some() => return None,
            // The largest state takes longest to measure.
            Err(_) => answer.await.ok()?,
        };
        Some(StateSize {
            pid,
            name: record.name().map(str::to_owned),
            actor_type: record.short_type().to_owned(),
            state_bytes,
            was_slow,
        })
    }
}

/// Returns the wanted actors that can be measured, the busiest first, and the number of the others.
fn measurable(
    table: &ProcessTable,
    is_wanted: &dyn Fn(&Record) -> bool,
) -> (Vec<Arc<Record>>, usize) {
    let mut wanted = Vec::new();
    // The counters go on meanwhile, so each is read once.
    table.each_record(|record| {
        wanted.extend(is_wanted(record).then(|| (record.handled(), Arc::clone(record))));
    });
    let count = wanted.len();
    wanted.retain(|(_, record)| record.types.state_spec.is_some());
    wanted.shared_sort_by_key(|(handled, record)| (Reverse(*handled), record.local));
    let others = count - wanted.len();
    (wanted.into_iter().map(|(_, record)| record).collect(), others)
}
