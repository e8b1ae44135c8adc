//! Creates a sandbox: checks the whole request, chooses the nodes, and lets the voters record the
//! plan.

use std::collections::BTreeSet;

use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
    lean::CollectInserting as _,
    membership::{MembershipView, NodeStatus},
    name::NodeName,
    spec::Target,
    target,
};

use super::{
    Sandbox, SandboxDefinition, SandboxId, SandboxProgram, SandboxState, Sandboxes, Share, bounds,
    checks::{check_new, violation},
    duty::{SeenNodes, room, shares_of},
    earlier::check_release,
    placement::{Plan, Room, adjust},
    settling::settled,
    starting::start_whole,
};

/// Creates a sandbox that this node owns.
///
/// # Errors
///
/// `invalid_input` with pointers for unknown blueprints and invalid arguments; `not_found` or
/// `node_unavailable` for the requested nodes. Otherwise the worst error of the nodes; in this case
/// the sandbox is deleted, and its processes end as soon as their nodes know that.
pub async fn create(
    context: &NodeContext,
    definition: impl Into<SandboxDefinition>,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let definition = checked(context, definition.into()).await?;
    let mut unavailable = BTreeSet::new();
    loop {
        let sandbox = planned_wholly(context, &definition, &unavailable)?;
        let Err(error) = start_whole(context, &sandbox).await else {
            sandboxes.record_created(&sandbox);
            return Ok(sandbox.without_secrets());
        };
        // If the request names no nodes, the next attempt leaves out the nodes that were
        // unavailable. The attempts end when no further node can be left out.
        let unavailable_before = unavailable.len();
        if definition.nodes.is_none() && *error.code() == Code::NodeUnavailable {
            let others = error.failures().iter().map(|failure| &failure.node);
            unavailable.extend(others.filter(|node| *node != context.node()).cloned());
        }
        if unavailable.len() == unavailable_before || sandboxes.node.refusal_of_leaving().is_some()
        {
            return Err(error);
        }
    }
}

/// Creates a sandbox with as many of its processes as can run now. The remaining processes start as
/// soon as they can.
///
/// # Errors
///
/// The errors of [`create`], except for those of nodes that cannot start their processes;
/// `cluster_unstable` if the voters do not decide.
pub async fn create_best_effort(
    context: &NodeContext,
    definition: impl Into<SandboxDefinition>,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let definition = checked(context, definition.into()).await?;
    let sandbox = planned_as_possible(context, &definition)?;
    let attempt = sandboxes.records().attempt(&sandbox.id);
    let revision = sandboxes.agree_on_sandbox(&sandbox, context.time_left()).await?;
    attempt.settle();
    sandboxes.record_created(&sandbox);
    Ok(settled(context, sandbox, revision).await)
}

/// Checks a definition, and returns it with the hash of its program filled in.
async fn checked(
    context: &NodeContext,
    mut definition: SandboxDefinition,
) -> Result<SandboxDefinition, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    check_new(sandboxes, &definition)?;
    check_names(context, &definition)?;
    if definition.time_to_live_s.is_some() {
        // Refreshes the reading of the clocks, from which the time of expiry is counted.
        sandboxes.cluster_clock.read_cluster_time(context).await;
    }
    definition.program = checked_program(sandboxes, definition.program).await?;
    Ok(definition)
}

/// Plans a new sandbox with all its processes, on nodes other than those in `without`.
fn planned_wholly(
    context: &NodeContext,
    definition: &SandboxDefinition,
    without: &BTreeSet<NodeName>,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let view = context.membership();
    let mut nodes = choose_nodes(sandboxes, definition, &view)?;
    nodes.retain(|node, _| !without.contains(node));
    // Each chosen node has a share, even if it gets no processes.
    let members = view.members.iter().filter(|member| nodes.contains_key(&member.name));
    let shares = members.map(|member| Share::empty(member.name.clone(), member.generation));
    let sandbox = Sandbox { shares: shares.collect(), ..new_sandbox(context, definition)? };
    planned(&sandbox, whole_plan(&sandbox, &nodes)?, &sandboxes.seen_nodes())
}

