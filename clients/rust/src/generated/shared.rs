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
    /// Another operating system process claimed the name of a live node and was refused.
    NameRefused {
        /// The generation that was refused.
        generation: u64,
        /// The generation that holds the name.
        holder: u64,
        /// The name.
        node: String,
    },
    /// Other nodes refuse this node because another operating system process with its name is
    /// alive. This node takes no part in decisions.
    NameHeld {
        /// The generation that holds the name.
        holder: u64,
    },
    /// This node was frozen for a while. It checks its connections before it decides anything.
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
    /// An actor failed.
    ProcessFailed {
        /// The error message.
        error: String,
        /// The name of the actor, if it had one.
        #[serde(skip_serializing_if = "Option::is_none")]
        name: Option<String>,
        /// The id of the actor.
        pid: String,
        /// Number of such failures since the last report. The other fields describe the first of them.
        times: u32,
        /// The type of the actor.
        #[serde(rename = "type")]
        type_: String,
    },
    /// An actor was started to replace a failed one.
    ProcessRestarted {
        /// The id of the actor.
        pid: String,
        /// Number of actors of this kind that have replaced failed ones, including this one.
        restarts: u32,
        /// Number of such restarts since the last report. The other fields describe the first of them.
        times: u32,
        /// The type of the actor.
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
        /// The caller who injected the fault.
        by: String,
        /// The other node.
        node: String,
        /// The time at which the cut ends by itself (RFC 3339).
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
    /// Local part of the actor id, plus one; 0 stands for everything outside of actors.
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
        /// The voters of the other node.
        theirs: Vec<String>,
    },
    /// Two running nodes have the same name. Each of them has a path to a part of the cluster, or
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
    /// The name of the program's detector that found the problem, if `code` is `custom`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detector: Option<String>,
    /// Evidence of the problem, as text.
    pub evidence: String,
    /// The experiment that has probably caused the problem.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub experiment: Option<String>,
    /// The id of the finding, which stays the same while the problem lasts.
    pub id: String,
    /// Severity of the problem.
    pub level: FindingLevel,
    /// Consequence of the problem, in one sentence.
    pub meaning: String,
    /// The key of the entry in `numbers` that is best shown as a chart.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub measure: Option<String>,
    /// Suggested next steps: operations that show more or repair the problem, the best first.
    pub next: Vec<NextOperation>,
    /// Affected nodes.
    pub nodes: Vec<String>,
    /// Evidence of the problem, in numbers.
    pub numbers: BTreeMap<String, f64>,
    /// Affected actors, at most ten.
    #[serde(default, skip_serializing_if = "is_default")]
    pub processes: Vec<String>,
    /// Start of the problem, as far as known (RFC 3339).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The source line at which the first affected handler, or one run of the affected operation,
    /// waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stack: Option<WaitStack>,
    /// Short description of the problem.
    pub summary: String,
    /// Rust type of the affected actors, without its modules.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The kind of a problem. Findings of the same level are sorted in this order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FindingCode {
    /// Two sides of the cluster both claim the quorum.
    SplitBrain,
    /// Most voters are missing on this side.
    Minority,
    /// The voters reach each other, but have no leader.
    NoLeader,
    /// The voters have a leader, but it cannot commit.
    LeaderStalled,
    /// The nodes have different copies of the voters' decisions.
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
    /// Two actors have the same name, although it must be unique.
    NamesInConflict,
    /// A child of the cluster does not run.
    ChildMissing,
    /// A handler does not end.
    StuckHandler,
    /// More messages arrive than are handled.
    MailboxGrowth,
    /// Actors of several types fail below one supervisor.
    FailingTree,
    /// Actors fail repeatedly.
    CrashLoop,
    /// An operation fails.
    OperationFailing,
    /// An operation comes close to its time limit.
    OperationSlow,
    /// A child of the cluster is close to its restart limit.
    RestartsShort,
    /// Actors do not do their work for another reason, such as a pause.
    ProcessUnwell,
    /// Actors of a sandbox ended with their node.
    SandboxLost,
    /// Actors of a sandbox do not run, and do not start by themselves.
    SandboxStopped,
    /// Actors of a sandbox keep running without their sandbox.
    SandboxOrphaned,
    /// A child of the cluster runs on the wrong node.
    ChildMisplaced,
    /// A node differs from the others.
    NodeDiffers,
    /// A measurement suddenly differs from its usual values.
    Anomaly,
    /// A node has left the cluster, but is still a voter.
    VoterMissing,
    /// The nodes run different versions.
    VersionSkew,
    /// Actors have failed.
    Failures,
    /// A detector of the program has found a problem.
    Custom,
    /// A remedy has not helped, and has given up.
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
    /// Number of handlers that were timed: either all, or one in 64 and the first in each tenth of
    /// a second.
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
    /// The message that is being handled, if its name is known; or the running callback, such as
    /// `pre_start`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// True if the handler is waiting for something. If false, the handler keeps a thread busy and
    /// cannot be killed.
    pub waits: bool,
}

