//! Actors whose state is in a database of the program, and the wrapper that has them save it in time.

use std::{
    pin::pin,
    sync::atomic::{AtomicU64, Ordering::Relaxed},
};

use ractor::{Actor, ActorProcessingErr, ActorRef, SupervisionEvent};

use super::{Instrumented, waking::is_wake};
use crate::{callbacks::watched, library::ListingGuard, recording::Callback};

/// An actor that keeps its state in a database. A blueprint describes it with
/// `Child::durable`.
///
/// `epoch` is that of a strict child or entity, and 0 for any other process. A successor has an epoch that is
/// higher. So [`load`](Self::load) should store it, and each write should be refused if a higher one is stored.
pub trait Durable: Actor {
    /// Reads the arguments of `pre_start`, before each start. After an error the actor does not start.
    fn load(
        &self,
        epoch: u64,
    ) -> impl Future<Output = Result<Self::Arguments, ActorProcessingErr>> + Send;

    /// Writes the state, before the actor stops or moves, and before its successor loads it. After an error, an
    /// actor that was to move, or to stop for lack of messages, goes on where it is.
    ///
    /// An actor that fails, is killed or loses its node saves nothing. So a handler writes by itself whatever its reply
    /// promises. If the handlers write all changes, the default suffices, which does nothing.
    fn save(
        &self,
        _state: &Self::State,
        _epoch: u64,
    ) -> impl Future<Output = Result<(), ActorProcessingErr>> + Send {
        async { Ok(()) }
    }
}

/// A number of handled messages that no actor reaches.
const NEVER: u64 = u64::MAX;

const MAY_NOT_ACT: &str = "the actor is no longer allowed to act";

/// An instrumented actor that saves its state on request, and when it stops.
pub(crate) struct Saving<A> {
    instrumented: Instrumented<A>,
    epoch: u64,
    /// The number of messages that were handled when the state was last saved.
    saved_after: AtomicU64,
}

impl<A: Durable> Saving<A> {
    pub(crate) const fn new(instrumented: Instrumented<A>, epoch: u64) -> Self {
        Self { instrumented, epoch, saved_after: AtomicU64::new(NEVER) }
    }

    /// Saves the state, unless it is saved already. Findings and profiles see that as the handling of an event.
    ///
    /// The state is borrowed mutably because it need not be `Sync`.
    async fn save(&self, state: &mut A::State) -> Result<(), ActorProcessingErr> {
        let record = self.instrumented.counted.record();
        let handled = record.handled();
        if self.saved_after.load(Relaxed) == handled {
            return Ok(());
        }
        let saving = pin!(self.instrumented.actor.save(state, self.epoch));
        // An error of the watched future would count as the end of the actor.
        let mut outcome = Ok(());
        let work = async {
            outcome = record.while_allowed(saving).await.unwrap_or_else(|| Err(MAY_NOT_ACT.into()));
            Ok(())
        };
        watched(Some(record), Callback::HandleSupervisorEvt, work).await?;
        outcome.inspect(|()| self.saved_after.store(handled, Relaxed))
    }
}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl<A: Durable> Actor for Saving<A> {
    type Msg = A::Msg;
    type State = A::State;
    type Arguments = A::Arguments;

    async fn pre_start(
        &self,
        myself: ActorRef<A::Msg>,
        arguments: A::Arguments,
    ) -> Result<A::State, ActorProcessingErr> {
        let state = self.instrumented.pre_start(myself, arguments).await?;
        self.instrumented.counted.record().set_durable();
        Ok(state)
    }

    async fn post_start(
        &self,
        myself: ActorRef<A::Msg>,
        state: &mut A::State,
    ) -> Result<(), ActorProcessingErr> {
        self.instrumented.post_start(myself, state).await
    }

    async fn post_stop(
        &self,
        myself: ActorRef<A::Msg>,
        state: &mut A::State,
    ) -> Result<(), ActorProcessingErr> {
        let record = self.instrumented.counted.record();
        let listed = ListingGuard::new(myself.get_cell().into());
        // Behind a screen, the state belongs to a successor.
        let saved = if record.is_screened_off() { Ok(()) } else { self.save(state).await };
        let saved =
            saved.map_err(|error| format!("the state of the actor was not saved: {error}").into());
        if let Err(error) = &saved {
            record.failed(error);
        }
        drop(listed);
        let stopped = self.instrumented.post_stop(myself, state).await;
        saved.and(stopped)
    }

    async fn handle(
        &self,
        myself: ActorRef<A::Msg>,
        message: A::Msg,
        state: &mut A::State,
    ) -> Result<(), ActorProcessingErr> {
        self.instrumented.handle(myself, message, state).await
    }

    async fn handle_supervisor_evt(
        &self,
        myself: ActorRef<A::Msg>,
        event: SupervisionEvent,
        state: &mut A::State,
    ) -> Result<(), ActorProcessingErr> {
        let record = self.instrumented.counted.record();
        if !is_wake(&event) {
            // The event may change the state.
            self.saved_after.store(NEVER, Relaxed);
        } else if let Some(answer) = record.begin_save() {
            let saved = if record.is_screened_off() {
                Err(String::from(MAY_NOT_ACT))
            } else {
                self.save(state).await.map_err(|error| error.to_string())
            };
            // Whoever asked may have given up.
            let _gone = answer.send(saved);
        }
        self.instrumented.handle_supervisor_evt(myself, event, state).await
    }
}
