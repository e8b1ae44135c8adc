//! Connects a program to the other clusters of its setting `clusters`, and reads that setting again on `SIGHUP`.

use std::sync::Arc;

use arsenal_core::context::NodeParts;
use arsenal_fleet::Fleet;
use arsenal_service::{
    StartError,
    settings::{ConfigError, Flags},
};
use futures_util::FutureExt as _;
use tokio::task::JoinSet;

use super::config::Config;

/// Checks the settings of the other clusters, and adds the background work of the fleet to `tasks`.
pub(super) fn start(
    node: &Arc<NodeParts>,
    flags: Flags,
    config: &Config,
    tasks: &mut JoinSet<()>,
) -> Result<(), StartError> {
    let fleet = node.services.get::<Arc<Fleet>>().expect("the assembly has installed the fleet");
    let cluster_name = config.cluster_name.clone();
    fleet.name_by(move || cluster_name.clone());

    let mut compared_settings = config.service.compared();
    compared_settings.extend([
        (String::from("allow-faults"), config.tools.allows_faults.to_string()),
        (String::from("always-profile"), config.tools.always_profiles.to_string()),
    ]);
    fleet.configure(&config.service.clusters, compared_settings).map_err(ConfigError::new)?;

    // A handler keeps SIGHUP from ending the program, so a guest has none unless it is asked to know other clusters.
    if config.service.clusters.is_empty() {
        return Ok(());
    }
    tasks.spawn(Arc::clone(fleet).run(Arc::clone(node), None).boxed());
    #[cfg(unix)]
    reload_on_hangup(Arc::clone(fleet), flags, config.served_by, tasks)?;
    Ok(())
}

/// Adds a task that reads the other clusters again on each `SIGHUP`. After a mistake, the previous ones stay.
#[cfg(unix)]
fn reload_on_hangup(
    fleet: Arc<Fleet>,
    flags: Flags,
    served_by: super::config::ServedBy,
    tasks: &mut JoinSet<()>,
) -> Result<(), StartError> {
    use tokio::signal::unix::{SignalKind, signal};

    let mut hangups = signal(SignalKind::hangup()).map_err(anyhow::Error::new)?;
    let reload = move || {
        let config = Config::load(&flags, served_by).map_err(|error| error.to_string())?;
        fleet.configure(&config.service.clusters, fleet.settings())
    };
    let reloading = async move {
        while hangups.recv().await.is_some() {
            if let Err(error) = reload() {
                tracing::error!("cannot reload the other clusters: {error}");
            }
        }
    };
    tasks.spawn(reloading.boxed());
    Ok(())
}
