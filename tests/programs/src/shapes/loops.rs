//! The two loops of a TCP server, each of which sends itself its next message.

use std::time::Duration;

use ractor::{Actor, ActorRef};
use tokio::{net::TcpListener, time::sleep};

use crate::Outcome;

/// No client ever connects.
struct Listener(TcpListener);

#[arsenal::observed]
impl Actor for Listener {
    type Msg = ();
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, myself: ActorRef<()>, (): ()) -> Outcome {
        Ok(myself.cast(())?)
    }

    async fn handle(&self, myself: ActorRef<()>, (): (), (): &mut ()) -> Outcome {
        self.0.accept().await?;
        Ok(myself.cast(())?)
    }
}

enum Part {
    Head,
    Body,
}

/// It waits a second for each head, whose body is there at once.
struct FrameReader;

#[arsenal::observed]
impl Actor for FrameReader {
    type Msg = Part;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, myself: ActorRef<Part>, (): ()) -> Outcome {
        Ok(myself.cast(Part::Head)?)
    }

    async fn handle(&self, myself: ActorRef<Part>, part: Part, (): &mut ()) -> Outcome {
        match part {
            Part::Head => {
                sleep(Duration::from_secs(1)).await;
                Ok(myself.cast(Part::Body)?)
            }
            Part::Body => Ok(myself.cast(Part::Head)?),
        }
    }
}

pub async fn start() -> Outcome {
    Actor::spawn(None, Listener(TcpListener::bind("127.0.0.1:0").await?), ()).await?;
    Actor::spawn(None, FrameReader, ()).await?;
    Ok(())
}
