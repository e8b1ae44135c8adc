//! The entities of one blueprint on one node, and whether the node takes more of them.

use std::{
    collections::{BTreeMap, btree_map::Entry},
    sync::{Arc, Mutex, MutexGuard},
};

use arsenal_actors::{blueprint::BlueprintSpec, process::ENTITIES_LABEL};
use arsenal_core::{locks::IgnorePoison as _, process::ProcessName};
use arsenal_directory::{
    agreement::ROUND_TRIP_MAX,
    names::{NO_PROCESS, NameClass, NewName},
};
use arsenal_runtime::node::{ClusterNode, SpawnError, handle::EntityRefusal, hosts_scope};
use ractor::{ActorCell, pg};
use serde_json::Value;
use tokio::{sync::OnceCell, time::Instant};

use super::{resident::Resident, routing::unavailable, summary::Tally};
use crate::supervisor::{
    ChildClass, DesiredChild, Strategy,
    declared::{Common, EntityRules},
};

/// The default bound on the entities of one blueprint on a node.
const PER_NODE_DEFAULT: usize = 100_000;

/// The entities of one blueprint.
#[derive(Debug)]
pub(super) struct Kind {
    pub(super) blueprint: &'static BlueprintSpec,
    /// Their class and placement.
    pub(super) child: Arc<DesiredChild>,
    pub(super) rules: EntityRules,
    pub(super) max_per_node: usize,
    /// The actor above them. It is started with the first one.
    parent: OnceCell<ActorCell>,
    roster: Mutex<Roster>,
    tally: Mutex<Tally>,
}

/// Under one lock, so that each resident learns of a change of the course.
#[derive(Debug)]
struct Roster {
    residents: BTreeMap<ProcessName, Arc<Resident>>,
    course: Course,
    /// The time from which a new host starts entities. Until then the former hosts may still start the same ones, or the
    /// names of those may be on their way.
    starts_from: Instant,
}

/// The way in which a node treats the entities of a blueprint.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Course {
    /// It takes them.
    Hosting,
    /// It takes none, and moves its own to other nodes.
    Emptying,
    /// As `Emptying`, but for good. An entity that no other node takes stops.
    Leaving,
    /// All stop, because the time for moves is over.
    Ending,
}

/// The resident for a name.
pub(super) enum Admitted {
    Known(Arc<Resident>),
    /// The caller has to give it a keeper.
    New(Arc<Resident>),
}

impl Kind {
    pub(super) fn new(node: &ClusterNode, common: &Common, rules: EntityRules) -> Self {
        // Clients choose the ids, and must not take the room that children need for a restart.
        let by_default = PER_NODE_DEFAULT.min(node.actor_quota().actors_max() / 2);
        let roster = Roster {
            residents: BTreeMap::new(),
            course: Course::Emptying,
            starts_from: Instant::now(),
        };
        Self {
            blueprint: common.blueprint,
            child: Arc::new(common.child.clone()),
            rules,
            max_per_node: rules.max_per_node.unwrap_or(by_default),
            parent: OnceCell::new(),
            roster: Mutex::new(roster),
            tally: Mutex::new(Tally::new(common.blueprint.name)),
        }
    }

    pub(super) fn is_strict(&self) -> bool {
        self.child.class == ChildClass::Strict
    }

    pub(super) fn course(&self) -> Course {
        self.roster().course
    }

    /// Changes the course, and tells the other nodes whether this one is a host.
    pub(super) fn steer(&self, node: &ClusterNode, course: Course) {
        let mut roster = self.roster();
        let is_turning_back = roster.course >= Course::Leaving && course < roster.course;
        if roster.course == course || is_turning_back {
            return;
        }
        let names = node.directory().names();
        let name = self.name();
        if course == Course::Hosting {
            let rule = &self.child.placement.strategy;
            let value = (*rule != Strategy::default())
                .then(|| Value::from(rule.0.as_str()).to_string().into());
            let scope = hosts_scope().clone();
            let offer = NewName {
                scope,
                name,
                class: NameClass::Local,
                local: NO_PROCESS,
                stamp: None,
                value,
            };
            if let Err(refused) = names.register(offer) {
                return tracing::warn!(%refused, "this node cannot take entities");
            }
            roster.starts_from = Instant::now() + ROUND_TRIP_MAX;
        } else {
            names.unregister(hosts_scope(), &name);
        }
        roster.course = course;
        drop(roster);
        self.nudge_all();
    }

    /// Returns true if this node starts entities that belong here.
    pub(super) fn is_ready(&self) -> bool {
        self.roster().is_ready()
    }

    pub(super) fn resident(&self, name: &ProcessName) -> Option<Arc<Resident>> {
        self.roster().residents.get(name).cloned()
    }

