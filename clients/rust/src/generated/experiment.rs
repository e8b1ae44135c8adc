//! The operations `experiment.*` and their types.

use super::*;

impl Client {
    /// Compares two runs of experiments.
    ///
    /// The comparison covers the time to detect each fault, the time to recover from it, and the
    /// results of the load.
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

    /// Deletes a run of an experiment, and stops it if it is running.
    ///
    /// Deleting needs neither the node that ran the experiment nor a majority of the voters. A node
    /// that does not answer keeps its report. The answer names the nodes that had the run.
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

    /// Imports a run from `experiment search` or from another cluster.
    ///
    /// The run gets a new id. The body is a replay: the file `NAME.replay.json` of a search, or the
    /// answer of `experiment.replay`.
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

    /// Shows the verdict of a run, and what each fault did.
    ///
    /// `GET /api/v1/cluster/experiments/{id}`
    #[inline]
    pub fn experiment_inspect(&self, id: impl Display) -> Call<ExperimentReport> {
        Call::json(self, Request::get("/api/v1/cluster/experiments/{id}").path("id", id))
    }

    /// Lists the runs of experiments, the newest first.
    ///
    /// Each node keeps the last 50 runs that it has directed or imported.
    ///
    /// `GET /api/v1/cluster/experiments`
    #[inline]
    pub fn experiment_list(&self) -> Call<Gathered<Vec<ExperimentSummary>>> {
        Call::json(self, Request::get("/api/v1/cluster/experiments"))
    }

    /// Checks an experiment and shows its plan, without running it.
    ///
    /// The plan has the faults, the blast radius, and the node that can run the experiment.
    ///
    /// `POST /api/v1/cluster/experiment-plans`
    #[inline]
    pub fn experiment_plan(&self, body: &ExperimentPlanBody) -> Call<ExperimentPlan> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/experiment-plans").json_of(body),
        )
    }

    /// Exports a run with all its events, for `experiment.import`.
    ///
    /// `GET /api/v1/cluster/experiments/{id}/replay`
    #[inline]
    pub fn experiment_replay(&self, id: impl Display) -> Call<ExperimentReplay> {
        Call::json(
            self,
            Request::get("/api/v1/cluster/experiments/{id}/replay").path("id", id),
        )
    }

    /// Runs a chaos experiment with real faults, and returns its report.
    ///
    /// An experiment can cut a link or make it slow, and can disturb nodes and actors. Faults must
    /// be allowed, with `--allow-faults` or `ARSENAL_ALLOW_FAULTS`. Setup, load and cleanup change
    /// real data, as the caller; the dry run shows them with the targets and the blast radius. No
    /// fault is injected unless all checks hold. The run ends early if an `always` check fails, if
    /// something breaks outside of its targets, or on `experiment.stop`. If this node is lost, all
    /// faults end within ten seconds.
    ///
    /// `POST /api/v1/cluster/experiments`
    #[inline]
    pub fn experiment_run(&self, body: &ExperimentRunBody) -> Call<Value> {
        Call::json(
            self,
            Request::new(Method::POST, "/api/v1/cluster/experiments").json_of(body),
        )
    }

    /// Shows the running experiment and its active faults on each node.
    ///
    /// `GET /api/v1/cluster/running-experiment`
    #[inline]
    pub fn experiment_status(&self) -> Call<Gathered<Vec<RunningExperiment>>> {
        Call::json(self, Request::get("/api/v1/cluster/running-experiment"))
    }

    /// Stops the running experiment, and ends all its faults.
    ///
    /// Any node accepts the request, even a node that the experiment has cut off.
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
    /// The id of the run to compare with.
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
    /// The changes that the nodes saw.
    pub events: Vec<ReplayEvent>,
    /// The nodes of the run.
    pub nodes: Vec<String>,
    /// Number of changes that were left out.
    pub omitted: u64,
    /// The report of the run.
    pub report: ExperimentReport,
    /// The length of each of the `slices`, in ms.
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
/// The number of calls with each outcome.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CallCounts {
    /// The operation succeeded.
    pub acknowledged: u64,
    /// The operation did not run.
    pub failed: u64,
    /// The operation refused the request (4xx).
    pub rejected: u64,
    /// The operation may have taken effect.
    pub unknown: u64,
}

