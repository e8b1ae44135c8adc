//! The probes with which one node observes a run: its view of the members, the findings, its actors, and each check.
//!
//! Each probe has its own loop, so that a call that hangs behind a cut delays no other probe.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use arsenal_actors::process::ProcessTable;
use arsenal_core::{
    context::NodeContext,
    error::OperationError,
    lean::{CollectInserting as _, SharedSort as _},
    membership::{MembershipView, NodeStatus},
    name::NodeName,
};
use arsenal_node::{
    Node,
    findings::{FindingCode, Findings, Inspection},
};
use futures_util::future::{join_all, join4};
use serde_json::Value;
use tokio::time::{Instant, sleep, sleep_until};

use super::{
    Participant,
    comparison::{Comparison, compare},
};
use crate::{
    call::{OperationCall, describe_error},
    file::ExperimentCheck,
    lease::{ActorCounts, Lease, Observation, ObservedFinding, is_lagging},
    report::truncated,
};

/// The interval at which the view of the members is compared with the last view, which costs next to nothing.
const MEMBERS_INTERVAL: Duration = Duration::from_millis(100);

/// The interval of the other probes is one second for each so many nodes, because each node asks all other nodes for
/// their findings.
const NODES_PER_SECOND: usize = 9;

/// The timeout for the answer to a check, and for the findings.
const PROBE_TIMEOUT_MS: u64 = 3000;

/// The maximum number of findings in one reading.
const FINDINGS_MAX: usize = 25;

/// Runs all probes for as long as the participant is active.
pub(super) async fn run(participant: &Participant, context: &NodeContext) {
    let checks = participant.definition.checks.iter().enumerate().map(|(index, definition)| {
        repeat(participant, move |lease| {
            let counted = definition.counted_load;
            let acknowledged = counted.and_then(|load| lease.acknowledged_calls.get(load).copied());
            probe_check(context, index, &definition.check, acknowledged.unwrap_or_default())
        })
    });
    let findings = repeat(participant, |_| probe_findings(context));
    let actors = repeat(participant, |_| probe_actors(participant, context));
    join4(watch_members(participant, context), findings, actors, join_all(checks)).await;
}

/// Runs a probe at a fixed interval, and records its observations. The probe gets the lease (the latest message of the
/// runner, which directs the run) from before its start.
async fn repeat<F: Future<Output = Observation>>(
    participant: &Participant,
    probe: impl Fn(Lease) -> F,
) {
    let seconds = participant.definition.nodes.len().div_ceil(NODES_PER_SECOND).max(1);
    let interval = Duration::from_secs(seconds as u64);
    while participant.is_active() {
        let lease = participant.held_lease().lease;
        let started_at = Instant::now();
        // A reading is final if it began after the load and the faults. The start counts, because an answer that
        // arrives after the faults may have been computed during them.
        let is_final = lease.is_settling;
        participant.record(probe(lease).await, is_final);
        sleep_until(started_at + interval).await;
    }
}

/// Records the node's view of the members each time that it changes.
async fn watch_members(participant: &Participant, context: &NodeContext) {
    let mut last_observation = None;
    while participant.is_active() {
        let observation = observe_members(&context.membership(), &participant.definition.nodes);
        if last_observation.as_ref() != Some(&observation) {
            last_observation = Some(observation.clone());
            // Only the readings of checks need to be final, to show the recovery.
            let is_final = false;
            participant.record(observation, is_final);
        }
        sleep(MEMBERS_INTERVAL).await;
    }
}

/// Returns the quorum of a view, and the status of each other node of the run that the view knows.
fn observe_members(view: &MembershipView, nodes: &[NodeName]) -> Observation {
    let with_status = |node: &NodeName| match view.member(node.as_str()) {
        Some(member) => Some((node.clone(), member.status)),
        None if view.left.contains(node) => Some((node.clone(), NodeStatus::Left)),
        None => None,
    };
    let other_nodes = nodes.iter().filter(|node| **node != view.me);
    Observation::Members {
        quorum: view.quorum.verdict,
        others: other_nodes.filter_map(with_status).collect_inserting(),
    }
}

