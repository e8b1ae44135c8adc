//! `GET /api/v1/cluster/processes/named/{name}`

#[doc(inline)]
pub use arsenal_runtime::node::operations::find::find_processes;
