//! An operation that takes one more value if a variable makes this program its next version.

use std::borrow::Cow;

use arsenal_core::prelude::*;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::Deserialize;

pub(crate) fn is_newer() -> bool {
    std::env::var_os("TEST_NEWER").is_some()
}

fn sizes() -> &'static [&'static str] {
    if is_newer() { &["small", "large", "huge"] } else { &["small", "large"] }
}

#[derive(Debug, Deserialize)]
#[serde(try_from = "String")]
struct Size(String);

impl TryFrom<String> for Size {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        sizes().contains(&text.as_str()).then_some(Self(text)).ok_or("is no size")
    }
}

impl JsonSchema for Size {
    fn schema_name() -> Cow<'static, str> {
        "Size".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({ "type": "string", "enum": sizes() })
    }
}

/// Packs a parcel.
#[operation(get, "/api/v1/test/parcels/{node}", name = "test.parcel", target = node(node))]
async fn parcel(
    /// The node.
    node: NodeName,
    /// The size.
    size: Option<Size>,
) -> Result<String, OperationError> {
    Ok(format!("{} on {node}", size.map_or_else(|| String::from("none"), |size| size.0)))
}
