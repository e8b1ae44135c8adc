//! The component that turns findings into alerts, on one node at a time.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, MutexGuard, OnceLock, Weak},
    time::Duration,
};

use arsenal_core::{
    answer::FanOut,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    membership::{Cluster as _, NodeStatus},
    name::NodeName,
};
use serde_json::{Value, json, value::RawValue};
use tokio::{
    sync::watch,
    time::{Instant, sleep},
};

use super::{Acknowledgement, Alert, Silence, book::Book};
use crate::{
    component::{Component, ComponentError, ComponentNode},
    findings::{Finding, FindingCode, FindingLevel, Findings},
    node::NodeRuntime,
};

/// The interval at which the findings are looked at.
const LOOK_EVERY: Duration = Duration::from_secs(5);

/// In a large cluster, the interval grows with the number of nodes: all of them are asked.
const LOOK_PER_NODE: Duration = Duration::from_millis(20);

/// Nodes with many actors are asked more rarely: the look at the own ones takes at most this part of the time.
const PAUSE_PER_LOOK: u32 = 100;
const LOOK_EVERY_MAX: Duration = Duration::from_mins(1);

/// The time after which a node takes over from one that no longer tells its alerts, in intervals.
const SILENT_FOR: u32 = 3;

/// Maximum size of the alerts that are told in one request, in bytes. A frame between nodes has a limit.
const TOLD_BYTES_MAX: usize = 256 << 10;

/// The time for the other nodes to take the alerts.
const TOLD_WITHIN: Duration = Duration::from_secs(2);

/// Number of alerts that are handed over in one request.
const ALERTS_AT_ONCE: usize = 100;

/// The name of the stored alerts.
const NOTE: &str = "alerts";

/// The alerts of the cluster on one node.
#[derive(Debug)]
pub(crate) struct AlertWatch {
    book: Mutex<Book>,
    /// The time until which a node with a lower name watches, as it has told.
    led_until: Mutex<Option<Instant>>,
    started_at: Instant,
    /// The last change that each run of a node knows.
    informed: Mutex<BTreeMap<Peer, i64>>,
    /// The time of the last change, in ms since 1970.
    changed: watch::Sender<i64>,
    /// The findings at the last look; empty on a node that does not watch.
    findings: Mutex<Counts>,
    /// The time that the last look at the own processes took.
    looked_for: Mutex<Duration>,
    runtime: OnceLock<Weak<NodeRuntime>>,
}

/// The name and the generation of a node.
type Peer = (NodeName, u64);

/// Numbers of findings or alerts.
type Counts = BTreeMap<(FindingCode, FindingLevel), usize>;

impl Default for AlertWatch {
    fn default() -> Self {
        Self {
            book: Mutex::default(),
            led_until: Mutex::default(),
            started_at: Instant::now(),
            informed: Mutex::default(),
            changed: watch::Sender::new(0),
            findings: Mutex::default(),
            looked_for: Mutex::default(),
            runtime: OnceLock::new(),
        }
    }
}

