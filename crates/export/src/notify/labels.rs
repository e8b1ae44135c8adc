//! The labels that say where an alert comes from. Pure.

use std::collections::BTreeMap;

use arsenal_core::lean::CollectInserting as _;

/// Labels by their names.
pub(super) type Labels = BTreeMap<String, String>;

/// The label with the name of the cluster.
pub(super) const CLUSTER: &str = "cluster";

/// The labels that tell a program without a cluster from other programs, and from its own copies.
pub(super) const PROGRAM: &str = "program";
pub(super) const INSTANCE: &str = "instance";

/// The label with the type of the actors that an alert is about.
pub(super) const ACTOR_TYPE: &str = "type";

/// The labels that identify an alert within its cluster: its kind, its id and its level.
pub(super) const OF_ALERT: [&str; 3] = ["alertname", "finding", "severity"];

/// The label with a node that an alert concerns, but is not named after.
pub(super) const FURTHER_NODE: &str = "further_node";

/// The label with the experiment that has probably caused an alert.
pub(super) const EXPERIMENT: &str = "experiment";

/// Returns the labels that all alerts have: the configured labels, and the name of the cluster.
pub(super) fn common(configured: &Labels, cluster: Option<String>) -> Labels {
    let cluster = cluster.map(|name| (CLUSTER.to_owned(), name));
    configured.clone().into_iter().chain(cluster).collect_inserting()
}

/// Parses a label of the form `key=value`. The checks follow Alertmanager, which refuses every
/// alert that has another form of key, and drops a label without a value.
///
/// # Errors
///
/// Returns a description of the mistake.
pub(crate) fn parse_label(text: &str) -> Result<(String, String), String> {
    let (key, value) = text.split_once('=').unwrap_or((text, ""));
    let key = key.trim();
    let value = value.trim();
    let is_key = key.starts_with(|first: char| !first.is_ascii_digit())
        && key.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_');
    if !is_key || value.is_empty() {
        Err(format!(
            "`{text}` is not a label, such as team=shop: its key has letters, digits and `_`, and \
             does not begin with a digit"
        ))
    } else if key == CLUSTER {
        Err(format!("the label `{key}` is the name of the cluster: use --cluster-name"))
    } else if OF_ALERT.contains(&key) || [FURTHER_NODE, EXPERIMENT].contains(&key) {
        Err(format!("Arsenal sets the label `{key}` itself: choose another key"))
    } else {
        Ok((key.to_owned(), value.to_owned()))
    }
}
