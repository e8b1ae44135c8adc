//! Messages that know nothing of Arsenal, to actors with and without `#[observed]`.

use std::sync::Arc;

use ractor::{Actor, ActorProcessingErr, ActorRef};
use tokio::{sync::Notify, task::yield_now};

use crate::actors::IN_A_ROW;

enum Ball {
    Flood(u32),
    Ping(u32, ActorRef<Ball>),
}

impl ractor::Message for Ball {}

macro_rules! player {
    ($(#[$attribute:meta])? $name:ident) => {
        struct $name(Arc<Notify>);

        $(#[$attribute])?
        impl Actor for $name {
            type Msg = Ball;
            type State = ();
            type Arguments = ();

            async fn pre_start(&self, _: ActorRef<Ball>, (): ()) -> Result<(), ActorProcessingErr> {
                Ok(())
            }

            async fn handle(&self, me: ActorRef<Ball>, ball: Ball, (): &mut ()) -> Result<(), ActorProcessingErr> {
                match ball {
                    Ball::Flood(0) | Ball::Ping(0, _) => self.0.notify_one(),
                    Ball::Flood(_) => {}
                    Ball::Ping(left, other) => other.cast(Ball::Ping(left - 1, me))?,
                }
                Ok(())
            }
        }
    };
}

player!(Bare);
player!(
    #[arsenal_actors::observed]
    Observed
);

/// Sends half of the messages in a flood, and the other half there and back.
pub async fn messages(count: u32, is_observed: bool) {
    let done = Arc::new(Notify::new());
    let player = async || {
        let done = Arc::clone(&done);
        let spawned = if is_observed {
            Actor::spawn(None, Observed(done), ()).await
        } else {
            Actor::spawn(None, Bare(done), ()).await
        };
        spawned.expect("it starts").0
    };
    let (one, other) = (player().await, player().await);
    for left in (0..count / 2).rev() {
        one.cast(Ball::Flood(left)).expect("it lives");
        if left % IN_A_ROW == 0 {
            yield_now().await;
        }
    }
    done.notified().await;
    one.cast(Ball::Ping(count / 2, other)).expect("it lives");
    done.notified().await;
}
