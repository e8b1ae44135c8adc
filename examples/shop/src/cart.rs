//! A cart for each customer. It lives in memory while it is used, and in the database otherwise.

use std::time::Duration;

use arsenal::{actors::Durable, prelude::*};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    database::Database,
    feed,
    model::{Items, Order, OrderId, Refusal},
    payer::{Payer, PayerMessage},
    stock::{Stock, StockMessage},
};

/// The interval at which a changed cart is saved. A node that is killed loses the changes since then.
const SAVE_EVERY: Duration = Duration::from_secs(5);

/// The time limit for each step of an order.
const STEP_WITHIN: Duration = Duration::from_secs(3);

/// Maximum number of different products in a cart.
const PRODUCTS_MAX: usize = 100;

#[derive(ArsenalMessage)]
#[message(cluster)]
pub(crate) enum CartMessage {
    /// Sets the number of a product.
    Put(String, u32, RpcReplyPort<Result<Items, Refusal>>),
    Show(RpcReplyPort<Items>),
    /// Buys the contents, as the order with this number.
    CheckOut(u32, RpcReplyPort<Result<Order, Refusal>>),
    SaveTimer,
}

pub(crate) struct Cart {
    id: String,
    database: Database,
}

/// `process state cart/ID` shows this.
#[derive(ArsenalState, Serialize, JsonSchema)]
pub(crate) struct Contents {
    items: Items,
    is_saved: bool,
}

/// The cart of one customer.
#[blueprint(actor = Cart)]
fn cart(id: String, #[state] database: Database) -> Child {
    Child::durable(Cart { id, database })
}

impl Durable for Cart {
    async fn load(&self, _epoch: u64) -> Result<Items, ActorProcessingErr> {
        self.database.cart(self.id.clone()).await
    }

    async fn save(&self, contents: &Contents, _epoch: u64) -> Result<(), ActorProcessingErr> {
        if contents.is_saved {
            return Ok(());
        }
        self.database.save_cart(self.id.clone(), contents.items.clone()).await
    }
}

impl Actor for Cart {
    type Msg = CartMessage;
    type State = Contents;
    type Arguments = Items;

    async fn pre_start(
        &self,
        myself: ActorRef<CartMessage>,
        items: Items,
    ) -> Result<Contents, ActorProcessingErr> {
        // A timer does not move with its actor, so each start sets it.
        myself.send_interval(SAVE_EVERY, || CartMessage::SaveTimer);
        Ok(Contents { items, is_saved: true })
    }

    async fn handle(
        &self,
        _: ActorRef<CartMessage>,
        message: CartMessage,
        contents: &mut Contents,
    ) -> Result<(), ActorProcessingErr> {
        // A reply is dropped if its caller has given up.
        match message {
            CartMessage::Put(product, count, reply) => {
                drop(reply.send(contents.put(product, count)));
            }
            CartMessage::Show(reply) => drop(reply.send(contents.items.clone())),
            CartMessage::CheckOut(number, reply) => {
                let outcome = self.check_out(number, contents).await.unwrap_or_else(|error| {
                    tracing::warn!(%error, "an order was interrupted");
                    Err(Refusal::Interrupted)
                });
                drop(reply.send(outcome));
            }
            CartMessage::SaveTimer => match self.save(contents, 0).await {
                Ok(()) => contents.is_saved = true,
                Err(error) => tracing::warn!(%error, "a cart was not saved"),
            },
        }
        Ok(())
    }
}

impl Cart {
    /// Reserves, pays and completes an order. Each step recognises an order that it has seen, so the customer can repeat
    /// the request after any interruption.
    async fn check_out(
        &self,
        number: u32,
        contents: &mut Contents,
    ) -> Result<Result<Order, Refusal>, ActorProcessingErr> {
        let id = OrderId { cart: self.id.clone(), number };
        let reserve = |reply| StockMessage::Reserve(id.clone(), contents.items.clone(), reply);
        let order = match Stock::singleton().ask(reserve, STEP_WITHIN).await? {
            Ok(order) => order,
            refused => return Ok(refused),
        };
        let charge = |reply| PayerMessage::Charge(id.clone(), order.cents, reply);
        if let Err(declined) = Payer::pool().by_turns().ask(charge, STEP_WITHIN).await? {
            Stock::singleton().ask(|reply| StockMessage::Cancel(id, reply), STEP_WITHIN).await?;
            return Ok(Err(declined));
        }
        // The customer may have added products since an interrupted attempt.
        let mut rest = contents.items.clone();
        rest.retain(|product, _| !order.items.contains_key(product));
        if self.database.complete(id, rest.clone()).await? {
            *contents = Contents { items: rest, is_saved: true };
            feed::publish(&order);
        }
        Ok(Ok(order))
    }
}

impl Contents {
    fn put(&mut self, product: String, count: u32) -> Result<Items, Refusal> {
        if count == 0 {
            self.items.remove(&product);
        } else if self.items.len() < PRODUCTS_MAX || self.items.contains_key(&product) {
            self.items.insert(product, count);
        } else {
            return Err(Refusal::FullCart);
        }
        self.is_saved = false;
        Ok(self.items.clone())
    }
}
