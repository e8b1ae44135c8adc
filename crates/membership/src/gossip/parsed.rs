//! The facts of other nodes, which are parsed again only when their entries have changed.

use std::collections::BTreeMap;

use arsenal_network::PeerId;
use chitchat::{ChitchatId, NodeState, Version};

use crate::facts::NodeFacts;

/// The facts of each node that gossip knows.
#[derive(Default)]
pub(super) struct ParsedFacts(BTreeMap<ChitchatId, Parsed>);

struct Parsed {
    /// The newest version among the entries that were parsed.
    version: Version,
    facts: Option<NodeFacts>,
}

impl ParsedFacts {
    /// Returns the facts that the entries of a node hold; `None` until enough of them have arrived.
    pub(super) fn facts_of(&mut self, peer: &PeerId, state: &NodeState) -> Option<NodeFacts> {
        let version = state.max_version();
        if let Some(parsed) = self.0.get(state.chitchat_id())
            && parsed.version == version
        {
            return parsed.facts.clone();
        }
        let facts = NodeFacts::from_entries(&peer.name, peer.generation, |key| state.get(key));
        self.0.insert(state.chitchat_id().clone(), Parsed { version, facts: facts.clone() });
        facts
    }

    /// Forgets the nodes that gossip no longer knows.
    pub(super) fn retain(&mut self, is_known: impl Fn(&ChitchatId) -> bool) {
        self.0.retain(|id, _| is_known(id));
    }
}