/// The times at which a check must hold.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CheckHolds {
    /// The check must hold in every answer.
    Always,
    /// The check must hold before the faults, and again after them.
    Finally,
    /// The check must hold at least once, to show that the experiment has reached the state that it
    /// is meant to test.
    Sometimes,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    CheckHolds { Always = "always", Finally = "finally", Sometimes = "sometimes", }
}

/// The results of a check over a whole run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct CheckReport {
    /// The reason why the check did not hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
    /// Number of readings in which the check failed. A `finally` check may fail until the recovery,
    /// and a `sometimes` check at any time, without failing the run.
    pub failed: u64,
    /// Number of readings in which the check held.
    pub held: u64,
    /// The times at which the check must hold.
    pub holds: CheckHolds,
    /// The name of the check.
    pub name: String,
    /// The outcome of the check.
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
    /// The number in the baseline.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<f64>,
    /// The name of the number in the report of the subject.
    pub measure: String,
    /// The fault, the load or the check.
    pub subject: String,
    /// The number in this run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<f64>,
}

/// A chaos experiment: load, faults, and the checks that must hold under them.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Experiment {
    /// The conditions that must hold, besides the built-in checks.
    #[serde(default, skip_serializing_if = "is_default")]
    pub checks: Vec<ExperimentCheck>,
    /// Calls that undo the setup. They run only if the whole setup has succeeded, and a run passes
    /// only if they succeed.
    #[serde(default, skip_serializing_if = "is_default")]
    pub cleanup: Vec<ExperimentStep>,
    /// The time during which the load runs and faults are injected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub duration: Option<String>,
    /// Faults at fixed times.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Vec<ExperimentFault>,
    /// Findings that do not fail the experiment: their codes, their ids, or the names of detectors.
    /// `panics` and `clocks` switch off the built-in checks with these names.
    #[serde(default, skip_serializing_if = "is_default")]
    pub ignore: Vec<String>,
    /// The limits on the damage that the faults may do, and the time that the recovery may take.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<ExperimentLimits>,
    /// Operations that are called at a steady rate during the experiment.
    #[serde(default, skip_serializing_if = "is_default")]
    pub load: Vec<ExperimentLoad>,
    /// The name of the experiment in reports, findings and alerts.
    pub name: String,
    /// Number of simulated nodes, which are called a, b, c and so on. A real run uses the nodes of
    /// its cluster.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<u64>,
    /// Further faults, which the seed chooses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub random: Option<RandomFaults>,
    /// The seed of a real run, and the first seed of a search.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seed: Option<u64>,
    /// Calls that prepare the program, in this order.
    #[serde(default, skip_serializing_if = "is_default")]
    pub setup: Vec<ExperimentStep>,
}

/// A condition on the answer of a GET operation. Each node calls the operation once a second.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentCheck {
    /// The arguments of the operation, by name.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The smallest allowed number, or length of a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_least: Option<f64>,
    /// The largest allowed number, or length of a list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at_most: Option<f64>,
    /// The name of the operation.
    pub call: String,
    /// The name of a load. The value must grow by one with each acknowledged call of that load, and
    /// may grow with each call whose outcome is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counts: Option<String>,
    /// The exact value that is expected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub equals: Option<Value>,
    /// The times at which the check must hold.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holds: Option<CheckHolds>,
    /// The name of the check in reports.
    pub name: String,
    /// The value in the answer, as a JSON pointer such as `/items/0/count`; by default the whole
    /// answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pointer: Option<String>,
    /// For `finally`: the time after `duration` within which the check must hold; by default
    /// `limits.recovery`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub within: Option<String>,
}

/// The comparison of a run with a baseline.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentComparison {
    /// The outcome of the baseline.
    pub baseline_verdict: ExperimentVerdict,
    /// The numbers of both runs.
    pub rows: Vec<ComparedMeasure>,
    /// The outcome of the run.
    pub verdict: ExperimentVerdict,
}

/// An exported run. The command line prints the content of the file.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentExport {
    /// The media type of the file.
    pub media_type: String,
    /// A name for the file.
    pub name: String,
    /// The content of the file.
    pub text: String,
}

