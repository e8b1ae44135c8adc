//! The health of a process, computed from its counters. Pure.

mod backlog;
mod handler;
mod rules;

pub use arsenal_core::health::{Health, HealthStatus, Threshold};

use self::backlog::BacklogRule;
pub(crate) use self::{
    handler::{HandlerCase, HandlerVerdict},
    rules::{Judged, Rules, TypeThreshold},
};
use super::ProcessCounters;
use crate::recording::Callback;

/// The values from which on numbers of a process count as a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProcessThresholds {
    /// Number of waiting messages.
    pub mailbox_depth: Threshold,
    /// Waiting time of the oldest message, in ms.
    pub oldest_message_ms: Threshold,
    /// Running time of the current handler, in ms.
    pub handling_ms: Threshold,
    /// Number of children of a supervisor that failed in a row, each soon after the one before, and of restarts
    /// of a young process.
    pub failures_in_a_row: Threshold,
}

impl Default for ProcessThresholds {
    fn default() -> Self {
        Self {
            mailbox_depth: Threshold { warning: 1_000, critical: 10_000 },
            oldest_message_ms: Threshold { warning: 5_000, critical: 30_000 },
            handling_ms: Threshold { warning: 5_000, critical: 30_000 },
            failures_in_a_row: Threshold { warning: 3, critical: 10 },
        }
    }
}

/// The age up to which restarts count against a process: one that has lived longer has recovered.
const YOUNG_MS: u64 = 60_000;

/// The time without a break from which on an actor whose calls are overdue is saturated.
const SATURATED_MS: u64 = 3_000;

/// A problem of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Symptom {
    /// Many messages are waiting.
    MailboxDepth,
    /// A message has waited for a long time.
    OldestMessage,
    /// A handler has run for a long time.
    HandlingTime,
    /// The last message had waited for a long time, and the mailbox is not counted.
    Late,
    /// Messages follow each other without a break, and the mailbox is not measured.
    NeverIdle,
    /// Messages follow each other without a break, and calls are overdue.
    Saturated,
    /// The process is the latest of many restarts.
    Restarts,
    /// Children of the process fail in a row.
    ChildrenFailed,
    /// The process is paused.
    Paused,
}

/// The numbers that the health of a process is judged by; 0 if a number is not known.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Vitals {
    pub(crate) mailbox_depth: u64,
    pub(crate) oldest_message_ms: u64,
    pub(crate) handling_ms: u64,
    pub(crate) uncounted: Uncounted,
    /// The time without a break before the running handler, if calls are overdue.
    pub(crate) saturated_ms: u64,
    pub(crate) age_ms: u64,
    pub(crate) restarts: u32,
    /// Number of children that have just failed in a row.
    pub(crate) burst_below: u32,
    pub(crate) is_paused: bool,
    /// The verdict on the running handler, if that is a problem.
    pub(crate) handler: Option<HandlerVerdict>,
    /// True if the handler cannot be judged before a profiler has found what it waits for.
    pub(crate) needs_stack: bool,
    pub(crate) backlog: BacklogRule,
    /// The threshold for `restarts` and `burst_below`; it may be absent if both are 0.
    pub(crate) failures_in_a_row: Option<Threshold>,
}

/// The signs of a backlog in a mailbox that is not counted. Only the best that is known is set.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Uncounted {
    pub(crate) waited_ms: u64,
    /// The time without a break, if it spans more than one handler.
    pub(crate) never_idle_ms: u64,
}

impl Vitals {
    /// Returns all problems, each with its severity.
    pub(crate) fn symptoms(self) -> impl Iterator<Item = (Symptom, HealthStatus)> {
        let restarts = if self.age_ms < YOUNG_MS { self.restarts } else { 0 };
        let of_failures = |count: u32| self.failures_in_a_row?.status(count.into());
        let is_saturated = self.saturated_ms >= SATURATED_MS && self.backlog.declared.is_none();
        let judged = [
            (Symptom::MailboxDepth, self.backlog.of_depth(self.mailbox_depth)),
            (Symptom::OldestMessage, self.backlog.of_waiting(self.oldest_message_ms)),
            (Symptom::HandlingTime, self.handler.map(|verdict| verdict.status)),
            (Symptom::Late, self.backlog.of_waiting(self.uncounted.waited_ms)),
            (Symptom::NeverIdle, self.backlog.of_busy_time(self.uncounted.never_idle_ms)),
            (Symptom::Saturated, is_saturated.then_some(HealthStatus::Warning)),
            (Symptom::Restarts, of_failures(restarts)),
            (Symptom::ChildrenFailed, of_failures(self.burst_below)),
            (Symptom::Paused, self.is_paused.then_some(HealthStatus::Warning)),
        ];
        judged.into_iter().filter_map(|(symptom, status)| Some((symptom, status?)))
    }

