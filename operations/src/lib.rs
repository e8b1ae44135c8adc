//! The operations that Arsenal ships. Each has its own file, in folders that follow the paths.

pub mod blueprints;
pub mod caller;
pub mod cluster;
pub mod groups;
pub mod health;
pub mod horde;
pub mod operations;
pub mod processes;
pub mod registry;
pub mod simulation;
pub mod supervisor;
pub mod supervisors;
pub mod tools;
pub mod traces;
