//! The actors of this OS process, as the processes of one node.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
    sync::{
        Arc, Mutex, MutexGuard, OnceLock, RwLock,
        atomic::{AtomicUsize, Ordering},
    },
};

use arsenal_core::{
    blocking::Blocking, clock::WallClock, context::NodeContext, error::OperationError,
    lean::ThreadSafe, locks::IgnorePoison as _, name::NodeName, process::ProcessCounts,
};

use super::{
    ActorSource, AnyActor, HealthTotals, NameTaken, Names, ProcessId, ProcessName,
    ProcessThresholds, SimulatedActors,
    backlogs::Backlogs,
    busy::Busy,
    child_specs::{ChildSpec, ChildSpecs},
    cluster_names::{ClusterNames, FurtherNames},
    ends::PendingEnds,
    handle::{AllLibraries, descendants},
    listing::{Kept, StartOrder},
    sandbox::SandboxShares,
    totals::NOT_COUNTED,
    trees::Forests,
};
use crate::recording::{NodeScope, records, short_type};

/// Maximum number of types that the counts of a node list, the most frequent ones. The other
/// processes count in `total` only.
const TYPES_COUNTED_MAX: usize = 50;

/// The data about the actors of a node that ractor does not have.
#[derive(Debug, ThreadSafe)]
pub struct ProcessTable {
    pub(super) source: Box<dyn ActorSource>,
    pub(crate) node: NodeName,
    pub(super) generation: u64,
    /// True if this OS process contains other nodes, too.
    pub(super) is_shared: bool,
    /// The root actor; set once, right after its start.
    pub(super) root: OnceLock<AnyActor>,
    /// The actors of this OS process that belong to simulated nodes.
    pub(super) elsewhere: Arc<SimulatedActors>,
    /// The actors that carry frames between nodes; set once, when the node starts.
    pub(super) network: OnceLock<Vec<AnyActor>>,
    /// The node that the records of its actors are marked with.
    pub home: NodeScope,
    pub(crate) clock: WallClock,
    names: Names,
    pub(super) further_names: FurtherNames,
    pub(super) let_go: super::unlinked::Unlinked,
    started: Mutex<Started>,
    /// Held from when an end is recorded until the names are free. Otherwise a second task that
    /// finds the end recorded would start a successor while the name is still taken.
    ending: Mutex<()>,
    pub(super) busy: Mutex<Busy>,
    pub(super) backlogs: Mutex<Backlogs>,
    /// Number of processes that are neither instrumented nor internal, at the last count.
    pub(super) uninstrumented: AtomicUsize,
    /// The health of the instrumented processes at the last count.
    pub(super) healths: Mutex<Option<HealthTotals>>,
    thresholds: RwLock<ProcessThresholds>,
    pub(super) start_order: Mutex<StartOrder>,
    /// Cached lists of many processes.
    pub(super) kept: Kept,
    /// Cached trees of many processes.
    pub(super) forests: Forests,
    /// Permits for long jobs, each of which runs on its own thread.
    pub(super) blocking: Blocking,
}

/// The processes that were started through Arsenal, by local number.
#[derive(Debug, Default)]
pub(super) struct Started {
    by_arsenal: BTreeSet<u64>,
    /// The child specs of the processes that were started from a blueprint.
    pub(super) recipes: ChildSpecs,
    /// The labels of Arsenal's internal processes.
    labels: BTreeMap<u64, &'static str>,
    /// Pairs of a supervisor and a child. A supervisor that ends together with its children is not
    /// notified of their ends, so its own end counts as theirs.
    below: BTreeSet<(u64, u64)>,
    supervisors: BTreeMap<u64, u64>,
    pub(super) sandboxes: SandboxShares,
    pub(super) half_told: PendingEnds,
}

impl Started {
    /// True if a process was started through Arsenal and is not known to have ended.
    pub(super) fn has(&self, local: u64) -> bool {
        self.by_arsenal.contains(&local)
    }

    /// Records the end of a process. Returns the numbers of all processes that are forgotten with
    /// it, including its own; `None` if its end was already known, or its start was not.
    pub(super) fn end(&mut self, local: u64) -> Option<Vec<u64>> {
        self.has(local).then(|| self.forget(local))
    }

