//! `GET /api/v1/cluster/activity`

#[doc(inline)]
pub use arsenal_runtime::events::activity;
