//! The shares of sandboxes on a node, from before the start of their first process.

mod experiments;

use std::{
    collections::{BTreeMap, VecDeque},
    sync::{Arc, Mutex, MutexGuard},
    time::Duration,
};

use arsenal_actors::instrument::{ActorQuota, TasksNoted};
use arsenal_core::{
    error::OperationError, locks::IgnorePoison as _, name::NodeName, process::SandboxId,
};
use ractor::{ActorCell, ActorStatus};
use tokio::{
    sync::{mpsc, watch},
    task::JoinSet,
    time::Instant,
};

use super::{
    Wanted,
    hosted::HostedShare,
    keeper::{Order, ShareStatus},
};
use crate::sandbox::{
    ShareRequest,
    runs::{AppliedFault, Run},
};

/// The time for which a share that was ended here cannot be started, because the requests to start
/// and to end it may overtake each other. Longer than the longest wait of a request.
const ENDED_FOR: Duration = Duration::from_mins(1);

/// The time for which a given-up share is remembered, so that its owner can come back and learn of
/// the loss.
const GIVEN_UP_FOR: Duration = Duration::from_hours(24);

/// Maximum number of ended shares that are remembered; the oldest is forgotten first.
const ENDED_MAX: usize = 10_000;

/// The shares by sandbox, and the recently ended ones.
#[derive(Debug, Default)]
pub struct Shares(Mutex<Table>);

#[derive(Debug, Default)]
struct Table {
    shares: BTreeMap<SandboxId, Share>,
    /// Ended shares, in the order of their end.
    ended: VecDeque<(SandboxId, Instant)>,
    /// The supervisors of ended shares, until their processes have given up their names.
    stopping: BTreeMap<SandboxId, ActorCell>,
    /// Processes of ended shares that did not end with them.
    lingering: BTreeMap<SandboxId, Vec<ActorCell>>,
    /// Shares that were ended here while their owner could not be reached. The owner may still be
    /// running and must learn of their end.
    given_up: BTreeMap<SandboxId, GivenUp>,
}

#[derive(Clone, Copy, Debug)]
struct GivenUp {
    owner_generation: u64,
    processes: u32,
    at: Instant,
}

#[derive(Debug)]
struct Share {
    /// The generation of the owner that requested the share.
    owner_generation: u64,
    /// The supervisor of all its processes; `None` until it has started, and if they run in a process of their own.
    supervisor: Option<ActorCell>,
    /// The limit on its actors; set with the supervisor.
    quota: Option<Arc<ActorQuota>>,
    /// The name of the sandbox, for people.
    name: Option<String>,
    reserved_at: Instant,
    /// `None` until the share runs.
    keeper: Option<KeeperHandle>,
    /// `None` unless its processes run in an operating system process of their own.
    host: Option<Arc<HostedShare>>,
    /// True once the voters know the sandbox.
    is_agreed: bool,
    /// The experiments, the latest last.
    runs: Vec<Run>,
    /// The faults that go on, each with its end.
    faults: Vec<(AppliedFault, Instant)>,
    /// Lets actors in the sandbox find the names that belong to it.
    _tasks: TasksNoted,
}

/// The task that keeps the processes of a share. It ends when this value is dropped.
#[derive(Debug)]
pub(in crate::sandbox) struct KeeperHandle {
    _task: JoinSet<()>,
    wanted: watch::Sender<Arc<Wanted>>,
    pub(super) orders: mpsc::Sender<Order>,
    pub(super) status: watch::Receiver<ShareStatus>,
}

impl KeeperHandle {
    pub(super) fn start(
        work: impl Future<Output = ()> + Send + 'static,
        wanted: watch::Sender<Arc<Wanted>>,
        orders: mpsc::Sender<Order>,
        status: watch::Receiver<ShareStatus>,
    ) -> Self {
        let mut task = JoinSet::new();
        task.spawn(work);
        Self { _task: task, wanted, orders, status }
    }
}

/// The state in which a share was when it was ended.
#[derive(Debug)]
pub(in crate::sandbox) enum Taken {
    /// There was no such share.
    Nothing,
    /// The share was only reserved. Its start finds the reservation gone, and ends the processes
    /// that it has started.
    Reserved,
    /// The supervisor of its processes.
    Running(ActorCell),
    /// The operating system process of its processes.
    Hosted(Arc<HostedShare>),
    /// The share was ended before, but these processes are still alive.
    Lingering(Vec<ActorCell>),
}

