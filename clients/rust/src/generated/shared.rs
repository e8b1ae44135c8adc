//! The types of several groups of operations.

use super::*;

/// A change that a node has seen.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Change {
    /// The status of a node changed.
    NodeStatus {
        /// The status that was reported before; absent in the first report.
        #[serde(skip_serializing_if = "Option::is_none")]
        before: Option<NodeStatus>,
        /// The generation of the node, which identifies one run of it.
        generation: u64,
        /// The node.
        node: String,
        /// The reason for the new status.
        reason: String,
        /// The new status.
        status: NodeStatus,
    },
    /// A node was removed from the member list: it was down for a long time and is not a voter.
    NodeForgotten {
        /// The node.
        node: String,
    },
    /// The quorum verdict of this node changed.
    Verdict {
        /// The previous verdict.
        before: Verdict,
        /// The voters that do not answer.
        missing: Vec<String>,
        /// The new verdict.
        verdict: Verdict,
    },
    /// The voter list changed.
    Voters {
        /// The version of the new list.
        version: u64,
        /// The voters.
        voters: Vec<String>,
    },
    /// Split brain: two sides of the cluster can decide independently. Changes are refused until an
    /// operator resolves it.
    SplitBrain {
        /// The evidence that was seen first.
        evidence: Evidence,
    },
    /// The split brain is resolved.
    SplitBrainResolved,
    /// Another process claimed the name of a live node and was refused.
    NameRefused {
        /// The generation that was refused.
        generation: u64,
        /// The generation that holds the name.
        holder: u64,
        /// The name.
        node: String,
    },
    /// Other nodes refuse this node because another process with its name is alive. This node
    /// decides nothing.
    NameHeld {
        /// The generation that holds the name.
        holder: u64,
    },
    /// This node was paused. It confirms its paths before it decides anything.
    Paused {
        /// Length of the pause in milliseconds.
        for_ms: u64,
    },
    /// The gossip of this node was restarted, after a failure or on request.
    GossipRestarted {
        /// Number of restarts since the node started.
        times: u32,
    },
    /// The refresh loop of this node was restarted, after a panic or on request.
    BeatRestarted {
        /// Number of restarts since the node started.
        times: u32,
    },
    /// A mutating request, reported by the node that received it.
    Changed {
        /// The caller.
        by: String,
        /// The operation.
        operation: String,
        /// `ok`, the error code, or `cancelled`.
        outcome: String,
        /// The requested path, still percent-encoded. A long path is truncated.
        path: String,
        /// Number of such requests since the last report. The other fields describe the first of them.
        times: u32,
    },
    /// A process failed.
    ProcessFailed {
        /// The error message.
        error: String,
        /// The process name, if it had one.
        #[serde(skip_serializing_if = "Option::is_none")]
        name: Option<String>,
        /// The process id.
        pid: String,
        /// Number of such failures since the last report. The other fields describe the first of them.
        times: u32,
        /// The type of its actor.
        #[serde(rename = "type")]
        type_: String,
    },
    /// A process was started to replace a failed one.
    ProcessRestarted {
        /// The process id.
        pid: String,
        /// Number of processes of this kind that have replaced failed ones, including this one.
        restarts: u32,
        /// Number of such restarts since the last report. The other fields describe the first of them.
        times: u32,
        /// The type of its actor.
        #[serde(rename = "type")]
        type_: String,
    },
    /// A sandbox was created.
    SandboxCreated {
        /// The sandbox id.
        id: String,
        /// The sandbox name.
        name: String,
        /// Number of sandboxes created since the last report. The other fields describe the first of
        /// them.
        times: u32,
    },
    /// A sandbox was deleted.
    SandboxDeleted {
        /// The sandbox id.
        id: String,
        /// The sandbox name.
        name: String,
        /// Number of sandboxes deleted since the last report. The other fields describe the first of
        /// them.
        times: u32,
    },
    /// An operator cut the link to another node. Both ends report it.
    LinkCut {
        /// The operator who requested the cut.
        by: String,
        /// The other node.
        node: String,
        /// The time at which the link heals by itself (RFC 3339).
        until: String,
    },
    /// The link to another node is no longer cut. Both ends report it.
    LinkHealed {
        /// The other node.
        node: String,
    },
    /// Events before the next one are no longer available. Sent only to clients that follow the
    /// events.
    EventsMissed {
        /// The reason.
        why: Missed,
    },
    /// A kind that this version of the client does not know.
    #[serde(untagged)]
    Other(Value),
}

