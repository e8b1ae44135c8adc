//! The events of one session on one node, up to a limit. No writer waits for a reader, because
//! readers take copies.
//!
//! Once the log is closed, nothing is added: a reader that learns of the end of the session has
//! seen all events.

use std::sync::{Mutex, MutexGuard};

use arsenal_core::locks::IgnorePoison as _;
use tokio::sync::watch;

use super::event::Happened;

/// The events in order. The number of an event is its position, from 1.
#[derive(Debug)]
pub(super) struct Log {
    most: usize,
    events: Mutex<Events>,
    /// Wakes the readers; it ends with the session.
    changed: watch::Sender<()>,
}

#[derive(Debug, Default)]
struct Events {
    list: Vec<Happened>,
    is_closed: bool,
}

impl Log {
    pub(super) fn new(most: u32) -> Self {
        let most = usize::try_from(most).unwrap_or(usize::MAX);
        Self { most, events: Mutex::default(), changed: watch::Sender::new(()) }
    }

    /// Adds an event if the log is open and has room. Returns false if the log is full.
    pub(super) fn push(&self, event: Happened) -> bool {
        let count = {
            let mut events = self.events();
            if events.is_closed {
                return true;
            }
            if events.list.len() < self.most {
                events.list.push(event);
            }
            events.list.len()
        };
        // Waking nobody would cost more than the event. A new reader looks at the events before it waits.
        if self.changed.receiver_count() > 0 {
            self.changed.send_replace(());
        }
        count < self.most
    }

    /// Closes the log, so that nothing more is added, and wakes its readers.
    pub(super) fn close(&self) {
        let was_open = !std::mem::replace(&mut self.events().is_closed, true);
        if was_open {
            self.changed.send_replace(());
        }
    }

    /// Closes the log and releases its memory. The session is forgotten, even if other code still
    /// holds it.
    pub(super) fn clear(&self) {
        self.close();
        self.events().list = Vec::new();
    }

    /// Returns at most `limit` events after a number, each with its own number.
    pub(super) fn after(&self, number: u64, limit: usize) -> Vec<(u64, Happened)> {
        let start = usize::try_from(number).unwrap_or(usize::MAX);
        let events = self.events();
        let later = events.list.iter().skip(start).take(limit).cloned();
        (number.saturating_add(1)..).zip(later).collect()
    }

    pub(super) fn len(&self) -> u64 {
        self.events().list.len() as u64
    }

    pub(super) fn follow(&self) -> watch::Receiver<()> {
        self.changed.subscribe()
    }

    fn events(&self) -> MutexGuard<'_, Events> {
        self.events.lock().ignore_poison()
    }
}
