//! Types that serde alone decodes: all their violations are reported, too.

#![expect(dead_code, reason = "the fields are only decoded")]

use std::collections::BTreeMap;

use arsenal_core::prelude::*;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::json;

use super::{broken_rules, fine, post};

#[derive(Debug, Deserialize, JsonSchema)]
struct Booking {
    guests: u8,
    #[serde(alias = "surname")]
    name: String,
    is_paid: bool,
    #[serde(default)]
    rooms: Vec<Room>,
    #[serde(default)]
    prices: BTreeMap<String, u16>,
    span: Option<(String, u8)>,
    payment: Option<Payment>,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
struct Room {
    floor: i8,
    beds: u8,
}

#[derive(Debug, Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case")]
enum Payment {
    Card { month: u8, year: u8 },
}

/// Accepts a booking.
#[operation(post, "/api/v1/bookings", tag = "booking")]
async fn add_booking(#[param(body)] booking: Booking) -> Result<u8, OperationError> {
    Ok(booking.guests)
}

async fn refused(body: &str) -> Vec<String> {
    broken_rules(post("/api/v1/bookings", body).await)
}

#[tokio::test]
async fn every_invalid_and_every_missing_field_is_reported() {
    let body = r#"{
        "guests": 300, "name": 1, "remark": "ignored", "prices": { "a": -1, "b": 2, "c": "x" },
        "rooms": [{ "floor": 1, "beds": 1 }, { "floor": true, "view": 1 }, {}, 7]
    }"#;
    assert_eq!(
        refused(body).await,
        [
            "/guests type: must be a whole number from 0 to 255, not `300`",
            "/name type: must be a string, not `1`",
            "/prices/a type: must be a whole number from 0 to 65535, not `-1`",
            "/prices/c type: must be a whole number from 0 to 65535, not \"x\"",
            "/rooms/1/floor type: must be a whole number from -128 to 127, not `true`",
            "/rooms/1/view unknown: unknown field `view`; expected `floor` or `beds`",
            "/rooms/1/beds required: is missing",
            "/rooms/2/floor required: is missing",
            "/rooms/2/beds required: is missing",
            "/rooms/3 type: must be an object, not `7`",
            "/is_paid required: is missing",
        ]
    );
}

#[tokio::test]
async fn unknown_fields_are_left_to_serde() {
    let body = r#"{"guests":2,"surname":"A","is_paid":true,"remark":1}"#;
    assert_eq!(fine(post("/api/v1/bookings", body).await), 2);
}

#[tokio::test]
async fn aliases_tuples_and_tagged_enums_cause_no_false_violation() {
    let body = r#"{
        "guests": 1, "surname": "A", "is_paid": true, "span": ["a", 300],
        "payment": { "kind": "card", "month": 300, "year": 300 }
    }"#;
    assert_eq!(
        refused(body).await,
        [
            "/span/1 type: must be a whole number from 0 to 255, not `300`",
            "/payment type: must be a whole number from 0 to 255, not `300`",
        ]
    );
}

#[tokio::test]
async fn an_error_of_the_object_itself_stays() {
    let body = r#"{"guests":1,"guests":2,"name":"A","is_paid":true}"#;
    assert_eq!(refused(body).await, ["/guests duplicate: has the field `guests` twice"]);
}

#[tokio::test]
async fn the_search_is_bounded() {
    let key = "k".repeat(300_000);
    let rooms = vec![json!({ "floor": true, "beds": true }); 10_000];
    let body = json!({ "rooms": rooms, "prices": { key: vec![0; 10_000] } });
    assert_eq!(refused(&body.to_string()).await.len(), 50);
}
