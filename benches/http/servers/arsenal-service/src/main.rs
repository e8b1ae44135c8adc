//! The two endpoints as a whole program in the smallest size, which checks a token.

use arsenal::prelude::*;
use schemars::JsonSchema;
use serde::Serialize;

/// An item.
#[derive(Serialize, JsonSchema)]
struct Item {
    id: u64,
    name: String,
    verbose: bool,
    limit: u32,
    tags: Vec<String>,
    note: Option<String>,
}

/// A new item.
#[derive(Serialize, JsonSchema)]
struct NewItem {
    name: String,
    sku: String,
    quantity: u32,
    price_cents: u64,
    active: bool,
    category: String,
    tags: Vec<String>,
    notes: Option<String>,
}

/// Reads an item.
#[operation(get, "/bench/items/{id}", tag = "item")]
async fn get_item(
    /// The id of the item.
    id: u64,
    /// True to include the long texts.
    verbose: bool,
    /// Maximum number of rows.
    #[param(range(min = 1, max = 1000))]
    limit: u32,
) -> Result<Item, OperationError> {
    let (name, tags) = (contract::item_name(id), contract::item_tags());
    Ok(Item { id, name, verbose, limit, tags, note: None })
}

/// Creates an item.
#[operation(post, "/bench/items", tag = "item")]
#[expect(clippy::too_many_arguments, reason = "the fields of the body")]
async fn create_item(
    #[param(length(min = 1, max = 64))] name: String,
    #[param(length(min = 3, max = 32))] sku: String,
    #[param(range(min = 1, max = 10_000))] quantity: u32,
    #[param(range(min = 0, max = 10_000_000))] price_cents: u64,
    active: bool,
    category: String,
    tags: Vec<String>,
    notes: Option<String>,
) -> Result<NewItem, OperationError> {
    Ok(NewItem { name, sku, quantity, price_cents, active, category, tags, notes })
}

fn main() -> std::process::ExitCode {
    arsenal::run()
}