impl Shares {
    /// Reserves a share that is about to be started.
    ///
    /// # Errors
    ///
    /// `conflict` if this node has a share of the sandbox, or had one that was ended recently.
    pub(super) fn reserve(
        &self,
        request: &ShareRequest,
        now: Instant,
    ) -> Result<(), OperationError> {
        let ShareRequest { sandbox: id, owner_generation, .. } = request;
        // A decision of the voters is newer than any end.
        let is_agreed = request.rules.revision > 0;
        let mut table = self.table();
        if table.shares.contains_key(id) {
            let detail = format!("this node already runs a share of `{id}`");
            return Err(OperationError::conflict(detail));
        }
        table.forget(now);
        if !is_agreed && table.ended.iter().any(|(ended, _)| ended == id) {
            return Err(was_ended(id));
        }
        if table.stopping.contains_key(id) {
            return Err(OperationError::conflict(format!(
                "an earlier share of `{id}` is still ending"
            )));
        }
        table.given_up.remove(id);
        let owner_generation = *owner_generation;
        let (supervisor, keeper, host, tasks) = (None, None, None, TasksNoted::default());
        let share = Share {
            owner_generation,
            supervisor,
            quota: None,
            name: request.name.clone(),
            reserved_at: now,
            keeper,
            host,
            is_agreed,
            runs: Vec::new(),
            faults: Vec::new(),
            _tasks: tasks,
        };
        table.shares.insert(id.clone(), share);
        Ok(())
    }

    /// Records that the voters know a sandbox, and passes on what they want of the share. Returns false if this node
    /// runs no share of it, and is not starting one.
    pub(in crate::sandbox) fn follow(&self, id: &SandboxId, wanted: Arc<Wanted>) -> bool {
        let mut table = self.table();
        let Some(share) = table.shares.get_mut(id) else { return false };
        share.is_agreed = true;
        if let Some(host) = &share.host {
            host.follow(Arc::clone(&wanted));
        }
        if let Some(keeper) = &share.keeper {
            keeper.wanted.send_if_modified(|known| {
                let is_newer = known.revision() < wanted.revision();
                if is_newer {
                    *known = wanted;
                }
                is_newer
            });
        }
        true
    }

    /// True if this node has a share of a sandbox.
    pub(in crate::sandbox) fn contains(&self, id: &SandboxId) -> bool {
        self.table().shares.contains_key(id)
    }

    /// Returns the time since the start of a share.
    pub(in crate::sandbox) fn age(&self, id: &SandboxId) -> Option<Duration> {
        Some(self.table().shares.get(id)?.reserved_at.elapsed())
    }

    /// Returns the limit on the actors of a share.
    pub(crate) fn quota(&self, id: &SandboxId) -> Option<Arc<ActorQuota>> {
        self.table().shares.get(id)?.quota.clone()
    }

    /// Returns the shares that were given up or have a process that does not start, each with the name of its sandbox
    /// and the reason.
    pub(crate) fn stopped(&self) -> Vec<(SandboxId, Option<String>, String)> {
        let table = self.table();
        let stopped = table.shares.iter().filter_map(|(id, share)| {
            let why = match &share.keeper {
                Some(keeper) => {
                    let ShareStatus { report, start_error, .. } = &*keeper.status.borrow();
                    let why = report.gave_up.as_ref().or(start_error.as_ref());
                    why.filter(|_| report.missing() > 0).cloned()
                }
                None => share.host.as_ref()?.stopped(),
            };
            Some((id.clone(), share.name.clone(), why?))
        });
        stopped.collect()
    }

    /// Returns the shares of sandboxes that the voters knew at some time.
    pub(in crate::sandbox) fn agreed(&self) -> Vec<SandboxId> {
        let table = self.table();
        let agreed = table.shares.iter().filter(|(_, share)| share.is_agreed);
        agreed.map(|(id, _)| id.clone()).collect()
    }

    /// Sets the keeper of a share that has started.
    ///
    /// # Errors
    ///
    /// `conflict` if the share was ended in the meantime.
    pub(super) fn keep(&self, id: &SandboxId, keeper: KeeperHandle) -> Result<(), OperationError> {
        let mut table = self.table();
        let share = table.shares.get_mut(id).ok_or_else(|| was_ended(id))?;
        share.keeper = Some(keeper);
        Ok(())
    }

    /// Sets the operating system process of a reserved share.
    ///
    /// # Errors
    ///
    /// `conflict` if the share was ended in the meantime.
    pub(super) fn host(
        &self,
        id: &SandboxId,
        host: Arc<HostedShare>,
    ) -> Result<(), OperationError> {
        let mut table = self.table();
        let share = table.shares.get_mut(id).ok_or_else(|| was_ended(id))?;
        share.host = Some(host);
        Ok(())
    }

    /// Returns the number of processes that should run and do not, by sandbox.
    pub(in crate::sandbox) fn missing(&self) -> BTreeMap<SandboxId, u32> {
        let table = self.table();
        let missing = table.shares.iter().filter_map(|(id, share)| {
            let missing = match (&share.keeper, &share.host) {
                (Some(keeper), _) => keeper.status.borrow().report.missing(),
                (None, Some(host)) => host.missing(),
                (None, None) => 0,
            };
            (missing > 0).then(|| (id.clone(), missing))
        });
        missing.collect()
    }

