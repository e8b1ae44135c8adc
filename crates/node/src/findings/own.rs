//! The problems that detectors of the program have found: the same one of several nodes is one finding.

use std::{cmp::Reverse, collections::BTreeSet};

use arsenal_core::{lean::CollectInserting as _, name::NodeName};
use litemap::LiteMap;

use super::{Facts, Finding, FindingCode, FindingLevel, NotJudged, Problem};

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let mut groups: LiteMap<(&str, &str), Vec<(&NodeName, &Problem)>> = LiteMap::new_vec();
    for (node, share) in &facts.shares {
        for problem in &share.own {
            let key = (problem.detector.as_str(), problem.subject.as_str());
            groups.entry(key).or_default().push((node, problem));
        }
    }
    groups.into_iter().filter_map(|(key, group)| describe(key, &group)).collect()
}

pub(super) fn not_judged(facts: &Facts) -> Option<NotJudged> {
    let failed = facts.shares.values().flat_map(|share| &share.failed_detectors);
    let names: BTreeSet<&str> = failed.map(String::as_str).collect_inserting();
    (!names.is_empty()).then(|| NotJudged {
        what: String::from("detectors"),
        count: names.len(),
        summary: format!("Detectors gave no answer: {}", Vec::from_iter(names).join(", ")),
        advice: String::from("A detector must answer within 500 ms. The log has the error."),
    })
}

fn describe((detector, subject): (&str, &str), group: &[(&NodeName, &Problem)]) -> Option<Finding> {
    let (_, worst) = group.iter().min_by_key(|(node, problem)| (problem.level, Reverse(*node)))?;
    let subject =
        if subject.is_empty() { detector.to_owned() } else { format!("{detector}:{subject}") };
    let mut found = Finding {
        detector: Some(detector.to_owned()),
        summary: worst.summary.clone(),
        nodes: group.iter().map(|(node, _)| (*node).clone()).collect(),
        evidence: worst.evidence.clone(),
        numbers: worst.numbers.clone(),
        meaning: worst.meaning.clone(),
        advice: worst.advice.clone(),
        next: worst.next.clone(),
        ..Finding::new(FindingCode::Custom, FindingLevel::Warning, &subject)
    };
    found.level = worst.level;
    for (_, problem) in group {
        found.name_processes(&problem.processes);
    }
    Some(found)
}
