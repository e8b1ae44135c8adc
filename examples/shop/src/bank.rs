//! Stands for the API of a bank. Like a real one, it takes its time, and gives one answer for each order.

use std::time::Duration;

use tokio::time::sleep;

use crate::{
    database::{Database, Result},
    model::OrderId,
};

/// The largest amount that a card pays.
pub(crate) const CARD_LIMIT_CENTS: u32 = 50_000;

const ANSWER_TIME: Duration = Duration::from_millis(20);

pub(crate) struct Bank {
    pub(crate) limit_cents: u32,
    /// A real bank has a database of its own.
    pub(crate) ledger: Database,
}

impl Bank {
    /// Pays for an order, unless it has been asked before. Returns false if it declines.
    pub(crate) async fn charge(&self, order: OrderId, cents: u32) -> Result<bool> {
        sleep(ANSWER_TIME).await;
        self.ledger.record_charge(order, cents, cents <= self.limit_cents).await
    }
}
