//! Moves actors that mostly wait for a slow actor into the finding about that actor, so that one cause is one finding.

use arsenal_node::findings::wording::actors;

use super::{Facts, Finding, FindingCode};

/// Removes the findings of victims, and names the victims in the findings of their causes.
///
/// A victim keeps its finding, with a pointer to the cause, if the cause has no finding or a milder one.
pub(super) fn fold(facts: &Facts, findings: &mut Vec<Finding>) {
    let callees: Vec<Option<&str>> =
        findings.iter().map(|finding| usual_callee(facts, finding)).collect();
    let causes: Vec<Option<usize>> = findings
        .iter()
        .zip(&callees)
        .map(|(victim, callee)| {
            let callee = (*callee)?;
            findings.iter().position(|cause| is_about(cause, callee) && explains(cause, victim))
        })
        .collect();
    let roots: Vec<Option<usize>> =
        (0..findings.len()).map(|victim| root_cause(victim, &causes)).collect();

    let all = std::mem::take(findings);
    for (index, ((finding, callee), root)) in all.iter().zip(callees).zip(&roots).enumerate() {
        if root.is_some() {
            continue;
        }
        let mut finding = finding.clone();
        let victims = all.iter().zip(&roots).filter(|(_, root)| **root == Some(index));
        name_victims(&mut finding, &victims.map(|(victim, _)| victim).collect::<Vec<_>>());
        if let Some(callee) = callee.filter(|_| finding.code == FindingCode::MailboxGrowth) {
            finding.advice = format!("The handlers mostly wait for {callee}: look there first.");
            finding.mark_as_effect();
        }
        findings.push(finding);
    }
}

const fn is_about_slowness(finding: &Finding) -> bool {
    matches!(finding.code, FindingCode::MailboxGrowth | FindingCode::StuckHandler)
}

/// Returns the type or the id for which the actors of a finding mostly wait, if that is the same on all nodes.
fn usual_callee<'a>(facts: &'a Facts, finding: &Finding) -> Option<&'a str> {
    let actor_type = finding.actor_type.as_ref().filter(|_| is_about_slowness(finding))?;
    let groups = facts.shares.values().flat_map(|share| &share.processes.unhealthy);
    let of_type = groups.filter(|group| group.actor_type == *actor_type);
    let mut callees = of_type.map(|group| group.diagnosis.callee.as_deref());
    let first = callees.next()?;
    first.filter(|_| callees.all(|callee| callee == first))
}

fn is_about(finding: &Finding, callee: &str) -> bool {
    finding.actor_type.as_deref() == Some(callee)
        || finding.processes.iter().any(|pid| pid.to_string() == callee)
}

/// Returns true if nothing is lost when a victim is only named in the finding of its cause.
fn explains(cause: &Finding, victim: &Finding) -> bool {
    // A handler that waits for one which hangs keeps its finding, whose stack shows the way from one to the other.
    let has_own_story = victim.code == FindingCode::StuckHandler
        && (cause.code == FindingCode::StuckHandler || !victim.may_be_healthy());
    is_about_slowness(cause) && cause.level <= victim.level && !has_own_story
}

/// Follows the causes to one that is no victim. Returns `None` if there is no cause, or if they form a cycle.
fn root_cause(victim: usize, causes: &[Option<usize>]) -> Option<usize> {
    let cause_of = |index: &usize| causes.get(*index).copied().flatten();
    std::iter::successors(cause_of(&victim), cause_of)
        .take(causes.len())
        .find(|index| cause_of(index).is_none())
}

fn name_victims(cause: &mut Finding, victims: &[&Finding]) {
    let count_of = |victim: &Finding| {
        victim.numbers.get("processes").and_then(serde_json::Number::as_u64).unwrap_or(1)
    };
    let describe = |victim: &&Finding| {
        let actor_type = victim.actor_type.as_deref().unwrap_or_default();
        match count_of(victim) {
            1 => format!("one {actor_type} actor"),
            count => actors(count, actor_type),
        }
    };
    let names: Vec<String> = victims.iter().map(describe).collect();
    if !names.is_empty() {
        cause.evidence = format!("{}. It holds up {}", cause.evidence, names.join(", "));
        cause.number("victims", victims.iter().copied().map(count_of).sum::<u64>());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_chain_leads_to_its_end_and_a_cycle_hides_nobody() {
        let causes = [Some(1), Some(2), None, Some(4), Some(3), Some(3)];
        let roots: Vec<_> = (0..causes.len()).map(|victim| root_cause(victim, &causes)).collect();
        assert_eq!(roots, [Some(2), Some(2), None, None, None, None]);
    }
}
