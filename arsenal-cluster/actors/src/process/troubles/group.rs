//! The problem by which unhealthy processes are grouped, and the totals of a group.

use std::cmp::Reverse;

use arsenal_core::lean::SharedSort as _;
use tokio::time::Instant;

use super::PROCESSES_NAMED_MAX;
use crate::{
    process::{
        HealthStatus,
        health::{HandlerCase, HandlerVerdict, Symptom, Uncounted, Vitals},
        observing::millis,
    },
    recording::{Handling, Record},
};

/// The problem that stands for all symptoms of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Stuck {
        message: Option<&'static str>,
        waits: bool,
        case: HandlerCase,
        /// Handlers that may be healthy form a group of their own, so that no remedy takes them for the others.
        may_be_healthy: bool,
    },
    Behind,
    Late,
    NeverIdle,
    Paused,
}

/// The totals of a group of processes.
#[derive(Debug)]
pub(super) struct Group {
    pub(super) status: HealthStatus,
    pub(super) count: usize,
    /// Number of waiting messages.
    pub(super) depth: u64,
    /// Number of messages that wait for all processes of the type, including healthy ones: growth
    /// is computed from these.
    pub(super) waiting: u64,
    /// The longest duration of the problem, in ms.
    pub(super) longest_ms: u64,
    /// The verdict on the handler whose problem has lasted longest.
    pub(super) handler: Option<HandlerVerdict>,
    /// The largest numbers, each with its local process number. Holds more than are reported, so
    /// that sorting is rare.
    pub(super) worst: Vec<(u64, u64)>,
}

impl Kind {
    /// Returns the problems of a process, each with the level of its own symptom. Processes that are restarted again and again
    /// are reported by their failures.
    pub(super) fn of(
        record: &Record,
        vitals: Vitals,
        now: u64,
    ) -> [Option<(Self, HealthStatus)>; 2] {
        let level = |wanted| {
            vitals.symptoms().find(|(symptom, _)| *symptom == wanted).map(|(_, status)| status)
        };
        let backlogs = [
            (Self::Late, level(Symptom::Late)),
            (Self::NeverIdle, level(Symptom::NeverIdle)),
            (Self::Behind, level(Symptom::MailboxDepth).max(level(Symptom::OldestMessage))),
        ];
        let backlog = backlogs.into_iter().find_map(|(kind, status)| Some((kind, status?)));
        // A pause begins only after the running handler, and its end would not help.
        let cause = match vitals.handler.zip(record.handling(now)) {
            Some((verdict, Handling { message, waits, .. })) => {
                let may_be_healthy = verdict.may_be_healthy();
                Some((
                    Self::Stuck { message, waits, case: verdict.case, may_be_healthy },
                    verdict.status,
                ))
            }
            None => vitals.is_paused.then_some((Self::Paused, HealthStatus::Warning)),
        };
        // A process that is paused or stuck also falls behind. That is worth telling only if it is worse than its cause.
        let level_of_cause = cause.map(|(_, status)| status);
        [cause, backlog.filter(|(_, status)| Some(*status) > level_of_cause)]
    }

    /// Returns the time that is reported of a process, in ms.
    pub(super) fn time_ms(self, record: &Record, vitals: Vitals) -> u64 {
        match self {
            Self::Stuck { .. } => vitals.handling_ms,
            Self::Behind => vitals.oldest_message_ms,
            Self::Late => vitals.uncounted.waited_ms,
            Self::NeverIdle => vitals.uncounted.never_idle_ms,
            Self::Paused => {
                let rest = |until: Instant| until.saturating_duration_since(Instant::now());
                record.paused_until().map_or(0, |until| millis(rest(until)))
            }
        }
    }
}

impl Group {
    pub(super) const fn new() -> Self {
        let worst = Vec::new();
        Self {
            status: HealthStatus::Ok,
            count: 0,
            depth: 0,
            waiting: 0,
            longest_ms: 0,
            handler: None,
            worst,
        }
    }

    pub(super) fn add(&mut self, local: u64, vitals: Vitals, time_ms: u64) {
        self.handler =
            self.handler.into_iter().chain(vitals.handler).max_by_key(|verdict| verdict.problem_ms);
        self.count += 1;
        self.depth = self.depth.saturating_add(vitals.mailbox_depth);
        self.longest_ms = self.longest_ms.max(time_ms);
        let Uncounted { waited_ms, never_idle_ms } = vitals.uncounted;
        let number = vitals.handling_ms.max(vitals.mailbox_depth).max(waited_ms).max(never_idle_ms);
        self.worst.push((number, local));
        if self.worst.len() >= 4 * PROCESSES_NAMED_MAX {
            self.keep_worst();
        }
    }

    pub(super) fn keep_worst(&mut self) {
        self.worst.shared_sort_by_key(|(number, local)| (Reverse(*number), *local));
        self.worst.truncate(PROCESSES_NAMED_MAX);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worst_of_a_group_are_named_however_many_there_are() {
        let mut group = Group::new();
        for local in 0..1000 {
            let vitals = Vitals { mailbox_depth: local * 7 % 1000, ..Vitals::default() };
            group.add(local, vitals, local);
        }
        group.keep_worst();
        assert_eq!((group.count, group.longest_ms, group.depth), (1000, 999, 499_500));
        let numbers: Vec<u64> = group.worst.iter().map(|(number, _)| *number).collect();
        assert_eq!(numbers, (990..1000).rev().collect::<Vec<_>>());
    }
}
