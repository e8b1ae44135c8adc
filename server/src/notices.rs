//! Log lines at the start of a node: its addresses, and settings that need attention.

use std::{collections::BTreeMap, net::SocketAddr};

use arsenal_cluster::{membership::Electorate, network::Peer};
use arsenal_core::{name::NodeName, registry::Registry};
use arsenal_service::config::Exposure;

use crate::{config::ServeConfig, data_dir::DataDir};

/// Logs that chosen voters take precedence over `--voters`, which may have been changed since.
pub(crate) fn tell_chosen_voters(chosen: &Electorate, data_dir: &DataDir) {
    let voters: Vec<&str> = chosen.voters.iter().map(NodeName::as_str).collect();
    tracing::warn!(
        version = chosen.version,
        voters = voters.join(","),
        "--voters is ignored, because an operator chose these voters ({})",
        data_dir.voters_file().display()
    );
}

/// Logs the addresses of the node, and the path of the token file, but never the token itself.
pub(crate) fn tell_addresses(config: &ServeConfig, me: &Peer, http: SocketAddr) {
    let encryption = if config.files.certificates.is_some() { "encrypted" } else { "unencrypted" };
    tracing::info!(
        generation = me.id.generation,
        token_file = %config.service.token_file().display(),
        "HTTP on {}://{http}, other nodes on {} ({encryption})",
        config.service.scheme(),
        me.address
    );
}

/// Logs the labels by which children are placed, so that a misspelled one can be found.
pub(crate) fn tell_labels(labels: &BTreeMap<String, String>) {
    if !labels.is_empty() {
        let pairs: Vec<_> = labels.iter().map(|(key, value)| format!("{key}={value}")).collect();
        tracing::info!("this node has the labels {}", pairs.join(", "));
    }
}

/// Logs the packages with operations. If a crate is missing here, the linker has dropped it: see
/// `arsenal_core::operations!`.
pub(crate) fn tell_packages(registry: &Registry) {
    for (package, operations) in registry.packages() {
        tracing::info!(package, "{operations} operations registered");
    }
    arsenal_service::warn_of_replaced_operations();
}

pub(crate) fn warn_of_exposure(config: &ServeConfig) {
    config.service.exposure().into_iter().chain(config.exposure()).for_each(Exposure::warn);
}

/// Logs a warning about the second secret. It may have been replaced because it was compromised.
pub(crate) fn warn_of_second_secret(config: &ServeConfig) {
    if let Some(path) = &config.files.accepted_secret {
        tracing::warn!(
            "--accept-secret-file {}: everyone with this second secret can gossip with this node; \
             remove the setting as soon as all nodes use the new secret",
            path.display()
        );
    }
}
