//! The component that turns findings into alerts, on one node at a time.

use std::{
    collections::BTreeSet,
    sync::{Arc, Mutex, MutexGuard, OnceLock},
    time::Duration,
};

use arsenal_core::{
    context::{NodeContext, NodeParts},
    error::OperationError,
    lean::{CollectInserting as _, SharedSort as _, from_json},
    locks::IgnorePoison as _,
    membership::NodeStatus,
    name::NodeName,
    telemetry::{Exposition, Kind, MetricsSource},
};
use async_trait::async_trait;
use litemap::LiteMap;
use serde_json::Value;
use tokio::{
    sync::watch,
    time::{Instant, sleep},
};

use super::{Acknowledgement, Alert, Silence, book::Book, call_share_alerts};
use crate::{
    acting::Precedence,
    component::{Component, ComponentError},
    findings::{ClusterClock, Finding, FindingCode, FindingLevel, Inspection},
    node::{Node, service},
};

/// The interval at which the findings are looked at.
const LOOK_EVERY: Duration = Duration::from_secs(5);

/// A hidden setting for tests that wait for alerts: the pause between two looks, in ms. Time limits stay as they are.
const PAUSE_VARIABLE: &str = "ARSENAL_ALERT_PAUSE_MS";

/// In a large cluster, the interval grows with the number of nodes: all of them are asked.
const LOOK_PER_NODE: Duration = Duration::from_millis(20);

/// Nodes with many actors are asked more rarely: the look at the own ones takes at most this part of the time.
const PAUSE_PER_LOOK: u32 = 100;
const LOOK_EVERY_MAX: Duration = Duration::from_secs(60);

/// Number of intervals after which a node takes over from a watcher that no longer sends its
/// alerts.
const SILENT_FOR: u32 = 3;

/// Maximum size of the alerts in one request, in bytes. The request must fit into a frame between
/// nodes.
const TOLD_BYTES_MAX: usize = 256 << 10;

/// The time for the other nodes to take the alerts.
const TOLD_WITHIN: Duration = Duration::from_secs(2);

/// Number of alerts that are handed over in one request.
const ALERTS_AT_ONCE: usize = 100;

/// The name of the stored alerts.
const NOTE: &str = "alerts";

/// The alerts of the cluster on one node.
#[derive(Debug)]
pub struct Alerts {
    pub(super) node: Arc<Node>,
    pub(super) cluster_clock: Arc<ClusterClock>,
    inspection: Arc<Inspection>,
    book: Mutex<Book>,
    /// The time until which another node, with a lower name, counts as the watcher.
    led_until: Mutex<Option<Instant>>,
    started_at: Instant,
    /// The last change that each run of a node knows.
    informed: Mutex<LiteMap<Peer, i64>>,
    /// The time of the last change, in ms since 1970.
    changed: watch::Sender<i64>,
    /// The findings at the last look; empty on a node that does not watch.
    findings: Mutex<Counts>,
    listener: OnceLock<Arc<dyn AlertListener>>,
}

/// Learns what becomes of alerts, on the node that watches the cluster.
pub trait AlertListener: std::fmt::Debug + Send + Sync + 'static {
    /// Gets the alerts that fired before a look at the findings, and those that fire now.
    fn looked(&self, before: &[Alert], now: &[Alert]);
}

/// The name and the generation of a node.
type Peer = (NodeName, u64);

/// Numbers of findings or alerts.
type Counts = LiteMap<(FindingCode, FindingLevel), usize>;

impl Alerts {
    /// Creates the alerts of a node, without any alert.
    pub fn new(inspection: Arc<Inspection>, cluster_clock: Arc<ClusterClock>) -> Self {
        Self {
            node: Arc::clone(&inspection.monitor.node),
            inspection,
            cluster_clock,
            book: Mutex::default(),
            led_until: Mutex::default(),
            started_at: Instant::now(),
            informed: Mutex::default(),
            changed: watch::Sender::new(0),
            findings: Mutex::default(),
            listener: OnceLock::new(),
        }
    }

    /// Returns the alerts of the node that runs an operation.
    pub fn of(context: &NodeContext) -> Result<&Arc<Self>, OperationError> {
        service(context)
    }

