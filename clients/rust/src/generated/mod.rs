//! The built-in operations and their types. `server/tests/server/client` writes these files from the
//! OpenAPI document.

mod alert;
mod audit;
mod blueprint;
mod caller;
mod cluster;
mod clusters;
mod experiment;
mod fault;
mod group;
mod health;
mod node;
mod operation;
mod process;
mod profile;
mod registry;
mod remedy;
mod sandbox;
mod shared;
mod silence;
mod simulation;
mod supervisor;
mod threshold;
mod token;
mod tool;
mod trace;
mod trouble;
mod voter;

pub mod open;

use crate::prelude::*;

pub use alert::*;
pub use audit::*;
pub use blueprint::*;
pub use caller::*;
pub use cluster::*;
pub use clusters::*;
pub use experiment::*;
pub use fault::*;
pub use group::*;
pub use health::*;
pub use node::*;
pub use operation::*;
pub use process::*;
pub use profile::*;
pub use registry::*;
pub use remedy::*;
pub use sandbox::*;
pub use shared::*;
pub use silence::*;
pub use simulation::*;
pub use supervisor::*;
pub use threshold::*;
pub use token::*;
pub use tool::*;
pub use trace::*;
pub use trouble::*;
pub use voter::*;
