//! Describes the effects and risks of changing the voters. Pure.

use std::collections::BTreeSet;

use arsenal_core::{lean::CollectInserting as _, name::NodeName};

use super::{Plan, Way};
use crate::STABLE_AFTER;

/// Returns the effects of the plan.
pub(super) fn effects(
    plan: Plan<'_>,
    asked: &BTreeSet<NodeName>,
    deciding_side: Option<&BTreeSet<NodeName>>,
    version: u64,
) -> Vec<String> {
    if plan.way() == Way::Unchanged {
        return vec![String::from(
            "nothing changes: these nodes are already the voters, and no reachable node uses \
             another list",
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
        "a new log of decisions starts from the best copy on any reachable node, and needs all of \
         these voters. Records that only other copies have are held back. Strict actors start \
         again"
    } else if plan.may_need_new_log() {
        "if each side kept its own log of decisions, a new log starts, which needs all of these \
         voters, and strict actors start again. The new log continues the log that most of these \
         voters have. The records of a separate cluster are merged. Records whose names are \
         taken, and the records of a side that split off, are held back"
    } else {
        "the current voters decide until the new voters have the log of decisions; nothing is lost"
    };
    vec![
        format!(
            "{} use version {} of the voter list: {}",
            NodeName::listed(asked),
            version,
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
                "{} running nodes have the name {node}: the voters cannot be changed until you \
                 stop all but one of them",
                generations.len()
            )
        })
        .collect();
    warnings.extend(plan.obstacle().map(|obstacle| format!("refused for now: {obstacle}")));
    if let Some(pending) = plan.pending.filter(|pending| pending.voters != *plan.voters) {
        let voters = NodeName::listed(&pending.voters);
        warnings.push(format!("this replaces an unfinished change to the voters {voters}"));
    }
    let unreached: BTreeSet<NodeName> = before.difference(asked).cloned().collect_inserting();
    if plan.way() == Way::Recovery && unreached.len() * 2 > before.len() {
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
    let do_several_change = plan.voters.symmetric_difference(before).count() > 1;
    if do_several_change && !before.is_empty() && plan.way() == Way::Recovery {
        warnings.push(String::from(
            "more than one voter changes: until every node has the new list, which takes about a \
             second, some may decide by the old list and some by the new one",
        ));
    }
    if let (1, Some(one)) = (plan.voters.len(), plan.voters.first()) {
        warnings.push(format!("{one} is the only voter: while it is down, nothing can be changed"));
    } else if plan.voters.len().is_multiple_of(2) {
        warnings.push(format!(
            "{} voters tolerate no more failures than one voter fewer would: prefer an odd number",
            plan.voters.len()
        ));
    }
    warnings
}
