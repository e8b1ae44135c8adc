//! Which findings are alerts. Pure: the same findings and times lead to the same alerts.

use std::collections::{BTreeMap, VecDeque};

use arsenal_core::{
    lean::{CollectInserting as _, SharedSort as _},
    name::NodeName,
};

use super::{Acknowledgement, Alert, model::named_after};
use crate::{
    findings::{Finding, FindingLevel, Findings, next::APPROVE},
    health::{ThresholdName, Thresholds},
};

/// Maximum number of ended alerts that are remembered, and for how long, in ms.
const ENDED_MAX: usize = 1_000;
const ENDED_FOR: i64 = 7 * 24 * 3_600_000;

/// The alerts of the cluster, as a node knows them.
#[derive(Debug, Default)]
pub(super) struct Book {
    /// The findings that are not alerts yet, each with the time at which it was first seen.
    pending: BTreeMap<String, i64>,
    firing: BTreeMap<String, Alert>,
    /// For each alert whose finding is gone, the time since when; for each node if the alert is named after one.
    gone: BTreeMap<(String, Option<NodeName>), i64>,
    /// Ended alerts, in the order of their ends.
    ended: VecDeque<Alert>,
    /// The time of the last change. Each change is later than all before, whatever the clocks of the nodes show.
    changed_at: i64,
    /// Number of changes, including the changes that cause no notification.
    revision: u64,
}

/// The time for which a finding lasts until it is an alert, or is gone until its alert ends.
fn patience(thresholds: &Thresholds, name: ThresholdName, finding: &Finding) -> i64 {
    let threshold = thresholds.of_type(name, finding.actor_type.as_deref());
    let seconds = match finding.level {
        FindingLevel::Critical => threshold.critical,
        FindingLevel::Warning => threshold.warning,
    };
    i64::try_from(seconds).unwrap_or(i64::MAX).saturating_mul(1000)
}

impl Book {
    /// Compares the alerts with the findings of this moment.
    pub(super) fn observe(
        &mut self,
        seen: &Findings,
        thresholds: &Thresholds,
        me: &NodeName,
        now: i64,
    ) {
        let mut pending = BTreeMap::new();
        let mut lasting = BTreeMap::new();
        for finding in &seen.findings {
            if let Some(id) = self.alert_of(finding, seen) {
                if self.firing.get_mut(&id).is_some_and(|alert| alert.update(finding)) {
                    let at = self.next_change(now);
                    self.firing.entry(id.clone()).and_modify(|alert| alert.changed_at_ms = at);
                }
                lasting.insert(id, finding);
                continue;
            }
            let first = self.pending.get(&finding.id).copied().unwrap_or(now);
            // A finding that is older than the memory of this node has already lasted.
            let begun = first.min(finding.since_ms().unwrap_or(first));
            if now - begun >= patience(thresholds, ThresholdName::AlertAfterS, finding) {
                let at = self.next_change(now);
                let alert = Alert::new(finding, seen.at.clone(), me, at);
                self.firing.insert(finding.id.clone(), alert);
                lasting.insert(finding.id.clone(), finding);
            } else {
                pending.insert(finding.id.clone(), first);
            }
        }
        self.pending = pending;
        self.end_gone(seen, &lasting, thresholds, now);
    }

    /// Forgets what was seen but is no change yet: another node watches now.
    pub(super) fn rest(&mut self) {
        self.pending.clear();
        self.gone.clear();
    }

    /// Returns the time of a change that happens now.
    fn next_change(&mut self, now: i64) -> i64 {
        self.revision += 1;
        self.changed_at = now.max(self.changed_at + 1);
        self.changed_at
    }

    /// Returns the id of the alert that a finding belongs to.
    ///
    /// A finding about several nodes is named after the first one. If that node has recovered, the others still have
    /// the same problem, so their alert goes on.
    fn alert_of(&self, finding: &Finding, seen: &Findings) -> Option<String> {
        if self.firing.contains_key(&finding.id) {
            return Some(finding.id.clone());
        }
        let (_, kind) = named_after(&finding.id, &finding.nodes)?;
        let is_seen = |id: &String| seen.findings.iter().any(|finding| finding.id == *id);
        let is_same = |alert: &Alert| {
            alert.named_after().is_some_and(|(_, other)| other == kind)
                && alert.finding.nodes.iter().any(|node| finding.nodes.contains(node))
        };
        let mut firing = self.firing.iter();
        firing.find(|(id, alert)| is_same(alert) && !is_seen(id)).map(|(id, _)| id.clone())
    }

