//! Detects entities that do not start, or cannot save their state.

use std::collections::BTreeSet;

use arsenal_core::lean::CollectInserting as _;
use arsenal_node::findings::{
    Finding, FindingCode, FindingLevel, NextOperation,
    time::before,
    wording::{count, span},
};

use super::{Facts, next};
use crate::supervisor::Turnover;

/// Returns one finding for each blueprint, on however many nodes.
pub(super) fn findings(facts: &Facts) -> Vec<Finding> {
    let all = facts.shares.values().flat_map(|report| &report.entities);
    // `state_lost` tells of the starts that failed over the state of a move.
    let losses = || facts.shares.values().flat_map(|report| &report.state_losses);
    let unexplained = all.filter(|failing| {
        !losses().any(|loss| {
            loss.blueprint == failing.blueprint && failing.example.contains(&loss.reason)
        })
    });
    let blueprints: BTreeSet<&str> =
        unexplained.map(|failing| failing.blueprint.as_str()).collect_inserting();
    blueprints.into_iter().map(|blueprint| describe(facts, blueprint)).collect()
}

fn describe(facts: &Facts, blueprint: &str) -> Finding {
    let mut finding = Finding::new(FindingCode::EntitiesFailing, FindingLevel::Warning, blueprint);
    let mut failures = 0;
    let mut for_ms = 0;
    let mut shown = None;
    for (node, report) in &facts.shares {
        for failing in report.entities.iter().filter(|failing| failing.blueprint == blueprint) {
            finding.nodes.push(node.clone());
            // An error says more than a full node.
            if shown.is_none() || failing.turnover.is_none() {
                finding.evidence = format!("On {node}, {}", failing.example);
                shown = Some(failing);
            }
            failures += failing.count;
            for_ms = for_ms.max(failing.for_ms);
        }
    }
    finding.summary = format!("Entities of {blueprint} fail to start, or to save their state");
    finding.since = Some(before(&facts.at, for_ms));
    finding.meaning = String::from(
        "If an entity does not start, messages to it are refused. If an entity cannot save its \
         state, it stays in memory.",
    );
    finding.advice = String::from(
        "Remove the cause of the error. When an entity starts, its blueprint, `load` and \
         `pre_start` run. When it stops, `save` runs.",
    );
    finding.next = vec![NextOperation::get(
        "Count the entities",
        "supervisor.list_entities",
        "/supervisor/entities",
    )];
    finding.number("failures", failures);
    if let Some(turnover) = shown.and_then(|failing| failing.turnover.as_ref()) {
        explain_full_node(&mut finding, turnover);
    }
    finding
}

/// A node is also full if something keeps its entities from stopping, and then more room only delays the refusals.
fn explain_full_node(finding: &mut Finding, turnover: &Turnover) {
    finding.summary =
        format!("Entities of {} have reached their limit on a node", finding.subject());
    let Some(idle_after_ms) = turnover.idle_after_ms else {
        finding.advice = String::from(
            "These entities are never stopped for being idle. Set `idle_after`, add a node, or \
             raise `max_per_node`.",
        );
        return;
    };
    finding.add_evidence(&format!(
        "Of {} that started there, {} stopped for being idle, which takes {} without a message",
        count(turnover.started),
        count(turnover.stopped_idle),
        span(idle_after_ms)
    ));
    finding.advice = String::from(
        "Check which messages keep the entities from becoming idle, such as a periodic poll of \
         all of them. If they are all in use, add a node, raise `max_per_node`, or shorten \
         `idle_after`.",
    );
    if let Some(actor_type) = &turnover.actor_type {
        finding.next.insert(0, next::list_messages(actor_type));
    }
}
