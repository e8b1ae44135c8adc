//! The mark of a secret in a schema.

use schemars::Schema;
use serde_json::Value;

use super::schemas::SECRET_BY_TYPE;
use crate::extensions::SECRET;

/// Marks a schema as that of a secret.
pub(crate) fn mark_secret(schema: &mut Schema) {
    let keywords = schema.ensure_object();
    // The type of an optional text is a list: `["string", "null"]`.
    let is_text = match keywords.get("type") {
        Some(Value::Array(kinds)) => kinds.iter().any(|kind| kind == "string"),
        Some(kind) => kind == "string",
        None => false,
    };
    if is_text {
        keywords.entry("format").or_insert_with(|| "password".into());
    }
    // A default, as from `#[serde(default)]`, or an example could show the secret in the document.
    keywords.remove("default");
    keywords.remove("examples");
    keywords.insert(String::from("writeOnly"), Value::Bool(true));
    keywords.insert(SECRET.to_owned(), Value::Bool(true));
}

/// Returns the schema of a parameter with the mark of a secret.
pub fn marked_secret(mut schema: Schema) -> Schema {
    mark_secret(&mut schema);
    schema.remove(SECRET_BY_TYPE);
    schema
}
