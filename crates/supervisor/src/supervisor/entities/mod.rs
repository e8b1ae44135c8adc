//! Entities: processes that start with their first message, and stop after a time without one.
//!
//! An entity has no record. While it runs, it has a name in the scope of entities, and messages follow that name. Without
//! a name, they go to the node that its placement prefers among the *hosts*: the nodes that publish its blueprint as a name
//! in the scope of hosts. That node starts it only if it comes to the same choice. So two processes for one id need two
//! nodes that disagree on the hosts, and the rule for names then ends the younger one. A strict entity also gets its name
//! from the voters.
//!
//! The names of a node arrive in their order, so whoever sees that a node is no host any more has seen all its entities.
//! A node of an earlier release is never a host.

mod keeper;
mod kind;
mod resident;
mod routing;
mod starting;
mod summary;

use std::{
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_core::{lean::from_json, locks::IgnorePoison as _, process::ProcessName};
use arsenal_runtime::node::{ClusterNode, entities_scope};
use futures_util::FutureExt as _;
use tokio::{
    runtime::Handle,
    sync::{Semaphore, oneshot},
    task::JoinSet,
    time::{Instant, sleep, timeout, timeout_at},
};

pub use self::summary::EntitiesOfNode;
pub(crate) use self::summary::{FailingEntities, Turnover};
use self::{
    keeper::Keeper,
    kind::{Course, Kind},
    resident::Resident,
    starting::Arrival,
};
use super::{
    DesiredChild, Lives, MOVES_OF_LEAVING_MAX, Strategies,
    declared::Declared,
    moving::{TakeAnswer, TakeChild},
    placement::{ChildNodes, fits},
};

/// Maximum number of strict entities about which the voters are asked at the same time. This is far below the limit on
/// urgent calls, which the voters need as well.
const DECISIONS_MAX: usize = 256;

/// The interval at which a leaving node looks whether its entities are gone.
const LOOK_EVERY: Duration = Duration::from_millis(10);

/// The entities of one node.
#[derive(Debug)]
pub(super) struct EntityHost {
    node: Arc<ClusterNode>,
    strategies: Strategies,
    kinds: Vec<Arc<Kind>>,
    lives: Arc<Lives>,
    /// The runtime of the program. Messages of other nodes arrive on that of the heartbeats, where no actor may run.
    runtime: Handle,
    /// The task of each entity; `None` once the node has ended.
    keepers: Mutex<Option<JoinSet<()>>>,
    moves: Semaphore,
    decisions: Semaphore,
}

impl EntityHost {
    pub(super) fn new(
        node: &Arc<ClusterNode>,
        strategies: &Strategies,
        declared: &Declared,
        lives: Arc<Lives>,
    ) -> Self {
        let kinds =
            declared.entities().map(|(common, rules)| Arc::new(Kind::new(node, common, rules)));
        Self {
            node: Arc::clone(node),
            strategies: strategies.clone(),
            kinds: kinds.collect(),
            lives,
            runtime: Handle::current(),
            keepers: Mutex::new(Some(JoinSet::new())),
            moves: Semaphore::new(MOVES_OF_LEAVING_MAX),
            decisions: Semaphore::new(DECISIONS_MAX),
        }
    }

    /// Makes this node a host of the entities that fit it, unless it is drained. The node must know the names of all others.
    pub(super) fn follow_nodes(&self, nodes: &ChildNodes) {
        let me = &self.node.me().id.name;
        let here = nodes.get(me).filter(|_| !self.node.card().is_observer);
        for kind in &self.kinds {
            let may_host = here.is_some_and(|here| fits(&kind.child, me, here));
            kind.steer(&self.node, if may_host { Course::Hosting } else { Course::Emptying });
        }
    }

    /// Has each strict entity check that it may still act.
    pub(super) fn lease_changed(&self) {
        self.kinds.iter().filter(|kind| kind.is_strict()).for_each(|kind| kind.nudge_all());
    }

    /// Has an entity check that it still has its name.
    pub(super) fn nudge(&self, name: &ProcessName) {
        if let Some(resident) = self.kind_of(name).and_then(|kind| kind.resident(name)) {
            resident.nudge();
        }
    }

    /// Frees the tasks of ended entities, and the strict names that the voters gave this node after it had stopped waiting.
    pub(super) fn tidy_up(self: &Arc<Self>) {
        if let Some(keepers) = &mut *self.keepers.lock().ignore_poison() {
            while keepers.try_join_next().is_some() {}
        }
        for kind in &self.kinds {
            kind.warn_of_hidden_members();
        }
        self.report_orphans();
        for name in self.strict_names_if_too_many() {
            if let Some(kind) = self.kind_of(&name)
                && let Some(resident) = kind.reserve(&name)
            {
                self.spawn(self.keeper(kind, resident).release_unused());
            }
        }
    }

    /// Reports the entities that have ended with a node, once that node is back or forgotten. Until then, each is reported
    /// when it starts again.
    fn report_orphans(&self) {
        if self.kinds.is_empty() {
            return;
        }
        let names = self.node.directory().names();
        for orphan in names.take_orphans(entities_scope()) {
            if let Some(kind) = self.kind_of(&orphan.name)
                && self.lives.speaks_for(&orphan.process.node)
                && names
                    .first(entities_scope(), &orphan.name)
                    .is_none_or(|(process, _)| process.node == orphan.process.node)
            {
                self.lives.of(&orphan.name, kind.blueprint.name).crashed_with(&orphan.process.node);
            }
        }
    }

    /// Returns all names of entities that the voters have given to this node, if there are more than strict entities.
    fn strict_names_if_too_many(&self) -> Vec<ProcessName> {
        let agreement = self.node.directory().agreement();
        let counts = self.kinds.iter().filter(|kind| kind.is_strict()).map(|kind| kind.running());
        let Some((running, session)) =
            counts.reduce(usize::saturating_add).zip(agreement.session())
        else {
            return Vec::new();
        };
        agreement.look(|agreed| {
            let owned = || agreed.owned_by(session).filter(|(scope, _)| scope == entities_scope());
            if owned().count() > running {
                owned().map(|(_, name)| name.clone()).collect()
            } else {
                Vec::new()
            }
        })
    }

    /// Runs an entity that moves here.
    pub(super) async fn take(self: &Arc<Self>, take: TakeChild, time_left: Duration) -> TakeAnswer {
        let TakeChild { name, child, from, moves, .. } = take;
        let kind = self.kind_of(&name).ok_or("the other node does not declare this entity")?;
        let (from, moves) = from.zip(moves).ok_or("only a running entity can move")?;
        if !from_json::<DesiredChild>(&child).is_ok_and(|sent| sent.class == kind.child.class) {
            return Err(String::from("the other node declares another class"));
        }
        let resident = kind.admit_arrival(&self.node, &name)?;
        let (answer, answered) = oneshot::channel();
        let arrival = Arrival { from, moves, until: Instant::now() + time_left, answer };
        self.spawn(self.keeper(kind, resident).live(Some(Box::new(arrival))));
        answered.await.unwrap_or_else(|_ended| Err(String::from("the other node has ended")))
    }

    /// Returns true if an entity has its name on this node.
    pub(super) fn has(&self, name: &str) -> bool {
        let names = self.node.directory().names();
        name.parse().is_ok_and(|name| names.own_entry(entities_scope(), &name).is_some())
    }

    /// Moves the entities to other nodes for this time. After it, the remaining ones get most of that time again
    /// to end in order.
    pub(super) async fn leave(&self, time: Duration) {
        if self.kinds.is_empty() {
            return;
        }
        let ended_by = Instant::now() + time + time / 5 * 4;
        let _in_time = timeout(time, self.empty_by(Course::Leaving)).await;
        for kind in self.kinds.iter().filter(|kind| !kind.is_empty()) {
            tracing::warn!(
                blueprint = kind.blueprint.name,
                count = kind.running(),
                "entities did not move in time, and stop here"
            );
        }
        let ending = async {
            self.empty_by(Course::Ending).await;
            self.node.until_forwarded().await;
        };
        if timeout_at(ended_by, ending).await.is_err() {
            tracing::warn!("entities did not end in time: their waiting messages may be lost");
        }
    }

    async fn empty_by(&self, course: Course) {
        for kind in &self.kinds {
            kind.steer(&self.node, course);
        }
        while !self.kinds.iter().all(|kind| kind.is_empty()) {
            sleep(LOOK_EVERY).await;
        }
    }

    /// Ends the tasks, which hold the node.
    pub(super) fn close(&self) {
        let keepers = self.keepers.lock().ignore_poison().take();
        drop(keepers);
    }

    fn kind_of(&self, name: &ProcessName) -> Option<&Arc<Kind>> {
        let (blueprint, _id) = name.as_str().split_once('/')?;
        self.kinds.iter().find(|kind| kind.blueprint.name == blueprint)
    }

    fn keeper(self: &Arc<Self>, kind: &Arc<Kind>, resident: Arc<Resident>) -> Keeper {
        Keeper { host: Arc::clone(self), kind: Arc::clone(kind), resident, epoch: None }
    }

    fn spawn(&self, life: impl Future<Output = ()> + Send + 'static) {
        if let Some(keepers) = &mut *self.keepers.lock().ignore_poison() {
            keepers.spawn_on(life.boxed(), &self.runtime);
        }
    }
}
