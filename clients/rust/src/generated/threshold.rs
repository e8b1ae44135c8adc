//! The operations `threshold.*` and their types.

use super::*;

impl Client {
    /// Lists the thresholds at which a measurement becomes a problem.
    ///
    /// The general thresholds come first, then those that are set for single types.
    ///
    /// `GET /api/v1/health/thresholds`
    #[inline]
    pub fn threshold_list(&self) -> Call<Vec<ThresholdRow>> {
        Call::json(self, Request::get("/api/v1/health/thresholds"))
    }

    /// Resets a threshold to its default, in general or for one type.
    ///
    /// [`Call::query`] sets `type`.
    ///
    /// `DELETE /api/v1/health/thresholds/{name}`
    #[inline]
    pub fn threshold_reset(&self, name: impl Display) -> Call<ThresholdRow> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/health/thresholds/{name}")
                .path("name", name),
        )
    }

    /// Sets a threshold, in general or for one type.
    ///
    /// The new values apply at once, and survive restarts. A program without a data directory keeps
    /// them only until it ends.
    ///
    /// [`Call::query`] sets `type`.
    ///
    /// `PUT /api/v1/health/thresholds/{name}`
    #[inline]
    pub fn threshold_set(
        &self,
        name: impl Display,
        body: &ThresholdSetBody,
    ) -> Call<ThresholdRow> {
        Call::json(
            self,
            Request::new(Method::PUT, "/api/v1/health/thresholds/{name}")
                .path("name", name)
                .json_of(body),
        )
    }
}

/// The body of [`Client::threshold_set`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ThresholdSetBody {
    /// The value at which the measurement becomes critical.
    pub critical: u64,
    /// The value at which the measurement becomes a warning.
    pub warning: u64,
}

/// Something that has thresholds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ThresholdName {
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
    /// Runs of an operation that took more than half of its time limit, in percent of all its runs
    /// in the last minute.
    OperationSlowPercent,
    /// Difference between the clocks of two nodes, in ms.
    ClockSkewMs,
    /// Time for which a finding must last before it becomes an alert, in seconds: one value for
    /// warnings, and one for critical findings.
    AlertAfterS,
    /// Time from the end of a finding to the end of its alert, in seconds: one value for warnings,
    /// and one for critical findings.
    AlertEndsAfterS,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ThresholdName { MailboxDepth = "mailbox_depth", OldestMessageMs =
    "oldest_message_ms", HandlingMs = "handling_ms", FailuresInARow =
    "failures_in_a_row", MemoryPercent = "memory_percent", OpenFilesPercent =
    "open_files_percent", DiskPercent = "disk_percent", OperationErrorsPercent =
    "operation_errors_percent", OperationSlowPercent = "operation_slow_percent",
    ClockSkewMs = "clock_skew_ms", AlertAfterS = "alert_after_s", AlertEndsAfterS =
    "alert_ends_after_s", }
}

/// A threshold with its current and its default values.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ThresholdRow {
    /// The value at which a finding is critical.
    pub critical: u64,
    /// The default of `critical`.
    pub default_critical: u64,
    /// The default of `warning`.
    pub default_warning: u64,
    /// The quantity that the threshold limits.
    pub description: String,
    /// True if an operator has changed the values.
    pub is_changed: bool,
    /// The name of the threshold.
    pub name: ThresholdName,
    /// The value at which a finding is a warning.
    pub warning: u64,
}
