//! The refresh loop of a node. It renews the quorum verdict, measures the node, exchanges facts
//! with the other nodes, and looks for peers.

#[cfg(test)]
#[path = "refresh_tests.rs"]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    net::SocketAddr,
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
    time::Duration,
};

use arsenal_core::{context::NodeParts, lean::CollectInserting as _, membership::NodeStatus};
use arsenal_membership::{Change, Gossip};
use arsenal_network::{PeerId, WantedPeer, ticks::TICK, uptime::machine_time};
use arsenal_node::component::{Component, ComponentError};
use async_trait::async_trait;
use tokio::{
    task::yield_now,
    time::{Instant, timeout},
};

use super::ClusterNode;
use crate::resources::Sampler;

/// The interval at which the view is updated with the measurements of the endpoint.
pub(crate) const VIEW_EVERY: Duration = TICK;

/// The maximum time for which a refresh waits while chosen voters are written to disk. A verdict
/// stays valid for longer, and gossip is delayed by no more than this.
const KEEPING_MAX: Duration = Duration::from_millis(200);

/// Number of view updates per measurement of the node itself.
const VIEWS_PER_SAMPLE: u64 = 4;

/// The maximum number of addresses per refresh that the node introduces itself to.
const INTRODUCTIONS_MAX: usize = 8;

/// The time for gossip to find out which node is at an address. After that, the address is dialled
/// without this knowledge.
const DIAL_UNKNOWN_AFTER: Duration = Duration::from_secs(3);

/// The refresh loop. Without it, a node neither renews its verdict nor shows that it is alive.
#[derive(Debug, Default)]
pub(crate) struct Refresh {
    starts: AtomicU32,
    /// Number of gossip restarts that were published as events.
    gossip_restarts: AtomicU32,
}

#[async_trait]
impl Component for Refresh {
    fn name(&self) -> &'static str {
        "refresh"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["discovery", "gossip"]
    }

    async fn start(&self, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        let times = self.starts.fetch_add(1, Ordering::Relaxed);
        if times > 0 {
            let runtime = ClusterNode::with(parts);
            runtime.events.push(Change::BeatRestarted { times }, runtime.clock.now());
        }
        Ok(())
    }

    async fn run(self: Arc<Self>, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        let runtime = Arc::clone(ClusterNode::with(parts));
        // A simulated node has no machine to measure.
        let sampler = (!runtime.processes.is_shared()).then(Sampler::new);
        RefreshLoop { runtime, sampler }.run(&self.gossip_restarts).await;
        Ok(())
    }

    fn is_urgent(&self) -> bool {
        true
    }
}

/// One run of the loop.
struct RefreshLoop {
    runtime: Arc<ClusterNode>,
    sampler: Option<Sampler>,
}

impl RefreshLoop {
    async fn run(mut self, gossip_restarts: &AtomicU32) {
        let mut wanted = None;
        for beat in 0_u64..=u64::MAX {
            self.runtime.beat_faults();
            self.runtime.activity.beat(&self.runtime.processes, Instant::now());
            self.runtime.judge();
            let seeds = self.runtime.discovery.0.addresses(Instant::now());
            if beat % VIEWS_PER_SAMPLE == 0 {
                self.runtime.measure(self.sampler.as_mut());
            }
            self.introduce(&seeds, beat);
            self.runtime.exchange().await;
            self.runtime.notice_restarts(gossip_restarts);
            let wants = self.wanted(&seeds);
            if wanted.as_ref() != Some(&wants) {
                self.runtime.network.want(wants.clone());
                wanted = Some(wants);
            }
            self.runtime.ticks().wait(VIEW_EVERY).await;
            // The endpoint counts its pings at the same tick. If it goes first, the view shows a silent peer at once.
            yield_now().await;
        }
    }

    /// Introduces this node to seeds and members that gossip does not reach. They may not know this
    /// node yet, or they may be back after a failure, and gossip itself rarely tries dead nodes.
    /// Each refresh takes the next few addresses.
    fn introduce(&self, seeds: &BTreeMap<SocketAddr, Instant>, beat: u64) {
        let Some(gossip) = self.runtime.gossip() else { return };
        let silent: Vec<SocketAddr> = self.silent_addresses(seeds).into_iter().collect();
        let turn = usize::try_from(beat).unwrap_or_default().wrapping_mul(INTRODUCTIONS_MAX);
        let first = turn.checked_rem(silent.len()).unwrap_or_default();
        let in_turn = silent.iter().cycle().skip(first);
        for address in in_turn.take(silent.len().min(INTRODUCTIONS_MAX)) {
            gossip.introduce(*address);
        }
    }

