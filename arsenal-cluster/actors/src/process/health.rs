//! The health of a process, computed from its counters. Pure.

pub use arsenal_core::health::{Health, HealthStatus, Threshold};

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
    pub(crate) age_ms: u64,
    pub(crate) restarts: u32,
    /// Number of children that have just failed in a row.
    pub(crate) burst_below: u32,
    pub(crate) is_paused: bool,
    /// The values from which on these numbers count as problems.
    pub(crate) thresholds: ProcessThresholds,
}

/// The signs of a backlog in a mailbox that is not counted. Only the best that is known is set.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Uncounted {
    pub(crate) waited_ms: u64,
    /// The time without a break, if it spans more than one handler.
    pub(crate) never_idle_ms: u64,
}

impl Vitals {
    /// Creates the vitals from the counters of a process and the number of its children that have
    /// just failed in a row.
    pub(crate) fn of(
        counts: &ProcessCounters,
        burst_below: u32,
        thresholds: ProcessThresholds,
    ) -> Self {
        let handling_ms = counts.handling.as_ref().map_or(0, |handling| handling.for_ms);
        Self {
            mailbox_depth: counts.mailbox_depth.unwrap_or_default(),
            oldest_message_ms: counts.oldest_message_age_ms.unwrap_or_default(),
            handling_ms,
            uncounted: uncounted(
                counts.mailbox_depth,
                counts.waited_ms,
                counts.not_idle_ms,
                handling_ms,
            ),
            age_ms: counts.age_ms,
            restarts: counts.restarts,
            burst_below,
            is_paused: counts.paused_for_ms.is_some(),
            thresholds,
        }
    }

    /// Returns all problems, each with its severity.
    pub(crate) fn symptoms(self) -> impl Iterator<Item = (Symptom, HealthStatus)> {
        let restarts = if self.age_ms < YOUNG_MS { self.restarts } else { 0 };
        let ProcessThresholds { mailbox_depth, oldest_message_ms, handling_ms, failures_in_a_row } =
            self.thresholds;
        let judged = [
            (Symptom::MailboxDepth, mailbox_depth.status(self.mailbox_depth)),
            (Symptom::OldestMessage, oldest_message_ms.status(self.oldest_message_ms)),
            (Symptom::HandlingTime, handling_ms.status(self.handling_ms)),
            (Symptom::Late, oldest_message_ms.status(self.uncounted.waited_ms)),
            // Never critical: an actor that keeps sending to itself is never idle either.
            (
                Symptom::NeverIdle,
                oldest_message_ms
                    .status(self.uncounted.never_idle_ms)
                    .map(|_| HealthStatus::Warning),
            ),
            (Symptom::Restarts, failures_in_a_row.status(restarts.into())),
            (Symptom::ChildrenFailed, failures_in_a_row.status(self.burst_below.into())),
            (Symptom::Paused, self.is_paused.then_some(HealthStatus::Warning)),
        ];
        judged.into_iter().filter_map(|(symptom, status)| Some((symptom, status?)))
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

/// Judges a process by its counters and by the number of its children that have just failed in a
/// row.
pub(crate) fn health(
    counts: &ProcessCounters,
    burst_below: u32,
    thresholds: ProcessThresholds,
) -> Health {
    let vitals = Vitals::of(counts, burst_below, thresholds);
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
        Symptom::Restarts => {
            let restarts = vitals.restarts;
            format!("it replaced a failed process: restart {restarts} under its supervisor")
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
        let calm = Vitals { age_ms: 10, restarts: 2, ..Vitals::default() };
        assert_eq!(calm.status(), HealthStatus::Ok);
        let restarted = Vitals { restarts: 3, ..calm };
        assert_eq!(restarted.status(), HealthStatus::Warning);
        assert_eq!(Vitals { age_ms: YOUNG_MS, ..restarted }.status(), HealthStatus::Ok);
        let stuck = Vitals { handling_ms: 30_000, mailbox_depth: 1_000, ..restarted };
        let symptoms: Vec<Symptom> = stuck.symptoms().map(|(symptom, _)| symptom).collect();
        assert_eq!(symptoms, [Symptom::MailboxDepth, Symptom::HandlingTime, Symptom::Restarts]);
        assert_eq!(stuck.status(), HealthStatus::Critical);
        assert_eq!(Vitals { is_paused: true, ..calm }.status(), HealthStatus::Warning);
    }
}
