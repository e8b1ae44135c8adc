//! `POST /api/v1/clusters/differences`

use std::collections::BTreeMap;

use arsenal_core::{error::Code, prelude::*, sizes::Weighed};
use arsenal_fleet::{
    Fleet,
    compare::{BUILT_IN, Comparison, Description, FailOn},
};
use arsenal_node::Node;
use serde_json::{Value, json};

/// Checks a cluster against a saved description.
///
/// The body is an answer of `clusters.describe`; the command line reads it with `-f FILE`. The
/// response lists the differences. Nothing is changed.
#[operation(
    post,
    "/api/v1/clusters/differences",
    name = "clusters.check",
    access = read,
    effect = reads,
    partition = any,
    timeout = "30s",
    body_limit = "16MiB",
    concurrency = 2,
    rehearse = rehearse,
    without_cluster
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
async fn check_weighed(
    context: NodeContext,
    /// The name of the cluster; by default, this cluster.
    #[param(query, length(max = 63), values = "clusters.list")]
    cluster: Option<String>,
    /// The differences that count as a failure.
    #[param(query, default = FailOn::Any)]
    fail_on: FailOn,
    /// The version of the description's format.
    #[param(default = 1)]
    format: u32,
    /// The parts of the description.
    #[param(example = json!({ "versions": { "arsenal": "0.2.0" }, "operations": {} }))]
    parts: Weighed<BTreeMap<String, BTreeMap<String, Value>>>,
    /// The parts that could not be read when the description was made.
    unread: Option<Weighed<Vec<String>>>,
) -> Result<Comparison, OperationError> {
    check(context, cluster, fail_on, format, parts.0, unread.map(|unread| unread.0)).await
}

/// Lists the differences from a saved description to a cluster, as the operation `clusters.check` does.
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn check(
    context: NodeContext,
    cluster: Option<String>,
    fail_on: FailOn,
    format: u32,
    parts: BTreeMap<String, BTreeMap<String, Value>>,
    unread: Option<Vec<String>>,
) -> Result<Comparison, OperationError> {
    let saved = Description { format, parts, unread: unread.unwrap_or_default() };
    let Sides { saved, current } = read_sides(&context, saved, cluster.as_deref()).await?;
    let compare = move || Comparison::between(&saved, &current).judged(fail_on);
    Node::of(&context)?.run_blocking(compare).await
}

/// Answers a dry run: checks the saved description and reads the cluster, but does not compare them.
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
async fn rehearse(
    context: NodeContext,
    cluster: Option<String>,
    _fail_on: FailOn,
    format: u32,
    parts: Weighed<BTreeMap<String, BTreeMap<String, Value>>>,
    unread: Option<Weighed<Vec<String>>>,
) -> Result<Vec<NodeName>, OperationError> {
    let unread = unread.map_or_default(|unread| unread.0);
    let saved = Description { format, parts: parts.0, unread };
    read_sides(&context, saved, cluster.as_deref()).await?;
    Ok(Vec::new())
}

/// The two descriptions that are compared.
struct Sides {
    /// The description from the request.
    saved: Description,
    /// The description of the cluster as it is now.
    current: Description,
}

/// Checks a saved description, and describes the cluster with this name; by default, this cluster.
async fn read_sides(
    context: &NodeContext,
    saved: Description,
    cluster: Option<&str>,
) -> Result<Sides, OperationError> {
    let saved = saved.checked().map_err(|mistake| {
        OperationError::new(Code::InvalidInput, format!("the description {mistake}"))
            .suggest("save a new description with `clusters.describe`")
    })?;
    let reader = Fleet::of(context)?.reader(context, cluster)?;
    // The cluster is described in the same way as the saved description was.
    let built_in = saved.parts.contains_key(BUILT_IN);
    let current = Description::of_cluster(&reader, built_in).await?;
    Ok(Sides { saved, current })
}
