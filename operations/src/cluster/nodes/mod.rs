//! `/api/v1/cluster/nodes/{node}…`

#[cfg(feature = "cluster")]
pub mod departures;
#[cfg(feature = "cluster")]
pub mod describe;
#[cfg(feature = "cluster")]
pub mod drain;
#[cfg(feature = "cluster")]
pub mod health;
#[cfg(feature = "cluster")]
pub mod inspect;
#[cfg(feature = "cluster")]
pub mod process_plans;
#[cfg(feature = "cluster")]
pub mod processes;
#[cfg(feature = "sandboxes")]
pub mod sandbox_shares;
#[cfg(feature = "sandboxes")]
pub mod sandboxes;
