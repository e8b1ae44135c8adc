//! Simulation of a whole cluster in one process, on virtual time: to rehearse a network partition
//! on a laptop, and to test thousands of them.

#[doc(inline)]
pub use arsenal_simulation::{Links, Place, TURN, World, ended};

use crate::node::{Node, NodeBuilder};

/// A simulated world whose nodes are complete Arsenal nodes.
pub type SimulatedCluster = arsenal_simulation::SimulatedCluster<NodeBuilder, Node>;

/// Configures a node of a [`SimulatedCluster`], at each of its starts.
pub type MakeNode = arsenal_simulation::MakeNode<NodeBuilder>;

/// A live simulated cluster beside a real node. It follows the wall clock, so that users can watch it, and can be broken
/// and repaired while it runs.
pub mod live {
    #[doc(inline)]
    pub use arsenal_simulation::live::{
        Addressed, ClockStatus, EndedSimulation, LinkSettings, LinkStatus, NODES_MAX, Obstacle,
        SEED_MAX, SPEED_MAX, SPEED_MIN, STEP_MS_MAX, SimulatedNode, SimulatedState, Simulation,
        SimulationError, SimulationStatus, Simulations, Split, Stepped,
    };

    use crate::node::NodeBuilder;

    /// Configures a simulated node, apart from its place in the cluster.
    pub type MakeBuilder = arsenal_simulation::live::MakeBuilder<NodeBuilder>;

    /// The settings of a new simulated cluster.
    pub type SimulationPlan = arsenal_simulation::live::SimulationPlan<NodeBuilder>;
}
