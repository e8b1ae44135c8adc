//! Selects the failures of a node that are worth reporting: not those after which a supervisor
//! restarted the process.

use std::{cell::OnceCell, cmp::Reverse, collections::BTreeSet, time::Duration};

use arsenal_core::lean::SharedSort as _;

use super::{FailedProcesses, FailureDetails, GROUPS_MAX, PROCESSES_NAMED_MAX};
use crate::{
    process::{HealthStatus, Judged, ProcessTable, Threshold, observing::millis},
    recording::{End, Ended, FailedLately, TypeRecord, clock, short_type},
};

/// The time for which a failure is reported.
const LATELY: Duration = Duration::from_mins(15);

/// From this number of failures of a type within that time on, they are reported even if each
/// process was replaced.
const REPLACED_MIN: usize = 3;

/// The same for the number of messages that were lost with them. One or two may be those of a timer.
const LOST_MIN: u64 = 3;

/// The time after a failure in which the stop of the supervisor counts as its effect.
const GIVES_UP_WITHIN: Duration = Duration::from_millis(250);

impl ProcessTable {
    /// Returns the recent failures that are worth reporting, by type and supervisor.
    pub(super) fn failed_lately(&self) -> Vec<(FailedProcesses, FailureDetails)> {
        let now = clock::nanos();
        let lately = u64::try_from(LATELY.as_nanos()).unwrap_or(u64::MAX);
        let mut failed = self.history().failed_since(now.saturating_sub(lately), now);
        // If the supervisor has ended in another way, the failures below it are over, or its own failure is reported.
        let runs = |local| self.source.get(local).is_some();
        let running_types = OnceCell::new();
        let gave_up = |kind: &FailedLately| {
            self.supervisor_that_gave_up(kind).filter(|supervisor| {
                !running_types.get_or_init(|| self.running_types()).contains(supervisor.actor)
            })
        };
        failed.retain(|kind| {
            let is_current = kind.supervisor.is_none_or(runs) || gave_up(kind).is_some();
            is_current && is_worth_telling(kind, self.threshold_of(kind))
        });
        // A threshold for the type says how many failures are normal for it, as they are for connections.
        let rules = self.rules();
        failed.retain(|kind| {
            let of_type = rules.of(TypeRecord::named(kind.actor)).threshold(Judged::FailuresInARow);
            let failures = u64::from(kind.burst).max(kind.failures.len() as u64);
            of_type.is_none_or(|threshold| failures >= threshold.warning)
        });
        failed.shared_sort_by_key(|kind| Reverse((kind.burst, kind.failures.len())));
        failed.truncate(GROUPS_MAX);
        failed
            .into_iter()
            .filter_map(|kind| {
                let details = FailureDetails {
                    given_up: gave_up(&kind).map(|supervisor| self.describe_giving_up(&supervisor)),
                    ..details(&kind)
                };
                Some((self.describe_failures(&kind, now)?, details))
            })
            .collect()
    }

    /// Returns the supervisor if it has stopped in answer to the last failure, as ractor's do by default.
    /// One without a name may stand for a connection or a job, which are meant to end with their children.
    fn supervisor_that_gave_up(&self, kind: &FailedLately) -> Option<Ended> {
        let supervisor = self.history().end_of(kind.supervisor?)?;
        let delay_nanos = supervisor.at.abs_diff(kind.failures.first()?.at);
        let is_answer =
            supervisor.end == End::Stopped && Duration::from_nanos(delay_nanos) < GIVES_UP_WITHIN;
        let is_missed = supervisor.name.is_some()
            && !supervisor.actor.starts_with("arsenal")
            && supervisor.supervisor.is_none_or(|local| self.source.get(local).is_some());
        (is_answer && is_missed).then_some(supervisor)
    }

