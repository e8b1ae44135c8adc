//! Golden bytes of format 1, as release 0.1.0 wrote them. They never change.

use std::{collections::BTreeSet, fmt::Debug, fmt::Write as _};

use openraft::{
    EntryPayload,
    raft::{
        AppendEntriesRequest, AppendError, AppendResult, TransferLeaderError,
        TransferLeaderRequest, VoteRequest, VoteResponse,
    },
};
use serde::{Serialize, de::DeserializeOwned};

use super::{
    decode, encode,
    format::*,
    type_config::{
        Entry, LogId, Members, Membership, Snapshot, SnapshotMeta, Types, Vote, VoterId,
    },
};
use crate::{
    Scope,
    agreement::{Agreed, Command, Expected, RecordKey},
};

fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |mut text, byte| {
        write!(text, "{byte:02x}").unwrap();
        text
    })
}

/// Checks the bytes of a value of the library, and that nothing of it is lost on the way back.
fn check<Ours, Theirs>(theirs: Theirs, golden: &str) -> Ours
where
    Ours: From<Theirs> + Into<Theirs> + Serialize + DeserializeOwned,
    Theirs: Debug,
{
    let debug_text = format!("{theirs:?}");
    let bytes = encode(&Ours::from(theirs));
    assert_eq!(hex(&bytes), golden, "{debug_text}");
    let back: Theirs = decode::<Ours>(&bytes).unwrap().into();
    assert_eq!(format!("{back:?}"), debug_text);
    back.into()
}

fn id(index: u64) -> LogId {
    Position { term: 3, index }.into()
}

fn vote() -> Vote {
    Vote::new_committed(3, VoterId::from(1))
}

fn members() -> Members {
    let set = |numbers: [u64; 2]| BTreeSet::from(numbers.map(VoterId::from));
    Members::new_with_defaults(vec![set([1, 2]), set([2, 3])], [VoterId::from(4)])
}

fn meta() -> SnapshotMeta {
    SnapshotMeta {
        last_log_id: Some(id(300)),
        last_membership: Membership::new(Some(id(2)), members()),
    }
}

fn commands() -> Vec<Command> {
    let scope = Scope::default;
    let key = || RecordKey::new("child", "x");
    let name = || "x".parse().unwrap();
    vec![
        Command::Enter { node: "a".parse().unwrap(), generation: 7 },
        Command::Claim { scope: scope(), name: name(), session: 1 },
        Command::Move { scope: scope(), name: name(), epoch: 2, to: 1 },
        Command::Put { key: key(), value: "{}".into(), expected: Expected::Nothing },
        Command::Remove { key: key(), expected: Expected::Revision(9) },
        Command::Release { scope: scope(), name: name(), epoch: 9 },
        Command::End { session: 9 },
    ]
}

#[test]
fn what_is_stored_keeps_its_bytes() {
    check::<Position, _>(id(300), "03ac02");
    check::<Ballot, _>(vote(), "0301026e310101");
    let entry = |payload| Entry { log_id: id(300), payload };
    check::<StoredEntry, _>(entry(EntryPayload::Blank), "03ac0200");
    check::<StoredEntry, _>(
        entry(EntryPayload::Membership(members())),
        "03ac02020202026e3101026e320202026e3202026e330304026e3101026e3202026e3303026e3404",
    );
    check::<StoredEntry, _>(
        entry(EntryPayload::Normal(Command::End { session: 9 })),
        "03ac02010109",
    );
    assert_eq!(
        hex(&encode(&commands())),
        "0700016107020970726f636573736573017801040970726f6365737365730178020105056368696c640178027b7d0106056368696c6401780209030970726f6365737365730178090109"
    );
    let mut agreed = Agreed::default();
    for (command, revision) in commands().iter().zip(1..) {
        agreed.apply(revision, command);
    }
    let stored = encode_snapshot(&Snapshot { meta: meta(), snapshot: encode(&agreed) });
    assert_eq!(
        hex(&stored),
        "0103ac020103020202026e3101026e320202026e3202026e330304026e3101026e3202026e3303026e340400240101016107010970726f6365737365730101780103010201056368696c64017804027b7d"
    );
    let read = decode_snapshot(&stored).unwrap();
    assert_eq!(
        (read.meta, decode::<Agreed>(&read.snapshot).unwrap().indexed()),
        (meta(), agreed.clone())
    );
    assert_eq!(
        hex(&agreed.digest().to_be_bytes()),
        "549dacee0e125e11",
        "nodes of several releases compare it"
    );
}

