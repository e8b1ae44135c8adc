//! The thresholds that exist, with their defaults.

use arsenal_core::{
    answer::columns,
    error::{OperationError, Violation},
    health::Threshold,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The meaning of the two values of a threshold, which decides what an operator may set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ThresholdKind {
    /// Amounts from which on something is a problem. The critical amount is not the smaller one.
    Amount,
    /// Amounts in percent, which cannot exceed 100.
    Percent,
    /// One delay for warnings and one for critical findings. Any two values make sense.
    Delays,
}

/// Declares the thresholds. An entry has the variant, its name in JSON, its [`ThresholdKind`], and
/// the defaults of `warning` and `critical`. A new threshold also gets a row in `docs/health.md`.
macro_rules! thresholds {
    ($(
        $(#[doc = $doc:literal])+
        $variant:ident = $name:literal, $kind:ident, $warning:literal, $critical:literal;
    )+) => {
        /// Something that has thresholds.
        #[derive(
            Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
        )]
        #[serde(rename_all = "snake_case")]
        #[non_exhaustive]
        pub enum ThresholdName {
            $($(#[doc = $doc])+ $variant,)+
        }

        impl ThresholdName {
            /// All thresholds.
            pub const ALL: &'static [Self] = &[$(Self::$variant,)+];

            /// Returns the name, as it appears in JSON.
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $name,)+ }
            }

            /// Returns the values that apply unless an operator has changed them.
            pub const fn default_values(self) -> Threshold {
                match self { $(Self::$variant => Threshold { warning: $warning, critical: $critical },)+ }
            }

            /// Returns the meaning, in one sentence.
            pub fn description(self) -> String {
                match self { $(Self::$variant => concat!($($doc),+).trim().to_owned(),)+ }
            }

            const fn kind(self) -> ThresholdKind {
                match self { $(Self::$variant => ThresholdKind::$kind,)+ }
            }
        }
    };
}

thresholds! {
    /// Number of messages that wait for an actor.
    MailboxDepth = "mailbox_depth", Amount, 1_000, 10_000;
    /// Time for which the oldest message of an actor has waited, in ms.
    OldestMessageMs = "oldest_message_ms", Amount, 5_000, 30_000;
    /// Time for which a handler has run, in ms.
    HandlingMs = "handling_ms", Amount, 5_000, 30_000;
    /// Number of failures in a row of actors of one type below one supervisor.
    FailuresInARow = "failures_in_a_row", Amount, 3, 10;
    /// Used memory, in percent of the memory of the container or the machine.
    MemoryPercent = "memory_percent", Percent, 85, 95;
    /// Open files and connections in percent of their limit.
    OpenFilesPercent = "open_files_percent", Percent, 80, 95;
    /// Used space on the disk of the data directory, in percent.
    DiskPercent = "disk_percent", Percent, 85, 95;
    /// Failed runs of an operation in percent of all its runs in the last minute.
    OperationErrorsPercent = "operation_errors_percent", Percent, 5, 25;
    /// Runs of an operation that took more than half of its time limit, in percent of all its runs in the last minute.
    OperationSlowPercent = "operation_slow_percent", Percent, 10, 50;
    /// Difference between the clocks of two nodes, in ms.
    ClockSkewMs = "clock_skew_ms", Amount, 1_000, 30_000;
    /// Time for which a finding must last before it becomes an alert, in seconds: one value for warnings, and one for
    /// critical findings.
    AlertAfterS = "alert_after_s", Delays, 60, 10;
    /// Time from the end of a finding to the end of its alert, in seconds: one value for warnings, and one for critical
    /// findings.
    AlertEndsAfterS = "alert_ends_after_s", Delays, 60, 30;
    /// Number of actors of a type, while that number keeps growing.
    GrowingActors = "growing_actors", Amount, 20, 1_000_000;
    /// Number of tasks of the runtime other than actors, while that number keeps growing.
    GrowingTasks = "growing_tasks", Amount, 50, 1_000_000;
    /// Number of open files and connections, while that number keeps growing.
    GrowingFiles = "growing_files", Amount, 50, 1_000_000;
    /// Resident memory of the process while it keeps growing, in MB.
    GrowingMemoryMb = "growing_memory_mb", Amount, 100, 1_000_000;
    /// Messages or calls of one kind that went wrong, in percent of all of that kind in the last minute.
    MessageErrorsPercent = "message_errors_percent", Percent, 1, 25;
}

/// A threshold with its current and its default values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "name", "type", "warning", "critical", "Changed=is_changed", "description",
]))]
#[non_exhaustive]
pub struct ThresholdRow {
    /// The name of the threshold.
    pub name: ThresholdName,
    /// The actor type to which the values apply; absent if they apply to all types without values of their own.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// The quantity that the threshold limits.
    pub description: String,
    /// The value at which a finding is a warning.
    pub warning: u64,
    /// The value at which a finding is critical.
    pub critical: u64,
    /// The default of `warning`.
    pub default_warning: u64,
    /// The default of `critical`.
    pub default_critical: u64,
    /// True if an operator has changed the values.
    pub is_changed: bool,
}

impl ThresholdName {
    /// Returns true if the threshold judges single actors, operations or findings, and not a node as a whole.
    pub(super) const fn can_have_type(self) -> bool {
        matches!(
            self,
            Self::MailboxDepth
                | Self::OldestMessageMs
                | Self::HandlingMs
                | Self::FailuresInARow
                | Self::GrowingActors
                | Self::MessageErrorsPercent
                | Self::OperationErrorsPercent
                | Self::OperationSlowPercent
                | Self::AlertAfterS
                | Self::AlertEndsAfterS
        )
    }

    /// Checks that values make sense for this threshold.
    #[doc(hidden)]
    pub fn check(self, threshold: Threshold) -> Result<(), OperationError> {
        self.mistake(threshold)
            .map_or(Ok(()), |mistake| Err(OperationError::invalid_input([mistake])))
    }

    /// Returns the reason for which values make no sense for this threshold.
    pub(super) fn mistake(self, threshold: Threshold) -> Option<Violation> {
        let Threshold { warning, critical } = threshold;
        let (field, message) = if self.kind() == ThresholdKind::Delays {
            return None;
        } else if warning == 0 {
            (
                "warning",
                String::from("must be at least 1, because otherwise everything would be a problem"),
            )
        } else if self.kind() == ThresholdKind::Percent && critical > 100 {
            ("critical", String::from("must be at most 100 percent"))
        } else if warning > critical {
            ("warning", format!("must not be above `critical` ({critical})"))
        } else {
            return None;
        };
        Some(Violation::of_body(field, message))
    }

    /// Returns the threshold as operations show it. `changed` has the values that an operator has set.
    pub fn row(self, changed: Option<Threshold>) -> ThresholdRow {
        let usual = self.default_values();
        let Threshold { warning, critical } = changed.unwrap_or(usual);
        ThresholdRow {
            name: self,
            actor_type: None,
            description: self.description(),
            warning,
            critical,
            default_warning: usual.warning,
            default_critical: usual.critical,
            is_changed: changed.is_some(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_threshold_has_its_name() {
        for name in ThresholdName::ALL {
            assert_eq!(serde_json::to_value(name).unwrap(), name.as_str());
            assert_ne!(name.description(), "");
        }
    }

    #[test]
    fn each_threshold_is_in_the_manual() {
        let manual = include_str!("../../../../../docs/health.md");
        for name in ThresholdName::ALL {
            let code = format!("`{}`", name.as_str());
            assert!(manual.contains(&code), "docs/health.md does not mention {code}");
        }
    }
}
