//! A whole cluster in one process, on virtual time, for tests that cut links and kill nodes.

#[doc(inline)]
pub use arsenal_cluster::simulation::{Links, MakeNode, Place, SimulatedCluster, World};
