//! A node: all parts of one member of a cluster.

mod actor_budget;
mod adoption;
mod agent;
mod background;
mod builder;
mod catch_up;
mod cluster;
mod context;
mod convergence;
mod counting;
mod current;
mod direct;
mod draining;
mod election;
mod facts;
mod faults;
mod measurements;
mod metrics;
mod nameless;
mod owner;
mod parts;
mod refresh;
mod registering;
#[cfg(test)]
mod resolution_tests;
mod running;
mod runtime;
mod spawning;
mod start;
#[cfg(test)]
mod tests;
mod views;

pub use actor_budget::ACTOR_BYTES;
#[cfg(test)]
pub(crate) use background::BACKGROUND_MAX;
pub use builder::NodeBuilder;
pub(crate) use catch_up::CatchUp;
pub use context::RuntimeExt;
pub use convergence::RegistryMember;
pub(crate) use direct::{DirectAnswer, DirectRequest};
pub use draining::{Drained, GRACE_DEFAULT};
pub use election::NotElected;
pub use nameless::NamelessProcess;
pub(crate) use owner::nobody_named;
pub use registering::NameRequest;
pub use running::Node;
pub use runtime::NodeRuntime;
pub use spawning::SpawnError;
pub use start::StartError;
