//! This cluster together with the others in its settings.

pub mod check;
mod chosen;
pub mod compare;
pub mod describe;
pub mod drift;
pub mod export_trace;
pub mod findings;
pub mod list;
#[cfg(feature = "profile-operations")]
pub mod merge_profiles;
mod sessions;
pub mod settings;
pub mod trace;