/// A fault with its target and its time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentFault {
    /// The type or the name of instrumented actors; `*` stands for any text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<String>,
    /// The time at which the fault is injected, from the start of the load.
    pub at: String,
    /// The two nodes at the ends of a link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub between: Option<Vec<String>>,
    /// Number of matching actors that get the fault; one by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// The delay of each packet or message; 100ms by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub delay: Option<String>,
    /// The duration of the fault; 10s by default.
    #[serde(rename = "for")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub for_: Option<String>,
    /// The kind of the fault.
    pub kind: ExperimentFaultKind,
    /// The node that gets the fault. For a fault of actors: only the actors on this node are
    /// chosen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// The nodes on one side of a partition.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
    /// The percentage of the packets or messages that is lost; 10 by default.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub percent: Option<u32>,
}

/// A kind of fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExperimentFaultKind {
    /// A `node` is killed as by `kill -9`, and starts again when the fault ends.
    Kill,
    /// A `node` leaves the cluster gracefully, and starts again when the fault ends.
    Restart,
    /// A `node` is frozen. Its connections stay open.
    Freeze,
    /// A `node` reaches no other node.
    Isolate,
    /// The store of a `node` cannot be written. In the simulator only.
    FullDisk,
    /// Some `nodes` reach only each other.
    Partition,
    /// Nothing passes `between` two nodes.
    Cut,
    /// Nothing passes from the first node of `between` to the second.
    CutOneWay,
    /// All traffic `between` two nodes is slowed by a `delay`.
    SlowLink,
    /// Packets `between` two nodes have a varying `delay`; `percent` of them are lost, duplicated
    /// or reordered. In the simulator only.
    FlakyLink,
    /// Connections from the first node of `between` stall, while gossip passes. In the simulator
    /// only.
    Stall,
    /// The connection `between` two nodes breaks once. In the simulator only.
    Reset,
    /// Some `actors` are killed once.
    KillActors,
    /// Some `actors` are paused, and handle no messages.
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
    /// Maximum percentage of the actors of a type or name that have a fault at a time. One actor is
    /// always allowed.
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

/// An operation that is called at a steady rate.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ExperimentLoad {
    /// The arguments of the operation, by name. In their strings, `$number` stands for the number
    /// of the call.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the operation.
    pub call: String,
    /// The name of the load in reports and for `counts`; by default the name of the operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Number of calls per second.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate: Option<u64>,
    /// The time after which the outcome of a call is unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timeout: Option<String>,
    /// The nodes that get the calls; by default all running nodes.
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
    /// The time during which the load runs and faults are injected.
    pub duration_ms: u64,
    /// The faults, in the order of time.
    pub faults: Vec<PlannedFault>,
    /// The name of the experiment.
    pub name: String,
    /// The node to send `experiment.run` to, because no fault affects that node.
    pub runner: String,
}

/// A run with everything that its nodes observed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentReplay {
    /// The changes that the nodes saw, in the order of time.
    pub events: Vec<ReplayEvent>,
    /// The nodes of the run.
    pub nodes: Vec<String>,
    /// Number of changes that were left out, because the replay had reached its maximum size.
    pub omitted: u64,
    /// The report of the run.
    pub report: ExperimentReport,
    /// The length of each of the `slices`.
    pub slice_ms: u64,
    /// The calls of all loads, by the time at which they were sent.
    pub slices: Vec<CallCounts>,
}

/// The report of one run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentReport {
    /// The results of the checks.
    pub checks: Vec<CheckReport>,
    /// The time from the start of the load to the verdict.
    pub duration_ms: u64,
    /// The time of that failure, from the start of the load.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failed_at_ms: Option<u64>,
    /// The name of the check that failed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failed_check: Option<String>,
    /// The faults that were injected.
    pub faults: Vec<FaultReport>,
    /// The id of the run.
    pub id: String,
    /// The results of the loads.
    pub load: Vec<LoadReport>,
    /// The name of the experiment.
    pub name: String,
    /// Remarks that do not change the verdict.
    pub notes: Vec<String>,
    /// The reason why the run has not passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// The real node that directed the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub runner: Option<String>,
    /// The seed of the run.
    pub seed: u64,
    /// The kind of nodes on which the experiment ran.
    pub stage: ExperimentStage,
    /// The time at which the run started (RFC 3339).
    pub started_at: String,
    /// The outcome of the run.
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
    /// The arguments of the operation, by name.
    #[serde(default, skip_serializing_if = "is_default")]
    pub arguments: BTreeMap<String, Value>,
    /// The name of the operation.
    pub call: String,
}

