//! What the voters of the cluster agree on: the owners of strict names, and desired state.
//!
//! The voters keep one log through the Raft library [`openraft`]. Each applies it to its [`Agreed`]
//! state; all other nodes follow one of them, so every node reads its own copy. To own strict names, a
//! node needs a session with a lease, which ends on the node before the voters give its names away.

mod answering;
mod change;
mod command;
mod condition;
mod digest;
mod election;
mod epochs;
mod follow;
mod hearing;
mod lease;
mod log_facts;
mod raft;
mod repair;
mod session;
mod shared;
mod state;
mod storage;
#[cfg(test)]
mod tests;
mod voter;

use std::{
    fmt,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use arsenal_core::{
    defect::Defect,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    membership::{CallError, Ran},
    name::NodeName,
    process::ProcessName,
};
use arsenal_network::{PeerId, uptime::Uptime};
use futures_util::FutureExt as _;
use serde::{Deserialize, Serialize};
use tokio::{
    sync::{Semaphore, watch},
    time::{Instant, sleep, timeout, timeout_at},
};

#[doc(hidden)]
pub use self::change::Choice;
pub(crate) use self::{
    change::Surveyed,
    follow::{Copied, Followed},
    repair::Repaired,
};
use self::{
    change::{LOST_AFTER, Leftovers},
    condition::StoreFailure,
    follow::{CopyInUse, NEWS_WITHIN},
    lease::OwnLease,
    raft::format::VoterAnswer,
    shared::{Decided, Shared},
    voter::Voter,
};
pub use self::{
    command::{Answer, COMMAND_BYTES_MAX, Command, Expected, RecordKey, Revision, Session},
    condition::{CopyCondition, CopyRole, CopyTrouble},
    epochs::RESTORED_EPOCH_MAX,
    lease::{LEASE, ROUND_TRIP_MAX},
    raft::VoterId,
    repair::{DifferingRecord, HeldRecord, Repair},
    state::{Agreed, Owner, Record, SessionNode},
    storage::{DiskImage, LocalStore, SimulatedDisk, Storage},
};
pub use crate::card::VoterCard;
use crate::{
    Host, Scope,
    wire::{self, AskError},
};

pub(crate) type Request = wire::Request<ToLeader>;
pub(crate) type Reply = wire::Reply<LeaderAnswer, Followed, Copied, Repaired, Surveyed>;

/// The delay before a command is sent again.
const REPEAT_AFTER: Duration = Duration::from_millis(50);

/// The time for which the last answer of a voter shows that a node is up to date.
const CURRENT_FOR: Duration = Duration::from_secs(1);

/// The bytes of commands that one node has on their way, and what a short one counts as. Others wait, so that renewals
/// and heartbeats find room on the path to the leader.
const DECIDING_BYTES_MAX: usize = 4 << 20;
const COMMAND_COUNTS_MIN: usize = 4 << 10;

/// A request to the leader of the voters.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ToLeader {
    /// To decide on a command.
    Decide(Command),
    /// To keep a session.
    Renew(Session),
}

/// The answer of a voter to such a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum LeaderAnswer {
    /// To `Decide`.
    Decided(Answer),
    /// To `Renew`.
    Renewed,
    /// To `Renew`: the session is over.
    Ended,
    /// Another node leads, if any.
    NotLeader(Option<NodeName>),
    /// The voter has failed.
    Failed(String),
}

/// The error if the voters did not decide in time.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the voters did not decide in time: {why}")]
pub struct Undecided {
    /// `Unknown` if they may have, or may still do so.
    pub ran: Ran,
    /// The reason, as text.
    pub why: String,
}

impl From<Undecided> for OperationError {
    /// Returns an error whose code says if the voters may still decide.
    fn from(undecided: Undecided) -> Self {
        let (code, next) = if undecided.ran == Ran::No {
            (
                Code::ClusterUnstable,
                "try again in a few seconds; `cluster.findings` says what is wrong",
            )
        } else {
            (
                Code::DistributedTimeout,
                "the change may still take effect: check whether it has, or repeat the request",
            )
        };
        Self::new(code, undecided.to_string()).suggest(next)
    }
}

