//! For how long an actor has not been idle. This hints at a backlog where the mailbox cannot be counted.
//!
//! ractor does not tell when a mailbox is empty. But each new tick is a sample: if it begins between two handlers,
//! the actor was idle at that moment. That costs no reading of a clock. It misses a backlog of handlers that take only
//! microseconds, since ractor's own work between them counts as idle.

use std::{sync::atomic::Ordering::Relaxed, time::Duration};

use super::{NEVER, Record};
use crate::recording::clock;

/// One idle sample in this many ticks is taken for the moment between two messages that both waited.
const GAP_FORGIVEN_AFTER: u32 = 50;

impl Record {
    /// Takes the sample when a handler begins in this tick.
    pub(super) fn note_gap(&self, tick: u32) {
        let own = &self.own;
        let ended_at = own.ended_at.load(Relaxed);
        if ended_at == tick {
            return;
        }
        let is_short = ended_at != NEVER && tick.wrapping_sub(ended_at) == 1;
        let is_rare = tick.saturating_sub(own.gap_at.load(Relaxed)) >= GAP_FORGIVEN_AFTER;
        own.gap_at.store(tick, Relaxed);
        if !(is_short && is_rare) {
            own.busy_since.store(tick, Relaxed);
        }
    }

    /// Returns the minimum time for which one handler has followed the other; `None` if the actor is idle.
    pub(crate) fn not_idle(&self, now: u64) -> Option<Duration> {
        let own = &self.own;
        let is_handling = own.taken.load(Relaxed) != own.handled.load(Relaxed);
        let has_just_ended = own.ended_at.load(Relaxed) == clock::tick();
        // A tick lasts until the next one is noticed, which may be one tick late.
        let since = clock::nanos_of(own.busy_since.load(Relaxed).saturating_add(2));
        let time = now.checked_sub(since).filter(|_| is_handling || has_just_ended)?;
        Some(Duration::from_nanos(time))
    }
}