/// The summary of a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExperimentSummary {
    /// The time from the start of the load to the verdict.
    pub duration_ms: u64,
    /// The id of the run.
    pub id: String,
    /// The name of the experiment.
    pub name: String,
    /// The reason why the run has not passed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub problem: Option<String>,
    /// The real node that directed the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub runner: Option<String>,
    /// The kind of nodes on which the experiment ran.
    pub stage: ExperimentStage,
    /// The time at which the run started (RFC 3339).
    pub started_at: String,
    /// The outcome of the run.
    pub verdict: ExperimentVerdict,
}

/// The outcome of an experiment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExperimentVerdict {
    /// The run has not ended yet.
    Running,
    /// All faults took effect, all checks held, and the cleanup succeeded.
    Passed,
    /// A check failed.
    Failed,
    /// The run was stopped, or there was a problem that no fault explains.
    Aborted,
    /// The run proves nothing: the setup or the cleanup failed, there was no steady state or no
    /// fault, a fault had no target, or a check had no answer.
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
    /// The combined answers of the nodes. If the operation does not combine them, a list with one
    /// answer for each node, sorted by node name.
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
    /// The combined answers of the nodes. If the operation does not combine them, a list with one
    /// answer for each node, sorted by node name.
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
    /// Number of actors that had the fault.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<u64>,
    /// The time at which the fault was injected, from the start of the load.
    pub at_ms: u64,
    /// The time until a node noticed a problem at the targets of the fault; absent if no node did.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detect_ms: Option<u64>,
    /// The kind and the target of the fault, as text.
    pub fault: String,
    /// The duration of the fault.
    pub for_ms: u64,
    /// The kind of the fault.
    pub kind: ExperimentFaultKind,
    /// The calls during the fault.
    pub load: CallCounts,
    /// The nodes that the fault was aimed at.
    pub nodes: Vec<String>,
    /// The time from the end of the fault until members, findings, checks and load were as before;
    /// absent if they never were.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recover_ms: Option<u64>,
}

/// The results of a load over a whole run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct LoadReport {
    /// The outcomes of the calls.
    pub counts: CallCounts,
    /// Number of the calls that were not acknowledged, by their error.
    pub errors: BTreeMap<String, u64>,
    /// The name of the load.
    pub name: String,
    /// Median latency of the acknowledged calls.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p50_ms: Option<f64>,
    /// The 99th percentile of the latencies of the acknowledged calls.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub p99_ms: Option<f64>,
    /// Number of calls that were not sent, because no node could take them or too many calls were
    /// waiting.
    pub skipped: u64,
}

/// A fault of a plan.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct PlannedFault {
    /// The time at which the fault is injected, from the start of the load.
    pub at_ms: u64,
    /// The kind and the target of the fault.
    pub fault: String,
    /// The duration of the fault.
    pub for_ms: u64,
    /// The nodes of the fault, or the number of its actors that exist before the setup.
    pub targets: String,
}

/// Faults that the seed chooses, within the limits.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RandomFaults {
    /// The type or the name of the actors, for the kinds that need them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub actors: Option<String>,
    /// Number of random faults in a run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// The kinds to choose from; by default `kill`, `freeze`, `isolate`, `cut`, `cut_one_way` and
    /// `slow_link`, or with `actors` the four kinds for actors.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kinds: Option<Vec<ExperimentFaultKind>>,
    /// The longest duration of one fault.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub longest: Option<String>,
    /// The nodes that may get faults, with their links; by default all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<String>>,
}

/// A change in the view of one node. The new state holds until the next event with the same
/// node, kind and subject.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ReplayEvent {
    /// The nodes that the change concerns.
    pub about: Vec<String>,
    /// The time, from the start of the load.
    pub at_ms: u64,
    /// True if the state is worse than before the faults.
    pub is_bad: bool,
    /// The kind of the subject.
    pub kind: ReplayEventKind,
    /// The node that saw the change.
    pub node: String,
    /// The new state of the subject.
    pub state: String,
    /// The other node, the finding or the check.
    pub subject: String,
    /// The summary of a finding, or the value of a check.
    pub text: String,
}

/// The subject of a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ReplayEventKind {
    /// The side of the cluster that the node is on.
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
    /// The time after which the faults end by themselves if the runner is lost.
    pub lease_ms: u64,
    /// The name of the experiment.
    pub name: String,
    /// The node that reports the run.
    pub node: String,
    /// The node that directs the run.
    pub runner: String,
}
