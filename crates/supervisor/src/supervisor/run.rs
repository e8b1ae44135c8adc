//! The work of the supervisor on one node.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use arsenal_actors::process::ChildExit;
use arsenal_core::{name::NodeName, process::ProcessName};
use arsenal_directory::{Scope, agreement::Revision, names::NameEvent};
use arsenal_runtime::node::{CatchUp, SpawnError};
use ractor::ActorCell;
use tokio::{
    sync::{OnceCell, mpsc, oneshot},
    task::JoinSet,
    time::{Instant, sleep_until},
};

use super::{
    Redistribution, Supervisor,
    moving::Moved,
    own::{OwnChild, Phase},
    placement::ChildNodes,
    requests::Request,
    scope,
    siblings::Siblings,
    wanted::{Claim, KINDS_READ, Wanted},
};

/// The interval at which everything is compared, even if nothing seems to have changed.
const COMPARE_EVERY: Duration = Duration::from_secs(1);

/// The result that a task of the supervisor reports when it ends.
pub(super) struct TaskEnd {
    pub(super) name: ProcessName,
    /// The number of the child that it belongs to; zero for none.
    pub(super) number: u64,
    pub(super) outcome: Outcome,
}

pub(super) enum Outcome {
    /// The process was started, or not.
    Launched(Result<ActorCell, String>),
    /// The voters gave a child that moves here to this node, or not.
    Owned(Option<Revision>),
    /// The delay before a restart is over.
    Due,
    /// The process has ended, because it was to.
    Stopped,
    /// The process has ended for a restart. The report of its end begins that restart.
    Restarting,
    /// A move has ended.
    Left(Moved),
    /// A request to the voters or to another node has ended.
    Asked,
}

/// The parent of the processes on this node. It is started with the first of them.
pub(super) struct Parent {
    cell: OnceCell<ActorCell>,
    ends: mpsc::UnboundedSender<End>,
}

impl Parent {
    pub(super) async fn get(&self, supervisor: &Arc<Supervisor>) -> Result<&ActorCell, SpawnError> {
        let start = || {
            let log = supervisor.node.child_ended();
            let ends = self.ends.clone();
            supervisor.node.spawn_supervisor_with(Arc::new(move |local, exit| {
                log(local, exit.clone());
                // The supervisor may be ending.
                let _gone = ends.send((local, exit));
            }))
        };
        let cell = self.cell.get_or_try_init(start).await?;
        supervisor.node.processes().set_label(cell.get_id().pid(), "Children");
        Ok(cell)
    }
}

impl Drop for Parent {
    /// Ends the processes, so that a failed supervisor leaves none behind without supervision.
    fn drop(&mut self) {
        if let Some(cell) = self.cell.get() {
            cell.kill();
        }
    }
}

/// The end of a process: its local number, and the error if it failed.
pub(super) type End = (u64, ChildExit);

/// The supervisor of a node while it runs.
pub(super) struct Run {
    pub(super) supervisor: Arc<Supervisor>,
    pub(super) parent: Arc<Parent>,
    pub(super) scope: Scope,
    pub(super) wanted: BTreeMap<ProcessName, Wanted>,
    /// The revision of `wanted`.
    pub(super) revision: Revision,
    pub(super) catch_up: CatchUp,
    pub(super) own: BTreeMap<ProcessName, OwnChild>,
    pub(super) by_local: BTreeMap<u64, ProcessName>,
    pub(super) tasks: JoinSet<TaskEnd>,
    pub(super) ends: mpsc::UnboundedReceiver<End>,
    /// Ends that were reported before the start.
    pub(super) early_ends: BTreeMap<u64, ChildExit>,
    /// The children that another node or the voters were asked for.
    pub(super) asked: BTreeSet<ProcessName>,
    /// The children that wait for room among those, and among the moves.
    pub(super) to_ask: BTreeSet<ProcessName>,
    pub(super) to_move: BTreeSet<ProcessName>,
    /// The epochs of strict children that have ended here, until this node knows that they are over.
    pub(super) spent: BTreeMap<ProcessName, Revision>,
    /// The nodes that children were sent to, until it is known that they have arrived.
    pub(super) on_the_way: BTreeMap<ProcessName, NodeName>,
    pub(super) alive: BTreeSet<NodeName>,
    pub(super) nodes: ChildNodes,
    pub(super) redistribution: Redistribution,
    pub(super) siblings: Siblings,
    /// The children that are to be on the node that their placement prefers.
    pub(super) rebalanced: BTreeSet<ProcessName>,
    /// The time at which the record of a declaration last changed.
    pub(super) declared_at: Instant,
    pub(super) next_number: u64,
    /// Number of children that are on their way to other nodes.
    pub(super) moving: usize,
    /// Set once this node is about to end.
    pub(super) leaving: Option<oneshot::Sender<()>>,
    pub(super) is_leaving: bool,
}

