//! Keeps the group of voters in line with the voter list of the cluster, and begins a new log if there is no other
//! way.

use std::{
    collections::BTreeSet,
    io,
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use arsenal_core::{lean::CollectInserting as _, locks::IgnorePoison as _, name::NodeName};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use tokio::time::{Instant, timeout};

use super::{
    Agreed, Agreement, LeaderAnswer, ToLeader,
    command::{Command, Expected, RecordKey, era_of, revision},
    condition::StoreFailure,
    formation::{Situation, Step, VoterCard, is_settled, next_step},
    log_facts::LogFacts,
    raft,
    storage::{Opened, Storage},
    voter::{Seat, Voter},
};
use crate::{
    Host,
    agreement::{Reply, Request},
    wire,
};

/// The interval at which voters look for their next step, if nothing changes.
const STEP_EVERY: Duration = Duration::from_millis(250);

/// The time between two attempts to open a store that has failed.
const REOPEN_EVERY: Duration = Duration::from_secs(1);

/// The time for a leader to decide on a record.
pub(super) const DECIDED_WITHIN: Duration = Duration::from_secs(2);

/// Number of records that are merged at the same time.
const MERGED_AT_ONCE: usize = 64;

/// The value of the record that says that a log has the records of another one.
const INCLUDED: &str = "true";

/// The version of voter lists that no operator chose.
const CONFIGURED: u64 = 1;

impl Agreement {
    /// Opens the store, if this node votes.
    ///
    /// # Errors
    ///
    /// The store cannot be read; the error names its file. A full disk is no error: the node follows the other voters
    /// until it can vote.
    pub async fn start(&self, host: &Arc<dyn Host>) -> io::Result<()> {
        if !host.voters().nodes.contains(&self.me.name) {
            *self.store_failure.lock().ignore_poison() = None;
            return Ok(());
        }
        if self.voter().is_some() {
            return Ok(());
        }
        let opened = async {
            let (era, opened) = self.storage.apart(Storage::open_newest).await?;
            self.open(host, era, opened).await
        };
        let Err(error) = opened.await else { return Ok(()) };
        self.store_failed(error.to_string());
        let is_full =
            matches!(error.kind(), io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded);
        if is_full { Ok(()) } else { Err(error) }
    }

    fn store_failed(&self, why: String) {
        if self.store_error().as_ref() != Some(&why) {
            tracing::error!(error = why, "this node cannot vote: its store has failed");
        }
        *self.store_failure.lock().ignore_poison() = Some(StoreFailure { why, at: Instant::now() });
    }

    /// Opens the store of an era without blocking the runtime.
    pub(super) async fn open_store(&self, era: u16) -> io::Result<Opened> {
        self.storage.apart(move |storage| storage.open(era)).await
    }

    async fn open(&self, host: &Arc<dyn Host>, era: u16, opened: Opened) -> io::Result<()> {
        let seat = Seat {
            node: self.me.name.clone(),
            shared: Arc::clone(&self.shared),
            host: Arc::clone(host),
            uptime: self.uptime.clone(),
        };
        let voter = Voter::start(era, opened, seat).await?;
        self.set_voter(Some(Arc::new(voter)));
        // The store before this one is not needed any more.
        self.has_taken_along.store(false, Ordering::Relaxed);
        Ok(())
    }

    async fn close(&self, voter: &Voter) {
        self.set_voter(None);
        voter.end().await;
    }

    /// Returns what other nodes need to know of the store of this node; `None` if it does not vote.
    pub fn card(&self) -> Option<VoterCard> {
        let voter = self.voter()?;
        let revision = self.revision();
        // Before the new era has reached this node, it still shows the state of the one before.
        let is_of_era = era_of(revision) == voter.era();
        let facts = self.look(LogFacts::read).filter(|_| is_of_era);
        let leader = voter.leading_voter();
        Some(VoterCard {
            era: voter.era(),
            store: voter.store(),
            is_blank: voter.is_blank(),
            begun_by: facts.map(|facts| facts.begun_by),
            revision,
            last_entry: voter.last_entry(),
            is_led: leader.is_some(),
            led_by: leader.map(|leader| leader.store),
        })
    }

    /// Returns the nodes that vote in the log, as far as this voter knows. They follow the voter list with a delay.
    #[doc(hidden)]
    pub fn voting_nodes(&self) -> BTreeSet<NodeName> {
        self.voter().iter().flat_map(|voter| voter.members()).map(|id| id.node).collect_inserting()
    }

    /// Returns true if this node has a disk for the log, and no error from it.
    #[doc(hidden)]
    pub fn can_store(&self) -> bool {
        !matches!(self.storage, Storage::Memory) && self.store_error().is_none()
    }

    /// Identifies the log that this node knows decisions of.
    pub(super) fn log(&self) -> Option<u64> {
        Some(self.look(LogFacts::read)?.begun_by)
    }

    /// Keeps the members of the Raft group in line with the voters of the cluster.
    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    pub(super) async fn keep_membership(&self, host: &Arc<dyn Host>) {
        let mut changes = host.changes();
        loop {
            // Also on nodes that do not vote: the time is that since the last look.
            self.leaderless();
            if let Err(error) = self.step(host).await {
                tracing::debug!(%error, "the voters have not changed yet");
            }
            // The end of the node is noticed elsewhere.
            let _changed = timeout(STEP_EVERY, changes.changed()).await;
        }
    }

    async fn step(&self, host: &Arc<dyn Host>) -> Result<(), String> {
        fn text(error: impl std::fmt::Display) -> String {
            error.to_string()
        }
        let (Some(voter), Some(own)) = (self.voter(), self.card()) else {
            let failed_at = self.store_failure.lock().ignore_poison().as_ref().map(|it| it.at);
            let is_ready = match failed_at {
                Some(at) => at.elapsed() >= REOPEN_EVERY,
                // The node became a voter while it was running.
                None => self.take_along(&**host).await?,
            };
            return if is_ready { self.start(host).await.map_err(text) } else { Ok(()) };
        };
        if let Some(why) = voter.failure() {
            self.store_failed(why);
            self.close(&voter).await;
            return Ok(());
        }
        if self.store_error().is_none() {
            *self.store_failure.lock().ignore_poison() = None;
        }
        let chosen = host.voters();
        let mut cards = host.voter_cards();
        cards.insert(self.me.name.clone(), own);
        let known = self.look(LogFacts::read);
        let situation = Situation {
            me: self.me.name.clone(),
            voters: chosen.nodes,
            is_new_choice: chosen.version > known.map_or(CONFIGURED, |facts| facts.list),
            cards,
            members: voter.members(),
            leader: voter.last_leader(),
            leaderless: self.leaderless(),
            leads: voter.leads_group(),
        };
        match next_step(&situation) {
            Step::Wait => {
                if is_settled(&situation) {
                    self.tell_log(&voter, known, chosen.version).await;
                } else if known.is_none() && situation.leads.is_some() {
                    // Other voters were chosen at once. Without its facts, nobody would merge this log.
                    self.tell_log(&voter, known, CONFIGURED).await;
                }
                self.take_along(&**host).await?;
            }
            Step::Leave => self.close(&voter).await,
            Step::Begin(voters) => voter.begin(voters).await?,
            Step::Teach(new) => voter.teach(new).await?,
            Step::Replace(voters) => voter.replace(voters).await?,
            Step::Found(era) => self.found(host, &voter, era).await.map_err(text)?,
            Step::Merge(era) => {
                let agreed = voter.finish().await?;
                if let Err(error) = merge(host, &agreed, &situation, era).await {
                    voter.go_on();
                    return Err(error);
                }
                self.join(host, &voter, era).await.map_err(text)?;
            }
            Step::Join(era) => self.join(host, &voter, era).await.map_err(text)?,
        }
        Ok(())
    }

    /// Begins the log of a new era.
    async fn found(&self, host: &Arc<dyn Host>, voter: &Voter, era: u16) -> io::Result<()> {
        let known = self.look(LogFacts::read);
        tracing::warn!(era, "the voters begin a new log, with the records of this node");
        let agreed = voter.finish().await.map_err(io::Error::other)?;
        self.close(voter).await;
        self.lease.end();
        let mut opened = self.open_store(era).await?;
        let first = revision(era, raft::FIRST_INDEX);
        let mut new = agreed.only_records(first);
        if let Some(before) = known {
            new = new.with(first, &LogFacts::includes(before.begun_by), INCLUDED);
        }
        let facts = LogFacts { begun_by: opened.store, list: 0 };
        let new = new.with(first, &LogFacts::key(), &facts.to_text());
        let content = raft::first_content(&self.me.name, opened.store, &new);
        opened.begin(content).await?;
        self.open(host, era, opened).await
    }

    async fn join(&self, host: &Arc<dyn Host>, voter: &Voter, era: u16) -> io::Result<()> {
        tracing::info!(era, "the voters began a new log, which replaces that of this node");
        self.close(voter).await;
        self.lease.end();
        self.open(host, era, self.open_store(era).await?).await
    }

    /// Lets the log say who began it, and which voter list it follows.
    async fn tell_log(&self, voter: &Voter, known: Option<LogFacts>, list: u64) {
        let begun_by = known.map_or_else(|| voter.store(), |facts| facts.begun_by);
        let facts = LogFacts { begun_by, list: known.map_or(list, |facts| facts.list.max(list)) };
        if known != Some(facts) {
            let (key, value) = (LogFacts::key(), facts.to_text());
            let put = Command::Put { key, value, expected: Expected::Anything };
            // Without a majority, there is no answer. The next step looks again.
            let _decided = timeout(DECIDED_WITHIN, voter.decide(put)).await.map(drop);
        }
    }
}

/// Adds the records of a log to another one, through a function that lets its voters decide. Records that exist there
/// stay. The last command says that all are there.
pub(super) async fn add_records<Decided>(
    agreed: &Agreed,
    decide: impl Fn(Command) -> Decided,
) -> Result<(), String>
where
    Decided: Future<Output = Result<(), String>>,
{
    let put = |key: RecordKey, value: &str| Command::Put {
        key,
        value: value.into(),
        expected: Expected::Nothing,
    };
    let records = agreed.all_records().iter().filter(|(key, _)| **key != LogFacts::key());
    let puts: Vec<Command> = records.map(|(key, row)| put(key.clone(), &row.value)).collect();
    let decided = stream::iter(puts).map(&decide).buffer_unordered(MERGED_AT_ONCE);
    decided.try_collect::<()>().await?;
    match LogFacts::read(agreed) {
        Some(facts) => decide(put(LogFacts::includes(facts.begun_by), INCLUDED)).await,
        None => Ok(()),
    }
}

/// Adds the records of the own group to those of a new era.
async fn merge(
    host: &Arc<dyn Host>,
    agreed: &Agreed,
    situation: &Situation,
    era: u16,
) -> Result<(), String> {
    let is_led = |card: &VoterCard| card.era == era && card.is_led;
    let leader = situation.cards.iter().find(|(_, card)| is_led(card));
    let leader = leader.and_then(|(node, _)| host.peer(node)).ok_or("it has no leader yet")?;
    let decide = |put| {
        let (host, leader) = (Arc::clone(host), leader.clone());
        async move {
            let request = Request::Leader(ToLeader::Decide(put));
            match wire::ask(&*host, &leader, &request, DECIDED_WITHIN).await {
                Ok(Reply::Leader(LeaderAnswer::Decided(_))) => Ok(()),
                answer => Err(format!("a record was not taken over: {answer:?}")),
            }
        }
    };
    add_records(agreed, decide).await
}
