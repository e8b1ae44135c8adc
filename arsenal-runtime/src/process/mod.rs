//! The processes of a node, and what can be done with one of them on the node that it runs on.

mod detail;
mod ending;
mod messaging;
mod restarting;
mod starting;
mod state;

use std::{sync::Arc, time::Duration};

use arsenal_actors::process::{ProcessTable, below, ended, instrumented};
use arsenal_core::{context::NodeContext, error::OperationError};
use ractor::ActorCell;

pub use self::{
    detail::{Ancestor, GroupName, MessageInfo, ProcessDetail, StartedFrom, detail},
    ending::{EndMode, EndRequest, ProcessEnd, end},
    messaging::{
        MessageMode, MessageOutcome, MessageRequest, message, offered, usual_mode, wants_reply_of,
    },
    restarting::{ProcessRestart, restart},
    starting::{ProcessPlan, ProcessStart, StartRequest, check_arguments, plan_start, start},
    state::{ProcessState, state},
};

/// Checks that no actor below this one is protected, because those would end together with it.
///
/// # Errors
///
/// `forbidden` if an actor below it is protected.
async fn refuse_protected_below(
    table: &Arc<ProcessTable>,
    cell: &ActorCell,
) -> Result<(), OperationError> {
    let top = cell.clone();
    let protected = table.run_blocking(move |table| {
        let is_protected = |cell: &ActorCell| table.is_protected(cell);
        below(vec![top]).iter().find(|cell| is_protected(cell)).map(|cell| cell.get_id().pid())
    });
    match protected.await? {
        None => Ok(()),
        Some(local) => {
            let id = table.id(local);
            Err(OperationError::forbidden(format!("process `{id}` below it is protected")))
        }
    }
}

/// Limits a requested time to the time left for the call, so that the response still reaches the
/// caller.
fn answered_within(context: &NodeContext, time: Duration) -> Duration {
    time.min(context.time_left().saturating_sub(ON_ITS_WAY))
}

/// The part of the caller's time that is reserved for sending the response.
const ON_ITS_WAY: Duration = Duration::from_millis(250);

/// Formats a duration in seconds, or in milliseconds if it is shorter than a second.
fn for_people(duration: Duration) -> String {
    match duration.as_secs() {
        0 => format!("{} ms", duration.as_millis()),
        seconds => format!("{seconds} s"),
    }
}
