//! Measurements and thresholds, as they were released.

use std::collections::BTreeMap;

use arsenal_core::{frozen, frozen::each, health::Threshold, name::NodeName};
pub use arsenal_health::series::Series;

use crate::health::{self as open, Line, OperationTrouble, ShortResource, Unit};

frozen! {
    /// Series over a time range, in equal steps.
    #[derive(Clone, Debug)]
    pub struct MeasurementHistory for open::MeasurementHistory {
        /// The beginning of the first step (RFC 3339).
        pub from: String,
        /// The beginning of the first step, in ms since 1970.
        pub from_ms: i64,
        /// Length of a step in seconds.
        pub step_s: u32,
        /// The requested series.
        pub series: Vec<SeriesHistory> => each,
        /// Nodes that did not answer.
        pub missing: Vec<NodeName>,
    }
}

frozen! {
    /// A series of all nodes over a time range.
    #[derive(Clone, Debug)]
    pub struct SeriesHistory for some open::SeriesHistory {
        /// The series.
        pub name: Series,
        /// The unit of its values.
        pub unit: Unit,
        /// For each node, one value for each step; `null` where it is not known.
        pub nodes: BTreeMap<NodeName, Line>,
        /// The values of all nodes together: their sum, or their average for shares and times. A percentile is computed
        /// from the durations of all nodes, and is not an average.
        pub all: Line,
    }
}

frozen! {
    /// Problems in the measurements of a node.
    #[derive(Clone, Debug, Default, PartialEq)]
    pub struct MeasuredTroubles for open::MeasuredTroubles {
        /// Resources that are nearly used up, or will be soon.
        pub resources: Vec<ShortResource>,
        /// Operations that fail or take long.
        pub operations: Vec<OperationTrouble>,
        /// Series that differ from their past.
        pub deviations: Vec<SeriesDeviation> => each,
        /// The averages of the last minute that nodes compare with each other.
        pub levels: BTreeMap<String, f64>,
    }
}

frozen! {
    /// A series that differs from its past.
    #[derive(Clone, Debug, PartialEq)]
    pub struct SeriesDeviation for some open::SeriesDeviation {
        /// The series.
        pub series: Series,
        /// The usual value.
        pub expected: f64,
        /// The value now.
        pub seen: f64,
        /// The certainty, from 0 to 1.
        pub confidence: f64,
        /// Time since which it differs, in seconds.
        pub for_s: u64,
    }
}

frozen! {
    /// Something that has thresholds.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum ThresholdName for some open::ThresholdName {
        /// Number of messages that wait for an actor.
        MailboxDepth,
        /// Time for which the oldest message of an actor has waited, in ms.
        OldestMessageMs,
        /// Time for which a handler has run, in ms.
        HandlingMs,
        /// Number of failures in a row of actors of one type below one supervisor.
        FailuresInARow,
        /// Used memory, in percent of the memory of the container or the machine.
        MemoryPercent,
        /// Open files and connections in percent of their limit.
        OpenFilesPercent,
        /// Used space on the disk of the data directory, in percent.
        DiskPercent,
        /// Failed runs of an operation in percent of all its runs in the last minute.
        OperationErrorsPercent,
        /// Runs of an operation that took more than half of its time limit, in percent of all its runs in the last
        /// minute.
        OperationSlowPercent,
        /// Difference between the clocks of two nodes, in ms.
        ClockSkewMs,
        /// Time for which a finding must last before it becomes an alert, in seconds: one value for warnings, and one
        /// for critical findings.
        AlertAfterS,
        /// Time from the end of a finding to the end of its alert, in seconds: one value for warnings, and one for
        /// critical findings.
        AlertEndsAfterS,
    }
}

impl ThresholdName {
    /// All thresholds of this type.
    pub const ALL: &'static [Self] = Self::VARIANTS;

    /// Returns the name, as it appears in JSON.
    pub const fn as_str(self) -> &'static str {
        self.successor().as_str()
    }

    /// Returns the values that hold if nobody has changed them.
    pub const fn default_values(self) -> Threshold {
        self.successor().default_values()
    }

    /// Returns the meaning, in one sentence.
    pub fn description(self) -> String {
        self.successor().description()
    }

    /// Returns the threshold as operations show it. `changed` has the values that an operator has set.
    pub fn row(self, changed: Option<Threshold>) -> ThresholdRow {
        self.successor().row(changed).try_into().expect("the row has this released name")
    }
}

frozen! {
    /// A threshold with its current and its default values.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct ThresholdRow for some open::ThresholdRow {
        /// The name.
        pub name: ThresholdName,
        /// The meaning.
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
    } later { actor_type }
}

/// All thresholds that [`ThresholdName`] names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Thresholds(open::Thresholds);

impl Thresholds {
    /// Returns the values of a threshold.
    pub fn get(&self, name: ThresholdName) -> Threshold {
        self.0.get(name.into())
    }

    /// Returns all thresholds as operations show them.
    pub fn rows(&self) -> Vec<ThresholdRow> {
        // The released row cannot say that its values are those of one type.
        let mut rows = self.0.rows();
        rows.retain(|row| row.actor_type.is_none());
        each(rows)
    }
}

impl From<open::Thresholds> for Thresholds {
    fn from(successor: open::Thresholds) -> Self {
        Self(successor)
    }
}

impl From<Thresholds> for open::Thresholds {
    fn from(released: Thresholds) -> Self {
        released.0
    }
}
