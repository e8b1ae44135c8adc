//! The feed of sales: publish and subscribe over all nodes, with a process group of ractor.

use arsenal::{actors::group_name, answer::Stream, prelude::*};
use futures_util::stream;
use ractor::{Actor, ActorProcessingErr, ActorRef, SpawnErr, pg};
use tokio::sync::mpsc;

use crate::model::Order;

const GROUP: &str = "sales";

/// The number of sales that wait for a slow client. It misses further ones.
const WAITING_MAX: usize = 256;

#[derive(ArsenalMessage)]
#[message(cluster)]
enum FeedMessage {
    Sold(Order),
}

/// Sends a sale to the subscribers on all nodes that this one reaches now.
pub(crate) fn publish(order: &Order) {
    for subscriber in pg::get_members(&group_name(GROUP)) {
        // A subscriber may have just ended.
        drop(subscriber.send_message(FeedMessage::Sold(order.clone())));
    }
}

/// Returns the sales from now on.
pub(crate) async fn subscribe() -> Result<impl Stream<Item = Order>, SpawnErr> {
    let (sender, sales) = mpsc::channel(WAITING_MAX);
    let (subscriber, _task) = Subscriber::spawn_instrumented(None, Subscriber, sender).await?;
    Ok(stream::unfold(Subscription { subscriber, sales }, async |mut subscription| {
        let sale = subscription.sales.recv().await?;
        Some((sale, subscription))
    }))
}

/// Ends its subscriber when the client has gone. ractor then takes it out of the group.
struct Subscription {
    subscriber: ActorRef<FeedMessage>,
    sales: mpsc::Receiver<Order>,
}

impl Drop for Subscription {
    fn drop(&mut self) {
        self.subscriber.stop(None);
    }
}

struct Subscriber;

impl Actor for Subscriber {
    type Msg = FeedMessage;
    type State = mpsc::Sender<Order>;
    type Arguments = mpsc::Sender<Order>;

    async fn pre_start(
        &self,
        myself: ActorRef<FeedMessage>,
        client: Self::Arguments,
    ) -> Result<Self::State, ActorProcessingErr> {
        pg::join(group_name(GROUP), vec![myself.get_cell()]);
        Ok(client)
    }

    async fn handle(
        &self,
        _: ActorRef<FeedMessage>,
        FeedMessage::Sold(order): FeedMessage,
        client: &mut Self::State,
    ) -> Result<(), ActorProcessingErr> {
        drop(client.try_send(order));
        Ok(())
    }
}
