//! A shop whose customers ask for prices and place orders, for trying out profiles.

mod catalogue;
mod checkout;

use std::{sync::Arc, time::Duration};

use arsenal::profiles::Allocator;
use ractor::{Actor, ActorProcessingErr, RpcReplyPort};
use tokio::{task::JoinSet, time::sleep};

use crate::{catalogue::Catalogue, checkout::Checkout};

// Only profiles of allocations need this.
#[global_allocator]
static ALLOCATOR: Allocator = Allocator::new(std::alloc::System);

/// The requests of a customer, each with the number of an article.
#[derive(Debug)]
enum Request {
    Price(u32, RpcReplyPort<u64>),
    Order(u32, RpcReplyPort<u64>),
}

impl ractor::Message for Request {}

#[tokio::main]
async fn main() -> Result<(), ActorProcessingErr> {
    arsenal::observe();
    let (catalogue, _) = Actor::spawn(Some("catalogue".into()), Catalogue, ()).await?;
    let (ledger, mut customers) = (Arc::default(), JoinSet::new());
    // Orders do not wait for prices, so that each fault shows on slow and on fast processors.
    customers.spawn(async move {
        for article in (0..1000).cycle() {
            catalogue.call(|reply| Request::Price(article, reply), None).await?;
            sleep(Duration::from_millis(20)).await;
        }
        Ok(())
    });
    for number in 1..=6 {
        let (checkout, _) =
            Actor::spawn(Some(format!("checkout-{number}")), Checkout, Arc::clone(&ledger)).await?;
        customers.spawn(async move {
            for article in (0..1000).cycle() {
                checkout.call(|reply| Request::Order(article, reply), None).await?;
                sleep(Duration::from_millis(20)).await;
            }
            Ok::<(), ActorProcessingErr>(())
        });
    }
    customers.join_all().await.into_iter().collect()
}
