//! The actors of this OS process, as the processes of one node.
//!
//! This file has the table, and decides which actors belong to its node. The other files of this folder add its methods.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, OnceLock, RwLock, atomic::AtomicUsize},
};

use arsenal_core::{
    blocking::Blocking, clock::WallClock, context::NodeContext, error::OperationError,
    lean::ThreadSafe, locks::IgnorePoison as _, name::NodeName,
};

use super::{
    ActorSource, AnyActor, HealthTotals, Names, ProcessId, ProcessThresholds, SimulatedActors,
    backlogs::Backlogs,
    busy::Busy,
    callees::CalleeSamples,
    cluster_names::{ClusterNames, FurtherNames},
    handle::{AllLibraries, descendants},
    health::Rules,
    listing::{Kept, StartOrder},
    messages::LastMinute,
    started::Started,
    totals::NOT_COUNTED,
    trees::Forests,
    trends::Trends,
    troubles::Onsets,
};
use crate::recording::{NodeScope, clock::instant_of, records};

/// The data about the actors of a node that ractor does not have.
#[derive(Debug, ThreadSafe)]
pub struct ProcessTable {
    pub(super) source: Box<dyn ActorSource>,
    pub(crate) node: NodeName,
    pub(crate) generation: u64,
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
    pub(super) started: Mutex<Started>,
    /// Held from when an end is recorded until the names are free. Otherwise a second task that
    /// finds the end recorded would start a successor while the name is still taken.
    pub(super) ending: Mutex<()>,
    pub(super) busy: Mutex<Busy>,
    pub(super) backlogs: Mutex<Backlogs>,
    /// Number of processes that are neither instrumented nor internal, at the last count.
    pub(super) uninstrumented: AtomicUsize,
    /// The health of the instrumented processes at the last count.
    pub(super) healths: Mutex<Option<HealthTotals>>,
    rules: RwLock<Arc<Rules>>,
    pub(super) trends: Mutex<Trends>,
    pub(super) last_minute: Mutex<LastMinute>,
    pub(super) onsets: Mutex<Onsets>,
    pub(super) callees: Arc<CalleeSamples>,
    pub(super) start_order: Mutex<StartOrder>,
    /// Cached lists of many processes.
    pub(super) kept: Kept,
    /// Cached trees of many processes.
    pub(super) forests: Forests,
    /// Permits for long jobs, each of which runs on its own thread.
    pub(super) blocking: Blocking,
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
            rules: RwLock::default(),
            trends: Mutex::default(),
            last_minute: Mutex::default(),
            onsets: Mutex::default(),
            callees: Arc::default(),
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
        let missing =
            || OperationError::internal().because("the node does not keep track of actors");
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

    /// Returns the values from which on numbers of processes count as problems.
    pub fn thresholds(&self) -> ProcessThresholds {
        self.rules().general
    }

    /// Sets the values from which on numbers of processes count as problems.
    pub fn set_thresholds(&self, thresholds: ProcessThresholds) {
        self.change_rules(|rules| rules.general = thresholds);
    }

    /// Returns the rules by which processes are judged at this moment.
    pub(crate) fn rules(&self) -> Arc<Rules> {
        Arc::clone(&self.rules.read().ignore_poison())
    }

    pub(crate) fn change_rules(&self, change: impl FnOnce(&mut Rules)) {
        change(Arc::make_mut(&mut self.rules.write().ignore_poison()));
    }

    /// Returns a time of the counters, which is in nanoseconds, in the format of RFC 3339.
    pub(crate) fn time_of(&self, nanos: u64) -> String {
        self.clock.at(instant_of(nanos))
    }

    /// Returns the id of one of this node's actors.
    pub fn id(&self, local: u64) -> ProcessId {
        ProcessId { node: self.node.clone(), generation: self.generation, local }
    }
}

impl Drop for ProcessTable {
    fn drop(&mut self) {
        if self.home.is_simulated() {
            crate::recording::forget(self.home);
        }
    }
}
