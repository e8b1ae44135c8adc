//! Tells other systems of alerts: webhooks, and Alertmanager.
//!
//! A webhook gets each change once, from the node that watches the cluster. The last delivered change is part of the
//! alert, so that the next node does not repeat it. Alertmanager gets the present state from every node that has its
//! address, so no node has to take over from another.

mod alertmanager;
mod config;
mod delivery;
mod labels;
mod operation;
mod proposal;
mod retries;
#[cfg(test)]
mod samples;
mod sending;
mod signature;
mod target;
mod webhook;

use std::sync::{Arc, Mutex, MutexGuard};

use arsenal_client::transport::ensure_supported;
use arsenal_core::{context::NodeParts, health::Health, locks::IgnorePoison as _};
use arsenal_node::{
    Assembly,
    component::{Component, ComponentError},
};
use arsenal_service::settings::ConfigError;
use async_trait::async_trait;
use futures_util::future::join;
use litemap::LiteMap;

pub use self::config::AlertConfig;
use self::{
    delivery::Watched,
    labels::{Labels, parse_label},
    retries::Failing,
    sending::Sender,
    signature::SigningKey,
    target::{Target, TargetKind, Targets},
};

/// The component that notifies others.
pub struct Notifier {
    targets: Targets,
    source: AlertSource,
    sender: Sender,
    /// The targets whose last delivery failed, by their index.
    failing: Mutex<LiteMap<usize, Failing>>,
}

/// The sender of alerts, which receivers must be able to tell from other senders.
#[derive(Debug)]
#[non_exhaustive]
pub enum AlertSource {
    /// A cluster, with the function that returns its current name.
    Cluster(fn(&NodeParts) -> Option<String>),
    /// One copy of a program without a cluster.
    Program {
        /// The name of this copy. Without it, the end of an alert in one copy would resolve that of another.
        instance: String,
        /// The name under which other clusters know the program.
        cluster_name: Option<String>,
    },
}

impl Notifier {
    /// Creates the notifier; `None` if the settings name no receiver. `dashboard` is the default address for links.
    ///
    /// # Errors
    ///
    /// The secret cannot be read, or this program could never reach a receiver.
    pub fn new(
        config: &AlertConfig,
        source: AlertSource,
        dashboard: String,
    ) -> Result<Option<Self>, ConfigError> {
        if config.targets.is_empty() {
            return Ok(None);
        }
        for target in &config.targets {
            let refused =
                |error| ConfigError::new(format!("cannot send alerts to {target}: {error}"));
            ensure_supported(&target.endpoint()).map_err(refused)?;
        }
        let key = config.secret.as_deref().map(SigningKey::read).transpose();
        let targets = Targets {
            list: config.targets.clone(),
            key: key.map_err(|error| ConfigError::new(error.to_string()))?,
            labels: config.labels.clone(),
            dashboard: config.link_url.clone().unwrap_or(dashboard),
        };
        Ok(Some(Self { targets, source, sender: Sender::default(), failing: Mutex::default() }))
    }

    /// Adds the notifier to a node.
    pub fn install(self, assembly: &mut Assembly) {
        let notifier = Arc::new(self);
        assembly.provide(&notifier);
        assembly.components.push(notifier);
    }

    fn failing(&self) -> MutexGuard<'_, LiteMap<usize, Failing>> {
        self.failing.lock().ignore_poison()
    }

    /// Returns the labels of all alerts. Those of the settings take precedence.
    fn labels(&self, parts: &NodeParts) -> Labels {
        match &self.source {
            AlertSource::Cluster(name_of) => labels::common(&self.targets.labels, name_of(parts)),
            AlertSource::Program { instance, cluster_name } => {
                let mut common = labels::common(&self.targets.labels, cluster_name.clone());
                common.entry(labels::PROGRAM.to_owned()).or_insert_with(|| parts.name.to_string());
                common.entry(labels::INSTANCE.to_owned()).or_insert_with(|| instance.clone());
                common
            }
        }
    }
}

#[async_trait]
impl Component for Notifier {
    fn name(&self) -> &'static str {
        "notifications"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["alerts"]
    }

    async fn run(self: Arc<Self>, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        let node = &Watched::of(parts)
            .expect("the component `alerts` runs, so the node has its monitoring");
        // Side by side: a slow webhook must not delay the repetitions that Alertmanager needs.
        join(self.serve_alertmanagers(node), self.serve_webhooks(node)).await;
        Ok(())
    }

    fn health(&self) -> Health {
        let failing = self.failing();
        let failures = failing.iter().filter_map(|(index, Failing { error, .. })| {
            Some(format!("{} does not accept alerts: {error}", self.targets.list.get(*index)?))
        });
        let reasons: Vec<String> = failures.collect();
        if reasons.is_empty() { Health::ok() } else { Health::warning(reasons.join("; ")) }
    }
}

impl std::fmt::Debug for Notifier {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter
            .debug_struct("Notifier")
            .field("targets", &self.targets.list)
            .finish_non_exhaustive()
    }
}