    /// Returns true if all numbers that a rule could object to are 0, as they are for most actors.
    pub(crate) const fn is_at_rest(&self) -> bool {
        let Uncounted { waited_ms, never_idle_ms } = self.uncounted;
        self.mailbox_depth == 0
            && self.handling_ms == 0
            && waited_ms == 0
            && never_idle_ms == 0
            && self.restarts == 0
            && self.burst_below == 0
    }

    /// Returns the worst severity of all problems.
    pub(crate) fn status(self) -> HealthStatus {
        self.symptoms().map(|(_, status)| status).max().unwrap_or(HealthStatus::Ok)
    }
}

pub(crate) fn uncounted(
    depth: Option<u64>,
    waited_ms: Option<u64>,
    not_idle_ms: Option<u64>,
    handling_ms: u64,
) -> Uncounted {
    match (depth, waited_ms, not_idle_ms) {
        (None, Some(waited_ms), _) => Uncounted { waited_ms, never_idle_ms: 0 },
        (None, None, Some(ms)) if ms > handling_ms => Uncounted { waited_ms: 0, never_idle_ms: ms },
        _ => Uncounted::default(),
    }
}

/// Returns the health of a process with its reasons.
pub(crate) fn health(counts: &ProcessCounters, vitals: Vitals) -> Health {
    let reasons = vitals.symptoms().map(|(symptom, _)| reason(symptom, counts, vitals));
    let is_measured = counts.mailbox_depth.or(counts.waited_ms).is_some();
    let unknown = (!is_measured).then(|| String::from("its mailbox is not measured"));
    Health { status: vitals.status(), reasons: reasons.chain(unknown).collect() }
}

fn reason(symptom: Symptom, counts: &ProcessCounters, vitals: Vitals) -> String {
    match symptom {
        Symptom::MailboxDepth => {
            format!("{} messages wait in its mailbox", vitals.mailbox_depth)
        }
        Symptom::OldestMessage => {
            format!("its oldest message has waited for {} s", vitals.oldest_message_ms / 1000)
        }
        Symptom::HandlingTime => {
            let handling = counts.handling.as_ref();
            let what = handling.and_then(|one| one.message.as_deref());
            let waits = handling.is_some_and(|handling| handling.waits);
            let how = if waits { "waits" } else { "keeps a thread busy" };
            let what = match what {
                Some(name) if Callback::named(name).is_some() => format!("`{name}`"),
                Some(name) => format!("handler of `{name}`"),
                None => String::from("handler"),
            };
            format!("its {what} has run for {} s and {how}", vitals.handling_ms / 1000)
        }
        Symptom::Late => {
            format!("its last message had waited for {} s", vitals.uncounted.waited_ms / 1000)
        }
        Symptom::NeverIdle => {
            format!("it has not been idle for {} s", vitals.uncounted.never_idle_ms / 1000)
        }
        Symptom::Saturated => format!(
            "it is saturated: it has not been idle for {} s, and calls to it are overdue",
            vitals.saturated_ms / 1000
        ),
        Symptom::Restarts => {
            let restarts = vitals.restarts;
            format!("it replaced a failed actor: restart {restarts} under its supervisor")
        }
        Symptom::ChildrenFailed => {
            let failed = vitals.burst_below;
            format!("{failed} of its children failed in a row, each within a minute of the last")
        }
        Symptom::Paused => {
            format!("it stays paused for {} s", counts.paused_for_ms.unwrap_or_default() / 1000)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worst_symptom_decides_and_a_process_recovers_from_its_restarts() {
        let failures_in_a_row = Some(ProcessThresholds::default().failures_in_a_row);
        let calm = Vitals { age_ms: 10, restarts: 2, failures_in_a_row, ..Vitals::default() };
        assert_eq!(calm.status(), HealthStatus::Ok);
        let restarted = Vitals { restarts: 3, ..calm };
        assert_eq!(restarted.status(), HealthStatus::Warning);
        assert_eq!(Vitals { age_ms: YOUNG_MS, ..restarted }.status(), HealthStatus::Ok);
        let failing = Vitals { burst_below: 10, mailbox_depth: 1_000, ..restarted };
        let symptoms: Vec<Symptom> = failing.symptoms().map(|(symptom, _)| symptom).collect();
        assert_eq!(symptoms, [Symptom::MailboxDepth, Symptom::Restarts, Symptom::ChildrenFailed]);
        assert_eq!(failing.status(), HealthStatus::Critical);
        assert_eq!(Vitals { is_paused: true, ..calm }.status(), HealthStatus::Warning);
    }
}
