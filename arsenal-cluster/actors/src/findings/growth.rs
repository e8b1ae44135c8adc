//! Detects types whose number of actors only rises.

use arsenal_core::name::NodeName;
use arsenal_node::{
    findings::{next::show_history, wording::count},
    health::Unit,
};
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel, declaration::Declaration, next};
use crate::process::troubles::{GrowingActors, Origin};

/// Returns one finding for each growing type, on however many nodes.
pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut groups: LiteMap<Option<&str>, Vec<(&NodeName, &GrowingActors)>> = LiteMap::new_vec();
    for (node, share) in &facts.shares {
        for growing in &share.processes.growing {
            let actor_type = growing.origin.as_ref().map(|origin| origin.actor_type.as_str());
            groups.entry(actor_type).or_default().push((node, growing));
        }
    }
    groups
        .iter()
        .filter_map(|(actor_type, group)| describe(actor_type.unwrap_or("unobserved"), group))
        .collect()
}

/// Returns the finding for one type, with the numbers of the node that has most of its actors.
fn describe(subject: &str, group: &[(&NodeName, &GrowingActors)]) -> Option<Finding> {
    let (node, worst) =
        group.iter().max_by(|(_, left), (_, right)| left.rise.to.total_cmp(&right.rise.to))?;
    let mut finding =
        Finding::new(FindingCode::Growth, FindingLevel::of(Some(worst.status)), subject);
    finding.summary = format!("The number of {subject} actors keeps growing");
    finding.nodes = group.iter().map(|(node, _)| (*node).clone()).collect();
    finding.nodes.dedup();
    finding.describe_rise("actors", worst.rise, Unit::Count);
    finding.meaning = String::from("More actors start than end, and each one holds memory.");
    finding.advice = String::from(
        "Put `#[arsenal::observed]` on every actor type, to see which type is growing.",
    );
    if let Some(origin) = &worst.origin {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a count")]
        let running = worst.rise.to as u64;
        add_origin(&mut finding, origin, running);
    }
    finding.next.push(show_history("actors", Some(node)));
    Some(finding)
}

fn add_origin(finding: &mut Finding, origin: &Origin, running: u64) {
    let Origin { actor_type, limits_place, .. } = origin;
    let ended = match origin.ended {
        Some(0) => String::from(" None of them has ever ended."),
        Some(ended) => format!(" Ended so far: {}.", count(ended)),
        None => String::new(),
    };
    let newest = origin
        .newest_name
        .as_ref()
        .map_or_else(|| origin.newest.to_string(), |name| format!("`{name}`"));
    let place = match &origin.supervisor {
        Some(supervisor) => format!("runs below {supervisor}"),
        None => String::from("has no supervisor"),
    };
    finding.evidence = format!("{}.{ended} The newest, {newest}, {place}", finding.evidence);

    let round_number = 10_u64.pow((2 * running).checked_ilog10().unwrap_or_default() + 1);
    let line = Declaration { actor_type, place: *limits_place }.actors(round_number);
    finding.advice = format!(
        "An actor runs until it or its supervisor is stopped; dropping its references does not end \
         it. If this many actors are normal, declare a limit, such as {line}."
    );
    finding.actor_type = Some(actor_type.clone());
    finding.processes = vec![origin.newest.clone()];
    finding.next = vec![next::show_trees(actor_type), next::list_processes(actor_type, "age")];
}