    /// Sets the listener, once.
    #[doc(hidden)]
    pub fn listen(&self, listener: Arc<dyn AlertListener>) {
        self.listener.get_or_init(|| listener);
    }

    fn book(&self) -> MutexGuard<'_, Book> {
        self.book.lock().ignore_poison()
    }

    /// Returns the interval between two looks.
    pub fn every(&self) -> Duration {
        let nodes = u32::try_from(self.node.view().map_or(0, |view| view.members.len()))
            .unwrap_or(u32::MAX);
        let by_actors = self.inspection.report_time() * PAUSE_PER_LOOK;
        LOOK_EVERY.max(LOOK_PER_NODE * nodes).max(by_actors.min(LOOK_EVERY_MAX))
    }

    /// Returns true if another node is the watcher, which is the first by name among the nodes that
    /// this node reaches.
    fn is_led(&self) -> bool {
        let Some(view) = self.node.view() else { return false };
        let me = self.node.name();
        let up = view.members.iter().filter(|member| member.status == NodeStatus::Up);
        if Precedence::ByName.first(up.map(|member| &member.name).chain([me])) == Some(me) {
            return false;
        }
        // It may have failed to watch, and then tells nothing.
        let led_until = *self.led_until.lock().ignore_poison();
        let led_until = led_until.unwrap_or_else(|| self.started_at + self.every() * SILENT_FOR);
        Instant::now() < led_until
    }

    /// Compares the alerts with the findings once, and sends the changes to all nodes.
    async fn look(&self, parts: &Arc<NodeParts>, every: Duration) -> Result<(), OperationError> {
        let context = parts.own_context(every);
        let seen = self.inspection.findings(&context, None).await?;
        let now = self.node.clock().millis();
        *self.findings.lock().ignore_poison() = counts(&seen.findings.iter().collect::<Vec<_>>());
        let me = self.node.name();
        let before = self.firing();
        self.book().observe(&seen, &self.inspection.monitor.thresholds(), me, now);
        if let Some(listener) = self.listener.get() {
            listener.looked(&before, &self.firing());
        }
        self.publish();
        self.tell(parts, every).await
    }

    async fn store(&self) {
        let alerts = serde_json::to_string(&self.book().changed_since(i64::MIN));
        self.inspection.monitor.keep_note(NOTE, alerts.expect("an alert has only text keys")).await;
    }

    /// Wakes the tasks that wait for changes of the alerts.
    fn publish(&self) {
        let last = self.book().changed_at();
        self.changed.send_if_modified(|changed| std::mem::replace(changed, last) != last);
    }

    /// Sends the other nodes the alerts that they do not know. The request also tells them that
    /// this node is the watcher.
    async fn tell(&self, parts: &Arc<NodeParts>, every: Duration) -> Result<(), OperationError> {
        let view = parts.cluster.view();
        let there = view.members.iter().filter(|member| member.status.is_callable());
        let mut there: BTreeSet<Peer> =
            there.map(|member| (member.name.clone(), member.generation)).collect_inserting();
        self.informed.lock().ignore_poison().retain(|peer, _| there.contains(peer));
        loop {
            let known = |peer| self.informed.lock().ignore_poison().get(peer).copied();
            let since = there.iter().map(|peer| known(peer).unwrap_or(i64::MIN)).min();
            let (alerts, last) = self.news(since.unwrap_or(i64::MAX));
            let is_all = last == self.book().changed_at();
            let context = parts.own_context(TOLD_WITHIN);
            let from = self.node.name();
            let every_ms = u64::try_from(every.as_millis()).unwrap_or(u64::MAX);
            let answers = call_share_alerts(&context, from.clone(), Some(every_ms), alerts).await?;
            // Whoever does not answer is told again with the next look.
            there.retain(|(name, _)| answers.data.contains_key(name));
            let informed = there.iter().map(|peer| (peer.clone(), last));
            self.informed.lock().ignore_poison().extend(informed);
            if is_all || there.is_empty() {
                return Ok(());
            }
        }
    }

    /// Sends the alerts that this node has raised to the new watcher, which ends them when they are
    /// over.
    async fn hand_over(&self, parts: &Arc<NodeParts>) {
        let alerts = self.firing();
        let from = self.node.name();
        for some in alerts.chunks(ALERTS_AT_ONCE) {
            let context = parts.own_context(TOLD_WITHIN);
            let told = call_share_alerts(
                &context,
                from.clone(),
                None,
                some.iter().map(Alert::to_json).collect(),
            )
            .await;
            if let Err(error) = told {
                tracing::debug!(%error, "the alerts of this node were not told");
            }
        }
    }

    /// Returns the first alerts that have changed since a moment, as JSON, and the last change that they include.
    fn news(&self, since: i64) -> (Vec<Value>, i64) {
        let book = self.book();
        let mut alerts = Vec::new();
        let mut bytes = 0;
        let mut last = since;
        // A node that comes and goes is no change of an alert, but Alertmanager hears of it from every node.
        let has_spread = |alert: &&Alert| {
            alert.changed_at_ms <= since
                && alert.concerned.len() > 1
                && alert.named_node().is_some()
        };
        for alert in book.firing().filter(has_spread).cloned().chain(book.changed_since(since)) {
            // Two sides of a partition may have changed alerts at the same time.
            if bytes > TOLD_BYTES_MAX && alert.changed_at_ms > last && last > since {
                return (alerts, last);
            }
            last = last.max(alert.changed_at_ms);
            let alert = alert.to_json();
            bytes += alert.to_string().len();
            alerts.push(alert);
        }
        (alerts, book.changed_at())
    }
}

