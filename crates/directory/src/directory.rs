//! The directory of one node.

use std::{
    collections::BTreeMap,
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
};

use arsenal_core::lean::{ThreadSafe, from_json};
use arsenal_network::{PeerId, uptime::Uptime};
use bytes::Bytes;
use futures_util::{FutureExt as _, future::join};
use serde::{Deserialize, Serialize};
use tokio::task::{AbortHandle, JoinSet};

use crate::{
    Host,
    agreement::{Agreement, Reply, Request, Storage, VoterCard},
    names::{Digest, Names},
    sharing::share_with,
    wire,
};

/// The facts about the directory of a node, which the node publishes through gossip.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Told {
    /// Identifies the names of the node.
    pub names: Digest,
    /// The store of the node; absent if it does not vote.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub voter: Option<VoterCard>,
    /// True once the node is about to leave, and takes no more children.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_leaving: bool,
}

impl Told {
    /// Parses the text that another node has published; `None` if it cannot be read.
    pub fn read(text: &str) -> Option<Self> {
        from_json(text).ok()
    }

    /// Returns the facts as the text that is published.
    pub fn to_text(&self) -> String {
        serde_json::to_string(self).expect("it has only text keys")
    }
}

/// Further facts that gossip carries in the same text as [`Told`]. Nodes of an earlier release
/// publish none.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[doc(hidden)]
pub struct ToldOfLog {
    /// The version of the newest voter list that the log of the node was made for; zero if it knows no log.
    pub list_of_log: u64,
}

impl ToldOfLog {
    /// Parses the text that another node has published; `None` if it lacks these facts.
    pub fn read(text: &str) -> Option<Self> {
        from_json(text).ok()
    }
}

/// The directory of one node.
#[derive(Debug, ThreadSafe)]
pub struct Directory {
    names: Arc<Names>,
    agreement: Agreement,
    is_leaving: AtomicBool,
}

impl Directory {
    /// Creates the directory of a node that has just started.
    pub fn new(me: PeerId, storage: Storage, uptime: Uptime) -> Self {
        let names = Arc::new(Names::new(me.clone()));
        let agreement = Agreement::new(me, storage, uptime);
        Self { names, agreement, is_leaving: AtomicBool::new(false) }
    }

    /// Returns the names of processes.
    pub fn names(&self) -> &Arc<Names> {
        &self.names
    }

    /// Returns what the voters have agreed on.
    pub const fn agreement(&self) -> &Agreement {
        &self.agreement
    }

    /// Returns the facts that this node publishes.
    pub fn told(&self) -> Told {
        let is_leaving = self.is_leaving();
        Told { names: self.names.digest(), voter: self.agreement.card(), is_leaving }
    }

    /// Returns all facts that this node publishes, as text.
    #[doc(hidden)]
    pub fn told_text(&self) -> String {
        #[derive(Serialize)]
        struct Both {
            #[serde(flatten)]
            told: Told,
            #[serde(flatten)]
            of_log: ToldOfLog,
        }
        let of_log = ToldOfLog { list_of_log: self.agreement.list_of_log() };
        serde_json::to_string(&Both { told: self.told(), of_log }).expect("it has only text keys")
    }

    /// Publishes from now on that this node is about to leave.
    pub fn begin_to_leave(&self) {
        self.is_leaving.store(true, Ordering::Relaxed);
    }

    /// Returns true if this node is about to leave.
    pub fn is_leaving(&self) -> bool {
        self.is_leaving.load(Ordering::Relaxed)
    }

    /// Answers a request of a peer; `None` if this release does not know it.
    pub async fn answer(&self, host: &dyn Host, from: &PeerId, request: Bytes) -> Option<Bytes> {
        let reply = match wire::decode(&request)? {
            // Its names were forgotten, and its children may run elsewhere. Without an answer, it sends no more.
            Request::Names(_) if host.has_left(from) => return None,
            Request::Names(update) => {
                let (reply, lost) = self.names.receive(from, update);
                for name in &lost {
                    host.lost_name(name);
                }
                Reply::Names(reply)
            }
            Request::Voter { era, store, message } => {
                Reply::Voter(self.agreement.answer_voter(host, from, (era, store), &message).await)
            }
            Request::Leader(request) => {
                Reply::Leader(match self.agreement.returned_record(host, from, &request) {
                    Some(record) => self.agreement.hold_returned(from, record).await,
                    None => self.agreement.answer_leader(from, request).await,
                })
            }
            Request::Follow { after, log } => {
                Reply::Followed(self.agreement.followed(after, log).await)
            }
            Request::Copy { revision, offset } => {
                Reply::Copied(self.agreement.copied(from, revision, offset))
            }
            Request::Repair { is_confirmed } => {
                Reply::Repaired(self.agreement.repair_as_leader(host, is_confirmed).await)
            }
            Request::Survey => Reply::Surveyed(self.agreement.survey()),
            Request::LastCopy { log, copy, offset } => {
                Reply::Copied(self.agreement.part_of_last_copy(log, copy, offset).await)
            }
        };
        Some(wire::encode(&reply))
    }

    /// Does the work of the directory until the node ends.
    pub async fn run(&self, host: &Arc<dyn Host>) {
        join(self.share_names(host), self.agreement.run(host)).await;
    }

    /// Keeps the other nodes up to date.
    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    async fn share_names(&self, host: &Arc<dyn Host>) {
        let mut changes = host.changes();
        let mut sharing = JoinSet::new();
        let mut informed: BTreeMap<PeerId, AbortHandle> = BTreeMap::new();
        loop {
            let peers = host.peers();
            informed.retain(|peer, task| {
                let answers = peers.contains(peer);
                if !answers {
                    task.abort();
                }
                answers
            });
            for peer in peers {
                informed.entry(peer).or_insert_with_key(|peer| {
                    let names = Arc::clone(&self.names);
                    let host = Arc::clone(host);
                    sharing.spawn(share_with(names, host, peer.clone()).boxed())
                });
            }
            while sharing.try_join_next().is_some() {}
            if changes.changed().await.is_err() {
                // The node is ending.
                std::future::pending::<()>().await;
            }
        }
    }
}
