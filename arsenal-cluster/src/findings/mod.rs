//! The current problems of the cluster, the time since when they exist, and advice.
//!
//! Each node reports its own problems ([`NodeShare`]). The node that receives the request adds what it knows about the
//! members ([`ClusterFacts`]). Detectors turn these facts into findings. A program adds its own:
//!
//! ```
//! use arsenal_cluster::findings::{Problem, detector};
//! use arsenal_core::context::NodeContext;
//!
//! /// Orders that nobody has packed for an hour.
//! #[detector]
//! async fn late_orders(_context: NodeContext) -> Vec<Problem> {
//!     let late = 12;
//!     if late == 0 {
//!         return Vec::new();
//!     }
//!     vec![
//!         Problem::warning("packing", format!("{late} orders are late"))
//!             .number("orders", late)
//!             .meaning("Customers wait.")
//!             .advice("See if the packing robot works."),
//!     ]
//! }
//! ```

mod evidence;
#[cfg(test)]
#[cfg(feature = "sandboxes")]
mod tests;

use arsenal_core::{context::NodeContext, error::OperationError, frozen};
#[doc(inline)]
pub use arsenal_node::findings::{
    ClusterHealth, FINDINGS_MAX, FindingLevel, HealthReason, HealthVerdict, LookedAt,
    NextOperation, NotJudged, Problem, detector,
};
#[doc(hidden)]
pub use arsenal_node::findings::{Detected, Detecting, DetectorRegistration, detecting};
use arsenal_node::findings::{Detector, Evidence, Inspection, detect};
#[doc(inline)]
pub use arsenal_node::released::{Finding, FindingCode, Findings};
#[cfg(feature = "sandboxes")]
#[doc(inline)]
pub use arsenal_sandbox::findings::{LostShare, StoppedShare};

pub use self::evidence::{ClusterFacts, NodeShare};

/// Returns all findings, the critical ones first. Among findings of the same level, nodes come
/// before processes, and current problems before past failures.
pub fn findings(facts: &ClusterFacts) -> Vec<Finding> {
    let detectors: [Detector; _] = [
        arsenal_runtime::findings::detect,
        arsenal_actors::findings::detect,
        #[cfg(feature = "supervisor")]
        arsenal_supervisor::findings::detect,
        #[cfg(feature = "sandboxes")]
        arsenal_sandbox::findings::detect,
    ];
    let mut evidence = Evidence::default();
    evidence.add(facts);
    evidence.set("at", &facts.partitions.updated_at);
    let found = detect(&evidence, detectors).expect("the facts have the members of all tools");
    frozen::each(found.findings)
}

/// Collects the problems of this node.
///
/// # Errors
///
/// `internal` if the node is about to end.
pub async fn share(context: &NodeContext) -> Result<NodeShare, OperationError> {
    Inspection::of(context)?.report_at(context, None).await?.read()
}
