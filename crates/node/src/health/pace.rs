//! How often a node measures itself. Pure.

use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

/// The interval while a client watches, or something is wrong.
const FULL: Duration = Duration::from_secs(1);

/// The interval at other times.
const SLOW: Duration = Duration::from_secs(10);

/// The time for which a request for measurements counts as a client that watches.
const WATCHED_FOR: Duration = Duration::from_secs(30);

/// The rate at which a node measures itself, and the reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct SamplingRate {
    /// Time between two samples, in ms.
    pub every_ms: u32,
    /// The reason for this rate.
    pub reason: SamplingReason,
}

/// The reason for the rate at which a node measures itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum SamplingReason {
    /// Somebody has asked for measurements in the last 30 s.
    Watched,
    /// Something is wrong on the node.
    Trouble,
    /// Nothing is wrong, and nobody watches.
    Calm,
}

/// The state that the rate depends on.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pace {
    pub(super) watched_at: Option<Instant>,
    pub(super) has_trouble: bool,
}

impl Pace {
    pub(super) fn rate(&self, now: Instant) -> SamplingRate {
        let is_watched =
            self.watched_at.is_some_and(|at| now.saturating_duration_since(at) < WATCHED_FOR);
        let (every, reason) = match (is_watched, self.has_trouble) {
            (true, _) => (FULL, SamplingReason::Watched),
            (false, true) => (FULL, SamplingReason::Trouble),
            (false, false) => (SLOW, SamplingReason::Calm),
        };
        SamplingRate { every_ms: u32::try_from(every.as_millis()).unwrap_or(u32::MAX), reason }
    }
}

impl SamplingRate {
    /// Returns the time between two samples.
    pub(super) fn every(self) -> Duration {
        Duration::from_millis(self.every_ms.into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_is_measured_often_only_while_that_is_of_use() {
        let now = Instant::now();
        let calm = Pace::default();
        assert_eq!(calm.rate(now).every(), SLOW);
        let troubled = Pace { has_trouble: true, ..calm };
        assert_eq!(troubled.rate(now).reason, SamplingReason::Trouble);
        let watched = Pace { watched_at: Some(now), ..calm };
        assert_eq!(watched.rate(now + Duration::from_secs(29)).every(), FULL);
        assert_eq!(watched.rate(now + WATCHED_FOR).every(), SLOW);
    }
}