/// One event in the Trace Event Format.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ChromeEvent {
    /// Further details.
    #[serde(default, skip_serializing_if = "is_default")]
    pub args: BTreeMap<String, Value>,
    /// Binding point of an arrow's end: `e` for the enclosing slice.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bp: Option<String>,
    /// Category of the event.
    pub cat: String,
    /// Duration in µs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub dur: Option<u64>,
    /// Id of the message that an arrow stands for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id: Option<String>,
    /// Name of the event.
    pub name: String,
    /// Type of the event: `X` is a handler, `s` and `f` are the ends of a message's arrow, `i` is a
    /// moment, `M` is a name.
    pub ph: String,
    /// Number of the node.
    pub pid: u64,
    /// Scope of a moment: `t` for its thread.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub s: Option<String>,
    /// Local part of the process id, plus one; 0 stands for everything outside of processes.
    pub tid: u64,
    /// Time in µs. If the clock of a node is behind, its times are moved forward, so that no arrow
    /// points back in time.
    pub ts: u64,
}

/// An event in the cluster, as one node saw it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ClusterEvent {
    /// The time at which the node saw it (RFC 3339).
    pub at: String,
    /// The change.
    pub change: Change,
    /// The number of the event, counted from the start of the node.
    pub number: u64,
    /// The node that saw it.
    pub seen_by: String,
}

/// The result of a dry run. The operation did not run on any node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DryRun {
    /// The nodes on which the operation would run.
    pub nodes: Vec<DryRunNode>,
    /// The operation.
    pub operation: String,
    /// The reason why the operation may run on this side of a network partition.
    pub partition: DryRunPartition,
    /// The changes that the operation would make, if it describes them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub preview: Option<Value>,
}

/// One node on which an operation would run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct DryRunNode {
    /// The node.
    pub node: String,
    /// True if the node is reachable now. An unreachable node would be listed as a failure.
    pub reachable: bool,
}

/// The sides of a network partition: the one that an operation needs, and the one that the node
/// which received the request is on.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DryRunPartition {
    /// The side that the operation needs.
    pub needs: Partition,
    /// The side that the node is on.
    pub verdict: Verdict,
}

/// The evidence of a split brain.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Evidence {
    /// Two live nodes use different voter lists, and neither list replaced the other.
    VoterLists {
        /// The other node.
        node: String,
        /// The voters of this node.
        ours: Vec<String>,
        /// Its voters.
        theirs: Vec<String>,
    },
    /// Two live processes have the same name. Each of them has a path to a part of the cluster, or
    /// decides alone.
    DuplicateName {
        /// The generations that are alive and not refused by all other nodes.
        generations: Vec<u64>,
        /// The name.
        node: String,
    },
    /// Another node has seen a split brain.
    SeenBy {
        /// That node.
        node: String,
    },
    /// A kind that this version of the client does not know.
    #[serde(untagged)]
    Other(Value),
}