/// The health of an actor.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Health {
    /// The reasons for the status, as readable text; empty if the actor is healthy.
    pub reasons: Vec<String>,
    /// The worst status among the reasons.
    pub status: HealthStatus,
}

/// The health status of an actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HealthStatus {
    /// No problem is known.
    Ok,
    /// There is a problem that needs attention.
    Warning,
    /// There is a problem that keeps work from being done.
    Critical,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    HealthStatus { Ok = "ok", Warning = "warning", Critical = "critical", }
}

/// Numbers of actors by health status.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct HealthTotals {
    /// Actors that do not do their work.
    pub critical: u64,
    /// Actors without known problems.
    pub ok: u64,
    /// Actors that are not instrumented.
    pub unknown: u64,
    /// Actors that need attention.
    pub warning: u64,
}

/// The health of a cluster or a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HealthVerdict {
    /// No problem is known.
    Healthy,
    /// An operator should look at something.
    Warning,
    /// The health is not known, because the node does not answer.
    Unknown,
    /// A part of the cluster or the node does not work.
    Degraded,
    /// The cluster or the node as a whole does not work.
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
    /// The node was restarted since the last event. Its events since the restart follow, if they
    /// are still in its log.
    Restarted,
    /// The last event came from another node, whose event numbers do not apply to this node. New
    /// events follow.
    OtherNode,
    /// The log no longer holds all of the missed events. The events that it still holds follow.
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

/// A suggested next step: an operation that shows more or repairs a problem, ready to be sent.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NextOperation {
    /// The request body; absent if the operation needs none.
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
    /// The numbers of actors on the node.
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
    /// The sandbox that the node runs, if another node has started it only for that sandbox.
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
    /// The CPU time of the node's whole process, in ms; only for the kind `cpu`.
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

/// The state of a trace on one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NodeSession {
    /// Reason for the end; absent while the trace runs.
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
    /// The node has left the cluster gracefully.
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
    /// Number of units of work that are done.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub done: Option<u64>,
    /// A description of the current step.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub step: Option<String>,
    /// Total number of units of work, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<u64>,
}

/// The state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OperationRunState {
    /// The operation is running.
    Running,
    /// The operation was asked to stop, and is still running.
    Cancelling,
    /// The operation has returned its result.
    Succeeded,
    /// The operation has returned an error, has panicked or has reached its time limit.
    Failed,
    /// The operation has stopped early, because it was asked to.
    Cancelled,
    /// The server that ran the operation has stopped or does not answer, so the outcome is unknown.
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

/// An actor. Unknown values are absent, never zero.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Process {
    /// Number of actors that it supervises.
    pub children: u64,
    /// Number of its children that have failed; only instrumented children are counted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub children_failed: Option<u32>,
    /// The counters of the actor; absent if it is not instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub counts: Option<ProcessCounters>,
    /// The health of the actor, with reasons; absent if it is not instrumented.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub health: Option<Health>,
    /// True if the messages and handlers of the actor are counted. If false, only the data that
    /// ractor provides is known.
    pub instrumented: bool,
    /// The kind of the actor.
    pub kind: ProcessKind,
    /// The name of the actor in Arsenal.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The node that the actor runs on.
    pub node: String,
    /// The id of the actor in the cluster.
    pub pid: String,
    /// True if operations that would change the actor are refused.
    pub protected: bool,
    /// The name of the actor in ractor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ractor_name: Option<String>,
    /// The metric by which the list is sorted, with its value for this actor; absent if the list is
    /// not sorted by a metric.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rank: Option<Rank>,
    /// True if the actor has a name in Arsenal's registry.
    pub registered: bool,
    /// The sandbox that the actor belongs to; absent if it belongs to none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<ProcessSandbox>,
    /// The lifecycle status of the actor.
    pub status: ProcessStatus,
    /// The supervisor of the actor.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub supervisor: Option<String>,
    /// The Rust type of the actor, without its modules; known if the actor is instrumented.
    #[serde(rename = "type")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub type_: Option<String>,
}

