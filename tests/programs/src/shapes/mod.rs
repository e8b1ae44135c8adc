//! Actors in the shapes that real programs have. The end of the standard input makes one actor of each shape hang.

mod growth;
mod healthy;
mod loops;
mod victims;

use std::{
    io,
    sync::atomic::{AtomicBool, Ordering},
    thread,
};

use crate::Outcome;

/// Declares an actor without a state, whose handler is an `async fn` of its reference and its message.
macro_rules! actor {
    ($name:ident, $message:ty, $handler:path $(, $($limits:tt)+)?) => {
        pub struct $name;

        #[arsenal::observed($($($limits)+)?)]
        impl ractor::Actor for $name {
            type Msg = $message;
            type State = ();
            type Arguments = ();

            async fn pre_start(&self, _: ractor::ActorRef<$message>, (): ()) -> crate::Outcome {
                Ok(())
            }

            async fn handle(
                &self,
                myself: ractor::ActorRef<$message>,
                message: $message,
                (): &mut (),
            ) -> crate::Outcome {
                $handler(myself, message).await
            }
        }
    };
}
use actor;

static IS_BROKEN: AtomicBool = AtomicBool::new(false);

/// A hang that happens once, after the program was told to break.
struct Hang(AtomicBool);

impl Hang {
    const fn new() -> Self {
        Self(AtomicBool::new(false))
    }

    fn is_due(&self) -> bool {
        IS_BROKEN.load(Ordering::Relaxed) && !self.0.swap(true, Ordering::Relaxed)
    }
}

pub async fn start(has: impl Fn(&str) -> bool) -> Outcome {
    thread::spawn(|| {
        io::stdin().lines().for_each(drop);
        IS_BROKEN.store(true, Ordering::Relaxed);
    });
    if has("declared") {
        healthy::declared::start().await?;
    }
    if has("undeclared") {
        healthy::undeclared::start().await?;
    }
    if has("leaks") {
        growth::leak();
    }
    if has("cache") {
        growth::fill_cache();
    }
    if has("loops") {
        loops::start().await?;
    }
    if has("victims") {
        victims::start().await?;
    }
    Ok(())
}
