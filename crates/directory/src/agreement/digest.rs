//! Digests of the agreed state, by which nodes find out whether their copies are equal. Pure.

use std::{collections::VecDeque, convert::Infallible};

use arsenal_core::fnv::Fnv;
use postcard::ser_flavors::Flavor;
use serde::Serialize;

use super::command::Revision;

/// Number of recent digests that a node remembers. It remembers the same number of checkpoints.
const REMEMBERED: usize = 8;

/// The distance between two checkpoints, in revisions. Checkpoints give nodes a revision in common
/// even if decisions continue while the nodes are asked.
const CHECKPOINT_EVERY: Revision = 256;

/// The sum of the hashes of all parts of a state. Because it is a sum, a change needs to hash only
/// the part that changes.
///
/// Nodes of several releases compare this digest, so neither the hash function nor the parts may
/// change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct StateDigest(u64);

impl StateDigest {
    pub(super) fn add(&mut self, part: &impl Serialize) {
        self.0 = self.0.wrapping_add(hash(part));
    }

    pub(super) fn remove(&mut self, part: &impl Serialize) {
        self.0 = self.0.wrapping_sub(hash(part));
    }

    pub(super) const fn get(self) -> u64 {
        self.0
    }
}

/// Returns the hash of a value's postcard encoding.
pub(super) fn hash(value: &impl Serialize) -> u64 {
    let hash = postcard::serialize_with_flavor(value, Hashing(Fnv::new()));
    let hash = hash.expect("no type here has an unknown length");
    // The last bytes of the input affect only few bits of FNV, so differences could cancel out in a
    // sum. Hashing the hash spreads them.
    Fnv::new().with(&hash.to_le_bytes()).get()
}

/// A postcard output that hashes the bytes instead of storing them.
struct Hashing(Fnv);

impl Flavor for Hashing {
    type Output = u64;
    type PushError = Infallible;
    type FinalizeError = Infallible;

    fn try_push(&mut self, byte: u8) -> Result<(), Infallible> {
        self.try_extend(&[byte])
    }

    fn try_extend(&mut self, bytes: &[u8]) -> Result<(), Infallible> {
        self.0 = self.0.with(bytes);
        Ok(())
    }

    fn finalize(self) -> Result<u64, Infallible> {
        Ok(self.0.get())
    }
}

/// The digests of a state at some of its last revisions.
#[derive(Debug, Default)]
pub(super) struct Digests {
    /// The digests at the most recent revisions, the oldest first.
    last: VecDeque<(Revision, u64)>,
    /// The digests at the most recent checkpoints, the oldest first.
    checkpoints: VecDeque<(Revision, u64)>,
}

impl Digests {
    /// Records the digest of the state at a revision.
    pub(super) fn note(&mut self, revision: Revision, digest: u64) {
        let push = |list: &mut VecDeque<(Revision, u64)>| {
            if list.len() == REMEMBERED {
                list.pop_front();
            }
            list.push_back((revision, digest));
        };
        push(&mut self.last);
        if revision.is_multiple_of(CHECKPOINT_EVERY) {
            push(&mut self.checkpoints);
        }
    }

    /// Returns the digests at the checkpoints, followed by the most recent digests.
    pub(super) fn all(&self) -> Vec<(Revision, u64)> {
        self.checkpoints.iter().chain(&self.last).copied().collect()
    }
}
