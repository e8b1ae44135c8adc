//! Keeps the processes of one share as they are wanted: starts and ends them, and restarts those that fail.

mod moves;
mod upkeep;

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use arsenal_actors::{
    child_start::StartReason,
    instrument::ActorQuota,
    process::{self, Rest, WholeTree},
};
use arsenal_core::{
    context::NodeParts,
    lean::CollectInserting as _,
    process::{ProcessAddress, ProcessName, SandboxId},
};
use arsenal_supervisor::Budget;
use futures_util::{StreamExt as _, stream::FuturesUnordered};
use ractor::ActorCell;
use tokio::{
    sync::{mpsc, oneshot, watch},
    time::{Instant, sleep_until},
};

use self::moves::{Departures, HELD_FOR, HandOverResult};
use super::{
    limits::Gauge,
    processes::{ProcessKey, Wanted},
    starting::Starter,
};
use crate::sandbox::{RestartRules, RestartStrategy, Sandboxes, ShareReport};

/// Time for processes that are no longer wanted to stop before they are killed.
const STOP_WITHIN: Duration = Duration::from_secs(2);

/// The interval at which limits are checked and pauses are renewed.
pub(super) const LOOK_EVERY: Duration = Duration::from_millis(250);

/// Duration of a pause that is not renewed, because the node or this task has failed.
pub(super) const PAUSED_FOR: Duration = Duration::from_secs(30);

/// The end of a process: its local number, and the error if it failed.
pub(super) type End = (u64, Option<String>);

/// A request to the keeper.
#[derive(Debug)]
pub(in crate::sandbox) enum Order {
    /// Restarts all processes, the processes of one blueprint, or the process with this name.
    Restart { only: Option<String>, answer: oneshot::Sender<u32> },
    /// To pause a process that moves to another node, and to return its state.
    HandOver { process: ProcessName, answer: oneshot::Sender<HandOverResult> },
}

/// The state of a share, as its keeper publishes it.
#[derive(Debug, Default, PartialEq)]
pub(super) struct ShareStatus {
    /// The revision of the record that the report is about.
    pub(super) revision: u64,
    pub(super) report: ShareReport,
}

/// The processes of a share while it runs.
pub(super) struct Keeper {
    share: KeptShare,
    /// The request that it has followed last.
    wanted: Arc<Wanted>,
    /// The local numbers of the processes that run.
    running: BTreeMap<ProcessKey, u64>,
    by_local: BTreeMap<u64, ProcessKey>,
    /// The processes that have ended and are not to be started again, each with true if it has
    /// failed.
    over: BTreeMap<ProcessKey, bool>,
    /// The processes whose last start has failed, and the errors.
    unstarted: BTreeMap<ProcessKey, String>,
    failures: u32,
    /// The processes that are started again at this time.
    due: Option<(Instant, BTreeSet<ProcessKey>)>,
    /// The processes that another node is about to take, and the end of the time for it.
    held: BTreeMap<ProcessKey, Instant>,
    departures: Departures,
    /// The processes that were killed because of a limit, and the reason.
    condemned: BTreeMap<u64, String>,
    rules: RestartRules,
    budget: Budget,
    gauge: Gauge,
    last_error: Option<String>,
    gave_up: Option<String>,
    is_paused: bool,
    not_paused: u32,
}

/// The parts that a keeper takes over from the start of its share.
pub(super) struct KeptShare {
    pub(super) sandboxes: Arc<Sandboxes>,
    pub(super) parts: Arc<NodeParts>,
    pub(super) sandbox: SandboxId,
    pub(super) supervisor: ActorCell,
    pub(super) quota: Arc<ActorQuota>,
    pub(super) ends: mpsc::UnboundedReceiver<End>,
    pub(super) orders: mpsc::Receiver<Order>,
    pub(super) wanted: watch::Receiver<Arc<Wanted>>,
    pub(super) status: watch::Sender<ShareStatus>,
}

