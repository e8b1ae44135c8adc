//! Compares the runs of a remedy with what is promised. A run is shorter than the hour of the budgets.

use std::{
    ops::Range,
    time::{Duration, SystemTime},
};

use serde_json::Value;

use super::leaks::Mended;

pub(super) const PROOF_S: u64 = 4;

/// Nodes that are cut off from every majority.
pub(super) struct Minority {
    pub(super) nodes: Vec<&'static str>,
    pub(super) during: Range<SystemTime>,
}

pub(super) fn problems(
    calls: &[Mended],
    history: &[Value],
    minorities: &[Minority],
) -> Vec<String> {
    let mut problems = Vec::new();
    for (place, call) in calls.iter().enumerate() {
        let earlier = || calls[..place].iter().filter(|it| it.pipe == call.pipe);
        let claim = history.iter().find(|it| it["request_id"] == *call.request);
        let is_in = |minority: &Minority| {
            let decided = claim.map_or(call.at, |it| {
                SystemTime::UNIX_EPOCH
                    + Duration::from_millis(it["created_at_ms"].as_u64().unwrap())
            });
            minority.nodes.contains(&call.node.as_str())
                && minority.during.contains(&decided)
                && minority.during.contains(&call.at)
        };
        let checks = [
            (
                earlier().any(|it| {
                    it.request == call.request || it.at + Duration::from_secs(PROOF_S) > call.at
                }),
                "twice",
            ),
            (claim.is_none_or(|it| it["outcome"] == "not_run"), "without a claim that says so"),
            (claim.is_some_and(|it| it["node"] != *call.node), "on another node"),
            (minorities.iter().any(is_in), "in a minority"),
            (earlier().count() >= 3, "beyond the budget of its target"),
        ];
        problems.extend(
            checks
                .iter()
                .filter(|it| it.0)
                .map(|(_, how)| format!("{} was mended {how}", call.pipe)),
        );
    }
    let all = calls.len() + history.iter().filter(|it| it["rule"] == "lost-voter").count();
    problems
        .extend((all > 10).then(|| format!("{all} calls are beyond the budget of the cluster")));
    problems.extend(history.is_empty().then(|| String::from("no rule has done anything")));
    problems
}
