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

use arsenal_core::{
    defect::Defect,
    lean::{CollectInserting as _, inserted},
    locks::IgnorePoison as _,
    name::NodeName,
};
use arsenal_network::uptime::Uptime;
use openraft::{
    ChangeMembers, EmptyNode,
    async_runtime::watch::WatchReceiver as _,
    errors::{ClientWriteError, RaftError},
};
use tokio::{
    sync::watch,
    task::JoinSet,
    time::{Instant, timeout},
};

use super::{
    LeaderAnswer, VoterId,
    answering::IncomingSnapshot,
    change::{Group, LogCopy, Position},
    command::{Command, Expected, NOTHING, Revision, era_of, index_of, revision},
    condition::Progress,
    election::HeardLeader,
    hearing::Hearing,
    lease::{LEADER_LEASE, LEASE, MARGIN},
    log_facts::{CONFIGURED, LogFacts},
    raft::{Log, Machine, Peers, Raft, config},
    shared::Shared,
    storage::{FIRST_ERA, Opened},
};
use crate::Host;

/// The length of the log from which on it is replaced by a snapshot, however few entries it has.
const LOG_BYTES_MAX: usize = 64 << 20;

/// Maximum time for a change of the group before other steps are considered.
const CHANGED_WITHIN: Duration = Duration::from_secs(5);

/// The time from reading a copy for a recovery until the new log is known everywhere. Later decisions are held back.
const PAUSED_FOR: Duration = Duration::from_secs(5);

/// The time for which a leader counts after its last message: several of its heartbeats.
const HEARD_WITHIN: Duration = Duration::from_secs(1);

