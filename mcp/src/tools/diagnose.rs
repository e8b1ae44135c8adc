//! The tool that says what is wrong with the cluster.

use arsenal_core::error::Problem;
use serde_json::{Map, Value};

use super::{next::for_tools, run::operation_of};
use crate::{
    calls::{Answer, Call, Caller},
    catalogue::Catalogue,
};

/// The operation that lists the problems of the cluster.
const FINDINGS: &str = "cluster.findings";

/// The operation that shows the quorum verdict.
const STATUS: &str = "cluster.status";

/// Returns the verdict and all problems, with their next steps as arguments of tools.
pub(super) async fn diagnose(
    catalogue: &Catalogue,
    caller: &Caller,
) -> Result<Answer, Box<Problem>> {
    let run = async |name| {
        let call = Call::new(operation_of(catalogue, name)?, Map::new());
        caller.run(call).await
    };
    let status = run(STATUS).await?;
    let mut findings = run(FINDINGS).await?;
    let mut answer = Map::new();
    let verdict = status.value.pointer("/quorum/verdict").cloned();
    answer.extend(verdict.map(|verdict| (String::from("verdict"), verdict)));
    for name in ["advice", "mode", "node"] {
        let member = status.value.get(name).cloned();
        answer.extend(member.map(|value| (name.to_owned(), value)));
    }
    let listed = findings.value.get_mut("findings").and_then(Value::as_array_mut);
    for next in listed.into_iter().flatten().filter_map(|finding| finding.get_mut("next")) {
        for step in next.as_array_mut().into_iter().flatten() {
            if let Some(call) = for_tools(catalogue, step) {
                *step = call;
            }
        }
    }
    if let Value::Object(findings) = findings.value {
        answer.extend(findings);
    }
    findings.notes.extend(status.notes);
    findings.notes.dedup();
    Ok(Answer { value: answer.into(), ..findings })
}
