//! Parsers for single values of a node.

use arsenal_cluster::{membership::Zone, network::ClusterName};
pub(super) use arsenal_service::settings::values::{PATH, address, path, switch};

pub(super) const NODE_NAME: &str =
    "a node name: 1 to 63 of a-z, 0-9 and `-`, not starting or ending with `-`";
pub(super) const ZONE: &str = "a zone: 1 to 63 letters, digits, `-`, `_` and `.`, with a letter or digit \
                              at both ends";
pub(super) const LABEL: &str = "a label, such as disk=ssd: key and value each have 1 to 63 \
                                letters, digits, `-`, `_` and `.`, with a letter or digit at both \
                                ends";

/// Parses the name of a cluster.
///
/// # Errors
///
/// Returns a description of the mistake that begins with the text.
pub(super) fn cluster_name(text: &str) -> Result<ClusterName, String> {
    text.parse().map_err(|error| format!("`{text}` {error}"))
}

/// Splits a label into its key and its value.
pub(super) fn label(text: &str) -> Option<(Zone, Zone)> {
    let (key, value) = text.split_once('=')?;
    Some((key.trim().parse().ok()?, value.trim().parse().ok()?))
}
