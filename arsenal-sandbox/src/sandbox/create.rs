//! Creates a sandbox: checks the whole request, chooses the nodes, and starts every share, or
//! leaves nothing behind.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use arsenal_core::{
    context::NodeContext,
    error::{Code, Failure, OperationError},
    membership::{MembershipView, NodeStatus, Ran},
    name::NodeName,
    spec::Target,
    target,
};
use arsenal_directory::agreement::{Revision, Undecided};
use futures_util::{StreamExt as _, stream::FuturesUnordered};
use tokio::time::{Instant, sleep};

use super::{
    Isolation, NodeLoss, PlacementStrategy, RestartRules, Sandbox, SandboxChild, SandboxDefinition,
    SandboxId, SandboxLimits, SandboxProgram, SandboxState, Sandboxes, Share, ShareRequest, bounds,
    checks::{check_new, violation},
    delete::delete,
    duty::{SeenNodes, room, shares_of},
    following::{children_of, rules},
    leftovers::Leftovers,
    placement::{Plan, Room, adjust},
    settling::settled,
};

/// Maximum time for the voters to decide on a new sandbox.
const DECIDED_WITHIN: Duration = Duration::from_secs(10);

/// The interval at which the voters are asked again.
const ASK_EVERY: Duration = Duration::from_millis(50);

/// Creates a sandbox that this node owns.
///
/// # Errors
///
/// `invalid_input` with pointers for unknown blueprints and invalid arguments; `not_found` or
/// `node_unavailable` for the requested nodes. Otherwise the worst error of the nodes; in this case
/// no process of the sandbox is left running, or it will be ended as soon as its node can be
/// reached.
pub async fn create(
    context: &NodeContext,
    definition: impl Into<SandboxDefinition>,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let definition = checked(context, definition.into()).await?;
    let sandbox = start_somewhere(context, &definition).await?;
    if let Err(undecided) = agreed(context, &sandbox).await {
        for share in &sandbox.shares {
            sandboxes.cleanups().add(share.node.clone(), share.generation, sandbox.id.clone());
        }
        return Err(undecided);
    }
    if let Some(leaving) = sandboxes.node.refusal_of_leaving()
        && sandboxes.records().contains(&sandbox.id)
    {
        // The voters do not keep it, and the shutdown of this node may have listed its sandboxes already.
        drop(delete(context, &sandbox.id).await);
        return Err(leaving);
    }
    sandboxes.record_created(&sandbox);
    Ok(sandbox)
}

/// Creates a sandbox with those of its processes that can run now. The others start as soon as they can.
///
/// # Errors
///
/// As [`create`], except for those of nodes that cannot start their processes; `cluster_unstable` if the voters do
/// not decide.
pub async fn create_best_effort(
    context: &NodeContext,
    definition: impl Into<SandboxDefinition>,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let definition = checked(context, definition.into()).await?;
    let sandbox = planned_as_possible(context, &definition)?;
    let revision = agreed(context, &sandbox).await?.unwrap_or_default();
    sandboxes.record_created(&sandbox);
    Ok(settled(context, sandbox, revision).await)
}

/// Returns a definition without mistakes, with the hash of its program.
async fn checked(
    context: &NodeContext,
    mut definition: SandboxDefinition,
) -> Result<SandboxDefinition, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    check_new(sandboxes, &definition)?;
    check_names(context, &definition)?;
    if definition.time_to_live_s.is_some() {
        sandboxes.cluster_clock.read_cluster_time(context).await;
    }
    definition.program = checked_program(sandboxes, definition.program).await?;
    Ok(definition)
}

/// Lets the voters keep a new sandbox. Returns the revision of its record; `None` if that has to wait for nodes of an
/// earlier release, which do not vote on sandboxes.
///
/// # Errors
///
/// They do not decide in time.
async fn agreed(
    context: &NodeContext,
    sandbox: &Sandbox,
) -> Result<Option<Revision>, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    // If the request ends before they decide, the janitor tells them.
    let _requested = sandboxes.records().insert(sandbox.clone());
    let mut ran = Ran::No;
    let until = Instant::now() + DECIDED_WITHIN.min(context.time_left() / 2);
    loop {
        let error = match sandboxes.agree_on_sandbox(sandbox).await {
            Ok(revision) => {
                sandboxes.records().agreed(&sandbox.id);
                return Ok(Some(revision));
            }
            Err(error) => error,
        };
        if error.ran != Ran::No {
            ran = Ran::Unknown;
        }
        if sandboxes.node.has_earlier_release() {
            return Ok(None);
        }
        if Instant::now() >= until {
            // They may still have heard of it. The janitor lets them forget it.
            sandboxes.records().delete(&sandbox.id);
            let why = format!("{}; the processes of the sandbox are ended", error.why);
            return Err(Undecided { ran, why }.into());
        }
        sleep(ASK_EVERY).await;
    }
}

