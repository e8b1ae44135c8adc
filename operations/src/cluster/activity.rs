//! `GET /api/v1/cluster/activity`

pub use crate::cluster::released::events::activity;
