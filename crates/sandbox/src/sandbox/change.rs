//! Changes of a sandbox that users ask for. Any node can make them: the record changes as one step, and the nodes
//! follow it.

use std::time::{Duration, UNIX_EPOCH};

use arsenal_core::{
    context::NodeContext,
    error::{Failure, OperationError, Violation},
    name::NodeName,
};
use futures_util::future::join_all;

use super::{
    Assigned, Count, PROCESSES_MAX, Sandbox, SandboxId, SandboxState, Share, bounds,
    definition::total,
    duty::{SeenNodes, placed, plan_of, room, shares_of},
    placement::{Plan, ranges},
    settling::{inspect, settled},
};
use crate::sandbox::{Sandboxes, operations::shares::call_restart_share};

/// The part of the time of a request in which the voters decide. The rest is for the nodes to follow.
const DECIDED_WITHIN: Duration = Duration::from_secs(5);

/// The difference from the time of the cluster, in ms, up to which a node uses its own clock. Reading the others takes time.
const CLOCK_APART_MAX_MS: u64 = 2_000;

/// Some processes of a sandbox that are to move.
#[derive(Clone, Debug)]
pub struct SandboxMove {
    /// The node that the actors are on.
    pub from: NodeName,
    /// The node that the actors move to.
    pub to: NodeName,
    /// Only the processes of this blueprint.
    pub blueprint: Option<String>,
    /// Maximum number of processes; `None` for all.
    pub count: Option<u32>,
}

/// Changes the number of processes of one child.
///
/// # Errors
///
/// `not_found`; `invalid_input` if the sandbox has no such child, or would have too many processes or bytes.
pub async fn scale(
    context: &NodeContext,
    id: &SandboxId,
    child: &str,
    count: Count,
) -> Result<Sandbox, OperationError> {
    let nodes = Sandboxes::of(context)?.seen_nodes();
    change(context, id, |sandbox| {
        let index = child_index(sandbox, child)?;
        let before = sandbox.wanted();
        if let Some(child) = sandbox.children.get_mut(index) {
            child.count = count;
        }
        let total = total(&sandbox.children);
        if total > PROCESSES_MAX {
            let message =
                format!("would make {total} actors; a sandbox has at most {PROCESSES_MAX}");
            return Err(OperationError::invalid_input([Violation::of_body("count", message)]));
        }
        sandbox.shares = placed(sandbox, &nodes);
        if sandbox.wanted() <= before {
            return Ok(());
        }
        bounds::check_actors("count", sandbox)?;
        bounds::check_record("count", sandbox)
    })
    .await
}

/// Finds a child by its position or by its blueprint.
fn child_index(sandbox: &Sandbox, child: &str) -> Result<usize, OperationError> {
    if let Ok(index) = child.parse::<usize>()
        && index < sandbox.children.len()
    {
        return Ok(index);
    }
    let mut named = (0..).zip(&sandbox.children).filter(|(_, known)| known.blueprint == child);
    let message = match (named.next(), named.next()) {
        (Some((index, _)), None) => return Ok(index),
        (Some(_), Some(_)) => {
            format!("several children have the blueprint `{child}`: give the position instead")
        }
        (None, _) if sandbox.children.is_empty() => {
            format!("no child `{child}`; the sandbox has no children")
        }
        (None, _) => {
            let known: Vec<&str> =
                sandbox.children.iter().map(|child| child.blueprint.as_str()).collect();
            format!("no child `{child}`; the children are {}", known.join(", "))
        }
    };
    Err(OperationError::invalid_input([Violation::of_body("child", message)]))
}

/// Moves processes to another node, with their state if they can show it.
///
/// # Errors
///
/// `not_found`; `conflict` if a node has no such processes, or cannot take them.
pub async fn migrate(
    context: &NodeContext,
    id: &SandboxId,
    request: &SandboxMove,
) -> Result<Sandbox, OperationError> {
    let nodes = Sandboxes::of(context)?.seen_nodes();
    change(context, id, |sandbox| {
        let before = sandbox.clone();
        sandbox.shares = moved(&before, request, &nodes)?;
        bounds::check_move(&before, sandbox)
    })
    .await
}

