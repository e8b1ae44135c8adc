//! The `arsenal` program with an actor that starts a given number of other actors: a sandbox starts
//! at most 10,000.

use arsenal_cluster::{instrument::SpawnInstrumented as _, prelude::*};
use ractor::{Actor, ActorProcessingErr, ActorRef};

/// Number of members that start with one message, so that the actor can be stopped in between.
const STARTED_AT_ONCE: u32 = 1_000;

fn main() -> std::process::ExitCode {
    arsenal_server::run()
}

/// An actor that supervises `size` others, each of which has handled one message. They start after
/// it.
#[blueprint]
fn crowd(
    /// Number of supervised actors.
    size: u32,
) -> Child {
    Child::actor(Crowd, size)
}

struct Crowd;

struct Member;

/// The number of members to start.
#[derive(ArsenalMessage)]
struct Start(u32);

#[derive(ArsenalMessage)]
struct Nothing;

impl Actor for Crowd {
    type Msg = Start;
    type State = ();
    type Arguments = u32;

    async fn pre_start(&self, me: ActorRef<Start>, size: u32) -> Result<(), ActorProcessingErr> {
        Ok(me.cast(Start(size))?)
    }

    async fn handle(
        &self,
        me: ActorRef<Start>,
        Start(left): Start,
        (): &mut (),
    ) -> Result<(), ActorProcessingErr> {
        let after = left.saturating_sub(STARTED_AT_ONCE);
        for _ in after..left {
            let above = me.get_cell();
            let (member, _) = Member::spawn_linked_instrumented(None, Member, (), above).await?;
            member.cast(Nothing)?;
        }
        if after > 0 {
            me.cast(Start(after))?;
        }
        Ok(())
    }
}

impl Actor for Member {
    type Msg = Nothing;
    type State = ();
    type Arguments = ();

    async fn pre_start(&self, _: ActorRef<Nothing>, (): ()) -> Result<(), ActorProcessingErr> {
        Ok(())
    }
}