impl Run {
    #[expect(clippy::disallowed_methods, reason = "holds at most one end for each process")]
    pub(super) fn new(supervisor: &Arc<Supervisor>) -> Self {
        let (tell, ends) = mpsc::unbounded_channel();
        // The claims of an earlier run, whose processes have ended with it.
        for name in supervisor.own_children() {
            supervisor.node.directory().names().unregister(&scope(), &name);
        }
        Self {
            supervisor: Arc::clone(supervisor),
            parent: Arc::new(Parent { cell: OnceCell::new(), ends: tell }),
            scope: scope(),
            wanted: BTreeMap::new(),
            revision: 0,
            catch_up: CatchUp::default(),
            own: BTreeMap::new(),
            by_local: BTreeMap::new(),
            tasks: JoinSet::new(),
            ends,
            early_ends: BTreeMap::new(),
            asked: BTreeSet::new(),
            to_ask: BTreeSet::new(),
            to_move: BTreeSet::new(),
            spent: BTreeMap::new(),
            on_the_way: BTreeMap::new(),
            alive: BTreeSet::new(),
            nodes: BTreeMap::new(),
            redistribution: Redistribution::default(),
            siblings: Siblings::default(),
            rebalanced: BTreeSet::new(),
            declared_at: Instant::now(),
            next_number: 1,
            moving: 0,
            leaving: None,
            is_leaving: false,
        }
    }

    /// Does the work until the node ends.
    pub(super) async fn go_on(mut self, requests: &mut mpsc::Receiver<Request>) {
        let supervisor = Arc::clone(&self.supervisor);
        let directory = supervisor.node.directory();
        let mut events = directory.names().subscribe(&self.scope);
        let mut decisions = directory.agreement().subscribe_to(KINDS_READ);
        let mut sessions = directory.agreement().sessions();
        let mut members = supervisor.node.member_changes();
        let ticks = supervisor.node.ticks();
        let mut compare_at = ticks.next(COMPARE_EVERY);
        self.see_nodes();
        self.read_all();
        loop {
            // Biased, so that a simulated world repeats.
            tokio::select! {
                biased;
                Some((local, exit)) = self.ends.recv() => self.ended(local, exit),
                Some(Ok(end)) = self.tasks.join_next(), if !self.tasks.is_empty() => {
                    self.task_ended(end);
                }
                Some(request) = requests.recv() => self.requested(request),
                _ = sessions.changed() => {
                    supervisor.entities.lease_changed();
                    self.compare_all();
                }
                event = events.next() => self.named(event),
                _ = decisions.changed() => self.decided(),
                _ = members.changed() => {
                    if self.see_nodes() {
                        self.compare_all();
                    }
                }
                () = sleep_until(compare_at) => {}
            }
            // Records of other kinds wake nobody, but a child may wait for the revision that they have brought.
            if directory.agreement().revision() != self.revision {
                self.decided();
            }
            if Instant::now() >= compare_at {
                self.see_nodes();
                self.check();
                self.look_for_troubles();
                supervisor.entities.tidy_up();
                self.compare_all();
                compare_at = ticks.next(COMPARE_EVERY);
            }
            self.fill_room();
            self.finish_leaving();
        }
    }

