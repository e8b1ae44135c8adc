//! `/api/v1/health/…`

pub mod alerts;
pub mod history;
pub mod history_shares;
pub mod metrics;
mod released;
#[cfg(feature = "remedy-operations")]
pub mod remedies;
pub mod silences;
pub mod thresholds;
#[cfg(feature = "processes")]
pub mod top;