    /// Returns the number of failures in a share so far.
    pub(in crate::sandbox) fn failures(&self, id: &SandboxId) -> u32 {
        self.keeper(id, |keeper| keeper.status.borrow().report.failures).unwrap_or_default()
    }

    /// Returns the operating system process of a share, if it has one.
    pub(in crate::sandbox) fn hosted(&self, id: &SandboxId) -> Option<Arc<HostedShare>> {
        self.table().shares.get(id)?.host.clone()
    }

    /// True if the share of a sandbox follows its record of this revision.
    pub(in crate::sandbox) fn has_followed(&self, id: &SandboxId, revision: u64) -> bool {
        let table = self.table();
        let share = table.shares.get(id).filter(|share| share.is_agreed);
        share.is_some_and(|share| match (&share.keeper, &share.host) {
            (Some(keeper), _) => keeper.wanted.borrow().revision() >= revision,
            (None, Some(host)) => host.has_followed(revision),
            (None, None) => false,
        })
    }

    /// Looks at the keeper of a share; `None` if there is none.
    pub(super) fn keeper<T>(
        &self,
        id: &SandboxId,
        look: impl FnOnce(&KeeperHandle) -> T,
    ) -> Option<T> {
        self.table().shares.get(id)?.keeper.as_ref().map(look)
    }

    /// Returns the supervisor of a share that has started.
    pub(in crate::sandbox) fn supervisor(&self, id: &SandboxId) -> Option<ActorCell> {
        self.table().shares.get(id)?.supervisor.clone()
    }

    /// Ends all keepers, because the node ends.
    pub(crate) fn close(&self) {
        let shares = std::mem::take(&mut self.table().shares);
        for host in shares.into_values().filter_map(|share| share.host) {
            host.abort();
        }
    }

    /// Sets the supervisor and the quota of a reserved share.
    ///
    /// # Errors
    ///
    /// `conflict` if the share was ended in the meantime.
    pub(super) fn fill(
        &self,
        id: &SandboxId,
        supervisor: ActorCell,
        quota: Arc<ActorQuota>,
    ) -> Result<(), OperationError> {
        let mut table = self.table();
        let share = table.shares.get_mut(id).ok_or_else(|| was_ended(id))?;
        (share.supervisor, share.quota) = (Some(supervisor), Some(quota));
        Ok(())
    }

    /// Removes a share. For a while, no share of this sandbox can be started here.
    pub(in crate::sandbox) fn end(&self, id: &SandboxId, now: Instant) -> Taken {
        let mut table = self.table();
        table.forget(now);
        table.ended.retain(|(ended, _)| ended != id);
        while table.ended.len() >= ENDED_MAX {
            table.ended.pop_front();
        }
        table.ended.push_back((id.clone(), now));
        match table.shares.remove(id) {
            None => table.lingering.remove(id).map_or(Taken::Nothing, Taken::Lingering),
            Some(Share { host: Some(host), .. }) => Taken::Hosted(host),
            Some(Share { supervisor: None, .. }) => Taken::Reserved,
            // Its keeper ends here, so that it starts nothing meanwhile.
            Some(Share { supervisor: Some(supervisor), .. }) => {
                table.stopping.insert(id.clone(), supervisor.clone());
                Taken::Running(supervisor)
            }
        }
    }

    /// Remembers processes that should have ended and are still alive. Their share may go on.
    pub(in crate::sandbox) fn linger(&self, id: &SandboxId, cells: Vec<ActorCell>) {
        self.table().lingering.entry(id.clone()).or_default().extend(cells);
    }

    /// Returns the ended shares with processes that are still alive.
    pub(crate) fn lingering(&self) -> Vec<SandboxId> {
        let table = self.table();
        let ended = table.lingering.keys().filter(|id| !table.shares.contains_key(*id));
        ended.cloned().collect()
    }

    /// Takes all these processes, to end them again.
    pub(in crate::sandbox) fn take_lingering(&self) -> BTreeMap<SandboxId, Vec<ActorCell>> {
        std::mem::take(&mut self.table().lingering)
    }

    /// Records that a share was ended whose owner cannot be reached, with the number of its
    /// processes.
    pub(in crate::sandbox) fn give_up(
        &self,
        id: &SandboxId,
        owner_generation: u64,
        processes: usize,
    ) {
        let at = Instant::now();
        let processes = u32::try_from(processes).unwrap_or(u32::MAX);
        let given_up = &mut self.table().given_up;
        if given_up.len() < ENDED_MAX {
            given_up.insert(id.clone(), GivenUp { owner_generation, processes, at });
        }
    }

