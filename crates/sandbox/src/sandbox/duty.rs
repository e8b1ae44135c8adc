//! What has to change in the record of a sandbox. Pure: nodes that see the same cluster come to the same result.

use std::collections::BTreeMap;

use arsenal_core::{lean::CollectInserting as _, name::NodeName};

use super::{
    Isolation, NodeLoss, Sandbox, SandboxState, Share,
    placement::{FULL, Plan, Room, adjust},
};

/// A node as others see it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SeenNode {
    /// The generation that runs, or that ran last.
    pub(super) generation: u64,
    /// True if the node has been down for a moment, or has left.
    pub(super) is_lost: bool,
    /// True if the node may get further processes.
    pub(super) takes_more: bool,
    pub(super) labels: BTreeMap<String, String>,
    /// Number of its processes.
    pub(super) processes: u32,
}

/// All members of the cluster. Those that were forgotten are absent.
pub(super) type SeenNodes = BTreeMap<NodeName, SeenNode>;

/// A change of a sandbox that the cluster makes without a request.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Duty {
    Nothing,
    /// To delete it: its time is over.
    Expire,
    /// To end it, and to say why.
    Fail(String),
    /// To run processes on other nodes.
    Place(Vec<Share>),
}

/// Returns what has to change. `now` is the time of the cluster, written like `expires_at`, if it is known.
pub(super) fn duty(sandbox: &Sandbox, nodes: &SeenNodes, now: Option<&str>) -> Duty {
    // Both are RFC 3339 in UTC with milliseconds, whose order is that of the texts.
    if sandbox.expires_at.as_deref().zip(now).is_some_and(|(at, now)| at <= now) {
        return Duty::Expire;
    }
    if sandbox.state == SandboxState::Failed {
        return Duty::Nothing;
    }
    if let Some(shares) = adopted(sandbox, nodes) {
        return Duty::Place(shares);
    }
    if sandbox.on_node_loss == NodeLoss::Fail {
        let lost = sandbox.shares.iter().find(|share| {
            let seen = nodes.get(&share.node);
            seen.is_none_or(|seen| seen.is_lost || seen.generation > share.generation)
        });
        if let Some(Share { node, processes, .. }) = lost {
            let why = format!("node `{node}` was lost, with {processes} of the sandbox's actors");
            return Duty::Fail(why);
        }
    }
    let is_lost = |share: &Share| {
        sandbox.on_node_loss == NodeLoss::Reschedule
            && share.processes > 0
            && nodes.get(&share.node).is_none_or(|seen| seen.is_lost)
    };
    // Some processes may have had no node so far.
    if !sandbox.shares.iter().any(is_lost) && sandbox.planned() >= sandbox.wanted() {
        return Duty::Nothing;
    }
    let shares = placed(sandbox, nodes);
    if shares == sandbox.shares { Duty::Nothing } else { Duty::Place(shares) }
}

/// Returns new shares for a sandbox that was restored from another cluster, if all its processes find a node: this one
/// knows neither its creator nor any of its nodes, so there is no node to wait for.
fn adopted(sandbox: &Sandbox, nodes: &SeenNodes) -> Option<Vec<Share>> {
    let mut names = sandbox.shares.iter().map(|share| &share.node).chain([&sandbox.owner]);
    if sandbox.shares.is_empty() || names.any(|node| nodes.contains_key(node)) {
        return None;
    }
    let mut adopted = Sandbox { shares: Vec::new(), ..sandbox.clone() };
    adopted.shares = placed(&adopted, nodes);
    adopted.unplaced().is_none().then_some(adopted.shares)
}

/// Returns the shares of a sandbox after its children or its nodes have changed. Processes on nodes that are
/// still there stay. If a lost node is not to be replaced, it keeps its share.
pub(super) fn placed(sandbox: &Sandbox, nodes: &SeenNodes) -> Vec<Share> {
    let mut room = room(sandbox, nodes);
    let before = plan_of(sandbox);
    let stays = |share: &&Share| {
        let is_there = nodes.get(&share.node).is_some_and(|seen| !seen.is_lost);
        is_there || sandbox.on_node_loss != NodeLoss::Reschedule
    };
    for share in sandbox.shares.iter().filter(stays) {
        let others = room.entry(share.node.clone()).or_insert(FULL);
        if *others != FULL {
            *others = others.saturating_sub(share.processes);
        }
    }
    let plan = adjust(&sandbox.children, sandbox.placement_strategy, &before, &room);
    shares_of(sandbox, plan, nodes)
}