    /// Makes room for an entity that is to start for a message.
    pub(super) fn admit(
        &self,
        node: &ClusterNode,
        name: &ProcessName,
    ) -> Result<Admitted, EntityRefusal> {
        let roster = self.roster();
        if !roster.is_ready() {
            return Err(unavailable("its node does not accept entities at the moment"));
        }
        self.admit_within_bound(roster, node, name)
    }

    /// Makes room for an entity that moves here.
    pub(super) fn admit_arrival(
        &self,
        node: &ClusterNode,
        name: &ProcessName,
    ) -> Result<Arc<Resident>, String> {
        let roster = self.roster();
        if roster.course != Course::Hosting {
            return Err(String::from("the other node accepts no entities"));
        }
        match self.admit_within_bound(roster, node, name).map_err(|refusal| refusal.to_string())? {
            Admitted::New(resident) => Ok(resident),
            Admitted::Known(_) => Err(String::from("the other node already runs this entity")),
        }
    }

    fn admit_within_bound(
        &self,
        mut roster: MutexGuard<'_, Roster>,
        node: &ClusterNode,
        name: &ProcessName,
    ) -> Result<Admitted, EntityRefusal> {
        if roster.residents.len() < self.max_per_node || roster.residents.contains_key(name) {
            return Ok(roster.add(name));
        }
        drop(roster);
        let refusal =
            EntityRefusal::Full { node: node.me().id.name.clone(), limit: self.max_per_node };
        self.tally().not_started(name, &refusal);
        Err(refusal)
    }

    /// Keeps an entity from starting here; `None` if it is here already, or the node ends.
    pub(super) fn reserve(&self, name: &ProcessName) -> Option<Arc<Resident>> {
        let mut roster = self.roster();
        match (roster.course != Course::Ending).then(|| roster.add(name))? {
            Admitted::New(resident) => Some(resident),
            Admitted::Known(_) => None,
        }
    }

    pub(super) fn forget(&self, name: &ProcessName) {
        self.roster().residents.remove(name);
    }

    pub(super) fn is_empty(&self) -> bool {
        self.roster().residents.is_empty()
    }

    /// Returns the number of entities that have a process.
    pub(super) fn running(&self) -> usize {
        self.tally().running
    }

    pub(super) fn nudge_all(&self) {
        let residents: Vec<_> = self.roster().residents.values().cloned().collect();
        for resident in residents {
            resident.nudge();
        }
    }

    pub(super) async fn parent(&self, node: &Arc<ClusterNode>) -> Result<&ActorCell, SpawnError> {
        // Boxed, because only the first start needs this future.
        let start = || {
            Box::pin(async {
                let parent = node.spawn_supervisor_with(node.child_ended()).await?;
                node.processes().set_label(parent.get_id().pid(), ENTITIES_LABEL);
                Ok(parent)
            })
        };
        self.parent.get_or_try_init(start).await
    }

    /// Warns if an entity is in a process group in which other nodes cannot see it. No test on simulated nodes shows that.
    pub(super) fn warn_of_hidden_members(&self) {
        let Some(parent) = self.parent.get().filter(|_| !self.rules.joins_groups) else { return };
        // The search reads all groups, so it becomes ever rarer.
        if !self.tally().have_starts_doubled() {
            return;
        }
        let is_entity = |member: &ActorCell| member.try_get_supervisor().as_ref() == Some(parent);
        let joined = pg::which_scopes_and_groups().into_iter().find(|key| {
            pg::get_scoped_local_members(&key.get_scope(), &key.get_group()).iter().any(is_entity)
        });
        if let Some(key) = joined {
            let problem = format!(
                "other nodes do not see these entities in the group `{}`; declare them with `.joins_groups()`",
                key.get_group()
            );
            self.tally().trouble(&self.name(), &problem);
        }
    }

    fn name(&self) -> ProcessName {
        self.blueprint.name.parse().expect("the start of the node has checked it")
    }

    pub(super) fn tally(&self) -> MutexGuard<'_, Tally> {
        self.tally.lock().ignore_poison()
    }

    fn roster(&self) -> MutexGuard<'_, Roster> {
        self.roster.lock().ignore_poison()
    }
}

impl Roster {
    fn is_ready(&self) -> bool {
        self.course == Course::Hosting && Instant::now() >= self.starts_from
    }

    fn add(&mut self, name: &ProcessName) -> Admitted {
        match self.residents.entry(name.clone()) {
            Entry::Occupied(known) => Admitted::Known(Arc::clone(known.get())),
            Entry::Vacant(place) => {
                Admitted::New(Arc::clone(place.insert(Arc::new(Resident::new(name.clone())))))
            }
        }
    }
}