impl AlertWatch {
    fn book(&self) -> MutexGuard<'_, Book> {
        self.book.lock().ignore_poison()
    }

    /// Returns the interval between two looks.
    fn every(&self, runtime: &NodeRuntime) -> Duration {
        let nodes = u32::try_from(runtime.view().members.len()).unwrap_or(u32::MAX);
        let by_actors = *self.looked_for.lock().ignore_poison() * PAUSE_PER_LOOK;
        LOOK_EVERY.max(LOOK_PER_NODE * nodes).max(by_actors.min(LOOK_EVERY_MAX))
    }

    /// Returns true if another node watches the cluster: the first one by name of those that this node reaches.
    fn is_led(&self, runtime: &NodeRuntime) -> bool {
        let view = runtime.view();
        let me = &runtime.me().id.name;
        let mut others = view.members.iter().filter(|member| member.name != *me);
        if others.all(|member| member.name > *me || member.status != NodeStatus::Up) {
            return false;
        }
        // One of an earlier release watches nothing, and tells nothing.
        let led_until = *self.led_until.lock().ignore_poison();
        let led_until =
            led_until.unwrap_or_else(|| self.started_at + self.every(runtime) * SILENT_FOR);
        Instant::now() < led_until
    }

    /// Looks at the findings once, and tells all nodes what has changed.
    async fn look(&self, node: &ComponentNode, every: Duration) -> Result<(), OperationError> {
        let context = node.parts.own_context(every);
        let seen: Findings = context.invoke("cluster.findings", &json!({})).await?;
        let runtime = &node.runtime;
        let now = runtime.clock().millis();
        *self.findings.lock().ignore_poison() = counts(&seen.findings.iter().collect::<Vec<_>>());
        let me = &runtime.me().id.name;
        self.book().observe(&seen, &runtime.thresholds(), me, now);
        self.publish();
        self.tell(node, every).await
    }

    async fn store(&self, runtime: &NodeRuntime) {
        let alerts = serde_json::to_string(&self.book().changed_since(i64::MIN));
        runtime.keep_note(NOTE, alerts.expect("an alert has only text keys")).await;
    }

    /// Wakes those who wait for changes.
    fn publish(&self) {
        let last = self.book().changed_at();
        self.changed.send_if_modified(|changed| std::mem::replace(changed, last) != last);
    }

    /// Tells the other nodes the alerts that they do not know. They also learn that this node watches.
    async fn tell(&self, node: &ComponentNode, every: Duration) -> Result<(), OperationError> {
        let view = node.parts.cluster.view();
        let there = view.members.iter().filter(|member| member.status.is_callable());
        let mut there: BTreeSet<Peer> =
            there.map(|member| (member.name.clone(), member.generation)).collect();
        self.informed.lock().ignore_poison().retain(|peer, _| there.contains(peer));
        loop {
            let known = |peer| self.informed.lock().ignore_poison().get(peer).copied();
            let since = there.iter().map(|peer| known(peer).unwrap_or(i64::MIN)).min();
            let (alerts, last) = self.news(since.unwrap_or(i64::MAX));
            let is_all = last == self.book().changed_at();
            let context = node.parts.own_context(TOLD_WITHIN);
            let from = &node.runtime.me().id.name;
            let every_ms = u64::try_from(every.as_millis()).unwrap_or(u64::MAX);
            let request = json!({ "from": from, "every_ms": every_ms, "alerts": alerts });
            let answers: FanOut<BTreeMap<NodeName, bool>> =
                context.invoke("alert.share", &request).await?;
            // Whoever does not answer is told again with the next look.
            there.retain(|(name, _)| answers.data.contains_key(name));
            let informed = there.iter().map(|peer| (peer.clone(), last));
            self.informed.lock().ignore_poison().extend(informed);
            if is_all || there.is_empty() {
                return Ok(());
            }
        }
    }

    /// Tells the alerts that this node raised to the one that watches now, which ends them in time.
    async fn hand_over(&self, node: &ComponentNode) {
        let alerts: Vec<Alert> = self.book().firing().cloned().collect();
        let from = &node.runtime.me().id.name;
        for some in alerts.chunks(ALERTS_AT_ONCE) {
            let context = node.parts.own_context(TOLD_WITHIN);
            let request = json!({ "from": from, "alerts": some });
            let told = context.invoke::<Box<RawValue>>("alert.share", &request).await;
            if let Err(error) = told {
                tracing::debug!(%error, "the alerts of this node were not told");
            }
        }
    }

    /// Returns the first alerts that have changed since a moment, as JSON, and the last change that they include.
    fn news(&self, since: i64) -> (Vec<Value>, i64) {
        let book = self.book();
        let (mut alerts, mut bytes, mut last) = (Vec::new(), 0, since);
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
            let alert = serde_json::to_value(alert).expect("an alert has only text keys");
            bytes += alert.to_string().len();
            alerts.push(alert);
        }
        (alerts, book.changed_at())
    }
}

/// Reads alerts. Those that only a later release understands are left out.
fn readable(alerts: Vec<Value>) -> Vec<Alert> {
    alerts.into_iter().filter_map(|alert| serde_json::from_value(alert).ok()).collect()
}

