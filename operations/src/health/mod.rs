//! `/api/v1/health/…`

pub mod alerts;
pub mod history;
pub mod history_shares;
pub mod metrics;
pub mod silences;
pub mod thresholds;
#[cfg(feature = "processes")]
pub mod top;
