//! The data folder of a node, which survives its restarts. Only one process uses it at a time.

mod folder;
mod generation;
mod peers;
mod voters;

pub(crate) use folder::{DataDir, DataDirError};
pub(crate) use peers::{Peers, keep as keep_peers};
