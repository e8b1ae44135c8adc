//! The checkouts, which share one ledger.

use std::{sync::Arc, time::Duration};

use ractor::{Actor, ActorProcessingErr, ActorRef};
use tokio::{sync::Mutex, time::sleep};

use crate::Request;

/// The number of orders so far.
type Ledger = Arc<Mutex<u64>>;

pub(crate) struct Checkout;

#[arsenal::observed]
impl Actor for Checkout {
    type Msg = Request;
    type State = Ledger;
    type Arguments = Ledger;

    async fn pre_start(
        &self,
        _: ActorRef<Request>,
        ledger: Ledger,
    ) -> Result<Ledger, ActorProcessingErr> {
        Ok(ledger)
    }

    async fn handle(
        &self,
        _: ActorRef<Request>,
        request: Request,
        ledger: &mut Ledger,
    ) -> Result<(), ActorProcessingErr> {
        if let Request::Order(article, reply) = request {
            reply.send(book(ledger, article).await)?;
        }
        Ok(())
    }
}

/// Holds the ledger while the bank answers, so that all other checkouts wait.
async fn book(ledger: &Ledger, article: u32) -> u64 {
    let mut orders = ledger.lock().await;
    charge_card(article).await;
    *orders += 1;
    *orders
}

async fn charge_card(article: u32) {
    sleep(Duration::from_millis(30 + u64::from(article % 20))).await;
}
