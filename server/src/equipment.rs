//! What a program brings to its nodes.

use std::sync::Arc;

use arsenal_cluster::node::NodeBuilder;

/// Additional configuration of each node, including simulated ones.
pub(crate) type Equipment = Arc<dyn Fn(NodeBuilder) -> NodeBuilder + Send + Sync>;

/// Returns the equipment that begins with what the program gives to nodes of any size.
pub(crate) fn with_own(own: arsenal_service::equipment::Equipment, then: Equipment) -> Equipment {
    Arc::new(move |builder| {
        let own = own.clone();
        let builder = own
            .states
            .into_iter()
            .fold(builder, |builder, add| builder.services(move |all| add(all)));
        let builder = own.metrics.into_iter().fold(builder, NodeBuilder::metrics);
        let builder = own.hooks.into_iter().fold(builder, NodeBuilder::hooks);
        then(own.api_version.into_iter().fold(builder, NodeBuilder::api_version))
    })
}

/// The blueprints of the demo workload that misbehave. They are available on nodes that allow faults (`--allow-faults`,
/// which `arsenal dev` sets), and in simulated clusters.
pub(crate) const TROUBLESOME: [&str; 4] = ["crashing", "fragile", "leaky", "stuck"];