/// Plans a new sandbox with as many of its processes as can run now.
fn planned_as_possible(
    context: &NodeContext,
    definition: &SandboxDefinition,
) -> Result<Sandbox, OperationError> {
    let sandbox = new_sandbox(context, definition)?;
    let seen_nodes = Sandboxes::of(context)?.seen_nodes();
    let mut nodes = room(&sandbox, &seen_nodes);
    // Nodes that the request names are planned even while they are away. They start their processes
    // as soon as they are back.
    let named = definition.nodes.iter().flatten().filter(|node| seen_nodes.contains_key(*node));
    nodes.extend(named.map(|node| (node.clone(), 0)));
    planned(&sandbox, plan(&sandbox, &nodes), &seen_nodes)
}

/// Returns the record of a new sandbox, with the shares that follow from a plan.
///
/// # Errors
///
/// `invalid_input` if the record is too large.
fn planned(sandbox: &Sandbox, plan: Plan, nodes: &SeenNodes) -> Result<Sandbox, OperationError> {
    let planned = Sandbox { shares: shares_of(sandbox, plan, nodes), ..sandbox.clone() };
    bounds::check_record("children", &planned)?;
    Ok(planned)
}

/// Returns the nodes that would get processes of a new sandbox.
///
/// # Errors
///
/// The errors of [`create`] or [`create_best_effort`], as far as they are known before the
/// processes start.
pub fn nodes_for_sandbox(
    context: &NodeContext,
    definition: &SandboxDefinition,
    is_best_effort: bool,
) -> Result<Vec<NodeName>, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    check_new(sandboxes, definition)?;
    check_names(context, definition)?;
    let shares = if is_best_effort {
        planned_as_possible(context, definition)?.shares
    } else {
        planned_wholly(context, definition, &BTreeSet::new())?.shares
    };
    Ok(shares.into_iter().filter(|share| share.processes > 0).map(|share| share.node).collect())
}

/// Checks that all nodes that a definition names exist. They need not be available.
fn check_names(
    context: &NodeContext,
    definition: &SandboxDefinition,
) -> Result<(), OperationError> {
    let of_children = definition.children.iter().flat_map(|child| child.nodes.iter().flatten());
    for node in definition.nodes.iter().flatten().chain(of_children) {
        let single_node = Target::Node { parameter: "nodes" };
        match target::choose(single_node, Some(node.as_str()), &context.membership()) {
            Err(error) if *error.code() == Code::NotFound => return Err(error),
            _ => {}
        }
    }
    Ok(())
}

/// Checks a program and fills in its hash, so that all nodes run the same file.
pub(super) async fn checked_program(
    sandboxes: &Sandboxes,
    program: Option<SandboxProgram>,
) -> Result<Option<SandboxProgram>, OperationError> {
    let Some(program) = program else { return Ok(None) };
    let checked = sandboxes.sandbox_launcher()?.check(&program).await;
    let hash = checked.map_err(|reason| {
        OperationError::invalid_input([violation("program", "/program", reason)])
    })?;
    Ok(Some(SandboxProgram { sha256: Some(hash), ..program }))
}

/// Returns a plan with all processes.
///
/// # Errors
///
/// `conflict` if some processes fit no node.
fn whole_plan(sandbox: &Sandbox, nodes: &Room) -> Result<Plan, OperationError> {
    let plan = plan(sandbox, nodes);
    let planned: u32 = plan.values().flatten().map(|assigned| assigned.count).sum();
    match sandbox.wanted().saturating_sub(planned) {
        0 => Ok(plan),
        missing => {
            let detail =
                format!("no suitable node was found for {missing} of the sandbox's actors");
            let error = OperationError::conflict(detail);
            Err(error.suggest("use other nodes, or `best_effort` to let these actors start later"))
        }
    }
}

