//! Detects paused processes.

use crate::process::ProcessTrouble;
use arsenal_node::findings::wording::span;

use super::{
    Facts, Finding, FindingCode, next,
    processes::{Group, about, count, grouped, who, worst},
};

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let paused = |trouble: &ProcessTrouble| match trouble {
        ProcessTrouble::Paused { .. } => Some(()),
        ProcessTrouble::Stuck { .. }
        | ProcessTrouble::Behind { .. }
        | ProcessTrouble::Late { .. }
        | ProcessTrouble::NeverIdle { .. }
        | ProcessTrouble::Other => None,
    };
    let groups = grouped(facts, paused).into_iter();
    groups.map(|((kind, ()), group)| describe(facts, kind, &group)).collect()
}

fn describe(facts: &Facts, kind: &str, group: &Group<'_>) -> Finding {
    let number = count(group);
    let rest = group.iter().map(|(_, unhealthy)| match unhealthy.trouble {
        ProcessTrouble::Paused { rest_ms } => rest_ms,
        ProcessTrouble::Stuck { .. }
        | ProcessTrouble::Behind { .. }
        | ProcessTrouble::Late { .. }
        | ProcessTrouble::NeverIdle { .. }
        | ProcessTrouble::Other => 0,
    });
    let rest = rest.max().unwrap_or_default();
    let verb = if number == 1 { "is" } else { "are" };
    let mut found = about(FindingCode::ProcessUnwell, kind, group);
    found.summary = format!("{} {verb} paused", who(facts, kind, group));
    found.evidence = format!("The actor was paused on purpose; the pause ends in {}", span(rest));
    found.meaning = String::from("Messages wait until the actor is resumed.");
    found.advice = String::from("Resume the actor, unless an operator is examining it.");
    found.number("rest_ms", rest);
    if let Some(worst) = worst(group) {
        found.next = vec![next::resume_process(&worst.pid), next::show_process(&worst.pid)];
    }
    found
}
