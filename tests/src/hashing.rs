//! Two types of actors with the same code, of which one computes three times as much. Together they use one core.

use std::hint::black_box;

use arsenal_cluster::prelude::*;
use ractor::{Actor, ActorProcessingErr, ActorRef};

/// Starts a `Hasher<3>`, which takes turns with a `Hasher<1>`.
#[blueprint]
fn hashing(
    /// The steps in one unit of work.
    #[param(default = 5_000)]
    steps: u32,
) -> Child {
    Child::actor(Hasher::<3>, (steps, None))
}

/// The turn of an actor.
#[derive(ArsenalMessage, Debug)]
enum Turn {
    /// It computes, and passes the turn on.
    Hash,
}

struct Hasher<const UNITS: u32>;

impl<const UNITS: u32> Actor for Hasher<UNITS> {
    type Msg = Turn;
    type State = (u32, ActorRef<Turn>);
    type Arguments = (u32, Option<ActorRef<Turn>>);

    async fn pre_start(
        &self,
        myself: ActorRef<Turn>,
        (steps, other): Self::Arguments,
    ) -> Result<Self::State, ActorProcessingErr> {
        if let Some(other) = other {
            return Ok((steps, other));
        }
        let light = start_light(steps, myself.clone()).await?;
        myself.cast(Turn::Hash)?;
        Ok((steps, light))
    }

    async fn handle(
        &self,
        _: ActorRef<Turn>,
        _: Turn,
        (steps, other): &mut Self::State,
    ) -> Result<(), ActorProcessingErr> {
        let steps = u64::from(*steps * UNITS);
        black_box([
            first(32 * steps),
            second(11 * steps),
            third(7 * steps),
            fourth(4 * steps),
            fifth(2 * steps),
        ]);
        Ok(other.cast(Turn::Hash)?)
    }
}

fn start_light(
    steps: u32,
    heavy: ActorRef<Turn>,
) -> futures_util::future::BoxFuture<'static, Result<ActorRef<Turn>, ActorProcessingErr>> {
    Box::pin(async move {
        let (light, _) =
            Hasher::spawn_instrumented(None, Hasher::<1>, (steps, Some(heavy.clone()))).await?;
        light.link(heavy.get_cell());
        Ok(light)
    })
}

/// Functions that differ only so much that the linker does not merge them, and that call nothing in a debug build.
macro_rules! hashes {
    ($($name:ident $factor:literal),*) => {$(
        #[inline(never)]
        fn $name(mut steps: u64) -> u64 {
            let mut hash = 1;
            while steps > 0 {
                hash = ((hash ^ steps) & 0xffff_ffff) * $factor;
                steps -= 1;
            }
            hash
        }
    )*};
}

hashes!(first 1_000_003, second 1_000_033, third 1_000_037, fourth 1_000_039, fifth 1_000_081);