    fn running_types(&self) -> BTreeSet<&'static str> {
        let mut types = BTreeSet::new();
        self.each_record(|record| {
            types.insert(record.types.actor);
        });
        types
    }

    fn describe_giving_up(&self, supervisor: &Ended) -> String {
        let killed = self.history().ends_where(&|ended| {
            ended.supervisor == Some(supervisor.local) && ended.end == End::Killed
        });
        let mut types: Vec<String> =
            killed.iter().map(|ended| short_type(ended.actor).into_owned()).collect();
        types.shared_sort();
        types.dedup();
        let along = if types.is_empty() {
            String::new()
        } else {
            format!(", which also ended {}", types.join(", "))
        };
        format!("Its supervisor {} then stopped{along}", short_type(supervisor.actor))
    }

    fn threshold_of(&self, kind: &FailedLately) -> Threshold {
        self.rules().of(TypeRecord::named(kind.actor)).failures_in_a_row()
    }

    fn describe_failures(&self, kind: &FailedLately, now: u64) -> Option<FailedProcesses> {
        let last = kind.failures.first()?;
        let loop_status = self.threshold_of(kind).status(kind.burst.into());
        let first = first_of_row(kind, loop_status).unwrap_or(last);
        let (error, location) = match &last.end {
            End::Failed { error, location } => (error.clone(), location.clone()),
            End::Stopped | End::Killed => return None,
        };
        let named = kind.failures.iter().take(PROCESSES_NAMED_MAX);
        Some(FailedProcesses {
            actor_type: short_type(kind.actor).into_owned(),
            supervisor: kind.supervisor.map(|local| self.id(local)),
            count: kind.failures.len(),
            unreplaced: kind.unreplaced,
            in_a_row: kind.burst,
            loop_status,
            since: self.clock.at(clock::instant_of(first.at)),
            last_ago_ms: millis(Duration::from_nanos(now.saturating_sub(last.at))),
            error,
            location,
            handled: last.handled,
            processes: named.map(|ended| self.id(ended.local)).collect(),
        })
    }
}

/// True if the failures are worth reporting. A supervisor that replaces a failed process now and
/// then works as intended.
fn is_worth_telling(kind: &FailedLately, in_a_row: Threshold) -> bool {
    kind.unreplaced > 0
        || details(kind).lost >= LOST_MIN
        || kind.failures.len() >= REPLACED_MIN
        || in_a_row.status(kind.burst.into()).is_some()
}

fn details(kind: &FailedLately) -> FailureDetails {
    let message = kind.failures.first().and_then(|last| last.failed_in).map(str::to_owned);
    FailureDetails {
        message,
        given_up: None,
        lost: kind.failures.iter().filter_map(|ended| ended.lost).sum(),
    }
}

fn first_of_row(kind: &FailedLately, loop_status: Option<HealthStatus>) -> Option<&Ended> {
    let row = loop_status.map_or(kind.failures.len(), |_| usize::try_from(kind.burst).unwrap_or(1));
    kind.failures.iter().take(row).next_back().map(AsRef::as_ref)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::*;

    const IN_A_ROW: Threshold = Threshold { warning: 3, critical: 10 };

    fn kind(failures: usize, unreplaced: u32, burst: u32) -> FailedLately {
        let ended = Ended {
            failed_in: None,
            last_messages: Vec::new(),
            lost: None,
            was_idle: false,
            local: 1,
            name: None,
            actor: "Fragile",
            supervisor: None,
            restarts: 0,
            started_at: 0,
            at: 0,
            handled: 0,
            end: End::Failed { error: String::from("asked to fail"), location: None },
        };
        let ended = Arc::new(ended);
        let failures = vec![ended; failures];
        FailedLately { supervisor: None, actor: "Fragile", failures, unreplaced, burst }
    }

    #[test]
    fn a_failure_that_was_mended_is_not_told_unless_it_comes_again() {
        assert!(!is_worth_telling(&kind(1, 0, 1), IN_A_ROW));
        assert!(!is_worth_telling(&kind(2, 0, 2), IN_A_ROW));
        assert!(is_worth_telling(&kind(1, 1, 1), IN_A_ROW), "something that ran is missing");
        assert!(is_worth_telling(&kind(3, 0, 0), IN_A_ROW), "it fails every few minutes");
    }
}
