//! The operations `health.*` and their types.

use super::*;

impl Client {
    /// Shows the history of measurements.
    ///
    /// Samples of the last 15 minutes are kept for each second, those of the last six hours in
    /// steps of ten seconds, and those of the last seven days in steps of a minute. While no client
    /// is watching and nothing is wrong, a node takes a sample only every ten seconds.
    ///
    /// `GET /api/v1/health/history`
    #[inline]
    pub fn health_history(
        &self,
        query: &HealthHistoryQuery,
    ) -> Call<MeasurementHistory> {
        Call::json(self, Request::get("/api/v1/health/history").query_of(query))
    }

    /// Shows the latest measurements of each node.
    ///
    /// The measurements cover the machine, the runtime, actors, operations and the network. While a
    /// client is watching or something is wrong, a node takes a sample each second, and otherwise
    /// every ten seconds; `sampling` has the rate. Unknown values are absent. `health.history` has
    /// the values of the last seven days.
    ///
    /// `GET /api/v1/health/metrics`
    #[inline]
    pub fn health_metrics(
        &self,
        query: &HealthMetricsQuery,
    ) -> Call<Gathered<BTreeMap<String, NodeMeasurements>>> {
        Call::json(self, Request::get("/api/v1/health/metrics").query_of(query))
    }

    /// Lists the ten busiest actors, or those with the fullest mailboxes.
    ///
    /// The list is available for any moment of the last 15 minutes. For the current actors,
    /// `process.list` has more sort orders and filters.
    ///
    /// `GET /api/v1/health/top`
    #[inline]
    pub fn health_top(&self, query: &HealthTopQuery) -> Call<Gathered<ProcessPage>> {
        Call::json(self, Request::get("/api/v1/health/top").query_of(query))
    }
}

/// The query of [`Client::health_history`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HealthHistoryQuery {
    /// The name of a series to show. May be repeated. `health.metrics` shows the available series.
    #[serde(default, skip_serializing_if = "is_default")]
    pub series: Vec<Series>,
    /// The start of the range, such as `2h` or `2027-01-05 09:30`. By default, 15 minutes before
    /// its end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The end of the range, such as `1h` or `2027-01-05 10:30`. By default, now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Maximum number of points in each series.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub points: Option<u32>,
    /// The function that combines the samples of one step into one point.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub aggregate: Option<Aggregate>,
    /// Only this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// The query of [`Client::health_metrics`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HealthMetricsQuery {
    /// Only this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
}

/// The query of [`Client::health_top`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct HealthTopQuery {
    /// The metric to sort by.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<TopBy>,
    /// Shows the actors as they were at this time, at most 15 minutes ago, such as `5m` or
    /// `2027-01-05 09:30`. By default, the current actors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
}

/// The way in which the values of one step are combined into one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Aggregate {
    /// The average.
    Mean,
    /// The smallest value.
    Min,
    /// The largest value.
    Max,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Aggregate { Mean = "mean", Min = "min", Max = "max", }
}

/// Series over a time range, in equal steps.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct MeasurementHistory {
    /// The beginning of the first step (RFC 3339).
    pub from: String,
    /// The beginning of the first step, in ms since 1970.
    pub from_ms: i64,
    /// Nodes that did not answer.
    pub missing: Vec<String>,
    /// The requested series.
    pub series: Vec<SeriesHistory>,
    /// Length of a step in seconds.
    pub step_s: u32,
}

/// A measurement that each node takes of itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Series {
    /// CPU time of the process, in percent of one core.
    CpuPercent,
    /// Resident memory of the process.
    MemoryBytes,
    /// Used memory, in percent of the memory of the container or the machine.
    MemoryPercent,
    /// Load average of the machine over one minute.
    Load,
    /// Open files and connections of the process.
    OpenFiles,
    /// Open files and connections in percent of their limit.
    OpenFilesPercent,
    /// Threads of the process.
    Threads,
    /// Bytes that the network interfaces of the machine receive in a second.
    ReceivedBytesPerS,
    /// Bytes that the network interfaces of the machine send in a second.
    SentBytesPerS,
    /// Used space on the disk of the data directory, in percent.
    DiskPercent,
    /// Share of time for which the threads of the runtime are busy, in percent.
    RuntimeBusyPercent,
    /// Tasks that wait for a thread of the runtime.
    RuntimeQueue,
    /// Time for which a task that is ready waits for a thread of the runtime.
    RuntimeDelayMs,
    /// Actors.
    Actors,
    /// Messages that wait in mailboxes.
    MailboxMessages,
    /// Messages that actors handle in a second.
    MessagesPerS,
    /// Actors that fail in a second.
    FailuresPerS,
    /// Actors that replace failed ones in a second.
    RestartsPerS,
    /// Operations that end in a second.
    OperationsPerS,
    /// Operations that fail in a second, not counting requests that are refused because of the
    /// caller.
    OperationErrorsPerS,
    /// Frames that go to other nodes in a second.
    FramesPerS,
    /// The longest round-trip time to another node.
    RoundTripMs,
    /// Other nodes whose gossip arrives.
    GossipNodes,
    /// The 99th percentile of the durations of operations.
    OperationP99Ms,
    /// The 99th percentile of the durations of message handlers.
    HandlerP99Ms,
    /// Free space on the disk of the data directory.
    DiskFreeBytes,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Series { CpuPercent = "cpu_percent", MemoryBytes = "memory_bytes", MemoryPercent =
    "memory_percent", Load = "load", OpenFiles = "open_files", OpenFilesPercent =
    "open_files_percent", Threads = "threads", ReceivedBytesPerS =
    "received_bytes_per_s", SentBytesPerS = "sent_bytes_per_s", DiskPercent =
    "disk_percent", RuntimeBusyPercent = "runtime_busy_percent", RuntimeQueue =
    "runtime_queue", RuntimeDelayMs = "runtime_delay_ms", Actors = "actors",
    MailboxMessages = "mailbox_messages", MessagesPerS = "messages_per_s", FailuresPerS =
    "failures_per_s", RestartsPerS = "restarts_per_s", OperationsPerS =
    "operations_per_s", OperationErrorsPerS = "operation_errors_per_s", FramesPerS =
    "frames_per_s", RoundTripMs = "round_trip_ms", GossipNodes = "gossip_nodes",
    OperationP99Ms = "operation_p99_ms", HandlerP99Ms = "handler_p99_ms", DiskFreeBytes =
    "disk_free_bytes", }
}

/// A series of all nodes over a time range.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SeriesHistory {
    /// The values of all nodes together: their sum, or their average for shares and times. A
    /// percentile is computed from the durations of all nodes, and is not an average.
    pub all: Vec<Option<f64>>,
    /// The series.
    pub name: Series,
    /// For each node, one value for each step; `null` where it is not known.
    pub nodes: BTreeMap<String, Vec<Option<f64>>>,
    /// The unit of its values.
    pub unit: Unit,
}

/// The order of a list of the first actors.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TopBy {
    /// The actors with the most waiting messages.
    MailboxDepth,
    /// The actors that kept a thread busy for the largest share of time.
    Busy,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    TopBy { MailboxDepth = "mailbox_depth", Busy = "busy", }
}

/// The unit of a series.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A number of things.
    Count,
    /// Hundredths.
    Percent,
    /// Bytes.
    Bytes,
    /// Bytes per second.
    BytesPerS,
    /// Things per second.
    PerS,
    /// Milliseconds.
    Ms,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Unit { Count = "count", Percent = "percent", Bytes = "bytes", BytesPerS =
    "bytes_per_s", PerS = "per_s", Ms = "ms", }
}
