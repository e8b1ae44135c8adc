//! The Rust type of a value.

use proc_macro2::TokenStream;
use quote::quote;
use serde_json::Value;

use crate::client::{
    document::{Document, items, members, reference},
    names::pascal,
};

/// Schemas whose types the client has by hand, with the names of the types.
const BY_HAND: [(&str, &str); 4] = [
    ("Failure", "NodeFailure"),
    ("NodeCount", "NodeCount"),
    ("Problem", "Problem"),
    ("Violation", "Violation"),
];

impl Document {
    /// Returns the type of a value that is not null. A schema that Rust has no simple type for
    /// becomes any JSON.
    pub(crate) fn kind(&self, schema: &Value) -> TokenStream {
        if let Some(name) = reference(schema) {
            return self.named(name);
        }
        if let Some(only) = only_choice(schema) {
            return self.kind(only);
        }
        if let Some(data) = inner(schema, &["data", "failures", "failures_omitted", "nodes"]) {
            let data = self.kind(data);
            return quote!(Gathered<#data>);
        }
        if let Some(data) = inner(schema, &["data", "node"]) {
            let data = self.kind(data);
            return quote!(FromNode<#data>);
        }
        match schema["type"].as_str().unwrap_or_default() {
            "string" => quote!(String),
            "boolean" => quote!(bool),
            "integer" => integer(schema),
            "number" if schema["format"] == "float" => quote!(f32),
            "number" => quote!(f64),
            "array" => {
                let item = self.item(&schema["items"]);
                quote!(Vec<#item>)
            }
            "object" if schema.get("properties").is_none() => {
                let value = self.item(&schema["additionalProperties"]);
                quote!(BTreeMap<String, #value>)
            }
            _ => quote!(Value),
        }
    }

    /// Returns the type of a value in a list, which may be null.
    fn item(&self, schema: &Value) -> TokenStream {
        let kind = self.kind(schema);
        if is_nullable(schema) { quote!(Option<#kind>) } else { kind }
    }

    fn named(&self, name: &str) -> TokenStream {
        if let Some(item) = self.page_item(name) {
            return quote!(Page<#item>);
        }
        let by_hand = BY_HAND.iter().find(|(schema, _)| *schema == name);
        let ours = pascal(by_hand.map_or(name, |(_, ours)| ours));
        if by_hand.is_some() { quote!(crate::#ours) } else { quote!(#ours) }
    }

    /// Returns the type of the rows if a schema is a page and nothing more.
    fn page_item(&self, name: &str) -> Option<TokenStream> {
        let rows = inner(self.schema(name), &["items", "next_cursor"])?;
        Some(self.kind(&rows["items"]))
    }

    /// Returns true if the client has a type for the schema without generating one.
    pub(crate) fn is_by_hand(&self, name: &str) -> bool {
        BY_HAND.iter().any(|(schema, _)| *schema == name) || self.page_item(name).is_some()
    }
}

/// Returns true if null is allowed.
pub(crate) fn is_nullable(schema: &Value) -> bool {
    schema["nullable"] == true || items(&schema["anyOf"]).any(is_nullable)
}

/// Returns the only choice of a schema, apart from null.
fn only_choice(schema: &Value) -> Option<&Value> {
    let mut choices = ["allOf", "anyOf", "oneOf"]
        .into_iter()
        .flat_map(|keyword| items(&schema[keyword]))
        .filter(|choice| !is_nullable(choice));
    choices.next().filter(|_| choices.next().is_none())
}

/// Returns the schema of the first field if an object has exactly these fields.
fn inner<'a>(schema: &'a Value, fields: &[&str]) -> Option<&'a Value> {
    let properties = &schema["properties"];
    members(properties)
        .map(|(name, _)| name)
        .eq(fields.iter().copied())
        .then(|| &properties[fields[0]])
}

fn integer(schema: &Value) -> TokenStream {
    let is_unsigned = schema["minimum"].as_i64().is_some_and(|minimum| minimum >= 0);
    match schema["format"].as_str().unwrap_or_default() {
        "uint8" => quote!(u8),
        "uint16" => quote!(u16),
        "uint32" => quote!(u32),
        "int32" if !is_unsigned => quote!(i32),
        "" if is_unsigned && schema["maximum"].as_u64() <= Some(u32::MAX.into()) => quote!(u32),
        _ if is_unsigned => quote!(u64),
        _ => quote!(i64),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn every_schema_has_a_type() {
        let page = json!({ "properties": { "items": { "type": "array", "items": { "type": "string" } }, "next_cursor": {} } });
        let document = Document(json!({ "components": { "schemas": { "PageOfString": page } } }));
        let texts = json!({ "type": "array", "items": { "type": "string" } });
        for (schema, expected) in [
            (json!({ "type": "integer", "format": "int64" }), "i64"),
            (json!({ "type": "integer", "format": "int64", "minimum": 0 }), "u64"),
            (json!({ "type": "integer", "format": "uint32", "minimum": 0 }), "u32"),
            (
                json!({ "allOf": [{ "$ref": "#/components/schemas/Failure" }] }),
                "crate::NodeFailure",
            ),
            (json!({ "$ref": "#/components/schemas/PageOfString" }), "Page<String>"),
            (json!({ "anyOf": [texts, { "enum": [null], "nullable": true }] }), "Vec<String>"),
            (json!({ "anyOf": [texts, { "type": "string" }] }), "Value"),
            (json!({ "type": "object", "additionalProperties": true }), "BTreeMap<String,Value>"),
            (
                json!({ "type": "object", "additionalProperties": texts }),
                "BTreeMap<String,Vec<String>>",
            ),
            (json!({ "properties": { "data": texts, "node": {} } }), "FromNode<Vec<String>>"),
            (
                json!({ "items": { "type": "number", "nullable": true }, "type": "array" }),
                "Vec<Option<f64>>",
            ),
            (json!({}), "Value"),
        ] {
            assert_eq!(document.kind(&schema).to_string().replace(' ', ""), expected, "{schema}");
        }
    }
}