/// The counters of an instrumented actor.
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
    /// The handler or other callback that is running; absent if the actor is idle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub handling: Option<Handling>,
    /// Number of waiting messages; known if the message type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mailbox_depth: Option<u64>,
    /// Minimum time for which the actor has handled messages without a break, in ms; absent if the
    /// actor is idle.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub not_idle_ms: Option<u64>,
    /// Minimum time for which the oldest message has waited, in ms; absent if no message waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub oldest_message_age_ms: Option<u64>,
    /// Remaining time of the pause, in ms; absent if the actor is not paused.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paused_for_ms: Option<u64>,
    /// Messages per second, and the share of time that the actor was busy.
    pub rates: Rates,
    /// Number of restarts of this type under the same supervisor, up to and including this actor; 0
    /// if this actor did not replace a failed one.
    pub restarts: u32,
    /// Number of messages sent to the actor; known if the message type derives `ArsenalMessage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sent: Option<u64>,
    /// Time of the start (RFC 3339).
    pub started_at: String,
    /// Time for which its last message had waited, in ms, accurate to 0.2 s; 0 if the actor is
    /// idle. Known if the program measures waiting times.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub waited_ms: Option<u64>,
}

/// The numbers of actors on a node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessCounts {
    /// The busy share of each type in `by_type` whose actors used any thread time.
    #[serde(default, skip_serializing_if = "is_default")]
    pub busy_by_type: BTreeMap<String, f64>,
    /// The thread time that instrumented actors used between the last two measurements, divided by
    /// wall time: 1 means that one thread was always busy. Absent before the second measurement.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub busy_share: Option<f64>,
    /// Number of actors of each type, if the type is known. At most 50 types.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_type: Option<BTreeMap<String, u64>>,
    /// Number of Arsenal's internal actors, which carry messages between nodes or supervise other
    /// actors.
    #[serde(default)]
    pub internal: u64,
    /// Number of Arsenal's internal actors of each type that `by_type` counts.
    #[serde(default, skip_serializing_if = "is_default")]
    pub internal_by_type: BTreeMap<String, u64>,
    /// Number of actors that were started through Arsenal.
    pub started_by_arsenal: u64,
    /// Number of all actors on the node.
    pub total: u64,
}

/// The kind of an actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProcessKind {
    /// An actor without children.
    Worker,
    /// An actor with children.
    Supervisor,
    /// An actor that belongs to Arsenal or `ractor_cluster`.
    Internal,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    ProcessKind { Worker = "worker", Supervisor = "supervisor", Internal = "internal", }
}

/// One page of actors, with totals over all pages.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessPage {
    /// The rows.
    pub items: Vec<Process>,
    /// The start of the next page: send this value as `cursor`. Absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_cursor: Option<String>,
    /// Number of actors that match the filters, on all nodes that answered and on all pages.
    /// Includes actors that have no value for the sort metric. Absent if an older node does not
    /// report it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<u64>,
    /// The total by health status.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub totals_by_health: Option<HealthTotals>,
}

/// The sandbox that an actor belongs to.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessSandbox {
    /// The id of the sandbox.
    pub id: String,
    /// The name of the sandbox; absent if a node of an older release owns the sandbox.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
}

/// The lifecycle status of an actor.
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
    /// The length of the time that the profile covers, in ms.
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

/// The quorum verdict and the voters that it is based on. Errors that the quorum causes contain
/// it in the member `cluster`.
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

/// The value that determines the position of an actor in a sorted list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Rank {
    /// The metric by which the list is sorted.
    pub by: SortKey,
    /// The unit of the value.
    pub unit: RankUnit,
    /// The value of the metric for this actor, or its change if `window_ms` was given.
    pub value: i64,
}

/// The unit of a metric by which actors are sorted.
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
    /// Share of the time for which the actor kept a thread busy, 0 to 1.
    pub busy_share: f64,
    /// Handled messages, per second.
    pub handled_per_s: f64,
    /// Length of the period, in ms: the requested window, or else the life of the actor.
    pub over_ms: u64,
    /// Messages sent to the actor, per second; known if the message type derives `ArsenalMessage`.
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
    /// Resident memory of the node's process in bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub memory_bytes: Option<u64>,
}

/// The actors that restart if one actor fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RestartStrategy {
    /// No actor restarts.
    Never,
    /// Only the failed actor restarts.
    OneForOne,
    /// All actors restart. In a sandbox, these are all actors on the same node.
    OneForAll,
    /// The failed actor and those after it restart. In a sandbox, these are the actors that were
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
    /// The reason for this rate.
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

