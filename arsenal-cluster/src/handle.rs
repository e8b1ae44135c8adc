//! Typed handles of processes on any node.
//!
//! A [`Handle`] names a process. Messages go to wherever the process is at that moment: into its mailbox on
//! the same node, over the network otherwise. A handle can be part of a message, and stays valid when the
//! process is restarted or moves.
//!
//! ```no_run
//! # use std::time::Duration;
//! # use arsenal_cluster::{handle::{Handle, Unreached}, message::ArsenalMessage};
//! # use ractor::RpcReplyPort;
//! /// The messages of a counter. `cluster` lets them travel between nodes.
//! #[derive(Debug, ArsenalMessage)]
//! #[message(cluster)]
//! enum Counter {
//!     Add(u64),
//!     Total(RpcReplyPort<u64>),
//! }
//!
//! # async fn count() -> Result<u64, Unreached> {
//! let counter = Handle::<Counter>::named("counter".parse().expect("a valid name"));
//! counter.send(Counter::Add(1)).await?;
//! counter.call(Counter::Total, Duration::from_secs(1)).await
//! # }
//! ```

#[doc(inline)]
pub use arsenal_core::membership::Ran;
#[doc(inline)]
pub use arsenal_runtime::node::handle::{
    EntityRefusal, Handle, HandleError, HandleErrorCause, Recipient, Unreached, Watch, Watched,
};
