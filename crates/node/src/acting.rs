//! The rule by which one node of a cluster acts for all nodes. Pure.
//!
//! The node that acts is the first candidate in an order that every node computes without asking
//! another. Nodes of two releases must arrive at the same node, so an existing order never changes.

use arsenal_core::{fnv::Fnv, name::NodeName};

/// The order in which nodes act for a subject.
#[derive(Clone, Copy, Debug)]
pub enum Precedence<'a> {
    /// In the order of the node names. For work that exists once in the cluster.
    ByName,
    /// The given node first, and then the other nodes in the order of their names.
    Owner(&'a NodeName),
    /// By a hash of the given subject and the node name (rendezvous hashing). Subjects spread over
    /// the nodes, and a node that joins or leaves moves only the subjects for which it is first.
    Spread(&'a str),
}

impl Precedence<'_> {
    /// Returns the node that acts; `None` if there is no candidate.
    pub fn first<'n>(
        self,
        candidates: impl IntoIterator<Item = &'n NodeName>,
    ) -> Option<&'n NodeName> {
        let candidates = candidates.into_iter();
        match self {
            Self::ByName => candidates.min(),
            // `false` sorts before `true`, so the owner comes first.
            Self::Owner(owner) => candidates.min_by_key(|node| (*node != owner, *node)),
            Self::Spread(subject) => {
                // The zero byte separates the subject from the node name.
                let subject_hash = Fnv::new().with(subject.as_bytes()).with(&[0]);
                candidates
                    .max_by_key(|node| avalanche(subject_hash.with(node.as_str().as_bytes()).get()))
            }
        }
    }
}

/// Makes each bit of a hash depend on all other bits, which FNV does not do for the last bytes of
/// its input. This is the finalizer of `MurmurHash3`.
const fn avalanche(hash: u64) -> u64 {
    let hash = (hash ^ (hash >> 33)).wrapping_mul(0xff51_afd7_ed55_8ccd);
    let hash = (hash ^ (hash >> 33)).wrapping_mul(0xc4ce_b9fe_1a85_ec53);
    hash ^ (hash >> 33)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn first(precedence: Precedence<'_>, candidates: &str) -> String {
        let candidates: Vec<NodeName> =
            candidates.split_whitespace().map(|name| name.parse().unwrap()).collect();
        precedence.first(&candidates).map_or_default(ToString::to_string)
    }

    #[test]
    fn an_owner_acts_while_it_can() {
        let owner = "c".parse().unwrap();
        let firsts =
            ["b c a", "b a", ""].map(|candidates| first(Precedence::Owner(&owner), candidates));
        assert_eq!(firsts, ["c", "a", ""]);
        assert_eq!(first(Precedence::ByName, "b c a"), "a");
    }

    #[test]
    fn a_node_that_goes_hands_on_only_its_own_subjects() {
        let mut handed_on = 0;
        for subject in (0..300).map(|number| format!("child-{number}")) {
            let [before, after] =
                ["a b c", "c a"].map(|candidates| first(Precedence::Spread(&subject), candidates));
            assert!(before == after || before == "b", "{subject}");
            handed_on += u32::from(before != after);
        }
        assert!((70..130).contains(&handed_on), "{handed_on}");
    }
}
