//! Keeps the nodes that do not vote up to date: they ask a voter for the decisions after their own last
//! one, and the voter answers as soon as there are any.
//!
//! They take no part in a decision, so that a large cluster does not slow it down.

use std::time::Duration;

use arsenal_core::{locks::IgnorePoison as _, name::NodeName};
use arsenal_network::{PeerId, ticks::TICK};
use serde::{Deserialize, Serialize};
use tokio::time::{Instant, sleep, timeout};

use super::{
    Agreement,
    command::Revision,
    log_facts::LogFacts,
    raft::{MESSAGE_BYTES, decode, encode},
    shared::{Decided, Decision},
    state::Agreed,
};
use crate::{
    Host,
    agreement::{Reply, Request},
    wire,
    wire::as_bytes,
};

/// The longest time after which a voter answers, even if there is nothing new.
pub(super) const NEWS_WITHIN: Duration = Duration::from_millis(400);

/// Time for the answer to arrive on top of that.
const PATIENCE: Duration = Duration::from_secs(1);

/// The time for one part of a copy. Before the first part, the voter encodes the whole state.
const PART_WITHIN: Duration = Duration::from_secs(5);

/// The delay after an error.
const RETRY_AFTER: Duration = Duration::from_millis(100);

/// The time after which a copy is dropped.
const UNUSED_AFTER: Duration = Duration::from_secs(10);

/// The answer of a voter to a node that follows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Followed {
    /// The next decisions.
    Decisions {
        /// The decisions.
        decisions: Vec<Decision>,
        /// The revision that the node has after them.
        revision: Revision,
        /// The node that leads the voters.
        leader: Option<NodeName>,
    },
    /// The node is too far behind, and needs a copy.
    TooFar,
    /// This node does not vote, or has not heard the leader lately.
    NotCurrent,
}

/// A part of a copy of the agreed state; `None` if the copy is no longer there.
pub(crate) type Copied = Option<CopyPart>;

/// A part of a copy of the agreed state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CopyPart {
    revision: Revision,
    #[serde(with = "as_bytes")]
    part: Vec<u8>,
    is_last: bool,
}

/// The copy that nodes are reading.
pub(super) struct CopyInUse {
    revision: Revision,
    bytes: Vec<u8>,
    asked_at: Instant,
}

impl CopyInUse {
    /// Takes the bytes, and the number by which their readers ask for further parts.
    pub(super) fn new(revision: Revision, bytes: Vec<u8>) -> Self {
        Self { revision, bytes, asked_at: Instant::now() }
    }

    /// Returns the part at a position, unless the reader has begun with another copy.
    pub(super) fn part(&mut self, begun_with: Option<Revision>, offset: u64) -> Copied {
        if begun_with.is_some_and(|revision| revision != self.revision) {
            return None;
        }
        self.asked_at = Instant::now();
        let rest = self.bytes.get(usize::try_from(offset).ok()?..)?;
        let part = rest.get(..MESSAGE_BYTES).unwrap_or(rest);
        let is_last = part.len() == rest.len();
        Some(CopyPart { revision: self.revision, part: part.to_vec(), is_last })
    }
}

impl Agreement {
    /// Returns the leader that this voter hears, if the log of its era is settled.
    fn leader_to_follow(&self) -> Option<NodeName> {
        self.voter()?.leader().filter(|_| self.look(LogFacts::is_settled))
    }

    /// Waits for decisions after a revision of a log.
    pub(crate) async fn followed(&self, after: Revision, log: Option<u64>) -> Followed {
        if self.leader_to_follow().is_none() {
            return Followed::NotCurrent;
        }
        if log.is_some() && log != self.log() {
            return Followed::TooFar;
        }
        let mut changed = self.shared.subscribe();
        if self.shared.revision() <= after {
            let newer = changed.wait_for(|revision| *revision > after);
            // Nothing new is an answer, too: the voter is there.
            let _nothing = timeout(NEWS_WITHIN, newer).await.map(drop);
        }
        let Some(leader) = self.leader_to_follow() else { return Followed::NotCurrent };
        // The node has followed a quicker voter. A copy of this one would take decisions away from it.
        if self.shared.revision() < after && !self.leads() {
            return Followed::NotCurrent;
        }
        match self.shared.since(after, MESSAGE_BYTES) {
            Some(Decided { decisions, revision }) => {
                Followed::Decisions { decisions, revision, leader: Some(leader) }
            }
            None => Followed::TooFar,
        }
    }

