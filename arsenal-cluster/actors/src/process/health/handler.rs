//! Decides whether a handler that takes long is a problem, and how certain that is. Pure.
//!
//! Time alone proves nothing: a healthy job may take an hour. So a handler is critical only if it exceeds a limit that
//! somebody has stated for its type, if it blocks its thread, or if it waits for something that will not come.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{HealthStatus, Threshold};
use crate::{
    limits::TimeLimit,
    process::observing::millis,
    recording::{Awaited, Progress},
};

/// The multiple of a usual time that is still normal.
const USUAL_MARGIN: u32 = 2;

/// Number of wake-ups that prove no progress. Each channel of an actor may wake its task once while a handler waits.
const SPURIOUS_WAKE_UPS_MAX: u32 = 3;

/// A handler has had a rhythm if it has run for this multiple of its longest silence. The same multiple of that silence
/// breaks the rhythm.
const RHYTHM_BEATS: u32 = 10;

/// The reason for which a handler is reported, the least grave first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum HandlerCase {
    /// It is woken, and goes on.
    Progressing,
    /// It is not woken, but a timer will do that.
    Timed,
    /// It waits for the reply of another actor.
    AwaitsActor,
    /// It waits for a lock that an older handler may hold.
    LockInUse,
    /// It was woken regularly, and no longer is.
    FellSilent,
    /// It has exceeded the threshold of its type.
    AboveThreshold,
    /// It has not been woken for longer than declared.
    SilentTooLong,
    /// It has run for longer than declared.
    Overdue,
    /// It waits for a lock without a time limit, and no running handler seems to hold the lock.
    Locked,
    /// Nothing can wake it.
    Unwakeable,
    /// It keeps a thread busy.
    Blocking,
    /// It is not woken, and nothing else is known. This also stands for the cases of later releases.
    #[serde(other)]
    Silent,
}

/// The judgement of a handler that is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HandlerVerdict {
    pub(crate) status: HealthStatus,
    pub(crate) case: HandlerCase,
    /// The time since the problem began, in ms.
    pub(crate) problem_ms: u64,
    /// The time since the handler was last woken, in ms.
    pub(crate) silent_ms: u64,
    /// The limit, the threshold or the usual time that the handler has exceeded, in ms; 0 if there is none.
    pub(crate) expected_ms: u64,
    /// True if the handler is declared never to end.
    pub(crate) is_endless: bool,
}

/// The statement about the duration of a handler that takes precedence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Expectation {
    /// Nobody has said anything.
    None,
    /// The program declares a limit.
    Declared(TimeLimit),
    /// The threshold is set for the type or the message.
    Threshold(Threshold),
}

/// Everything by which one handler is judged.
#[derive(Clone, Copy, Debug)]
pub(crate) struct HandlerRule {
    /// The general threshold `handling_ms`.
    pub(crate) general: Threshold,
    pub(crate) duration: Expectation,
    /// The declared limit of a silence.
    pub(crate) silence: Option<TimeLimit>,
}

/// A time that is too long.
struct Excess {
    case: HandlerCase,
    status: HealthStatus,
    problem: Duration,
    expected: Duration,
}

impl HandlerVerdict {
    /// Returns true unless the handler is known to hang or to do harm.
    pub(crate) fn may_be_healthy(self) -> bool {
        use HandlerCase::{Blocking, Locked, Overdue, SilentTooLong, Unwakeable};
        let is_proven = matches!(self.case, Overdue | SilentTooLong | Blocking)
            || (self.case == Unwakeable && !self.is_endless);
        // The holder of a lock cannot be seen. It may be a task, or the state of an actor.
        !is_proven && (self.status != HealthStatus::Critical || self.case == Locked)
    }

    /// Returns a key by which graver verdicts are greater.
    pub(crate) fn gravity(self) -> impl Ord + use<> {
        // `Silent` is the last variant only because serde wants that.
        let case =
            if self.case == HandlerCase::Silent { HandlerCase::LockInUse } else { self.case };
        (self.status, !self.may_be_healthy(), case)
    }
}

impl HandlerRule {
    /// Returns the verdict; `None` if the handler is no problem.
    pub(crate) fn judge(&self, handler: &Progress) -> Option<HandlerVerdict> {
        let of_duration = match self.duration {
            Expectation::None => self.undeclared(handler),
            Expectation::Declared(TimeLimit::Endless) => self.stalled(handler),
            Expectation::Declared(TimeLimit::AtMost(limit)) => {
                self.beyond(limit, handler.duration, HandlerCase::Overdue)
            }
            Expectation::Threshold(threshold) => above(threshold, handler.duration),
        };
        let of_silence = match self.silence {
            Some(TimeLimit::AtMost(limit)) if !handler.blocks => {
                self.beyond(limit, handler.silence, HandlerCase::SilentTooLong)
            }
            Some(_) | None => None,
        };
        let verdicts = of_duration.into_iter().chain(of_silence).map(|excess| HandlerVerdict {
            status: excess.status,
            case: excess.case,
            problem_ms: millis(excess.problem),
            silent_ms: millis(handler.silence),
            expected_ms: millis(excess.expected),
            is_endless: self.is_endless(),
        });
        verdicts.max_by_key(|verdict| verdict.gravity())
    }

