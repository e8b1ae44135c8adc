//! The desk gives out the seats. As a strict child it runs once in the cluster, so it keeps the last seat in memory.

use std::{env, time::Duration};

use arsenal::{
    actors::{ChildStart, Handle},
    prelude::*,
};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use tokio::time::sleep;

use crate::ledger::{self, LedgerMessage};

/// The time that the bank takes.
const PAYMENT: Duration = Duration::from_millis(800);

/// The time for an answer of the ledger, and between two attempts.
const PATIENCE: Duration = Duration::from_millis(500);

#[derive(ArsenalMessage)]
#[message(cluster)]
pub(crate) enum DeskMessage {
    /// Sells the next seat to a guest. There is no reply if that fails.
    Book(String, RpcReplyPort<u64>),
}

struct Desk {
    epoch: u64,
}

impl Actor for Desk {
    type Msg = DeskMessage;
    /// The last seat that was given out, once the ledger has told it.
    type State = Option<u64>;
    type Arguments = ();

    async fn pre_start(
        &self,
        _: ActorRef<DeskMessage>,
        (): (),
    ) -> Result<Option<u64>, ActorProcessingErr> {
        Ok(None)
    }

    async fn handle(
        &self,
        _: ActorRef<DeskMessage>,
        DeskMessage::Book(guest, reply): DeskMessage,
        last: &mut Option<u64>,
    ) -> Result<(), ActorProcessingErr> {
        if last.is_none() {
            *last = ledger::handle()
                .call(|reply| LedgerMessage::Open(self.epoch, reply), PATIENCE)
                .await
                .ok();
        }
        if let Some(seat) = last {
            *seat += 1;
            // The next guest need not wait for this payment.
            ractor::concurrency::spawn(complete(self.epoch, *seat, guest, reply));
        }
        Ok(())
    }
}

async fn complete(epoch: u64, seat: u64, guest: String, reply: RpcReplyPort<u64>) {
    sleep(PAYMENT).await;
    let write = |reply| LedgerMessage::Write(epoch, seat, guest.clone(), reply);
    // The guest has paid, so the sale must not get lost.
    loop {
        match ledger::handle().call(write, PATIENCE).await {
            Ok(true) => return drop(reply.send(seat)),
            // The guest gets the money back.
            Ok(false) => return,
            Err(_) => sleep(PATIENCE).await,
        }
    }
}

/// Gives out the seats.
#[blueprint]
fn desk() -> Child {
    // The fix. It has a switch, so that one program shows both.
    let epoch = ChildStart::current().epoch.filter(|_| env::var_os("BOOKING_FENCED").is_some());
    Child::actor(Desk { epoch: epoch.unwrap_or_default() }, ())
}

pub(crate) fn handle() -> Handle<DeskMessage> {
    Handle::named("desk".parse().expect("a valid name"))
}