    /// Returns a part of a copy of the agreed state. Several nodes can read the same copy.
    pub(crate) fn copied(&self, from: &PeerId, revision: Option<Revision>, offset: u64) -> Copied {
        let leader = self.leader_to_follow()?;
        let mut in_use = self.copy.lock().ignore_poison();
        let is_known = in_use.as_ref().is_some_and(|copy| match revision {
            Some(revision) => revision == copy.revision,
            // Whoever has read it goes on with the decisions after it. The leader repairs, so its own may be others.
            None => from.name != leader && self.shared.since(copy.revision, 0).is_some(),
        });
        if !is_known {
            if revision.is_some() {
                return None;
            }
            let (revision, agreed) = self.shared.copy();
            *in_use = Some(CopyInUse::new(revision, encode(&*agreed)));
        }
        in_use.as_mut()?.part(revision, offset)
    }

    /// Drops the copies that nobody has read lately.
    pub(super) fn drop_unused_copy(&self) {
        for in_use in [&self.copy, &self.last_copy] {
            in_use.lock().ignore_poison().take_if(|copy| copy.asked_at.elapsed() > UNUSED_AFTER);
        }
    }

    /// Follows the voters for as long as this node is not one of them.
    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    pub(super) async fn follow(&self, host: &dyn Host) {
        let mut turn = 0_usize;
        loop {
            if self.voter().is_some() {
                self.uptime.ticks().wait(TICK).await;
                continue;
            }
            let nodes = self.nodes_to_follow(host);
            let voters: Vec<_> = nodes.iter().filter_map(|node| host.peer(node)).collect();
            let Some(voter) = voters.get(turn.checked_rem(voters.len()).unwrap_or_default()) else {
                sleep(RETRY_AFTER).await;
                continue;
            };
            let log = self.log();
            let request = Request::Follow { after: self.shared.revision(), log };
            let answer = wire::ask(host, voter, &request, NEWS_WITHIN + PATIENCE).await;
            match answer {
                // This node has opened a store of another log meanwhile.
                Ok(_) if self.log() != log => {}
                Ok(Reply::Followed(Followed::Decisions { decisions, revision, leader })) => {
                    for (revision, command) in decisions {
                        self.shared.apply(revision, command);
                    }
                    self.shared.reached(revision);
                    self.heard(leader);
                }
                Ok(Reply::Followed(Followed::TooFar)) => {
                    if self.take_copy(host, voter).await.is_none() {
                        sleep(RETRY_AFTER).await;
                    }
                }
                Ok(_) | Err(_) => {
                    turn = turn.wrapping_add(1);
                    sleep(RETRY_AFTER).await;
                }
            }
        }
    }

    /// Replaces the agreed state by the copy of a voter.
    async fn take_copy(&self, host: &dyn Host, voter: &PeerId) -> Option<()> {
        let (revision, agreed) = read_copy(host, voter).await?;
        // If this node has begun to vote meanwhile, its own log may have gone further.
        if self.voter().is_none() {
            self.replace_copy(revision, agreed);
        }
        Some(())
    }
}

/// Reads a copy of the agreed state from a voter.
pub(super) async fn read_copy(host: &dyn Host, voter: &PeerId) -> Option<(Revision, Agreed)> {
    let request = |revision, offset| Request::Copy { revision, offset };
    let (revision, bytes) = read_parts(host, voter, request).await?;
    Some((revision, decode(&bytes).ok()?))
}

/// Reads all parts of a copy. `request` asks for the part at a position, of the copy that the first answer named.
pub(super) async fn read_parts(
    host: &dyn Host,
    peer: &PeerId,
    request: impl Fn(Option<Revision>, u64) -> Request,
) -> Option<(Revision, Vec<u8>)> {
    let mut revision = None;
    let mut bytes = Vec::new();
    loop {
        let request = request(revision, bytes.len() as u64);
        let Ok(Reply::Copied(Some(copied))) = wire::ask(host, peer, &request, PART_WITHIN).await
        else {
            return None;
        };
        revision = Some(copied.revision);
        bytes.extend(copied.part);
        if copied.is_last {
            return Some((copied.revision, bytes));
        }
    }
}
