//! The operations of a picture gallery, which use each feature of an API for the public once.
//!
//! Every name is a member, whose token is `token-of-NAME` and whose password is `password-of-NAME`.

mod accounts;
mod albums;
mod contract;
mod files;
mod pages;

pub use accounts::{Member, Partner};
pub use contract::{head, shape_error};
pub use files::Folder;
