//! `GET /api/v1/cluster/activity`

pub use crate::released::events::activity;
