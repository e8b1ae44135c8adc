//! `#[operation]`, and the derives for its arguments and errors.

use arsenal::{self as renamed, prelude::*, testing};
use serde_json::json;

#[derive(Parameters)]
struct Party {
    #[param(range(min = 1, max = 8))]
    guests: u32,
}

#[derive(Debug, thiserror::Error, OperationError)]
#[error("the table is taken")]
#[problem(status = 409)]
struct Taken;

/// Books a table.
#[operation(post, "/api/v1/tables/{number}/bookings", name = "table.book")]
async fn book_table(number: u32, #[param(flatten)] party: Party) -> Result<u32, Taken> {
    if number == 1 { Err(Taken) } else { Ok(party.guests) }
}

#[derive(Parameters)]
#[param(crate = renamed)]
struct Tip {
    #[param(default = 10)]
    percent: u32,
}

/// Clears a table.
#[operation(post, "/api/v1/tables/clear", name = "table.clear", crate = renamed)]
async fn clear_table(#[param(flatten)] tip: Tip) -> Result<u32, OperationError> {
    Ok(tip.percent)
}

#[tokio::test]
async fn an_operation_has_its_rules_and_its_errors() {
    let book = |number: u32, guests: u32| {
        testing::call::<u32>("table.book", json!({ "number": number, "guests": guests }))
    };
    assert_eq!(book(2, 4).await.unwrap(), 4);
    assert_eq!(book(2, 9).await.unwrap_err().violations()[0].name, "guests");
    let taken = book(1, 4).await.unwrap_err();
    assert_eq!((taken.status(), taken.code().as_str()), (409, "arsenal.taken"));
}

#[tokio::test]
async fn the_crate_can_have_another_name() {
    assert_eq!(testing::call::<u32>("table.clear", json!({})).await.unwrap(), 10);
}
