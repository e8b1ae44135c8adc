//! The record of one run: the reports and the actions of the nodes.

use std::{collections::BTreeMap, fmt, time::Duration};

use arsenal_cluster::membership::Electorate;
use arsenal_core::membership::{NodeStatus, Ran, Verdict};

use super::{schedule::letter, truth::Truth};

/// The data that the invariants check.
#[derive(Clone, Debug)]
pub(crate) struct History {
    pub(crate) truth: Truth,
    pub(crate) samples: Vec<Sample>,
    pub(crate) runs: Vec<Run>,
    pub(crate) requests: BTreeMap<u64, Request>,
    /// Events that must never occur: panics, and restarts of gossip.
    pub(crate) breakdowns: Vec<(Duration, String)>,
}

/// The view of one node at one moment.
#[derive(Clone, Debug)]
pub(crate) struct Sample {
    pub(crate) at: Duration,
    pub(crate) slot: usize,
    pub(crate) generation: u64,
    pub(crate) verdict: Verdict,
    /// Status and generation of all other nodes.
    pub(crate) others: BTreeMap<usize, (NodeStatus, u64)>,
    /// The version of the voter list, and the list.
    pub(crate) electorate: Electorate,
}

/// A mutation that was executed.
#[derive(Clone, Debug)]
pub(crate) struct Run {
    /// Time at which the mutation was accepted.
    pub(crate) accepted_at: Duration,
    /// Time at which the mutation took effect.
    pub(crate) at: Duration,
    pub(crate) slot: usize,
    /// The request that it belongs to.
    pub(crate) number: u64,
}

/// The kind of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    /// A mutation on one node.
    Append {
        to: usize,
        /// Time that the mutation works before it takes effect.
        pause: Duration,
    },
    /// A mutation on all nodes.
    AppendAll,
    /// A read from one node.
    Read,
    /// A read from all nodes.
    ReadAll,
}

/// One request that a node has begun to read.
#[derive(Clone, Debug)]
pub(crate) struct Request {
    /// The node that received the request.
    pub(crate) slot: usize,
    pub(crate) generation: u64,
    pub(crate) question: Question,
    /// Time at which the node began to read the request.
    pub(crate) began: Duration,
    /// Time that the client waits from then on.
    pub(crate) patience: Duration,
    /// `None` if the node died before it answered.
    pub(crate) answer: Option<Answer>,
}

/// The response to a request.
#[derive(Clone, Debug)]
pub(crate) struct Answer {
    pub(crate) at: Duration,
    pub(crate) status: u16,
    /// The code of a problem; empty for none.
    pub(crate) code: String,
    /// The `ran` value of each failed node.
    pub(crate) ran: BTreeMap<usize, Ran>,
    /// The header `Arsenal-Stale`, if there is one.
    pub(crate) is_stale: Option<bool>,
}

impl Sample {
    /// True if this node accepts mutations.
    pub(crate) const fn may_decide(&self) -> bool {
        matches!(self.verdict, Verdict::Solo | Verdict::Whole | Verdict::Majority)
    }
}

impl Answer {
    pub(crate) const fn is_good(&self) -> bool {
        self.status / 100 == 2
    }
}

impl fmt::Display for Run {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} executes {}", letter(self.slot), self.number)
    }
}
