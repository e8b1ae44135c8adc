//! The answers of a voter to the messages of the other voters.

use std::sync::atomic::Ordering;

use arsenal_core::locks::IgnorePoison as _;
use arsenal_network::PeerId;
use openraft::Vote;
use tokio::time::Instant;

use super::{
    VoterId,
    election::HeardLeader,
    raft::{
        Snapshot,
        format::{
            Append, Appended, Ballot, Candidacy, SnapshotHead, SnapshotPart, ToVoter, VoterAnswer,
        },
    },
    voter::Voter,
};
use crate::Host;

/// The parts of a snapshot that have arrived.
pub(super) struct IncomingSnapshot {
    /// The vote of the leader and the description of the snapshot. Parts of two snapshots must not
    /// be mixed.
    identity: (Ballot, SnapshotHead),
    bytes: Vec<u8>,
}

/// Turns an error of the Raft library into the text that is sent to the other voter.
fn text(error: impl std::fmt::Display) -> String {
    error.to_string()
}

impl Voter {
    /// Answers a message of another voter.
    pub(super) async fn answer(
        &self,
        host: &dyn Host,
        from: &PeerId,
        message: ToVoter,
    ) -> Result<VoterAnswer, String> {
        // A transfer of the leadership is always allowed; see `may_elect` for other elections.
        let allowed = |candidacy: Candidacy| {
            let last = candidacy.last.map_or((0, 0), |last| (last.term, last.index));
            let is_allowed = candidacy.is_transfer || self.may_elect(host, last);
            let request = candidacy.into_request(self.log.vote());
            is_allowed.then_some(request).ok_or("it waits for voters that may know more")
        };
        match message {
            ToVoter::Append(append) => self.append(from, append).await.map(VoterAnswer::Append),
            ToVoter::Vote(candidacy) => {
                let voted = self.raft.vote(allowed(candidacy)?).await;
                Ok(VoterAnswer::Vote(voted.map_err(text)?.into()))
            }
            ToVoter::PreVote(candidacy) => {
                let voted = self.raft.pre_vote(allowed(candidacy)?).await.map_err(text)?;
                // After a pre-vote for a node with an earlier name, this voter lets that node stand
                // first.
                if voted.vote_granted && from.name < self.id.node {
                    *self.yielded_at.lock().ignore_poison() = Some(Instant::now());
                }
                Ok(VoterAnswer::Vote(voted.into()))
            }
            ToVoter::Transfer(transfer) => {
                let answer = self.raft.handle_transfer_leader(transfer.into()).await;
                Ok(VoterAnswer::Transfer(answer.map_err(text)?.map_err(Into::into)))
            }
            ToVoter::Snapshot(part) => {
                if let Some(higher) = self.depose_second_leader(&part.vote) {
                    return Ok(VoterAnswer::Snapshot(higher));
                }
                self.hear_leader(from, None);
                self.install(part).await
            }
        }
    }

    /// Appends the entries of a leader, and notes that the leader was heard.
    async fn append(&self, from: &PeerId, append: Append) -> Result<Appended, String> {
        let committed = append.committed.filter(|committed| committed.term == append.vote.term);
        let committed = committed.map(|committed| committed.index);
        if let Some(higher) = self.depose_second_leader(&append.vote) {
            return Ok(Appended::HigherVote(higher));
        }
        let appended = self.raft.append_entries(append.into()).await.map_err(text)?.into();
        if !matches!(appended, Appended::HigherVote(_)) {
            self.hear_leader(from, committed);
        }
        if appended == Appended::All && committed.is_some_and(|index| index <= self.applied_index())
        {
            self.is_caught_up.store(true, Ordering::Relaxed);
        }
        Ok(appended)
    }

    /// Returns a vote that deposes `leader`, if this voter knows another leader of the same term.
    ///
    /// Two leaders in one term mean that a voter with an old copy of its store has voted twice.
    /// Neither leader outranks the other, so the library would keep both forever, and it starts no
    /// election on a leader or a learner. The returned vote has a higher term and names a store
    /// that does not exist, so it elects nobody. The sender adopts it, and passes it on to the
    /// other leader.
    fn depose_second_leader(&self, leader: &Ballot) -> Option<Ballot> {
        if !self.log.has_other_leader(&leader.clone().into()) {
            return None;
        }
        tracing::warn!(term = leader.term, "two leaders were elected in one term");
        let nobody = VoterId { store: !self.id.store, ..self.id.clone() };
        Some(Vote::new(leader.term + 1, nobody).into())
    }

    /// Collects one part of a snapshot, and installs the snapshot after its last part.
    async fn install(&self, part: SnapshotPart) -> Result<VoterAnswer, String> {
        let SnapshotPart { vote, head, offset, part, is_last } = part;
        let identity = (vote, head);
        let mut bytes = match self.incoming.lock().ignore_poison().take() {
            _ if offset == 0 => Vec::new(),
            Some(earlier)
                if earlier.identity == identity && earlier.bytes.len() as u64 == offset =>
            {
                earlier.bytes
            }
            Some(_) | None => return Err(String::from("a part of the snapshot is missing")),
        };
        bytes.extend(part);
        if !is_last {
            *self.incoming.lock().ignore_poison() = Some(IncomingSnapshot { identity, bytes });
            return Ok(VoterAnswer::Part);
        }
        let (vote, head) = identity;
        let snapshot = Snapshot { meta: head.into(), snapshot: bytes };
        let installed = self.raft.install_full_snapshot(vote.into(), snapshot).await;
        Ok(VoterAnswer::Snapshot(installed.map_err(text)?.vote.into()))
    }

    /// Notes that a leader was heard just now, and the index that it has committed.
    fn hear_leader(&self, from: &PeerId, committed: Option<u64>) {
        let heard =
            HeardLeader { from: from.clone(), at: Instant::now(), committed, has_stood: false };
        *self.heard_leader.lock().ignore_poison() = Some(heard);
    }
}
