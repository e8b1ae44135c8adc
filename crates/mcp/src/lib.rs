//! The operations of a program or a cluster as tools, resources and prompts of the Model Context Protocol (MCP).
//!
//! [`router`] adds the endpoint `/mcp` to a node. [`serve_stdio`] passes the requests of a client
//! that speaks over standard input and output to that endpoint.
//!
//! Few tools are enough for all operations: a client searches for an operation, reads its
//! description and runs it. Each operation of the user's own program is a tool of its own.
//!
//! An *outsider* is a client without a token of Arsenal: anonymous, or a caller whom the program identifies. It sees only the
//! open operations, and those for its own runs.

mod admission;
mod arguments;
mod calls;
mod cancellations;
mod catalogue;
mod echo;
mod handler;
mod places;
mod problem;
mod profile;
mod prompts;
mod resources;
mod routes;
mod stdio;
#[cfg(test)]
mod tests;
mod tools;

pub use profile::{InvalidProfile, Profile};
pub use routes::{PATH, is_served, router};
pub use stdio::{StdioServer, serve_stdio, serve_stdio_with_headers};

arsenal_core::own_crate!();
// The client does not depend on core, so it cannot mark itself.
arsenal_core::own_crate!("arsenal-client");
