//! `/api/v1/supervisor/…`: children that run somewhere in the cluster, whatever happens to single nodes.

pub mod backup;
#[cfg(feature = "supervisor")]
pub mod children;
pub mod delete_record;
#[cfg(feature = "supervisor")]
pub mod drain;
#[cfg(feature = "supervisor")]
mod entities;
#[cfg(feature = "supervisor")]
pub mod groups;
#[cfg(feature = "supervisor")]
pub mod pause;
#[cfg(feature = "supervisor")]
pub mod rebalance;
pub mod restore;
#[cfg(feature = "supervisor")]
pub mod resume;
pub mod salvage;
mod sent_records;
#[cfg(feature = "supervisor")]
pub mod show;
#[cfg(feature = "supervisor")]
pub mod undrain;
#[cfg(feature = "supervisor")]
pub mod what_if;
