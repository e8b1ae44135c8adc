//! The operations `health.*` and their types.

use super::*;

impl Client {
    /// Shows how measurements have changed.
    ///
    /// Samples of the last 15 minutes are kept for each second, those of the last six hours in
    /// steps of ten seconds, and those of the last seven days in steps of a minute. A node that
    /// nobody watches measures itself every ten seconds.
    ///
    /// `GET /api/v1/health/history`
    #[inline]
    pub fn health_history(
        &self,
        query: &HealthHistoryQuery,
    ) -> Call<MeasurementHistory> {
        Call::json(self, Request::get("/api/v1/health/history").query_of(query))
    }

    /// Shows the last measurements of each node: machine, runtime, actors, operations and network.
    ///
    /// While somebody asks, and while something is wrong, nodes measure themselves each second,
    /// otherwise every ten seconds; `sampling` has the rate. Unknown values are absent.
    /// `health.history` has the values of the last seven days.
    ///
    /// `GET /api/v1/health/metrics`
    #[inline]
    pub fn health_metrics(
        &self,
        query: &HealthMetricsQuery,
    ) -> Call<Gathered<BTreeMap<String, NodeMeasurements>>> {
        Call::json(self, Request::get("/api/v1/health/metrics").query_of(query))
    }

    /// Lists the first ten actors, now or at a moment of the last 15 minutes.
    ///
    /// `process.list` has more orders and filters, for the actors of now.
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
    /// A series. May be repeated. `health.metrics` shows which there are.
    #[serde(default, skip_serializing_if = "is_default")]
    pub series: Vec<Series>,
    /// The beginning of the range (RFC 3339). By default, 15 minutes before its end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The end of the range (RFC 3339). By default, now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// Maximum number of steps.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub points: Option<u32>,
    /// The number that stands for the values of one step.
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
    /// The order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by: Option<TopBy>,
    /// The moment (RFC 3339). By default, now.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
}

/// The number that stands for the values of one step.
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

/// A number that each node measures about itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Series {
    /// CPU time of the process, in percent of one core.
    CpuPercent,
    /// Resident memory of the process.
    MemoryBytes,
    /// Used memory in percent of what the container or the machine has.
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
    /// Used space in percent of the disk of the data directory.
    DiskPercent,
    /// Share of time for which the threads of the runtime are busy, in percent.
    RuntimeBusyPercent,
    /// Tasks that wait for a thread of the runtime.
    RuntimeQueue,
    /// Time for which a task that is due waits for a thread of the runtime.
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
    /// Operations that fail in a second, without those that refuse a request for a reason of the
    /// caller.
    OperationErrorsPerS,
    /// Frames that go to other nodes in a second.
    FramesPerS,
    /// The longest round-trip time to another node.
    RoundTripMs,
    /// Other nodes that gossip hears.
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
    /// percentile is that of all durations, not an average.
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
    /// Those with the most waiting messages.
    MailboxDepth,
    /// Those that kept a thread busy for the largest share of time.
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