/// Returns the nodes that may run processes of a sandbox.
pub(super) fn room(sandbox: &Sandbox, nodes: &SeenNodes) -> Room {
    let is_named =
        |node: &NodeName| sandbox.nodes.as_ref().is_none_or(|named| named.contains(node));
    let has_labels = |seen: &SeenNode| {
        sandbox.node_labels.iter().all(|(key, value)| seen.labels.get(key) == Some(value))
    };
    let fitting = nodes.iter().filter(|(node, seen)| {
        seen.takes_more && !seen.is_lost && is_named(node) && has_labels(seen)
    });
    fitting.map(|(node, seen)| (node.clone(), seen.processes)).collect_inserting()
}

/// Returns the plan of a sandbox. An earlier release stored no plan, so it is computed again from
/// the nodes of the shares.
pub(super) fn plan_of(sandbox: &Sandbox) -> Plan {
    let is_earlier = |share: &Share| share.plan.is_empty() && share.processes > 0;
    if sandbox.shares.iter().any(is_earlier) {
        let room = sandbox.shares.iter().map(|share| (share.node.clone(), 0)).collect_inserting();
        return adjust(&sandbox.children, sandbox.placement_strategy, &Plan::new(), &room);
    }
    sandbox.shares.iter().map(|share| (share.node.clone(), share.plan.clone())).collect_inserting()
}

/// Returns the shares for a plan. Nodes without processes keep an empty share only if they had one.
pub(super) fn shares_of(sandbox: &Sandbox, plan: Plan, nodes: &SeenNodes) -> Vec<Share> {
    let before = |node: &NodeName| sandbox.shares.iter().find(|share| share.node == *node);
    let shares = plan.into_iter().filter_map(|(node, plan)| {
        let processes = plan.iter().map(|assigned| assigned.count).sum();
        if let Some(share) = before(&node) {
            return Some(Share { processes, plan, ..share.clone() });
        }
        let generation = nodes.get(&node)?.generation;
        let share = Share { processes, plan, ..Share::empty(node, generation) };
        (processes > 0).then_some(share)
    });
    shares.collect()
}

impl Sandbox {
    /// Returns the number of processes that should run.
    pub fn wanted(&self) -> u32 {
        self.children.iter().fold(0, |sum, child| sum.saturating_add(child.count.get()))
    }

    /// Returns the number of processes that have a node.
    pub(super) fn planned(&self) -> u32 {
        self.shares.iter().map(|share| share.processes).sum()
    }

