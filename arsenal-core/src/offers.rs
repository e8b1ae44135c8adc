//! What a node knows about the operations of other nodes, where these are not its own.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, RwLock, atomic::Ordering},
};

use bytes::Bytes;
use futures_util::stream::BoxStream;

use crate::{
    context::{NodeContext, NodeParts},
    described::Described,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    membership::Member,
    name::NodeName,
    spec::{OperationSpec, Require},
};

/// The first byte of a request for the [`Tunnel`]. No envelope begins with it.
pub const TUNNEL: u8 = 0xfe;

/// The service that answers whole HTTP requests which another node passes on, because it lacks their operation.
pub trait Tunnel: Send + Sync {
    /// Returns the parts of the response.
    fn open(&self, node: &Arc<NodeParts>, request: Bytes) -> BoxStream<'static, Bytes>;
}

/// The differences between this node and the others, at one moment.
#[derive(Debug, Default)]
pub struct Offers {
    /// The operations that only other nodes have, by name.
    pub added: Vec<Arc<Described>>,
    /// The nodes that lack an operation of this program, by its name.
    pub lacking: BTreeMap<String, BTreeSet<NodeName>>,
    /// The operations of this program that another node has with other parameters.
    pub differing: BTreeSet<String>,
    /// If this node runs a sandbox: the others that run it.
    pub fellows: BTreeSet<NodeName>,
}

/// The service that holds the current offers.
#[derive(Debug, Default)]
pub struct CurrentOffers(RwLock<Arc<Offers>>);

impl Offers {
    pub fn get(&self, name: &str) -> Option<&Arc<Described>> {
        self.added.iter().find(|it| it.name == name)
    }
}

#[doc(hidden)]
impl NodeParts {
    /// Returns `None` while all nodes are alike.
    #[inline]
    pub fn offers(&self) -> Option<Arc<Offers>> {
        self.has_offers.load(Ordering::Acquire).then_some(())?;
        Some(Arc::clone(&self.services.get::<CurrentOffers>()?.0.read().ignore_poison()))
    }

    pub fn set_offers(&self, offers: Offers) {
        let Offers { added, lacking, differing, fellows } = &offers;
        let is_empty =
            added.is_empty() && lacking.is_empty() && differing.is_empty() && fellows.is_empty();
        let Some(CurrentOffers(current)) = self.services.get() else { return };
        *current.write().ignore_poison() = Arc::new(offers);
        self.has_offers.store(!is_empty, Ordering::Release);
    }
}

impl NodeContext {
    /// Returns true if a fan-out leaves a node out.
    pub(crate) fn skips(&self, spec: &OperationSpec, node: &NodeName) -> bool {
        let lacks =
            |offers: Arc<Offers>| offers.lacking.get(spec.name).is_some_and(|it| it.contains(node));
        self.may_reach(node).is_err()
            || (spec.require == Require::Any && self.node.offers().is_some_and(lacks))
    }

    /// Refuses an operation that needs every node before it runs on some, if one is known to lack it.
    pub(crate) fn all_have(
        &self,
        spec: &OperationSpec,
        members: &[Member],
    ) -> Result<(), OperationError> {
        let offers = self.node.offers().filter(|_| spec.require == Require::All);
        let lacking = offers.as_ref().and_then(|it| it.lacking.get(spec.name));
        let Some(Member { name, .. }) =
            lacking.and_then(|all| members.iter().find(|it| all.contains(&it.name)))
        else {
            return Ok(());
        };
        Err(OperationError::new(
            Code::NodeRequired,
            format!(
                "`{}` needs every node, and node `{name}` lacks it; nothing was executed",
                spec.name
            ),
        ))
    }

    /// Refuses a node outside of the sandbox that the request is for.
    pub(crate) fn may_reach(&self, node: &NodeName) -> Result<(), OperationError> {
        let is_fellow = || self.node.offers().is_some_and(|it| it.fellows.contains(node));
        if !self.principal().is_confined() || node == self.node() || is_fellow() {
            return Ok(());
        }
        Err(OperationError::not_found(format!("node `{node}` does not run this sandbox"))
            .refused_by(node.clone()))
    }

    /// Returns true if only the nodes that run the operation check its arguments. Calls between operations stay
    /// lenient, so that they work during an upgrade; `require = all` promises to refuse before anything has run.
    pub(crate) fn leaves_check(&self, spec: &OperationSpec) -> bool {
        self.node.offers().is_some_and(|it| it.differing.contains(spec.name))
            && !self.principal().is_delegated()
            && !self.invocation.is_dry_run
            && spec.require != Require::All
    }
}