    /// Returns the addresses of the seeds and members that gossip does not count as alive.
    fn silent_addresses(&self, seeds: &BTreeMap<SocketAddr, Instant>) -> BTreeSet<SocketAddr> {
        let heard = self.heard_addresses();
        let members = self.runtime.members();
        let silent = members.others().values().filter(|state| state.status != NodeStatus::Left);
        let silent = silent.filter_map(|state| state.address);
        silent
            .chain(seeds.keys().copied())
            .filter(|address| !heard.contains(address))
            .collect_inserting()
    }

    fn heard_addresses(&self) -> BTreeSet<SocketAddr> {
        let members = self.runtime.members();
        let heard = members.others().values().filter(|state| state.is_heard());
        heard
            .filter_map(|state| state.address)
            .chain([self.runtime.me().address])
            .collect_inserting()
    }

    /// Returns the peers to dial: members that gossip counts as alive, that have a path, or that
    /// gossip has not seen yet. A seed at which no node is known is included after
    /// [`DIAL_UNKNOWN_AFTER`]. Dead members are not dialled until gossip counts them as alive
    /// again.
    fn wanted(&self, seeds: &BTreeMap<SocketAddr, Instant>) -> Vec<WantedPeer> {
        let members = self.runtime.members();
        let mut wanted = Vec::new();
        for (name, state) in members.others() {
            let Some(address) = state.address else { continue };
            if state.is_over() {
                continue;
            }
            if state.is_heard() || state.path.is_some() {
                let id = PeerId { name: name.clone(), generation: state.generation };
                wanted.push(WantedPeer { address, id: Some(id) });
            } else if state.sighting.is_none() {
                wanted.push(WantedPeer { address, id: None });
            }
        }
        drop(members);
        let known: BTreeSet<SocketAddr> =
            wanted.iter().map(|peer| peer.address).collect_inserting();
        let is_due = |since: &Instant| since.elapsed() >= DIAL_UNKNOWN_AFTER;
        let unknown = seeds.iter().filter(|(seed, since)| is_due(since) && !known.contains(seed));
        wanted.extend(unknown.map(|(address, _)| WantedPeer { address: *address, id: None }));
        wanted.retain(|peer| peer.address != self.runtime.me().address);
        wanted
    }
}

impl ClusterNode {
    fn judge(&self) {
        let Some(endpoint) = self.endpoint() else { return };
        let peers = endpoint.peers();
        self.change(|members, now| members.beat(&peers, now));
    }

    fn measure(self: &Arc<Self>, sampler: Option<&mut Sampler>) {
        if let Some(time) = sampler.as_ref().and_then(|_| machine_time()) {
            self.clock.compare(time);
        }
        self.measurements.set_resources(sampler.map_or_default(Sampler::sample));
        self.count();
    }

    /// Publishes the facts of this node, and receives those of the other nodes. Chosen voters are
    /// written to disk first, so that a node does not forget a list that it has published. If this
    /// fails, or takes longer than [`KEEPING_MAX`], the list is published nevertheless, and the
    /// next exchange tries to write it again. A failure is logged as an error.
    pub(crate) async fn exchange(&self) {
        let Some(gossip) = self.gossip() else { return };
        self.keep_voters(KEEPING_MAX).await;
        let heard = gossip.exchange(self.facts_told().to_entries()).await;
        self.change(|members, now| members.heard(heard, now));
    }

    /// Writes the voters that were chosen last, and waits for at most this time.
    pub(crate) async fn keep_voters(&self, patience: Duration) {
        if timeout(patience, self.voter_store.keep()).await.is_err() {
            tracing::warn!("slow disk: the chosen voters are not saved yet");
        }
    }

    fn notice_restarts(&self, seen: &AtomicU32) {
        let times = self.gossip().map_or(0, Gossip::restarts);
        if seen.swap(times, Ordering::Relaxed) != times {
            let change = Change::GossipRestarted { times };
            self.events.push(change, self.clock.now());
        }
    }
}
