//! An actor that does what a simulation cannot follow.

use std::time::UNIX_EPOCH;

use arsenal_cluster::prelude::*;
use arsenal_core::clock::wall_clock;
use ractor::{Actor, ActorProcessingErr, ActorRef, RpcReplyPort};

#[derive(ArsenalMessage)]
#[message(json)]
enum UnrulyMessage {
    /// Reads the clock of the machine, in seconds.
    Time(RpcReplyPort<u64>),
    /// Reads the clock of the machine, and tells nobody.
    Glance,
    /// Never returns, and never waits.
    Spin,
}

struct Unruly;

impl Actor for Unruly {
    type Msg = UnrulyMessage;
    type State = ();
    type Arguments = ();

    async fn pre_start(
        &self,
        _: ActorRef<UnrulyMessage>,
        (): (),
    ) -> Result<(), ActorProcessingErr> {
        Ok(())
    }

    async fn handle(
        &self,
        _: ActorRef<UnrulyMessage>,
        message: UnrulyMessage,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        match message {
            UnrulyMessage::Time(reply) => {
                drop(reply.send(wall_clock().duration_since(UNIX_EPOCH)?.as_secs()));
            }
            UnrulyMessage::Glance => _ = wall_clock(),
            UnrulyMessage::Spin => {
                while std::hint::black_box(true) {
                    std::thread::yield_now();
                }
            }
        }
        Ok(())
    }
}

/// Reads the clock of the machine, or spins.
#[blueprint]
fn unruly() -> Child {
    Child::actor(Unruly, ())
}
