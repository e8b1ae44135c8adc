//! The health of processes and components, and the thresholds that judge numbers.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// Maximum number of processes that a report lists of each group, and that a finding names.
pub const PROCESSES_NAMED_MAX: usize = 10;

/// The health of an actor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Health {
    /// The worst status among the reasons.
    pub status: HealthStatus,
    /// The reasons for the status, as readable text; empty if the actor is healthy.
    pub reasons: Vec<String>,
}

impl Health {
    /// Returns the health of something without a problem.
    pub const fn ok() -> Self {
        Self { status: HealthStatus::Ok, reasons: Vec::new() }
    }

    /// Returns the health of something that an operator should look at.
    pub fn warning(reason: impl Into<String>) -> Self {
        Self { status: HealthStatus::Warning, reasons: vec![reason.into()] }
    }

    /// Returns the health of something that does not do its work.
    pub fn critical(reason: impl Into<String>) -> Self {
        Self { status: HealthStatus::Critical, reasons: vec![reason.into()] }
    }
}

/// The health status of an actor.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum HealthStatus {
    /// No problem is known.
    Ok,
    /// There is a problem that needs attention.
    Warning,
    /// There is a problem that keeps work from being done.
    Critical,
}

/// The values at which a measurement counts as a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Threshold {
    /// The value at which the measurement needs attention.
    pub warning: u64,
    /// The value at which the measurement is critical.
    pub critical: u64,
}

impl Threshold {
    /// Returns the severity of a number; `None` if the number is below both thresholds.
    pub fn status(&self, number: u64) -> Option<HealthStatus> {
        if number >= self.critical {
            return Some(HealthStatus::Critical);
        }
        (number >= self.warning).then_some(HealthStatus::Warning)
    }
}
