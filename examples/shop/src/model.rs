//! The values of the shop. Their derives of serde carry them to clients, between nodes, and into the database.

use std::collections::BTreeMap;

use arsenal::OperationError;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// The numbers of products, by their names.
pub(crate) type Items = BTreeMap<String, u32>;

/// The products, by their names.
pub(crate) type Shelves = BTreeMap<String, Product>;

/// A product in the stock.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct Product {
    /// The price.
    pub(crate) cents: u32,
    /// The number that can still be bought.
    pub(crate) available: u32,
}

/// The id of an order. The customer chooses the number, so that a repeated request finds the same order.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct OrderId {
    pub(crate) cart: String,
    pub(crate) number: u32,
}

/// The contents of an order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct Order {
    /// The numbers of products, by their names.
    pub(crate) items: Items,
    /// The price of all of them.
    pub(crate) cents: u32,
}

/// The reason why an order was not completed.
#[derive(Debug, Serialize, Deserialize, thiserror::Error, OperationError)]
pub(crate) enum Refusal {
    /// The cart is empty.
    #[error("the cart is empty")]
    #[problem(status = 409)]
    EmptyCart,
    /// The cart has as many different products as it can.
    #[error("the cart is full")]
    #[problem(status = 409)]
    FullCart,
    /// The stock has too few of a product.
    #[error("`{0}` is sold out")]
    #[problem(status = 409)]
    SoldOut(String),
    /// The bank does not pay.
    #[error("the bank has declined the payment")]
    #[problem(status = 402)]
    Declined,
    /// The order is not complete yet.
    #[error("the order was interrupted")]
    #[problem(status = 503, suggestion = "repeat the request, with the same number")]
    Interrupted,
}
