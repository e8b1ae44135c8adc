//! The messages between voters, as calls with a deadline.

use std::{
    io,
    pin::pin,
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::future::{Either, select};
use openraft::{
    EmptyNode, OptionalSend, RaftNetworkFactory, RaftNetworkV2,
    alias::{SnapshotOf, VoteOf},
    errors::{NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable},
    network::RPCOption,
    raft::{
        AppendEntriesRequest, AppendResult, SnapshotResponse, TransferLeaderRequest,
        TransferLeaderResponse, VoteRequest, VoteResponse,
    },
};
use tokio::{sync::watch, time::Instant};

use super::{
    decode, encode,
    format::{Appended, SnapshotPart, ToVoter, VoterAnswer},
    type_config::{Types, VoterId},
};
use crate::{
    Host,
    agreement::{Reply, Request, lease::HEARTBEAT_ANSWERED_WITHIN},
    wire,
    wire::AskError,
};

/// The bytes of entries, or of a copy of the state, in one message: half of a frame. A longer entry travels alone.
pub(in crate::agreement) const MESSAGE_BYTES: usize = 512 << 10;

/// The time for a voter to receive and store entries. The library suggests as much as for a heartbeat, with which it would send
/// them to a slow disk again and again.
const APPENDED_WITHIN: Duration = Duration::from_secs(2);

/// Creates the clients of the other voters.
#[derive(Clone)]
pub(in crate::agreement) struct Peers {
    pub(in crate::agreement) host: Arc<dyn Host>,
    pub(in crate::agreement) era: u16,
    pub(in crate::agreement) yielded_at: Arc<Mutex<Option<Instant>>>,
    /// Changes when the voter ends. The library would wait for all answers, and keep the store open meanwhile.
    pub(in crate::agreement) ended: watch::Receiver<()>,
}

/// The client of one other voter.
pub(in crate::agreement) struct Peer {
    peers: Peers,
    to: VoterId,
    /// The time for the answer to entries or to a heartbeat. The library leaves this limit to its client.
    appended_within: Duration,
}

impl RaftNetworkFactory<Types> for Peers {
    type Network = Peer;

    async fn new_client(&mut self, to: VoterId, _: &EmptyNode) -> Peer {
        Peer { peers: self.clone(), to, appended_within: APPENDED_WITHIN }
    }

    /// A voter gets no further heartbeat while one waits for its answer, so this wait is shorter.
    async fn new_heartbeat_client(&mut self, to: VoterId, _: &EmptyNode) -> Peer {
        Peer { peers: self.clone(), to, appended_within: HEARTBEAT_ANSWERED_WITHIN }
    }
}

impl Peer {
    async fn ask(
        &self,
        message: &ToVoter,
        within: Duration,
    ) -> Result<VoterAnswer, RPCError<Types>> {
        // An unreachable voter is tried again later, any other error at once for the first few times.
        let unreachable = |why: &str| Unreachable::from_string(why.to_owned()).into();
        let Peers { host, era, .. } = &self.peers;
        let Some(peer) = host.peer(&self.to.node) else { return Err(unreachable("no path")) };
        let message = encode(message);
        let request = Request::Voter { era: *era, store: self.to.store, message };
        let mut ended = self.peers.ended.clone();
        let asking = pin!(wire::ask(&**host, &peer, &request, within));
        let reply = match select(pin!(ended.changed()), asking).await {
            Either::Left(_) => return Err(unreachable("this voter has ended")),
            Either::Right((reply, _)) => reply,
        };
        match reply {
            Ok(Reply::Voter(answer)) => match decode(&answer) {
                Ok(VoterAnswer::Gone) => Err(unreachable("the node has another store")),
                Ok(VoterAnswer::Failed(why)) => Err(unreachable(&why)),
                Ok(answer) => Ok(answer),
                Err(error) => Err(NetworkError::new(&error).into()),
            },
            Ok(_) | Err(AskError::NoDirectory) => Err(unreachable("the node cannot vote")),
            Err(AskError::Call(error)) => Err(unreachable(&format!("{error:?}"))),
        }
    }
}

fn unexpected(answer: &VoterAnswer) -> RPCError<Types> {
    NetworkError::new(&io::Error::other(format!("unexpected: {answer:?}"))).into()
}

#[expect(clippy::wildcard_enum_match_arm, reason = "any other answer is as wrong")]
impl RaftNetworkV2<Types> for Peer {
    type SnapshotData = Vec<u8>;

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<Types>,
        _: RPCOption,
    ) -> Result<AppendResult<Types>, RPCError<Types>> {
        let previous = request.prev_log_id;
        let last = request.entries.last().map(|entry| entry.log_id);
        match self.ask(&ToVoter::Append(request.into()), self.appended_within).await? {
            VoterAnswer::Append(appended) => appended
                .into_result(previous, last)
                .ok_or_else(|| unexpected(&VoterAnswer::Append(Appended::Conflict))),
            other => Err(unexpected(&other)),
        }
    }

    async fn vote(
        &mut self,
        request: VoteRequest<Types>,
        option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        match self.ask(&ToVoter::Vote(request.into()), option.hard_ttl()).await? {
            VoterAnswer::Vote(response) => Ok(response.into()),
            other => Err(unexpected(&other)),
        }
    }

    /// The default of the library would grant each of these votes without asking.
    ///
    /// Two voters whose requests cross would both stand, and split the votes. On slow links, that happens again and again,
    /// because the random timeouts differ by less than a round trip. So the one with the later name gives way.
    async fn pre_vote(
        &mut self,
        request: VoteRequest<Types>,
        option: RPCOption,
    ) -> Result<VoteResponse<Types>, RPCError<Types>> {
        let sent_at = Instant::now();
        let answer = self.ask(&ToVoter::PreVote(request.into()), option.hard_ttl()).await?;
        if *self.peers.yielded_at.lock().ignore_poison() >= Some(sent_at) {
            return Err(Unreachable::from_string("another voter stands first").into());
        }
        match answer {
            VoterAnswer::Vote(response) => Ok(response.into()),
            other => Err(unexpected(&other)),
        }
    }

    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<Types>,
        option: RPCOption,
    ) -> Result<TransferLeaderResponse<Types>, RPCError<Types>> {
        match self.ask(&ToVoter::Transfer(request.into()), option.hard_ttl()).await? {
            VoterAnswer::Transfer(response) => Ok(response.map_err(Into::into)),
            other => Err(unexpected(&other)),
        }
    }

    async fn full_snapshot(
        &mut self,
        vote: VoteOf<Types>,
        snapshot: SnapshotOf<Types, Vec<u8>>,
        _cancel: impl Future<Output = ReplicationClosed> + OptionalSend + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let mut parts = snapshot.snapshot.chunks(MESSAGE_BYTES).peekable();
        let mut offset = 0;
        loop {
            let part = parts.next().unwrap_or_default().to_vec();
            let sent = part.len() as u64;
            let message = ToVoter::Snapshot(SnapshotPart {
                vote: vote.clone().into(),
                head: snapshot.meta.clone().into(),
                offset,
                part,
                is_last: parts.peek().is_none(),
            });
            match self.ask(&message, option.soft_ttl()).await? {
                VoterAnswer::Part => offset += sent,
                VoterAnswer::Snapshot(vote) => return Ok(SnapshotResponse { vote: vote.into() }),
                other => return Err(unexpected(&other).into()),
            }
        }
    }
}