/// Returns the shares after a move. Pure.
fn moved(
    sandbox: &Sandbox,
    request: &SandboxMove,
    nodes: &SeenNodes,
) -> Result<Vec<Share>, OperationError> {
    let SandboxMove { from, to, blueprint, count } = request;
    if sandbox.is_isolated() {
        let detail = "a sandbox with `isolation` = `process` cannot move single actors";
        return Err(OperationError::conflict(detail));
    }
    if from == to {
        return Err(OperationError::conflict(format!("the actors are already on node `{to}`")));
    }
    // Processes may belong to a node that the cluster has forgotten, or has never had.
    let has_share = sandbox.shares.iter().any(|share| share.node == *from);
    for node in [from, to] {
        if !(nodes.contains_key(node) || (node == from && has_share)) {
            return Err(OperationError::not_found(format!("no node `{node}`")));
        }
    }
    if nodes.get(to).is_none_or(|seen| !seen.takes_more || seen.is_lost) {
        return Err(OperationError::conflict(format!(
            "node `{to}` cannot run the sandbox's actors now"
        )));
    }
    let mut plan: Plan = plan_of(sandbox);
    let mut left = count.unwrap_or(u32::MAX);
    let mut stays = Vec::new();
    let mut moves = Vec::new();
    for assigned in plan.remove(from).unwrap_or_default() {
        let child = sandbox.children.get(usize::try_from(assigned.child).unwrap_or(usize::MAX));
        let is_meant = blueprint
            .as_ref()
            .is_none_or(|wanted| child.is_some_and(|child| child.blueprint == *wanted));
        let moving = if is_meant { assigned.count.min(left) } else { 0 };
        left -= moving;
        let numbers = assigned.first..assigned.first + assigned.count;
        let first = numbers.clone().take(wide(moving));
        let rest = numbers.skip(wide(moving));
        let is_there = nodes.get(from).is_some_and(|seen| !seen.is_lost);
        let origin = is_there.then(|| from.clone());
        let with_origin = |range: Assigned| Assigned { from: origin.clone(), ..range };
        moves.extend(ranges(assigned.child, first).into_iter().map(with_origin));
        stays.extend(ranges(assigned.child, rest));
    }
    if moves.is_empty() {
        let detail = format!("`{}` has no such actors on node `{from}`", sandbox.id);
        return Err(OperationError::conflict(detail));
    }
    if nodes.contains_key(from) || !stays.is_empty() {
        plan.insert(from.clone(), stays);
    }
    plan.entry(to.clone()).or_default().extend(moves);
    Ok(shares_of(sandbox, plan, nodes))
}

fn wide(count: u32) -> usize {
    usize::try_from(count).unwrap_or(usize::MAX)
}

/// Pauses all actors of a sandbox, or lets them continue.
///
/// # Errors
///
/// `not_found`; `conflict` if the sandbox has failed.
pub async fn set_paused(
    context: &NodeContext,
    id: &SandboxId,
    is_paused: bool,
) -> Result<Sandbox, OperationError> {
    change(context, id, |sandbox| {
        refuse_failed(sandbox)?;
        if is_paused {
            (sandbox.state, sandbox.reason) = (SandboxState::Paused, None);
        } else if sandbox.state == SandboxState::Paused {
            sandbox.state = SandboxState::Running;
        }
        Ok(())
    })
    .await
}

/// Lets a sandbox live for this long from now on; for ever if the time is `None`.
///
/// # Errors
///
/// `not_found`.
pub async fn extend(
    context: &NodeContext,
    id: &SandboxId,
    seconds: Option<u32>,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    if seconds.is_some() {
        sandboxes.cluster_clock.read_cluster_time(context).await;
    }
    let expires_at = seconds.map(|seconds| sandboxes.in_seconds(seconds));
    change(context, id, |sandbox| {
        sandbox.expires_at.clone_from(&expires_at);
        sandbox.time_to_live_s = seconds;
        Ok(())
    })
    .await
}

