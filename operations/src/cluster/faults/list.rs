//! `GET /api/v1/cluster/faults`

#[doc(inline)]
pub use arsenal_runtime::faults::operations::list::{call_list_faults, list_faults};
