//! What a node knows about the operations of other nodes that run a different program.
//!
//! The nodes of a cluster may have different operations: during an upgrade, by design, or because some run a sandbox.
//! The crate `arsenal-fleet` compares their programs and publishes the result as [`Offers`]. Dispatch reads the offers to
//! leave out nodes that lack an operation, and the documents list the operations that other nodes add.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, RwLock, atomic::Ordering},
};

use bytes::Bytes;
use futures_util::stream::BoxStream;

use crate::{
    context::{NodeContext, NodeParts},
    described::DescribedOperation,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    membership::Member,
    name::NodeName,
    spec::{OperationSpec, Require},
};

/// The first byte of a request for the [`Tunnel`]. No envelope begins with this byte.
pub const TUNNEL: u8 = 0xfe;

/// The service that answers whole HTTP requests which another node passes on, because that node lacks the operation.
pub trait Tunnel: Send + Sync {
    /// Answers an encoded request, and returns the frames of the response.
    fn open(&self, node: &Arc<NodeParts>, request: Bytes) -> BoxStream<'static, Bytes>;
}

/// The differences between the operations of this node and those of the other nodes, at one moment.
#[derive(Debug, Default)]
pub struct Offers {
    /// The operations that only other nodes have, sorted by name.
    pub added: Vec<Arc<DescribedOperation>>,
    /// The operations for runs, as those nodes have them that identify owners of runs whom this node does not know. A
    /// request with the credentials of such an owner goes to one of them.
    pub for_run_owners: Vec<Arc<DescribedOperation>>,
    /// The nodes that lack an operation of this program, by the name of the operation.
    pub lacking: BTreeMap<String, BTreeSet<NodeName>>,
    /// The names of the operations of this program that another node has in a different version.
    pub differing: BTreeSet<String>,
    /// If this node runs a sandbox: the other nodes that run the same sandbox.
    pub sandbox_peers: BTreeSet<NodeName>,
}

/// The service that holds the current offers.
#[derive(Debug, Default)]
pub struct CurrentOffers(RwLock<Arc<Offers>>);

impl Offers {
    /// Returns an operation that only other nodes have.
    pub fn get(&self, name: &str) -> Option<&Arc<DescribedOperation>> {
        self.added.iter().find(|operation| operation.name == name)
    }

    /// Returns true if a node is known to lack an operation of this program.
    fn lacks(&self, node: &NodeName, operation: &str) -> bool {
        self.lacking.get(operation).is_some_and(|nodes| nodes.contains(node))
    }

    /// Returns true if no other node differs from this node.
    fn is_empty(&self) -> bool {
        let Self { added, for_run_owners, lacking, differing, sandbox_peers } = self;
        added.is_empty()
            && for_run_owners.is_empty()
            && lacking.is_empty()
            && differing.is_empty()
            && sandbox_peers.is_empty()
    }
}

#[doc(hidden)]
impl NodeParts {
    /// Returns the current offers; `None` while all nodes are alike.
    #[inline]
    pub fn offers(&self) -> Option<Arc<Offers>> {
        // Every request asks, so the usual case costs one atomic load and takes no lock.
        if !self.has_offers.load(Ordering::Acquire) {
            return None;
        }
        let CurrentOffers(current) = self.services.get()?;
        Some(Arc::clone(&current.read().ignore_poison()))
    }

    /// Returns true if an open operation is among those that only other nodes have.
    #[inline]
    pub fn offers_open_operations(&self) -> bool {
        self.offers()
            .is_some_and(|offers| offers.added.iter().any(|operation| operation.audience.is_open()))
    }

    /// Replaces the offers. Does nothing on a node without the service [`CurrentOffers`].
    pub fn set_offers(&self, offers: Offers) {
        let Some(CurrentOffers(current)) = self.services.get() else { return };
        let has_offers = !offers.is_empty();
        *current.write().ignore_poison() = Arc::new(offers);
        self.has_offers.store(has_offers, Ordering::Release);
    }
}

impl NodeContext {
    /// Returns true if a fan-out leaves a node out: the node is outside of the caller's sandbox, or lacks an operation
    /// that any number of nodes may answer.
    pub(crate) fn leaves_out(&self, spec: &OperationSpec, node: &NodeName) -> bool {
        if self.may_reach(node).is_err() {
            return true;
        }
        spec.require == Require::Any
            && self.node.offers().is_some_and(|offers| offers.lacks(node, spec.name))
    }

    /// Refuses an operation that needs every node, if a member is known to lack the operation. Otherwise it would run
    /// on some nodes and fail on the others.
    pub(crate) fn ensure_all_nodes_have(
        &self,
        spec: &OperationSpec,
        members: &[Member],
    ) -> Result<(), OperationError> {
        if spec.require != Require::All {
            return Ok(());
        }
        let Some(offers) = self.node.offers() else { return Ok(()) };
        let Some(member) = members.iter().find(|member| offers.lacks(&member.name, spec.name))
        else {
            return Ok(());
        };
        let detail = format!(
            "`{}` needs every node, and node `{}` lacks it; nothing was executed",
            spec.name, member.name
        );
        Err(OperationError::new(Code::NodeRequired, detail))
    }

    /// Refuses a node outside of the sandbox to which the caller is confined.
    pub(crate) fn may_reach(&self, node: &NodeName) -> Result<(), OperationError> {
        if !self.principal().is_confined() || node == self.node() {
            return Ok(());
        }
        if self.node.offers().is_some_and(|offers| offers.sandbox_peers.contains(node)) {
            return Ok(());
        }
        Err(OperationError::not_found(format!("node `{node}` does not run this sandbox"))
            .refused_by(node.clone()))
    }

    /// Returns true if this node leaves the check of the arguments to the nodes that run the operation, because their
    /// version of the operation may accept other arguments.
    ///
    /// This node still checks a dry run and `require = all`, which promises to refuse before anything has run. Calls
    /// between operations are exempt, too: they stay lenient, so that they work during an upgrade.
    pub(crate) fn leaves_check_to_targets(&self, spec: &OperationSpec) -> bool {
        self.node.offers().is_some_and(|offers| offers.differing.contains(spec.name))
            && !self.principal().is_delegated()
            && !self.invocation.is_dry_run
            && spec.require != Require::All
    }
}
