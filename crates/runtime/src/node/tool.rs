//! The traits through which a node calls the tools above it.

use std::{
    sync::{Arc, LazyLock, Weak},
    time::Duration,
};

use arsenal_actors::instrument::ActorQuota;
use arsenal_core::{
    context::NodeParts,
    error::OperationError,
    name::NodeName,
    process::{ProcessId, ProcessName},
};
use arsenal_directory::Scope;
use arsenal_membership::NodeFacts;
use async_trait::async_trait;
use bytes::Bytes;
use ractor::ActorCell;
use tokio::time::Instant;

use super::{
    ClusterNode, Drained,
    handle::{EntityRefusal, EntityRoute},
};

/// A tool that takes part in the life of its node.
#[async_trait]
pub trait Tool: Send + Sync + 'static {
    /// Adds to the facts that the node publishes.
    fn publish(&self, _facts: &mut NodeFacts) {}

    /// Returns the quota of a process that starts below a supervisor of this tool.
    fn quota_below(&self, _supervisor: &ActorCell) -> Option<Arc<ActorQuota>> {
        None
    }

    /// Returns the scope of names that replaces the default scope for the calling code.
    fn scope_here(&self) -> Option<Scope> {
        None
    }

    /// Returns the text with which all scopes begin that [`Self::scope_here`] returns.
    fn scope_prefix(&self) -> Option<&'static str> {
        None
    }

    /// Moves or ends the tool's processes, because the node leaves the cluster.
    ///
    /// The tool must use only a part of the time before `until`: the tools that were added later,
    /// and then all other processes, need the rest.
    async fn leave(&self, _parts: &Arc<NodeParts>, _until: Instant, _drained: &mut Drained) {}

    /// Drops whatever refers to the node, which has ended.
    fn close(&self) {}
}

/// The tool that keeps children running. A child is a named process that gets a successor, on any
/// node, when it ends. The tool's claims to children are names in the [`children_scope`].
#[async_trait]
pub trait Supervision: Send + Sync + 'static {
    /// Returns the other nodes that shut down, and still need the voters to end their strict actors in order; `None` if the
    /// program declares no such actors.
    fn leaving_with_strict_actors(&self) -> Option<Vec<NodeName>>;

    /// Returns true if a child has this name, so that the name will soon have a process again.
    fn is_expected(&self, name: &ProcessName) -> bool;

    /// Returns the error for a child that has no process here at the moment; `None` if there is no such child.
    fn missing(&self, name: &ProcessName) -> Option<OperationError>;

    /// Waits for at most `time` until a child runs, or is known not to start.
    async fn until_started(&self, name: &ProcessName, time: Duration);

    /// Restarts the process of this node with the id `local`; `None` if that process is not a
    /// child.
    async fn restart(
        &self,
        local: u64,
        patience: Duration,
    ) -> Result<Option<Successor>, OperationError>;

    /// Returns the way of a message to an entity, and starts the entity if it belongs on this node.
    fn route_to_entity(&self, name: &ProcessName) -> Result<EntityRoute, EntityRefusal>;

    /// Ends the process of an entity whose name a process on another node keeps.
    fn entity_lost_name(&self, name: &ProcessName);

    /// Answers a direct request from the same tool on another node; `None` if the request cannot be
    /// read.
    async fn answer(&self, request: &[u8], time_left: Duration) -> Option<Bytes>;
}

/// The new process of a child.
#[derive(Clone, Debug)]
pub struct Successor {
    /// The process.
    pub pid: ProcessId,
    /// The name of the child.
    pub name: ProcessName,
    /// The blueprint from which the child is started.
    pub blueprint: String,
}

/// Returns the scope of the claims to children.
pub fn children_scope() -> Scope {
    "children".parse().expect("it is a scope")
}

/// Returns the scope of the names of entities.
pub fn entities_scope() -> &'static Scope {
    static SCOPE: LazyLock<Scope> =
        LazyLock::new(|| "arsenal/entities".parse().expect("it is a scope"));
    &SCOPE
}

/// Returns the scope in which each node names the blueprints whose entities it takes.
pub fn hosts_scope() -> &'static Scope {
    static SCOPE: LazyLock<Scope> =
        LazyLock::new(|| "arsenal/hosts".parse().expect("it is a scope"));
    &SCOPE
}

/// Returns the scope in which each node names the singletons and pools that its program declares.
pub fn declarations_scope() -> &'static Scope {
    static SCOPE: LazyLock<Scope> =
        LazyLock::new(|| "arsenal/declarations".parse().expect("it is a scope"));
    &SCOPE
}

/// Returns true if only the supervisor may change the names of a scope.
pub fn is_scope_of_supervisor(scope: &Scope) -> bool {
    [&children_scope(), entities_scope(), hosts_scope(), declarations_scope()].contains(&scope)
}

/// The tools of a node. The references are weak, because each tool owns the node.
#[derive(Default)]
pub(crate) struct Tools {
    pub(crate) all: Vec<Weak<dyn Tool>>,
    pub(crate) supervision: Option<Weak<dyn Supervision>>,
}

impl ClusterNode {
    /// Returns the tools that still exist, in the order in which they were added.
    pub(crate) fn tools(&self) -> impl Iterator<Item = Arc<dyn Tool>> + Send {
        self.tools.get().map_or(&[][..], |tools| &tools.all).iter().filter_map(Weak::upgrade)
    }

    /// Returns the tool that keeps children running, if the node has it.
    pub(crate) fn supervision(&self) -> Option<Arc<dyn Supervision>> {
        self.tools.get()?.supervision.as_ref()?.upgrade()
    }

    /// Returns true if a child has this name; see [`Supervision::is_expected`].
    pub(super) fn is_expected(&self, name: &ProcessName) -> bool {
        self.supervision().is_some_and(|supervision| supervision.is_expected(name))
    }

    /// Returns the scope of names that a tool sets for the calling code; see [`Tool::scope_here`].
    pub(super) fn scope_here(&self) -> Option<Scope> {
        self.tools().find_map(|tool| tool.scope_here())
    }
}