/// Returns a new sandbox with those of its processes that can run now.
fn planned_as_possible(
    context: &NodeContext,
    definition: &SandboxDefinition,
) -> Result<Sandbox, OperationError> {
    let sandbox = new_sandbox(context, definition)?;
    let all = Sandboxes::of(context)?.seen_nodes();
    let mut nodes = room(&sandbox, &all);
    // They get their processes as soon as they are back.
    let named = definition.nodes.iter().flatten().filter(|node| all.contains_key(*node));
    nodes.extend(named.map(|node| (node.clone(), 0)));
    planned(&sandbox, plan(&sandbox, &nodes), &all)
}

/// Returns the record of a new sandbox with a plan.
///
/// # Errors
///
/// `invalid_input` if it is too large.
fn planned(sandbox: &Sandbox, plan: Plan, nodes: &SeenNodes) -> Result<Sandbox, OperationError> {
    let planned = Sandbox { shares: shares_of(sandbox, plan, nodes), ..sandbox.clone() };
    bounds::check_record("children", &planned)?;
    Ok(planned)
}

/// Returns the nodes that would get processes of a new sandbox.
///
/// # Errors
///
/// As [`create`], or [`create_best_effort`], as far as they are known before the processes start.
pub fn nodes_for_sandbox(
    context: &NodeContext,
    definition: &SandboxDefinition,
    is_best_effort: bool,
) -> Result<Vec<NodeName>, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    check_new(sandboxes, definition)?;
    check_names(context, definition)?;
    if is_best_effort {
        let shares = planned_as_possible(context, definition)?.shares;
        return Ok(shares.into_iter().map(|share| share.node).collect());
    }
    let sandbox = new_sandbox(context, definition)?;
    let nodes = choose_nodes(sandboxes, definition, &context.membership())?;
    let mut plan = whole_plan(&sandbox, &nodes)?;
    planned(&sandbox, plan.clone(), &sandboxes.seen_nodes())?;
    plan.retain(|_, assigned| !assigned.is_empty());
    Ok(plan.into_keys().collect())
}

/// Checks that all named nodes exist.
fn check_names(
    context: &NodeContext,
    definition: &SandboxDefinition,
) -> Result<(), OperationError> {
    let of_children = definition.children.iter().flat_map(|child| child.nodes.iter().flatten());
    for node in definition.nodes.iter().flatten().chain(of_children) {
        let one = Target::Node { parameter: "nodes" };
        match target::choose(one, Some(node.as_str()), &context.membership()) {
            Err(error) if *error.code() == Code::NotFound => return Err(error),
            _ => {}
        }
    }
    Ok(())
}

/// Starts the shares. If a node becomes unavailable in the meantime, they are started without that
/// node, unless the request names the nodes.
async fn start_somewhere(
    context: &NodeContext,
    definition: &SandboxDefinition,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let mut gone = BTreeSet::new();
    loop {
        let sandbox = new_sandbox(context, definition)?;
        let all = sandboxes.seen_nodes();
        let mut nodes = choose_nodes(sandboxes, definition, &context.membership())?;
        nodes.retain(|node, _| !gone.contains(node));
        let plan = whole_plan(&sandbox, &nodes)?;
        planned(&sandbox, plan.clone(), &all)?;
        let error = match start(context, &sandbox, &plan).await {
            Ok(started) => {
                let mut shares =
                    shares_of(&Sandbox { shares: started, ..sandbox.clone() }, plan, &all);
                shares.sort_by(|a, b| a.node.cmp(&b.node));
                return Ok(Sandbox { shares, ..sandbox });
            }
            Err(error) => error,
        };
        let known = gone.len();
        if definition.nodes.is_none() && *error.code() == Code::NodeUnavailable {
            let others = error.failures().iter().map(|failure| &failure.node);
            gone.extend(others.filter(|node| *node != context.node()).cloned());
        }
        if gone.len() == known || sandboxes.node.refusal_of_leaving().is_some() {
            return Err(error);
        }
    }
}

/// Returns the program with its hash, so that all nodes run the same one.
pub(super) async fn checked_program(
    sandboxes: &Sandboxes,
    program: Option<SandboxProgram>,
) -> Result<Option<SandboxProgram>, OperationError> {
    let Some(program) = program else { return Ok(None) };
    let hash =
        sandboxes.sandbox_launcher()?.check(&program).await.map_err(|why| {
            OperationError::invalid_input([violation("program", "/program", why)])
        })?;
    Ok(Some(SandboxProgram { sha256: Some(hash), ..program }))
}

/// Returns a plan with all processes.
///
/// # Errors
///
/// `conflict` if some have no node.
fn whole_plan(sandbox: &Sandbox, nodes: &Room) -> Result<Plan, OperationError> {
    let plan = plan(sandbox, nodes);
    let planned: u32 = plan.values().flatten().map(|assigned| assigned.count).sum();
    match sandbox.wanted().saturating_sub(planned) {
        0 => Ok(plan),
        missing => {
            let detail = format!("no node fits {missing} of its processes");
            let error = OperationError::conflict(detail);
            Err(error.suggest("use other nodes, or `best_effort` to let them start later"))
        }
    }
}