/// Restarts processes of a sandbox: all, or those on one node, of one blueprint, or with one name. A sandbox that has
/// failed starts again as a whole. Processes whose node is not in the cluster start on other nodes.
///
/// # Errors
///
/// `not_found`; the error of a node that does not answer.
pub async fn restart(
    context: &NodeContext,
    id: &SandboxId,
    node: Option<&NodeName>,
    only: Option<&str>,
) -> Result<Sandbox, OperationError> {
    let sandbox = inspect(context, id).await?;
    let nodes = Sandboxes::of(context)?.seen_nodes();
    if sandbox.state == SandboxState::Failed {
        return change(context, id, |sandbox| {
            (sandbox.state, sandbox.reason) = (SandboxState::Running, None);
            unpin(sandbox, &nodes);
            sandbox.shares = replaced(sandbox, &nodes);
            Ok(())
        })
        .await;
    }
    let shares = sandbox.shares.iter().filter(|share| node.is_none_or(|node| share.node == *node));
    let shares: Vec<&NodeName> = shares.map(|share| &share.node).collect();
    if let Some(node) = node.filter(|_| shares.is_empty()) {
        return Err(OperationError::not_found(format!("`{id}` has no share on node `{node}`")));
    }
    if context.is_dry_run() {
        return Ok(sandbox);
    }
    let (shares, strangers): (Vec<_>, Vec<_>) =
        shares.into_iter().partition(|node| nodes.contains_key(*node));
    let calls = shares.into_iter().map(|node| async move {
        let restarted =
            call_restart_share(context, node.clone(), id.clone(), only.map(str::to_owned)).await;
        (node.clone(), restarted)
    });
    let mut restarted = 0;
    let mut answered = 0;
    let mut failures = Vec::new();
    for (node, answer) in join_all(calls).await {
        match answer {
            Ok(count) => (restarted, answered) = (restarted + count, answered + 1),
            Err(error) => failures.push(Failure::of_error(node, &error)),
        }
    }
    if !failures.is_empty() {
        return Err(OperationError::of_failures(answered, failures));
    }
    if let Some(only) = only.filter(|_| restarted == 0) {
        return Err(OperationError::not_found(format!("`{id}` has no actor `{only}`")));
    }
    if only.is_some() || (strangers.is_empty() && sandbox.unplaced().is_none()) {
        return inspect(context, id).await;
    }
    change(context, id, |sandbox| {
        unpin(sandbox, &nodes);
        sandbox.shares.retain(|share| !strangers.contains(&&share.node));
        sandbox.shares = placed(sandbox, &nodes);
        Ok(())
    })
    .await
}

/// Replaces each list of nodes of a sandbox that names no member of the cluster: by no list, or for a child by the nodes
/// that the sandbox may use. Pure.
fn unpin(sandbox: &mut Sandbox, nodes: &SeenNodes) {
    let is_foreign = |named: &mut Vec<NodeName>| !named.iter().any(|node| nodes.contains_key(node));
    sandbox.nodes.take_if(is_foreign);
    let fitting: Vec<NodeName> = room(sandbox, nodes).into_keys().collect();
    for named in sandbox.children.iter_mut().filter_map(|child| child.nodes.as_mut()) {
        if is_foreign(named) && !fitting.is_empty() {
            named.clone_from(&fitting);
        }
    }
}

/// Returns the shares of a failed sandbox that starts again: without the nodes that are lost. Pure.
fn replaced(sandbox: &Sandbox, nodes: &SeenNodes) -> Vec<Share> {
    let is_there = |share: &&Share| nodes.get(&share.node).is_some_and(|seen| !seen.is_lost);
    let shares = sandbox.shares.iter().filter(is_there).cloned().map(|share| {
        let generation = nodes.get(&share.node).map_or(share.generation, |seen| seen.generation);
        Share { generation, ..share }
    });
    placed(&Sandbox { shares: shares.collect(), ..sandbox.clone() }, nodes)
}

pub(super) fn refuse_failed(sandbox: &Sandbox) -> Result<(), OperationError> {
    if sandbox.state != SandboxState::Failed {
        return Ok(());
    }
    let why = sandbox.reason.as_deref().unwrap_or_default();
    let error = OperationError::conflict(format!("`{}` has failed: {why}", sandbox.id));
    Err(error.suggest("restart or delete the sandbox"))
}