impl Component for AlertWatch {
    fn name(&self) -> &'static str {
        "alerts"
    }

    fn needs(&self) -> &'static [&'static str] {
        &["health"]
    }

    async fn start(&self, node: &ComponentNode) -> Result<(), ComponentError> {
        self.runtime.get_or_init(|| Arc::downgrade(&node.runtime));
        if let Some(text) = node.runtime.health_monitor().note(NOTE)
            && let Ok(alerts) = serde_json::from_str(&text)
        {
            self.book().merge(readable(alerts), false);
        }
        Ok(())
    }

    async fn run(&self, node: &ComponentNode) -> Result<(), ComponentError> {
        let mut stored = self.book().revision();
        // An alert may have been raised, or stored, while this node did not reach the one that watches now.
        let mut has_own = true;
        loop {
            let every = self.every(&node.runtime);
            sleep(every).await;
            if self.is_led(&node.runtime) {
                self.findings.lock().ignore_poison().clear();
                self.informed.lock().ignore_poison().clear();
                self.book().rest();
                if std::mem::take(&mut has_own) {
                    self.hand_over(node).await;
                }
            } else if let Err(error) = self.look(node, every).await {
                if *error.code() == Code::NotFound {
                    // The program serves no findings.
                    return Ok(());
                }
                tracing::debug!(%error, "the findings could not be read for alerts");
            }
            has_own |= !self.is_led(&node.runtime);
            let revision = self.book().revision();
            if revision != stored {
                stored = revision;
                self.store(&node.runtime).await;
            }
        }
    }

    async fn stop(&self) {
        if let Some(runtime) = self.runtime.get().and_then(Weak::upgrade) {
            self.store(&runtime).await;
        }
    }
}

impl NodeRuntime {
    fn alert_watch(&self) -> &Arc<AlertWatch> {
        self.part()
    }

    /// Returns the alerts that fire, the worst first, and the ended ones, the last first.
    pub fn alerts(&self) -> (Vec<Alert>, Vec<Alert>) {
        let (silences, now) = (self.silences(), self.clock().millis());
        let book = self.alert_watch().book();
        let mut firing: Vec<Alert> =
            book.firing().map(|alert| silenced(alert.clone(), &silences, now)).collect();
        firing.sort_by_key(|alert| (alert.finding.level, alert.finding.code, alert.fired_at_ms));
        (firing, book.ended().cloned().collect())
    }

    /// Returns the alerts that have changed since a moment, in the order of their changes.
    pub fn alerts_changed_since(&self, since_ms: i64) -> Vec<Alert> {
        let (silences, now) = (self.silences(), self.clock().millis());
        let changed = self.alert_watch().book().changed_since(since_ms);
        changed.into_iter().map(|alert| silenced(alert, &silences, now)).collect()
    }

    /// Notifies of changes of alerts, with the time of the last one in ms since 1970.
    pub fn alert_changes(&self) -> watch::Receiver<i64> {
        self.alert_watch().changed.subscribe()
    }

    /// Notes that others were notified of these changes. Returns the alerts as all nodes are to know them.
    pub fn alerts_notified(&self, told: &[Alert]) -> Vec<Alert> {
        self.alert_watch().book().notified(told)
    }

    /// Returns the numbers of alerts that fire, and of findings at the last look.
    pub(crate) fn alert_counts(&self) -> (Counts, Counts) {
        let watch = self.alert_watch();
        let book = watch.book();
        let alerts = counts(&book.firing().map(|alert| &alert.finding).collect::<Vec<_>>());
        drop(book);
        (alerts, watch.findings.lock().ignore_poison().clone())
    }

    /// Returns true if this node watches the cluster, and therefore notifies others of alerts.
    pub fn is_alert_leader(&self) -> bool {
        !self.alert_watch().is_led(self)
    }

    /// Takes the alerts that another node tells. If that node watches the cluster, it also tells at which interval.
    pub fn take_alerts(&self, from: &NodeName, every: Option<Duration>, alerts: Vec<Value>) {
        let watch = self.alert_watch();
        if let Some(every) = every.filter(|_| *from < self.me().id.name) {
            let until = Instant::now() + every.min(LOOK_EVERY_MAX * 10) * SILENT_FOR;
            *watch.led_until.lock().ignore_poison() = Some(until);
        }
        if alerts.is_empty() || *from == self.me().id.name {
            return;
        }
        let is_watching = !watch.is_led(self);
        watch.book().merge(readable(alerts), is_watching);
        watch.publish();
    }

    /// Notes how long the look at the processes of this node took.
    pub(crate) fn looked_at_processes_for(&self, time: Duration) {
        *self.alert_watch().looked_for.lock().ignore_poison() = time;
    }

    /// Notes that somebody takes care of an alert, for this node. Returns the alert as all nodes are to know it.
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
        let at_ms = self.clock().millis();
        let alert = self.alert_watch().book().acknowledge(id, Acknowledgement { by, at_ms, note });
        self.alert_watch().publish();
        alert.ok_or_else(|| {
            let error = OperationError::not_found(format!("no alert `{id}` fires"));
            error.suggest("GET /api/v1/health/alerts lists those that do")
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

/// Notes the silence because of which nobody is notified of an alert. Silences of nodes must cover all of its nodes.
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

#[cfg(test)]
#[path = "watching_tests.rs"]
mod tests;
