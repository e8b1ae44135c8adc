//! Files with credentials and state: written whole, and checked for who may read them.

mod private_file;
mod public_file;
mod whole_file;

pub use private_file::{
    PrivateFileError, read as read_private, read_or_create as read_or_create_private,
};
pub use public_file::read_public;
pub use whole_file::{UNFINISHED, replace};
