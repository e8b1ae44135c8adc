//! Finds the nodes on which a request without a response may have run. A dry run on the same node
//! returns them, which needs no virtual time. The cluster may have changed since, so other nodes
//! cannot be ruled out.

use std::{sync::Weak, time::Duration};

use arsenal_cluster::simulation::live::Simulation;
use arsenal_core::{
    answer::DryRun,
    error::{Code, Failure, OperationError},
    headers::DRY_RUN,
    http::answer_once,
    name::NodeName,
};
use axum::body::Body;
use bytes::Bytes;
use http::{HeaderValue, Request};
use http_body_util::BodyExt as _;
use tokio::time::timeout;

/// Maximum wait in real time, which is enough for many checks of a node.
const LOOK_MAX: Duration = Duration::from_millis(500);

/// Returns one failure for each node that the request would run on, because it may have run there.
/// If the nodes cannot be determined (the node is frozen, or would now refuse the request), returns
/// a failure of the node that received the request.
pub(super) async fn where_it_may_have_run(
    simulation: &Weak<Simulation>,
    asked: &NodeName,
    request: Request<Bytes>,
) -> Vec<Failure> {
    match timeout(LOOK_MAX, rehearse(simulation, asked, request)).await {
        Ok(Some(nodes)) => nodes.into_iter().map(failure).collect(),
        Ok(None) | Err(_) => vec![failure(asked.clone())],
    }
}

async fn rehearse(
    simulation: &Weak<Simulation>,
    asked: &NodeName,
    mut request: Request<Bytes>,
) -> Option<Vec<NodeName>> {
    request.headers_mut().insert(DRY_RUN, HeaderValue::from_static("true"));
    let answer = async |parts| {
        let response = answer_once(parts, request.map(Body::from)).await;
        Some(response.into_body().collect().await.ok()?.to_bytes())
    };
    let begun = simulation.upgrade()?.run_on(Some(asked), answer).await;
    let (_, answered) = begun.ok()?;
    let dry_run: DryRun = serde_json::from_slice(&answered.await.ok()??).ok()?;
    Some(dry_run.nodes.into_iter().map(|planned| planned.node).collect())
}

fn failure(node: NodeName) -> Failure {
    let detail = format!("no response in time; the request may have run on node `{node}`");
    Failure::of_error(node, &OperationError::new(Code::DistributedTimeout, detail))
}
