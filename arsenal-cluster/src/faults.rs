//! Fault injection: an operator can cut links for a limited time, to test the reaction of a real
//! cluster.
//!
//! Only nodes that were started with permission allow faults. Both ends of a link hold the cut,
//! each with its own time limit, so the link heals even if the nodes cannot be reached.

#[doc(inline)]
pub use arsenal_runtime::faults::{
    CUT_MS_DEFAULT, CUT_MS_MAX, CUT_MS_MIN, Fault, FaultKind, Faults, HealedLinks, NodeFaults,
    begin_cut, end_faults, merge_faults,
};
