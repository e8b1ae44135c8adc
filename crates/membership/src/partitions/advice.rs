//! Recommends the next step to the operator. Pure: takes the verdict and the evidence, returns
//! text.

use arsenal_core::{
    membership::{Quorum, Verdict},
    name::NodeName,
};

use crate::Evidence;

/// The operation that chooses the voters.
const RESOLVE: &str = "`cluster.resolve_partition`";

/// Explains how to find out why a running voter is missing.
const WHY: &str = "if they run, `cluster.connections` shows why they are unreachable";

/// Returns the next step for the operator of a node; `None` if nothing needs to be done. `members`
/// counts the known members, including the node itself. `held` is the name of the node if another
/// live process holds it.
pub fn advice(
    quorum: &Quorum,
    evidence: &[Evidence],
    members: usize,
    held: Option<&NodeName>,
) -> Option<String> {
    if let Some(name) = held.filter(|_| quorum.verdict != Verdict::SplitBrain) {
        return Some(format!(
            "another live node holds the name {name}: stop that node, or start this one with \
             another --name"
        ));
    }
    let missing = NodeName::listed(&quorum.missing);
    let text = match quorum.verdict {
        Verdict::SplitBrain => split_brain(evidence),
        Verdict::Forming if quorum.expected.is_empty() => String::from(
            "no voters are known: `cluster.connections` shows why no node with a voter list is \
             reachable. For a new cluster, start all nodes with the same --voters",
        ),
        Verdict::Forming => format!(
            "start the missing voters ({missing}); {WHY}. Only if they are lost for good, choose \
             other voters with {RESOLVE}"
        ),
        Verdict::Minority => format!(
            "bring the missing voters ({missing}) back; {WHY}. Until then this side refuses changes. \
             Only if they are lost for good, choose other voters with {RESOLVE}"
        ),
        Verdict::Unstable => String::from(
            "a voter has just joined or been lost: changes are possible again in a few seconds",
        ),
        Verdict::Majority => format!(
            "bring the missing voters ({missing}) back; {WHY}. Only if they are lost for good, \
             choose other voters with {RESOLVE}"
        ),
        Verdict::Solo | Verdict::Whole if quorum.expected.len() == 1 && members > 1 => format!(
            "the cluster has only one voter ({}): choose three or five voters with {RESOLVE}",
            NodeName::listed(&quorum.expected)
        ),
        Verdict::Solo | Verdict::Whole => return None,
    };
    Some(text)
}

fn split_brain(evidence: &[Evidence]) -> String {
    let duplicate = evidence.iter().find_map(|one| match one {
        Evidence::DuplicateName { node, generations } => Some((node, generations)),
        Evidence::VoterLists { .. } | Evidence::SeenBy { .. } => None,
    });
    match duplicate {
        Some((node, generations)) => format!(
            "{} running nodes have the name {node}: stop all but one of them, then choose the \
             voters with {RESOLVE}",
            generations.len()
        ),
        None => format!(
            "choose the voters with {RESOLVE}: it returns a plan first, and applies the plan when \
             the request is confirmed"
        ),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn quorum(verdict: Verdict, expected: &str, missing: &str) -> Quorum {
        let names = |text: &str| -> BTreeSet<NodeName> {
            text.split_whitespace().map(|name| name.parse().unwrap()).collect()
        };
        let expected = names(expected);
        let missing = names(missing);
        let live = expected.difference(&missing).cloned().collect();
        Quorum { verdict, live, expected, missing, since: String::new() }
    }

    #[test]
    fn every_verdict_that_needs_somebody_says_what_to_do() {
        use Verdict::{Forming, Majority, Minority, Solo, SplitBrain, Unstable, Whole};
        for (verdict, expected, missing, members, said) in [
            (Forming, "", "", 1, Some("--voters")),
            (Forming, "a b c", "b c", 3, Some("start the missing voters (b, c)")),
            (Minority, "a b c", "b c", 3, Some(RESOLVE)),
            (Majority, "a b c", "c", 3, Some("(c) back")),
            (Unstable, "a b c", "c", 3, Some("few seconds")),
            (SplitBrain, "a", "", 2, Some(RESOLVE)),
            (Whole, "a", "", 2, Some("only one voter (a)")),
            (Whole, "a b c", "", 3, None),
            (Solo, "a", "", 1, None),
        ] {
            let text = advice(&quorum(verdict, expected, missing), &[], members, None);
            match said {
                Some(said) => assert!(text.as_ref().unwrap().contains(said), "{verdict}: {text:?}"),
                None => assert_eq!(text, None, "{verdict}"),
            }
        }
    }

    #[test]
    fn a_name_that_two_processes_have_is_told_first() {
        let node = "b".parse().unwrap();
        let twice = Evidence::DuplicateName { node, generations: [1, 2].into() };
        let text = advice(&quorum(Verdict::SplitBrain, "a b c", ""), &[twice], 3, None).unwrap();
        assert!(text.starts_with("2 running nodes have the name b: stop all but one"), "{text}");
    }

    #[test]
    fn a_node_that_is_refused_for_its_name_is_told_so() {
        let name = "b".parse().unwrap();
        for verdict in [Verdict::Forming, Verdict::Unstable, Verdict::Minority] {
            let text = advice(&quorum(verdict, "a b c", "a c"), &[], 3, Some(&name)).unwrap();
            assert!(text.contains("holds the name b") && text.contains("--name"), "{text}");
        }
    }
}
