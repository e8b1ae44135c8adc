//! Actors of this OS process that belong to simulated nodes and not to the real node.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard},
};

use arsenal_core::{lean::CollectInserting as _, locks::IgnorePoison as _};

use super::{ActorKey, AnyActor, handle::descendants};

/// The root actors of simulated nodes. Every actor below them belongs to those nodes. Actors that a
/// simulated node starts without a supervisor cannot be distinguished from those of the real node.
#[derive(Debug, Default)]
pub struct SimulatedActors(Mutex<Claims>);

/// The former name of [`SimulatedActors`].
#[deprecated(note = "renamed to `SimulatedActors`")]
pub type Elsewhere = SimulatedActors;

/// The roots by simulation, so that a simulation that ends late does not remove the roots of the
/// next one.
#[derive(Debug, Default)]
struct Claims {
    next: u64,
    roots: BTreeMap<u64, Vec<AnyActor>>,
}

/// The roots of one simulation; removed on drop.
#[derive(Debug)]
#[doc(hidden)]
pub struct Roots {
    elsewhere: Arc<SimulatedActors>,
    claim: u64,
}

impl SimulatedActors {
    /// Registers one more simulation.
    #[doc(hidden)]
    pub fn claim(self: &Arc<Self>) -> Roots {
        let mut claims = self.claims();
        let claim = claims.next;
        claims.next += 1;
        Roots { elsewhere: Arc::clone(self), claim }
    }

    /// Returns the local numbers of all actors of simulated nodes.
    #[doc(hidden)]
    pub fn locals(&self) -> BTreeSet<u64> {
        let roots = self.claims().roots.values().flatten().cloned().collect();
        descendants(roots).iter().map(|cell| cell.key().pid).collect_inserting()
    }

    /// True if the predicate holds for the id of any root.
    pub(super) fn any_root(&self, holds: impl Fn(ActorKey) -> bool) -> bool {
        self.claims().roots.values().flatten().any(|root| holds(root.key()))
    }

    fn claims(&self) -> MutexGuard<'_, Claims> {
        self.0.lock().ignore_poison()
    }
}

impl Roots {
    /// Replaces the roots of the simulation.
    pub fn set(&self, roots: impl IntoIterator<Item: Into<AnyActor>>) {
        let roots = roots.into_iter().map(Into::into).collect();
        self.elsewhere.claims().roots.insert(self.claim, roots);
    }
}

impl Drop for Roots {
    fn drop(&mut self) {
        self.elsewhere.claims().roots.remove(&self.claim);
    }
}