    /// Ends the alerts whose findings have been gone for long enough. The nodes of an alert that is named after a
    /// node leave it one by one, by the same rule: each of them pages by itself.
    fn end_gone(
        &mut self,
        seen: &Findings,
        lasting: &BTreeMap<String, &Finding>,
        thresholds: &Thresholds,
        now: i64,
    ) {
        // Of nodes that do not answer, it is not known if their problems last.
        let is_unknown = |node: &NodeName| seen.looked_at.missing.contains(node);
        let gone_before = std::mem::take(&mut self.gone);
        let mut over = Vec::new();
        for (id, alert) in &mut self.firing {
            let found = lasting.get(id);
            // Of a list that was cut, it is not known what is gone.
            if found.is_none() && seen.looked_at.unlisted > 0 {
                continue;
            }
            let patience = patience(thresholds, ThresholdName::AlertEndsAfterS, &alert.finding);
            let mut is_over = |node: Option<&NodeName>| {
                let key = (id.clone(), node.cloned());
                let since = gone_before.get(&key).copied().unwrap_or(now);
                let is_over = now - since >= patience;
                self.gone.extend((!is_over).then_some((key, since)));
                is_over
            };
            let mut nodes = alert.finding.nodes.clone();
            let lasts = if alert.named_node().is_some() {
                let is_found =
                    |node: &NodeName| found.is_some_and(|finding| finding.nodes.contains(node));
                nodes.retain(|node| is_found(node) || is_unknown(node) || !is_over(Some(node)));
                !nodes.is_empty()
            } else {
                let are_unknown = !nodes.is_empty() && nodes.iter().all(is_unknown);
                found.is_some() || are_unknown || !is_over(None)
            };
            if lasts {
                alert.finding.nodes = nodes;
            } else {
                over.push(id.clone());
            }
        }
        for id in over {
            if let Some(mut alert) = self.firing.remove(&id) {
                let at = self.next_change(now);
                (alert.is_firing, alert.ended_at_ms, alert.changed_at_ms) = (false, Some(at), at);
                self.remember(alert);
            }
        }
    }

    fn remember(&mut self, alert: Alert) {
        let since = alert.ended_at_ms.unwrap_or_default() - ENDED_FOR;
        let is_old = |first: &Alert| first.ended_at_ms.is_none_or(|ended| ended < since);
        while self.ended.len() >= ENDED_MAX || self.ended.front().is_some_and(is_old) {
            self.ended.pop_front();
        }
        let after = self.ended.partition_point(|one| one.ended_at_ms <= alert.ended_at_ms);
        self.ended.insert(after, alert);
    }

    /// Adds what another node knows. The last change of each alert counts. A node that watches knows itself what
    /// still lasts.
    pub(super) fn merge(&mut self, told: Vec<Alert>, is_watching: bool) {
        for alert in told {
            if !self.firing.get(&alert.id).is_some_and(|known| alert.repeats(known)) {
                self.revision += 1;
            }
            self.changed_at = self.changed_at.max(alert.changed_at_ms);
            let is_same =
                |one: &&mut Alert| one.id == alert.id && one.fired_at_ms == alert.fired_at_ms;
            if let Some(ended) = self.ended.iter_mut().find(is_same) {
                ended.notified_at_ms = ended.notified_at_ms.max(alert.notified_at_ms);
                continue;
            }
            if !alert.is_firing {
                let is_over = |known: &Alert| {
                    let began_before = Some(known.fired_at_ms) < alert.ended_at_ms;
                    known.fired_at_ms == alert.fired_at_ms || (began_before && !is_watching)
                };
                if self.firing.get(&alert.id).is_some_and(is_over) {
                    self.firing.remove(&alert.id);
                    self.gone.retain(|(id, _), _| *id != alert.id);
                }
                self.remember(alert);
                continue;
            }
            self.pending.remove(&alert.id);
            match self.firing.get_mut(&alert.id) {
                Some(known) => known.merge(alert),
                None => drop(self.firing.insert(alert.id.clone(), alert)),
            }
        }
    }

    /// Records that a person takes care of an alert. Returns the alert; `None` if there is no such
    /// alert.
    pub(super) fn acknowledge(&mut self, id: &str, by: Acknowledgement) -> Option<Alert> {
        self.firing.get(id)?;
        let at = self.next_change(by.at_ms);
        let alert = self.firing.get_mut(id)?;
        (alert.changed_at_ms, alert.acknowledged) = (at, Some(by));
        Some(alert.clone())
    }

    /// Records that notifications of these changes were delivered. Returns the alerts.
    pub(super) fn notified(&mut self, told: &[Alert]) -> Vec<Alert> {
        self.revision += 1;
        let mut noted = Vec::new();
        for alert in self.firing.values_mut().chain(&mut self.ended) {
            let is_same = |one: &&Alert| one.id == alert.id && one.fired_at_ms == alert.fired_at_ms;
            if let Some(told) = told.iter().find(is_same) {
                alert.notified_at_ms = alert.notified_at_ms.max(Some(told.changed_at_ms));
                noted.push(alert.clone());
            }
        }
        noted
    }

    /// Returns a number that grows with each change.
    pub(super) const fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns the time of the last change.
    pub(super) const fn changed_at(&self) -> i64 {
        self.changed_at
    }

    pub(super) fn firing(&self) -> impl Iterator<Item = &Alert> {
        self.firing.values()
    }

    /// Returns the ended alerts, the last one first.
    pub(super) fn ended(&self) -> impl Iterator<Item = &Alert> {
        self.ended.iter().rev()
    }

