//! The operations `experiment.*` and their types.

use super::*;

impl Client {
    /// Compares two runs: the times to detect and to recover, and what the load saw.
    ///
    /// `GET /api/v1/cluster/experiments/{id}/comparison`
    #[inline]
    pub fn experiment_compare(
        &self,
        id: impl Display,
        query: &ExperimentCompareQuery,
    ) -> Call<ExperimentComparison> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/experiments/{id}/comparison")
                .path("id", id)
                .query_of(query),
        )
    }

    /// Deletes a run, and stops it if it goes on.
    ///
    /// It needs neither the runner nor a majority. A node that does not answer keeps its report.
    /// The answer names the nodes that knew the run.
    ///
    /// `DELETE /api/v1/cluster/experiments/{id}`
    #[inline]
    pub fn experiment_delete(&self, id: impl Display) -> Call<FanOutOfArrayOfNodeName> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/cluster/experiments/{id}")
                .path("id", id),
        )
    }

    /// Exports a run as one HTML page, or as XML for CI servers.
    ///
    /// `GET /api/v1/cluster/experiments/{id}/export`
    #[inline]
    pub fn experiment_export(
        &self,
        id: impl Display,
        query: &ExperimentExportQuery,
    ) -> Call<ExperimentExport> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/experiments/{id}/export")
                .path("id", id)
                .query_of(query),
        )
    }

    /// Keeps a run of `experiment search` or of another cluster, under a new id.
    ///
    /// `POST /api/v1/cluster/experiment-imports`
    #[inline]
    pub fn experiment_import(
        &self,
        body: &ExperimentImportBody,
    ) -> Call<ExperimentSummary> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/experiment-imports")
                .json_of(body),
        )
    }

    /// Shows the report of a run: its verdict, and what each fault did.
    ///
    /// `GET /api/v1/cluster/experiments/{id}`
    #[inline]
    pub fn experiment_inspect(&self, id: impl Display) -> Call<ExperimentReport> {
        Call::json(self, Request::get("/api/v1/cluster/experiments/{id}").path("id", id))
    }

    /// Lists the runs of experiments, the newest first.
    ///
    /// Each node keeps the last 50 that it has run or imported.
    ///
    /// `GET /api/v1/cluster/experiments`
    #[inline]
    pub fn experiment_list(&self) -> Call<Gathered<Vec<ExperimentSummary>>> {
        Call::json(self, Request::get("/api/v1/cluster/experiments"))
    }

    /// Checks an experiment, and shows its faults, its blast radius and the node that can run it.
    ///
    /// Nothing runs.
    ///
    /// `POST /api/v1/cluster/experiment-plans`
    #[inline]
    pub fn experiment_plan(&self, body: &ExperimentPlanBody) -> Call<ExperimentPlan> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/experiment-plans").json_of(body),
        )
    }

    /// Returns a run with all that its nodes saw, as `experiment.import` takes it.
    ///
    /// `GET /api/v1/cluster/experiments/{id}/replay`
    #[inline]
    pub fn experiment_replay(&self, id: impl Display) -> Call<ExperimentReplay> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/experiments/{id}/replay").path("id", id),
        )
    }

    /// Runs a chaos experiment on the real nodes, and returns its report.
    ///
    /// The nodes need `--allow-faults`. Setup, load and cleanup change real data, as the caller;
    /// the dry run shows them with the targets and the blast radius. No fault begins unless all
    /// checks hold. The run ends early if an `always` check fails, if something breaks outside of
    /// its targets, or on `experiment.stop`. If this node is lost, all faults end within ten
    /// seconds.
    ///
    /// `POST /api/v1/cluster/experiments`
    #[inline]
    pub fn experiment_run(&self, body: &ExperimentRunBody) -> Call<Value> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/experiments").json_of(body),
        )
    }

    /// Shows the running experiment with its active faults, as each node knows it.
    ///
    /// `GET /api/v1/cluster/running-experiment`
    #[inline]
    pub fn experiment_status(&self) -> Call<Gathered<Vec<RunningExperiment>>> {
        Call::json(self, Request::get("/api/v1/cluster/running-experiment"))
    }

    /// Stops the running experiment, and ends all its faults.
    ///
    /// Any node takes the request, also one that the experiment has cut off.
    ///
    /// `DELETE /api/v1/cluster/running-experiment`
    #[inline]
    pub fn experiment_stop(&self) -> Call<FanOutOfArrayOfRunningExperiment> {
        Call::json(
            self,
            Request::new(Method::DELETE, "/api/v1/cluster/running-experiment"),
        )
    }
}

