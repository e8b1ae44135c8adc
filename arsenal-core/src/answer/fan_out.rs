//! The answer of an operation that ran on many nodes.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{error::Failure, name::NodeName};

/// The answers of many nodes, and the nodes that did not answer.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "FanOutOf{T}")]
pub struct FanOut<T> {
    /// The combined answers of the nodes. If the operation does not combine them, a list with one
    /// answer for each node, sorted by node name.
    pub data: T,
    /// Number of nodes that were asked, and number of nodes that answered.
    pub nodes: NodeCount,
    /// The nodes that did not answer.
    pub failures: Vec<Failure>,
    /// Number of failed nodes that are not listed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub failures_omitted: Option<usize>,
}

/// Number of nodes that took part in an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct NodeCount {
    /// Number of nodes that were asked. For a page of a list, this counts only the nodes that were
    /// asked for this page or an earlier one, and those that cannot be asked: a short page may be
    /// full before all nodes are asked.
    pub asked: usize,
    /// Number of nodes that answered.
    pub answered: usize,
}

/// One node's answer, as a gathering function receives it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeAnswer<T> {
    /// The node.
    pub node: NodeName,
    /// The answer.
    pub answer: T,
}
