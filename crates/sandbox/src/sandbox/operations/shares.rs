//! `/api/v1/cluster/nodes/{node}/sandbox-shares…`: the requests to the share of a sandbox on
//! one node.
//!
//! Each operation only unpacks its parameters, and calls the local function of the same name.

use std::time::Duration;

use arsenal_core::{
    prelude::*,
    process::{ProcessName, SandboxId},
};

use crate::sandbox::{
    self as local, AppliedFault, HandedOver, LoadRequest, NodeRun, SandboxFault, ShareChild,
    ShareReport, ShareRequest, ShareRules, ShareStarted, ShareStopped,
};

/// Maximum number of ranges of processes in a share. After many changes, the numbers of its processes have gaps.
const RANGES_MAX: usize = 50_000;

/// Starts one node's share of a sandbox, completely or not at all.
///
/// Used between nodes. To create a sandbox, use `sandbox.create`.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/sandbox-shares",
    tag = "sandbox",
    target = node(node),
    partition = voters,
    status = 201,
    timeout = "30s",
    internal
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn start_share(
    context: NodeContext,
    /// The node that runs the share.
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// The generation of the sandbox's owner.
    owner_generation: u64,
    /// The actors to start.
    #[param(length(max = RANGES_MAX))]
    children: Vec<ShareChild>,
    /// The name of the sandbox, as text for users.
    name: Option<String>,
    /// Actors that other nodes are about to take from this one.
    #[param(default = Vec::new())]
    leaving: Vec<ShareChild>,
    /// The rules for the share.
    #[param(default = ShareRules::default())]
    rules: ShareRules,
) -> Result<ShareStarted, OperationError> {
    let request = ShareRequest { node, sandbox, name, owner_generation, children, leaving, rules };
    local::start_share(&context, request).await
}

/// Brings one node's share of a sandbox into the state that the request describes.
///
/// Used between nodes. To change a sandbox, use operations such as `sandbox.scale`.
#[operation(
    put,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}",
    tag = "sandbox",
    target = node(node),
    partition = any,
    timeout = "30s",
    internal,
    call
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn keep_share(
    context: NodeContext,
    /// The node that runs the share.
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// The generation of the sandbox's owner.
    owner_generation: u64,
    /// The actors that should run.
    #[param(length(max = RANGES_MAX))]
    children: Vec<ShareChild>,
    /// The name of the sandbox, as text for users.
    name: Option<String>,
    /// Actors that other nodes are about to take from this one.
    #[param(default = Vec::new())]
    leaving: Vec<ShareChild>,
    /// The rules for the share.
    #[param(default = ShareRules::default())]
    rules: ShareRules,
) -> Result<(), OperationError> {
    let request = ShareRequest { node, sandbox, name, owner_generation, children, leaving, rules };
    local::keep_share(&context, request).await
}

/// Returns the report of one node's share of a sandbox, once it has followed a revision of its record.
///
/// Used between nodes. To see a sandbox, use `sandbox.inspect`.
#[operation(
    get,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}",
    tag = "sandbox",
    target = node(node),
    timeout = "30s",
    internal,
    call
)]
pub async fn report_share(
    context: NodeContext,
    /// The node that runs the share.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// The revision to wait for.
    #[param(default = 0)]
    revision: u64,
) -> Result<ShareReport, OperationError> {
    local::report_share(&context, &sandbox, revision).await
}

/// Restarts actors of one node's share of a sandbox. Returns their number.
///
/// Used between nodes. To restart a sandbox, use `sandbox.restart`.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}/restart",
    tag = "sandbox",
    target = node(node),
    partition = any,
    timeout = "30s",
    internal,
    call
)]
pub async fn restart_share(
    context: NodeContext,
    /// The node that runs the share.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// Only the actors of this blueprint, or the actor with this name.
    only: Option<String>,
) -> Result<u32, OperationError> {
    local::restart_share(&context, &sandbox, only).await
}

/// Returns the state of an actor of a sandbox that moves to another node.
///
/// Used between nodes. To move actors, use `sandbox.migrate`.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}/hand-over",
    tag = "sandbox",
    target = node(node),
    partition = any,
    timeout = "10s",
    internal,
    call
)]
pub async fn hand_over(
    context: NodeContext,
    /// The node that runs the actor.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the actor belongs to.
    sandbox: SandboxId,
    /// The name of the actor.
    process: ProcessName,
) -> Result<HandedOver, OperationError> {
    local::hand_over(&context, &sandbox, process).await
}

