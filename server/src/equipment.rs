//! What a program brings to its command line and to its nodes.

use std::sync::Arc;

use arsenal_cluster::node::NodeBuilder;

/// Additional configuration of each node, including simulated ones.
pub(crate) type Equipment = Arc<dyn Fn(NodeBuilder) -> NodeBuilder + Send + Sync>;

/// The name and version of the program on its command line.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Title {
    pub(crate) name: &'static str,
    pub(crate) version: &'static str,
}

/// The blueprints of the demo workload that misbehave. They are available on nodes that allow faults (`--allow-faults`,
/// which `arsenal dev` sets), and in simulated clusters.
pub(crate) const TROUBLESOME: [&str; 4] = ["crashing", "fragile", "leaky", "stuck"];
