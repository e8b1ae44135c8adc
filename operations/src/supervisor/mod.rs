//! `/api/v1/supervisor/…`: children that run somewhere in the cluster, whatever happens to single nodes.

pub mod backup;
pub mod children;
pub mod delete_record;
pub mod drain;
pub mod pause;
pub mod rebalance;
pub mod restore;
pub mod resume;
pub mod salvage;
pub mod show;
pub mod undrain;
pub mod what_if;
