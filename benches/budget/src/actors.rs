//! Work of actors with counters: messages, and lives.

use std::{error::Error, sync::Arc, time::UNIX_EPOCH};

use arsenal_actors::{
    instrument::SpawnInstrumented as _,
    message::ArsenalMessage,
    process::{ProcessQuery, ProcessTable, SortKey},
};
use arsenal_core::clock::WallClock;
use ractor::{Actor, ActorProcessingErr, ActorRef};
use tokio::{sync::Notify, task::yield_now};

use crate::allocations;

/// The number of messages that are sent in a row.
pub const IN_A_ROW: u32 = 128;

/// The number of actors that are listed, and that of the rows of a page.
const LISTED: usize = 1_000;
const PAGE: u32 = 100;

/// Plays with another one, and notifies `done` after the last ball.
struct Player(Arc<Notify>);

#[derive(ArsenalMessage)]
enum Ball {
    /// One of many, with the number of those that follow.
    Flood(u32),
    /// To be returned as often as the number says.
    Ping(u32, ActorRef<Ball>),
}

impl Actor for Player {
    type Msg = Ball;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<Ball>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        me: ActorRef<Ball>,
        ball: Ball,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        match ball {
            Ball::Flood(0) | Ball::Ping(0, _) => self.0.notify_one(),
            Ball::Flood(_) => {}
            Ball::Ping(left, other) => other.cast(Ball::Ping(left - 1, me))?,
        }
        Ok(())
    }
}

async fn player(done: &Arc<Notify>) -> (ActorRef<Ball>, tokio::task::JoinHandle<()>) {
    Player::spawn_instrumented(None, Player(Arc::clone(done)), ()).await.expect("it starts")
}

/// Sends half of the messages in a flood, and the other half there and back.
pub async fn messages(count: u32) {
    let done = Arc::new(Notify::new());
    let ((one, _), (other, _)) = (player(&done).await, player(&done).await);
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

/// Starts actors, and stops each at once.
pub async fn lives(count: u32) {
    let done = Arc::new(Notify::new());
    for _ in 0..count {
        let (player, end) = player(&done).await;
        player.stop(None);
        end.await.expect("it ends");
    }
}

/// Makes so many rows: pages of a list of actors by their waiting messages, as JSON.
pub async fn rows(count: u32) -> Result<(), Box<dyn Error>> {
    let done = Arc::new(Notify::new());
    let mut players = Vec::new();
    for _ in 0..LISTED {
        players.push(player(&done).await);
    }
    // A node that shares its process does all work on the thread of the request.
    let table = ProcessTable::new("a".parse()?, 1, true, WallClock::set(UNIX_EPOCH));
    let table = Arc::new(table);
    let query =
        ProcessQuery { limit: PAGE, sort: Some(SortKey::MailboxDepth), ..Default::default() };
    for _ in 0..count / PAGE {
        let page = table.rank(query.clone()).await?;
        assert_eq!(page.items.len(), PAGE as usize);
        serde_json::to_vec(&page)?;
    }
    Ok(())
}

/// Prints the allocations that each of so many idle actors keeps, with counters or without.
pub async fn anatomy(count: u32, is_counted: bool) {
    let done = Arc::new(Notify::new());
    let start = || async {
        if is_counted {
            return player(&done).await;
        }
        Player::spawn(None, Player(Arc::clone(&done)), ()).await.expect("it starts")
    };
    let mut players = vec![start().await];
    players.reserve(count as usize);
    yield_now().await;
    let before = allocations::in_use();
    for _ in 0..count {
        players.push(start().await);
        yield_now().await;
    }
    let each = allocations::in_use().into_iter().zip(before).map(|(now, before)| now - before);
    for (size, number) in each.enumerate() {
        let of_one = (number as f64 / f64::from(count)).round();
        if of_one > 0.0 {
            println!("{of_one} × {size} bytes");
        }
    }
}