/// The query of [`Client::experiment_compare`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ExperimentCompareQuery {
    /// The other run.
    pub baseline: String,
}

/// The query of [`Client::experiment_export`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ExperimentExportQuery {
    /// The format of the file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<ExperimentFormat>,
}

/// The body of [`Client::experiment_import`].
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct ExperimentImportBody {
    /// The changes that they saw.
    pub events: Vec<ReplayEvent>,
    /// The nodes.
    pub nodes: Vec<String>,
    /// Number of changes that did not fit.
    pub omitted: u64,
    /// The report.
    pub report: ExperimentReport,
    /// The length of a slice.
    pub slice_ms: u64,
    /// The calls of all loads, by the time at which they were sent.
    pub slices: Vec<CallCounts>,
}

/// The body of [`Client::experiment_plan`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ExperimentPlanBody {}
/// The body of [`Client::experiment_run`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct ExperimentRunBody {}
/// Calls by their outcome.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CallCounts {
    /// The operation succeeded.
    pub acknowledged: u64,
    /// The operation did not run.
    pub failed: u64,
    /// The operation ran and said no (4xx).
    pub rejected: u64,
    /// The operation may have taken effect.
    pub unknown: u64,
}

/// The times at which a check must hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CheckHolds {
    /// In every answer.
    Always,
    /// Before the faults, and again after them.
    Finally,
    /// At least once: the experiment has reached the state that it is about.
    Sometimes,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    CheckHolds { Always = "always", Finally = "finally", Sometimes = "sometimes", }
}

/// A check over a whole run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CheckReport {
    /// The reason, unless it held.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Number of readings in which it failed.
    pub failed: u64,
    /// Number of readings in which it held.
    pub held: u64,
    /// The times at which it must hold.
    pub holds: CheckHolds,
    /// The name.
    pub name: String,
    /// The outcome.
    pub state: CheckState,
    /// Number of readings without an answer.
    pub unknown: u64,
}

/// The state of a check.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CheckState {
    /// The condition is true.
    Held,
    /// There is no answer.
    Unknown,
    /// The condition is false.
    Failed,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    CheckState { Held = "held", Unknown = "unknown", Failed = "failed", }
}

/// One number of two runs.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ComparedMeasure {
    /// The number in the other run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<f64>,
    /// The field of its report.
    pub measure: String,
    /// The fault, the load or the check.
    pub subject: String,
    /// The number in this run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<f64>,
}

/// A chaos experiment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Experiment {
    /// The conditions that must hold, besides the built-in ones.
    #[serde(default, skip_serializing_if = "is_default")]
    pub checks: Vec<ExperimentCheck>,
    /// Calls after a real run whose whole setup has succeeded.
    #[serde(default, skip_serializing_if = "is_default")]
    pub cleanup: Vec<ExperimentStep>,
    /// The time with load and faults.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration: Option<String>,
    /// Faults at fixed times.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Vec<ExperimentFault>,
    /// Findings that do not count: codes, ids or names of detectors. Also `panics` and `clocks`.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ignore: Vec<String>,
    /// The blast radius, and the time to recover.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<ExperimentLimits>,
    /// Calls at a rate.
    #[serde(default, skip_serializing_if = "is_default")]
    pub load: Vec<ExperimentLoad>,
    /// The name, for reports, findings and alerts.
    pub name: String,
    /// Number of simulated nodes, which are called a, b, c and so on. A real run takes those of its
    /// cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u64>,
    /// Further faults, which the seed chooses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub random: Option<RandomFaults>,
    /// The seed of a real run, and the first one of a search.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
    /// Calls that prepare the program, in this order.
    #[serde(default, skip_serializing_if = "is_default")]
    pub setup: Vec<ExperimentStep>,
}

