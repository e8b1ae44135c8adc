//! The activity of people, tools and processes on a node. It is kept for a while, beside the events
//! that the node sees in its cluster.
//!
//! [`Activity`] has its own log, so that neither kind of event displaces the other. [`follow_all`]
//! reads both together, with the activity of all nodes.

#[doc(inline)]
pub use arsenal_runtime::{activity::Activity, events::EventQuery, events::follow_all};
