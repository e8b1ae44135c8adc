//! `/api/v1/cluster/nodes/{node}/sandbox-shares…`: the requests that the owner of a sandbox sends
//! to each node.

#[doc(inline)]
pub use arsenal_sandbox::operations::shares::{
    end_fault_share, fault_share, hand_over, keep_share, load_share, report_load, report_share,
    restart_share, start_share, stop_load_share, stop_share,
};
