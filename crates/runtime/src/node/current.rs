//! The node that code belongs to, for handles of processes, which travel between nodes and cannot hold one.

use std::sync::{
    Arc, RwLock, Weak,
    atomic::{AtomicU64, Ordering},
};

use arsenal_actors::instrument::NodeScope;
use arsenal_core::locks::IgnorePoison as _;
use litemap::LiteMap;

use super::ClusterNode;

/// The nodes of this process: at most one real one, and simulated ones.
static NODES: RwLock<LiteMap<NodeScope, Weak<ClusterNode>>> = RwLock::new(LiteMap::new_vec());

/// The number of nodes that have started in this process.
static STARTS: AtomicU64 = AtomicU64::new(0);

/// A mark that stays the same for as long as [`ClusterNode::current`] does not return another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct CurrentMark {
    scope: NodeScope,
    starts: u64,
}

impl CurrentMark {
    #[inline]
    pub(super) fn now() -> Self {
        Self { scope: NodeScope::current(), starts: STARTS.load(Ordering::Acquire) }
    }
}

impl ClusterNode {
    /// Returns the node that runs the current code: an actor of a simulated node gets that node, all other
    /// code the real node of the program, if there is one.
    pub fn current() -> Option<Arc<Self>> {
        NODES.read().ignore_poison().get(&NodeScope::current())?.upgrade()
    }

    /// Sets the object through which the program uses this node, once.
    pub fn set_facade<T: Send + Sync + 'static>(&self, facade: &Arc<T>) {
        let _only_once = self.facade.set(Arc::downgrade(facade) as _);
    }

    /// Returns the object through which the program uses this node, as long as that object exists.
    pub fn facade<T: Send + Sync + 'static>(&self) -> Option<Arc<T>> {
        self.facade.get()?.upgrade()?.downcast().ok()
    }

    /// Makes this node the current one for everything that it runs.
    pub(crate) fn be_current(self: &Arc<Self>) {
        let mut nodes = NODES.write().ignore_poison();
        nodes.retain(|_, node| node.strong_count() > 0);
        nodes.insert(self.processes.home, Arc::downgrade(self));
        STARTS.fetch_add(1, Ordering::Release);
    }
}
