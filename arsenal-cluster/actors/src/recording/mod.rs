//! The data about each instrumented actor: its counters, the requests to the actor, and the way in which it
//! ended.
//!
//! The wrappers around the callbacks of actors write the records. Traces and the table of processes read them.

pub mod clock;
mod coarse_clock;
mod control;
mod delays;
mod drains;
mod episode;
mod histogram;
mod history;
mod jobs;
mod labels;
mod message_names;
mod message_record;
mod node_scope;
mod outcomes;
pub(crate) mod panics;
mod quota;
mod record;
pub mod records;
#[cfg(feature = "ractor")]
mod screen;
mod send_times;
pub(crate) mod stamps;
mod switch;
mod tasks;
mod type_names;
mod type_record;
mod usual_times;
pub(crate) mod waiting;

#[cfg(feature = "ractor")]
pub use self::screen::Screen;
pub use self::{
    control::Disturbance,
    delays::{Suspect, overdue_after},
    history::{End, Ended, FailedLately, FailureOrRestart, History},
    jobs::{FactoryCounters, JobEvent, factory_counters},
    labels::message_of,
    node_scope::{InNodeScope, NodeScope, group_name},
    outcomes::{Addressed, MessageFate, PROBLEM_KINDS_MAX},
    panics::shortened,
    quota::ActorQuota,
    record::{
        Arrival, Awaited, Callback, Counts, Flag, Handling, LAST_MESSAGES_MAX, Record, Types,
    },
    switch::{DISABLED_VARIABLE, is_disabled},
    tasks::{TasksNoted, current_actor},
    type_names::short_type,
    type_record::{declare_limits, handler_durations},
    waiting::{Calling, WaitsFor},
};
pub(crate) use self::{
    control::Held,
    delays::{DELAYS_MIN, DelayCause},
    drains::{drain_factory, loses_jobs},
    episode::{Episodes, MINUTE_NANOS},
    jobs::{Jobs, UNNAMED, count_job, running_factories},
    message_record::{POWERS, Slot},
    outcomes::Outcomes,
    record::{Progress, TakenMessage, TracedMessage},
    type_record::TypeRecord,
};
#[cfg(feature = "ractor")]
pub(crate) use self::{
    control::{Saved, ShownState},
    drains::Drain,
    tasks::NotedTask,
};

/// Forgets the counters of a simulated node that has ended. Nothing reads them any more.
pub fn forget(home: NodeScope) {
    History::forget(home);
    jobs::forget(home);
    Outcomes::forget(home);
}
