//! One type of actors for each kind of wait, so that each has a finding of its own.

use std::thread;

use ractor::{Actor, ActorRef};
use tokio::runtime::Builder;

use crate::{Outcome, places};

const WAYS: [&str; 8] =
    ["reply", "lock", "channel", "socket", "timer", "select", "blocked", "computing"];

struct Waiter<const WAY: usize>;

#[derive(Debug)]
enum Order {
    Wait,
}
message!(Order);

#[arsenal::observed]
#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl<const WAY: usize> Actor for Waiter<WAY> {
    type Msg = Order;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, myself: ActorRef<Order>, (): ()) -> Outcome {
        Ok(myself.cast(Order::Wait)?)
    }

    async fn handle(&self, _: ActorRef<Order>, _: Order, (): &mut ()) -> Outcome {
        Ok(places::wait(WAYS[WAY]).await?)
    }
}

/// Starts them, and releases them at the end of the standard input.
pub fn start() {
    let starts = [
        spawn::<0>, spawn::<1>, spawn::<2>, spawn::<3>, spawn::<4>, spawn::<5>, spawn::<6>,
        spawn::<7>,
    ];
    for start in starts {
        thread::spawn(start);
    }
    thread::spawn(|| {
        std::io::stdin().lines().count();
        places::release();
    });
}

/// Each has a thread of its own, which two of them keep.
fn spawn<const WAY: usize>() -> Outcome {
    Builder::new_current_thread().enable_all().build()?.block_on(async {
        let (_, ended) = Actor::spawn(Some(WAYS[WAY].into()), Waiter::<WAY>, ()).await?;
        Ok(ended.await?)
    })
}