/// A condition on the answer of an operation that reads. Each node asks once a second.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentCheck {
    /// Its parameters by name.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The smallest number, or length of a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_least: Option<f64>,
    /// The largest number, or length of a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_most: Option<f64>,
    /// The operation.
    pub call: String,
    /// The name of a load. The number must grow by one with each of its acknowledged calls, and may
    /// grow with those whose outcome is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counts: Option<String>,
    /// The value must be this one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub equals: Option<Value>,
    /// The times at which it must hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holds: Option<CheckHolds>,
    /// The name, for reports.
    pub name: String,
    /// The value in the answer, as a JSON pointer such as `/items/0/count`; by default the whole
    /// answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pointer: Option<String>,
    /// For `finally`: the time after `duration` within which it must hold; by default
    /// `limits.recovery`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub within: Option<String>,
}

/// A run beside another one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentComparison {
    /// The outcome of the other one.
    pub baseline_verdict: ExperimentVerdict,
    /// The numbers of both.
    pub rows: Vec<ComparedMeasure>,
    /// The outcome of the run.
    pub verdict: ExperimentVerdict,
}

/// A file. The command line writes its content.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentExport {
    /// Its media type.
    pub media_type: String,
    /// A name for the file.
    pub name: String,
    /// Its content.
    pub text: String,
}

/// A fault at a time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentFault {
    /// The type or the name of instrumented actors; `*` stands for any text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<String>,
    /// The beginning, from the start of the load.
    pub at: String,
    /// The ends of a link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub between: Option<Vec<String>>,
    /// Number of these actors; one by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// The delay; 100ms by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay: Option<String>,
    /// The duration; 10s by default.
    #[serde(rename = "for")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub for_: Option<String>,
    /// The kind.
    pub kind: ExperimentFaultKind,
    /// The node. For actors: only those on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// One side of a partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// The part that is lost; 10 by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percent: Option<u32>,
}

/// A kind of fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExperimentFaultKind {
    /// A `node` ends like after `kill -9`, and starts again.
    Kill,
    /// A `node` leaves in order, and starts again.
    Restart,
    /// A `node` stands still. Its connections stay open.
    Freeze,
    /// A `node` reaches no other one.
    Isolate,
    /// The store of a `node` cannot be written. In the simulator only.
    FullDisk,
    /// Some `nodes` reach only each other.
    Partition,
    /// Nothing passes `between` two nodes.
    Cut,
    /// Nothing passes from the first node of `between` to the second.
    CutOneWay,
    /// Everything `between` two nodes has a `delay`.
    SlowLink,
    /// Packets `between` two nodes have a varying `delay`; `percent` are lost, doubled or
    /// overtaken. In the simulator only.
    FlakyLink,
    /// Connections from the first node of `between` stand still, while gossip passes. In the
    /// simulator only.
    Stall,
    /// The connection `between` two nodes breaks once. In the simulator only.
    Reset,
    /// Some `actors` are killed once.
    KillActors,
    /// Some `actors` take no messages.
    PauseActors,
    /// Each message to some `actors` has a `delay`.
    DelayMessages,
    /// Some `actors` lose `percent` of their messages.
    DropMessages,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ExperimentFaultKind { Kill = "kill", Restart = "restart", Freeze = "freeze", Isolate
    = "isolate", FullDisk = "full_disk", Partition = "partition", Cut = "cut", CutOneWay
    = "cut_one_way", SlowLink = "slow_link", FlakyLink = "flaky_link", Stall = "stall",
    Reset = "reset", KillActors = "kill_actors", PauseActors = "pause_actors",
    DelayMessages = "delay_messages", DropMessages = "drop_messages", }
}

/// The format of an exported run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExperimentFormat {
    /// The replay, as one page that needs nothing but a browser.
    Html,
    /// The verdict, as the XML that CI servers read.
    Junit,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ExperimentFormat { Html = "html", Junit = "junit", }
}