/// Counts the node's actors that faults are aimed at. A node that allows no faults reports none.
async fn probe_actors(participant: &Participant, context: &NodeContext) -> Observation {
    let patterns = &participant.definition.actor_patterns;
    if let Some(processes) = &participant.processes
        && !patterns.is_empty()
        && let Ok(node) = Node::of(context)
    {
        let processes = Arc::clone(processes);
        let patterns = patterns.clone();
        let counts = node.run_blocking(move || count_actors(&processes, patterns)).await;
        return Observation::Actors(counts.unwrap_or_default());
    }
    Observation::Actors(ActorCounts::new())
}

/// Counts the actors that can get a fault, for each pattern. It looks at all actors of the node, so it may block.
pub(crate) fn count_actors(processes: &ProcessTable, patterns: BTreeSet<String>) -> ActorCounts {
    let mut counts = ActorCounts::new();
    for pattern in patterns {
        let count = processes.count_started_targets(&pattern);
        counts.insert(pattern, count);
    }
    counts
}

/// Reads the findings of the cluster, as this node sees them.
pub(crate) async fn probe_findings(context: &NodeContext) -> Observation {
    let context = context.inner(Duration::from_millis(PROBE_TIMEOUT_MS));
    let mut report = match read_findings(&context).await {
        Ok(report) => report,
        Err(error) => return Observation::NoFindings { reason: describe_error(&error) },
    };
    // The list may be cut off, so the findings that can fail a check come first: the critical findings before the
    // warnings, and among them those of the program's detectors. Lagging findings, which describe the last minutes and
    // fail no check, come last.
    report.findings.shared_sort_by_key(|finding| {
        (is_lagging(finding.code), finding.level, finding.code != FindingCode::Custom)
    });
    let gap = gap_in(&report);
    let list = report.findings.into_iter().take(FINDINGS_MAX).map(|finding| ObservedFinding {
        id: truncated(&finding.id),
        code: finding.code,
        level: finding.level,
        summary: truncated(&finding.summary),
        nodes: finding.nodes,
    });
    Observation::Findings { list: list.collect(), gap }
}

async fn read_findings(context: &NodeContext) -> Result<Findings, OperationError> {
    // `None` asks for the present, and not for a moment of the past.
    Inspection::of(context)?.findings(context, None).await
}

/// Returns the reason why the first [`FINDINGS_MAX`] of these sorted findings may lack one that would fail a check.
fn gap_in(report: &Findings) -> Option<String> {
    let looked_at = &report.looked_at;
    if !looked_at.missing.is_empty() {
        return Some(format!("no answer from {}", NodeName::listed(&looked_at.missing)));
    }
    if let Some(detectors) = looked_at.not_judged.iter().find(|part| part.what == "detectors") {
        return Some(detectors.summary.clone());
    }
    let first_omitted = report.findings.get(FINDINGS_MAX)?;
    (!is_lagging(first_omitted.code)).then(|| format!("more than {FINDINGS_MAX} findings"))
}

/// Calls the operation of the check with this index, and compares its answer.
///
/// `acknowledged` is the number of calls of the counted load that were acknowledged before this probe began.
pub(crate) async fn probe_check(
    context: &NodeContext,
    index: usize,
    check: &ExperimentCheck,
    acknowledged: u64,
) -> Observation {
    let call = OperationCall {
        operation: check.call.clone(),
        arguments: Value::from(check.arguments.clone()).to_string(),
        timeout_ms: PROBE_TIMEOUT_MS,
    };
    match call.invoke(context).await {
        Ok(json) => {
            let answer: Value = serde_json::from_slice(&json).unwrap_or_default();
            let Comparison { text, holds, number } = compare(check, &answer);
            Observation::Value { check: index, text, holds, number, acknowledged }
        }
        Err(error) => Observation::NoValue { check: index, reason: describe_error(&error) },
    }
}
