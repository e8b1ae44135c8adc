//! Values that Arsenal uses, but never shows.
//!
//! The mark of a secret is a keyword of its schema, so it follows a type into lists, enums and other types, and reaches
//! clients with the document. Values are stored and sent between nodes as they are, and hidden where they are shown.

mod arguments;
mod texts;

pub use arguments::arguments_without_secrets;
#[doc(hidden)]
pub use arguments::{NestedSecrets, copy_plain_arguments};
use schemars::{Schema, transform::Transform};
#[doc(hidden)]
pub use texts::{
    is_secret_name, remember_secret, text_without_known_secrets, text_without_secrets,
};

pub use crate::extensions::{HIDDEN, SECRET};
#[doc(hidden)]
pub use crate::hiding::Secrets;
use crate::{openapi::mark_secret, principal::Principal};

/// Marks a field of a state or of a reply as secret: `#[schemars(transform = Secret)]`. A parameter has
/// `#[param(secret)]` instead.
#[derive(Clone, Copy, Debug)]
pub struct Secret;

impl Transform for Secret {
    fn transform(&mut self, schema: &mut Schema) {
        mark_secret(schema);
    }
}

/// Returns true if the caller is a node that works on its own behalf.
///
/// It is not enough that a request comes from a peer, because nodes also forward the requests of their clients.
#[doc(hidden)]
pub fn is_node(caller: &Principal) -> bool {
    let node = Principal::node();
    caller.name() == node.name() && caller.role() == node.role()
}
