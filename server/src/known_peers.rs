//! Finds other nodes at their last known addresses after a restart, because they may have moved
//! since `--join` was set.

use std::{
    path::PathBuf,
    pin::pin,
    sync::{Arc, Mutex, MutexGuard, Weak},
    time::Duration,
};

use arsenal_cluster::{
    discovery::{Answer, DiscoveryKind, LookError, Strategy},
    network::Peer,
    node::NodeRuntime,
};
use arsenal_core::{locks::IgnorePoison as _, membership::Cluster as _};
use futures_util::future::{BoxFuture, ready, select};
use tokio::{
    task::spawn_blocking,
    time::{MissedTickBehavior, interval},
};

use crate::data_dir::{Peers, keep_peers};

/// Interval at which a write that has failed is repeated. New and changed addresses come with an event.
const LOOK_EVERY: Duration = Duration::from_secs(10);

/// Interval at which the strategy reports its addresses, short enough that they do not expire
/// before a node is found.
const TELL_EVERY: Duration = Duration::from_mins(1);

/// The known addresses of other nodes, as in the file. Clones share them.
#[derive(Clone)]
pub(crate) struct KnownPeers {
    file: PathBuf,
    kept: Arc<Mutex<Peers>>,
}

impl Strategy for KnownPeers {
    fn kind(&self) -> DiscoveryKind {
        DiscoveryKind::File
    }

    fn watches(&self) -> String {
        self.file.display().to_string()
    }

    fn every(&self) -> Duration {
        TELL_EVERY
    }

    fn look<'a>(&'a mut self, _: &'a Peer) -> BoxFuture<'a, Result<Answer, LookError>> {
        let addresses = self.kept().values().copied().collect::<Vec<_>>();
        Box::pin(ready(Ok(Answer::whole(addresses))))
    }
}

impl KnownPeers {
    pub(crate) fn new(file: PathBuf, kept: Peers) -> Self {
        Self { file, kept: Arc::new(Mutex::new(kept)) }
    }

    pub(crate) fn are_none(&self) -> bool {
        self.kept().is_empty()
    }

    /// Saves the addresses of other nodes while the node runs.
    pub(crate) async fn remember(self, node: Weak<NodeRuntime>) {
        let mut looks = interval(LOOK_EVERY);
        looks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut has_failed = false;
        let Some(mut changes) = node.upgrade().map(|node| node.member_changes()) else { return };
        loop {
            // At once, because this node may be stopped right after another one has moved.
            select(pin!(looks.tick()), pin!(changes.changed())).await;
            let Some(node) = node.upgrade() else { return };
            let mut met = node.peers();
            let view = node.view();
            drop(node);
            // Those that other nodes start for a sandbox do not come back.
            met.retain(|name, _| name.sandbox_host().is_none());
            let now = worth_keeping(&self.kept(), met, |name| view.member(name).is_some());
            if now == *self.kept() {
                continue;
            }
            let file = self.file.clone();
            let peers = now.clone();
            match spawn_blocking(move || keep_peers(&file, &peers)).await {
                Ok(Ok(())) => (*self.kept(), has_failed) = (now, false),
                Ok(Err(error)) if !has_failed => {
                    has_failed = true;
                    let text =
                        "cannot save known peers; moved nodes may not be found after a restart";
                    tracing::warn!(%error, "{text}");
                }
                Ok(Err(_)) | Err(_) => {}
            }
        }
    }

    fn kept(&self) -> MutexGuard<'_, Peers> {
        self.kept.lock().ignore_poison()
    }
}

/// Returns the nodes that are connected now, and the nodes that are still members. A node without
/// connections keeps all addresses, because it may be the last node that is stopped.
fn worth_keeping(kept: &Peers, met: Peers, is_member: impl Fn(&str) -> bool) -> Peers {
    let is_alone = met.is_empty();
    let mut peers = kept.clone();
    peers.retain(|name, _| is_alone || is_member(name.as_str()));
    peers.extend(met);
    peers
}

#[cfg(test)]
mod tests {
    use super::*;

    fn peers(ports: &[(&str, u16)]) -> Peers {
        let peer =
            |(name, port): &(&str, u16)| (name.parse().unwrap(), ([10, 0, 0, 7], *port).into());
        ports.iter().map(peer).collect()
    }

    #[test]
    fn who_moved_or_left_is_not_looked_for_where_it_was() {
        let kept = peers(&[("b", 1), ("c", 1), ("d", 1)]);
        let now = worth_keeping(&kept, peers(&[("b", 2)]), |name| name != "d");
        assert_eq!(now, peers(&[("b", 2), ("c", 1)]));
    }

    #[test]
    fn the_last_node_that_is_stopped_knows_where_the_others_were() {
        let kept = peers(&[("b", 1), ("c", 1)]);
        assert_eq!(worth_keeping(&kept, Peers::new(), |_| false), kept);
    }
}
