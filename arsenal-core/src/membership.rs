//! A node's view of its cluster as an immutable snapshot, and the only way to call other nodes.
//!
//! Core plans with a [`MembershipView`] and sends through [`Cluster`]; it never uses a socket or an
//! actor.

use std::{collections::BTreeSet, fmt, sync::Arc, time::Duration};

use bytes::Bytes;
use futures_util::{future::BoxFuture, stream::BoxStream};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{
    answer::Unit, context::NodeContext, envelope::WIRE_VERSION, error::OperationError,
    lean::inserted, name::NodeName,
};

/// The other nodes of the cluster, as seen by one node.
///
/// Implemented by the node's runtime; [`Alone`] is the implementation of a node without others.
pub trait Cluster: Send + Sync + 'static {
    /// Returns the members and the quorum. Called once per request, so it must be cheap.
    fn view(&self) -> Arc<MembershipView>;

    /// Sends an encoded envelope to another node and waits for its encoded answer, at most `timeout`.
    ///
    /// If the other node is not reachable, implementations must not run the operation locally
    /// instead. The error must say truthfully if the operation may have run.
    fn call(
        &self,
        node: &NodeName,
        envelope: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'static, Result<Bytes, CallError>>;

    /// Sends an encoded envelope to another node and waits, at most `timeout`, until that node
    /// starts to answer with a stream of encoded items.
    ///
    /// The stream ends when the remote stream ends. If the connection is lost, the last item is
    /// `Lost`. Dropping the stream ends the remote operation. The other node sends no more items
    /// than this node has room for.
    fn open(
        &self,
        node: &NodeName,
        envelope: Bytes,
        timeout: Duration,
    ) -> BoxFuture<'static, Result<PeerStream, CallError>>;

    /// Returns the newest wire version of envelopes that another node reads, as far as it is known.
    fn wire_version(&self, _node: &NodeName) -> u8 {
        WIRE_VERSION
    }

    /// Returns the reason to refuse mutating requests if this node is about to leave the cluster.
    fn leaving(&self) -> Option<OperationError> {
        None
    }

    /// Returns the node that owns the argument of an operation with `target = owner(…)`.
    ///
    /// The context is that of the invocation: operations that are invoked through it run on behalf
    /// of the same caller, within the same deadline. The arguments are already checked. Nothing has
    /// run yet, and if this fails, nothing will. By default, this node owns everything.
    #[expect(unused_variables, reason = "named for implementors")]
    fn owner(
        &self,
        context: NodeContext,
        named: Named,
    ) -> BoxFuture<'static, Result<NodeName, OperationError>> {
        Box::pin(std::future::ready(Ok(self.view().me.clone())))
    }
}

/// The argument of an operation with `target = owner(…)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Named {
    /// The argument as the caller sent it.
    pub text: String,
    /// Set if the operation changes something: the owner must then be certain.
    pub is_for_change: bool,
}

/// The encoded items of a stream from another node, see [`Cluster::open`].
pub type PeerStream = BoxStream<'static, Result<Bytes, CallError>>;

/// The reason why another node did not answer. Each variant says if the operation ran there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CallError {
    /// There is no connection to the node. The operation did not run.
    Unavailable,
    /// Too many requests to the node are in flight. The operation did not run.
    Overloaded,
    /// The request is larger than a frame. The operation did not run.
    TooLarge,
    /// The connection was lost while waiting. The operation may have run.
    Lost,
    /// The node did not answer in time. The operation may have run.
    TimedOut,
    /// The node refused the request as too late. The operation did not run.
    Late,
}

/// Says whether an operation ran.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Ran {
    /// The operation ran.
    Yes,
    /// The operation did not run and will not.
    No,
    /// The operation may have run, or may still run.
    Unknown,
}

impl CallError {
    /// Returns the execution status of an operation whose call failed with this error.
    pub const fn ran(self) -> Ran {
        match self {
            Self::Unavailable | Self::Overloaded | Self::TooLarge | Self::Late => Ran::No,
            Self::Lost | Self::TimedOut => Ran::Unknown,
        }
    }
}

