//! The tool that says what is wrong with the cluster.

use arsenal_core::lean::{CollectInserting as _, inserted};
use serde_json::{Map, Value, json};

use super::{lookup::operation_of, next::for_tools};
use crate::{
    calls::{Answer, Call, Caller},
    catalogue::Catalogue,
    problem::WholeProblem,
};

/// The operation that lists the problems of the cluster.
const FINDINGS: &str = "cluster.findings";

/// The operation that shows the quorum verdict.
const STATUS: &str = "cluster.status";

/// Returns the verdict and all problems, with their next steps as arguments of tools.
pub(super) async fn diagnose(
    catalogue: &Catalogue,
    caller: &Caller,
) -> Result<Answer, WholeProblem> {
    let run = async |name| {
        let call = Call::new(operation_of(catalogue, name)?, Map::new());
        caller.run(call).await
    };
    let status = if catalogue.has_cluster { run(STATUS).await? } else { Answer::default() };
    let mut findings = run(FINDINGS).await?;
    let mut answer = Map::new();
    let verdict = status.value.pointer("/quorum/verdict").cloned();
    answer.extend(verdict.map(|verdict| (String::from("verdict"), verdict)));
    for name in ["advice", "mode", "node"] {
        let member = status.value.get(name).cloned();
        answer.extend(member.map(|value| (name.to_owned(), value)));
    }
    if catalogue.reads_other_clusters()
        && caller.cluster().is_none()
        && status.mode.as_deref() != Some("simulated")
    {
        match of_all(catalogue, caller).await {
            Ok(all) => findings
                .value
                .as_object_mut()
                .into_iter()
                .zip(all)
                .for_each(|(own, all)| own.extend(all)),
            // The scopes of the caller may allow this cluster only.
            Err(problem) => {
                findings.notes.push(format!("other clusters were not asked: {}", problem.detail));
            }
        }
    }
    let listed = findings.value.get_mut("findings").and_then(Value::as_array_mut);
    for finding in listed.into_iter().flatten() {
        let cluster = finding.get("cluster").cloned().or_else(|| caller.cluster().map(Value::from));
        for step in finding.get_mut("next").and_then(Value::as_array_mut).into_iter().flatten() {
            if let Some(call) = for_tools(catalogue, step) {
                *step = call;
            }
            if let Some((step, cluster)) = step.as_object_mut().zip(cluster.clone()) {
                step.insert(String::from("cluster"), cluster);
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

/// Returns the rows and the findings of all clusters; `None` if the server knows no other cluster.
async fn of_all(
    catalogue: &Catalogue,
    caller: &Caller,
) -> Result<Option<Map<String, Value>>, WholeProblem> {
    let run = async |name, wait_ms: u32| {
        let arguments = inserted::<_, Map<_, _>>([(String::from("wait_ms"), json!(wait_ms))]);
        let call = Call::new(operation_of(catalogue, name)?, arguments);
        caller.run(call).await.map(|answer| answer.value)
    };
    // Without a wait, the list has only the names, and no other cluster is asked.
    if run("clusters.list", 0).await?.pointer("/clusters/1").is_none() {
        return Ok(None);
    }
    let (rows, findings) =
        tokio::try_join!(run("clusters.list", 2500), run("clusters.findings", 2500))?;
    Ok(Some(
        [rows, findings]
            .iter()
            .filter_map(Value::as_object)
            .flat_map(Map::clone)
            .collect_inserting(),
    ))
}
