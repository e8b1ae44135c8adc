//! Gives a node its other clusters, and the operations of other nodes.

use std::{env, sync::Arc};

use arsenal_cluster::node::{Node, NodeBuilder};
use arsenal_fleet::Fleet;
pub(crate) use arsenal_fleet::{Detour, to_clusters, to_nodes};
use arsenal_runtime::node::ClusterNode;
use arsenal_service::{config::ServiceConfig, reload::Reloaded};
use futures_util::FutureExt as _;
use tokio::task::JoinSet;

use crate::config::{ConfigError, ServeConfig};

/// Checks the other clusters, and adds the tool.
pub(crate) fn equip(
    builder: NodeBuilder,
    config: &ServeConfig,
) -> Result<NodeBuilder, ConfigError> {
    let fleet = Fleet::new(
        config.cluster_name.as_ref().map(ToString::to_string),
        env::var("ARSENAL_SANDBOX").ok(),
    );
    configure(&fleet, config, &config.service)?;
    Ok(builder.services(|services| fleet.install(services)))
}

/// Starts its background work. Returns what a reload has to do.
pub(crate) fn start(
    node: &Node,
    config: &ServeConfig,
    tasks: &mut JoinSet<()>,
) -> Option<Reloaded> {
    let services = &node.parts().services;
    let (fleet, member) =
        (Arc::clone(services.get::<Arc<Fleet>>()?), services.get::<Arc<ClusterNode>>()?);
    let (named, config) = (Arc::downgrade(member), config.clone());
    fleet.name_by(move || Some(named.upgrade()?.cluster_name()?.to_string()));
    tasks.spawn(
        Arc::clone(&fleet).run(Arc::clone(node.parts()), Some(member.member_changes())).boxed(),
    );
    Some(("the other clusters", Arc::new(move |service| configure(&fleet, &config, service))))
}

fn configure(
    fleet: &Fleet,
    config: &ServeConfig,
    service: &ServiceConfig,
) -> Result<(), ConfigError> {
    let own = [
        ("alert-receivers", config.alerts.targets.len().to_string()),
        ("allow-faults", config.allows_faults.to_string()),
        ("always-profile", config.always_profiles.to_string()),
        ("cluster-cert", config.files.certificates.is_some().to_string()),
        (
            "max-actors",
            config.actors_max.map_or_else(|| String::from("by memory"), |it| it.to_string()),
        ),
        ("otlp", config.collector.is_some().to_string()),
        ("sandbox-program", (!config.sandbox_programs.is_empty()).to_string()),
    ];
    let mut shown = service.compared();
    shown.extend(own.map(|(key, value)| (key.to_owned(), value)));
    fleet.configure(&service.clusters, shown).map_err(ConfigError::new)
}
