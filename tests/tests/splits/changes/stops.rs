//! Counts the points at which nodes can be stopped.
//!
//! A *step* is a write to a store or to the stored list, or a message of the agreement. A message that repeats an
//! earlier one between the same nodes is a heartbeat, and no step. After each turn with steps there is one stop for each
//! node that took one, one for each leader, and one for all nodes.

use std::{
    collections::BTreeSet,
    mem,
    sync::{Arc, Mutex},
};

use arsenal_cluster::directory::wire::TAG;

use super::site::{NODES, Site};

/// The byte after the tag in the messages of the directory that are not of the agreement.
const ABOUT_NAMES: u8 = 0;

pub(super) struct Stops {
    /// The nodes that have sent a step in this turn.
    senders: Arc<Mutex<BTreeSet<usize>>>,
    writes: [u64; NODES.len()],
}

impl Stops {
    pub(super) fn of(site: &Site) -> Self {
        let senders = Arc::new(Mutex::new(BTreeSet::new()));
        let (noted, mut seen) = (Arc::clone(&senders), BTreeSet::new());
        site.cluster.world().wires().listen(move |from, to, body| {
            let is_of_agreement = matches!(body, [TAG, kind, ..] if *kind != ABOUT_NAMES);
            if is_of_agreement && seen.insert((from, to, body.to_vec())) {
                noted.lock().unwrap().insert(from);
            }
        });
        Self { senders, writes: [0; NODES.len()] }
    }

    /// Returns the stops after the turn that has just ended, each as the nodes that it kills.
    pub(super) fn after_turn(&mut self, site: &mut Site) -> BTreeSet<Vec<usize>> {
        let mut stepped = mem::take(&mut *self.senders.lock().unwrap());
        for (slot, known) in self.writes.iter_mut().enumerate() {
            if mem::replace(known, site.writes(slot)) != *known {
                stepped.insert(slot);
            }
        }
        if stepped.is_empty() {
            return BTreeSet::new();
        }
        let single = stepped.into_iter().chain(site.leaders()).map(|slot| vec![slot]);
        single.chain([site.running()]).collect()
    }
}