/// Places as many processes of a new sandbox as fit these nodes.
fn plan(sandbox: &Sandbox, nodes: &Room) -> Plan {
    adjust(&sandbox.children, sandbox.placement_strategy, &Plan::new(), nodes)
}

/// Returns the record of a new sandbox, without shares.
fn new_sandbox(
    context: &NodeContext,
    definition: &SandboxDefinition,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let expires_at = definition.time_to_live_s.map(|seconds| sandboxes.in_seconds(seconds));
    let definition = definition.clone();
    Ok(Sandbox {
        id: new_id(sandboxes)?,
        name: definition.name,
        owner: context.node().clone(),
        created_at: sandboxes.node.clock().now(),
        placement_strategy: definition.placement_strategy,
        children: definition.children,
        shares: Vec::new(),
        state: SandboxState::Running,
        reason: None,
        created_by: Some(context.principal().name().to_owned()),
        nodes: definition.nodes,
        node_labels: definition.node_labels,
        isolation: definition.isolation,
        program: definition.program,
        was_reloaded: false,
        previous_program: None,
        on_node_loss: definition.on_node_loss,
        restart: definition.restart,
        limits: definition.limits,
        labels: definition.labels,
        time_to_live_s: definition.time_to_live_s,
        expires_at,
    })
}

/// Returns the nodes that may get processes, each with its present number of processes.
///
/// These are the nodes that the request names, each of which must be callable, or else all nodes
/// that are up. Nodes without the requested labels are left out.
fn choose_nodes(
    sandboxes: &Sandboxes,
    definition: &SandboxDefinition,
    view: &MembershipView,
) -> Result<Room, OperationError> {
    let seen_nodes = sandboxes.seen_nodes();
    let has_labels = |node: &NodeName| {
        let labels = seen_nodes.get(node).map(|seen| &seen.labels);
        definition
            .node_labels
            .iter()
            .all(|(key, value)| labels.is_some_and(|labels| labels.get(key) == Some(value)))
    };
    let nodes: Vec<NodeName> = if let Some(wanted) = &definition.nodes {
        let single_node = Target::Node { parameter: "nodes" };
        for node in wanted {
            target::choose(single_node, Some(node.as_str()), view)?;
            check_release(sandboxes, node)?;
            if let Some(id) = sandboxes.node.sandbox_of_node(node) {
                return Err(OperationError::conflict(format!(
                    "node `{node}` is reserved for the sandbox `{id}`"
                )));
            }
        }
        wanted.iter().filter(|node| has_labels(node)).cloned().collect()
    } else {
        let up = view.members.iter().filter(|member| {
            let is_up = member.status == NodeStatus::Up && member.name.sandbox_host().is_none();
            is_up && check_release(sandboxes, &member.name).is_ok() && has_labels(&member.name)
        });
        up.map(|member| member.name.clone()).collect()
    };
    if nodes.is_empty() && !definition.node_labels.is_empty() {
        let labels = definition.node_labels.iter().map(|(key, value)| format!("{key}={value}"));
        let labels = labels.collect::<Vec<_>>().join(", ");
        return Err(OperationError::conflict(format!("no node has the labels {labels}")));
    }
    let load = |node: &NodeName| seen_nodes.get(node).map_or(0, |seen| seen.processes);
    Ok(nodes.into_iter().map(|node| (node.clone(), load(&node))).collect_inserting())
}

/// Draws a random id that no sandbox of the cluster has.
fn new_id(sandboxes: &Sandboxes) -> Result<SandboxId, OperationError> {
    loop {
        let number = getrandom::u32()
            .map_err(|error| OperationError::internal().because(error.to_string()))?;
        let id = SandboxId::new(sandboxes.node.me().id.name.clone(), number);
        if !sandboxes.is_agreed_sandbox(&id) {
            return Ok(id);
        }
    }
}