/// A problem.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Finding {
    /// Recommended action.
    pub advice: String,
    /// Kind of the problem.
    pub code: FindingCode,
    /// The detector of the program that found it, if `code` is `custom`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Evidence of the problem, as text.
    pub evidence: String,
    /// The experiment that has probably caused it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub experiment: Option<String>,
    /// Identifier, which stays the same while the problem lasts.
    pub id: String,
    /// Severity of the problem.
    pub level: FindingLevel,
    /// Consequence of the problem, in one sentence.
    pub meaning: String,
    /// Name of the number that is worth a chart.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub measure: Option<String>,
    /// Operations that show more or help, the best first.
    pub next: Vec<NextOperation>,
    /// Affected nodes.
    pub nodes: Vec<String>,
    /// Evidence of the problem, in numbers.
    pub numbers: BTreeMap<String, f64>,
    /// Affected processes, at most ten.
    #[serde(default, skip_serializing_if = "is_default")]
    pub processes: Vec<String>,
    /// Start of the problem, as far as known (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The line at which the first of the handlers, or one run of the operation, waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stack: Option<WaitStack>,
    /// Short description of the problem.
    pub summary: String,
    /// Rust type of the affected actors, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// A kind of problem. Findings of the same level are in this order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FindingCode {
    /// Two sides claim to decide.
    SplitBrain,
    /// Most voters are missing on this side.
    Minority,
    /// The voters reach each other, but have no leader.
    NoLeader,
    /// The voters have a leader, but it cannot commit.
    LeaderStalled,
    /// The copies of what the voters decided are not equal.
    CopiesDiffer,
    /// The nodes form groups that do not reach each other.
    Partition,
    /// A node does not answer, and no other node reaches it.
    NodeDown,
    /// A node is alive, but cannot be reached from here.
    NodeCutOff,
    /// Two nodes do not reach each other, though others reach both.
    LinkCut,
    /// A node has just stopped answering.
    NodeSilent,
    /// The clock of a node is wrong.
    ClockSkew,
    /// Gossip of a node does not arrive.
    GossipFailing,
    /// Nodes lose their leases, because the round trips to voters are too long.
    VotersTooFar,
    /// A node cannot write to its data directory.
    StoreFailing,
    /// A node does not get the decisions of the voters.
    VoterBehind,
    /// A record of the voters cannot be read.
    RecordUnreadable,
    /// A repair or a recovery has held records back, which wait for an operator.
    RecordsHeld,
    /// A component of a node failed too often and stays down.
    ToolFailed,
    /// A node runs out of memory.
    MemoryShort,
    /// A node reaches the limit of its open files.
    FilesShort,
    /// The disk of a node is nearly full.
    DiskShort,
    /// Actors wait for each other.
    Deadlock,
    /// Two processes have a name that only one may have.
    NamesInConflict,
    /// A child of the cluster does not run.
    ChildMissing,
    /// A handler does not end.
    StuckHandler,
    /// More messages arrive than are handled.
    MailboxGrowth,
    /// Processes of several types fail below one supervisor.
    FailingTree,
    /// Processes fail repeatedly.
    CrashLoop,
    /// An operation fails.
    OperationFailing,
    /// An operation takes almost too long.
    OperationSlow,
    /// A child of the cluster was restarted almost too often.
    RestartsShort,
    /// Processes do not do their work for another reason.
    ProcessUnwell,
    /// Processes of a sandbox ended with their node.
    SandboxLost,
    /// Processes of a sandbox do not run, and do not start by themselves.
    SandboxStopped,
    /// Processes of a sandbox go on without it.
    SandboxOrphaned,
    /// A child of the cluster runs on the wrong node.
    ChildMisplaced,
    /// A node differs from the others.
    NodeDiffers,
    /// A measurement suddenly differs from its past.
    Anomaly,
    /// A voter has left the cluster, and is still one.
    VoterMissing,
    /// The nodes run different versions.
    VersionSkew,
    /// Processes have failed.
    Failures,
    /// The program has found a problem by itself.
    Custom,
    /// A remedy has not helped, and tries no more.
    RemedyExhausted,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    FindingCode { SplitBrain = "split_brain", Minority = "minority", NoLeader =
    "no_leader", LeaderStalled = "leader_stalled", CopiesDiffer = "copies_differ",
    Partition = "partition", NodeDown = "node_down", NodeCutOff = "node_cut_off", LinkCut
    = "link_cut", NodeSilent = "node_silent", ClockSkew = "clock_skew", GossipFailing =
    "gossip_failing", VotersTooFar = "voters_too_far", StoreFailing = "store_failing",
    VoterBehind = "voter_behind", RecordUnreadable = "record_unreadable", RecordsHeld =
    "records_held", ToolFailed = "tool_failed", MemoryShort = "memory_short", FilesShort
    = "files_short", DiskShort = "disk_short", Deadlock = "deadlock", NamesInConflict =
    "names_in_conflict", ChildMissing = "child_missing", StuckHandler = "stuck_handler",
    MailboxGrowth = "mailbox_growth", FailingTree = "failing_tree", CrashLoop =
    "crash_loop", OperationFailing = "operation_failing", OperationSlow =
    "operation_slow", RestartsShort = "restarts_short", ProcessUnwell = "process_unwell",
    SandboxLost = "sandbox_lost", SandboxStopped = "sandbox_stopped", SandboxOrphaned =
    "sandbox_orphaned", ChildMisplaced = "child_misplaced", NodeDiffers = "node_differs",
    Anomaly = "anomaly", VoterMissing = "voter_missing", VersionSkew = "version_skew",
    Failures = "failures", Custom = "custom", RemedyExhausted = "remedy_exhausted", }
}

/// The severity of a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FindingLevel {
    /// Something does not work.
    Critical,
    /// An operator should look at the problem.
    Warning,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    FindingLevel { Critical = "critical", Warning = "warning", }
}

/// Durations of handlers in microseconds. The percentiles are at most 50 % too high.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct HandlerTimes {
    /// The longest measured duration.
    pub max_us: f64,
    /// Number of measured handlers: all, or one of 64 and the first in each tenth of a second.
    pub measured: u64,
    /// The 50th percentile.
    pub p50_us: f64,
    /// The 90th percentile.
    pub p90_us: f64,
    /// The 99th percentile.
    pub p99_us: f64,
}

/// A running handler.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Handling {
    /// Running time, in ms.
    pub for_ms: u64,
    /// The message that it handles, if its name is known; or the running callback, such as
    /// `pre_start`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// True if the handler is waiting for something. If not, it keeps a thread busy and cannot be
    /// killed.
    pub waits: bool,
}

/// The health of a process.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Health {
    /// The reasons, as text for people; empty if the process is healthy.
    pub reasons: Vec<String>,
    /// The worst status among the reasons.
    pub status: HealthStatus,
}

