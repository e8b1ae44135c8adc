//! Decides whether waiting messages or jobs are a problem. Pure.
//!
//! A burst that is worked off, and a queue that is kept full, are backlogs of healthy programs. So with the default thresholds,
//! a backlog is critical only while it keeps growing.

use super::{HealthStatus, ProcessThresholds, Threshold};
use crate::{limits::TimeLimit, process::observing::millis};

/// Everything by which the backlog of one type is judged.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BacklogRule {
    pub(crate) depth: BacklogThreshold,
    pub(crate) waiting_ms: BacklogThreshold,
    /// The time for which the program lets messages wait.
    pub(crate) declared: Option<TimeLimit>,
    /// The longest time that a handler of the type may take, in ms. A message can wait behind that handler.
    pub(crate) handling_ms: u64,
    /// True if the handlers are known to be long or to send the next message, so that it says nothing if an actor is never idle.
    pub(crate) is_busy_by_design: bool,
    pub(crate) keeps_growing: bool,
}

/// A threshold, with the authority that it has.
#[derive(Clone, Copy, Debug)]
pub(crate) enum BacklogThreshold {
    /// Nobody has chosen the values.
    Default(Threshold),
    /// They are set for all types, and yield to a declaration.
    General(Threshold),
    /// They are set for this type.
    OfType(Threshold),
}

impl Default for BacklogRule {
    fn default() -> Self {
        let defaults = ProcessThresholds::default();
        Self {
            depth: BacklogThreshold::Default(defaults.mailbox_depth),
            waiting_ms: BacklogThreshold::Default(defaults.oldest_message_ms),
            declared: None,
            handling_ms: 0,
            is_busy_by_design: false,
            keeps_growing: false,
        }
    }
}

impl BacklogRule {
    /// Judges a number of waiting messages.
    pub(crate) fn of_depth(&self, depth: u64) -> Option<HealthStatus> {
        match (self.depth, self.declared) {
            (BacklogThreshold::OfType(threshold), _) => threshold.status(depth),
            (_, Some(TimeLimit::AtMost(_))) => None,
            (threshold, Some(TimeLimit::Endless) | None) => self.without_limit(threshold, depth),
        }
    }

    /// Judges the time for which a message has waited.
    pub(crate) fn of_waiting(&self, waited_ms: u64) -> Option<HealthStatus> {
        match (self.waiting_ms, self.declared) {
            (BacklogThreshold::OfType(threshold), _) => threshold.status(waited_ms),
            (threshold, Some(TimeLimit::AtMost(limit))) => {
                threshold.values().status(waited_ms.saturating_sub(millis(limit)))
            }
            (threshold, Some(TimeLimit::Endless) | None) => {
                self.without_limit(threshold, waited_ms.saturating_sub(self.handling_ms))
            }
        }
    }

    /// Judges the time without a break. That is never critical: an actor that sends to itself is never idle either.
    pub(crate) fn of_busy_time(&self, not_idle_ms: u64) -> Option<HealthStatus> {
        let is_judged =
            !self.is_busy_by_design || matches!(self.waiting_ms, BacklogThreshold::OfType(_));
        let status = self.of_waiting(not_idle_ms).filter(|_| is_judged)?;
        Some(status.min(HealthStatus::Warning))
    }

    fn without_limit(&self, threshold: BacklogThreshold, value: u64) -> Option<HealthStatus> {
        let status = threshold.values().status(value)?;
        if self.keeps_growing {
            Some(status)
        } else if self.declared.is_some() {
            None
        } else if matches!(threshold, BacklogThreshold::Default(_)) {
            Some(HealthStatus::Warning)
        } else {
            Some(status)
        }
    }
}

impl BacklogThreshold {
    const fn values(self) -> Threshold {
        match self {
            Self::Default(values) | Self::General(values) | Self::OfType(values) => values,
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use HealthStatus::{Critical, Warning};

    use super::*;

    /// Judges 50,000 messages, the oldest of which has waited for two minutes.
    fn levels(rule: BacklogRule) -> [Option<HealthStatus>; 2] {
        [rule.of_depth(50_000), rule.of_waiting(120_000)]
    }

    #[test]
    fn a_backlog_is_critical_if_it_grows_or_if_somebody_has_said_so() {
        let steady = BacklogRule::default();
        assert_eq!(levels(steady), [Some(Warning); 2]);
        assert_eq!(levels(BacklogRule { keeps_growing: true, ..steady }), [Some(Critical); 2]);
        let depth = BacklogThreshold::General(Threshold { warning: 1, critical: 2 });
        assert_eq!(levels(BacklogRule { depth, ..steady }), [Some(Critical), Some(Warning)]);
    }

    #[test]
    fn a_declared_backlog_is_reported_only_beyond_its_limit() {
        let declared = |limit| BacklogRule { declared: Some(limit), ..BacklogRule::default() };
        assert_eq!(levels(declared(Duration::from_secs(120).into())), [None; 2]);
        assert_eq!(levels(declared(Duration::from_secs(60).into())), [None, Some(Critical)]);
        let endless = declared(TimeLimit::Endless);
        assert_eq!(levels(endless), [None; 2]);
        assert_eq!(levels(BacklogRule { keeps_growing: true, ..endless }), [Some(Critical); 2]);
    }
}