    /// Returns the alerts that have changed since a moment, in the order of their changes.
    pub(super) fn changed_since(&self, since: i64) -> Vec<Alert> {
        let all = self.firing.values().chain(&self.ended);
        let mut changed: Vec<Alert> =
            all.filter(|alert| alert.changed_at_ms > since).cloned().collect();
        changed.shared_sort_by_key(|alert| alert.changed_at_ms);
        changed
    }
}

impl Alert {
    fn new(finding: &Finding, at: String, me: &NodeName, now: i64) -> Self {
        Self {
            id: finding.id.clone(),
            is_firing: true,
            since: finding.since.clone().unwrap_or(at),
            fired_at_ms: now,
            ended_at_ms: None,
            finding: finding.clone(),
            concerned: finding.nodes.iter().cloned().collect_inserting(),
            acknowledged: None,
            silenced_by: None,
            raised_by: me.clone(),
            changed_at_ms: now,
            notified_at_ms: None,
        }
    }

    /// Updates the alert with its current finding.
    ///
    /// Returns true if the change deserves a notification: the finding is worse than before,
    /// concerns a further node, has outlasted its experiment, or has a new proposal. A number that
    /// moves, or a level or a node that comes and goes, does not.
    fn update(&mut self, finding: &Finding) -> bool {
        let is_worse = finding.level < self.finding.level;
        let level = finding.level.min(self.finding.level);
        self.concerned.extend(self.finding.nodes.iter().cloned());
        let known = self.concerned.len();
        self.concerned.extend(finding.nodes.iter().cloned());
        // The name may keep an alert from paging, so an alert can lose it but never get one.
        let has_outlasted = self
            .finding
            .experiment
            .take_if(|earlier| finding.experiment.as_ref() != Some(earlier))
            .is_some();
        let current =
            Finding { level, experiment: self.finding.experiment.take(), ..finding.clone() };
        let before = std::mem::replace(&mut self.finding, current);
        // Other nodes are not told that a proposal has closed, and all have to post the same to Alertmanager.
        let has_proposed = finding.proposals().any(|proposal| !before.next.contains(proposal));
        if !has_proposed {
            self.finding.next.retain(|next| next.operation != APPROVE);
            self.finding.next.splice(..0, before.proposals().cloned());
        }
        if self.named_node().is_some() {
            // They leave the alert in `end_gone`.
            let gone = before.nodes.into_iter().filter(|node| !finding.nodes.contains(node));
            self.finding.nodes.extend(gone);
        }
        let is_news = is_worse || has_outlasted || self.concerned.len() > known;
        if is_news {
            // Whoever takes care of it does not know of this yet.
            self.acknowledged = None;
        }
        is_news || has_proposed
    }

    /// Returns true if this state of an alert adds nothing worth storing to the state `known`.
    fn repeats(&self, known: &Self) -> bool {
        self.is_firing
            && (self.fired_at_ms, self.changed_at_ms) == (known.fired_at_ms, known.changed_at_ms)
            && self.notified_at_ms <= known.notified_at_ms
            && self.acknowledged == known.acknowledged
            && self.finding.nodes == known.finding.nodes
    }

    /// Combines two states of the same alert. If two sides of a partition raised it, the first one counts.
    fn merge(&mut self, other: Self) {
        let fired_at_ms = self.fired_at_ms.min(other.fired_at_ms);
        let acknowledged = self.merged_acknowledgement(&other).cloned();
        let notified_at_ms = self.notified_at_ms.max(other.notified_at_ms);
        let is_of_experiment =
            self.finding.experiment.is_some() && other.finding.experiment.is_some();
        if other.changed_at_ms >= self.changed_at_ms {
            *self = other;
        }
        self.finding.experiment.take_if(|_| !is_of_experiment);
        (self.fired_at_ms, self.acknowledged) = (fired_at_ms, acknowledged);
        self.notified_at_ms = notified_at_ms;
    }

    /// Returns the last acknowledgement of both states, unless the other state is worse than what was acknowledged.
    fn merged_acknowledgement<'a>(&'a self, other: &'a Self) -> Option<&'a Acknowledgement> {
        let at = |alert: &Self| alert.acknowledged.as_ref().map(|one| one.at_ms);
        let (last, before) = if at(other) > at(self) { (other, self) } else { (self, other) };
        let knows_all = before.concerned.is_subset(&last.concerned)
            && before.finding.level >= last.finding.level
            && (last.finding.experiment.is_none() || before.finding.experiment.is_some());
        last.acknowledged.as_ref().filter(|_| knows_all)
    }
}

impl Finding {
    fn since_ms(&self) -> Option<i64> {
        let since = humantime::parse_rfc3339(self.since.as_deref()?).ok()?;
        let since = since.duration_since(std::time::UNIX_EPOCH).ok()?;
        i64::try_from(since.as_millis()).ok()
    }
}

#[cfg(test)]
#[path = "book_tests.rs"]
mod tests;