/// Parses alerts. The alerts that only a later release understands are left out.
fn readable(alerts: Vec<Value>) -> Vec<Alert> {
    alerts.into_iter().filter_map(|alert| serde_json::from_value(alert).ok()).collect()
}

#[async_trait]
impl Component for Alerts {
    fn name(&self) -> &'static str {
        "alerts"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["health"]
    }

    async fn start(&self, _parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        if let Some(text) = self.inspection.monitor.note(NOTE)
            && let Ok(alerts) = from_json(&text)
        {
            self.book().merge(readable(alerts), false);
        }
        Ok(())
    }

    async fn run(self: Arc<Self>, parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        let mut stored = self.book().revision();
        // An alert may have been raised, or stored, while this node did not reach the one that watches now.
        let mut has_own = true;
        let pause_ms = std::env::var(PAUSE_VARIABLE).ok().and_then(|text| text.parse().ok());
        loop {
            let every = self.every();
            sleep(pause_ms.map_or(every, Duration::from_millis)).await;
            if self.is_led() {
                self.findings.lock().ignore_poison().clear();
                self.informed.lock().ignore_poison().clear();
                self.book().rest();
                if std::mem::take(&mut has_own) {
                    self.hand_over(parts).await;
                }
            } else if let Err(error) = self.look(parts, every).await {
                tracing::debug!(%error, "the findings could not be read for alerts");
            }
            has_own |= !self.is_led();
            let revision = self.book().revision();
            if revision != stored {
                stored = revision;
                self.store().await;
            }
        }
    }

    async fn stop(&self) {
        self.store().await;
    }
}

impl Alerts {
    /// Returns the firing alerts, the worst first, and the ended alerts, the newest first.
    pub fn alerts(&self) -> (Vec<Alert>, Vec<Alert>) {
        let silences = self.silences();
        let now = self.node.clock().millis();
        let book = self.book();
        let mut firing: Vec<Alert> =
            book.firing().map(|alert| silenced(alert.clone(), &silences, now)).collect();
        firing.shared_sort_by_key(|alert| {
            (alert.finding.level, alert.finding.code, alert.fired_at_ms)
        });
        (firing, book.ended().cloned().collect())
    }

    /// Returns the alerts that fire, without their silences.
    pub fn firing(&self) -> Vec<Alert> {
        self.book().firing().cloned().collect()
    }

    /// Returns the alerts that have changed since a moment, in the order of their changes.
    pub fn alerts_changed_since(&self, since_ms: i64) -> Vec<Alert> {
        let silences = self.silences();
        let now = self.node.clock().millis();
        let changed = self.book().changed_since(since_ms);
        changed.into_iter().map(|alert| silenced(alert, &silences, now)).collect()
    }

