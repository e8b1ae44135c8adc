//! **The supervisor of the cluster**: children that run somewhere, whatever happens to single nodes.
//!
//! The voters keep the list of [`DesiredChild`]ren. Each node compares that list with what runs,
//! and starts the children that it is responsible for: an `eventual` child belongs to the node that
//! claims its name, and a `strict` child to the node that the leader of the voters gave it to. The
//! claims are names in the scope `children`; their values are the [`ChildReport`]s, which every
//! node can read.
//!
//! A program can declare children, and [`Entities`]: processes without a record, which start with their first message.
//!
//! Its items are public for the other crates of Arsenal. Programs may rely on those that `arsenal` and
//! `arsenal-cluster` re-export.

pub mod findings;
mod records;
mod supervisor;

use std::sync::Arc;

use arsenal_runtime::start::ClusterAssembly;

pub use self::supervisor::*;

arsenal_core::own_crate!(built_ins);

/// Adds the supervisor to a node, with these placement rules and what the program declares.
pub fn install(
    assembly: &mut ClusterAssembly,
    strategies: Strategies,
    declarations: Vec<Declaration>,
) {
    let node = Arc::clone(&assembly.node);
    let supervisor = Arc::new(Supervisor::new(node, strategies, declarations, &assembly.storage));
    assembly.add_tool(&supervisor);
    assembly.set_supervision(&supervisor);
    assembly.record_kinds.extend(records::kinds(&supervisor));
    assembly.base.inspectors.push(Arc::clone(&supervisor) as _);
    assembly.base.metrics.push(Arc::clone(&supervisor) as _);
    assembly.base.components.push(supervisor);
}