/// The members of the cluster, as one node sees them at one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MembershipView {
    /// The node that has this view.
    pub me: NodeName,
    /// Every member that has not left, including this node, sorted by name.
    pub members: Vec<Member>,
    /// The nodes that have left and are still remembered.
    pub left: BTreeSet<NodeName>,
    /// The side of a network partition that this node is on, and the voters that decide it.
    pub quorum: Quorum,
}

impl MembershipView {
    /// Returns the member with this name. This is the only way to get a member, so that no call
    /// goes to an unchecked name.
    pub fn member(&self, name: &str) -> Option<&Member> {
        self.members.iter().find(|member| member.name.as_str() == name)
    }
}

/// One node in a view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// The name of the node.
    pub name: NodeName,
    /// The generation of the node, which identifies one start of it; zero if the node was never
    /// seen.
    pub generation: u64,
    /// The state of the node.
    pub status: NodeStatus,
}

/// The state of a node, as another node sees it.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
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
}

impl fmt::Display for NodeStatus {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Up => "up",
            Self::Suspect => "suspect",
            Self::Down => "down",
            Self::Partitioned => "partitioned",
            Self::Left => "left",
        })
    }
}

impl NodeStatus {
    /// Returns true if it makes sense to call the node.
    pub const fn is_callable(self) -> bool {
        matches!(self, Self::Up | Self::Suspect)
    }
}

/// The quorum verdict: the side of a network partition that a node is on.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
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
}

impl fmt::Display for Verdict {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Solo => "solo",
            Self::Forming => "forming",
            Self::Whole => "whole",
            Self::Majority => "majority",
            Self::Minority => "minority",
            Self::Unstable => "unstable",
            Self::SplitBrain => "split_brain",
        })
    }
}

/// The quorum verdict and the voters that it is based on. Errors that the quorum causes contain it
/// in the member `cluster`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Quorum {
    /// The verdict.
    pub verdict: Verdict,
    /// The voters that answer.
    pub live: BTreeSet<NodeName>,
    /// All voters.
    pub expected: BTreeSet<NodeName>,
    /// The voters that do not answer.
    pub missing: BTreeSet<NodeName>,
    /// The time since which the verdict holds (RFC 3339).
    #[schemars(transform = Unit::Time)]
    pub since: String,
}

// Nodes send the position of a mode, so the order never changes.
/// The kind of cluster that answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Mode {
    /// Real nodes.
    Cluster,
    /// Simulated nodes.
    Simulated,
}

impl Mode {
    /// Returns the value of the header `Arsenal-Mode`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Simulated => "simulated",
        }
    }
}

/// A cluster of one node, for programs without other nodes and for unit tests.
#[derive(Clone, Debug)]
pub struct Alone {
    view: Arc<MembershipView>,
}

impl Alone {
    /// Creates the cluster of a single node.
    pub fn new(me: NodeName) -> Self {
        let members = vec![Member { name: me.clone(), generation: 1, status: NodeStatus::Up }];
        let quorum = Quorum {
            verdict: Verdict::Solo,
            live: inserted([me.clone()]),
            expected: inserted([me.clone()]),
            missing: BTreeSet::new(),
            since: String::from("1970-01-01T00:00:00Z"),
        };
        let left = BTreeSet::new();
        Self { view: Arc::new(MembershipView { me, members, left, quorum }) }
    }
}

impl Cluster for Alone {
    fn view(&self) -> Arc<MembershipView> {
        Arc::clone(&self.view)
    }
    fn call(
        &self,
        _: &NodeName,
        _: Bytes,
        _: Duration,
    ) -> BoxFuture<'static, Result<Bytes, CallError>> {
        Box::pin(std::future::ready(Err(CallError::Unavailable)))
    }
    fn open(
        &self,
        _: &NodeName,
        _: Bytes,
        _: Duration,
    ) -> BoxFuture<'static, Result<PeerStream, CallError>> {
        Box::pin(std::future::ready(Err(CallError::Unavailable)))
    }
}
