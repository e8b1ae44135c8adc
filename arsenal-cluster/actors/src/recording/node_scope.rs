//! The node that an actor belongs to, if one operating system process holds several nodes.
//!
//! Records of actors are found by ractor's ids, which are unique in the whole process. Simulated
//! nodes take turns on one thread. Everything that starts during a node's turn belongs to that
//! node.

use std::{
    cell::Cell,
    sync::atomic::{AtomicU32, Ordering},
};

/// A node of this process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct NodeScope {
    node: u32,
    /// The simulated world of the node.
    world: u32,
}

/// Guard: code on this thread belongs to a node until this is dropped.
#[must_use]
#[derive(Debug)]
#[doc(hidden)]
pub struct InNodeScope {
    before: NodeScope,
}

thread_local! {
    static CURRENT: Cell<NodeScope> = const { Cell::new(NodeScope::REAL) };
}

impl NodeScope {
    /// The real node, if there is one, and the program around it.
    pub(crate) const REAL: Self = Self { node: 0, world: 0 };

    /// Returns a new simulated node, in a new world.
    pub fn simulated() -> Self {
        static LAST: AtomicU32 = AtomicU32::new(0);
        let node = LAST.fetch_add(1, Ordering::Relaxed) + 1;
        Self { node, world: node }
    }

    /// Returns a new simulated node in the world of this one.
    #[must_use]
    pub fn neighbour(self) -> Self {
        Self { world: self.world, ..Self::simulated() }
    }

    /// Returns the node that the code on this thread belongs to.
    #[inline]
    pub fn current() -> Self {
        CURRENT.get()
    }

    /// True if the node is simulated, so that its time is virtual.
    #[inline]
    pub fn is_simulated(self) -> bool {
        self.node != Self::REAL.node
    }

    /// Assigns the code on this thread to this node until the guard is dropped.
    #[doc(hidden)]
    pub fn enter(self) -> InNodeScope {
        InNodeScope { before: CURRENT.replace(self) }
    }
}

/// Returns the name for a process group of ractor that stays within the current cluster.
///
/// ractor has one set of groups for the whole OS process, so the nodes of tests and simulations would share their groups
/// with all others. On these nodes the name gets a suffix. On a real node it stays as it is.
pub fn group_name(name: &str) -> String {
    let home = NodeScope::current();
    if home.is_simulated() { format!("{name}#{}", home.world) } else { name.to_owned() }
}

impl Drop for InNodeScope {
    fn drop(&mut self) {
        CURRENT.set(self.before);
    }
}