/// Changes the record, and waits until the nodes have followed it.
pub(super) async fn change(
    context: &NodeContext,
    id: &SandboxId,
    change: impl Fn(&mut Sandbox) -> Result<(), OperationError> + Send + Sync,
) -> Result<Sandbox, OperationError> {
    let sandboxes = Sandboxes::of(context)?;
    let mut copy = sandboxes.find_sandbox(context, id).await?;
    if context.is_dry_run() {
        // The change is pure, so on a copy it finds all that the real call would refuse.
        change(&mut copy)?;
        return Ok(copy);
    }
    let agreed = sandboxes.change_sandbox(id, DECIDED_WITHIN.min(context.time_left()), change);
    let agreed = agreed.await?;
    Ok(settled(context, Sandbox::clone(&agreed.sandbox), agreed.revision).await)
}

impl Sandboxes {
    /// Returns the time that is this many seconds from now (RFC 3339). If a recent reading of all
    /// clocks shows that this node's clock is wrong, the time of the cluster is used.
    pub(super) fn in_seconds(&self, seconds: u32) -> String {
        let own = self.node.clock().millis();
        let usual = self.cluster_clock.cluster_time().map(|time| time.not_passed_ms);
        let now = usual.filter(|usual| usual.abs_diff(own) > CLOCK_APART_MAX_MS).unwrap_or(own);
        written(now.saturating_add(i64::from(seconds) * 1_000))
    }
}

/// Returns a time in ms since 1970 as `expires_at` has it.
pub(super) fn written(ms: i64) -> String {
    let time = UNIX_EPOCH + Duration::from_millis(ms.try_into().unwrap_or_default());
    humantime::format_rfc3339_millis(time).to_string()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::sandbox::duty::SeenNode;

    #[test]
    fn an_empty_sandbox_says_that_it_has_no_children() {
        let sandbox: Sandbox = serde_json::from_value(json!({
            "id": "a-00000001", "name": "try", "owner": "a", "created_at": "",
            "placement_strategy": "spread", "children": [], "shares": [],
        }))
        .unwrap();
        let refusal = child_index(&sandbox, "0").unwrap_err();
        assert_eq!(refusal.violations()[0].message, "no child `0`; the sandbox has no children");
    }

    #[test]
    fn processes_move_with_their_numbers() {
        let sandbox: Sandbox = serde_json::from_value(json!({
            "id": "a-00000001", "name": "try", "owner": "a", "created_at": "",
            "placement_strategy": "spread",
            "children": [{ "blueprint": "x", "count": 3 }, { "blueprint": "y", "count": 1 }],
            "shares": [{ "node": "a", "generation": 1, "processes": 4, "state": "started", "plan": [
                { "child": 0, "first": 0, "count": 3 }, { "child": 1, "first": 0, "count": 1 },
            ]}],
        }))
        .unwrap();
        let seen = SeenNode { generation: 1, takes_more: true, ..SeenNode::default() };
        let nodes: SeenNodes =
            ["a", "b"].map(|name| (name.parse().unwrap(), seen.clone())).into_iter().collect();
        let request = |blueprint: Option<&str>, count| SandboxMove {
            from: "a".parse().unwrap(),
            to: "b".parse().unwrap(),
            blueprint: blueprint.map(str::to_owned),
            count,
        };
        let text = |request: &SandboxMove| {
            let shares = moved(&sandbox, request, &nodes).map_err(|error| error.to_string())?;
            let one = |range: &Assigned| {
                let origin =
                    range.from.as_ref().map_or_else(String::new, |from| format!("<{from}"));
                format!(" {}:{}+{}{origin}", range.child, range.first, range.count)
            };
            let share = |share: &Share| {
                format!("{}{}", share.node, share.plan.iter().map(one).collect::<String>())
            };
            Ok::<_, String>(shares.iter().map(share).collect::<Vec<_>>().join("; "))
        };
        assert_eq!(text(&request(Some("x"), Some(2))).unwrap(), "a 0:2+1 1:0+1; b 0:0+2<a");
        assert_eq!(text(&request(None, None)).unwrap(), "a; b 0:0+3<a 1:0+1<a");
        assert!(text(&request(Some("z"), None)).unwrap_err().contains("no such actors"));
        let nowhere = SandboxMove { to: "c".parse().unwrap(), ..request(None, None) };
        assert!(text(&nowhere).unwrap_err().contains("no node `c`"));
        assert_eq!(child_index(&sandbox, "y").unwrap(), 1);
        assert_eq!(child_index(&sandbox, "0").unwrap(), 0);
        assert!(child_index(&sandbox, "z").is_err());
    }
}
