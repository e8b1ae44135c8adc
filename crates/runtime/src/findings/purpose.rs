//! Links that an operator has cut on purpose. Nothing is wrong with the network there.

use arsenal_core::vocabulary::is_admin_token;
use arsenal_membership::partitions::Pair;
use arsenal_node::findings::wording::{caller, span};

use super::{Facts, Finding, next};
use crate::faults::Fault;

/// Marks a finding as intended if all of its links are cut on purpose, and offers to end that.
pub(super) fn told(mut found: Finding, facts: &Facts, pairs: &[&Pair]) -> Finding {
    let faults: Option<Vec<&Fault>> = pairs.iter().map(|pair| fault_of(facts, pair)).collect();
    let faults = faults.unwrap_or_default();
    let Some(last) = faults.iter().max_by_key(|fault| fault.ends_in_ms) else { return found };
    let origin = describe_origin(&last.by);
    found.evidence = format!("Cut on purpose {origin}; the cut ends in {}", span(last.ends_in_ms));
    found.advice = String::from("End the fault, or wait until it ends by itself.");
    found.next = vec![next::show_partitions(), next::end_cuts(&faults)];
    found
}

/// Says who injected a fault. If only the credential is known, it names that instead.
fn describe_origin(caller_name: &str) -> String {
    if is_admin_token(caller_name) {
        format!("with {}", caller(caller_name))
    } else {
        format!("by {caller_name}")
    }
}

fn fault_of<'a>(facts: &'a Facts, pair: &Pair) -> Option<&'a Fault> {
    let ends = [&pair.one, &pair.other];
    facts.faults.iter().find(|fault| ends.iter().all(|end| fault.between.contains(end)))
}
