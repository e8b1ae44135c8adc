//! An ordinary ractor program with one trouble of each kind. It has an attribute on its actors, and one line in `main`.

#[cfg(feature = "v14")]
extern crate ractor14 as ractor;
#[cfg(feature = "v15")]
extern crate ractor15 as ractor;

/// Makes a type a message: with its feature `cluster`, ractor does not do that by itself.
macro_rules! message {
    ($type:ty) => {
        #[cfg(feature = "cluster")]
        impl ractor::Message for $type {}
    };
}

mod crashes;
mod factories;
mod forms;
mod hangs;

use std::{env, future::pending};

use ractor::ActorProcessingErr;

type Outcome<T = ()> = Result<T, ActorProcessingErr>;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Outcome {
    tracing_subscriber::fmt().with_max_level(tracing::Level::TRACE).init();
    arsenal::observe();
    match env::args().nth(1).as_deref() {
        Some("idle") => {}
        Some("blocked") => hangs::block().await?,
        _ => {
            hangs::start().await?;
            crashes::start().await?;
            factories::start().await?;
            forms::start().await?;
        }
    }
    pending().await
}
