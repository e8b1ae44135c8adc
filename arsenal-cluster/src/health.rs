//! What a node knows about its own health: measurements, their history, and what is wrong in them.

#[doc(inline)]
pub use arsenal_node::health::{
    Aggregate, Line, NodeHistory, NodeMeasurements, OperationTrouble, Range, Resource,
    SamplingRate, SamplingReason, ShortResource, Timings, Together, Unit, judging, read_time,
    rounded, time_of,
};
#[doc(inline)]
pub use arsenal_node::released::{
    MeasuredTroubles, Series, SeriesDeviation, ThresholdName, ThresholdRow, Thresholds,
};
#[doc(inline)]
pub use arsenal_runtime::findings::TopBy;
use serde::{Deserialize, Serialize};

use crate::{
    findings::{ClusterFacts, NodeShare},
    process::NodeRanking,
    topology::Topology,
};

/// A node's view of the cluster at a moment.
#[derive(Debug, Serialize, Deserialize)]
pub struct Moment {
    /// The nodes and their connections.
    pub topology: Topology,
    /// The knowledge of the node about the others, without their reports.
    pub facts: ClusterFacts,
    /// The problems of the node itself.
    pub share: NodeShare,
    /// The actors of the node that were busy, or had many messages.
    pub top: Vec<(TopBy, NodeRanking)>,
}