/// Ends one node's share of a sandbox.
///
/// Used between nodes. To delete a sandbox, use `sandbox.delete`.
#[operation(
    delete,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}",
    tag = "sandbox",
    target = node(node),
    timeout = "30s",
    internal,
    call
)]
pub async fn stop_share(
    context: NodeContext,
    /// The node that runs the share.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// Time in ms for its actors to stop before they are killed.
    #[param(default = 2_000)]
    stop_ms: u32,
) -> Result<ShareStopped, OperationError> {
    local::stop_share(&context, &sandbox, Duration::from_millis(stop_ms.into())).await
}

/// Sends messages to the actors of one node's share of a sandbox. Returns their number.
///
/// Used between nodes. To test a sandbox, use `sandbox.load`.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}/load",
    tag = "sandbox",
    target = node(node),
    partition = any,
    internal,
    call
)]
pub async fn load_share(
    context: NodeContext,
    /// The node that runs the share.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// The messages.
    #[param(flatten)]
    load: LoadRequest,
) -> Result<u32, OperationError> {
    local::load_share(&context, &sandbox, &load)
}

/// Returns one node's part of a run.
///
/// Used between nodes. To see the whole run, use `sandbox.report`.
#[operation(
    get,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}/load",
    tag = "sandbox",
    target = node(node),
    timeout = "60s",
    internal,
    call
)]
pub async fn report_load(
    context: NodeContext,
    /// The node that runs the share.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// The name of the run; the last run if absent.
    run: Option<String>,
    /// Maximum time in ms to wait for its end.
    #[param(default = 0)]
    wait_ms: u32,
) -> Result<NodeRun, OperationError> {
    local::report_load(&context, &sandbox, run.as_deref(), Duration::from_millis(wait_ms.into()))
        .await
}

/// Injects a fault into one node's share of a sandbox.
///
/// Used between nodes. To test a sandbox, use `sandbox.fault`.
#[operation(
    post,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}/faults",
    tag = "sandbox",
    target = node(node),
    partition = any,
    internal,
    call
)]
pub async fn fault_share(
    context: NodeContext,
    /// The node that runs the share.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// The fault.
    #[param(flatten)]
    fault: SandboxFault,
) -> Result<AppliedFault, OperationError> {
    local::fault_share(&context, &sandbox, &fault)
}

/// Ends the faults in one node's share of a sandbox, and returns them.
///
/// Used between nodes. To end faults, use `sandbox.end_fault`.
#[operation(
    delete,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}/faults",
    tag = "sandbox",
    target = node(node),
    partition = any,
    internal,
    call
)]
pub async fn end_fault_share(
    context: NodeContext,
    /// The node that runs the share.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
) -> Result<Vec<AppliedFault>, OperationError> {
    local::end_fault_share(&context, &sandbox)
}

/// Stops the loads on one node's share of a sandbox. Returns their number.
///
/// Used between nodes. To stop a load, use `sandbox.stop_load`.
#[operation(
    delete,
    "/api/v1/cluster/nodes/{node}/sandbox-shares/{sandbox}/load",
    tag = "sandbox",
    target = node(node),
    partition = any,
    internal,
    call
)]
pub async fn stop_load_share(
    context: NodeContext,
    /// The node that runs the share.
    #[expect(unused_variables, reason = "used by the target")]
    node: NodeName,
    /// The sandbox that the share belongs to.
    sandbox: SandboxId,
    /// Ends and forgets only the run with this name.
    forget: Option<String>,
) -> Result<u32, OperationError> {
    local::stop_load_share(&context, &sandbox, forget.as_deref())
}

impl ShareRequest {
    /// Asks the node of this request to bring its share into the described state.
    pub(in crate::sandbox) async fn keep(
        self,
        context: &NodeContext,
    ) -> Result<(), OperationError> {
        let Self { node, sandbox, name, owner_generation, children, leaving, rules } = self;
        call_keep_share(context, node, sandbox, owner_generation, children, name, leaving, rules)
            .await
    }
}
