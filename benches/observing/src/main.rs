//! Starts as many actors of each of 50 types as its argument says, sends each a message, and rests.

use std::{env, future::pending};

use ractor::{Actor, ActorProcessingErr, ActorRef};

type Outcome = Result<(), ActorProcessingErr>;

struct Resting<const GROUP: u8, const MEMBER: u8>;

#[cfg_attr(feature = "observed", arsenal::observed)]
impl<const GROUP: u8, const MEMBER: u8> Actor for Resting<GROUP, MEMBER> {
    type Msg = ();
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, myself: ActorRef<()>, (): ()) -> Outcome {
        Ok(myself.cast(())?)
    }

    async fn handle(&self, _: ActorRef<()>, (): (), (): &mut ()) -> Outcome {
        Ok(())
    }
}

async fn start_group<const GROUP: u8>() -> Outcome {
    Actor::spawn(None, Resting::<GROUP, 0>, ()).await?;
    Actor::spawn(None, Resting::<GROUP, 1>, ()).await?;
    Actor::spawn(None, Resting::<GROUP, 2>, ()).await?;
    Actor::spawn(None, Resting::<GROUP, 3>, ()).await?;
    Actor::spawn(None, Resting::<GROUP, 4>, ()).await?;
    Ok(())
}

macro_rules! start_groups {
    ($($group:literal),*) => { $(start_group::<$group>().await?;)* };
}

#[tokio::main]
async fn main() -> Outcome {
    #[cfg(feature = "observed")]
    arsenal::observe();
    let per_type: usize =
        env::args().nth(1).ok_or("give the number of actors of each type")?.parse()?;
    for _ in 0..per_type {
        start_groups!(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
    }
    println!("started");
    pending().await
}