/// The limits of an experiment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentLimits {
    /// Maximum part of the actors of a type or name with faults at a time. One actor is always
    /// allowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors_percent: Option<u64>,
    /// Isolates a real node that cannot be killed, restarted or frozen, instead of refusing the
    /// run.
    #[serde(default, skip_serializing_if = "is_default")]
    pub may_isolate_instead: bool,
    /// Allows faults that leave no connected majority of the voters.
    #[serde(default, skip_serializing_if = "is_default")]
    pub may_lose_majority: bool,
    /// Maximum number of nodes that are lost or cut off at a time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u64>,
    /// The time after `duration` within which the findings must be gone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovery: Option<String>,
}

/// Calls of an operation at a rate.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentLoad {
    /// Its parameters by name. In their texts, `$number` stands for the number of the call.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The operation.
    pub call: String,
    /// The name, for reports and for `counts`; by default that of the operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Number of calls per second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<u64>,
    /// The time after which the outcome of a call is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout: Option<String>,
    /// The nodes that get the calls; by default all that run.
    #[serde(default, skip_serializing_if = "is_default")]
    pub via: Vec<String>,
}

/// The effects that a run would have.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentPlan {
    /// The largest damage at any time.
    pub blast_radius: String,
    /// The calls that change real data.
    pub changes: Vec<String>,
    /// The time with load and faults.
    pub duration_ms: u64,
    /// The faults, in the order of time.
    pub faults: Vec<PlannedFault>,
    /// The name of the experiment.
    pub name: String,
    /// The node that has to get `experiment.run`, because no fault takes it.
    pub runner: String,
}

/// A run with all that its nodes saw.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentReplay {
    /// The changes, in the order of time.
    pub events: Vec<ReplayEvent>,
    /// The nodes.
    pub nodes: Vec<String>,
    /// Number of changes that did not fit.
    pub omitted: u64,
    /// The report.
    pub report: ExperimentReport,
    /// The length of a slice.
    pub slice_ms: u64,
    /// The calls of all loads, by the time at which they were sent.
    pub slices: Vec<CallCounts>,
}

/// The report of one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentReport {
    /// The checks.
    pub checks: Vec<CheckReport>,
    /// The time from the start of the load to the verdict.
    pub duration_ms: u64,
    /// The time of that failure, from the start of the load.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failed_at_ms: Option<u64>,
    /// The check that failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failed_check: Option<String>,
    /// The faults that began.
    pub faults: Vec<FaultReport>,
    /// The id of the run.
    pub id: String,
    /// The loads.
    pub load: Vec<LoadReport>,
    /// The name of the experiment.
    pub name: String,
    /// Remarks that do not change the verdict.
    pub notes: Vec<String>,
    /// The reason why it has not passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// The real node that ran it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub runner: Option<String>,
    /// The seed.
    pub seed: u64,
    /// The kind of its nodes.
    pub stage: ExperimentStage,
    /// The time of its start (RFC 3339).
    pub started_at: String,
    /// The outcome.
    pub verdict: ExperimentVerdict,
}

/// The kind of nodes that an experiment ran on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExperimentStage {
    /// The simulated nodes of a search.
    Simulated,
    /// The nodes of a cluster.
    Real,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ExperimentStage { Simulated = "simulated", Real = "real", }
}

/// One call of an operation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentStep {
    /// Its parameters by name.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The operation.
    pub call: String,
}

/// A run in a list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentSummary {
    /// The time from the start of the load to the verdict.
    pub duration_ms: u64,
    /// The id of the run.
    pub id: String,
    /// The name of the experiment.
    pub name: String,
    /// The reason why it has not passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// The real node that ran it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub runner: Option<String>,
    /// The kind of its nodes.
    pub stage: ExperimentStage,
    /// The time of its start (RFC 3339).
    pub started_at: String,
    /// The outcome.
    pub verdict: ExperimentVerdict,
}

/// The outcome of an experiment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExperimentVerdict {
    /// It has not ended yet.
    Running,
    /// All faults took effect, and all checks held.
    Passed,
    /// A check failed.
    Failed,
    /// It was stopped, or something broke outside of its targets.
    Aborted,
    /// It has shown nothing: there was no steady state, no target or no answer.
    Inconclusive,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ExperimentVerdict { Running = "running", Passed = "passed", Failed = "failed",
    Aborted = "aborted", Inconclusive = "inconclusive", }
}

