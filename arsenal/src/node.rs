//! A node: the operations that it serves, the values that they get, and its components.
//!
//! [`NodeParts`] is all that operations need of a node. With the feature `node`, a `NodeBuilder`
//! starts one that is a member of a cluster, and a `Component` adds background work to it.

#[cfg(feature = "node")]
#[doc(inline)]
pub use arsenal_cluster::{
    component::{Component, ComponentError, ComponentExt, ComponentNode, ComponentRef, Restarts},
    node::{Node, NodeBuilder, NodeRuntime, RuntimeExt, StartError},
    process::{Health, HealthStatus},
};
#[doc(inline)]
pub use arsenal_core::{
    context::{NodeParts, Services},
    membership::{Alone, Member, MembershipView, Mode, NodeStatus, Verdict},
    registry::{Registry, RegistryError},
    spec::Version,
};