    /// Updates the nodes that are alive, and those that may run children. Returns true if they changed.
    pub(super) fn see_nodes(&mut self) -> bool {
        let (alive, nodes) = self.supervisor.child_nodes(&self.redistribution, self.is_leaving);
        let has_joined = nodes.keys().any(|node| !self.nodes.contains_key(node));
        let is_changed = alive != self.alive || !nodes.keys().eq(self.nodes.keys());
        if has_joined && self.redistribution.on_join {
            self.rebalanced.extend(self.own.keys().cloned());
        }
        (self.alive, self.nodes) = (alive, nodes);
        is_changed
    }

    /// Updates the numbers of children, so that several that start or move together are spread.
    pub(super) fn update_loads(&mut self) {
        let counts = self.supervisor.node.directory().names().count_by_node(&self.scope);
        for (node, known) in &mut self.nodes {
            let arriving = self.on_the_way.values().filter(|to| *to == node).count();
            let leaving = if *node == self.supervisor.node.me().id.name { self.moving } else { 0 };
            let count = counts.get(node).copied().unwrap_or_default() + arriving;
            known.candidate.children = count.saturating_sub(leaving);
        }
    }

    /// Handles a change of the claims to children.
    fn named(&mut self, event: Option<NameEvent>) {
        match event {
            Some(NameEvent::Left(entry)) => {
                self.supervisor.watchers.wake(&entry.name);
                if entry.process.node != self.supervisor.node.me().id.name {
                    self.compare(&entry.name);
                }
            }
            Some(NameEvent::Conflict(lost)) => {
                let name = &lost.lost.name;
                if self.kill_unclaimed(name) {
                    tracing::info!(%name, kept_by = %lost.kept.process.node, "two nodes ran a child");
                }
            }
            Some(NameEvent::Missed(_)) => {
                for name in self.own.keys().cloned().collect::<Vec<_>>() {
                    self.kill_unclaimed(&name);
                }
                self.compare_all();
            }
            Some(NameEvent::Joined(entry)) => {
                self.supervisor.watchers.wake(&entry.name);
                if let Some(wanted) = self.wanted.get_mut(&entry.name) {
                    wanted.claim = Claim::Held;
                }
                let needing = self.siblings.needing(&entry.name).into_iter();
                for name in needing
                    .filter(|sibling| self.own.contains_key(*sibling))
                    .cloned()
                    .collect::<Vec<_>>()
                {
                    self.follow_siblings(&name);
                }
            }
            None => {}
        }
    }

    /// Ends a child whose claim another node has taken. Returns true if it did.
    fn kill_unclaimed(&mut self, name: &ProcessName) -> bool {
        // A move takes the claim, too. Its end shows which node has the child.
        let stays = |own: &OwnChild| !own.is_arriving && !matches!(own.phase, Phase::Leaving(_));
        let is_lost =
            self.own.get(name).is_some_and(stays) && self.supervisor.own_claim(name).is_none();
        if is_lost {
            self.discard(name);
        }
        is_lost
    }

    fn requested(&mut self, request: Request) {
        match request {
            Request::Take { take, until, answer } => self.take(take, until, answer),
            Request::Read { name } => {
                self.read_one(&name);
                // Also while the cluster forms.
                self.keep(&name);
                self.compare(&name);
            }
            Request::Restart { name } => self.restart(&name),
            Request::Leave { answer } => {
                (self.leaving, self.is_leaving) = (Some(answer), true);
                self.see_nodes();
                self.compare_all();
            }
        }
    }

    /// Returns true once the time for the children of a leaving node to move is over. The remaining
    /// children end with the node.
    pub(super) fn is_ending(&self) -> bool {
        self.is_leaving && self.leaving.as_ref().is_none_or(oneshot::Sender::is_closed)
    }

    /// Reports when all children have gone to other nodes, or cannot.
    fn finish_leaving(&mut self) {
        if self.leaving.is_none() {
            return;
        }
        let strategies = &self.supervisor.strategies;
        let is_waiting = |(name, own): (&ProcessName, &OwnChild)| {
            !matches!(own.phase, Phase::GaveUp)
                && strategies.choose(name, &own.child, &self.nodes).is_some()
        };
        if self.own.iter().any(is_waiting) {
            return;
        }
        if let Some(answer) = self.leaving.take() {
            let _gone = answer.send(());
        }
    }
}