impl Keeper {
    pub(super) fn new(share: KeptShare) -> Self {
        let wanted = Arc::clone(&share.wanted.borrow());
        let rules = wanted.rules().restart.clone();
        Self {
            wanted,
            running: BTreeMap::new(),
            by_local: BTreeMap::new(),
            over: BTreeMap::new(),
            unstarted: BTreeMap::new(),
            failures: 0,
            due: None,
            held: BTreeMap::new(),
            departures: Departures::default(),
            condemned: BTreeMap::new(),
            budget: budget(&rules),
            rules,
            gauge: Gauge::default(),
            last_error: None,
            gave_up: None,
            is_paused: false,
            not_paused: 0,
            share,
        }
    }

    /// Does the work until the share ends.
    pub(super) async fn run(mut self) {
        if self.share.sandboxes.start_marks().forbid(&self.share.sandbox) {
            self.give_up(String::from("the node died while it was starting these actors")).await;
        }
        self.follow().await;
        loop {
            let next = self.next_look();
            // Biased, so that a simulated world repeats.
            tokio::select! {
                biased;
                why = self.share.quota.refused(), if self.gave_up.is_none() => self.give_up(why).await,
                Some((local, error)) = self.share.ends.recv() => self.ended(local, error).await,
                Some(is_outdated) = self.departures.next(self.wanted.revision()) => {
                    if is_outdated {
                        self.follow().await;
                    }
                }
                Some(order) = self.share.orders.recv() => self.ordered(order).await,
                changed = self.share.wanted.changed() => {
                    if changed.is_err() {
                        return;
                    }
                    self.follow().await;
                }
                () = sleep_until(next) => self.look().await,
            }
            self.tell();
        }
    }

    /// Returns the time at which something is to be done without a reason from outside.
    fn next_look(&self) -> Instant {
        let now = Instant::now();
        let is_watched = self.wanted.rules().limits.is_watched();
        let regular = if is_watched && self.gave_up.is_none() {
            LOOK_EVERY
        } else if self.is_paused {
            PAUSED_FOR / 2
        } else {
            IDLE
        };
        let due = self.due.iter().map(|(at, _)| *at);
        let times = due.chain(self.held.values().copied()).chain([now + regular]);
        times.min().unwrap_or(now + regular)
    }

    /// Brings the processes in line with what is wanted.
    async fn follow(&mut self) {
        let wanted = Arc::clone(&self.share.wanted.borrow_and_update());
        self.wanted = Arc::clone(&wanted);
        if wanted.rules().restart != self.rules {
            self.rules = wanted.rules().restart.clone();
            self.budget = budget(&self.rules);
        }
        let now = Instant::now();
        let keys: BTreeSet<ProcessKey> = wanted.keys().collect_inserting();
        self.over.retain(|key, _| keys.contains(key));
        self.unstarted.retain(|key, _| keys.contains(key));
        self.held.retain(|key, _| !keys.contains(key));
        let surplus: Vec<ProcessKey> =
            self.running.keys().filter(|key| !keys.contains(*key)).cloned().collect();
        let (leaving, surplus): (Vec<_>, Vec<_>) =
            surplus.into_iter().partition(|key| wanted.moves_away(key));
        for key in leaving {
            self.held.entry(key).or_insert(now + HELD_FOR);
        }
        self.end(surplus).await;
        if self.gave_up.is_none() {
            let due = self.due.iter().flat_map(|(_, keys)| keys);
            let waiting: BTreeSet<&ProcessKey> =
                due.chain(self.over.keys()).chain(self.departures.keys()).collect_inserting();
            let missing = keys
                .iter()
                .filter(|key| !self.running.contains_key(*key) && !waiting.contains(key))
                .cloned()
                .collect_inserting();
            self.start(missing, &StartReason::Fresh).await;
        }
        self.pause(wanted.rules().is_paused);
        self.tell();
    }

