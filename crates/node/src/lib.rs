//! **What every node of Arsenal has**, with or without actors and other nodes.
//!
//! This crate knows neither an actor library, nor a way to reach other nodes, nor any tool. Those come in through small
//! traits: [`Settings`], [`health::Probe`], [`findings::Inspector`] and [`component::Component`].
//!
//! Its items are public for the other crates of Arsenal. Programs may rely on those that `arsenal` and
//! `arsenal-cluster` re-export.

pub mod acting;
pub mod alerts;
mod assembly;
mod background;
pub mod component;
pub mod dry_run;
pub mod findings;
pub mod health;
pub mod load;
pub mod memory;
mod node;
pub mod outage;
mod readable;
pub mod released;

pub use arsenal_access::settings::Settings;
pub use assembly::Assembly;
pub use background::BACKGROUND_MAX;
pub use node::{Node, NodeBasics, service};
pub use readable::readable;

arsenal_core::own_crate!(built_ins);
arsenal_core::own_crate!(built_ins, "arsenal-health");