/// The part of one node in the agreement.
pub struct Agreement {
    me: PeerId,
    storage: Storage,
    uptime: Uptime,
    shared: Arc<Shared>,
    lease: OwnLease,
    /// `None` on a node that follows.
    voter: Mutex<Option<Arc<Voter>>>,
    store_failure: Mutex<Option<StoreFailure>>,
    /// The room for commands on their way, in bytes.
    deciding: Semaphore,
    /// The leader that a voter has named to this node, and the time of that answer.
    told: Mutex<Option<(Option<NodeName>, Instant)>>,
    /// The copy that nodes read to follow this voter.
    copy: Mutex<Option<CopyInUse>>,
    /// The copy that a recovery reads.
    last_copy: Mutex<Option<CopyInUse>>,
    /// The last time at which this node knew that the voters have a leader.
    led_at: Mutex<Instant>,
    /// True while the leader that this node hears says that it has lost its majority.
    is_leader_lost: AtomicBool,
    /// True once this node is about to end.
    is_leaving: AtomicBool,
    leftovers: Mutex<Leftovers>,
}

impl Agreement {
    /// Creates the part of a node that has just started.
    pub fn new(me: PeerId, storage: Storage, uptime: Uptime) -> Self {
        Self {
            me,
            storage,
            lease: OwnLease::new(uptime.clone()),
            uptime,
            shared: Arc::new(Shared::new()),
            voter: Mutex::default(),
            store_failure: Mutex::default(),
            deciding: Semaphore::new(DECIDING_BYTES_MAX),
            told: Mutex::default(),
            copy: Mutex::default(),
            last_copy: Mutex::default(),
            led_at: Mutex::new(Instant::now()),
            is_leader_lost: AtomicBool::new(false),
            is_leaving: AtomicBool::new(false),
            leftovers: Mutex::default(),
        }
    }

    /// Takes part until the node ends.
    pub async fn run(&self, host: &Arc<dyn Host>) {
        futures_util::future::join5(
            // Its futures are nested so deeply that the compiler could not lay out those of the callers.
            self.keep_membership(host).boxed(),
            self.tend_voter(&**host),
            self.keep_session(&**host),
            self.end_silent_sessions(),
            self.follow(&**host),
        )
        .await;
    }

    /// Looks at the agreed state, as this node knows it. The callback must be quick.
    pub fn look<T>(&self, look: impl FnOnce(&Agreed) -> T) -> T {
        self.shared.look(look)
    }

    /// Returns the decisions after a revision, and the revision after them; `None` if they are no longer
    /// remembered, and the whole state has to be read.
    pub fn since(&self, after: Revision) -> Option<(Vec<(Revision, Command)>, Revision)> {
        let Decided { decisions, revision } = self.shared.since(after, usize::MAX)?;
        Some((decisions, revision))
    }

    /// True if this node leads the voters, and knows all their decisions.
    pub fn leads(&self) -> bool {
        self.voter().is_some_and(|voter| voter.leads().is_some())
    }

    /// Returns the revision of the agreed state on this node.
    pub fn revision(&self) -> Revision {
        self.shared.revision()
    }

    /// Returns the revision of the agreed state on this node, and notifies of each change.
    pub fn subscribe(&self) -> watch::Receiver<Revision> {
        self.shared.subscribe()
    }

