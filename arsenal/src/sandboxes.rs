//! Sandboxes: trees of processes over several nodes, apart from all others.
//!
//! Operations create them from [blueprints](crate::actors::blueprint). A program's own operation
//! takes one as an argument by its [`SandboxId`].

#[doc(inline)]
pub use arsenal_cluster::sandbox::{InvalidSandboxId, SandboxId};
