//! The node that an actor belongs to, if one operating system process holds several nodes.
//!
//! Records of actors are found by ractor's ids, which are unique in the whole process. Simulated
//! nodes take turns on one thread. Everything that starts during a node's turn belongs to that
//! node.

use std::{
    cell::Cell,
    sync::atomic::{AtomicU64, Ordering},
};

/// A node of this process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[doc(hidden)]
pub struct NodeScope(u64);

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
    pub(crate) const REAL: Self = Self(0);

    /// Returns a new simulated node.
    pub fn simulated() -> Self {
        static LAST: AtomicU64 = AtomicU64::new(0);
        Self(LAST.fetch_add(1, Ordering::Relaxed) + 1)
    }

    /// Returns the node that the code on this thread belongs to.
    #[inline]
    pub fn current() -> Self {
        CURRENT.get()
    }

    /// True if the node is simulated, so that its time is virtual.
    #[inline]
    pub fn is_simulated(self) -> bool {
        self != Self::REAL
    }

    /// Assigns the code on this thread to this node until the guard is dropped.
    #[doc(hidden)]
    pub fn enter(self) -> InNodeScope {
        InNodeScope { before: CURRENT.replace(self) }
    }
}

impl Drop for InNodeScope {
    fn drop(&mut self) {
        CURRENT.set(self.before);
    }
}
