//! Creates the state that the parts of a node share.

use std::{
    mem::take,
    sync::{Arc, Mutex, OnceLock, RwLock, Weak},
    time::SystemTime,
};

use arsenal_actors::{
    blueprint_catalogue::BlueprintCatalogue,
    process::ProcessTable,
    trace::{SessionNode, Sessions},
};
use arsenal_core::{clock::WallClock, lean::CollectInserting as _, membership::Mode};
use arsenal_membership::{
    EventLog, Members, NodeCard, VALUE_BYTES_MAX, VoterConfig, discovery::Discoveries,
};
use arsenal_network::{
    FaultyNetwork, Network, Peer,
    uptime::{Reading, Uptime},
};
use arsenal_node::{Node, NodeBasics};
use tokio::{sync::watch, time::Instant};

use super::Config;
use crate::{
    activity::Activity,
    node::{
        ClusterNode, Departure, Leased, Measurements,
        handle::Forwarding,
        parts::{AgreedSettings, DirectoryPart, DiscoveryPart},
        restarts::Restarts,
    },
};

impl Config {
    /// Creates the node, and takes from the configuration what the node owns from now on. `this` will refer to the node.
    pub(super) fn node(
        &mut self,
        network: Arc<dyn Network>,
        blueprints: BlueprintCatalogue,
        now: SystemTime,
        this: &Weak<ClusterNode>,
    ) -> ClusterNode {
        let is_simulated = self.is_simulated();
        let faulty = (self.allows_faults || is_simulated)
            .then(|| Arc::new(FaultyNetwork::new(Arc::clone(&network))));
        let network = faulty.as_ref().map_or(network, |faulty| Arc::clone(faulty) as _);
        let usual_uptime = if is_simulated { Uptime::of_runtime } else { Uptime::of_machine };
        let uptime = self.uptime.take().map_or_else(usual_uptime, Uptime::with_own_ticks);
        let me = network.me().clone();
        // The program of a sandbox belongs to the cluster of its host, whichever name it has built in.
        let cluster_name = self.cluster_name.take().filter(|_| self.sandbox.is_none());
        network.set_cluster_name(cluster_name.clone());
        let read_at = Reading::of(&uptime);
        let started_at = read_at.instant();
        let clock =
            if is_simulated { (self.simulated_clock)(now) } else { WallClock::of_machine(now) };
        let members = self.first_members(&me, started_at);
        let store = take(&mut self.voter_store);
        self.strategies.append(&mut self.former);
        let discoveries = Discoveries::new(&me, &self.join, take(&mut self.strategies), started_at);
        let name = me.id.name.clone();
        let generation = me.id.generation;
        let processes = ProcessTable::new(name.clone(), generation, is_simulated, clock);
        processes.set_network(network.actors());
        let base = Arc::new(Node::new(NodeBasics {
            name: name.clone(),
            clock,
            mode: self.mode,
            blocking: processes.blocking().clone(),
            cluster: Weak::clone(this) as _,
            settings: Arc::new(AgreedSettings(Weak::clone(this))),
        }));
        ClusterNode {
            discovery: Arc::new(DiscoveryPart(Arc::new(discoveries))),
            gossip: Arc::default(),
            directory: Arc::new(DirectoryPart::new(&me.id, self.storage.clone(), &uptime)),
            forwarding: Arc::new(Forwarding::new()),
            traces: Sessions::new(SessionNode { node: name.clone(), generation, clock }),
            processes: Arc::new(processes),
            actor_quota: Arc::new(self.actor_quota(is_simulated)),
            events: Arc::new(EventLog::new(name, generation)),
            activity: Arc::new(Activity::new(Arc::clone(&base), generation)),
            base,
            voter_store: if is_simulated { store.on_virtual_time() } else { store },
            card: with_blueprints(self.card(&me, clock.at(started_at)), &blueprints),
            view: RwLock::new(Leased {
                view: Arc::new(members.view(|instant| clock.at(instant))),
                expires_at: members.holds_until(),
                read_at,
            }),
            members: Mutex::new(members),
            members_changed: watch::Sender::new(()),
            measurements: Measurements::default(),
            departure: Departure::default(),
            restarts: Restarts::of_start(self.data_folder.as_deref(), clock.millis()),
            root: OnceLock::new(),
            endpoint: OnceLock::new(),
            tools: OnceLock::new(),
            parts: OnceLock::new(),
            facade: OnceLock::new(),
            me,
            cluster_name,
            clock,
            uptime,
            started: Instant::now(),
            network,
            faulty,
            blueprints,
        }
    }

    /// Returns the facts of this node that do not change, which are published once.
    fn card(&self, me: &Peer, started_at: String) -> NodeCard {
        NodeCard {
            http_address: self.http_address,
            cluster_address: me.address,
            version: env!("CARGO_PKG_VERSION").to_owned(),
            program: self.registry.program().map(|(name, version)| format!("{name} {version}")),
            os_process: (!self.is_simulated()).then(std::process::id),
            started_at,
            is_observer: self.is_observer,
            zone: self.zone.clone(),
            labels: self.labels.clone(),
            adds_epoch_offsets: true,
            follows_sandboxes: self.sandbox.is_none(),
            sandbox: self.sandbox.clone(),
            blueprints: None,
        }
    }

    /// Creates the members as they are known before this node has met any other node.
    fn first_members(&self, me: &Peer, now: Instant) -> Members {
        let config = VoterConfig {
            me: me.id.name.clone(),
            voters: self.voters.clone(),
            has_join: !self.join.is_empty() || !self.strategies.is_empty() || self.is_observer,
        };
        let chosen = self.voter_store.remembered().cloned().unwrap_or_default();
        Members::remembering(chosen, config, me.id.generation, now)
    }

    pub(super) fn is_simulated(&self) -> bool {
        self.mode == Mode::Simulated
    }
}

/// Adds the blueprints of a node to its card, unless gossip could then not carry the card.
fn with_blueprints(card: NodeCard, blueprints: &BlueprintCatalogue) -> NodeCard {
    let names = blueprints.iter().map(|spec| spec.name.to_owned()).collect_inserting();
    let longer = NodeCard { blueprints: Some(Arc::new(names)), ..card.clone() };
    let fits = serde_json::to_vec(&longer).is_ok_and(|json| json.len() <= VALUE_BYTES_MAX);
    if fits { longer } else { card }
}
