//! Not public API: the names that the expansions of the macros refer to.

// The roots of the paths in an expansion.
#[cfg(feature = "node")]
pub use arsenal_cluster;
pub use arsenal_core;

#[cfg(all(feature = "observer", not(feature = "node")))]
pub use {
    // `#[detector]` needs no cluster.
    crate as arsenal_cluster,
    arsenal_actors::__private::observed,
    arsenal_node::findings::{DetectorRegistration, detecting},
};

// With `crate = path`, an expansion takes this crate itself for its root.
#[cfg(feature = "node")]
pub use arsenal_cluster::__private::*;
#[cfg(not(feature = "node"))]
pub use arsenal_core::__private::*;
