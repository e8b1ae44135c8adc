//! Generic structs of parameters, and the spelling of their fields.

use arsenal_core::prelude::*;
use serde::Serialize;
use serde_json::{Value, json};

use super::{document, fine, get, post, violations};

#[derive(Debug, Serialize, Parameters)]
#[serde(rename_all = "camelCase")]
#[expect(clippy::struct_field_names, reason = "the test needs names of two words")]
struct Wrapped<T> {
    wrapped_value: T,
    #[param(length(max = 2))]
    #[serde(skip_serializing_if = "Option::is_none")]
    other_values: Option<Vec<T>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    next: Option<Box<Self>>,
}

#[derive(Debug, Serialize, Parameters)]
#[serde(rename_all = "camelCase")]
struct Cat {
    #[param(range(max = 9))]
    lives_left: u8,
}

#[derive(Debug, Parameters)]
#[param(rename_all = "kebab-case")]
struct Paged<Filter, const SIZE_MAX: usize = 10> {
    #[param(flatten)]
    filter: Filter,
    #[param(range(max = SIZE_MAX), default = SIZE_MAX)]
    page_size: usize,
}

#[derive(Debug, Parameters)]
struct NonEmpty<T>(#[param(length(min = 1))] Vec<T>);

/// Shows wrapped values.
#[operation(post, "/api/v1/parcels", tag = "parcel")]
async fn add_parcel(
    cat: Wrapped<Cat>,
    count: Option<Wrapped<u8>>,
    litter: Option<NonEmpty<Cat>>,
) -> Result<Value, OperationError> {
    Ok(json!([cat, count, litter.map(|litter| litter.0)]))
}

/// Shows a flattened struct.
#[operation(get, "/api/v1/parcels", tag = "parcel")]
async fn list_parcels(#[param(flatten)] page: Paged<Cat, 20>) -> Result<Value, OperationError> {
    Ok(json!([page.filter, page.page_size]))
}

#[tokio::test]
async fn fields_are_read_and_written_in_one_spelling() {
    let cat = json!({ "wrappedValue": { "livesLeft": 9 }, "next": { "wrappedValue": { "livesLeft": 1 } } });
    let count = json!({ "wrappedValue": 1, "otherValues": [2] });
    let body = json!({ "cat": cat, "count": count }).to_string();
    assert_eq!(fine(post("/api/v1/parcels", &body).await), json!([cat, count, null]));
}

#[tokio::test]
async fn all_mistakes_inside_of_a_generic_field_are_reported() {
    let body = r#"{
        "cat": { "wrappedValue": { "lives_left": 1 }, "otherValues": [{ "livesLeft": 10 }] },
        "count": { "wrappedValue": 1, "otherValues": [1, 2, 3] },
        "litter": []
    }"#;
    assert_eq!(
        violations(post("/api/v1/parcels", body).await),
        [
            "body cat /cat/wrappedValue/livesLeft: is missing",
            "body cat /cat/wrappedValue/lives_left: is not a field of `Cat`; did you mean `livesLeft`?",
            "body cat /cat/otherValues/0/livesLeft: must be at most 9",
            "body count /count/otherValues: must have a length of at most 2",
            "body litter /litter: must have a length of at least 1",
        ]
    );
}

#[tokio::test]
async fn a_generic_struct_can_flatten_its_argument() {
    assert_eq!(fine(get("/api/v1/parcels?livesLeft=3").await), json!([{ "livesLeft": 3 }, 20]));
    assert_eq!(
        violations(get("/api/v1/parcels?page-size=21").await),
        ["query livesLeft : is missing", "query page-size : must be at most 20"]
    );
}

#[tokio::test]
async fn each_instance_has_a_schema_of_its_own() {
    let schemas = &document().await["components"]["schemas"];
    assert_eq!(schemas["WrappedOfUint8"]["properties"]["wrappedValue"]["type"], "integer");
    let of_cat = &schemas["WrappedOfCat"]["properties"]["wrappedValue"];
    assert_eq!(of_cat["$ref"], "#/components/schemas/Cat");
}