    /// Returns true if the sandbox runs in operating system processes of its own.
    pub(super) const fn is_isolated(&self) -> bool {
        matches!(self.isolation, Isolation::Process)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::sandbox::Count;

    /// Four processes on `a` and `b`.
    fn sandbox(more: &Value) -> Sandbox {
        let share = |node: &str, first: u32| {
            json!({ "node": node, "generation": 1, "processes": 2, "state": "started",
                "plan": [{ "child": 0, "first": first, "count": 2 }] })
        };
        let mut text = json!({
            "id": "a-00000001", "name": "try", "owner": "a", "created_at": "2026-01-01T00:00:00.000Z",
            "placement_strategy": "spread", "children": [{ "blueprint": "x", "count": 4 }],
            "shares": [share("a", 0), share("b", 2)],
        });
        text.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        serde_json::from_value(text).unwrap()
    }

    /// `b!` is lost, `c@2` has its second generation.
    fn nodes(text: &str) -> SeenNodes {
        let one = |part: &str| {
            let (name, generation) =
                part.trim_end_matches('!').split_once('@').unwrap_or((part, "1"));
            let seen = SeenNode {
                generation: generation.parse().unwrap(),
                is_lost: part.ends_with('!'),
                takes_more: true,
                ..SeenNode::default()
            };
            (name.trim_end_matches('!').parse().unwrap(), seen)
        };
        text.split_whitespace().map(one).collect()
    }

    fn duty_at(more: &Value, seen: &str) -> String {
        match duty(&sandbox(more), &nodes(seen), Some("2026-01-01T00:10:00.000Z")) {
            Duty::Nothing => String::from("nothing"),
            Duty::Expire => String::from("expire"),
            Duty::Fail(why) => why,
            Duty::Place(shares) => {
                let one = |share: &Share| format!("{}:{}", share.node, share.processes);
                shares.iter().map(one).collect::<Vec<_>>().join(" ")
            }
        }
    }

    #[test]
    fn a_lost_node_has_the_consequence_that_was_asked_for() {
        let with = |loss: &str| json!({ "on_node_loss": loss });
        for whole in ["a b", "a b c"] {
            for loss in ["hold", "reschedule", "fail"] {
                assert_eq!(duty_at(&with(loss), whole), "nothing", "{loss}");
            }
        }
        assert_eq!(duty_at(&with("hold"), "a b! c"), "nothing");
        assert_eq!(duty_at(&with("reschedule"), "a b! c"), "a:2 c:2");
        assert_eq!(duty_at(&with("reschedule"), "a c"), "a:2 c:2", "forgotten");
        assert_eq!(duty_at(&with("reschedule"), "a b@2"), "nothing", "it starts its share again");
        let failed = "node `b` was lost, with 2 of the sandbox's actors";
        assert_eq!(duty_at(&with("fail"), "a b! c"), failed);
        assert_eq!(duty_at(&with("fail"), "a b@2 c"), failed);
        let over = json!({ "on_node_loss": "fail", "state": "failed" });
        assert_eq!(duty_at(&over, "a b! c"), "nothing");
    }

    #[test]
    fn processes_move_only_to_allowed_nodes_and_return_when_there_is_one() {
        let named = |nodes: &[&str]| json!({ "on_node_loss": "reschedule", "nodes": nodes });
        assert_eq!(duty_at(&named(&["a", "b"]), "a b! c"), "a:4");
        let mut only_b = named(&["b"]);
        only_b["shares"] = json!([{ "node": "b", "generation": 1, "processes": 4, "state": "started",
            "plan": [{ "child": 0, "first": 0, "count": 4 }] }]);
        assert_eq!(duty_at(&only_b, "a b! c"), "", "nowhere to go");
        let lacking = json!({ "on_node_loss": "reschedule", "shares": [] });
        assert_eq!(duty_at(&lacking, "a b"), "a:2 b:2");
        assert_eq!(duty_at(&json!({ "shares": [] }), "a b"), "a:2 b:2", "also with `hold`");
        let waiting = json!({ "shares": [], "node_labels": { "disk": "fast" } });
        assert_eq!(duty_at(&waiting, "a b"), "nothing", "no node has the label yet");
    }

    #[test]
    fn lost_nodes_get_no_further_processes() {
        let mut larger = sandbox(&json!({}));
        larger.children[0].count = Count::new(7).unwrap();
        let shares = placed(&larger, &nodes("a b! c"));
        let counts: Vec<_> =
            shares.iter().map(|share| (share.node.as_str(), share.processes)).collect();
        assert_eq!(counts, [("a", 2), ("b", 2), ("c", 3)]);
    }

    #[test]
    fn a_sandbox_ends_when_its_time_is_over() {
        let until =
            |minute: u32| json!({ "expires_at": format!("2026-01-01T00:{minute:02}:00.000Z") });
        assert_eq!(duty_at(&until(11), "a b"), "nothing");
        assert_eq!(duty_at(&until(10), "a b"), "expire");
    }

    #[test]
    fn the_record_of_an_earlier_release_is_an_even_spread() {
        let earlier = sandbox(&json!({ "shares": [
            { "node": "a", "generation": 1, "processes": 2, "state": "started" },
            { "node": "b", "generation": 1, "processes": 2, "state": "started" },
        ]}));
        assert_eq!(plan_of(&earlier), plan_of(&sandbox(&json!({}))));
    }
}
