//! Children: processes that the cluster keeps running on any node.
//!
//! Operations start them from [blueprints](crate::actors::blueprint). A program adds a rule for
//! where they run by implementing [`Place`].

#[doc(inline)]
pub use arsenal_cluster::supervisor::{Candidate, Candidates, Place};
