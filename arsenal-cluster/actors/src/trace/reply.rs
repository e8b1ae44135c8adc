//! Detection of replies to calls.
//!
//! ractor hands a reply port to the actor and does not report when the port is used. Two kinds of
//! ports are bridges of Arsenal, see [`crate::message`]: the ports of calls from another node, and
//! those of JSON messages. The tasks of these bridges see the reply. Replies to calls between
//! actors of one node are not detected: that would require a different port, and the actor could
//! tell the difference.

use std::{
    cell::RefCell,
    sync::{Arc, OnceLock},
};

use super::{Session, event::Happened, is_active};
use crate::recording::clock;

/// The link between a reply port and the trace. The handler of the message fills it in, and the
/// bridge reports the reply to it.
#[derive(Debug, Default)]
pub(crate) struct ReplyWatch(OnceLock<Watched>);

/// The event to record when the reply is sent.
#[derive(Debug)]
pub(super) struct Watched {
    pub(super) sessions: Vec<Arc<Session>>,
    /// The complete event, except for its time.
    pub(super) event: Happened,
}

thread_local! {
    /// The watch for the port of the message that is being created on this thread.
    static MADE: RefCell<Option<Arc<ReplyWatch>>> = const { RefCell::new(None) };
}

impl ReplyWatch {
    /// Returns a watch for the port of a message that is being created; `None` if no session is
    /// active.
    pub(crate) fn of_port() -> Option<Arc<Self>> {
        if !is_active() {
            return None;
        }
        let watch = Arc::new(Self::default());
        MADE.replace(Some(Arc::clone(&watch)));
        Some(watch)
    }

    /// Takes the watch of the message that was just created. Another call does not return it again.
    pub(super) fn of_last() -> Option<Arc<Self>> {
        MADE.take()
    }

    /// Drops the watch of an earlier message.
    pub(crate) fn forget_last() {
        if is_active() {
            MADE.take();
        }
    }

    pub(super) fn watch(&self, watched: Watched) {
        let _only_once = self.0.set(watched);
    }

    /// Records that the reply was sent.
    pub(crate) fn replied(&self) {
        let Some(Watched { sessions, event }) = self.0.get() else { return };
        let at = clock::nanos();
        let since = at.saturating_sub(event.at);
        let took = Some(std::time::Duration::from_nanos(since));
        for session in sessions {
            session.tell(Happened { at, took, ..event.clone() });
        }
    }
}
