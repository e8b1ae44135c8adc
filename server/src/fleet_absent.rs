//! A node without the feature `fleet`: no request leaves it.

use arsenal_cluster::node::{Node, NodeBuilder};
use arsenal_core::context::NodeParts;
use arsenal_service::reload::Reloaded;
use tokio::task::JoinSet;

pub(crate) use self::to_clusters as to_nodes;
use crate::config::{ConfigError, ServeConfig};

pub(crate) type Detour<S> = S;

pub(crate) const fn to_clusters<S>(routes: S, _: &NodeParts) -> S {
    routes
}

pub(crate) fn equip(
    builder: NodeBuilder,
    config: &ServeConfig,
) -> Result<NodeBuilder, ConfigError> {
    let lack = || ConfigError::new("--clusters: this program lacks the feature `fleet`");
    config.service.clusters.is_empty().then_some(builder).ok_or_else(lack)
}

pub(crate) fn start(_: &Node, _: &ServeConfig, _: &mut JoinSet<()>) -> Option<Reloaded> {
    None
}
