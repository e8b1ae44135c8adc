//! A node: all parts of one member of a cluster.

mod builder;
pub(crate) mod component;
mod context;
#[cfg(feature = "experiments")]
mod experiments;
mod forwarded;
#[cfg(feature = "remedies")]
mod remedies;
#[cfg(test)]
#[cfg(feature = "simulation")]
mod resolution_tests;
mod running;
mod runtime;

#[doc(inline)]
pub use arsenal_runtime::node::{
    Drained, GRACE_DEFAULT, NameRequest, NamelessProcess, NotElected, RegistryMember, SpawnError,
};
#[doc(inline)]
pub use arsenal_runtime::start::{ACTOR_BYTES, StartError};

pub use self::{builder::NodeBuilder, context::RuntimeExt, running::Node, runtime::NodeRuntime};
