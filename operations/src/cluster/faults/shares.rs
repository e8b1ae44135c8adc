//! `/api/v1/cluster/nodes/{node}/faults…`: the requests to each end of a link.

#[doc(inline)]
pub use arsenal_runtime::faults::operations::shares::{begin_share, end_shares, relay_end};
