//! `GET /api/v1/cluster/failures`

#[doc(inline)]
pub use arsenal_actors::operations::process_failures;
