//! An actor that counts.

use arsenal_cluster::{child_start::ChildStart, prelude::*};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// An actor that counts.
///
/// As a child of the cluster, it goes on counting where it is moved.
#[blueprint]
fn counter(
    /// The initial number.
    #[param(default = 0)]
    start: i64,
) -> Result<Child, OperationError> {
    let moved = ChildStart::current().state::<Count>()?;
    Ok(Child::actor(Counter, moved.map_or(start, |moved| moved.count)))
}

/// An actor that holds a number.
#[derive(Debug)]
struct Counter;

/// The messages of a counter.
#[derive(ArsenalMessage, Debug)]
#[message(cluster, json, show)]
pub enum CounterMessage {
    /// Adds to the number, which saturates at the limits of its range.
    Add(i64),
    /// Returns the number.
    Get(RpcReplyPort<i64>),
}

/// The state of a counter.
#[derive(ArsenalState, Debug, Deserialize, JsonSchema, Serialize)]
struct Count {
    /// The number.
    count: i64,
}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Counter {
    type Msg = CounterMessage;
    type State = Count;
    type Arguments = i64;

    async fn pre_start(
        &self,
        _: ActorRef<CounterMessage>,
        start: i64,
    ) -> Result<Count, ActorProcessingErr> {
        Ok(Count { count: start })
    }

    async fn handle(
        &self,
        _: ActorRef<CounterMessage>,
        message: CounterMessage,
        Count { count }: &mut Count,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            CounterMessage::Add(step) => *count = count.saturating_add(step),
            CounterMessage::Get(reply) if reply.is_closed() => {}
            CounterMessage::Get(reply) => reply.send(*count)?,
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn it_counts_from_its_start() {
        let (counter, task) = Actor::spawn(None, Counter, 40).await.unwrap();
        counter.cast(CounterMessage::Add(1)).unwrap();
        counter.cast(CounterMessage::Add(1)).unwrap();
        assert_eq!(ractor::call!(counter, CounterMessage::Get).unwrap(), 42);
        counter.stop(None);
        task.await.unwrap();
    }
}
