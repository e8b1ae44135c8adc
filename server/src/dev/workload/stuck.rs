//! An actor whose handler hangs on request.

use std::time::Duration;

use arsenal_cluster::{ActorLimits, declare_limits, prelude::*};
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};
use schemars::JsonSchema;
use serde::Serialize;

/// Maximum duration of a hang: one hour.
const HANG_MS_MAX: u32 = 3_600_000;

/// An actor whose handler hangs on request.
#[blueprint]
fn stuck(
    /// Duration of a hang right after the start, in ms; without it, the handler hangs only on
    /// request.
    #[param(range(min = 1, max = 3_600_000))]
    hang_ms: Option<u32>,
) -> Child {
    // Its hang is a timer, which could be healthy work if there were no limit.
    declare_limits::<Stuck>(ActorLimits::new().handling(Duration::from_millis(10)));
    Child::actor(Stuck, hang_ms)
}

/// An actor that hangs on request, or right after its start.
#[derive(Debug)]
struct Stuck;

/// The messages of a stuck actor.
#[derive(ArsenalMessage, Debug)]
#[message(json, show)]
pub enum StuckMessage {
    /// The handler hangs. Other messages wait in the meantime.
    Hang {
        /// Duration in ms; an hour at most.
        duration_ms: u32,
    },
    /// Returns the number of hangs. There is no reply while the handler hangs.
    Count(RpcReplyPort<u64>),
}

/// The state of a stuck actor.
#[derive(ArsenalState, Debug, JsonSchema, Serialize)]
struct Hung {
    /// Number of completed hangs.
    times: u64,
}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Stuck {
    type Msg = StuckMessage;
    type State = Hung;
    type Arguments = Option<u32>;

    async fn pre_start(
        &self,
        myself: ActorRef<StuckMessage>,
        hang_ms: Option<u32>,
    ) -> Result<Hung, ActorProcessingErr> {
        if let Some(duration_ms) = hang_ms {
            myself.cast(StuckMessage::Hang { duration_ms })?;
        }
        Ok(Hung { times: 0 })
    }

    async fn handle(
        &self,
        _: ActorRef<StuckMessage>,
        message: StuckMessage,
        Hung { times }: &mut Hung,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            StuckMessage::Hang { duration_ms } => {
                let duration = Duration::from_millis(duration_ms.min(HANG_MS_MAX).into());
                tokio::time::sleep(duration).await;
                *times += 1;
            }
            StuckMessage::Count(reply) if reply.is_closed() => {}
            StuckMessage::Count(reply) => reply.send(*times)?,
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::Instant;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn it_answers_when_it_no_longer_hangs() {
        let start = Instant::now();
        let (stuck, task) = Actor::spawn(None, Stuck, Some(1_000)).await.unwrap();
        assert_eq!(ractor::call!(stuck, StuckMessage::Count).unwrap(), 1);
        assert!(start.elapsed() >= Duration::from_secs(1));
        stuck.cast(StuckMessage::Hang { duration_ms: u32::MAX }).unwrap();
        assert_eq!(ractor::call!(stuck, StuckMessage::Count).unwrap(), 2);
        let most = Duration::from_millis(HANG_MS_MAX.into()) + Duration::from_secs(2);
        assert!(start.elapsed() < most);
        stuck.stop(None);
        task.await.unwrap();
    }
}
