//! The data folder of a node, which survives its restarts. Only one process uses it at a time.

mod folder;
mod generation;
mod peers;
mod private_file;
mod voters;
mod whole_file;

pub(crate) use folder::{DataDir, DataDirError, create};
pub(crate) use peers::{Peers, keep as keep_peers};
pub(crate) use private_file::{
    PrivateFileError, read as read_private, read_or_create as read_or_create_private,
};
