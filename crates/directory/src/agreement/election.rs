//! The parts of leadership that the Raft library leaves to its user: heartbeats, a quick election
//! after the leader has gone, and caution after a start.

use std::{sync::atomic::Ordering, time::Duration};

use arsenal_core::locks::IgnorePoison as _;
use arsenal_network::{
    PeerId,
    ticks::{TICK, WAIT_MAX},
};
use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::time::{Instant, sleep_until, timeout};

use super::{
    Agreement, VoterId,
    command::NOTHING,
    lease::{CONFIRMED_LATELY, HEARTBEAT, LEADER_LEASE},
    voter::Voter,
};
use crate::Host;

/// The time after its start for which a voter assumes that its store may be an old copy.
const CAUTIOUS_FOR: Duration = Duration::from_secs(3);

/// The delay between the candidacies of two voters whose leader has gone. It is longer than a
/// message takes, so that they do not split the vote.
const STANDS_LATER: Duration = Duration::from_millis(200);

/// The time by which another voter may have heard the leader later than this voter has.
const HEARD_LATER: Duration = Duration::from_millis(20);

/// The period in which a leader without a majority alternates between sending heartbeats and being
/// silent. It is longer than an election takes.
const SILENT_FOR: Duration = Duration::from_millis(2_500);

/// A voter that has heard its leader within this time has nothing to do until the next tick: its leader keeps its lease
/// for longer.
const HEARD_LATELY: Duration = Duration::from_millis(350);

/// Maximum number of empty decisions that a leader makes between two heartbeats.
const FILLED_AT_ONCE: u64 = 256;

/// The last message that this voter has received from a leader.
#[derive(Clone, Debug)]
pub(super) struct HeardLeader {
    pub(super) from: PeerId,
    pub(super) at: Instant,
    /// The index of the last decision, if the leader has committed an entry of its own term.
    pub(super) committed: Option<u64>,
    /// True once this voter has stood for election to succeed that leader.
    pub(super) has_stood: bool,
}

impl Agreement {
    /// Does the regular work of the voter on this node, until the node ends.
    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    pub(super) async fn tend_voter(&self, host: &dyn Host) {
        loop {
            let mut look_at = self.uptime.ticks().next(TICK);
            if let Some(voter) = self.voter() {
                let is_calm = voter.is_calm();
                let pause = voter.lead_or_stand(host).await;
                if !is_calm {
                    look_at = Instant::now() + pause;
                }
                voter.watch_progress();
                voter.bound_log().await;
            }
            self.drop_unused_copy();
            sleep_until(look_at).await;
        }
    }
}

impl Voter {
    /// Returns true if no election can be due before the next tick, and no heartbeat is needed.
    fn is_calm(&self) -> bool {
        if self.raft.is_leader() {
            return self.quorum_confirmed().is_some_and(|ago| ago < CONFIRMED_LATELY);
        }
        let heard = self.heard_leader.lock().ignore_poison();
        heard.as_ref().is_some_and(|heard| heard.at.elapsed() < HEARD_LATELY)
    }

    /// Sends heartbeats, or stands for election if that is due. Returns the time until the next call, for a
    /// voter that is not calm.
    async fn lead_or_stand(&self, host: &dyn Host) -> Duration {
        // If a successor is slow, the library would elect its predecessor again, just before that node ends.
        let has_stepped_down = self.has_stepped_down.load(Ordering::Relaxed);
        let may_stand = !has_stepped_down && self.may_elect(host, self.last_entry());
        let switches = self.raft.runtime_config();
        // Each use of a switch wakes the library.
        if switches.is_elect_enabled() != may_stand {
            switches.elect(may_stand);
        }
        // The results of the triggers below are dropped: they fail only if the library has stopped,
        // which `keep_membership` handles.
        if self.raft.is_leader() {
            self.is_caught_up.store(true, Ordering::Relaxed);
            if !self.is_silent() {
                drop(self.raft.trigger().heartbeat().await);
            }
            // A rescued state is ahead of the log, and ignores all entries up to its revision.
            // Empty decisions fill that gap, so that real decisions take effect.
            for _ in 0..self.log.ignored_after(self.last_entry().1).min(FILLED_AT_ONCE) {
                drop(self.raft.client_write_ff(NOTHING, None).await);
            }
            return HEARTBEAT;
        }
        *self.unconfirmed_since.lock().ignore_poison() = None;
        let Some(due) = self.succession_due(host).filter(|_| may_stand) else { return HEARTBEAT };
        let time_left = due.saturating_duration_since(Instant::now());
        if !time_left.is_zero() {
            return time_left.min(HEARTBEAT);
        }
        if let Some(heard) = &mut *self.heard_leader.lock().ignore_poison() {
            heard.has_stood = true;
        }
        drop(self.raft.trigger().elect(true).await);
        HEARTBEAT
    }