    /// Starts processes. Those that fail to start count as failed.
    async fn start(&mut self, keys: BTreeSet<ProcessKey>, reason: &StartReason) {
        let wanted = Arc::clone(&self.wanted);
        let KeptShare { sandboxes, parts, sandbox, supervisor, quota, status, .. } = &self.share;
        let starter = Starter { sandboxes, parts, sandbox, wanted: &wanted, quota };
        let is_marked = !keys.is_empty() && *reason == StartReason::Fresh;
        let results = starter.start_all(supervisor, keys, reason, |error| {
            // Further processes may hang just as long, and nobody would wait for that.
            status.send_modify(|told| told.report.start_error = Some(error.to_owned()));
        });
        let results =
            if is_marked { sandboxes.marked(sandbox, results).await } else { results.await };
        let mut failed = BTreeSet::new();
        let mut first_error = None;
        for (key, result) in results {
            match result {
                Ok(local) => self.adopt(key, local),
                Err(error) => {
                    first_error.get_or_insert_with(|| error.clone());
                    self.unstarted.insert(key.clone(), error);
                    failed.insert(key);
                }
            }
        }
        if let Some(why) = self.share.quota.refusal() {
            return self.give_up(why).await;
        }
        let Some(error) = first_error else { return };
        tracing::warn!(sandbox = %self.share.sandbox, count = failed.len(), error, "processes did not start");
        self.failed(failed, None, error).await;
    }

    /// Records that a process has ended. `error` is set if it failed.
    async fn ended(&mut self, local: u64, error: Option<String>) {
        let condemned = self.condemned.remove(&local);
        let Some(key) = self.by_local.remove(&local) else { return };
        self.running.remove(&key);
        self.held.remove(&key);
        // An operator may have replaced it.
        let name = key.name(&self.share.sandbox);
        if self.share.sandboxes.node.processes().refuse_claimed(local).is_err() {
            return self.wait_for(key);
        }
        if let Some(other) =
            name.as_ref().and_then(|name| self.share.sandboxes.node.processes().names().find(name))
        {
            self.adopt(key, other);
            return;
        }
        let was_killed = || self.share.sandboxes.node.processes().was_killed(local);
        match condemned.or(error).or_else(|| was_killed().then(|| String::from("it was killed"))) {
            Some(error) => self.failed([key].into(), Some(local), error).await,
            None => {
                self.over.insert(key, false);
            }
        }
    }

    fn adopt(&mut self, key: ProcessKey, local: u64) {
        self.unstarted.remove(&key);
        self.by_local.insert(local, key.clone());
        self.running.insert(key, local);
    }

    /// Lets an operator replace a process before it counts as missing.
    fn wait_for(&mut self, key: ProcessKey) {
        let at = Instant::now() + REPLACED_WITHIN;
        let (due, keys) = self.due.get_or_insert_with(|| (at, BTreeSet::new()));
        *due = (*due).max(at);
        keys.insert(key);
    }

    /// Handles failed processes by the rules of the sandbox. `local` is the number of the process that has failed; `None`
    /// if it has not started.
    async fn failed(&mut self, keys: BTreeSet<ProcessKey>, local: Option<u64>, error: String) {
        let rules = self.rules.clone();
        self.last_error = Some(error);
        self.failures = self.failures.saturating_add(u32::try_from(keys.len()).unwrap_or(u32::MAX));
        if rules.strategy == RestartStrategy::Never {
            self.over.extend(keys.into_iter().map(|key| (key, true)));
            return;
        }
        // Numbers grow with each start.
        let failed = local.unwrap_or(u64::MAX);
        let running = self.running.iter();
        let others = running.filter(|(_, other)| rules.strategy.includes(&failed, other));
        let others: Vec<ProcessKey> = others.map(|(key, _)| key.clone()).collect();
        let now = Instant::now();
        let Some(delay) = self.budget.take(now) else {
            let error = self.last_error.as_deref().unwrap_or_default();
            let most = rules.max_restarts;
            let seconds = rules.max_seconds;
            return self
                .give_up(format!(
                    "more than {most} restarts in {seconds} s; the last error: {error}"
                ))
                .await;
        };
        self.end(others.clone()).await;
        let (due, waiting) = self.due.get_or_insert_with(|| (now + delay, BTreeSet::new()));
        *due = (*due).max(now + delay);
        waiting.extend(keys.into_iter().chain(others));
    }