/// A voter that takes part in the agreement.
pub(super) struct Voter {
    pub(super) id: VoterId,
    era: u16,
    pub(super) raft: Raft,
    pub(super) log: Log,
    machine: Machine,
    pub(super) shared: Arc<Shared>,
    pub(super) uptime: Uptime,
    pub(super) hearing: Mutex<Hearing>,
    /// The parts of a snapshot that have arrived.
    pub(super) incoming: Mutex<Option<IncomingSnapshot>>,
    pub(super) heard_leader: Mutex<Option<HeardLeader>>,
    /// The last time at which this voter granted the pre-vote of one that precedes it.
    pub(super) yielded_at: Arc<Mutex<Option<Instant>>>,
    /// The time since which this voter leads without a majority.
    pub(super) unconfirmed_since: Mutex<Option<Instant>>,
    pub(super) progress: Mutex<Progress>,
    pub(super) started_at: Instant,
    /// True once this voter has had all decisions of a leader.
    pub(super) is_caught_up: AtomicBool,
    /// True while this voter makes the copies equal.
    pub(super) is_repairing: AtomicBool,
    /// True once this voter has handed its leadership over, because its node ends.
    pub(super) has_stepped_down: AtomicBool,
    /// The time since which this voter knows that the log of its era is settled.
    settled_at: Mutex<Option<Instant>>,
    /// True once this voter has seen that its log takes clients.
    is_settled: AtomicBool,
    /// The time until which it refuses clients, because a recovery has read its copy.
    paused_until: Mutex<Option<Instant>>,
    /// The version of the list that the group is to have, and the time since which this voter knows it.
    goal: Mutex<(u64, Instant)>,
    /// Ends the calls to other voters.
    ending: watch::Sender<()>,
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
        let log = Log::open(era, Arc::clone(&shared), opened.disk, &opened.content)?;
        let config = Arc::new(config().validate().map_err(io::Error::other)?);
        let yielded_at = Arc::default();
        let (ending, ended) = watch::channel(());
        let peers = Peers { host, era, yielded_at: Arc::clone(&yielded_at), ended };
        let raft = Raft::new(id.clone(), config, peers, log.clone(), machine.clone());
        let raft = raft.await.map_err(io::Error::other)?;
        // The only voter waits for no cards of others.
        raft.runtime_config().elect(raft.voter_ids().all(|voter| voter == id));
        let hearing = Mutex::default();
        let incoming = Mutex::default();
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
            yielded_at,
            unconfirmed_since: Mutex::default(),
            progress: Mutex::default(),
            started_at: Instant::now(),
            is_caught_up: AtomicBool::new(false),
            is_repairing: AtomicBool::new(false),
            has_stepped_down: AtomicBool::new(false),
            settled_at: Mutex::default(),
            is_settled: AtomicBool::new(false),
            paused_until: Mutex::default(),
            goal: Mutex::new((0, Instant::now())),
            ending,
            _writing: opened.writing,
        })
    }

    pub(super) const fn era(&self) -> u16 {
        self.era
    }

    pub(super) const fn store(&self) -> u64 {
        self.id.store
    }

    /// True if the store of this voter has nothing of a log. It may have a vote.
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
            let heard = self.heard_leader.lock().ignore_poison();
            heard.as_ref().is_some_and(|heard| heard.at.elapsed() < HEARD_WITHIN)
        };
        is_heard.then_some(leader)
    }

    /// Returns the voters of the group, as far as this one knows.
    pub(super) fn members(&self) -> BTreeSet<VoterId> {
        self.raft.voter_ids().collect_inserting()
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

    /// Returns the index of the last entry that is applied.
    pub(super) fn applied_index(&self) -> u64 {
        self.machine.applied_index().unwrap_or_default()
    }

    /// Replaces a log of few but large entries by a snapshot. The library counts only entries.
    pub(super) async fn bound_log(&self) {
        if self.log.bytes() <= LOG_BYTES_MAX {
            return;
        }
        let (snapshot, purged) = {
            let metrics = self.raft.metrics();
            let metrics = metrics.borrow_watched();
            (metrics.snapshot, metrics.purged)
        };
        // Triggers fail only if the library has given up.
        drop(match snapshot.filter(|_| snapshot > purged) {
            Some(snapshot) => self.raft.trigger().purge_log(snapshot.index).await,
            None => self.raft.trigger().snapshot().await,
        });
    }

    /// Returns all that this voter has of its log.
    pub(super) fn copy(&self) -> LogCopy {
        let (confirmed, agreed) = self.shared.copy();
        if self.is_blank() {
            return LogCopy::default();
        }
        // Until the snapshot of its era has arrived, the node still has the state of an earlier one.
        let (confirmed, agreed) = if era_of(confirmed) == self.era {
            (confirmed, agreed)
        } else {
            (revision(self.era, 0), Arc::default())
        };
        let commands = self.log.commands_after(Some(index_of(confirmed))).into_iter();
        let unconfirmed = commands.map(|(index, command)| (revision(self.era, index), command));
        let metrics = self.raft.metrics();
        let group = metrics.borrow_watched().membership_config.get_joint_config().clone();
        let position = Position { confirmed, last_entry: Some(self.last_entry()) };
        LogCopy { position, agreed, unconfirmed: unconfirmed.collect(), group }
    }

    /// Refuses clients for the time in which a new log takes the place of this one, and waits for their earlier commands.
    pub(super) async fn pause(&self) {
        *self.paused_until.lock().ignore_poison() = Some(Instant::now() + PAUSED_FOR);
        if self.leads().is_some() {
            // Without an answer, the entries are in the copy all the same.
            let _written = timeout(LEADER_LEASE, self.raft.client_write(NOTHING)).await.map(drop);
        }
    }

    /// Returns the time for which the list with this version has been the goal of this voter.
    pub(super) fn time_with_goal(&self, version: u64) -> Duration {
        let (known, since) = &mut *self.goal.lock().ignore_poison();
        if std::mem::replace(known, version) != version {
            *since = Instant::now();
        }
        since.elapsed()
    }

    /// Lets the log say who began it, and for which list its group is complete.
    pub(super) async fn write_facts(&self, list: u64) -> Result<(), String> {
        let (facts, expected) = match self.shared.look(LogFacts::read) {
            Some(known) => (LogFacts { list: known.list.max(list), ..known }, Expected::Anything),
            // An earlier leader may have written them in an entry that is not applied yet.
            None => (LogFacts { begun_by: self.store(), list, begun_for: 0 }, Expected::Nothing),
        };
        let put = Command::Put { key: LogFacts::key(), value: facts.to_text(), expected };
        self.raft.client_write(put).await.map(drop).map_err(|error| error.to_string())
    }

    /// Returns true if the log has its facts, which distinguish it from other logs, and a majority
    /// of its voters has the log. Before that, a decision could be lost with one disk, or in a
    /// recovery.
    async fn takes_clients(&self) -> bool {
        if self.is_settled.load(Ordering::Relaxed) {
            return true;
        }
        if self.shared.look(LogFacts::read).is_none() && self.write_facts(CONFIGURED).await.is_err()
        {
            return false;
        }
        let is_settled = self.shared.look(LogFacts::is_settled);
        self.is_settled.store(is_settled, Ordering::Relaxed);
        is_settled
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

    /// Returns the members of the group, if this voter leads it. `choice` is the revision of the last choice of voters.
    pub(super) fn leads_group(&self, choice: Revision) -> Option<Group> {
        self.leads()?;
        let metrics = self.raft.metrics();
        let metrics = metrics.borrow_watched();
        let membership = &metrics.membership_config;
        let mut sets = membership.get_joint_config().clone();
        if Defect::JointKept.is_present() {
            sets = vec![membership.voter_ids().collect_inserting()];
        }
        let changed_at = membership.log_id().map(|id| id.index);
        let needed = changed_at.max(Some(index_of(choice)));
        let progress = metrics.replication.iter().flatten();
        let caught_up = progress.filter(|(_, matched)| matched.map(|id| id.index) >= needed);
        Some(Group {
            is_joint: sets.len() > 1,
            voters: sets.pop()?,
            learners: membership.membership().non_write_voter_ids().collect_inserting(),
            caught_up: caught_up.map(|(id, _)| id.clone()).collect_inserting(),
        })
    }

    /// Returns the reason for which the library has given up, usually an error of the disk.
    pub(super) fn failure(&self) -> Option<String> {
        self.raft.metrics().borrow_watched().running_state.as_ref().err().map(ToString::to_string)
    }

    /// Begins the log.
    pub(super) async fn begin(&self, voters: BTreeSet<VoterId>) -> Result<(), String> {
        self.raft.initialize(voters).await.map_err(|error| error.to_string())
    }

    /// Adds a voter that learns first.
    pub(super) async fn teach(&self, new: VoterId) -> Result<(), String> {
        let learners = inserted([(new, EmptyNode {})]);
        self.change_group(ChangeMembers::AddNodes(learners)).await
    }

    /// Removes a learner.
    pub(super) async fn dismiss(&self, learner: VoterId) -> Result<(), String> {
        self.change_group(ChangeMembers::RemoveNodes(inserted([learner]))).await
    }

    /// Replaces the voters of the group.
    pub(super) async fn replace(&self, voters: BTreeSet<VoterId>) -> Result<(), String> {
        self.change_group(ChangeMembers::ReplaceAllVoters(voters)).await
    }

    async fn change_group(&self, change: ChangeMembers<VoterId, EmptyNode>) -> Result<(), String> {
        match timeout(CHANGED_WITHIN, self.raft.change_membership(change, false)).await {
            Ok(result) => result.map(drop).map_err(|error| error.to_string()),
            Err(_elapsed) => Err(String::from("too few voters answer")),
        }
    }

    /// Ends the voter. Its store can be opened again afterwards.
    pub(super) async fn end(&self) {
        if let Err(error) = self.raft.try_shutdown().await {
            tracing::warn!(%error, "a voter did not end as it should");
        }
        self.ending.send_replace(());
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
    pub(super) fn quorum_confirmed(&self) -> Option<Duration> {
        // The only voter needs no answers, and so the library counts none.
        if self.raft.voter_ids().all(|id| id == self.id) {
            return Some(Duration::ZERO);
        }
        let sent = self.raft.as_leader().ok()?.last_quorum_acked()?;
        Some(openraft::Instant::elapsed(&sent))
    }

    /// Decides on a command, if this voter leads.
    pub(super) async fn decide(&self, command: Command) -> LeaderAnswer {
        let paused_until = *self.paused_until.lock().ignore_poison();
        let is_refused = paused_until.is_some_and(|until| Instant::now() < until)
            || self.is_repairing.load(Ordering::Relaxed)
            || (matches!(command, Command::Claim { .. }) && !self.may_grant());
        if is_refused || !self.takes_clients().await {
            return LeaderAnswer::NotLeader(None);
        }
        // A node of an earlier release does not check this. The entry would stop all later ones.
        if let Err(why) = command.check_length() {
            return LeaderAnswer::Failed(why);
        }
        match self.raft.client_write(command).await {
            Ok(written) => LeaderAnswer::Decided(*written.response()),
            Err(RaftError::APIError(ClientWriteError::ForwardToLeader(to))) => {
                LeaderAnswer::NotLeader(to.leader_id.map(|id| id.node))
            }
            Err(error) => LeaderAnswer::Failed(error.to_string()),
        }
    }
}

#[cfg(test)]
#[path = "voter_tests.rs"]
mod tests;