    /// Forgets a process and all below it. Returns their numbers.
    pub(super) fn forget(&mut self, local: u64) -> Vec<u64> {
        let mut forgotten = vec![local];
        let mut next = 0;
        while let Some(&local) = forgotten.get(next) {
            next += 1;
            self.by_arsenal.remove(&local);
            self.labels.remove(&local);
            self.recipes.forget(local);
            self.sandboxes.remove(&local);
            if let Some(supervisor) = self.supervisors.remove(&local) {
                self.below.remove(&(supervisor, local));
            }
            let below = self.below.range((local, 0)..=(local, u64::MAX));
            forgotten.extend(below.map(|(_, child)| *child));
        }
        forgotten
    }
}

impl ProcessTable {
    /// Creates the table for one start of a node.
    ///
    /// If the OS process is shared with other nodes, the processes of the node are those below its
    /// root. If not, they are all actors except those of simulated nodes.
    pub fn new(node: NodeName, generation: u64, is_shared: bool, clock: WallClock) -> Self {
        Self::with_source(Box::new(AllLibraries), node, generation, is_shared, clock)
    }

    /// Creates the table for the actors of one source.
    #[doc(hidden)]
    pub fn with_source(
        source: Box<dyn ActorSource>,
        node: NodeName,
        generation: u64,
        is_shared: bool,
        clock: WallClock,
    ) -> Self {
        Self {
            source,
            node,
            generation,
            is_shared,
            root: OnceLock::new(),
            elsewhere: Arc::default(),
            network: OnceLock::new(),
            home: NodeScope::current(),
            clock,
            names: Names::default(),
            further_names: FurtherNames::default(),
            let_go: super::unlinked::Unlinked::default(),
            started: Mutex::default(),
            ending: Mutex::default(),
            busy: Mutex::default(),
            backlogs: Mutex::default(),
            uninstrumented: AtomicUsize::new(NOT_COUNTED),
            healths: Mutex::default(),
            thresholds: RwLock::default(),
            start_order: Mutex::default(),
            kept: Kept::default(),
            forests: Forests::default(),
            blocking: Blocking::new(is_shared),
        }
    }

    /// Returns the table of the node that an operation runs on.
    ///
    /// # Errors
    ///
    /// `internal` if the node has none.
    pub fn of(context: &NodeContext) -> Result<&Arc<Self>, OperationError> {
        let missing = || OperationError::internal().because("the node has no table of processes");
        context.service().ok_or_else(missing)
    }

    /// Sets the actors that carry frames between nodes.
    #[doc(hidden)]
    pub fn set_network(&self, actors: Vec<impl Into<AnyActor>>) {
        self.network.get_or_init(|| actors.into_iter().map(Into::into).collect());
    }

    /// Sets the names of the cluster.
    #[doc(hidden)]
    pub fn set_cluster_names(&self, names: impl ClusterNames) {
        self.further_names.0.get_or_init(|| Box::new(names));
    }

    /// Returns the registry of the actors that belong to simulated nodes.
    #[doc(hidden)]
    pub fn elsewhere(&self) -> &Arc<SimulatedActors> {
        &self.elsewhere
    }

    /// Sets the root process of the node, once.
    #[doc(hidden)]
    pub fn set_root(&self, root: impl Into<AnyActor>) {
        self.root.get_or_init(|| root.into());
    }

    /// Returns the actors of this node, in no particular order.
    pub(super) fn cells(&self) -> Vec<AnyActor> {
        if self.is_shared {
            let mut cells = descendants(self.root.get().cloned().into_iter().collect());
            self.add_unsupervised(&mut cells);
            cells.retain(|cell| self.is_own(&**cell, |_below| true));
            return cells;
        }
        // Read before and after the registry, so that simulated actors that start or end in between
        // are excluded, too.
        let mut others = self.elsewhere.locals();
        let mut cells = self.source.all();
        others.append(&mut self.elsewhere.locals());
        let is_alone =
            others.is_empty() && !self.home.is_simulated() && records::of_simulated_nodes() == 0;
        if !is_alone {
            cells.retain(|cell| self.is_own(&**cell, |cell| !others.contains(&cell.key().pid)));
        }
        cells
    }

    /// Adds the instrumented actors that this node started without a supervisor.
    fn add_unsupervised(&self, cells: &mut Vec<AnyActor>) {
        let known: BTreeSet<u64> = cells.iter().map(|cell| cell.key().pid).collect();
        let mut locals = BTreeSet::new();
        records::each(|record| {
            if record.home == self.home && !known.contains(&record.local) {
                locals.insert(record.local);
            }
        });
        let found = locals.into_iter().filter_map(|local| self.source.get(local));
        cells.extend(found);
    }