    /// Notifies of changes of alerts, with the time of the last one in ms since 1970.
    pub fn alert_changes(&self) -> watch::Receiver<i64> {
        self.changed.subscribe()
    }

    /// Records that notifications of these changes were delivered. Returns the alerts, to be sent
    /// to all nodes.
    pub fn alerts_notified(&self, told: &[Alert]) -> Vec<Alert> {
        self.book().notified(told)
    }

    /// Returns true if this node watches the cluster, and therefore notifies others of alerts.
    pub fn is_alert_leader(&self) -> bool {
        !self.is_led()
    }

    /// Merges the alerts that another node has sent. If that node is the watcher, `every` is its
    /// interval.
    pub fn take_alerts(&self, from: &NodeName, every: Option<Duration>, alerts: Vec<Value>) {
        if let Some(every) = every.filter(|_| from < self.node.name()) {
            let until = Instant::now() + every.min(LOOK_EVERY_MAX * 10) * SILENT_FOR;
            *self.led_until.lock().ignore_poison() = Some(until);
        }
        if alerts.is_empty() || from == self.node.name() {
            return;
        }
        let is_watching = !self.is_led();
        self.book().merge(readable(alerts), is_watching);
        self.publish();
    }

    /// Records on this node that a person takes care of an alert. Returns the alert, to be sent to
    /// all nodes.
    ///
    /// # Errors
    ///
    /// `not_found` if no such alert fires.
    pub fn acknowledge_alert(
        &self,
        id: &str,
        by: String,
        note: Option<String>,
    ) -> Result<Alert, OperationError> {
        let at_ms = self.node.clock().millis();
        let alert = self.book().acknowledge(id, Acknowledgement { by, at_ms, note });
        self.publish();
        alert.ok_or_else(|| {
            let error = OperationError::not_found(format!("no alert `{id}` is firing"));
            error.suggest("`alert.list` lists the alerts that are firing")
        })
    }
}

/// Counts findings by their codes and levels.
fn counts(findings: &[&Finding]) -> Counts {
    let mut counts = Counts::new();
    for finding in findings {
        *counts.entry((finding.code, finding.level)).or_default() += 1;
    }
    counts
}

/// Marks an alert with the silence that suppresses its notifications, if any. Silences of nodes
/// must together cover all nodes of the alert.
fn silenced(alert: Alert, silences: &[Silence], now: i64) -> Alert {
    let mut covering = silences.iter().filter(|silence| silence.covers(&alert, now));
    let is_silent = |node| covering.clone().any(|silence| silence.node.as_ref() == Some(node));
    let silence = if alert.finding.nodes.iter().all(is_silent) {
        covering.next()
    } else {
        covering.find(|silence| silence.node.is_none())
    };
    Alert { silenced_by: silence.map(|silence| silence.id.clone()), ..alert }
}

impl MetricsSource for Alerts {
    fn write(&self, text: &mut Exposition) {
        let alerts = counts(&self.book().firing().map(|alert| &alert.finding).collect::<Vec<_>>());
        let findings = self.findings.lock().ignore_poison().clone();
        let families = [
            ("arsenal_alerts", "Alerts that fire; the same on all nodes.", alerts),
            ("arsenal_findings", "Current findings, on the node that raises alerts.", findings),
        ];
        for (name, help, counts) in families {
            let mut family = text.family(name, Kind::Gauge, help);
            for ((code, level), count) in counts {
                family.sample(&[("code", code.as_str()), ("level", level.as_str())], count);
            }
        }

        let help = "1 for each alert that fires, with the type of its actors if it has one.";
        let mut family = text.family("arsenal_alert_firing", Kind::Gauge, help);
        for alert in self.book().firing() {
            let finding = &alert.finding;
            let labels = [
                ("finding", alert.id.as_str()),
                ("code", finding.code.as_str()),
                ("level", finding.level.as_str()),
                ("type", finding.actor_type.as_deref().unwrap_or_default()),
            ];
            family.sample(&labels, 1);
        }
    }
}

#[cfg(test)]
#[path = "watching_tests.rs"]
mod tests;
