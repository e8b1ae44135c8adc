//! The part of a record that says for how long messages have waited, if the program stamps its messages with
//! [`crate::with_waiting_times`].

use std::{sync::atomic::Ordering::Relaxed, time::Duration};

use super::Record;
use crate::recording::{clock, stamps};

impl Record {
    /// Records the waiting time of the message whose handler is polled for the first time.
    pub(crate) fn note_stamp(&self) {
        let ticks = stamps::take().map(|sent_at| {
            // Ticks stand still until there is a record, so an earlier stamp may be of any age.
            let sent_at = sent_at.max(clock::tick_of(self.started_at));
            // A message that is taken at once may still see the next tick.
            clock::tick().saturating_sub(sent_at).saturating_sub(1)
        });
        // The stored number is one more than the ticks, so that zero can stand for a message without a stamp.
        self.own.waited.store(ticks.map_or(0, |ticks| ticks + 1), Relaxed);
    }

    /// Returns the waiting time of the last measured message, or zero if the actor is idle; `None` without stamps.
    pub(crate) fn waited(&self) -> Option<Duration> {
        let own = &self.own;
        let handled = own.handled.load(Relaxed);
        let taken = own.taken.load(Relaxed);
        if taken == 0 {
            // Before the first message, only the setup says whether there will be stamps.
            return (stamps::SETUP.get() == Some(&Ok(()))).then_some(Duration::ZERO);
        }
        let ticks = own.waited.load(Relaxed).checked_sub(1)?;
        let is_idle = taken == handled
            && clock::tick_without_waking().saturating_sub(own.ended_at.load(Relaxed)) > 1;
        Some(Duration::from_nanos(if is_idle { 0 } else { clock::nanos_of(ticks) }))
    }
}
