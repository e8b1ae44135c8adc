//! The built-in check `actors`: after `kill_actors`, as many matching actors run as before, on all nodes together.
//!
//! A kill is no failure, so no finding tells of an actor that never comes back.

use super::{
    Phase, Runner,
    checks::{Check, CheckReading},
    readings::Origin,
};
use crate::{
    file::{CheckHolds, ExperimentFault, ExperimentFaultKind},
    lease::ActorCounts,
    plan::Plan,
    report::CheckState,
};

/// The name of the check, also in `ignore`.
const ACTORS: &str = "actors";

/// The numbers of actors against which the check compares, by pattern.
#[derive(Debug)]
pub(super) struct ActorRecovery {
    /// The index of the check among those of the runner.
    check_index: usize,
    /// The numbers before any load or fault.
    steady: ActorCounts,
    /// The numbers that must run again, for the patterns of the kills so far.
    expected: ActorCounts,
}

impl ActorRecovery {
    /// Adds the check, unless the plan kills no actors, or its file ignores the check or has one of this name.
    pub(super) fn add_to(checks: &mut Vec<Check>, plan: &Plan) -> Option<Self> {
        let experiment = &plan.experiment;
        let is_replaced = checks.iter().any(|check| check.report.name == ACTORS);
        if !plan.faults.iter().any(is_kill) || is_replaced || experiment.ignores(ACTORS) {
            return None;
        }
        let check_index = checks.len();
        checks.push(Check::new(ACTORS, CheckHolds::Finally, experiment.limits.recovery));
        Some(Self { check_index, steady: ActorCounts::new(), expected: ActorCounts::new() })
    }
}

impl Runner {
    /// Notes how many actors have to run again after a fault that is about to start.
    pub(super) fn expect_actors_back(&mut self, fault: &ExperimentFault) {
        let Some(pattern) = fault.actors.as_ref().filter(|_| is_kill(fault)) else { return };
        let running = self.actors_on_all_nodes(pattern);
        let Some(recovery) = &mut self.actor_recovery else { return };
        // The load and other faults may have added actors for a while, such as a second copy behind a cut.
        let steady = recovery.steady.get(pattern).copied().filter(|count| *count > 0);
        let before = steady.map_or(running, |steady| steady.min(running));
        recovery.expected.entry(pattern.clone()).or_insert(before);
    }

    /// Takes a reading of the check, after a node has counted its actors.
    pub(super) fn on_actor_counts(&mut self, origin: &Origin) {
        let Some(mut recovery) = self.actor_recovery.take() else { return };
        if self.phase == Phase::Steady {
            for pattern in self.plan.faults.iter().filter_map(|fault| fault.actors.as_ref()) {
                recovery.steady.insert(pattern.clone(), self.actors_on_all_nodes(pattern));
            }
        }
        let mut shortfalls =
            recovery.expected.iter().filter_map(|(pattern, count)| self.shortfall(pattern, *count));
        let reading = shortfalls
            .next()
            .unwrap_or(CheckReading { state: CheckState::Held, detail: String::new() });
        self.on_check_reading(origin, recovery.check_index, reading);
        self.actor_recovery = Some(recovery);
    }

    /// Returns the reading for a pattern if too few actors match it.
    fn shortfall(&self, pattern: &str, expected: usize) -> Option<CheckReading> {
        let running = self.actors_on_all_nodes(pattern);
        if running >= expected {
            return None;
        }
        let detail = format!("{running} of {expected} actors that match `{pattern}` are running");
        let mut counts = self.peers.iter().filter_map(|peer| peer.actor_counts.as_ref());
        Some(if counts.all(|of_node| of_node.contains_key(pattern)) {
            CheckReading { state: CheckState::Failed, detail }
        } else {
            CheckReading::unknown(format!(
                "{detail}, but nodes that do not allow faults do not count their actors"
            ))
        })
    }
}

fn is_kill(fault: &ExperimentFault) -> bool {
    fault.kind == ExperimentFaultKind::KillActors
}
