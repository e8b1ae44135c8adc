//! The files with the credentials of a node.

use std::path::PathBuf;

use arsenal_service::settings::{Setting, Settings};

use super::values::{PATH, path};

/// The settings for encrypted connections between nodes.
const CLUSTER_FILES: [&str; 3] = ["cluster-cert", "cluster-key", "cluster-ca"];

/// Credential files that replace those in the data directory.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CredentialFiles {
    /// The cluster's secret.
    pub(crate) secret: Option<PathBuf>,
    /// A second secret, whose gossip is also accepted.
    pub(crate) accepted_secret: Option<PathBuf>,
    /// The certificates for connections to other nodes; `None` if they are not encrypted.
    pub(crate) certificates: Option<CertificateFiles>,
}

impl CredentialFiles {
    /// The flags that [`Self::of`] reads.
    pub(super) const FLAGS: &[Setting] = &[
        Setting::one(
            "secret-file",
            "FILE",
            "File with the secret that all nodes of the cluster share [default: <data-dir>/secret]",
        ),
        Setting::one(
            "accept-secret-file",
            "FILE",
            "File with a second secret that is also accepted for gossip while the secret is \
             being changed",
        ),
        Setting::one(
            "cluster-cert",
            "FILE",
            "Certificate of this node (PEM), with the node's name as DNS name; encrypts connections \
             between nodes",
        ),
        Setting::one("cluster-key", "FILE", "Private key of the node's certificate (PEM)"),
        Setting::one(
            "cluster-ca",
            "FILE",
            "Certificates of the authority that signs the certificates of all nodes (PEM)",
        ),
    ];

    /// Reads the settings, and records their mistakes in `settings`.
    pub(super) fn of(settings: &mut Settings) -> Self {
        Self {
            secret: settings.one("secret-file", PATH, path),
            accepted_secret: settings.one("accept-secret-file", PATH, path),
            certificates: CertificateFiles::of(settings),
        }
    }
}

/// Files for encrypted connections between nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct CertificateFiles {
    pub(crate) certificate: PathBuf,
    pub(crate) key: PathBuf,
    pub(crate) ca: PathBuf,
}

impl CertificateFiles {
    /// Reads all three settings, or none.
    fn of(settings: &mut Settings) -> Option<Self> {
        let files = CLUSTER_FILES.map(|key| settings.one(key, PATH, path));
        let missing = std::iter::zip(CLUSTER_FILES, &files).filter(|(_, file)| file.is_none());
        let missing: Vec<String> = missing.map(|(key, _)| format!("--{key}")).collect();
        if let [Some(certificate), Some(key), Some(ca)] = files {
            return Some(Self { certificate, key, ca });
        }
        if missing.len() < CLUSTER_FILES.len() {
            settings.refuse(format!(
                "{}: missing; encryption between nodes requires --cluster-cert, --cluster-key and \
                 --cluster-ca; for tests, `arsenal certs dev` creates them",
                missing.join(", ")
            ));
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::samples::{flags, load};

    #[test]
    fn with_certificates_other_nodes_may_reach_a_node() {
        let file = |name: &str| format!("/certs/{name}");
        let some = flags()
            .with("listen", "10.0.0.7:7000")
            .with("cluster-cert", file("a.pem"))
            .with("cluster-key", file("a.key"));
        let error = load(some.clone(), &[]).unwrap_err().to_string();
        assert!(error.contains("--cluster-ca: missing"), "{error}");
        assert!(error.contains("`arsenal certs dev`") && error.contains("--listen: "), "{error}");
        let all = some.with("cluster-ca", file("ca.pem"));
        let config = load(all.clone(), &[]).unwrap();
        assert!(!config.service.is_insecure_bind && config.exposure().is_none());
        assert_eq!(config.files.certificates.unwrap().ca, PathBuf::from("/certs/ca.pem"));
        let error = load(all, &[("ARSENAL_HTTP", "10.0.0.7:4000")]).unwrap_err().to_string();
        assert!(error.contains("ARSENAL_HTTP") && !error.contains("--listen"), "{error}");
    }
}
