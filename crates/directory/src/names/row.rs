//! One name of one node, and which of two wins. Pure.

use std::cmp::Ordering;

use arsenal_core::{
    fnv::Fnv,
    process::{ProcessId, ProcessName},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::rows::Claim;
use crate::Scope;

/// Maximum length of the value of a name, in bytes of JSON.
pub const VALUE_BYTES_MAX: usize = 16 << 10;

/// The rule for the uniqueness of a name.
// The order is part of the protocol between nodes: new classes come last.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum NameClass {
    /// Unique on its node: other nodes may use the same name for other actors.
    #[default]
    Local,
    /// Unique in the cluster. During a network partition, each side may have an actor with the
    /// name; afterwards the older actor keeps the name, and the other one ends.
    Eventual,
    /// Unique in the cluster at any moment. On the side of a partition without a majority of the
    /// voters, no name changes, and an actor stops before the other side starts its replacement.
    Strict,
}

/// A name of a process of one node, as nodes send it to each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// The set of names.
    pub scope: Scope,
    /// The name.
    pub name: ProcessName,
    /// The rule for its uniqueness.
    pub class: NameClass,
    /// The local number of the process on its node.
    pub local: u64,
    /// The place in the order of all claims: the smaller one is older. For a strict name, the epoch.
    pub stamp: u64,
    /// The value, as JSON text.
    pub value: Option<Box<str>>,
}

/// Returns the hash of a name with its claim, which is the same on every node.
pub(super) fn hash_of(scope: &Scope, name: &ProcessName, claim: &Claim) -> u64 {
    let class = match claim.class {
        NameClass::Local => 0,
        NameClass::Eventual => 1,
        NameClass::Strict => 2,
    };
    let text = Fnv::new()
        .with(scope.as_str().as_bytes())
        .with(&[0])
        .with(name.as_str().as_bytes())
        .with(&[0, class]);
    let numbers = text.with(&claim.local.to_le_bytes()).with(&claim.stamp.to_le_bytes());
    numbers.with(claim.value.as_deref().unwrap_or_default().as_bytes()).get()
}

/// A claim to a name, as far as it decides who keeps the name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Contender<'a> {
    pub(super) class: NameClass,
    pub(super) stamp: u64,
    pub(super) node: &'a str,
    pub(super) local: u64,
}

/// Orders the claims to one name, the winner first: every node comes to the same order.
///
/// A strict claim was agreed on by the voters, and the latest one counts. Otherwise the oldest claim
/// wins, so that the process from before a network partition keeps its name.
pub(super) fn by_precedence(a: Contender<'_>, b: Contender<'_>) -> Ordering {
    let both_strict = a.class == NameClass::Strict && b.class == NameClass::Strict;
    let by_stamp = if both_strict { b.stamp.cmp(&a.stamp) } else { a.stamp.cmp(&b.stamp) };
    let by_class = b.class.cmp(&a.class);
    by_class.then(by_stamp).then(a.node.cmp(b.node)).then(a.local.cmp(&b.local))
}

/// A name and its actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NameEntry {
    /// The set of names.
    pub scope: Scope,
    /// The name.
    pub name: ProcessName,
    /// The rule for its uniqueness.
    pub class: NameClass,
    /// The actor.
    pub process: ProcessId,
    /// The place in the order of claims. For a strict name in the table, it is the revision that
    /// [`Agreement::epoch`](crate::agreement::Agreement::epoch) turns into its epoch.
    pub stamp: u64,
    /// The value, as JSON text.
    pub value: Option<Box<str>>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_node_comes_to_the_same_winner() {
        use NameClass::{Eventual, Local, Strict};
        let claim = |class, stamp, node, local| Contender { class, stamp, node, local };
        for (case, winner, loser) in [
            ("the older", claim(Eventual, 3, "b", 9), claim(Eventual, 4, "a", 1)),
            ("the smaller node", claim(Eventual, 3, "a", 9), claim(Eventual, 3, "b", 1)),
            ("the smaller number", claim(Eventual, 3, "a", 1), claim(Eventual, 3, "a", 9)),
            ("the latest epoch", claim(Strict, 9, "b", 9), claim(Strict, 7, "a", 1)),
            ("what voters agreed on", claim(Strict, 9, "b", 9), claim(Eventual, 1, "a", 1)),
            ("who claims it everywhere", claim(Eventual, 9, "b", 9), claim(Local, 1, "a", 1)),
        ] {
            assert_eq!(by_precedence(winner, loser), Ordering::Less, "{case}");
            assert_eq!(by_precedence(loser, winner), Ordering::Greater, "{case}");
        }
    }
}
