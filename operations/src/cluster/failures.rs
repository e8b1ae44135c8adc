//! `GET /api/v1/cluster/failures`

#[doc(inline)]
pub use arsenal_runtime::node::operations::failures::process_failures;
