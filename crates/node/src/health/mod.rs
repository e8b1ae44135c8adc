//! What a node knows about its own health: measurements, their history, and what is wrong in them.

mod control_group;
mod deviations;
pub(crate) mod growth;
mod history;
#[cfg(feature = "history")]
mod history_file;
#[cfg(not(feature = "history"))]
#[path = "history_file_absent.rs"]
mod history_file;
mod machine;
mod memory_limits;
mod merging;
mod monitor;
pub(crate) mod open_files;
mod operations;
mod own_process;
mod pace;
mod process_metrics;
mod resources;
mod sampling;
mod thresholds;
mod time;

use std::collections::BTreeMap;

pub use arsenal_health::{
    history::{Aggregate, Line, Range},
    judging,
    series::{Together, Unit, Values, open::Series},
    timings::Timings,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

pub use self::{
    deviations::SeriesDeviation,
    history::{NodeHistory, NodeMeasurements, rounded},
    machine::as_f64,
    memory_limits::MemoryLimits,
    merging::{MeasurementHistory, SeriesHistory},
    monitor::Monitor,
    operations::OperationTrouble,
    own_process::{host_name, open_files_limit, own_process},
    pace::{SamplingRate, SamplingReason},
    resources::{Resource, ShortResource},
    sampling::{Probe, Totals},
    thresholds::{
        THRESHOLD, ThresholdKey, ThresholdName, ThresholdRow, ThresholdSetting, Thresholds,
    },
    time::{read_time, read_time_or_age, time_of, time_of_ms},
};
use crate::readable::readable;

/// Problems in the measurements of a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
#[non_exhaustive]
pub struct MeasuredTroubles {
    /// Resources that are nearly used up, or will be soon.
    #[serde(deserialize_with = "readable", skip_serializing_if = "Vec::is_empty")]
    pub resources: Vec<ShortResource>,
    /// Operations that fail or take long.
    #[serde(deserialize_with = "readable", skip_serializing_if = "Vec::is_empty")]
    pub operations: Vec<OperationTrouble>,
    /// Series that differ from their past.
    #[serde(deserialize_with = "readable", skip_serializing_if = "Vec::is_empty")]
    pub deviations: Vec<SeriesDeviation>,
    /// The averages of the last minute that nodes compare with each other.
    pub levels: BTreeMap<String, f64>,
}

impl MeasuredTroubles {
    pub(crate) fn is_calm(&self) -> bool {
        self.resources.is_empty() && self.operations.is_empty() && self.deviations.is_empty()
    }
}
