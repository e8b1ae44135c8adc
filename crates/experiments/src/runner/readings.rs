//! Turns the readings of the nodes into events of the replay, states of checks, and reasons to end the run.
//!
//! A *reading* is one observation of a node: its view of the members, the findings, its actors, or the value of a
//! check. Readings arrive in the replies to *leases*, the messages with which the runner keeps the faults active.

use std::collections::BTreeMap;

use arsenal_core::{
    membership::{NodeStatus, Verdict as Quorum},
    name::NodeName,
};

use super::{
    Phase, Runner, Verdict,
    checks::{CheckReading, DETECTORS_INDEX, FINDINGS_INDEX, FIRST_OWN_INDEX},
    faults::StartedFault,
};
use crate::{
    file::{CheckHolds, json_name},
    lease::{Observation, RenewalReply},
    plan::Damage,
    report::{CheckState, ReplayEvent, ReplayEventKind as EventKind, to_f64},
};

/// The node and the time that a reading comes from.
pub(super) struct Origin {
    /// The node that took the reading.
    pub(super) node: NodeName,
    /// The time of the reading, from the start of the load.
    at_ms: u64,
    /// True if the reading began after the load and the faults had ended.
    is_final: bool,
    /// True if unexplained trouble in the reading aborts the run. That holds only for the node of a real runner while
    /// faults are injected: any other node may be behind a cut, from where the whole cluster looks broken.
    pub(super) can_abort: bool,
}

/// The part of a node that shows trouble. It decides which faults can explain the trouble.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Trouble {
    /// The node cannot be reached. Only a fault that separates it from the runner explains that.
    Unreachable,
    /// A finding is about the node. Any fault that was aimed at the node explains that, also a fault of its actors.
    Finding,
}

impl Origin {
    /// Returns an event at this node and time, without a text, which is not bad.
    pub(super) fn event(&self, kind: EventKind, subject: &str, state: String) -> ReplayEvent {
        ReplayEvent {
            at_ms: self.at_ms,
            node: self.node.clone(),
            kind,
            subject: subject.to_owned(),
            state,
            text: String::new(),
            about: Vec::new(),
            is_bad: false,
        }
    }
}

impl Runner {
    /// Takes the reply of the node with this index to its lease.
    pub(super) fn on_renewal_reply(&mut self, node: usize, mut reply: RenewalReply) {
        let Some(name) = self.plan.stage.nodes.get(node).cloned() else { return };
        let Some(peer) = self.peers.get_mut(node) else { return };
        // A node repeats each reading until a lease confirms it.
        reply.readings.retain(|reading| reading.number > peer.last_received_reading);
        if let Some(last) = reply.readings.last() {
            peer.last_received_reading = last.number;
        }
        peer.knows_run = reply.knows_run;

        for effect in reply.effects {
            if let Some(started) = self.started_faults.get_mut(&effect.index) {
                started.effects.insert(node, effect.affected);
            }
        }
        if let Some(reason) = reply.end_reason {
            self.end(Verdict::Aborted, reason);
        }
        for reading in reply.readings {
            if self.has_verdict() {
                return;
            }
            let origin = Origin {
                node: name.clone(),
                at_ms: self.time_ms().saturating_sub(reading.age_ms),
                is_final: reading.is_final,
                can_abort: self.phase == Phase::Faults && self.plan.runner == Some(node),
            };
            self.on_observation(node, &origin, reading.observation);
        }
    }

    fn on_observation(&mut self, node: usize, origin: &Origin, observation: Observation) {
        match observation {
            Observation::Members { quorum, others } => {
                self.on_quorum(origin, quorum);
                self.on_members(origin, others);
            }
            Observation::Findings { list, gap } => self.on_findings(origin, &list, gap.as_deref()),
            Observation::NoFindings { reason } => {
                let reading = CheckReading::unknown(reason);
                self.on_check_reading(origin, DETECTORS_INDEX, reading.clone());
                self.on_check_reading(origin, FINDINGS_INDEX, reading);
            }
            Observation::Value { check, text, holds, number, acknowledged } => {
                let index = FIRST_OWN_INDEX + check;
                let miscount =
                    number.and_then(|value| self.find_miscount(origin, index, value, acknowledged));
                let state =
                    if holds && miscount.is_none() { CheckState::Held } else { CheckState::Failed };
                let detail = match miscount {
                    Some(miscount) => format!("{text}: {miscount}"),
                    None => text,
                };
                self.on_check_reading(origin, index, CheckReading { state, detail });
            }
            Observation::NoValue { check, reason } => {
                self.on_check_reading(
                    origin,
                    FIRST_OWN_INDEX + check,
                    CheckReading::unknown(reason),
                );
            }
            Observation::Actors(counts) => {
                if let Some(peer) = self.peers.get_mut(node) {
                    peer.actor_counts = Some(counts);
                }
                self.on_actor_counts(origin);
            }
        }
    }

