//! The data model of faults.

use arsenal_core::{
    answer::{NodeAnswer, columns},
    lean::SharedSort as _,
    name::NodeName,
};
use litemap::LiteMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The maximum duration of a cut in ms. For a longer cut, repeat the request.
pub const CUT_MS_MAX: u32 = 10 * 60 * 1_000;

/// The minimum duration of a cut in ms. Nodes need two seconds to detect it.
pub const CUT_MS_MIN: u32 = 1_000;

/// The default duration of a cut in ms.
pub const CUT_MS_DEFAULT: u32 = 60 * 1_000;

/// The kind of a fault.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum FaultKind {
    /// All messages between two nodes are lost, in both directions.
    Cut,
}

/// A fault that an operator injected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["kind", "between", "by", "Age=begins_at", "ends_at"]))]
pub struct Fault {
    /// The kind of the fault.
    pub kind: FaultKind,
    /// The two ends of the link, sorted by name.
    pub between: Vec<NodeName>,
    /// The caller who injected the fault.
    pub by: String,
    /// The start time (RFC 3339).
    pub begins_at: String,
    /// The time at which the fault ends by itself (RFC 3339).
    pub ends_at: String,
    /// Remaining time in ms until the fault ends by itself.
    pub ends_in_ms: u64,
    /// The nodes that report the fault. During a cut, one of its two ends may be unreachable and
    /// missing here.
    pub said_by: Vec<NodeName>,
}

/// The faults that affect one node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NodeFaults {
    /// True if the node allows faults: it was started with `--allow-faults`, or is simulated.
    pub is_allowed: bool,
    /// The faults of the node.
    pub faults: Vec<Fault>,
}

/// The faults of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Faults {
    /// The nodes that allow faults: those that were started with `--allow-faults`, or are simulated.
    pub allowed_on: Vec<NodeName>,
    /// The faults, each once.
    pub faults: Vec<Fault>,
}

/// Combines the reports of all nodes. Both ends of a link report its cut.
pub fn merge_faults(answers: Vec<NodeAnswer<NodeFaults>>) -> Faults {
    let allow = answers.iter().filter(|answer| answer.answer.is_allowed);
    let allowed_on = allow.map(|answer| answer.node.clone()).collect();
    let faults = answers.into_iter().flat_map(|answer| answer.answer.faults);
    Faults { allowed_on, faults: merged(faults) }
}

/// Merges the reports of both ends of a link into one fault, with the longer remaining time.
pub(super) fn merged(faults: impl IntoIterator<Item = Fault>) -> Vec<Fault> {
    let mut by_link: LiteMap<(FaultKind, Vec<NodeName>), Fault> = LiteMap::new_vec();
    for mut fault in faults {
        let link = (fault.kind, fault.between.clone());
        if let Some(mut other) = by_link.remove(&link) {
            if other.ends_in_ms > fault.ends_in_ms {
                std::mem::swap(&mut fault, &mut other);
            }
            fault.said_by.append(&mut other.said_by);
            fault.said_by.shared_sort();
        }
        by_link.insert(link, fault);
    }
    by_link.into_iter().map(|(_, fault)| fault).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::samples::name;

    fn said(by: &str, between: [&str; 2], ends_in_ms: u64) -> Fault {
        Fault {
            kind: FaultKind::Cut,
            between: between.map(name).into(),
            by: String::from("token"),
            begins_at: String::new(),
            ends_at: String::new(),
            ends_in_ms,
            said_by: vec![name(by)],
        }
    }

    #[test]
    fn a_cut_that_both_ends_tell_of_is_one_fault() {
        let answer = |node: &str, is_allowed, faults| NodeAnswer {
            node: name(node),
            answer: NodeFaults { is_allowed, faults },
        };
        let told = merge_faults(vec![
            answer("a", false, Vec::new()),
            answer("b", true, vec![said("b", ["b", "c"], 7), said("b", ["b", "d"], 5)]),
            answer("c", true, vec![said("c", ["b", "c"], 9)]),
        ]);
        assert_eq!(told.allowed_on, [name("b"), name("c")]);
        let both = Fault { said_by: vec![name("b"), name("c")], ..said("c", ["b", "c"], 9) };
        assert_eq!(told.faults, [both, said("b", ["b", "d"], 5)]);
    }
}