/// The reason why a trace has ended on a node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SessionEnd {
    /// The trace reached its duration.
    Time,
    /// The trace reached its maximum number of events.
    Events,
    /// The trace was stopped on request.
    Request,
    /// The only traced actor has ended.
    ProcessEnded,
    /// A value that this version of the client does not know.
    Other(String),
}

texts! {
    SessionEnd { Time = "time", Events = "events", Request = "request", ProcessEnded =
    "process_ended", }
}

/// The metric by which a list of actors is sorted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SortKey {
    /// Number of waiting messages.
    MailboxDepth,
    /// Waiting time of the oldest message, in ms.
    OldestMessageAge,
    /// Running time of the current handler, in ms.
    HandlingTime,
    /// Number of messages sent to the actor.
    Sent,
    /// Number of handled messages.
    Handled,
    /// Time for which the actor kept a thread busy, in microseconds.
    Busy,
    /// The 99th percentile of the durations of its handlers, in microseconds.
    HandlerP99,
    /// Duration of its longest handler, in microseconds.
    HandlerMax,
    /// Number of restarts of this type under the same supervisor.
    Restarts,
    /// Time since the actor started, in ms.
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
    /// A message was sent to or by a traced actor.
    Sent,
    /// An actor took the message from its mailbox.
    Received,
    /// The handler of the message ended.
    Handled,
    /// The reply to the message was sent; known for calls that came from another node or as JSON.
    Replied,
    /// The handler of the message failed, panicked or was killed.
    Failed,
    /// An actor began to start. Its type is traced, or a traced handler spawned the actor.
    Spawned,
    /// A traced actor ended. There is no such event for an actor that is only followed.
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
    /// The nodes on which the session did not start, or could not be stopped.
    pub failures: Vec<crate::NodeFailure>,
    /// The session.
    pub session: TraceSession,
}

/// A trace on all nodes.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TraceSession {
    /// Time after which the trace ends on each node, in ms.
    pub duration_ms: u32,
    /// Number of events on all nodes that answered.
    pub events: u64,
    /// The id of the trace.
    pub id: String,
    /// True if the trace still runs on any node.
    pub is_running: bool,
    /// Number of events after which the trace ends on a node.
    pub max_events: u32,
    /// Names of the messages that are traced; empty for all messages.
    #[serde(default, skip_serializing_if = "is_default")]
    pub messages: Vec<String>,
    /// State of the trace on each node.
    pub nodes: BTreeMap<String, NodeSession>,
    /// The actors whose messages are traced.
    pub on: Traced,
    /// True if events show the content of messages whose type allows that.
    pub payloads: bool,
    /// The fraction of the messages that is traced, up to 1.
    pub sampling: f64,
}

/// The actors whose messages are traced.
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

/// One actor whose messages are traced.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct TracedProcess {
    /// True if all messages that the actor's messages cause are traced too, on all nodes.
    pub follow: bool,
    /// The id of the actor.
    pub pid: String,
}

/// The quorum verdict: the side of a network partition that a node is on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The node is configured to run alone, so it needs no quorum.
    Solo,
    /// The node has not reached a majority of the voters since it started.
    Forming,
    /// All voters answer.
    Whole,
    /// More than half of the voters answer, and have done so for long enough.
    Majority,
    /// At most half of the voters answer.
    Minority,
    /// More than half of the voters answer, but not yet for long enough.
    Unstable,
    /// Two groups of nodes, with different voter lists, claim to decide for the cluster.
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
    /// The actor whose reply is awaited, if it is known.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub callee: Option<String>,
    /// The functions of the program, from the waiting function up to the handler; then the
    /// functions of the library in which it waits.
    pub frames: Vec<StackFrame>,
    /// The type of the actor with its message, such as `Till.Pay`, or the name of the operation.
    pub handler: String,
    /// The kind of thing that the handler waits for.
    pub kind: WaitKind,
    /// The id of the actor; absent for an operation.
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

/// The place at which a handler or an operation waits, followed through all actors whose
/// replies it waits for.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct WaitStack {
    /// The information that the stack lacks, and how to get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub note: Option<String>,
    /// The waits in one sentence, without its subject; empty if none is known.
    pub summary: String,
    /// The waits of the handler, then those of the actor whose reply it waits for, and so on. A
    /// handler has several waits in a `select!` or under a time limit.
    pub waits: Vec<Wait>,
}