/// The answers of many nodes, and the nodes that did not answer.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FanOutOfArrayOfNodeName {
    /// The answers, gathered. Without a gathering function, one answer for each node, by name.
    pub data: Vec<String>,
    /// The nodes that did not answer.
    pub failures: Vec<crate::NodeFailure>,
    /// Number of failed nodes that are not listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failures_omitted: Option<u64>,
    /// Number of nodes that were asked, and number of nodes that answered.
    pub nodes: crate::NodeCount,
}

/// The answers of many nodes, and the nodes that did not answer.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FanOutOfArrayOfRunningExperiment {
    /// The answers, gathered. Without a gathering function, one answer for each node, by name.
    pub data: Vec<RunningExperiment>,
    /// The nodes that did not answer.
    pub failures: Vec<crate::NodeFailure>,
    /// Number of failed nodes that are not listed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failures_omitted: Option<u64>,
    /// Number of nodes that were asked, and number of nodes that answered.
    pub nodes: crate::NodeCount,
}

/// A fault, and its consequences.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FaultReport {
    /// Number of actors that had it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<u64>,
    /// Its beginning, from the start of the load.
    pub at_ms: u64,
    /// The time until a node noticed trouble at its targets; absent if none did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detect_ms: Option<u64>,
    /// The kind and the target, as text.
    pub fault: String,
    /// Its duration.
    pub for_ms: u64,
    /// The kind.
    pub kind: ExperimentFaultKind,
    /// The calls during the fault.
    pub load: CallCounts,
    /// The nodes that it was aimed at.
    pub nodes: Vec<String>,
    /// The time from its end until members, findings, checks and load were as before; absent if
    /// they never were.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recover_ms: Option<u64>,
}

/// A load over a whole run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LoadReport {
    /// Its calls.
    pub counts: CallCounts,
    /// The other calls, by error.
    pub errors: BTreeMap<String, u64>,
    /// The name.
    pub name: String,
    /// Median time of the acknowledged calls.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p50_ms: Option<f64>,
    /// The time of 99 % of them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Number of calls that were not sent, because no node could take them or too many waited.
    pub skipped: u64,
}

/// A fault of a plan.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PlannedFault {
    /// Its beginning, from the start of the load.
    pub at_ms: u64,
    /// The kind and the target.
    pub fault: String,
    /// Its duration.
    pub for_ms: u64,
    /// Its nodes, or the actors that it would find before the setup.
    pub targets: String,
}

/// Faults that the seed chooses, within the limits.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RandomFaults {
    /// The type or the name of the actors, for the kinds that need them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<String>,
    /// Number of faults in a run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// Their kinds; by default `kill`, `freeze`, `isolate`, `cut`, `cut_one_way` and `slow_link`,
    /// or with `actors` the four kinds for actors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kinds: Option<Vec<ExperimentFaultKind>>,
    /// The longest duration of one fault.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub longest: Option<String>,
    /// Only these nodes and their links; by default all.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
}

/// A change in the view of one node. It holds until the next one with the same node, kind and
/// subject.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ReplayEvent {
    /// The nodes that it concerns.
    pub about: Vec<String>,
    /// The time, from the start of the load.
    pub at_ms: u64,
    /// True if the state is worse than before the faults.
    pub is_bad: bool,
    /// The kind of the subject.
    pub kind: ReplayEventKind,
    /// The node that saw it.
    pub node: String,
    /// Its new state.
    pub state: String,
    /// The other node, the finding or the check.
    pub subject: String,
    /// The summary of a finding, or the value of a check.
    pub text: String,
}

/// The subject of a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplayEventKind {
    /// The side of the node.
    Quorum,
    /// Another node.
    Member,
    /// A finding.
    Finding,
    /// A check.
    Check,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ReplayEventKind { Quorum = "quorum", Member = "member", Finding = "finding", Check =
    "check", }
}

/// A run, as one of its nodes knows it.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RunningExperiment {
    /// The active faults.
    pub faults: Vec<String>,
    /// The id of the run.
    pub id: String,
    /// The time after which they end without the runner.
    pub lease_ms: u64,
    /// The name of the experiment.
    pub name: String,
    /// The node.
    pub node: String,
    /// The node that runs it.
    pub runner: String,
}