#[test]
fn messages_keep_their_bytes() {
    let append = AppendEntriesRequest::<Types> {
        vote: vote(),
        prev_log_id: Some(id(4)),
        entries: vec![Entry { log_id: id(5), payload: EntryPayload::Blank }],
        leader_commit: Some(id(3)),
    };
    let candidacy = || {
        let request = VoteRequest::<Types>::new(vote(), Some(id(4)));
        let bytes = encode(&Candidacy::from(request.clone()));
        assert_eq!(hex(&bytes), "0301026e31010101030400");
        assert_eq!(decode::<Candidacy>(&bytes).unwrap().into_request(None), request);
        Candidacy::from(request)
    };
    let transfer = TransferLeaderRequest::<Types>::new(vote(), VoterId::from(2), Some(id(4)));
    let part = SnapshotPart {
        vote: vote().into(),
        head: check(
            meta(),
            "0103ac020103020202026e3101026e320202026e3202026e330304026e3101026e3202026e3303026e340400",
        ),
        offset: 200,
        part: vec![1, 255],
        is_last: true,
    };
    let messages = [
        ToVoter::Append(check(append, "0301026e31010101030401030500010303")),
        ToVoter::Vote(candidacy()),
        ToVoter::PreVote(candidacy()),
        ToVoter::Transfer(check(transfer, "0301026e310101026e3202010304")),
        ToVoter::Snapshot(part),
    ];
    assert_eq!(messages.each_ref().map(|message| encode(message)[0]), [0, 1, 2, 3, 4]);
    assert!(hex(&encode(&messages[4])).ends_with("c8010201ff01"));
}

#[test]
fn a_transfer_ends_only_the_lease_of_the_leader_that_has_asked_for_it() {
    let leader = vote();
    let next_term = leader.leader_id.term + 1;
    let authorised_by = |predecessor: Option<&Vote>, own_vote: &Vote| {
        let request = VoteRequest::<Types> {
            leadership_transfer_from: predecessor.cloned(),
            ..VoteRequest::new(Vote::new(next_term, 2.into()), None)
        };
        let received: Candidacy = decode(&encode(&Candidacy::from(request))).unwrap();
        received.into_request(Some(own_vote.clone())).leadership_transfer_from
    };
    let earlier_leader = Vote::new_committed(next_term - 2, 3.into());
    let later_leader = Vote::new_committed(next_term, 3.into());
    assert_eq!(authorised_by(Some(&leader), &leader), Some(leader.clone()));
    assert_eq!(authorised_by(Some(&leader), &earlier_leader), None);
    assert_eq!(authorised_by(Some(&leader), &later_leader), None);
    assert_eq!(authorised_by(None, &leader), None, "an ordinary election");
}

/// Checks the bytes of the answer to a request with the entries 5 and 6, and that nothing of it is lost on the way back.
fn check_appended(result: &AppendResult<Types>, golden: &str) -> Appended {
    let bytes = encode(&Appended::from(result.clone()));
    assert_eq!(hex(&bytes), golden, "{result:?}");
    let back = decode::<Appended>(&bytes).unwrap().into_result(Some(id(4)), Some(id(6)));
    assert_eq!(back.as_ref(), Some(result));
    result.clone().into()
}

#[test]
fn an_answer_to_an_append_gets_its_positions_from_the_request() {
    assert_eq!(Appended::All.into_result(Some(id(4)), None), Some(Ok(Some(id(4)))), "a heartbeat");
    let partial = Appended::Upto(Some(id(4).into()));
    assert_eq!(hex(&encode(&partial)), "01010304");
    assert_eq!(partial.into_result(Some(id(3)), Some(id(6))), Some(Ok(Some(id(4)))));
    assert_eq!(Appended::Conflict.into_result(None, Some(id(6))), None);
}

#[test]
fn answers_keep_their_bytes() {
    check_appended(&Err(AppendError::Conflict { log_id: id(4), hint: None }), "02");
    check_appended(&Err(AppendError::HigherVote(vote())), "030301026e310101");
    let changed = TransferLeaderError::<Types>::VoteChanged {
        expected: vote(),
        actual: Vote::new(4, 2.into()),
    };
    check::<NotTransferred, _>(changed, "000301026e3101010401026e320200");
    let behind =
        TransferLeaderError::<Types>::LogNotFlushed { expected: Some(id(4)), actual: None };
    let voted = VoteResponse::<Types> { vote: vote(), vote_granted: true, last_log_id: None };
    let answers = [
        VoterAnswer::Append(check_appended(&Ok(Some(id(6))), "00")),
        VoterAnswer::Vote(check(voted, "0301026e3101010100")),
        VoterAnswer::Transfer(Err(check(behind, "0101030400"))),
        VoterAnswer::Snapshot(vote().into()),
        VoterAnswer::Part,
        VoterAnswer::Gone,
        VoterAnswer::Failed(String::new()),
    ];
    assert_eq!(answers.each_ref().map(|answer| encode(answer)[0]), [0, 1, 2, 3, 4, 5, 6]);
}

#[test]
fn the_error_of_a_cut_record_names_its_cause() {
    let bytes = encode(&"a name");
    let error = decode::<String>(&bytes[..3]).unwrap_err();
    assert!(error.to_string().starts_with("a record is cut off or damaged"), "{error}");
}