/// The health status of a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HealthStatus {
    /// No problem is known.
    Ok,
    /// Needs attention.
    Warning,
    /// Does not do its work.
    Critical,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    HealthStatus { Ok = "ok", Warning = "warning", Critical = "critical", }
}

/// Numbers of processes by health status.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct HealthTotals {
    /// Processes that do not do their work.
    pub critical: u64,
    /// Processes without known problems.
    pub ok: u64,
    /// Processes that are not instrumented.
    pub unknown: u64,
    /// Processes that need attention.
    pub warning: u64,
}

/// The health of a cluster or a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HealthVerdict {
    /// No problem is known.
    Healthy,
    /// An operator should look at something.
    Warning,
    /// It is not known, because it does not answer.
    Unknown,
    /// A part does not work.
    Degraded,
    /// The whole does not work.
    Critical,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    HealthVerdict { Healthy = "healthy", Warning = "warning", Unknown = "unknown",
    Degraded = "degraded", Critical = "critical", }
}

/// The reason why a client that follows the events missed some of them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Missed {
    /// The node was restarted since the last event. Its events since then follow, as far as they
    /// are still in its log.
    Restarted,
    /// The last event came from another node, whose numbers mean nothing here. New events follow.
    OtherNode,
    /// The log no longer holds all of them. The events that it still holds follow.
    Forgotten,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Missed { Restarted = "restarted", OtherNode = "other_node", Forgotten = "forgotten",
    }
}

/// The kind of cluster that answered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mode {
    /// Real nodes.
    Cluster,
    /// Simulated nodes.
    Simulated,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Mode { Cluster = "cluster", Simulated = "simulated", }
}

/// An operation that shows more or helps, ready to be sent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NextOperation {
    /// The body; absent if it needs none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub body: Option<BTreeMap<String, Value>>,
    /// Short description of the operation.
    pub label: String,
    /// The HTTP method.
    pub method: String,
    /// The name of the operation.
    pub operation: String,
    /// The path with its query.
    pub path: String,
}

/// A node. Unknown values are absent.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeInfo {
    /// The address at which the node serves other nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster_address: Option<String>,
    /// Age of these values in ms; zero for the node that answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts_age_ms: Option<u64>,
    /// The generation of the node, which identifies one run of it; zero if the node is expected but
    /// was never seen.
    pub generation: u64,
    /// The address at which the node serves HTTP.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub http_address: Option<String>,
    /// The name of the node.
    pub name: String,
    /// The process id in the operating system.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub os_process: Option<u32>,
    /// The numbers of processes on the node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub processes: Option<ProcessCounts>,
    /// The program that the node is part of, with its version.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<String>,
    /// The reason for the status, as text.
    pub reason: String,
    /// The node's part of the registry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub registry: Option<RegistryInfo>,
    /// The resources that the node uses.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub resources: Option<Resources>,
    /// The role of the node in quorum decisions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub role: Option<Role>,
    /// The sandbox that the node runs, if another node has started it for that alone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<String>,
    /// The time since which the status holds (RFC 3339).
    pub since: String,
    /// The start time of the node (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub started_at: Option<String>,
    /// The status of the node, as the node that answered sees it.
    pub status: NodeStatus,
    /// The Arsenal version of the node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<String>,
    /// The zone of the node, set with `--zone`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zone: Option<String>,
}

/// The last measurements of a node.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NodeMeasurements {
    /// Time of the measurement (RFC 3339); absent if there was none yet.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
    /// The rate at which the node measures itself.
    pub sampling: SamplingRate,
    /// The values by series. Unknown ones are absent.
    pub values: BTreeMap<String, f64>,
}

/// The part of one node in a profile.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeProfile {
    /// The build id of the node's program, if the program is stripped.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub build_id: Option<String>,
    /// The cluster of the node, in a profile of several clusters.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// The CPU time of the node's whole process; only for the kind `cpu`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_ms: Option<u64>,
    /// Number of samples whose stacks do not reach the start of their thread.
    pub incomplete: u64,
    /// Number of further samples that were lost: there was no room for them, or a wait had ended
    /// before it was probed.
    pub lost: u64,
    /// The name of the node.
    pub node: String,
    /// The sampling rate that was reached, in samples for each second of CPU time.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rate_hz: Option<u64>,
    /// Number of samples that the node has contributed.
    pub samples: u64,
}

/// The state of a session on one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeSession {
    /// Reason for the end; absent while the session runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended: Option<SessionEnd>,
    /// Time of the end (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ended_at: Option<String>,
    /// Number of events on this node.
    pub events: u64,
    /// Start time on this node (RFC 3339).
    pub started_at: String,
}

