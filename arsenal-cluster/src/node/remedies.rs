//! Adds remedies to a node. The tool knows no cluster, so it learns of nodes, voters and children from here.

use std::{collections::BTreeMap, sync::Arc};

use arsenal_core::{
    context::NodeContext,
    duration::milliseconds,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
    partition::refusal,
};
use arsenal_membership::NodeCard;
use arsenal_remedies::{NodeState, RULE, Remedies, RemedyCall, Site, check_record};
use arsenal_runtime::{
    faults::faulty,
    node::ClusterNode,
    start::Assembly,
    voters::{Mistakes, RecordKind, plan_replacement},
};
#[cfg(feature = "supervisor")]
use arsenal_supervisor::Supervisor;
use async_trait::async_trait;
use serde_json::{Map, Value};

pub(super) fn install(assembly: &mut Assembly) {
    let remedies = Remedies::new(Arc::clone(assembly.base()), Member(Arc::clone(&assembly.node)));
    assembly.provide(&remedies);
    assembly.record_kinds.push(Arc::new(Rules));
    assembly.inspectors.push(Arc::clone(&remedies) as _);
    assembly.components.push(remedies);
}

struct Member(Arc<ClusterNode>);

#[async_trait]
impl Site for Member {
    fn leads(&self) -> bool {
        self.0.directory().agreement().leads()
    }

    fn obstacle(&self) -> Option<String> {
        refusal(&self.0.view().quorum)
            .or_else(|| self.0.leaving())
            .map(|error| error.detail().to_owned())
    }

    fn nodes(&self) -> BTreeMap<NodeName, NodeState> {
        let (voters, me) = (self.0.electorate().voters, &self.0.me().id);
        let cuts = faulty(&self.0).map(|network| network.links()).unwrap_or_default();
        let known = |name: &NodeName, generation, age, card: Option<&NodeCard>| NodeState {
            generation,
            age_ms: milliseconds(age),
            version: card.map(|it| {
                format!("{} (Arsenal {})", it.program.as_deref().unwrap_or("a program"), it.version)
            }),
            labels: card.map(NodeCard::placement_labels).unwrap_or_default(),
            is_voter: voters.contains(name),
            is_cut: cuts.iter().any(|cut| cut.peer.id.name == *name),
            ..NodeState::STEADY
        };
        let mut nodes = BTreeMap::from([(
            me.name.clone(),
            known(&me.name, me.generation, self.0.age(), Some(self.0.card())),
        )]);
        for (name, member) in self.0.members().others() {
            let facts = member.facts.as_ref().map(|(facts, _)| facts);
            let is_leaving =
                member.status == NodeStatus::Up && facts.is_some_and(|it| it.is_leaving);
            let (status, status_ms) = if is_leaving {
                (NodeStatus::Left, 0)
            } else {
                (member.status, milliseconds(member.since.elapsed()))
            };
            let state =
                known(name, member.generation, member.met_at.elapsed(), facts.map(|it| &it.node));
            nodes.insert(name.clone(), NodeState { status, status_ms, ..state });
        }
        nodes
    }

    #[cfg(feature = "supervisor")]
    fn child_of(&self, context: &NodeContext, local: u64) -> Option<String> {
        Some(Supervisor::of(context).ok()?.child_of_process(local)?.to_string())
    }

    async fn objection(&self, context: &NodeContext, call: &RemedyCall) -> Option<String> {
        let node = |parameter| call.arguments.get(parameter)?.as_str()?.parse::<NodeName>().ok();
        match call.operation.as_str() {
            "voter.replace" => {
                let plan = plan_replacement(context, &node("node")?, node("spare").as_ref()).await;
                Some(plan.err()?.detail().to_owned())
            }
            #[cfg(feature = "supervisor")]
            "supervisor.drain" => against_drain(Supervisor::of(context).ok()?, &node("node")?),
            #[cfg(feature = "supervisor")]
            "supervisor.resume" if !Supervisor::of(context).ok()?.redistribution().is_paused => {
                Some(String::from(
                    "moves are not paused; `supervisor.inspect_child` shows why they fail",
                ))
            }
            _ => None,
        }
    }
}

#[cfg(feature = "supervisor")]
fn against_drain(supervisor: &Supervisor, node: &NodeName) -> Option<String> {
    // The undo would end a drain that somebody else has begun.
    if supervisor.redistribution().drained.contains(node) {
        return Some(format!("node {node} is drained already"));
    }
    let mut moves = supervisor.planned_moves(std::slice::from_ref(node));
    moves.retain(|it| it.from.as_ref() == Some(node));
    match moves.iter().find(|it| it.to.is_none()) {
        Some(bound) => Some(format!("no other node can take the child {}", bound.name)),
        None => moves.is_empty().then(|| format!("node {node} runs no children")),
    }
}

struct Rules;

impl RecordKind for Rules {
    fn kind(&self) -> &'static str {
        RULE
    }

    fn check_readable(&self, name: &str, value: &str) -> Result<(), String> {
        check_record(name, value)
    }

    fn check(&self, name: &str, value: &str, _object: &Map<String, Value>, found: &mut Mistakes) {
        if let Err(why) = check_record(name, value) {
            found.add("/value", why);
        }
    }
}
