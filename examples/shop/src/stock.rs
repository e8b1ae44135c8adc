//! The stock. It is strict, so it can decide from its memory, and it writes each change before it replies.

use arsenal::{actors::Durable, prelude::*};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};

use crate::{
    database::Database,
    model::{Items, Order, OrderId, Refusal, Shelves},
};

#[derive(ArsenalMessage)]
#[message(cluster)]
pub(crate) enum StockMessage {
    List(RpcReplyPort<Shelves>),
    /// Sets products aside for an order, unless that was done before.
    Reserve(OrderId, Items, RpcReplyPort<Result<Order, Refusal>>),
    /// Takes back the products of an order that was not paid.
    Cancel(OrderId, RpcReplyPort<()>),
}

pub(crate) struct Stock {
    database: Database,
}

pub(crate) struct Inventory {
    shelves: Shelves,
    /// Goes with each write. The database refuses it once a later stock has started.
    epoch: u64,
}

/// Keeps the products, and sells none of them twice.
#[blueprint(actor = Stock)]
fn stock(#[state] database: Database) -> Child {
    Child::durable(Stock { database })
}

impl Durable for Stock {
    async fn load(&self, epoch: u64) -> Result<Inventory, ActorProcessingErr> {
        Ok(Inventory { shelves: self.database.take_over_stock(epoch).await?, epoch })
    }
}

impl Actor for Stock {
    type Msg = StockMessage;
    type State = Inventory;
    type Arguments = Inventory;

    async fn pre_start(
        &self,
        _: ActorRef<StockMessage>,
        inventory: Inventory,
    ) -> Result<Inventory, ActorProcessingErr> {
        Ok(inventory)
    }

    /// After an error of the database the stock fails, and its successor loads what was really written.
    async fn handle(
        &self,
        _: ActorRef<StockMessage>,
        message: StockMessage,
        inventory: &mut Inventory,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            StockMessage::List(reply) => drop(reply.send(inventory.shelves.clone())),
            StockMessage::Reserve(id, items, reply) => {
                drop(reply.send(self.reserve(id, items, inventory).await?));
            }
            StockMessage::Cancel(id, reply) => {
                inventory.shelves = self.database.cancel(id, inventory.epoch).await?;
                drop(reply.send(()));
            }
        }
        Ok(())
    }
}

impl Stock {
    async fn reserve(
        &self,
        id: OrderId,
        items: Items,
        inventory: &mut Inventory,
    ) -> Result<Result<Order, Refusal>, ActorProcessingErr> {
        if let Some(known) = self.database.order(id.clone()).await? {
            return Ok(known);
        }
        let order = priced(items, &inventory.shelves);
        if let Ok(order) = &order {
            inventory.shelves = self.database.reserve(id, order.clone(), inventory.epoch).await?;
        }
        Ok(order)
    }
}

/// Returns the order for these items, if the shelves have them.
fn priced(items: Items, shelves: &Shelves) -> Result<Order, Refusal> {
    if items.is_empty() {
        return Err(Refusal::EmptyCart);
    }
    let mut cents = 0_u32;
    for (name, count) in &items {
        let product = shelves.get(name).filter(|product| product.available >= *count);
        let product = product.ok_or_else(|| Refusal::SoldOut(name.clone()))?;
        cents = cents.saturating_add(product.cents.saturating_mul(*count));
    }
    Ok(Order { items, cents })
}
