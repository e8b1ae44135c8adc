//! Extension traits that spawn instrumented actors.

use std::sync::Arc;

use ractor::{
    Actor, ActorCell, ActorRef, ActorRuntime, SpawnErr,
    concurrency::JoinHandle,
    thread_local::{ThreadLocalActor, ThreadLocalActorSpawner},
};

use super::{Instrumented, InstrumentedLocal, instrumented::Early};
use crate::recording::Types;

/// The result of ractor's spawn functions for an actor that has started.
pub type Spawned<M> = (ActorRef<M>, JoinHandle<()>);

/// The result of ractor's spawn functions for an actor that will start later.
pub type SpawnedInstantly<M> = (ActorRef<M>, JoinHandle<Result<JoinHandle<()>, SpawnErr>>);

/// The spawn functions of [`Actor`] for an instrumented actor.
pub trait SpawnInstrumented: Actor {
    /// Spawns an instrumented actor, like [`Actor::spawn`].
    fn spawn_instrumented(
        name: Option<String>,
        handler: Self,
        arguments: Self::Arguments,
    ) -> impl Future<Output = Result<Spawned<Self::Msg>, SpawnErr>> + Send {
        <Instrumented<Self> as Actor>::spawn(name, Instrumented::new(handler), arguments)
    }

    /// Spawns an instrumented actor under a supervisor, like [`Actor::spawn_linked`].
    fn spawn_linked_instrumented(
        name: Option<String>,
        handler: Self,
        arguments: Self::Arguments,
        supervisor: ActorCell,
    ) -> impl Future<Output = Result<Spawned<Self::Msg>, SpawnErr>> + Send {
        let handler = Instrumented::new(handler).below(&supervisor);
        <Instrumented<Self> as Actor>::spawn_linked(name, handler, arguments, supervisor)
    }

    /// Spawns an instrumented actor without waiting for its start, like
    /// [`ActorRuntime::spawn_instant`]. Messages that are sent before the start are counted, too.
    fn spawn_instant_instrumented(
        name: Option<String>,
        handler: Self,
        arguments: Self::Arguments,
    ) -> Result<SpawnedInstantly<Self::Msg>, SpawnErr> {
        let early = Arc::<Early>::default();
        let handler = Instrumented::new(handler).with_early(&early);
        let spawned = ActorRuntime::spawn_instant(name, handler, arguments)?;
        let types = Types::of::<Self, Self::Msg, Self::State>();
        early.begin(spawned.0.get_id().pid(), types);
        Ok(spawned)
    }

    /// Does the same under a supervisor, like [`ActorRuntime::spawn_linked_instant`].
    fn spawn_linked_instant_instrumented(
        name: Option<String>,
        handler: Self,
        arguments: Self::Arguments,
        supervisor: ActorCell,
    ) -> Result<SpawnedInstantly<Self::Msg>, SpawnErr> {
        let early = Arc::<Early>::default();
        let handler = Instrumented::new(handler).below(&supervisor).with_early(&early);
        let spawned = ActorRuntime::spawn_linked_instant(name, handler, arguments, supervisor)?;
        early.begin(spawned.0.get_id().pid(), Types::of::<Self, Self::Msg, Self::State>());
        Ok(spawned)
    }
}

impl<A: Actor> SpawnInstrumented for A {}

/// The spawn functions of [`ThreadLocalActor`] for an instrumented actor.
pub trait SpawnInstrumentedLocal: ThreadLocalActor<State: 'static> {
    /// Spawns an instrumented actor, like [`ThreadLocalActor::spawn`].
    fn spawn_local_instrumented(
        name: Option<String>,
        arguments: Self::Arguments,
        spawner: ThreadLocalActorSpawner,
    ) -> impl Future<Output = Result<Spawned<Self::Msg>, SpawnErr>> {
        InstrumentedLocal::<Self>::spawn(name, arguments, spawner)
    }

    /// Spawns an instrumented actor under a supervisor, like [`ThreadLocalActor::spawn_linked`].
    fn spawn_local_linked_instrumented(
        name: Option<String>,
        arguments: Self::Arguments,
        supervisor: ActorCell,
        spawner: ThreadLocalActorSpawner,
    ) -> impl Future<Output = Result<Spawned<Self::Msg>, SpawnErr>> {
        InstrumentedLocal::<Self>::spawn_linked(name, arguments, supervisor, spawner)
    }

    /// Spawns an instrumented actor without waiting for its start, like [`ThreadLocalActor::spawn_instant`]. Messages
    /// that are sent before the start are counted when they are taken.
    fn spawn_local_instant_instrumented(
        name: Option<String>,
        arguments: Self::Arguments,
        spawner: ThreadLocalActorSpawner,
    ) -> Result<SpawnedInstantly<Self::Msg>, SpawnErr> {
        InstrumentedLocal::<Self>::spawn_instant(name, arguments, spawner)
    }
}

impl<A: ThreadLocalActor<State: 'static>> SpawnInstrumentedLocal for A {}
