//! What is known about each instrumented actor: its counters, the requests to it, and how it ended.
//!
//! The wrappers of [`crate::instrument`] write the records. Traces and the table of processes read them.

mod all_handlers;
pub mod clock;
mod control;
mod histogram;
mod history;
mod node_scope;
pub(crate) mod panics;
mod quota;
mod record;
pub mod records;
#[cfg(feature = "ractor")]
mod screen;
mod send_times;
mod tasks;
mod type_names;
pub(crate) mod waiting;

#[cfg(feature = "ractor")]
pub use self::screen::Screen;
pub(crate) use self::waiting::WaitsFor;
pub use self::{
    all_handlers::handler_durations,
    control::Disturbance,
    history::{End, Ended, FailedLately, History, News},
    node_scope::{InNodeScope, NodeScope},
    panics::shortened,
    quota::ActorQuota,
    record::{Arrival, Counts, Flag, Handling, Record, Types},
    tasks::{TasksNoted, current_actor},
    type_names::short_type,
    waiting::Calling,
};
#[cfg(feature = "ractor")]
pub(crate) use self::{
    control::{Held, ShownState},
    tasks::NotedTask,
};
