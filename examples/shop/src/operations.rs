//! The public API. Whoever knows the id of a cart may use it, so a real client chooses a long random one.

use std::time::Duration;

use arsenal::{actors::HandleError, answer::Stream, prelude::*};
use futures_util::StreamExt as _;

use crate::{
    cart::{Cart, CartMessage},
    feed,
    model::{Items, Order, Refusal, Shelves},
    stock::{Stock, StockMessage},
};

/// The time limit for the answer of an actor.
const WITHIN: Duration = Duration::from_secs(4);

/// The errors of a cart, which the documentation of the API lists.
#[derive(Debug, thiserror::Error, OperationError)]
enum CartError {
    #[error(transparent)]
    #[problem(transparent)]
    Refused(#[from] Refusal),
    #[error(transparent)]
    #[problem(transparent)]
    Unreached(#[from] HandleError),
}

/// Lists the products.
#[operation(get, "/products", name = "product.list", access = public)]
async fn list_products() -> Result<Shelves, OperationError> {
    Ok(Stock::singleton().ask(StockMessage::List, WITHIN).await?)
}

/// Shows a cart.
#[operation(get, "/carts/{cart}", name = "cart.show", access = public)]
async fn show_cart(cart: String) -> Result<Items, OperationError> {
    Ok(Cart::entity(&cart)?.ask(CartMessage::Show, WITHIN).await?)
}

/// Sets the number of a product in a cart.
#[operation(put, "/carts/{cart}/items/{product}", name = "cart.put", access = public)]
async fn put_item(
    cart: String,
    #[param(length(max = 100))] product: String,
    /// The number; 0 removes the product.
    #[param(range(max = 100))]
    count: u32,
) -> Result<Items, CartError> {
    let put = |reply| CartMessage::Put(product, count, reply);
    Ok(Cart::entity(&cart)?.ask(put, WITHIN).await??)
}

/// Buys the contents of a cart.
///
/// After a status of 500 or more, repeat the request. The same number is never bought twice.
#[operation(put, "/carts/{cart}/orders/{number}", name = "cart.buy", access = public)]
async fn buy(
    cart: String,
    /// A number that this cart has not used for another order.
    number: u32,
) -> Result<Order, CartError> {
    let check_out = |reply| CartMessage::CheckOut(number, reply);
    Ok(Cart::entity(&cart)?.ask(check_out, WITHIN).await??)
}

/// Follows the sales of all nodes.
#[operation(get, "/sales/live", name = "sale.watch", access = public, stream, concurrency = 100)]
async fn watch_sales() -> Result<impl Stream<Item = Result<Order, OperationError>>, OperationError>
{
    let sales =
        feed::subscribe().await.map_err(|error| OperationError::internal().because(error))?;
    Ok(sales.map(Ok))
}
