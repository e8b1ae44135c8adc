//! Tests of a single voter that receives the messages of leaders in a fixed order.

use std::{collections::BTreeMap, ops::RangeInclusive};

use arsenal_core::membership::CallError;
use arsenal_network::PeerId;
use bytes::Bytes;
use futures_util::future::{self, BoxFuture};
use openraft::{Vote, entry::RaftEntry, raft::AppendEntriesRequest};

use super::*;
use crate::{
    VoterList,
    agreement::{
        VoterCard,
        raft::format,
        storage::{SimulatedDisk, Storage},
    },
    names::LostName,
};

/// A node whose calls get no answer.
struct Unanswered;

impl Host for Unanswered {
    fn call(
        &self,
        _: &PeerId,
        _: Bytes,
        _: Duration,
    ) -> BoxFuture<'static, Result<Bytes, CallError>> {
        Box::pin(future::pending())
    }
    fn peers(&self) -> Vec<PeerId> {
        Vec::new()
    }
    fn peer(&self, name: &NodeName) -> Option<PeerId> {
        Some(PeerId { name: name.clone(), generation: 1 })
    }
    fn voters(&self) -> VoterList {
        VoterList::default()
    }
    fn voter_cards(&self) -> BTreeMap<NodeName, VoterCard> {
        BTreeMap::new()
    }
    fn changes(&self) -> watch::Receiver<()> {
        watch::channel(()).1
    }
    fn lost_name(&self, _: &LostName) {}
}

async fn start(storage: &Storage) -> io::Result<Voter> {
    let node = "a".parse().unwrap();
    let shared = Arc::new(Shared::new());
    let seat = Seat { node, shared, host: Arc::new(Unanswered), uptime: Uptime::of_runtime() };
    Voter::start(FIRST_ERA, storage.open(FIRST_ERA)?, seat).await
}

/// Sends entries of a leader's own term. Returns true if the voter confirms them.
async fn append(
    voter: &Voter,
    term: u64,
    previous: Option<(u64, u64)>,
    indexes: Option<RangeInclusive<u64>>,
    committed: u64,
) -> bool {
    let id = |(term, index)| format::Position { term, index }.into();
    let entries =
        indexes.into_iter().flatten().map(|index| RaftEntry::new_blank(id((term, index))));
    let request = AppendEntriesRequest {
        vote: Vote::new_committed(term, VoterId::from(term)),
        prev_log_id: previous.map(id),
        entries: entries.collect(),
        leader_commit: Some(id((term, committed))),
    };
    voter.raft.append_entries(request).await.is_ok_and(|answer| answer.is_ok())
}

#[tokio::test(start_paused = true)]
async fn a_log_whose_committed_entries_are_replaced_gets_no_gap() {
    let storage = Storage::Simulated(SimulatedDisk::default());
    let voter = start(&storage).await.unwrap();
    assert!(append(&voter, 2, None, Some(0..=40), 40).await);
    // The other voters have decided without this voter. The library confirms entry 22, because that
    // index is committed here. It then removes this voter's entry 22, and still counts the leader's
    // entry as committed.
    assert!(append(&voter, 4, Some((4, 22)), None, 21).await);
    assert!(!append(&voter, 4, Some((4, 22)), None, 22).await);
    let is_confirmed = append(&voter, 4, Some((4, 22)), Some(23..=23), 22).await;
    voter.end().await;
    drop(voter);

    let voter = start(&storage).await.unwrap();
    assert_eq!((is_confirmed, voter.last_entry()), (false, (2, 21)));
    assert!(append(&voter, 4, Some((2, 21)), Some(22..=23), 23).await);
    assert_eq!(
        voter.shared.revision(),
        revision(FIRST_ERA, 40),
        "its decisions wait for the repair"
    );
}

#[tokio::test(start_paused = true)]
async fn a_leader_that_ends_lets_go_of_its_log_although_a_call_waits() {
    let voter = start(&Storage::Simulated(SimulatedDisk::default())).await.unwrap();
    voter.begin(inserted([voter.id.clone()])).await.unwrap();
    voter.raft.wait(None).current_leader(voter.id.clone(), "").await.unwrap();
    voter.raft.client_write(NOTHING).await.unwrap();
    voter.teach(VoterId::from(2)).await.unwrap();
    // The clock is paused, so each sleep lasts until all other tasks wait.
    tokio::time::sleep(Duration::from_millis(1)).await;
    let state_of_log = Arc::downgrade(&voter.shared);
    voter.end().await;
    drop(voter);
    tokio::time::sleep(Duration::from_millis(1)).await;
    assert_eq!(state_of_log.strong_count(), 0);
}