/// The state of a node, as another node sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NodeStatus {
    /// The node answers.
    Up,
    /// The node does not answer, but is not considered down yet.
    Suspect,
    /// The node is considered down.
    Down,
    /// Other nodes can reach the node, but this node cannot.
    Partitioned,
    /// The node left on purpose.
    Left,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    NodeStatus { Up = "up", Suspect = "suspect", Down = "down", Partitioned =
    "partitioned", Left = "left", }
}

/// The progress of a run.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct OperationRunProgress {
    /// Number of parts of the work that are done.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub done: Option<u64>,
    /// The current step, for people.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<String>,
    /// Number of all parts, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<u64>,
}

/// The state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OperationRunState {
    /// The function runs.
    Running,
    /// The function was asked to stop, and still runs.
    Cancelling,
    /// The function has returned its result.
    Succeeded,
    /// The function has returned an error, has panicked or has reached its time limit.
    Failed,
    /// The function has stopped early, because it was asked to.
    Cancelled,
    /// The server that had the run has ended or does not answer, so the outcome is unknown.
    Lost,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    OperationRunState { Running = "running", Cancelling = "cancelling", Succeeded =
    "succeeded", Failed = "failed", Cancelled = "cancelled", Lost = "lost", }
}

/// The direction of a sorted list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    /// The largest number first.
    Desc,
    /// The smallest number first.
    Asc,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Order { Desc = "desc", Asc = "asc", }
}

/// The quorum verdicts with which an operation may run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Partition {
    /// All verdicts.
    Any,
    /// Only verdicts with which this node is certain to be with the majority.
    Majority,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Partition { Any = "any", Majority = "majority", }
}

/// A process. Unknown values are absent, never zero.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Process {
    /// Number of processes that it supervises.
    pub children: u64,
    /// Number of its children that have failed; only instrumented children are counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub children_failed: Option<u32>,
    /// The counters of the process; absent if it is not instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counts: Option<ProcessCounters>,
    /// The health of the process, with reasons; absent if it is not instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// True if the messages and handlers of the process are counted. If not, only the data of
    /// ractor is known.
    pub instrumented: bool,
    /// The kind of the process.
    pub kind: ProcessKind,
    /// The name of the process in Arsenal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The node that the process runs on.
    pub node: String,
    /// The id of the process in the cluster.
    pub pid: String,
    /// True if operations that would change the process are refused.
    pub protected: bool,
    /// The name of the process in ractor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ractor_name: Option<String>,
    /// The number that the list is sorted by, with its value for this process; absent if the list
    /// is not sorted by a number.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rank: Option<Rank>,
    /// True if the process has a name in Arsenal's registry.
    pub registered: bool,
    /// The sandbox that the process belongs to; absent if it belongs to none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<ProcessSandbox>,
    /// The lifecycle status of the process.
    pub status: ProcessStatus,
    /// The supervisor of the process.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supervisor: Option<String>,
    /// The Rust type of the actor, without its modules; known if the process is instrumented.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The counters of an instrumented process.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessCounters {
    /// Time since the start, in ms.
    pub age_ms: u64,
    /// Time for which its handlers have kept a thread busy, in ms; estimated from the handlers that
    /// were measured.
    pub busy_ms: f64,
    /// Number of handled messages.
    pub handled: u64,
    /// Recent durations of its handlers, from the first poll to the end; absent before the first
    /// one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub handler_times: Option<HandlerTimes>,
    /// The handler or other callback that is running; absent if the process is idle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub handling: Option<Handling>,
    /// Number of waiting messages; known if the message type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mailbox_depth: Option<u64>,
    /// Minimum time for which one message has followed the other without a break, in ms; absent if
    /// the process is idle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_idle_ms: Option<u64>,
    /// Minimum time for which the oldest message has waited, in ms; absent if no message waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub oldest_message_age_ms: Option<u64>,
    /// Remaining time of the pause, in ms; absent if the process is not paused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paused_for_ms: Option<u64>,
    /// Messages per second, and the share of time that the process was busy.
    pub rates: Rates,
    /// Number of processes of this type under the same supervisor that replaced a failed one, up to
    /// and including this one; 0 if this process did not replace a failed one.
    pub restarts: u32,
    /// Number of messages sent to the process; known if the message type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sent: Option<u64>,
    /// Time of the start (RFC 3339).
    pub started_at: String,
    /// Time for which its last message had waited, in ms, accurate to 0.2 s; 0 if the process is
    /// idle. Known if the program measures waiting times.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waited_ms: Option<u64>,
}

