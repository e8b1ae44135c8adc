//! Detects children and entities that have lost their state, or whose state another node cannot read.

use std::cmp::Reverse;

use arsenal_core::lean::SharedSort as _;
use arsenal_node::findings::{Finding, FindingCode, FindingLevel, NextOperation, wording::count};

use super::Facts;
use crate::supervisor::{LossCause, StateLoss};

/// Returns one finding for each blueprint.
pub(super) fn findings(facts: &Facts) -> Vec<Finding> {
    let mut losses: Vec<&StateLoss> =
        facts.shares.values().flat_map(|report| &report.state_losses).collect();
    losses.shared_sort_by_key(|&loss| {
        (&loss.blueprint, loss.cause, &loss.since, &loss.node, &loss.seen_by, Reverse(loss.count))
    });
    losses.dedup_by(|copy, kept| copy.is_same(kept));
    losses.chunk_by(|left, right| left.blueprint == right.blueprint).filter_map(describe).collect()
}

/// Describes the losses of one blueprint, of which the most telling comes first.
fn describe(losses: &[&StateLoss]) -> Option<Finding> {
    let first = losses.first()?;
    let blueprint = &first.blueprint;
    let lost = count_lost(losses);
    let goes_on = matches!(first.cause, LossCause::MoveFailed | LossCause::Refused);
    let level = if goes_on && lost > 0 { FindingLevel::Critical } else { FindingLevel::Warning };
    let mut finding = Finding::new(FindingCode::StateLost, level, blueprint);
    finding.summary = match (lost, first.cause) {
        (0, _) => format!("The state of {blueprint} cannot move to another node"),
        (_, LossCause::Duplicate) => {
            format!("Actors of {blueprint} ran twice, and changes to them were discarded")
        }
        (1, _) => format!("`{}` has lost its state", first.name),
        _ => format!("{} actors of {blueprint} have lost their state", count(lost)),
    };
    finding.evidence = if goes_on {
        format!("The state of `{}` did not move from {}: {}", first.name, first.node, first.reason)
    } else {
        format!("`{}`: {}", first.name, first.reason)
    };
    let (meaning, advice) = meaning_and_advice(first.cause);
    meaning.clone_into(&mut finding.meaning);
    advice.clone_into(&mut finding.advice);
    finding.nodes = losses.iter().map(|loss| loss.node.clone()).collect();
    finding.nodes.shared_sort();
    finding.nodes.dedup();
    finding.since = losses.iter().map(|loss| loss.since.clone()).min();
    finding.number("lost_states", lost);
    if first.cause == LossCause::NodeGone {
        finding.mark_as_effect();
    }
    finding.next = vec![NextOperation::get(
        "Show the moves and takeovers",
        "cluster.activity",
        "/cluster/activity?kind=child&replay=10",
    )];
    Some(finding)
}

/// Counts each state once. A takeover is also seen by the node that left.
fn count_lost(losses: &[&StateLoss]) -> u64 {
    let is_told_better = |takeover: &StateLoss| {
        losses.iter().any(|other| {
            matches!(other.cause, LossCause::MoveFailed | LossCause::NowhereToGo)
                && other.node == takeover.node
        })
    };
    let counted = losses.iter().filter(|loss| {
        loss.cause != LossCause::Refused
            && (loss.cause != LossCause::NodeGone || !is_told_better(loss))
    });
    counted.map(|loss| u64::from(loss.count)).sum()
}

const fn meaning_and_advice(cause: LossCause) -> (&'static str, &'static str) {
    match cause {
        LossCause::MoveFailed | LossCause::Refused => (
            "When its node stops, such an actor starts with an empty state on another node. The \
             same will happen with each further node that stops.",
            "If a rolling upgrade is in progress, stop it now. Each version must be able to read \
             the state of the other, so give each new field `#[serde(default)]`. Keep a state \
             above 1 MiB in a database, with `Durable`.",
        ),
        LossCause::Duplicate => (
            "While a node was frozen or cut off, another node started a second copy of the actor. \
             Changes that this copy acknowledged but did not save are lost.",
            "If the actor must never run twice, declare it strict. Save each change before the \
             actor replies.",
        ),
        LossCause::NowhereToGo => (
            "The actor starts with an empty state on its next node.",
            "Before you stop a node, check with `supervisor.what_if` that another node can run \
             the actor. Or keep its state in a database, with `Durable`.",
        ),
        LossCause::NodeGone => (
            "The actor starts again with an empty state.",
            "If the state must outlive its node, keep it in a database, with `Durable`.",
        ),
    }
}
