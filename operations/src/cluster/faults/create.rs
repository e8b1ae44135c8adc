//! `POST /api/v1/cluster/faults`

use arsenal_cluster::faults::{
    CUT_MS_DEFAULT, CUT_MS_MAX, CUT_MS_MIN, Fault, FaultKind, begin_cut,
};
use arsenal_core::{error::Violation, prelude::*};

/// Injects a fault: cuts the link between two nodes for a while.
///
/// All messages between the two nodes are lost, as behind a broken switch; no node is notified. The
/// cut begins after half a second. It ends when its time is over, on `fault.delete`, or when one of
/// the two nodes restarts. Both nodes must run with `--allow-faults`, which `arsenal dev` sets.
/// With the header `Arsenal-Mode: simulated`, the cut affects nodes of a simulated cluster.
///
/// For a slow link, and for faults of actors, use `experiment.run`.
#[operation(
    post,
    "/api/v1/cluster/faults",
    tag = "fault",
    access = admin,
    partition = any,
    status = 201,
    rehearse = rehearse_fault,
    call
)]
pub async fn create_fault(
    context: NodeContext,
    /// The kind of fault.
    #[param(default = FaultKind::Cut)]
    kind: FaultKind,
    /// The two nodes at the ends of the link.
    #[param(length(min = 2, max = 2), example = vec!["b", "c"])]
    between: Vec<NodeName>,
    /// Time until the fault ends, in ms.
    #[param(range(min = CUT_MS_MIN, max = CUT_MS_MAX), default = CUT_MS_DEFAULT)]
    duration_ms: u32,
) -> Result<Fault, OperationError> {
    match kind {
        FaultKind::Cut => begin_cut(&context, ends(&context, &between)?, duration_ms).await,
    }
}

async fn rehearse_fault(
    context: NodeContext,
    _kind: FaultKind,
    between: Vec<NodeName>,
    _duration_ms: u32,
) -> Result<Vec<NodeName>, OperationError> {
    ends(&context, &between).map(|ends| ends.map(NodeName::clone).into())
}

/// Returns the two ends of a link, which must be two different members.
fn ends<'a>(
    context: &NodeContext,
    between: &'a [NodeName],
) -> Result<[&'a NodeName; 2], OperationError> {
    let [one, other] = between else { return Err(OperationError::internal()) };
    if one == other {
        let message = format!("is node `{one}` again; name two different nodes");
        return Err(OperationError::invalid_input([of_end(1, message)]));
    }
    let view = context.membership();
    let unknown =
        between.iter().enumerate().filter(|(_, node)| view.member(node.as_str()).is_none());
    let violations: Vec<Violation> =
        unknown.map(|(at, node)| of_end(at, format!("no node `{node}` in this cluster"))).collect();
    if violations.is_empty() {
        return Ok([one, other]);
    }
    let known: Vec<NodeName> = view.members.iter().map(|member| member.name.clone()).collect();
    let nodes = format!("the nodes are {}", NodeName::listed(&known));
    Err(OperationError::invalid_input(violations).suggest(nodes))
}

fn of_end(at: usize, message: String) -> Violation {
    Violation { pointer: format!("/between/{at}"), ..Violation::of_body("between", message) }
}