fn plan(sandbox: &Sandbox, nodes: &Room) -> Plan {
    adjust(&sandbox.children, sandbox.placement_strategy, &Plan::new(), nodes)
}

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

/// Returns the requested nodes, each of which must be callable; all nodes that are up if the
/// request names none.
fn choose_nodes(
    sandboxes: &Sandboxes,
    definition: &SandboxDefinition,
    view: &MembershipView,
) -> Result<Room, OperationError> {
    let all = sandboxes.seen_nodes();
    let follows = |node: &NodeName| all.get(node).is_some_and(|seen| seen.takes_more);
    let is_plain = is_plain(definition);
    let has_labels = |node: &NodeName| {
        let labels = all.get(node).map(|seen| &seen.labels);
        definition
            .node_labels
            .iter()
            .all(|(key, value)| labels.is_some_and(|labels| labels.get(key) == Some(value)))
    };
    let nodes: Vec<NodeName> = if let Some(wanted) = &definition.nodes {
        let one = Target::Node { parameter: "nodes" };
        for node in wanted {
            target::choose(one, Some(node.as_str()), view)?;
            if !is_plain && !follows(node) {
                let detail = format!("node `{node}` runs a release that has simple sandboxes only");
                return Err(OperationError::conflict(detail));
            }
        }
        wanted.iter().filter(|node| has_labels(node)).cloned().collect()
    } else {
        let up = view.members.iter().filter(|member| {
            let is_up = member.status == NodeStatus::Up
                && sandboxes.node.sandbox_of_node(&member.name).is_none();
            is_up && (is_plain || follows(&member.name)) && has_labels(&member.name)
        });
        up.map(|member| member.name.clone()).collect()
    };
    if nodes.is_empty() && !definition.node_labels.is_empty() {
        let labels = definition.node_labels.iter().map(|(key, value)| format!("{key}={value}"));
        let labels = labels.collect::<Vec<_>>().join(", ");
        return Err(OperationError::conflict(format!("no node has the labels {labels}")));
    }
    let load = |node: &NodeName| all.get(node).map_or(0, |seen| seen.processes);
    Ok(nodes.into_iter().map(|node| (node.clone(), load(&node))).collect())
}

/// True if nodes of earlier releases can run their shares, too.
fn is_plain(definition: &SandboxDefinition) -> bool {
    let is_plain = |child: &SandboxChild| child.children.is_empty() && child.nodes.is_none();
    definition.isolation == Isolation::InNode
        && definition.placement_strategy == PlacementStrategy::Spread
        && definition.on_node_loss == NodeLoss::Hold
        && definition.restart == RestartRules::default()
        && definition.limits == SandboxLimits::default()
        && definition.children.iter().all(is_plain)
}

fn new_id(sandboxes: &Sandboxes) -> Result<SandboxId, OperationError> {
    loop {
        let number = getrandom::u32()
            .map_err(|error| OperationError::internal().because(error.to_string()))?;
        let id = SandboxId::new(sandboxes.node.me().id.name.clone(), number);
        if !sandboxes.records().contains(&id) && !sandboxes.is_agreed_sandbox(&id) {
            return Ok(id);
        }
    }
}

/// Starts the shares on all nodes at the same time. Until the last node has answered, every way out
/// of this function ends the shares that were started, including being dropped at the deadline.
async fn start(
    context: &NodeContext,
    sandbox: &Sandbox,
    plan: &BTreeMap<NodeName, Vec<super::Assigned>>,
) -> Result<Vec<Share>, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let view = context.membership();
    let mut leftovers = Leftovers::new(sandboxes.cleanups(), &sandbox.id);
    let mut calls = FuturesUnordered::new();
    let mut rules = rules(sandbox, 0);
    rules.nodes = plan.keys().cloned().collect();
    for (node, assigned) in plan {
        let generation = view.member(node.as_str()).map_or(0, |member| member.generation);
        leftovers.add(node.clone(), generation);
        let request = ShareRequest {
            name: Some(sandbox.name.clone()),
            owner_generation: sandboxes.node.me().id.generation,
            children: children_of(sandbox, assigned),
            rules: rules.clone(),
            ..ShareRequest::empty(node.clone(), sandbox.id.clone())
        };
        calls.push(async move { (node.clone(), request.start(context).await) });
    }
    let (mut shares, mut failures) = (Vec::new(), Vec::new());
    while let Some((node, started)) = calls.next().await {
        match started {
            Ok(started) => shares.push(Share::of(started)),
            Err(error) => failures.push(Failure::of_error(node, &error)),
        }
    }
    if !failures.is_empty() {
        return Err(OperationError::of_failures(shares.len(), failures));
    }
    leftovers.keep();
    Ok(shares)
}
