//! Reads the certificates of a node from the configured files.

use std::{path::Path, time::SystemTime};

use arsenal_access::files::{read_private, read_public};
use arsenal_cluster::network::ractor::{ClusterTls, TlsError};
use arsenal_core::name::NodeName;

use crate::config::{CertificateFiles, ConfigError};

/// Reads the node's own certificate and the authority for the certificates of other nodes.
pub(crate) fn read(
    node: &NodeName,
    files: &CertificateFiles,
    now: SystemTime,
) -> Result<ClusterTls, ConfigError> {
    let public = |flag: &str, path: &Path| {
        read_public(path).map_err(|why| ConfigError::new(format!("{flag}: {why}")))
    };
    let ca = public("--cluster-ca", &files.ca)?;
    let certificate = public("--cluster-cert", &files.certificate)?;
    let key = read_private(&files.key)
        .map_err(|error| ConfigError::new(format!("--cluster-key: {error}")))?;
    ClusterTls::new(node, ca.as_bytes(), certificate.as_bytes(), key.as_bytes(), now).map_err(
        |error| {
            let (flag, path) = match &error {
                TlsError::Name(_) => return ConfigError::new(format!("--name: {error}")),
                TlsError::Versions(_) => return ConfigError::new(error.to_string()),
                TlsError::Authority(_) => ("--cluster-ca", &files.ca),
                TlsError::Certificate(_) => ("--cluster-cert", &files.certificate),
                TlsError::Key(_) => ("--cluster-key", &files.key),
            };
            ConfigError::new(format!("{flag}: {}: {error}", path.display()))
        },
    )
}