    /// Notifies of each change of the agreed state, but for those of records that have none of these kinds.
    pub fn subscribe_to(&self, kinds: &'static [&'static str]) -> watch::Receiver<()> {
        self.shared.subscribe_to(kinds)
    }

    /// Returns the session of this node, if it may act now.
    pub fn session(&self) -> Option<Session> {
        self.lease.session()
    }

    /// Notifies of the begin and the end of sessions of this node.
    pub fn sessions(&self) -> watch::Receiver<Option<Session>> {
        self.lease.subscribe()
    }

    /// Returns the epoch with which this node may act for a strict name now; `None` if it may not.
    pub fn may_act(&self, scope: &Scope, name: &ProcessName) -> Option<Revision> {
        let session = self.session()?;
        let owner = self.look(|agreed| agreed.owner(scope, name))?;
        (owner.session == session).then_some(owner.epoch)
    }

    /// Returns true if the state on this node is recent: this node votes and knows a leader, or it
    /// follows a voter that does.
    pub fn is_current(&self) -> bool {
        match self.voter() {
            Some(voter) => voter.leader().is_some(),
            None => self.told().is_some_and(|(_, at)| at.elapsed() < CURRENT_FOR),
        }
    }

    /// Returns true if the voters have had no leader for so long that they may have lost their majority for good.
    pub fn is_stuck(&self) -> bool {
        self.leaderless() >= LOST_AFTER
    }

    fn leaderless(&self) -> Duration {
        let mut led_at = self.led_at.lock().ignore_poison();
        if self.is_current() && !self.is_leader_lost.load(Ordering::Relaxed) {
            *led_at = Instant::now();
        }
        led_at.elapsed()
    }

    /// Notes whether the leader can still decide. A leader that has lost its majority still sends
    /// its log to the other voters, so hearing it proves nothing.
    fn look_at_leader(&self, host: &dyn Host) {
        let card = self.leader().and_then(|leader| host.voter_cards().remove(&leader));
        self.is_leader_lost.store(card.is_some_and(|card| !card.is_led), Ordering::Relaxed);
        // Also on nodes that do not vote: the time is that since the last look.
        self.leaderless();
    }

    /// Lets the voters decide on a command. The command is repeated until the time is over; all commands
    /// may be repeated. After `Done`, the copy of this node has the decision: otherwise a node that acts on the
    /// answer would find the opposite in its own copy.
    ///
    /// # Errors
    ///
    /// There is no answer. The error says if the command may have been decided on.
    pub async fn decide(
        &self,
        host: &dyn Host,
        command: Command,
        time: Duration,
    ) -> Result<Answer, Undecided> {
        let until = Instant::now() + time;
        let refused = |why| Undecided { ran: Ran::No, why };
        command.check_length().map_err(refused)?;
        let bytes = u32::try_from(command.bytes().max(COMMAND_COUNTS_MIN)).unwrap_or(u32::MAX);
        let Ok(_room) = timeout_at(until, self.deciding.acquire_many(bytes)).await else {
            return Err(refused(String::from("too many changes are waiting")));
        };
        let mut undecided = refused(String::from("they have no leader"));
        loop {
            let left = until.saturating_duration_since(Instant::now());
            if left.is_zero() {
                return Err(undecided);
            }
            let request = ToLeader::Decide(command.clone());
            match timeout(left, self.ask_leader(host, request, left)).await {
                Ok(Ok(LeaderAnswer::Decided(answer))) => {
                    let waits = !(matches!(command, Command::Move { .. })
                        && Defect::ArrivalEnded.is_present());
                    return if waits { self.learn(answer, until).await } else { Ok(answer) };
                }
                Ok(Ok(LeaderAnswer::Failed(why))) => {
                    undecided = Undecided { ran: Ran::Unknown, why };
                }
                Ok(Ok(_)) => {}
                Ok(Err(error)) if error.ran() == Ran::No => {}
                Ok(Err(_)) | Err(_) => {
                    let why = String::from("their leader did not answer");
                    undecided = Undecided { ran: Ran::Unknown, why };
                }
            }
            sleep(REPEAT_AFTER.min(until.saturating_duration_since(Instant::now()))).await;
        }
    }

    /// Waits until the copy of this node has a decision.
    async fn learn(&self, answer: Answer, until: Instant) -> Result<Answer, Undecided> {
        let Answer::Done(revision) = answer else { return Ok(answer) };
        let mut revisions = self.subscribe();
        if timeout_at(until, revisions.wait_for(|known| *known >= revision)).await.is_ok() {
            return Ok(answer);
        }
        let why = String::from("their decision has not reached this node");
        Err(Undecided { ran: Ran::Unknown, why })
    }

    /// Waits until the copy of this node has all decisions that were acknowledged before the call. Only a majority can
    /// confirm that, so the voters decide on a command that changes nothing.
    ///
    /// # Errors
    ///
    /// They did not answer in time.
    pub async fn catch_up(&self, host: &dyn Host, time: Duration) -> Result<(), Undecided> {
        // The answer to `NOTHING` would have no revision to wait for.
        let nothing = Command::Remove { key: RecordKey::new("", ""), expected: Expected::Anything };
        let decided = self.decide(host, nothing, time).await;
        decided.map(drop).map_err(|undecided| Undecided { ran: Ran::No, ..undecided })
    }

    /// Gives up the session and the lead, because this node is about to end.
    pub async fn leave(&self, host: &dyn Host, time: Duration) {
        // Another session would get strict names, which end with this node.
        self.is_leaving.store(true, Ordering::Relaxed);
        let session = self.session();
        self.lease.end();
        if let Some(session) = session
            && let Err(error) = self.decide(host, Command::End { session }, time).await
        {
            tracing::warn!(%error, "strict names of this node are free after its lease");
        }
        if let Some(voter) = self.voter() {
            voter.step_down(host, time).await;
        }
    }

    /// Answers a request of another node.
    pub(crate) async fn answer_leader(&self, from: &PeerId, request: ToLeader) -> LeaderAnswer {
        match (self.voter(), request) {
            (None, _) => LeaderAnswer::NotLeader(self.told().and_then(|(leader, _)| leader)),
            (Some(voter), ToLeader::Decide(command)) => voter.decide(command).await,
            (Some(voter), ToLeader::Renew(session)) => voter.renew(from, session).await,
        }
    }

    /// Answers a message to the store of an era.
    pub(crate) async fn answer_voter(
        &self,
        host: &dyn Host,
        from: &PeerId,
        to: (u16, u64),
        message: &[u8],
    ) -> Vec<u8> {
        // Else this store would answer, by the address of its node, for one that is gone.
        let voter = self.voter().filter(|voter| (voter.era(), voter.store()) == to);
        let answer = match (voter, raft::decode(message)) {
            (None, _) => Ok(VoterAnswer::Gone),
            (Some(voter), Ok(message)) => voter.answer(host, from, message).await,
            (Some(_), Err(error)) => Err(error.to_string()),
        };
        raft::encode(&answer.unwrap_or_else(VoterAnswer::Failed))
    }

    /// Returns the leader, as far as this node knows it.
    fn leader(&self) -> Option<NodeName> {
        match self.voter() {
            Some(voter) => voter.leader(),
            None => self.told().and_then(|(leader, _)| leader),
        }
    }

    /// Sends a request to the leader, as far as this node knows it.
    async fn ask_leader(
        &self,
        host: &dyn Host,
        request: ToLeader,
        within: Duration,
    ) -> Result<LeaderAnswer, CallError> {
        let leader = self.leader().ok_or(CallError::Unavailable)?;
        let log = self.log();
        let answer = if leader == self.me.name {
            self.answer_leader(&self.me, request).await
        } else {
            let peer = host.peer(&leader).ok_or(CallError::Unavailable)?;
            match wire::ask(host, &peer, &Request::Leader(request), within).await {
                Ok(Reply::Leader(answer)) => answer,
                // An answer that cannot be read does not show that nothing was decided.
                Ok(_) | Err(AskError::NoDirectory) => return Err(CallError::Lost),
                Err(AskError::Call(error)) => return Err(error),
            }
        };
        // A session or a revision means nothing in the log that this node has turned to meanwhile.
        if log.is_some() && log != self.log() { Err(CallError::Lost) } else { Ok(answer) }
    }

    fn heard(&self, leader: Option<NodeName>) {
        *self.told.lock().ignore_poison() = Some((leader, Instant::now()));
    }

    fn forget_leader(&self) {
        *self.told.lock().ignore_poison() = None;
    }

    fn told(&self) -> Option<(Option<NodeName>, Instant)> {
        self.told.lock().ignore_poison().clone()
    }

    fn set_voter(&self, voter: Option<Arc<Voter>>) {
        *self.voter.lock().ignore_poison() = voter;
    }

    fn voter(&self) -> Option<Arc<Voter>> {
        self.voter.lock().ignore_poison().clone()
    }
}

impl fmt::Debug for Agreement {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Agreement").field("me", &self.me).finish_non_exhaustive()
    }
}

const _: () = assert!(NEWS_WITHIN.as_millis() < CURRENT_FOR.as_millis(), "an answer is in time");
