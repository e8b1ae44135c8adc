//! `/api/v1/cluster/voters/…`

pub mod held;
pub mod repair;
pub mod replace;