    /// Returns the number of processes in given-up shares, by sandbox, for the owners that can be
    /// reached.
    pub(in crate::sandbox) fn given_up(
        &self,
        is_there: impl Fn(&SandboxId, u64) -> bool,
    ) -> BTreeMap<SandboxId, u32> {
        let table = self.table();
        let heard =
            table.given_up.iter().filter(|(id, share)| is_there(id, share.owner_generation));
        heard.map(|(id, share)| (id.clone(), share.processes)).collect()
    }

    /// Forgets a given-up share that its owner no longer needs to learn of.
    pub(in crate::sandbox) fn forget(&self, id: &SandboxId) {
        self.table().given_up.remove(id);
    }

    /// Forgets given-up shares that are too old, or whose owner has restarted.
    pub(in crate::sandbox) fn forget_given_up(
        &self,
        has_restarted: impl Fn(&SandboxId, u64) -> bool,
    ) {
        self.table().given_up.retain(|id, share| {
            share.at.elapsed() < GIVEN_UP_FOR && !has_restarted(id, share.owner_generation)
        });
    }

    /// Returns the shares that only their owner knows so far, each with the generation of its owner.
    pub(crate) fn owners(&self) -> Vec<(SandboxId, u64)> {
        let table = self.table();
        let owned = table.shares.iter().filter(|(_, share)| !share.is_agreed);
        owned.map(|(id, share)| (id.clone(), share.owner_generation)).collect()
    }

    /// Returns the nodes that run the shares of this node in operating system processes of their own.
    pub(in crate::sandbox) fn hosts(&self) -> Vec<(SandboxId, NodeName)> {
        let table = self.table();
        let hosts = table
            .shares
            .iter()
            .filter_map(|(id, share)| Some((id.clone(), share.host.as_ref()?.node()?)));
        hosts.collect()
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.0.lock().ignore_poison()
    }
}

impl Table {
    /// Forgets shares that were ended long ago.
    fn forget(&mut self, now: Instant) {
        let is_old = |at: Instant| now.saturating_duration_since(at) >= ENDED_FOR;
        while self.ended.front().is_some_and(|(_, at)| is_old(*at)) {
            self.ended.pop_front();
        }
        let is_recent = |id: &SandboxId| self.ended.iter().rev().any(|(ended, _)| ended == id);
        self.stopping.retain(|id, cell| cell.get_status() < ActorStatus::Stopped && is_recent(id));
    }
}

fn was_ended(id: &SandboxId) -> OperationError {
    OperationError::conflict(format!("the share of `{id}` was ended before its start was complete"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(number: u32) -> SandboxId {
        SandboxId::new("a".parse().unwrap(), number)
    }

    fn request(number: u32) -> ShareRequest {
        let node = "a".parse().unwrap();
        ShareRequest { owner_generation: 1, ..ShareRequest::empty(node, id(number)) }
    }

    #[tokio::test(start_paused = true)]
    async fn a_share_that_is_ended_while_it_is_started_finds_its_place_gone() {
        let (shares, now) = (Shares::default(), Instant::now());
        shares.reserve(&request(1), now).unwrap();
        assert!(shares.reserve(&request(1), now).is_err(), "one share of a sandbox");
        assert!(matches!(shares.end(&id(1), now), Taken::Reserved));
        assert!(!shares.follow(&id(1), Arc::new(Wanted::new(request(1)))));
    }

    #[tokio::test(start_paused = true)]
    async fn a_start_that_arrives_after_its_end_is_refused_for_a_while() {
        let (shares, now) = (Shares::default(), Instant::now());
        assert!(matches!(shares.end(&id(1), now), Taken::Nothing));
        assert!(shares.reserve(&request(1), now + ENDED_FOR / 2).is_err());
        let mut agreed = request(1);
        agreed.rules.revision = 7;
        assert!(shares.reserve(&agreed, now + ENDED_FOR / 2).is_ok(), "the voters want it now");
        shares.end(&id(1), now);
        assert!(shares.reserve(&request(2), now).is_ok(), "another one is not concerned");
        assert!(shares.reserve(&request(1), now + ENDED_FOR).is_ok());
    }

    #[tokio::test(start_paused = true)]
    async fn what_is_remembered_of_ended_shares_is_bounded() {
        let (shares, now) = (Shares::default(), Instant::now());
        for number in 0..=u32::try_from(ENDED_MAX).unwrap() {
            shares.end(&id(number), now);
        }
        assert_eq!(shares.table().ended.len(), ENDED_MAX);
        assert!(shares.reserve(&request(0), now).is_ok(), "the oldest is forgotten");
        assert!(shares.reserve(&request(1), now).is_err());
    }
}
