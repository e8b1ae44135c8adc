//! `GET /api/v1/cluster/processes/named/{name}`

#[doc(inline)]
pub use arsenal_actors::operations::find_processes;