    /// Returns true in every second period of [`SILENT_FOR`] during which no majority answers this
    /// leader.
    ///
    /// The voters that the leader still reaches elect nobody else while they get its heartbeats,
    /// although they may have a majority without it. The silence gives them that chance.
    fn is_silent(&self) -> bool {
        let mut since = self.unconfirmed_since.lock().ignore_poison();
        if self.leader().is_some() {
            *since = None;
            return false;
        }
        let unconfirmed_for = since.get_or_insert_with(Instant::now).elapsed();
        unconfirmed_for.as_millis() / SILENT_FOR.as_millis() % 2 == 1
    }

    /// Returns the time at which this voter stands for election, if the connection to its leader's
    /// process has ended.
    ///
    /// The other voters grant votes as soon as the leader's lease is over. The library would wait
    /// almost as long again, and strict names would end meanwhile. A leader that only this voter
    /// has lost stays in office, because the other voters refuse the pre-vote.
    fn succession_due(&self, host: &dyn Host) -> Option<Instant> {
        let heard = self.heard_leader.lock().ignore_poison().clone()?;
        let leader = &heard.from.name;
        // After a vote for another candidate, the library knows no leader, and the succession is no
        // longer open.
        let is_open = !heard.has_stood && self.last_leader().as_ref() == Some(leader);
        if !is_open || host.peer(leader).as_ref() == Some(&heard.from) {
            return None;
        }
        // The reachable voters stand one after the other, in the order of their ids.
        let stands_before =
            |id: &VoterId| *id < self.id && id.node != *leader && host.peer(&id.node).is_some();
        let rank = u32::try_from(self.raft.voter_ids().filter(stands_before).count()).ok()?;
        Some(heard.at + LEADER_LEASE + HEARD_LATER + STANDS_LATER * rank)
    }

    /// Returns true if this voter may vote for a candidate whose last entry has this term and
    /// index.
    ///
    /// An old copy of a store lacks entries that the voter had confirmed, so the voter could elect
    /// a candidate that lacks them, too. A voter cannot tell whether its store is such a copy. So
    /// until a leader has brought it up to date, it waits a moment for the cards of all other
    /// voters, and elects only a candidate with the longest log.
    pub(super) fn may_elect(&self, host: &dyn Host, last_entry: (u64, u64)) -> bool {
        if self.is_caught_up.load(Ordering::Relaxed) || self.started_at.elapsed() > CAUTIOUS_FOR {
            return true;
        }
        let cards = host.voter_cards();
        self.raft.voter_ids().filter(|id| *id != self.id).all(|id| {
            let card = cards.get(&id.node);
            card.is_some_and(|card| card.store != id.store || card.last_entry <= last_entry)
        })
    }

    /// Transfers the leadership to the voter with the longest log, because this node is about to
    /// end. Waits for at most `time` until that voter leads.
    pub(super) async fn step_down(&self, host: &dyn Host, time: Duration) {
        let progress = self.raft.metrics().borrow_watched().replication.clone();
        let voters = self.members();
        let others = progress.into_iter().flatten().filter(|(id, _)| {
            *id != self.id && voters.contains(id) && host.peer(&id.node).is_some()
        });
        let Some((successor, _)) = others.max_by_key(|(_, matched)| *matched) else { return };
        self.has_stepped_down.store(true, Ordering::Relaxed);
        let handed_over = async {
            self.raft.trigger().transfer_leader(successor).await.ok()?;
            let is_other = |leader: &VoterId| *leader != self.id;
            let wait = self.raft.wait(None);
            wait.metrics(|metrics| metrics.current_leader.as_ref().is_some_and(is_other), "")
                .await
                .ok()
        };
        if !matches!(timeout(time, handed_over).await, Ok(Some(_))) {
            tracing::debug!("the voters elect a new leader after this one has gone");
        }
    }
}

const _: () = assert!(
    HEARD_LATELY.as_millis() + WAIT_MAX.as_millis() < LEADER_LEASE.as_millis(),
    "a calm voter looks again before a succession is due"
);
