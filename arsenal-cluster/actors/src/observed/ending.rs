//! Ends the record of an actor when the actor ends.
//!
//! No callback runs if an idle actor is killed. So ractor's future for the end of the actor is polled once, with a
//! waker that ends the record. That needs neither a task nor a runtime.

use std::{
    fmt,
    sync::{Arc, Mutex},
    task::{Context, Wake, Waker},
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::future::BoxFuture;

use crate::{
    callbacks,
    library::{AnyActor, Listed},
    recording::{Record, Types},
};

/// The end of an observed actor. Its future keeps it alive, until it is woken or [`Ending::end`] is called.
pub(super) struct Ending(Mutex<Option<Life>>);

struct Life {
    record: Arc<Record>,
    ended: BoxFuture<'static, ()>,
    _listed: Listed,
    /// Dropped with the actor.
    _kept: Box<dyn Send>,
}

impl Ending {
    /// Creates the record of an actor that is starting.
    pub(super) fn begin(
        actor: AnyActor,
        types: Types,
        kept: Box<dyn Send>,
    ) -> (Arc<Record>, Arc<Self>) {
        let record = callbacks::begin(actor.key().pid, actor.name().as_deref(), types);
        let (ended, listed) = (actor.ended(), Listed::new(actor));
        let mut life = Life { record: Arc::clone(&record), ended, _listed: listed, _kept: kept };
        let ending = Arc::new(Self(Mutex::new(None)));
        // Locked meanwhile, so that an end on another thread finds the life in its place.
        let mut place = ending.0.lock().ignore_poison();
        let waker = Waker::from(Arc::clone(&ending));
        let has_ended = life.ended.as_mut().poll(&mut Context::from_waker(&waker)).is_ready();
        *place = Some(life);
        drop(place);
        if has_ended {
            ending.end();
        }
        (record, ending)
    }

    /// Ends the record, once.
    pub(super) fn end(&self) {
        let life = self.0.lock().ignore_poison().take();
        if let Some(life) = life {
            callbacks::end(&life.record);
        }
    }
}

impl Wake for Ending {
    fn wake(self: Arc<Self>) {
        self.end();
    }
}

impl fmt::Debug for Ending {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Ending").finish_non_exhaustive()
    }
}
