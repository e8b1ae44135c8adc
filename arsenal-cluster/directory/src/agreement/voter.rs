//! One voter: its part in the Raft group.

use std::{
    collections::BTreeSet,
    io,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use arsenal_core::{defect::Defect, locks::IgnorePoison as _, name::NodeName};
use arsenal_network::uptime::Uptime;
use openraft::{
    Config, EmptyNode, SnapshotPolicy,
    async_runtime::watch::WatchReceiver as _,
    errors::{ClientWriteError, RaftError},
    raft::AppendEntriesResponse,
};
use tokio::{
    task::JoinSet,
    time::{Instant, timeout},
};

use super::{
    LeaderAnswer, VoterId,
    command::{Command, revision},
    formation::Group,
    hearing::Hearing,
    lease::{ELECTION_MIN, HEARTBEAT, LEADER_LEASE, LEASE, MARGIN},
    log_facts::LogFacts,
    raft::{Log, Machine, Peers, Raft, Snapshot, ToVoter, VoterAnswer, decode, encode},
    shared::Shared,
    state::Agreed,
    storage::{FIRST_ERA, Opened},
};
use crate::Host;

/// Number of decisions between two snapshots, and the number that is kept after one.
const SNAPSHOT_EVERY: u64 = 5_000;
const KEPT_AFTER_SNAPSHOT: u64 = 1_000;

/// Maximum number of entries in one message.
const ENTRIES_MAX: u64 = 256;

/// Maximum time for a new voter to catch up before other steps are considered.
const TAUGHT_WITHIN: Duration = Duration::from_secs(5);

/// The time for which a leader counts after its last message: several of its heartbeats.
const HEARD_WITHIN: Duration = Duration::from_secs(1);

/// A voter that takes part in the agreement.
pub(super) struct Voter {
    id: VoterId,
    era: u16,
    raft: Raft,
    log: Log,
    machine: Machine,
    pub(super) shared: Arc<Shared>,
    pub(super) uptime: Uptime,
    pub(super) hearing: Mutex<Hearing>,
    /// The parts of a snapshot that have arrived.
    incoming: Mutex<Vec<u8>>,
    /// The last time at which a leader reached this voter.
    heard_leader: Mutex<Option<Instant>>,
    /// The time since which this voter knows that the log of its era is settled.
    settled_at: Mutex<Option<Instant>>,
    /// True while this voter takes its records to another log.
    is_finishing: AtomicBool,
    _writing: JoinSet<()>,
}

/// The place of a voter in its node.
pub(super) struct Seat {
    pub(super) node: NodeName,
    pub(super) shared: Arc<Shared>,
    pub(super) host: Arc<dyn Host>,
    pub(super) uptime: Uptime,
}

impl Voter {
    /// Takes part with the store of an era.
    pub(super) async fn start(
        era: u16,
        opened: Opened,
        Seat { node, shared, host, uptime }: Seat,
    ) -> io::Result<Self> {
        let id = VoterId { node, store: opened.store };
        let machine =
            Machine::open(era, Arc::clone(&shared), opened.disk.clone(), &opened.content)?;
        let log = Log::open(opened.disk, &opened.content)?;
        let config = Arc::new(config().validate().map_err(io::Error::other)?);
        let raft = Raft::new(id.clone(), config, Peers { host, era }, log.clone(), machine.clone());
        let raft = raft.await.map_err(io::Error::other)?;
        let (hearing, incoming) = (Mutex::default(), Mutex::default());
        Ok(Self {
            id,
            era,
            raft,
            log,
            machine,
            shared,
            uptime,
            hearing,
            incoming,
            heard_leader: Mutex::default(),
            settled_at: Mutex::default(),
            is_finishing: AtomicBool::new(false),
            _writing: opened.writing,
        })
    }

    pub(super) const fn era(&self) -> u16 {
        self.era
    }

    pub(super) const fn store(&self) -> u64 {
        self.id.store
    }

    /// True if the store of this voter was never used.
    pub(super) fn is_blank(&self) -> bool {
        self.log.is_blank()
    }

    /// Returns the node that leads, if it was heard a moment ago.
    pub(super) fn leader(&self) -> Option<NodeName> {
        Some(self.leading_voter()?.node)
    }

    /// Returns the voter that leads, if it was heard a moment ago. The library remembers a leader for ever.
    pub(super) fn leading_voter(&self) -> Option<VoterId> {
        let leader = self.raft.metrics().borrow_watched().current_leader.clone()?;
        let is_heard = if leader == self.id {
            self.quorum_confirmed().is_some_and(|ago| ago < HEARD_WITHIN)
        } else {
            let heard = *self.heard_leader.lock().ignore_poison();
            heard.is_some_and(|at| at.elapsed() < HEARD_WITHIN)
        };
        is_heard.then_some(leader)
    }

    /// Returns the voters of the group, as far as this one knows.
    pub(super) fn members(&self) -> BTreeSet<VoterId> {
        self.raft.voter_ids().collect()
    }

    /// Returns the node that led last, as far as this voter knows.
    pub(super) fn last_leader(&self) -> Option<NodeName> {
        Some(self.raft.metrics().borrow_watched().current_leader.clone()?.node)
    }

    /// Returns the term and the index of the last entry in the log.
    pub(super) fn last_entry(&self) -> (u64, u64) {
        let last = self.log.last();
        last.map_or((0, 0), |last| (last.leader_id.term, last.index))
    }

    /// Decides on nothing more, and returns the records of all decisions so far. Entries that nobody has confirmed to
    /// this voter count, too.
    pub(super) async fn finish(&self) -> Result<Agreed, String> {
        self.is_finishing.store(true, Ordering::Relaxed);
        if self.leads().is_some() {
            // Changes nothing, and is answered after all earlier commands.
            let last = self.raft.client_write(Command::End { session: 0 });
            let written = timeout(TAUGHT_WITHIN, last).await;
            if !matches!(written, Ok(Ok(_))) {
                self.go_on();
                return Err(String::from("the other voters do not answer"));
            }
        }
        let (_, agreed) = self.shared.copy();
        let mut agreed = Agreed::clone(&agreed);
        for (index, command) in self.log.commands_after(self.machine.applied_index()) {
            agreed.apply(revision(self.era, index), &command);
        }
        Ok(agreed)
    }

    /// Decides again.
    pub(super) fn go_on(&self) {
        self.is_finishing.store(false, Ordering::Relaxed);
    }

    /// True if names can be granted: owners of an earlier log do not act any more.
    pub(super) fn may_grant(&self) -> bool {
        let mut settled_at = self.settled_at.lock().ignore_poison();
        if !self.shared.look(LogFacts::is_settled) {
            *settled_at = None;
            return false;
        }
        let settled_at = settled_at.get_or_insert_with(Instant::now);
        self.era == FIRST_ERA || settled_at.elapsed() > LEADER_LEASE + LEASE + MARGIN
    }

    /// Returns the members of the group, if this voter leads it.
    pub(super) fn leads_group(&self) -> Option<Group> {
        self.leads()?;
        let voters = self.raft.voter_ids().collect();
        Some(Group { voters, learners: self.raft.learner_ids().collect() })
    }

    /// Returns true if the library has given up, usually because of the disk.
    pub(super) fn has_failed(&self) -> bool {
        self.raft.metrics().borrow_watched().running_state.is_err()
    }

    /// Begins the log.
    pub(super) async fn begin(&self, voters: BTreeSet<VoterId>) -> Result<(), String> {
        self.raft.initialize(voters).await.map_err(|error| error.to_string())
    }

    /// Adds a voter that learns first.
    pub(super) async fn teach(&self, new: VoterId) -> Result<(), String> {
        let taught = self.raft.add_learner(new, EmptyNode {}, true);
        match timeout(TAUGHT_WITHIN, taught).await {
            Ok(result) => result.map(drop).map_err(|error| error.to_string()),
            Err(_elapsed) => Err(String::from("it has not caught up yet")),
        }
    }

    /// Replaces the voters of the group.
    pub(super) async fn replace(&self, voters: BTreeSet<VoterId>) -> Result<(), String> {
        let changed = self.raft.change_membership(voters, false);
        match timeout(TAUGHT_WITHIN, changed).await {
            Ok(result) => result.map(drop).map_err(|error| error.to_string()),
            Err(_elapsed) => Err(String::from("the new voters do not answer")),
        }
    }

    /// Ends the voter. Its store can be opened again afterwards.
    pub(super) async fn end(&self) {
        if let Err(error) = self.raft.shutdown().await {
            tracing::warn!(%error, "a voter did not end as it should");
        }
    }

    /// Answers a message of the Raft library.
    pub(super) async fn answer(&self, era: u16, store: u64, message: &[u8]) -> Vec<u8> {
        // Else this store would answer, by the address of its node, for one that is gone.
        if era != self.era || store != self.id.store {
            return encode(&VoterAnswer::Gone);
        }
        let answer = match decode(message) {
            Ok(message) => self.take(message).await,
            Err(error) => Err(error.to_string()),
        };
        encode(&answer.unwrap_or_else(VoterAnswer::Failed))
    }

    async fn take(&self, message: ToVoter) -> Result<VoterAnswer, String> {
        fn failed(error: impl std::fmt::Display) -> String {
            error.to_string()
        }
        let raft = &self.raft;
        match message {
            ToVoter::Append(request) => {
                let answer = raft.append_entries(request).await.map_err(failed)?;
                if !matches!(answer, AppendEntriesResponse::HigherVote(_)) {
                    self.hear_leader();
                }
                Ok(VoterAnswer::Append(answer))
            }
            ToVoter::Vote(request) => {
                raft.vote(request).await.map(VoterAnswer::Vote).map_err(failed)
            }
            ToVoter::PreVote(request) => {
                raft.pre_vote(request).await.map(VoterAnswer::Vote).map_err(failed)
            }
            ToVoter::Transfer(request) => {
                let answer = raft.handle_transfer_leader(request).await;
                answer.map(VoterAnswer::Transfer).map_err(failed)
            }
            ToVoter::Snapshot { vote, meta, offset, part, is_last } => {
                self.hear_leader();
                let data = {
                    let mut incoming = self.incoming.lock().ignore_poison();
                    incoming.truncate(usize::try_from(offset).unwrap_or(usize::MAX));
                    if incoming.len() as u64 != offset {
                        return Err(String::from("a part of the snapshot is missing"));
                    }
                    incoming.extend(part);
                    if !is_last {
                        return Ok(VoterAnswer::Part);
                    }
                    std::mem::take(&mut *incoming)
                };
                let snapshot = Snapshot { meta, snapshot: data };
                let installed = raft.install_full_snapshot(vote, snapshot).await;
                installed.map(VoterAnswer::Snapshot).map_err(failed)
            }
        }
    }

    fn hear_leader(&self) {
        *self.heard_leader.lock().ignore_poison() = Some(Instant::now());
    }

    /// Returns the term of this voter, if it leads, a quorum confirmed that a moment ago, and it knows
    /// all earlier decisions.
    pub(super) fn leads(&self) -> Option<u64> {
        let leader = self.raft.as_leader().ok()?;
        let confirmed = self.quorum_confirmed()?;
        // Until an entry of its own term is applied, decisions of an earlier leader may be missing.
        let knows_all = self.machine.applied_term() == Some(leader.term());
        (confirmed < LEADER_LEASE && knows_all).then(|| leader.term())
    }

    /// Returns how long ago the voters confirmed a message of this leader; `None` if they have not yet.
    fn quorum_confirmed(&self) -> Option<Duration> {
        // The only voter needs no answers, and so the library counts none.
        if self.raft.voter_ids().all(|id| id == self.id) {
            return Some(Duration::ZERO);
        }
        let sent = self.raft.as_leader().ok()?.last_quorum_acked()?;
        Some(openraft::Instant::elapsed(&sent))
    }

    /// Decides on a command, if this voter leads.
    pub(super) async fn decide(&self, command: Command) -> LeaderAnswer {
        let is_refused = self.is_finishing.load(Ordering::Relaxed)
            || (matches!(command, Command::Claim { .. }) && !self.may_grant());
        if is_refused {
            return LeaderAnswer::NotLeader(None);
        }
        match self.raft.client_write(command).await {
            Ok(written) => LeaderAnswer::Decided(*written.response()),
            Err(RaftError::APIError(ClientWriteError::ForwardToLeader(to))) => {
                LeaderAnswer::NotLeader(to.leader_id.map(|id| id.node))
            }
            Err(error) => LeaderAnswer::Failed(error.to_string()),
        }
    }

    /// Lets another voter lead, because this node is about to end.
    pub(super) async fn step_down(&self) {
        let Ok(leader) = self.raft.as_leader() else { return };
        drop(leader);
        let others = self.raft.voter_ids().find(|id| *id != self.id);
        if let Some(next) = others
            && let Err(error) = self.raft.trigger().transfer_leader(next).await
        {
            tracing::debug!(%error, "the voters elect a new leader after this one has gone");
        }
    }
}

fn millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

fn config() -> Config {
    Config {
        cluster_name: String::from("arsenal"),
        heartbeat_interval: millis(HEARTBEAT),
        election_timeout_min: millis(ELECTION_MIN),
        election_timeout_max: millis(LEADER_LEASE),
        install_snapshot_timeout: 5_000,
        snapshot_policy: SnapshotPolicy::LogsSinceLast(SNAPSHOT_EVERY),
        max_in_snapshot_log_to_keep: KEPT_AFTER_SNAPSHOT,
        replication_lag_threshold: SNAPSHOT_EVERY * 2,
        enable_pre_vote: Some(true),
        // A leader sends an entry before it has stored it. If it went on in its term after a crash, it
        // would give the same index to another entry, and the copies would differ for good.
        enable_leader_restore: Some(Defect::LeaderRestored.is_present()),
        // The defaults are for thousands of writers.
        api_channel_size: Some(1_024),
        notification_channel_size: Some(1_024),
        state_machine_channel_size: Some(64),
        api_batch_capacity: ENTRIES_MAX,
        max_append_entries: Some(ENTRIES_MAX),
        log_stage_capacity: Some(16),
        backoff: String::from("50ms 100ms ..400ms"),
        ..Config::default()
    }
}