    /// Ends all processes until a restart is requested.
    async fn give_up(&mut self, why: String) {
        tracing::warn!(sandbox = %self.share.sandbox, why, "a share of a sandbox has ended");
        self.share.sandboxes.record_happened(&self.share.sandbox, "gave_up", &why);
        self.gave_up = Some(why);
        self.due = None;
        self.end(self.running.keys().cloned().collect()).await;
    }

    /// Ends processes in order, and waits for their ends.
    async fn end(&mut self, keys: Vec<ProcessKey>) {
        let processes = self.share.sandboxes.node.processes();
        let cells = keys.iter().filter_map(|key| {
            let local = self.running.remove(key)?;
            self.by_local.remove(&local);
            processes.find(&ProcessAddress::Id(processes.id(local))).ok()
        });
        let cells: Vec<ActorCell> = cells.collect();
        if cells.is_empty() {
            return;
        }
        let reason = Some(String::from("no longer wanted in its sandbox"));
        let tree = WholeTree::new(processes, reason, STOP_WITHIN, Rest::Killed);
        let ending: FuturesUnordered<_> = cells.iter().map(|cell| tree.stop(cell)).collect();
        let left = ending.collect::<Vec<_>>().await.concat();
        if !left.is_empty() {
            tracing::warn!(sandbox = %self.share.sandbox, processes = left.len(), "processes do not end");
            self.share.sandboxes.shares().linger(&self.share.sandbox, process::cells(left));
        }
    }

    async fn ordered(&mut self, order: Order) {
        match order {
            Order::Restart { only, answer } => {
                let is_meant = |key: &ProcessKey| match &only {
                    None => true,
                    Some(only) => {
                        *only == *key.blueprint
                            || *only == format!("{}.{}", key.blueprint, key.number)
                            || key
                                .name(&self.share.sandbox)
                                .is_some_and(|name| name.as_str() == only)
                    }
                };
                let keys: BTreeSet<ProcessKey> =
                    self.wanted.keys().filter(is_meant).collect_inserting();
                let count = u32::try_from(keys.len()).unwrap_or(u32::MAX);
                let had_given_up = self.gave_up.take().is_some();
                self.budget.renew();
                self.over.retain(|key, _| !keys.contains(key));
                self.end(keys.iter().cloned().collect()).await;
                self.share.quota.reopen();
                self.share.sandboxes.start_marks().forget(|id| *id == self.share.sandbox);
                self.start(keys, &StartReason::Fresh).await;
                let is_paused = self.is_paused;
                self.pause(is_paused);
                if had_given_up {
                    // The others ended as well.
                    self.follow().await;
                }
                self.tell();
                // The caller may have given up.
                let _gone = answer.send(count);
            }
            Order::HandOver { process, answer } => self.hand_over(&process, answer),
        }
    }

    /// Publishes the state of the share for those who ask.
    fn tell(&self) {
        let wanted = &self.wanted;
        let length = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        let report = ShareReport {
            wanted: wanted.count(),
            running: length(self.running.len()),
            actors: 0,
            done: length(self.over.values().filter(|has_failed| !**has_failed).count()),
            failures: self.failures,
            restarts: self.budget.total(),
            not_paused: self.not_paused,
            last_error: self.last_error.clone(),
            start_error: self.unstarted.values().next().cloned(),
            gave_up: self.gave_up.clone(),
            ..ShareReport::default()
        };
        self.share.status.send_if_modified(|told| {
            // Until then, processes still move to other nodes.
            let is_moving = !self.held.is_empty() || self.departures.keys().next().is_some();
            let revision = if is_moving { told.revision } else { wanted.revision() };
            let new = ShareStatus { revision, report };
            let is_changed = *told != new;
            *told = new;
            is_changed
        });
    }
}

/// The time for an operator to replace a process.
const REPLACED_WITHIN: Duration = Duration::from_secs(1);

/// The interval at which a share is looked at that nothing happens to.
const IDLE: Duration = Duration::from_mins(10);

fn budget(rules: &RestartRules) -> Budget {
    Budget::new(rules.max_restarts, Duration::from_secs(rules.max_seconds.into()))
}

impl Drop for Keeper {
    /// Ends the processes, so that a failed keeper leaves none behind without supervision.
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.share.supervisor.kill();
        }
    }
}
