//! Components: the parts of a node that have a life of their own.
//!
//! A [`Component`] is started with the node, does its background work, and is restarted when that work
//! panics. Gossip, discovery, the refresh loop, sandboxes, simulations and tracing are components.
//! A program adds its own with [`NodeBuilder::component`](crate::node::NodeBuilder::component), and
//! operations reach them through [`ComponentExt`]. The API calls them tools: `GET /api/v1/tools`.
//!
//! An operation waits for an answer of a component, but not longer than the component runs:
//!
//! ```
//! # use arsenal_cluster::component::{Component, ComponentRef};
//! # use arsenal_core::OperationError;
//! # use tokio::sync::oneshot;
//! # async fn price(prices: ComponentRef<impl Component>, answer: oneshot::Receiver<u64>)
//! # -> Result<u64, OperationError> {
//! // The background work of `prices` has the other end of `answer`.
//! let price = prices.answer(answer).await?;
//! # Ok(price)
//! # }
//! ```

#[doc(inline)]
pub use arsenal_node::component::{
    ComponentError, ComponentRef, ComponentState, ComponentStatus, NeedError, RegisterError,
    Restarts,
};

pub use crate::node::component::{Component, ComponentExt, ComponentNode, Components};
