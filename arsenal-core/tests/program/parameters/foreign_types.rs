//! Types of other crates: without a schema, in another format, or numbers that Arsenal does not know.

use std::{fmt, num::NonZeroU8, ops::Mul};

use arsenal_core::{prelude::*, request::Patch};
use chrono::{DateTime, NaiveDate, NaiveDateTime, NaiveTime, Utc, serde::ts_seconds};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::{broken_rules, document, fine, get, post, violations};

/// Stands for `Decimal`: it keeps all digits, and has none of Arsenal's traits.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
struct Decimal(String);

impl fmt::Display for Decimal {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl Mul for Decimal {
    type Output = Self;

    fn mul(self, other: Self) -> Self {
        Self(format!("{self}*{other}"))
    }
}

#[derive(Debug, Serialize, Parameters)]
struct Price(#[param(range(min = 0.01))] Decimal);

#[derive(Debug, Serialize, Parameters)]
struct Offer {
    #[param(schema = i64, default = DateTime::UNIX_EPOCH)]
    #[serde(with = "ts_seconds")]
    since: DateTime<Utc>,
    #[param(schema = Vec<String>, format = "date")]
    holidays: Option<Vec<NaiveDate>>,
    #[param(range(max = 100))]
    #[serde(skip_serializing_if = "Patch::is_keep")]
    discount: Patch<Option<Decimal>>,
    #[param(items(range(min = 0)))]
    fees: Option<Vec<Decimal>>,
    #[param(range(max = 5))]
    price: Option<Price>,
    #[param(range(max = 5))]
    count: Option<NonZeroU8>,
}

/// Shows an offer.
#[operation(post, "/api/v1/offers", tag = "offer")]
async fn add_offer(#[param(body)] offer: Offer) -> Result<Offer, OperationError> {
    Ok(offer)
}

/// Shows moments.
#[operation(get, "/api/v1/offers", tag = "offer")]
async fn list_offers(
    #[param(schema = String, format = "date")] day: NaiveDate,
    #[param(schema = String, format = "partial-time")] hour: Option<NaiveTime>,
    #[param(schema = String, format = "partial-date-time")] local: Option<NaiveDateTime>,
    #[param(schema = String, format = "date-time")] moment: Option<DateTime<Utc>>,
    #[param(schema = i64, with = chrono::serde::ts_seconds_option)] until: Option<DateTime<Utc>>,
) -> Result<Value, OperationError> {
    Ok(json!([day, hour, local, moment, until]))
}

#[tokio::test]
async fn a_type_without_a_schema_is_an_argument() {
    let answer = fine(get("/api/v1/offers?day=2026-01-31&until=60").await);
    assert_eq!(answer, json!(["2026-01-31", null, null, null, "1970-01-01T00:01:00Z"]));
    assert_eq!(fine(post("/api/v1/offers", "{}").await)["since"], 0);
    assert_eq!(fine(post("/api/v1/offers", r#"{"since":60}"#).await)["since"], 60);
    let document = document().await;
    let parameters = &document["paths"]["/api/v1/offers"]["get"]["parameters"];
    assert_eq!(parameters[0]["schema"], json!({ "type": "string", "format": "date" }));
    assert_eq!(
        (&parameters[0]["required"], &parameters[1]["required"]),
        (&json!(true), &json!(false))
    );
    assert_eq!(document["components"]["schemas"]["Offer"]["properties"]["since"]["default"], 0);
}

#[tokio::test]
async fn the_advice_for_a_bad_moment_is_accepted() {
    let names = ["day", "hour", "local", "moment"];
    let wrong = violations(get("/api/v1/offers?day=x&hour=x&local=x&moment=x").await);
    assert_eq!(wrong[0], "query day : must be a date, such as 2026-01-31");
    let advised = names.iter().zip(&wrong).map(|(name, violation)| {
        let example = violation.split_once("such as ").unwrap().1.split(';').next().unwrap();
        format!("{name}={example}")
    });
    let answer =
        fine(get(&format!("/api/v1/offers?{}", advised.collect::<Vec<_>>().join("&"))).await);
    assert_eq!(answer[3], "2026-01-31T12:30:00Z");
    assert_eq!(
        broken_rules(post("/api/v1/offers", r#"{"holidays":["2026-01-01","2026-13-01"]}"#).await),
        ["/holidays/1 type: must be a date, such as 2026-01-31"]
    );
}

#[tokio::test]
async fn ranges_apply_to_foreign_numbers() {
    fine(post("/api/v1/offers", r#"{"discount":"100.00","fees":["0"],"price":"0.01"}"#).await);
    fine(post("/api/v1/offers", r#"{"discount":null}"#).await);
    let body = r#"{"discount":"100.000000000000000001","fees":["1","-0.5"],"price":"0","count":6}"#;
    assert_eq!(
        broken_rules(post("/api/v1/offers", body).await),
        [
            "/discount maximum 100: must be at most 100",
            "/fees/1 minimum 0: must be at least 0",
            "/price minimum 0.01: must be at least 0.01",
            "/count maximum 5: must be at most 5",
        ]
    );
    let too_high = broken_rules(post("/api/v1/offers", r#"{"price":"5.5"}"#).await);
    assert_eq!(too_high, ["/price maximum 5: must be at most 5"]);
}
