//! An actor that holds memory and disk space until it ends or moves.

use std::{
    fs::{self, File},
    io::Write as _,
};

use arsenal_cluster::prelude::*;
use ractor::{Actor, ActorProcessingErr, ActorRef};

/// An actor that holds memory and disk space.
#[blueprint]
fn hoarding() -> Child {
    Child::actor(Hoarding, ())
}

struct Hoarding;

#[derive(ArsenalMessage, Debug)]
#[message(json)]
enum Hoard {
    /// Takes so many MiB of memory.
    Memory(usize),
    /// Writes so many MiB to a file that goes with the actor.
    Disk { path: String, mib: usize },
}

impl Actor for Hoarding {
    type Msg = Hoard;
    type State = (Vec<u8>, Option<File>);
    type Arguments = ();

    async fn pre_start(
        &self,
        _: ActorRef<Hoard>,
        (): (),
    ) -> Result<Self::State, ActorProcessingErr> {
        Ok(Self::State::default())
    }

    async fn handle(
        &self,
        _: ActorRef<Hoard>,
        message: Hoard,
        (memory, file): &mut Self::State,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            Hoard::Memory(mib) => *memory = vec![1; mib << 20],
            Hoard::Disk { path, mib } => {
                file.insert(File::create_new(&path)?).write_all(&vec![1; mib << 20])?;
                fs::remove_file(path)?;
            }
        }
        Ok(())
    }
}