    /// Returns the names of this node's processes.
    pub fn names(&self) -> &Names {
        &self.names
    }

    /// True if this OS process contains other nodes, too.
    #[doc(hidden)]
    pub fn is_shared(&self) -> bool {
        self.is_shared
    }

    pub(super) fn started_by_arsenal(&self) -> usize {
        self.table().by_arsenal.len()
    }

    /// Returns the number of instrumented processes, without counting them; zero if this OS process
    /// contains other nodes, too.
    #[doc(hidden)]
    pub fn instrumented(&self) -> usize {
        if self.is_shared { 0 } else { records::of_real_nodes() }
    }

    /// Counts the processes of the node.
    pub fn counts(&self) -> ProcessCounts {
        let total = self.cells().len();
        let mut instrumented: BTreeMap<&'static str, usize> = BTreeMap::new();
        records::each(|record| {
            if record.home == self.home {
                *instrumented.entry(record.types.actor).or_default() += 1;
            }
        });
        self.counts_of(total, instrumented)
    }

    /// Counts the processes, given the total number of actors, and that of the instrumented ones of
    /// each type.
    pub(super) fn counts_of(
        &self,
        total: usize,
        by_full_name: impl IntoIterator<Item = (&'static str, usize)>,
    ) -> ProcessCounts {
        let mut by_type: BTreeMap<String, usize> = BTreeMap::new();
        let mut internal_by_type: BTreeMap<String, usize> = BTreeMap::new();
        let started_by_arsenal = {
            let started = self.table();
            for label in started.labels.values() {
                *internal_by_type.entry((*label).to_owned()).or_default() += 1;
            }
            started.by_arsenal.len()
        };
        by_type.extend(internal_by_type.clone());
        let internal = internal_by_type.values().sum::<usize>() + self.network_locals().len();
        let mut instrumented = 0;
        for (name, actors) in by_full_name {
            instrumented += actors;
            *by_type.entry(short_type(name).into_owned()).or_default() += actors;
        }
        let by_type = most_frequent(by_type);
        let (busy_share, mut busy_by_type) = self.busy_shares();
        busy_by_type.retain(|kind, _| by_type.contains_key(kind));
        let others = total.saturating_sub(instrumented + internal);
        self.uninstrumented.store(others, Ordering::Relaxed);
        ProcessCounts {
            total,
            started_by_arsenal,
            internal,
            by_type: Some(by_type),
            internal_by_type,
            busy_share,
            busy_by_type,
        }
    }

    /// Returns the number of failures since the start of the node, by type.
    #[doc(hidden)]
    pub fn failed_by_type(&self) -> BTreeMap<String, u64> {
        short_names(self.history().failed_by_type())
    }

    /// Returns the number of actors that replaced failed ones since the start of the node.
    pub fn restarts(&self) -> u64 {
        self.history().restarts()
    }

    /// Returns the values from which on numbers of processes count as problems.
    pub fn thresholds(&self) -> ProcessThresholds {
        *self.thresholds.read().ignore_poison()
    }

    /// Sets the values from which on numbers of processes count as problems.
    pub fn set_thresholds(&self, thresholds: ProcessThresholds) {
        *self.thresholds.write().ignore_poison() = thresholds;
    }

    /// Returns the number of messages that waited at the last measurement, by actor type.
    #[doc(hidden)]
    pub fn waiting_by_type(&self) -> BTreeMap<String, u64> {
        short_names(self.backlogs().latest())
    }

    /// Returns the id of one of this node's actors.
    pub fn id(&self, local: u64) -> ProcessId {
        ProcessId { node: self.node.clone(), generation: self.generation, local }
    }

    /// Records that this node started a process, with its supervisor if it has one.
    #[doc(hidden)]
    pub fn started(&self, local: u64, supervisor: Option<u64>) {
        let mut started = self.table();
        started.by_arsenal.insert(local);
        if let Some(supervisor) = supervisor {
            started.supervisors.insert(local, supervisor);
            started.below.insert((supervisor, local));
        }
    }

    /// Gives a process its name.
    ///
    /// # Errors
    ///
    /// If another process of this node has the name.
    pub fn name(&self, name: ProcessName, local: u64) -> Result<(), NameTaken> {
        let text = name.clone();
        self.names.register(name, local)?;
        if let Some(record) = records::get(local) {
            record.set_name(text.as_str());
        }
        Ok(())
    }

    /// Stores the child spec that a process was started from, unless the process has already ended.
    #[doc(hidden)]
    pub fn set_recipe(&self, local: u64, recipe: ChildSpec) {
        let mut started = self.table();
        if started.has(local) {
            started.recipes.keep(local, recipe);
        }
    }

    /// Sets the label of one of Arsenal's internal processes, which is shown in place of a type.
    #[doc(hidden)]
    pub fn set_label(&self, local: u64, label: &'static str) {
        self.table().labels.insert(local, label);
    }

    /// Returns the local numbers of all internal processes that Arsenal itself started.
    pub(super) fn labelled(&self) -> BTreeSet<u64> {
        self.table().labels.keys().copied().collect()
    }

    pub(super) fn label(&self, local: u64) -> Option<&'static str> {
        self.table().labels.get(&local).copied()
    }

