//! Wakes the task of an idle actor, so that the task looks at the requests in its record.
//!
//! Arsenal cannot send a message of the actor's own type. It sends a supervision event instead, which the
//! wrapper recognises and keeps from the actor.

use std::sync::Mutex;

use arsenal_core::locks::IgnorePoison as _;
use ractor::{ActorCell, ActorStatus, SupervisionEvent, pg::GroupChangeMessage};
use tokio::{sync::oneshot, time::Instant};

use crate::recording::{Record, Saved, ShownState};

/// The process group scope of the event that wakes an actor. No group of a program uses this name.
const WAKING_SCOPE: &str = "__arsenal";

/// Serialises wake-ups: each notification reaches all actors that monitor `via` at that moment.
static WAKING: Mutex<()> = Mutex::new(());

impl Record {
    /// Requests the state of the actor. `via` is any other running actor. Returns `None` if too
    /// many requests are pending.
    #[doc(hidden)]
    pub fn ask_state(
        &self,
        actor: &ActorCell,
        via: &ActorCell,
    ) -> Option<oneshot::Receiver<ShownState>> {
        let answer = self.request_state()?;
        self.wake_for_request(actor, via);
        Some(answer)
    }

    /// Requests the size of the state as JSON, in bytes.
    #[doc(hidden)]
    pub fn ask_size(&self, actor: &ActorCell, via: &ActorCell) -> oneshot::Receiver<u64> {
        let answer = self.request_size();
        self.wake_for_request(actor, via);
        answer
    }

    /// Asks a durable actor to save its state, and to hold its messages back from then until this time.
    #[doc(hidden)]
    pub fn ask_to_save(
        &self,
        actor: &ActorCell,
        via: &ActorCell,
        halted_until: Instant,
    ) -> oneshot::Receiver<Saved> {
        let answer = self.request_save(halted_until);
        self.wake_for_request(actor, via);
        answer
    }

    fn wake_for_request(&self, actor: &ActorCell, via: &ActorCell) {
        if actor.get_status() >= ActorStatus::Stopping {
            // The task may have checked for requests for the last time.
            self.show_nothing();
        }
        // The event also wakes a handler that waits, which must not look like progress.
        self.note_wake_by_arsenal();
        wake(actor, via);
    }
}

/// Makes the task of an instrumented actor check for requests, without a message of the actor's
/// type. The task receives an event as if it monitored `via`.
///
/// Must not be called for an actor that is not instrumented, which would receive an unexpected
/// event.
fn wake(actor: &ActorCell, via: &ActorCell) {
    let event = GroupChangeMessage::Join(WAKING_SCOPE.to_owned(), String::new(), Vec::new());
    let waking = WAKING.lock().ignore_poison();
    actor.monitor(via.clone());
    via.notify_supervisor(SupervisionEvent::ProcessGroupChanged(event));
    actor.unmonitor(via.clone());
    drop(waking);
}

/// Returns true if the event was sent by [`wake`].
pub(super) fn is_wake(event: &SupervisionEvent) -> bool {
    match event {
        SupervisionEvent::ProcessGroupChanged(GroupChangeMessage::Join(scope, _, _)) => {
            scope == WAKING_SCOPE
        }
        SupervisionEvent::ProcessGroupChanged(GroupChangeMessage::Leave(..))
        | SupervisionEvent::ActorStarted(_)
        | SupervisionEvent::ActorTerminated(..)
        | SupervisionEvent::ActorFailed(..)
        | SupervisionEvent::PidLifecycleEvent(_) => false,
    }
}
