//! The two endpoints as operations, served like in a user's own program: the router of
//! `arsenal_core` with the principal from an external credential check.

use std::sync::Arc;

use arsenal_core::{
    context::{NodeParts, Services},
    membership::{Alone, Mode},
    prelude::*,
    principal::{Principal, Role},
    registry::Registry,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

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
#[derive(Serialize, Deserialize, JsonSchema)]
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

/// Returns the node.
pub fn node() -> Result<Arc<NodeParts>, Box<dyn std::error::Error>> {
    let name: NodeName = "bench".parse()?;
    let cluster = Arc::new(Alone::new(name.clone()));
    let registry = Arc::new(Registry::from_linked()?);
    Ok(Arc::new(NodeParts::new(name, cluster, registry, Services::default(), Mode::Cluster)))
}

/// Returns the node's router. `caller` stands for the result of a credential check.
pub fn app() -> Result<axum::Router, Box<dyn std::error::Error>> {
    let caller = Principal::new("bench", Role::Operate);
    Ok(arsenal_core::http::router(node()?).layer(axum::Extension(caller)))
}
