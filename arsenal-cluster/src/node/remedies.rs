//! Adds remedies to a member of a cluster. The tool knows no cluster, so it learns of nodes, voters and children from here.

use std::{collections::BTreeMap, sync::Arc};

use arsenal_core::{
    context::NodeContext,
    duration::milliseconds,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
    partition::refusal,
};
use arsenal_membership::NodeCard;
use arsenal_remedies::{NodeState, RULE, RemedyCall, Site, check_record};
use arsenal_runtime::{
    faults::faulty,
    node::ClusterNode,
    start::ClusterAssembly,
    voters::{Mistakes, RecordKind, plan_replacement},
};
#[cfg(feature = "supervisor")]
use arsenal_supervisor::Supervisor;
use async_trait::async_trait;
use serde_json::{Map, Value};

/// Installs remedies, and lets the voters check the rules that a restore brings.
pub(super) fn install(assembly: &mut ClusterAssembly) {
    let site = ClusterSite { node: Arc::clone(&assembly.node) };
    arsenal_remedies::install(&mut assembly.base, site);
    assembly.record_kinds.push(Arc::new(RuleRecords));
}

/// The [`Site`] of a member of a cluster.
struct ClusterSite {
    node: Arc<ClusterNode>,
}

#[async_trait]
impl Site for ClusterSite {
    fn leads(&self) -> bool {
        self.node.directory().agreement().leads()
    }

    fn obstacle(&self) -> Option<String> {
        let refusal = refusal(&self.node.view().quorum).or_else(|| self.node.leaving())?;
        Some(refusal.detail().to_owned())
    }

    fn nodes(&self) -> BTreeMap<NodeName, NodeState> {
        let voters = self.node.electorate().voters;
        let cuts = faulty(&self.node).map_or_default(|network| network.links());
        let state_of = |name: &NodeName, generation, age, card: Option<&NodeCard>| NodeState {
            generation,
            age_ms: milliseconds(age),
            version: card.map(version_of),
            labels: card.map_or_default(NodeCard::placement_labels),
            is_voter: voters.contains(name),
            is_cut: cuts.iter().any(|cut| cut.peer.id.name == *name),
            ..NodeState::STEADY
        };

        let mut nodes = BTreeMap::new();
        let me = &self.node.me().id;
        let own_state = state_of(&me.name, me.generation, self.node.age(), Some(self.node.card()));
        nodes.insert(me.name.clone(), own_state);
        for (name, member) in self.node.members().others() {
            let facts = member.facts.as_ref().map(|(facts, _)| facts);
            let card = facts.map(|facts| &facts.node);
            let mut state = state_of(name, member.generation, member.met_at.elapsed(), card);
            // A node that is on its way out counts as gone, so that no remedy works against its departure.
            if member.status == NodeStatus::Up && facts.is_some_and(|facts| facts.is_leaving) {
                state.status = NodeStatus::Left;
                state.status_ms = 0;
            } else {
                state.status = member.status;
                state.status_ms = milliseconds(member.since.elapsed());
            }
            nodes.insert(name.clone(), state);
        }
        nodes
    }

    #[cfg(feature = "supervisor")]
    fn child_of(&self, context: &NodeContext, local: u64) -> Option<String> {
        let supervisor = Supervisor::of(context).ok()?;
        supervisor.child_of_process(local).map(|child| child.to_string())
    }

    async fn objection(&self, context: &NodeContext, call: &RemedyCall) -> Option<String> {
        match call.operation.as_str() {
            "voter.replace" => {
                let voter = node_argument(call, "node")?;
                let spare = node_argument(call, "spare");
                let refusal = plan_replacement(context, &voter, spare.as_ref()).await.err()?;
                Some(refusal.detail().to_owned())
            }
            #[cfg(feature = "supervisor")]
            "supervisor.drain" => {
                let supervisor = Supervisor::of(context).ok()?;
                objection_to_drain(supervisor, &node_argument(call, "node")?)
            }
            #[cfg(feature = "supervisor")]
            "supervisor.resume" => objection_to_resume(Supervisor::of(context).ok()?),
            _ => None,
        }
    }
}

/// Returns the versions of the program and of Arsenal that a node runs. Different texts mean an upgrade in progress.
fn version_of(card: &NodeCard) -> String {
    let program = card.program.as_deref().unwrap_or("a program");
    format!("{program} (Arsenal {})", card.version)
}

/// Returns the argument of a call that names a node, if the call has that argument.
fn node_argument(call: &RemedyCall, parameter: &str) -> Option<NodeName> {
    call.arguments.get(parameter)?.as_str()?.parse().ok()
}

/// Returns the reason why draining a node cannot help, if there is one.
#[cfg(feature = "supervisor")]
fn objection_to_drain(supervisor: &Supervisor, node: &NodeName) -> Option<String> {
    // Undoing the remedy would end a drain that somebody else has begun.
    if supervisor.redistribution().drained.contains(node) {
        return Some(format!("node {node} is drained already"));
    }
    let mut moves = supervisor.planned_moves(std::slice::from_ref(node));
    moves.retain(|planned| planned.from.as_ref() == Some(node));
    if moves.is_empty() {
        return Some(format!("node {node} runs no children"));
    }
    let stranded = moves.iter().find(|planned| planned.to.is_none())?;
    Some(format!("no other node can take the child {}", stranded.name))
}

/// Returns the reason why resuming the moves of children cannot help, if there is one.
#[cfg(feature = "supervisor")]
fn objection_to_resume(supervisor: &Supervisor) -> Option<String> {
    if supervisor.redistribution().is_paused {
        return None;
    }
    Some(String::from("moves are not paused; `supervisor.inspect_child` shows why they fail"))
}

/// The rules of remedies, as a kind of record that the voters keep.
struct RuleRecords;

impl RecordKind for RuleRecords {
    fn kind(&self) -> &'static str {
        RULE
    }

    fn check_readable(&self, name: &str, value: &str) -> Result<(), String> {
        check_record(name, value)
    }

    fn check(
        &self,
        name: &str,
        value: &str,
        _object: &Map<String, Value>,
        mistakes: &mut Mistakes,
    ) {
        if let Err(reason) = check_record(name, value) {
            mistakes.add("/value", reason);
        }
    }
}
