//! `POST /api/v1/health/alerts/shares`: the request with which a node tells its alerts to the others.

#[doc(inline)]
pub use arsenal_node::alerts::share_alerts;