/// The numbers of processes on a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessCounts {
    /// The same for each type in `by_type` whose processes used any thread time.
    #[serde(default, skip_serializing_if = "is_default")]
    pub busy_by_type: BTreeMap<String, f64>,
    /// The thread time that instrumented processes used between the last two measurements, divided
    /// by wall time: 1 is one thread all the time. Absent before the second measurement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub busy_share: Option<f64>,
    /// Number of processes of each type, if the type is known. At most 50 types.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_type: Option<BTreeMap<String, u64>>,
    /// Number of Arsenal's internal processes: they carry frames between nodes, or supervise other
    /// processes.
    #[serde(default)]
    pub internal: u64,
    /// Number of Arsenal's internal processes of each type that `by_type` counts.
    #[serde(default, skip_serializing_if = "is_default")]
    pub internal_by_type: BTreeMap<String, u64>,
    /// Number of actors that were started through Arsenal.
    pub started_by_arsenal: u64,
    /// Number of all actors on the node.
    pub total: u64,
}

/// The kind of a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessKind {
    /// A process without children.
    Worker,
    /// A process with children.
    Supervisor,
    /// A process that belongs to Arsenal or `ractor_cluster`.
    Internal,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ProcessKind { Worker = "worker", Supervisor = "supervisor", Internal = "internal", }
}

/// One page of processes, with totals over all pages.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessPage {
    /// The rows.
    pub items: Vec<Process>,
    /// The start of the next page: send this value as `cursor`. Absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_cursor: Option<String>,
    /// Number of processes that match the filters, on all nodes that answered and on all pages.
    /// Includes processes without the number that the list is sorted by. Absent if an older node
    /// does not report it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<u64>,
    /// The total by health status.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub totals_by_health: Option<HealthTotals>,
}

/// The sandbox that a process belongs to.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessSandbox {
    /// The id of the sandbox.
    pub id: String,
    /// The name of the sandbox, for people; absent if an older node owns it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// The lifecycle status of a process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessStatus {
    /// `unstarted`
    Unstarted,
    /// `starting`
    Starting,
    /// `running`
    Running,
    /// `upgrading`
    Upgrading,
    /// `draining`
    Draining,
    /// `stopping`
    Stopping,
    /// `stopped`
    Stopped,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ProcessStatus { Unstarted = "unstarted", Starting = "starting", Running = "running",
    Upgrading = "upgrading", Draining = "draining", Stopping = "stopping", Stopped =
    "stopped", }
}

/// The quantity that a profile measures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProfileKind {
    /// The functions that use CPU time. Needs Linux.
    Cpu,
    /// The lines at which handlers and operations wait, or block their threads.
    Waits,
    /// The time for which actors keep threads busy, by supervision path. It is read from the
    /// counters of the actors.
    Busy,
    /// The functions that allocate memory. Needs `arsenal::profiles::Allocator` as the global
    /// allocator.
    Allocations,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ProfileKind { Cpu = "cpu", Waits = "waits", Busy = "busy", Allocations =
    "allocations", }
}

/// The description of a profile.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProfileSummary {
    /// The length of the time that the profile covers.
    pub duration_ms: u64,
    /// The nodes whose stacks are missing.
    pub failures: Vec<crate::NodeFailure>,
    /// The id of the profile, which begins with the name of the node that keeps it.
    pub id: String,
    /// The quantity that the profile measures.
    pub kind: ProfileKind,
    /// The nodes whose stacks are in the profile.
    pub nodes: Vec<NodeProfile>,
    /// Notes on what the stacks lack, such as lines, and how to get that.
    #[serde(default, skip_serializing_if = "is_default")]
    pub notes: Vec<String>,
    /// The operation to which the profile is narrowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The sandbox to which the profile is narrowed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<String>,
    /// The start of the time that the profile covers (RFC 3339).
    pub started_at: String,
    /// The title that the profile was given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The type of actors to which the profile is narrowed.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The quorum verdict and the voters that it is based on. Problems of a cluster contain it as
/// `cluster`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Quorum {
    /// All voters.
    pub expected: Vec<String>,
    /// The voters that answer.
    pub live: Vec<String>,
    /// The voters that do not answer.
    pub missing: Vec<String>,
    /// The time since which the verdict holds (RFC 3339).
    pub since: String,
    /// The verdict.
    pub verdict: Verdict,
}

/// Says whether an operation ran.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ran {
    /// The operation ran.
    Yes,
    /// The operation did not run and will not.
    No,
    /// The operation may have run, or may still run.
    Unknown,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Ran { Yes = "yes", No = "no", Unknown = "unknown", }
}

/// The number that determines the position of a process in a sorted list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Rank {
    /// The kind of number that the list is sorted by.
    pub by: SortKey,
    /// The unit of the number.
    pub unit: RankUnit,
    /// The number of this process; its change if `window_ms` was given.
    pub value: i64,
}

