//! Detects components that failed too often and stay down.

use super::{Facts, Finding, FindingCode, FindingLevel, next};
use crate::component::ComponentStatus;

pub(super) fn detect(facts: &Facts) -> Vec<Finding> {
    facts.shares.values().flat_map(|share| &share.failed_tools).map(describe).collect()
}

fn describe(tool: &ComponentStatus) -> Finding {
    let ComponentStatus { name, node, .. } = tool;
    let subject = format!("{name}@{node}");
    let mut found = Finding {
        summary: format!("Component {name} has stopped working on {node}"),
        nodes: vec![node.clone()],
        since: Some(tool.since.clone()),
        evidence: tool.last_error.clone().unwrap_or_default(),
        meaning: String::from("Operations that need the component fail on that node."),
        advice: String::from("Remove the cause of the error, then restart the component."),
        next: vec![next::show_tool(name), next::restart_tool(name, node)],
        ..Finding::new(FindingCode::ToolFailed, FindingLevel::Critical, &subject)
    };
    found.number("restarts", tool.restarts);
    found
}
