//! Describes the effects and risks of changing the voters. Pure.

use std::collections::BTreeSet;

use arsenal_core::{lean::CollectInserting as _, name::NodeName};

use super::plan::Plan;
use crate::STABLE_AFTER;

/// Returns the effects of the plan.
pub(super) fn effects(
    plan: Plan<'_>,
    asked: &BTreeSet<NodeName>,
    deciding_side: Option<&BTreeSet<NodeName>>,
    is_change: bool,
) -> Vec<String> {
    if !is_change {
        return vec![String::from(
            "nothing: these voters decide already, and no reachable node uses another list",
        )];
    }
    let decides = match deciding_side {
        Some(side) if plan.voters.is_subset(side) => {
            format!("{} can decide as soon as they receive the list", NodeName::listed(side))
        }
        Some(side) => format!(
            "{} can decide {} s after they receive the list",
            NodeName::listed(side),
            STABLE_AFTER.as_secs()
        ),
        None => String::from("no node can decide until more than half of these voters connect"),
    };
    let records = if plan.is_stuck {
        "the children and sandboxes of the newest copy among these voters are kept; strict processes \
         start again"
    } else {
        "no process is stopped or started, unless the voters kept separate children and sandboxes: \
         those are merged, and strict processes start again"
    };
    vec![
        format!(
            "{} use version {} of the voter list: {}",
            NodeName::listed(asked),
            plan.version,
            NodeName::listed(plan.voters)
        ),
        decides,
        String::from(
            "each node saves the list in its data directory, and uses it instead of --voters, \
             also after a restart",
        ),
        String::from(records),
    ]
}

/// Returns the risks of the plan.
pub(super) fn warnings(
    plan: Plan<'_>,
    asked: &BTreeSet<NodeName>,
    deciding_side: Option<&BTreeSet<NodeName>>,
) -> Vec<String> {
    let before = &plan.known.own.electorate.voters;
    let mut warnings: Vec<String> = plan
        .duplicates
        .iter()
        .map(|(node, generations)| {
            format!(
                "{} processes have the name {node}: stop all but one of them first, the voters \
                 cannot be changed before",
                generations.len()
            )
        })
        .collect();
    let unreached: BTreeSet<NodeName> = before.difference(asked).cloned().collect_inserting();
    if unreached.len() * 2 > before.len() {
        warnings.push(format!(
            "{} vote by the old list and are unreachable from here: if they run, they can decide \
             without this side until they receive the new list. Make sure that they do not run",
            NodeName::listed(&unreached)
        ));
    }
    let absent: BTreeSet<NodeName> = plan.voters.difference(asked).cloned().collect_inserting();
    if !absent.is_empty() {
        let who = NodeName::listed(&absent);
        warnings.push(format!("the new voters {who} are unreachable from here"));
    }
    if deciding_side.is_none() {
        warnings.push(String::from(
            "no side that is visible from here has more than half of the new voters",
        ));
    }
    if plan.voters.symmetric_difference(before).count() > 1 && !before.is_empty() {
        warnings.push(String::from(
            "more than one voter changes: until every node has the new list, which takes about a \
             second, some may decide by the old list and some by the new one",
        ));
    }
    if let (1, Some(one)) = (plan.voters.len(), plan.voters.first()) {
        warnings.push(format!("{one} alone decides: without it nothing can be changed"));
    } else if plan.voters.len().is_multiple_of(2) {
        warnings.push(format!(
            "{} voters: an even number tolerates no more failures than one voter fewer",
            plan.voters.len()
        ));
    }
    warnings
}