    /// Returns true if the verdict on a handler may change once a profiler has found what it waits for.
    pub(crate) fn needs_stack(&self, handler: &Progress) -> bool {
        let is_unusual = handler.duration > handler.usual_duration * USUAL_MARGIN;
        let is_judged_by_silence =
            self.is_endless() || (self.duration == Expectation::None && is_unusual);
        is_judged_by_silence
            && self.silence.is_none()
            && !handler.blocks
            && matches!(handler.awaited, Awaited::Unknown | Awaited::LockInUse)
            && self.general.status(millis(handler.silence)).is_some()
    }

    pub(crate) fn is_endless(&self) -> bool {
        self.duration == Expectation::Declared(TimeLimit::Endless)
    }

    /// Judges a time by the general threshold, counted from the end of its limit.
    fn beyond(&self, limit: Duration, time: Duration, case: HandlerCase) -> Option<Excess> {
        let problem = time.saturating_sub(limit);
        let status = self.general.status(millis(problem))?;
        Some(Excess { case, status, problem, expected: limit })
    }

    /// Judges a handler about whose duration nothing is stated.
    fn undeclared(&self, handler: &Progress) -> Option<Excess> {
        let normal = handler.usual_duration * USUAL_MARGIN;
        self.general.status(millis(handler.duration)).filter(|_| handler.duration > normal)?;
        if let Some(stall) = self.stalled(handler) {
            return Some(stall);
        }
        let was_woken_lately = millis(handler.silence) < self.general.warning
            || handler.silence <= handler.longest_silence * USUAL_MARGIN;
        let case = match handler.awaited {
            _ if was_woken_lately && handler.wake_ups > SPURIOUS_WAKE_UPS_MAX => {
                HandlerCase::Progressing
            }
            Awaited::Connection => return None,
            Awaited::Timer => HandlerCase::Timed,
            Awaited::Actor => HandlerCase::AwaitsActor,
            Awaited::LockInUse => HandlerCase::LockInUse,
            Awaited::Unknown | Awaited::Nothing | Awaited::Lock | Awaited::Other => {
                HandlerCase::Silent
            }
        };
        let problem = handler.duration.saturating_sub(normal);
        Some(Excess {
            case,
            status: HealthStatus::Warning,
            problem,
            expected: handler.usual_duration,
        })
    }

    /// Judges the current silence or poll, however long the handler has run.
    fn stalled(&self, handler: &Progress) -> Option<Excess> {
        let at_once = |case| self.beyond(Duration::ZERO, handler.silence, case);
        if handler.blocks {
            return at_once(HandlerCase::Blocking);
        }
        if self.silence.is_some() {
            return None;
        }
        let is_usual = handler.silence <= handler.usual_silence * USUAL_MARGIN;
        let warning =
            |case| at_once(case).map(|excess| Excess { status: HealthStatus::Warning, ..excess });
        // Without these, an endless handler could hang unnoticed. Any other one is reported for its duration.
        let is_unusual_in_endless = !is_usual && self.is_endless();
        match handler.awaited {
            Awaited::Connection => None,
            // It may have parked itself on purpose.
            Awaited::Nothing if self.is_endless() => warning(HandlerCase::Unwakeable),
            Awaited::Nothing => at_once(HandlerCase::Unwakeable),
            Awaited::LockInUse if is_unusual_in_endless => warning(HandlerCase::LockInUse),
            Awaited::Actor if is_unusual_in_endless => warning(HandlerCase::AwaitsActor),
            Awaited::Lock if !is_usual => at_once(HandlerCase::Locked),
            _ if !is_usual && self.has_lost_rhythm(handler) => Some(Excess {
                case: HandlerCase::FellSilent,
                status: HealthStatus::Warning,
                problem: handler.silence,
                expected: handler.longest_silence,
            }),
            Awaited::Unknown
            | Awaited::Lock
            | Awaited::LockInUse
            | Awaited::Actor
            | Awaited::Timer
            | Awaited::Other => None,
        }
    }

    /// Returns true if the handler was woken steadily for a good while, and has now been silent for far longer than ever.
    fn has_lost_rhythm(&self, handler: &Progress) -> bool {
        let long = Duration::from_millis(self.general.critical)
            .max(handler.longest_silence * RHYTHM_BEATS);
        handler.silence >= long && handler.duration.saturating_sub(handler.silence) >= long
    }
}

/// Judges a duration by the threshold of its type.
fn above(threshold: Threshold, duration: Duration) -> Option<Excess> {
    let status = threshold.status(millis(duration))?;
    let expected = Duration::from_millis(threshold.warning);
    let problem = duration.saturating_sub(expected);
    Some(Excess { case: HandlerCase::AboveThreshold, status, problem, expected })
}

#[cfg(test)]
#[path = "handler_tests.rs"]
mod tests;
