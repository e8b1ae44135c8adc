//! Adds the tool `Fleet` to a node: its other clusters, and the operations that only other nodes have.
//!
//! Without the feature `fleet`, `fleet_absent.rs` takes the place of this file.

use std::{collections::BTreeMap, env, sync::Arc};

use arsenal_cluster::node::{Node, NodeBuilder};
use arsenal_fleet::Fleet;
pub(crate) use arsenal_fleet::{Detour, to_clusters, to_nodes};
use arsenal_runtime::node::ClusterNode;
use arsenal_service::{config::ServiceConfig, reload::Reloaded};
use futures_util::FutureExt as _;
use tokio::task::JoinSet;

use crate::config::{ConfigError, ServeConfig};

/// Checks the settings of the other clusters, and adds the tool to the node that is being built.
pub(crate) fn equip(
    builder: NodeBuilder,
    config: &ServeConfig,
) -> Result<NodeBuilder, ConfigError> {
    let cluster_name = config.cluster_name.as_ref().map(ToString::to_string);
    // The node that starts a sandbox's program sets this variable to the id of the sandbox.
    let sandbox = env::var("ARSENAL_SANDBOX").ok();
    let fleet = Fleet::new(cluster_name, sandbox);
    configure(&fleet, config, &config.service)?;
    Ok(builder.tool(move |assembly| arsenal_fleet::install(assembly, &fleet)))
}

/// Starts the background work of the tool. Returns the step that applies reloaded settings to the tool.
pub(crate) fn start(
    node: &Node,
    config: &ServeConfig,
    tasks: &mut JoinSet<()>,
) -> Option<Reloaded> {
    let services = &node.parts().services;
    let fleet = Arc::clone(services.get::<Arc<Fleet>>()?);
    let member = services.get::<Arc<ClusterNode>>()?;
    // The node holds the tool, so the tool must not keep the node alive.
    let weak_member = Arc::downgrade(member);
    fleet.name_by(move || Some(weak_member.upgrade()?.cluster_name()?.to_string()));
    let work = Arc::clone(&fleet).run(Arc::clone(node.parts()), Some(member.member_changes()));
    tasks.spawn(work.boxed());
    let config = config.clone();
    Some(("the other clusters", Arc::new(move |service| configure(&fleet, &config, service))))
}

/// Applies settings to the tool. `service` has the settings that a reload can change, and `config` those of the start.
fn configure(
    fleet: &Fleet,
    config: &ServeConfig,
    service: &ServiceConfig,
) -> Result<(), ConfigError> {
    fleet.configure(&service.clusters, compared_settings(config, service)).map_err(ConfigError::new)
}

/// Returns the settings that comparisons look at, by flag.
///
/// Files and addresses differ between any two clusters and may be secret, so only their presence or number is included.
fn compared_settings(config: &ServeConfig, service: &ServiceConfig) -> BTreeMap<String, String> {
    let actors_max = match config.actors_max {
        Some(count) => count.to_string(),
        None => String::from("by memory"),
    };
    let of_node = [
        ("alert-receivers", config.alerts.receiver_count().to_string()),
        ("allow-faults", config.allows_faults.to_string()),
        ("always-profile", config.always_profiles.to_string()),
        ("cluster-cert", config.files.certificates.is_some().to_string()),
        ("max-actors", actors_max),
        ("otlp", config.collector.is_some().to_string()),
        ("sandbox-program", (!config.sandbox_programs.is_empty()).to_string()),
    ];
    let mut settings = service.compared();
    settings.extend(of_node.map(|(flag, value)| (flag.to_owned(), value)));
    settings
}
