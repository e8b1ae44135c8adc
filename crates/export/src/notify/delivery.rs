//! The two loops that deliver alerts: one for all Alertmanagers, and one for all webhooks.

use std::{sync::Arc, time::Duration};

use arsenal_core::context::NodeParts;
use arsenal_node::{
    Node,
    alerts::{Alert, Alerts, call_share_alerts},
    findings::ClusterClock,
};
use tokio::time::{Instant, timeout};

use super::{
    Notifier, Target, TargetKind,
    alertmanager::{self, Ledger},
    sending::{Failure, Post},
    webhook::{self, Delivered},
};

/// The longest time without a look at the alerts: deliveries that failed are repeated.
const LOOK_EVERY: Duration = Duration::from_secs(5);

/// The time after which another node delivers the notifications that the watcher has not: the
/// watcher may have no webhooks, or may not reach them. The nodes take their turns in the order of
/// their names.
const HELPS_AFTER: Duration = Duration::from_secs(60);
const HELPS_IN_TURN: Duration = Duration::from_secs(10);

/// The time in which a node that has started, or was frozen, learns from the others which alerts have ended meanwhile.
const CATCHES_UP_WITHIN: Duration = Duration::from_secs(20);

/// The time after the end of an alert for which webhooks are still notified of it, in ms.
const TOLD_FOR_MS: i64 = 24 * 3_600_000;

/// The index of a target, the target, and the record of its deliveries.
type Served<'a, T> = (usize, &'a Target, T);

/// The node whose alerts are delivered.
pub(super) struct Watched<'a> {
    parts: &'a Arc<NodeParts>,
    node: &'a Node,
    alerts: &'a Alerts,
    cluster_clock: &'a ClusterClock,
}

impl<'a> Watched<'a> {
    /// Returns `None` if the node has no monitoring.
    pub(super) fn of(parts: &'a Arc<NodeParts>) -> Option<Self> {
        Some(Self {
            parts,
            node: parts.services.get::<Arc<Node>>()?,
            alerts: parts.services.get::<Arc<Alerts>>()?,
            cluster_clock: parts.services.get::<Arc<ClusterClock>>()?,
        })
    }

    fn now_ms(&self) -> i64 {
        self.node.clock().millis()
    }
}

