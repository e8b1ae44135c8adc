//! An actor that panics while it starts.

use arsenal_cluster::prelude::*;
use ractor::{Actor, ActorProcessingErr, ActorRef};

/// An actor that panics while it starts.
#[blueprint]
fn panicking() -> Child {
    Child::actor(Panicking, ())
}

struct Panicking;

impl Actor for Panicking {
    type Msg = bool;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<bool>, (): ()) -> Result<(), ActorProcessingErr> {
        panic!("it cannot start")
    }
}