/// The unit of a number that processes are ranked by.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RankUnit {
    /// A count.
    Count,
    /// Milliseconds.
    Ms,
    /// Microseconds.
    Us,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RankUnit { Count = "count", Ms = "ms", Us = "us", }
}

/// Rates over a period of time.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Rates {
    /// Share of the time for which the process kept a thread busy, 0 to 1.
    pub busy_share: f64,
    /// Handled messages, per second.
    pub handled_per_s: f64,
    /// Length of the period, in ms: the requested window, or else the life of the process.
    pub over_ms: u64,
    /// Messages sent to the process, per second; known if the message type derives
    /// `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sent_per_s: Option<f64>,
}

/// A node's part of the registry.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RegistryInfo {
    /// The nodes whose names the node can look up.
    pub members: Vec<String>,
    /// Number of names that the node holds.
    pub names: u64,
}

/// The resources that a node uses. An unknown number is absent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Resources {
    /// CPU time divided by wall time over the last sample, in percent of one core.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_percent: Option<f32>,
    /// Load average of the machine over one minute.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub load_one_minute: Option<f64>,
    /// Resident memory of the process in bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory_bytes: Option<u64>,
}

/// The processes that start again if a process fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RestartStrategy {
    /// No process.
    Never,
    /// The failed process.
    OneForOne,
    /// All processes. In a sandbox, all processes on the same node.
    OneForAll,
    /// The failed process and those after it. In a sandbox, these are the processes that were
    /// started later on the same node.
    RestForOne,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    RestartStrategy { Never = "never", OneForOne = "one_for_one", OneForAll =
    "one_for_all", RestForOne = "rest_for_one", }
}

/// The role of a node in quorum decisions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// The vote of the node counts.
    Voter,
    /// The node follows the decisions of the voters.
    Observer,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Role { Voter = "voter", Observer = "observer", }
}

/// The rate at which a node measures itself, and the reason.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SamplingRate {
    /// Time between two samples, in ms.
    pub every_ms: u32,
    /// The reason.
    pub reason: SamplingReason,
}

/// The reason for the rate at which a node measures itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SamplingReason {
    /// Somebody has asked for measurements in the last 30 s.
    Watched,
    /// Something is wrong on the node.
    Trouble,
    /// Nothing is wrong, and nobody watches.
    Calm,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SamplingReason { Watched = "watched", Trouble = "trouble", Calm = "calm", }
}

/// The reason why a session is over on a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SessionEnd {
    /// The duration of the session was over.
    Time,
    /// The session had reached its maximum number of events.
    Events,
    /// The session was ended on request.
    Request,
    /// The only process that the session traced has ended.
    ProcessEnded,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SessionEnd { Time = "time", Events = "events", Request = "request", ProcessEnded =
    "process_ended", }
}

/// The number that a list of processes is sorted by.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SortKey {
    /// Number of waiting messages.
    MailboxDepth,
    /// Waiting time of the oldest message, in ms.
    OldestMessageAge,
    /// Running time of the current handler, in ms.
    HandlingTime,
    /// Number of messages sent to the process.
    Sent,
    /// Number of handled messages.
    Handled,
    /// Time for which the process kept a thread busy, in microseconds.
    Busy,
    /// The 99th percentile of the durations of its handlers, in microseconds.
    HandlerP99,
    /// Duration of its longest handler, in microseconds.
    HandlerMax,
    /// Number of processes of this type under the same supervisor that replaced a failed one.
    Restarts,
    /// Time since the process started, in ms.
    Age,
    /// Number of children.
    Children,
    /// Number of failed children.
    ChildrenFailed,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SortKey { MailboxDepth = "mailbox_depth", OldestMessageAge = "oldest_message_age",
    HandlingTime = "handling_time", Sent = "sent", Handled = "handled", Busy = "busy",
    HandlerP99 = "handler_p99", HandlerMax = "handler_max", Restarts = "restarts", Age =
    "age", Children = "children", ChildrenFailed = "children_failed", }
}

/// A function in a stack.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct StackFrame {
    /// The source file, relative to the folder of its package; absent without line tables.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The name of the function.
    pub function: String,
    /// True for code of the program, false for code of a library.
    pub is_own: bool,
    /// The line of the `.await` or of the call in this function.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
}

/// The role of a named token or of a person. Each role includes the roles before it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TokenRole {
    /// May read, but sees no arguments, states, message contents or values.
    Monitor,
    /// May read all data.
    Read,
    /// May also change what the program does.
    Operate,
    /// May do everything.
    Admin,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    TokenRole { Monitor = "monitor", Read = "read", Operate = "operate", Admin = "admin",
    }
}

