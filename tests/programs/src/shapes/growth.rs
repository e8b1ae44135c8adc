//! Leaks of actors, tasks and files, and a cache of all three that fills and levels off.

use std::{fs::File, future::pending, time::Duration};

use ractor::{Actor, ActorRef};
use tokio::time::interval;

use super::actor;
use crate::Outcome;

actor!(Session, (), ignore);
actor!(Entry, (), ignore);
actor!(Seat, (), ignore, actors = 10_000);

async fn ignore(_: ActorRef<()>, (): ()) -> Outcome {
    Ok(())
}

/// Starts a task that keeps a file open for ever.
fn hold_file() {
    tokio::spawn(async {
        let _file = File::open("/dev/null");
        pending::<()>().await;
    });
}

pub fn leak() {
    tokio::spawn(async {
        let mut seconds = interval(Duration::from_secs(1));
        for number in 0..900 {
            seconds.tick().await;
            Actor::spawn(Some(format!("session-{number}")), Session, ()).await?;
            Actor::spawn(None, Seat, ()).await?;
            hold_file();
        }
        Outcome::Ok(())
    });
}

pub fn fill_cache() {
    tokio::spawn(async {
        let mut moments = interval(Duration::from_millis(500));
        for _ in 0..300 {
            moments.tick().await;
            Actor::spawn(None, Entry, ()).await?;
            hold_file();
        }
        Outcome::Ok(())
    });
}
