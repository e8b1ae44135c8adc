//! Detects nodes that cannot write to their data directories.

use super::{Facts, Finding, FindingCode, FindingLevel, next, wording::sentence};

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    let noun = sentence(facts.node_noun());
    let failing = facts.shares.iter().filter_map(|(node, share)| {
        let error = share.disk_error.as_ref()?;
        Some(Finding {
            summary: format!("{noun} {node} cannot write to its data directory"),
            nodes: vec![node.clone()],
            evidence: error.clone(),
            meaning: String::from("Whatever could not be stored is lost at the next restart."),
            advice: String::from(
                "Free some space on the disk, or correct the permissions of the directory.",
            ),
            next: vec![next::show_history("disk_percent", Some(node)), next::show_tool("health")],
            ..Finding::new(FindingCode::StoreFailing, FindingLevel::Critical, node.as_str())
        })
    });
    failing.collect()
}