/// A kind of event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TraceKind {
    /// A message was sent to or by a traced process.
    Sent,
    /// A process took the message from its mailbox.
    Received,
    /// The handler of the message ended.
    Handled,
    /// The reply to the message was sent; known for calls that came from another node or as JSON.
    Replied,
    /// The handler of the message failed, panicked or was killed.
    Failed,
    /// A process began to start. Its type is traced, or a traced handler spawned the process.
    Spawned,
    /// A traced process ended. There is no such event for a process that is only followed.
    Stopped,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    TraceKind { Sent = "sent", Received = "received", Handled = "handled", Replied =
    "replied", Failed = "failed", Spawned = "spawned", Stopped = "stopped", }
}

/// A tracing session, with the nodes on which the request failed.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TraceOnNodes {
    /// The nodes on which the session did not start, or could not be ended.
    pub failures: Vec<crate::NodeFailure>,
    /// The session.
    pub session: TraceSession,
}

/// A session on all nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TraceSession {
    /// Time in ms after which the session ends on each node.
    pub duration_ms: u32,
    /// Number of events on all nodes that answered.
    pub events: u64,
    /// The session.
    pub id: String,
    /// True if the session still runs on any node.
    pub is_running: bool,
    /// Number of events after which the session ends on a node.
    pub max_events: u32,
    /// Names of the messages that are traced; empty for all messages.
    #[serde(default, skip_serializing_if = "is_default")]
    pub messages: Vec<String>,
    /// State of the session on each node.
    pub nodes: BTreeMap<String, NodeSession>,
    /// The processes whose messages are traced.
    pub on: Traced,
    /// True if events show the content of messages whose type allows that.
    pub payloads: bool,
    /// The fraction of the messages that is traced, up to 1.
    pub sampling: f64,
}

/// The processes whose messages a session traces.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Traced {
    /// The process.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub process: Option<TracedProcess>,
    /// The type.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// One process whose messages are traced.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TracedProcess {
    /// True if everything that its messages lead to is traced, too, on all nodes.
    pub follow: bool,
    /// The process.
    pub pid: String,
}

/// The quorum verdict: the side of a network partition that a node is on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The node is alone by configuration: everything is allowed.
    Solo,
    /// No quorum has been seen since the start.
    Forming,
    /// All voters answer.
    Whole,
    /// More than half of the voters answer, for long enough.
    Majority,
    /// At most half of the voters answer.
    Minority,
    /// More than half of the voters answer, but not yet for long enough.
    Unstable,
    /// Two authorities were seen.
    SplitBrain,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    Verdict { Solo = "solo", Forming = "forming", Whole = "whole", Majority = "majority",
    Minority = "minority", Unstable = "unstable", SplitBrain = "split_brain", }
}

/// The location of a value in a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ViolationPlace {
    /// A segment of the path.
    Path,
    /// The query.
    Query,
    /// A header.
    Header,
    /// The body.
    Body,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ViolationPlace { Path = "path", Query = "query", Header = "header", Body = "body", }
}

/// A voter list.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct VoterList {
    /// The version of the list. The highest one wins. Configured lists have version 1, and 0 means
    /// that no list is known.
    pub version: u64,
    /// The voters.
    pub voters: Vec<String>,
}

/// One thing that a handler or an operation waits for.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Wait {
    /// The process that is to reply, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub callee: Option<String>,
    /// The functions of the program, from the waiting function up to the handler; then the
    /// functions of the library in which it waits.
    pub frames: Vec<StackFrame>,
    /// The type of the actor with its message, such as `Till.Pay`, or the name of the operation.
    pub handler: String,
    /// The kind of thing that the handler waits for.
    pub kind: WaitKind,
    /// The process; absent for an operation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pid: Option<String>,
}

/// The kind of thing that code waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WaitKind {
    /// The reply to a call, or another channel for one value.
    Reply,
    /// A mutex, a read-write lock or a semaphore.
    Lock,
    /// A value from a channel, or room in it.
    Channel,
    /// A socket or a pipe.
    Socket,
    /// A sleep, an interval or a time limit.
    Timer,
    /// The end of another task.
    Task,
    /// A notification.
    Notification,
    /// The thread sleeps in a blocking call.
    Blocked,
    /// The thread is computing.
    Computing,
    /// Something else.
    Unknown,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    WaitKind { Reply = "reply", Lock = "lock", Channel = "channel", Socket = "socket",
    Timer = "timer", Task = "task", Notification = "notification", Blocked = "blocked",
    Computing = "computing", Unknown = "unknown", }
}

/// The place at which a handler or an operation waits, through all actors whose replies it
/// waits for.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct WaitStack {
    /// The information that the stack lacks, and how to get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// The waits in one sentence, without its subject; empty if none is known.
    pub summary: String,
    /// The waits of the handler, then those of the actor whose reply it waits for, and so on. A
    /// handler has several in a `select!` or under a time limit.
    pub waits: Vec<Wait>,
}