    /// Compares the value of a check with the load that it `counts`, and describes a lost or doubled update.
    ///
    /// The lower bound, `acknowledged`, was known before the reading began. The upper bound is taken now, after the
    /// reading. So a correct value is between them, and no clocks of different nodes are compared.
    fn find_miscount(
        &mut self,
        origin: &Origin,
        check_index: usize,
        value: f64,
        acknowledged: u64,
    ) -> Option<String> {
        let check = self.checks.get_mut(check_index)?;
        let possibly_applied = self.loads.get(check.counted_load?)?.possibly_applied();
        // The last value before the load is the base from which the growth is measured.
        if self.phase == Phase::Steady {
            check.initial_values.insert(origin.node.clone(), value);
        }

        let growth = value - check.initial_values.get(&origin.node)?;
        if growth < to_f64(acknowledged) {
            Some(format!("it grew by {growth}, but {acknowledged} calls were acknowledged"))
        } else if growth > to_f64(possibly_applied) {
            Some(format!("it grew by {growth}, but at most {possibly_applied} calls ran"))
        } else {
            None
        }
    }

    /// Records a reading of the check with this index. A failed reading of an `always` check fails the run.
    pub(super) fn on_check_reading(
        &mut self,
        origin: &Origin,
        index: usize,
        reading: CheckReading,
    ) {
        let Some(check) = self.checks.get_mut(index) else { return };
        self.journal.add(ReplayEvent {
            text: reading.detail.clone(),
            is_bad: reading.state != CheckState::Held && check.is_part_of_steady_state(),
            ..origin.event(EventKind::Check, &check.report.name, json_name(reading.state))
        });

        // Before the load, a check may fail for a while, as the actors of the setup are still starting.
        if self.phase != Phase::Steady {
            check.count_reading(reading.state);
            if check.report.holds == CheckHolds::Always && reading.state == CheckState::Failed {
                let name = check.report.name.clone();
                let detail = format!("{} (seen by {})", reading.detail, origin.node);
                self.fail_at(origin.at_ms, &name, &detail);
                return;
            }
        }

        // A reading that began during the faults may arrive after them, but it cannot show the recovery.
        let is_outdated =
            self.phase == Phase::Settling && !origin.is_final && check.is_part_of_steady_state();
        if !is_outdated {
            check.latest_readings.insert(origin.node.clone(), reading);
        }
    }

    /// Records on which side of the cluster a node is. Aborts the run if the runner is in a minority.
    fn on_quorum(&mut self, origin: &Origin, quorum: Quorum) {
        self.journal.add(ReplayEvent {
            is_bad: !matches!(quorum, Quorum::Whole | Quorum::Solo),
            ..origin.event(EventKind::Quorum, "", quorum.to_string())
        });
        let may_lose_majority = self.plan.experiment.limits.may_lose_majority;
        if origin.can_abort && quorum == Quorum::Minority && !may_lose_majority {
            let problem = format!(
                "The runner {} has lost contact with the majority of the voters.",
                origin.node
            );
            self.end(Verdict::Aborted, problem);
        }
    }

    /// Records how a node sees the other nodes. Aborts the run if the runner misses a node that no fault has hit.
    fn on_members(&mut self, origin: &Origin, members: BTreeMap<NodeName, NodeStatus>) {
        if origin.can_abort {
            let down = members.iter().filter_map(|(name, status)| {
                matches!(status, NodeStatus::Down | NodeStatus::Left).then_some(name)
            });
            self.down_nodes = self.plan.stage.indexes_of(down);
        }
        for (member, status) in members {
            let event = ReplayEvent {
                about: vec![member.clone()],
                is_bad: status != NodeStatus::Up,
                ..origin.event(EventKind::Member, member.as_str(), status.to_string())
            };
            if origin.can_abort
                && !status.is_callable()
                && !self.is_explained_by_fault(Trouble::Unreachable, &event.about)
            {
                let problem = format!("Node {member} is {status}, which no fault explains.");
                self.end(Verdict::Aborted, problem);
            }
            self.journal.add(event);
        }
    }

    /// Returns true if a fault may be the cause of trouble at one of these nodes.
    ///
    /// A fault counts until `limits.recovery` after its end. Trouble at no particular node is explained by any fault.
    pub(super) fn is_explained_by_fault(&self, trouble: Trouble, nodes: &[NodeName]) -> bool {
        let recovery_ms = self.plan.experiment.limits.recovery.millis();
        let earliest_end_ms = self.time_ms().saturating_sub(recovery_ms);
        let troubled_nodes = self.plan.stage.indexes_of(nodes);

        let explains = |started: &StartedFault| {
            troubled_nodes.is_empty()
                || troubled_nodes.iter().any(|node| self.may_cause(started, trouble, *node))
        };
        let is_recent = |started: &&StartedFault| started.fault.end_ms() >= earliest_end_ms;
        self.started_faults.values().filter(is_recent).any(explains)
    }

    /// Returns true if this fault alone can cause this trouble at a node.
    fn may_cause(&self, started: &StartedFault, trouble: Trouble, node: usize) -> bool {
        if trouble == Trouble::Finding && started.targets.contains_key(&node) {
            return true;
        }
        let damage = Damage::of([&started.fault], &self.plan.stage.nodes);
        self.plan.runner.is_some_and(|runner| !damage.connects(runner, node))
    }
}
