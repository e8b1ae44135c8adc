//! Instrumentation of actors, invisible in their types.
//!
//! [`Instrumented`] wraps an actor when it is spawned. The wrapper counts handled messages,
//! measures handlers, records failures, and lets operations pause the actor and read its state.
//! `#[derive(ArsenalMessage)]` on the message type counts messages when they are sent, so that the
//! number of waiting messages is known. Each of the two works without the other.

mod all_handlers;
pub mod clock;
mod control;
#[cfg(test)]
mod edge_tests;
mod factory;
mod factory_drain;
#[cfg(test)]
mod factory_tests;
mod failing;
mod handled;
mod histogram;
mod history;
mod instrumented;
mod local;
mod node_scope;
mod panics;
mod parcel;
mod quota;
mod record;
pub mod records;
mod screen;
mod send_times;
mod spawning;
mod tasks;
#[cfg(test)]
pub(crate) mod tests;
mod type_names;
mod waiting;

pub use self::{
    all_handlers::handler_durations,
    control::Disturbance,
    factory::factory_counters,
    factory_drain::{drain_factory, loses_jobs},
    history::{End, Ended, FailedLately, History, News},
    node_scope::{InNodeScope, NodeScope},
    panics::shortened,
    parcel::Arrival,
    quota::ActorQuota,
    record::{Counts, Flag, Handling, Record, Types},
    screen::Screen,
    tasks::{TasksNoted, current_actor},
    type_names::short_type,
    waiting::Calling,
};
pub use factory::{CountedFactory, FactoryCounters};
pub use instrumented::Instrumented;
pub use local::InstrumentedLocal;
#[doc(hidden)]
pub use parcel::{box_message, from_boxed};
pub use spawning::{SpawnInstrumented, SpawnInstrumentedLocal, Spawned, SpawnedInstantly};
pub(crate) use waiting::WaitsFor;

/// Forgets the counters of a simulated node that has ended. Nothing reads them any more.
pub fn forget(home: NodeScope) {
    History::forget(home);
    factory::forget(home);
}
