//! A node: the state and the parts of one member of a cluster.

mod adoption;
mod agent;
mod ambiguous;
mod catch_up;
mod cluster;
mod convergence;
mod counting;
mod current;
pub mod direct;
mod draining;
mod election;
mod facts;
pub mod handle;
mod links;
mod measurements;
mod metrics;
mod nameless;
pub mod operations;
mod owner;
pub(crate) mod parts;
mod refresh;
mod registering;
pub(crate) mod restarts;
mod runtime;
mod spawning;
#[cfg(test)]
mod tests;
mod tool;
mod views;

pub(crate) use self::{
    agent::Agent, cluster::Leased, draining::Departure, election::Election,
    measurements::Measurements, refresh::Refresh, tool::Tools,
};
pub use self::{
    catch_up::CatchUp,
    convergence::RegistryMember,
    draining::{Drained, GRACE_DEFAULT},
    election::{NotBegun, NotElected},
    nameless::NamelessProcess,
    registering::NameRequest,
    runtime::ClusterNode,
    spawning::SpawnError,
    tool::{
        Successor, Supervision, Tool, children_scope, declarations_scope, entities_scope,
        hosts_scope, is_scope_of_supervisor,
    },
};