    /// Forgets an ended process and all that it supervised. The end is not logged.
    pub fn ended(&self, local: u64) {
        let ending = self.ending();
        let forgotten = {
            let mut started = self.table();
            started.half_told.forget(local);
            started.forget(local)
        };
        self.forget_names(forgotten, ending);
    }

    pub(super) fn ending(&self) -> MutexGuard<'_, ()> {
        self.ending.lock().ignore_poison()
    }

    pub(super) fn forget_names(&self, locals: Vec<u64>, _ending: MutexGuard<'_, ()>) {
        for local in locals {
            self.names.forget(local);
        }
    }

    pub(super) fn table(&self) -> MutexGuard<'_, Started> {
        self.started.lock().ignore_poison()
    }
}

/// Adds up the counts of types with the same short name.
fn short_names(counts: BTreeMap<&'static str, u64>) -> BTreeMap<String, u64> {
    let mut named: BTreeMap<String, u64> = BTreeMap::new();
    for (name, count) in counts {
        *named.entry(short_type(name).into_owned()).or_default() += count;
    }
    named
}

/// Returns the most frequent types; of equally frequent ones, the first by name.
fn most_frequent(by_type: BTreeMap<String, usize>) -> BTreeMap<String, usize> {
    let mut types: Vec<(String, usize)> = by_type.into_iter().collect();
    types.sort_by_key(|(_, count)| Reverse(*count));
    types.truncate(TYPES_COUNTED_MAX);
    types.into_iter().collect()
}

impl Drop for ProcessTable {
    fn drop(&mut self) {
        if self.home.is_simulated() {
            crate::recording::forget(self.home);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::UNIX_EPOCH;

    use super::*;

    #[test]
    fn the_most_frequent_types_are_named_whatever_order_they_are_met_in() {
        let count = |number: usize| number % 7;
        let types = (0..200).map(|number| (format!("T{number:03}"), count(number)));
        let named = most_frequent(types.collect());
        assert_eq!(named.len(), TYPES_COUNTED_MAX);
        let rest = (0..200).filter(|number| !named.contains_key(&format!("T{number:03}")));
        assert!(rest.map(count).max() <= named.values().min().copied());
        assert!(named.contains_key("T005") && !named.contains_key("T194"), "{named:?}");
    }

    #[test]
    fn the_end_of_a_supervisor_is_the_end_of_all_below_it() {
        let table = ProcessTable::new("a".parse().unwrap(), 1, false, WallClock::set(UNIX_EPOCH));
        for (local, supervisor) in
            [(1, None), (2, Some(1)), (3, Some(2)), (4, Some(2)), (5, Some(1))]
        {
            table.started(local, supervisor);
            table.names().register(format!("n{local}").parse().unwrap(), local).unwrap();
        }
        table.ended(4);
        table.ended(2);
        assert_eq!(table.counts().started_by_arsenal, 2);
        let names: Vec<_> = table.names().list("", None, 9).into_iter().map(|row| row.1).collect();
        assert_eq!(names, [1, 5]);
        table.ended(1);
        assert_eq!(table.counts().started_by_arsenal, 0);
        assert!(table.names().is_empty() && table.table().below.is_empty());
    }
}
