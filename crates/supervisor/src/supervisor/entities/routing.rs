//! Finds the node on which an entity runs or belongs.

use std::{collections::BTreeMap, sync::Arc};

use arsenal_core::{
    lean::{CollectInserting as _, from_json},
    membership::NodeStatus,
    name::NodeName,
    process::ProcessName,
};
use arsenal_directory::names::Holder;
use arsenal_node::acting::Precedence;
use arsenal_runtime::node::{
    entities_scope,
    handle::{EntityRefusal, EntityRoute},
    hosts_scope,
};

use super::{
    EntityHost,
    kind::{Admitted, Kind},
};
use crate::supervisor::Candidate;

impl EntityHost {
    /// Returns the way of a message to an entity, and starts the entity if it belongs here.
    pub(in crate::supervisor) fn route(
        self: &Arc<Self>,
        name: &ProcessName,
    ) -> Result<EntityRoute, EntityRefusal> {
        let kind = self.kind_of(name);
        let resident = kind.and_then(|kind| kind.resident(name));
        if let Some(cell) = resident.as_ref().and_then(|resident| resident.let_in()) {
            return Ok(EntityRoute::Here(cell));
        }
        if let Some(node) = self.other_holder(name) {
            return Ok(EntityRoute::Elsewhere(node));
        }
        if let Some(resident) = resident {
            return Ok(EntityRoute::Changing(resident.settled()));
        }
        match (self.preferred_host(name), kind) {
            (Some(node), Some(kind)) if node == self.node.me().id.name => {
                self.start_here(kind, name)
            }
            (Some(node), _) => Ok(EntityRoute::Elsewhere(node)),
            (None, Some(_)) => Err(unavailable(
                "no node accepts such entities at the moment: each node is starting, drained or \
                 leaving, lacks their labels, or does not declare them",
            )),
            (None, None) => Err(EntityRefusal::Undeclared),
        }
    }

    fn start_here(
        self: &Arc<Self>,
        kind: &Arc<Kind>,
        name: &ProcessName,
    ) -> Result<EntityRoute, EntityRefusal> {
        let resident = match kind.admit(&self.node, name)? {
            Admitted::Known(resident) => resident,
            Admitted::New(resident) => {
                self.spawn(self.keeper(kind, Arc::clone(&resident)).live(None));
                resident
            }
        };
        Ok(EntityRoute::Changing(resident.settled()))
    }

    /// Returns another live node that has the name of an entity.
    fn other_holder(&self, name: &ProcessName) -> Option<NodeName> {
        let names = self.node.directory().names();
        let node = match names.first(entities_scope(), name) {
            Some((process, _)) => process.node,
            None => self.live(names.holders(entities_scope(), name.as_str())).pop()?.node,
        };
        (node != self.node.me().id.name).then_some(node)
    }

    /// Returns the host that the placement of an entity prefers.
    pub(super) fn preferred_host(&self, name: &ProcessName) -> Option<NodeName> {
        let (blueprint, _id) = name.as_str().split_once('/')?;
        let hosts = self.live(self.node.directory().names().holders(hosts_scope(), blueprint));
        // All nodes take the rule of the same host, also while their programs name different ones.
        let Some(rule) = &hosts.iter().min_by_key(|host| &host.node)?.value else {
            return Precedence::Spread(name.as_str())
                .first(hosts.iter().map(|host| &host.node))
                .cloned();
        };
        let rule: String = from_json(rule).ok()?;
        let candidates: Vec<_> = hosts
            .iter()
            .map(|host| Candidate { labels: self.labels_of(&host.node), children: 0 })
            .collect();
        let by_node = hosts.iter().map(|host| &host.node).zip(&candidates).collect_inserting();
        self.strategies.choose_by(&rule, name, &by_node)
    }

    /// Leaves out the nodes that are lost. A node that only others reach stays, or both ends of a cut link would start the
    /// same entities.
    fn live(&self, mut holders: Vec<Holder>) -> Vec<Holder> {
        let is_alive = |node: &NodeName| {
            let members = self.node.members();
            members
                .others()
                .get(node)
                .is_some_and(|state| !matches!(state.status, NodeStatus::Down | NodeStatus::Left))
        };
        holders.retain(|holder| holder.answers || is_alive(&holder.node));
        holders
    }

    fn labels_of(&self, node: &NodeName) -> BTreeMap<String, String> {
        if *node == self.node.me().id.name {
            return self.node.card().placement_labels();
        }
        let members = self.node.members();
        let facts = members.others().get(node).and_then(|state| state.facts.as_ref());
        facts.map_or_default(|(facts, _)| facts.node.placement_labels())
    }
}

/// Returns a refusal after which the sender tries again.
pub(super) fn unavailable(why: &str) -> EntityRefusal {
    EntityRefusal::Unavailable(why.to_owned())
}