impl Notifier {
    /// Returns the targets of a kind, before their first delivery.
    fn targets<T>(&self, kind: TargetKind, new_record: impl Fn() -> T) -> Vec<Served<'_, T>> {
        let of_kind = self.targets.list.iter().enumerate().filter(|(_, one)| one.kind == kind);
        of_kind.map(|(index, target)| (index, target, new_record())).collect()
    }

    /// Keeps each Alertmanager up to date. Returns at once if there is none.
    pub(super) async fn serve_alertmanagers(&self, node: &Watched<'_>) {
        // All nodes of a cluster must post the same labels, also beside nodes of an earlier release.
        let labels_types = node.parts.registry.is_standalone();
        let mut managers = self.targets(TargetKind::Alertmanager, || Ledger::new(labels_types));
        let mut changes = node.alerts.alert_changes();
        let mut awake = (Instant::now(), node.now_ms());
        while !managers.is_empty() {
            let waiting = Instant::now();
            // Woken or not, everything is looked at.
            let _woken = timeout(LOOK_EVERY, changes.changed()).await;
            if waiting.elapsed() >= CATCHES_UP_WITHIN {
                awake = (Instant::now(), node.now_ms());
            }
            for (index, target, ledger) in &mut managers {
                let mut alerts = recent(node);
                let now = node.now_ms();
                let silences = node.alerts.silences();
                for alert in &mut alerts {
                    alertmanager::omit_silenced_nodes(alert, &silences, now);
                }
                let may_be_outdated = |alert: &Alert| {
                    alertmanager::is_current(alert, now) && alert.changed_at_ms < awake.1
                };
                let is_behind =
                    awake.0.elapsed() < CATCHES_UP_WITHIN && alerts.iter().any(may_be_outdated);
                if is_behind || self.is_pausing(*index) {
                    continue;
                }
                let due = |now| {
                    ledger.due(
                        &alerts,
                        (&self.labels(node.parts), &self.targets.dashboard),
                        now,
                        Instant::now(),
                    )
                };
                let mut post = due(now);
                if post.is_some() {
                    // With the times of one wrong clock, this node would end the alerts that the others post.
                    post = due(node
                        .cluster_clock
                        .deadline_base_ms(&node.parts.own_context(LOOK_EVERY * 2))
                        .await);
                }
                if let Some((body, next)) = post {
                    if self.send(*index, target, Post::plain(target, body)).await.is_err() {
                        continue;
                    }
                    *ledger = next;
                }
                self.failing().remove(index);
            }
        }
    }

    /// Delivers to each webhook the changes that no node has delivered, and reports the deliveries
    /// to the other nodes.
    #[expect(clippy::infinite_loop, reason = "ended with the component")]
    pub(super) async fn serve_webhooks(&self, node: &Watched<'_>) {
        let mut webhooks = self.targets(TargetKind::Webhook, Delivered::default);
        let mut changes = node.alerts.alert_changes();
        loop {
            let _woken = timeout(LOOK_EVERY, changes.changed()).await;
            let mut alerts = recent(node);
            for (.., delivered) in &mut webhooks {
                delivered.retain(&alerts);
            }
            if let Some(wait) = turn(node, !webhooks.is_empty()) {
                let wait = i64::try_from(wait.as_millis()).unwrap_or(i64::MAX);
                let since = node.now_ms().saturating_sub(wait);
                alerts.retain(|alert| alert.changed_at_ms <= since);
            }
            let mut is_told = !webhooks.is_empty() || self.failing().is_empty();
            for webhook in &mut webhooks {
                is_told &= self.tell(node, webhook, &alerts).await;
            }
            alerts.retain(|alert| webhook::is_news(alert, alert.notified_at_ms));
            if is_told && !alerts.is_empty() {
                let told =
                    node.alerts.alerts_notified(&alerts).iter().map(Alert::to_json).collect();
                let context = node.parts.own_context(LOOK_EVERY);
                let me = node.parts.name.clone();
                // A node that does not hear of it may notify again.
                let _told = call_share_alerts(&context, me, None, told).await;
            }
        }
    }

    /// Delivers the pending changes to one webhook. Returns true if it has received all of them.
    async fn tell(
        &self,
        node: &Watched<'_>,
        webhook: &mut Served<'_, Delivered>,
        alerts: &[Alert],
    ) -> bool {
        let &mut (index, target, ref mut delivered) = webhook;
        if self.is_pausing(index) {
            return false;
        }
        let mut is_told = true;
        for alert in delivered.due(alerts) {
            let body = webhook::body(alert, &self.labels(node.parts), &self.targets.dashboard);
            let post = Post::signed(target, webhook::id(alert), body, self.targets.key.as_ref());
            match self.send(index, target, post).await {
                Ok(()) => delivered.insert(alert),
                // What is wrong with one request may be right with the next.
                Err(Failure::Refused(_)) => is_told = false,
                Err(Failure::Unreached(_)) => return false,
            }
        }
        if is_told {
            self.failing().remove(&index);
        }
        is_told
    }
}

/// Returns the alerts that fire, and those that have ended recently.
fn recent(node: &Watched<'_>) -> Vec<Alert> {
    let now = node.now_ms();
    let (firing, ended) = node.alerts.alerts();
    let ended = ended.into_iter().filter(|alert| now - alert.changed_at_ms < TOLD_FOR_MS);
    firing.into_iter().chain(ended).collect()
}

/// Returns the time for which this node leaves a change to other nodes; `None` if it is the first
/// to deliver. A node without webhooks comes last, because no node delivers a change that already
/// counts as delivered.
fn turn(node: &Watched<'_>, has_webhooks: bool) -> Option<Duration> {
    if has_webhooks && node.alerts.is_alert_leader() {
        return None;
    }
    let view = node.parts.cluster.view();
    let me = &node.parts.name;
    let before = view.members.iter().filter(|one| one.name < *me || !has_webhooks).count();
    Some(HELPS_AFTER + HELPS_IN_TURN * u32::try_from(before).unwrap_or(u32::MAX))
}
