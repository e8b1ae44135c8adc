//! The payers. Each makes one call at a time, so the size of their pool limits the load on the bank.

use arsenal::prelude::*;
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};

use crate::{
    bank::Bank,
    database::Database,
    model::{OrderId, Refusal},
};

#[derive(ArsenalMessage)]
#[message(cluster)]
pub(crate) enum PayerMessage {
    /// Has the bank pay so many cents for an order.
    Charge(OrderId, u32, RpcReplyPort<Result<(), Refusal>>),
}

pub(crate) struct Payer;

/// Calls the bank.
#[blueprint(actor = Payer)]
fn payer(limit_cents: u32, #[state] ledger: Database) -> Child {
    Child::actor(Payer, Bank { limit_cents, ledger })
}

impl Actor for Payer {
    type Msg = PayerMessage;
    type State = Bank;
    type Arguments = Bank;

    async fn pre_start(
        &self,
        _: ActorRef<PayerMessage>,
        bank: Bank,
    ) -> Result<Bank, ActorProcessingErr> {
        Ok(bank)
    }

    async fn handle(
        &self,
        _: ActorRef<PayerMessage>,
        PayerMessage::Charge(order, cents, reply): PayerMessage,
        bank: &mut Bank,
    ) -> Result<(), ActorProcessingErr> {
        let is_paid = bank.charge(order, cents).await?;
        drop(reply.send(if is_paid { Ok(()) } else { Err(Refusal::Declined) }));
        Ok(())
    }
}
