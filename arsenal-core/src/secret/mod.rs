//! Values that Arsenal uses, but never shows.
//!
//! The mark of a secret is a keyword of its schema, so it follows a type into lists, enums and other types, and reaches
//! clients with the document. Values are stored and sent between nodes as they are, and hidden where they are shown.

mod arguments;

use schemars::{Schema, transform::Transform};
use serde_json::Value;

#[doc(hidden)]
pub use arguments::NestedSecrets;
pub use arguments::arguments_without_secrets;

pub use crate::extensions::{HIDDEN, SECRET};
#[doc(hidden)]
pub use crate::hiding::Secrets;
use crate::principal::Principal;

/// Marks a field of a state or of a reply as secret: `#[schemars(transform = Secret)]`. A parameter has
/// `#[param(secret)]` instead.
#[derive(Clone, Copy, Debug)]
pub struct Secret;

impl Transform for Secret {
    fn transform(&mut self, schema: &mut Schema) {
        let keywords = schema.ensure_object();
        let is_text = keywords.get("type").is_some_and(|kind| {
            kind == "string" || kind.as_array().is_some_and(|all| all.contains(&"string".into()))
        });
        if is_text {
            keywords.entry("format").or_insert_with(|| "password".into());
        }
        // `#[serde(default)]` puts a value there.
        keywords.remove("default");
        keywords.remove("examples");
        keywords.insert(String::from("writeOnly"), Value::Bool(true));
        keywords.insert(SECRET.to_owned(), Value::Bool(true));
    }
}

/// Returns true if a node calls for work of its own. That a request comes from a peer says nothing, because nodes
/// forward those of their clients.
#[doc(hidden)]
pub fn is_node(caller: &Principal) -> bool {
    let node = Principal::node();
    caller.name() == node.name() && caller.role() == node.role()
}
