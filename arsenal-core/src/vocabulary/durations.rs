//! Parameters that count a duration in one unit, and the flags that take the duration as people write it.

use std::time::Duration;

/// The flag of each parameter of the built-in operations that counts a duration.
pub const DURATION_FLAGS: [(&str, &str); 17] = [
    ("after_s", "after"),
    ("delay_ms", "delay"),
    ("duration_ms", "duration"),
    ("duration_s", "duration"),
    ("grace_ms", "grace"),
    ("jitter_ms", "jitter"),
    ("max_seconds", "restart-window"),
    ("milliseconds", "duration"),
    ("min_ms", "min"),
    ("minutes", "duration"),
    ("proof_s", "proof"),
    ("shutdown_ms", "shutdown-timeout"),
    ("stop_ms", "shutdown-timeout"),
    ("time_to_live_s", "ttl"),
    // Every command has `--timeout`, which limits the wait of the client.
    ("timeout_ms", "time-limit"),
    ("wait_ms", "wait"),
    ("window_ms", "window"),
];

/// Returns the flag that takes a duration such as `30s` for a parameter of a built-in operation.
pub fn duration_flag(parameter: &str) -> Option<&'static str> {
    DURATION_FLAGS.iter().find(|(name, _)| *name == parameter).map(|(_, flag)| *flag)
}

/// The unit in which a parameter counts a duration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum TimeUnit {
    /// The name of the parameter ends in `ms` or `milliseconds`.
    Milliseconds,
    /// The name of the parameter ends in `s` or `seconds`.
    Seconds,
    /// The name of the parameter ends in `minutes`.
    Minutes,
}

impl TimeUnit {
    /// Returns the unit that the name of a parameter ends in. A rate such as `bytes_per_s` has none, and neither has a point
    /// in time such as `started_at_ms`.
    pub fn of(parameter: &str) -> Option<Self> {
        let mut words_from_last = parameter.rsplit('_');
        let last_word = words_from_last.next()?;
        let word_before = words_from_last.next();
        match (word_before, last_word) {
            (Some("per" | "at"), _) => None,
            (Some(_), "ms") | (_, "milliseconds") => Some(Self::Milliseconds),
            (Some(_), "s") | (_, "seconds") => Some(Self::Seconds),
            (_, "minutes") => Some(Self::Minutes),
            _ => None,
        }
    }

    /// Returns the length of one unit.
    pub const fn length(self) -> Duration {
        match self {
            Self::Milliseconds => Duration::from_millis(1),
            Self::Seconds => Duration::from_secs(1),
            Self::Minutes => Duration::from_secs(60),
        }
    }

    /// Returns the unit as it is written after a number.
    pub const fn symbol(self) -> &'static str {
        match self {
            Self::Milliseconds => "ms",
            Self::Seconds => "s",
            Self::Minutes => "m",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_name_of_a_duration_has_a_unit() {
        assert!(DURATION_FLAGS.iter().all(|(parameter, _)| TimeUnit::of(parameter).is_some()));
        assert_eq!(TimeUnit::of("max_seconds"), Some(TimeUnit::Seconds));
        for name in ["s", "ms", "items", "bytes_per_s", "started_at_ms"] {
            assert_eq!(TimeUnit::of(name), None, "{name}");
        }
    }
}
