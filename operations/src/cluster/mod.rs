//! `/api/v1/cluster/…`

pub mod activity;
pub mod connections;
pub mod distribution;
pub mod events;
pub mod failures;
pub mod faults;
pub mod findings;
pub mod health;
pub mod mode;
pub mod nodes;
pub mod partitions;
pub mod processes;
pub mod round_trips;
pub mod sandboxes;
pub mod status;
pub mod supervision_trees;
pub mod topology;
pub mod voters;
