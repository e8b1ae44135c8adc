//! Readings of a record's counters at one moment.

use std::{
    sync::atomic::Ordering::{Acquire, Relaxed},
    time::Duration,
};

use super::Record;
use crate::recording::{WaitsFor, clock, waiting};

/// The duration of one poll from which on a handler that has waited before counts as keeping its thread busy.
pub(super) const BLOCKS_FROM: Duration = Duration::from_secs(1);

/// The counters of a record at one moment.
#[derive(Clone, Copy, Debug, PartialEq)]
#[doc(hidden)]
pub struct Counts {
    /// `None` if messages to this actor are not counted when they are sent.
    pub(crate) sent: Option<u64>,
    pub(crate) taken: u64,
    pub(crate) handled: u64,
    pub(crate) busy_nanos: u64,
}

/// A handler or another callback that has not ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handling {
    /// Name of the message variant, if known, or of the callback.
    pub(crate) message: Option<&'static str>,
    /// Duration of the handler so far. If the handler had to wait for something, this is the exact
    /// time since then; otherwise it is accurate to 0.1 s.
    pub duration: Duration,
    /// True if the handler waits for something; otherwise it keeps a thread busy.
    pub waits: bool,
}

impl Record {
    pub(crate) fn counts(&self) -> Counts {
        let own = &self.own;
        // The messages taken from the mailbox are read before those sent to it, so that there are
        // never more taken than sent.
        let handled = own.handled.load(Relaxed);
        let taken = own.taken.load(Relaxed);
        let sent = self.senders.sent.load(Relaxed);
        let is_counted = self.types.message_spec.is_some() || sent > 0;
        let busy_nanos = own.busy_nanos.load(Relaxed);
        Counts { sent: is_counted.then_some(sent), taken, handled, busy_nanos }
    }

    /// Returns the number of messages that the actor has handled.
    #[doc(hidden)]
    pub fn handled(&self) -> u64 {
        self.counts().handled
    }

    /// Returns the time for which the actor kept a thread busy since the last call. Only the
    /// measurement of the node may call this.
    pub(crate) fn take_busy(&self) -> Duration {
        let busy = self.own.busy_nanos.load(Relaxed);
        let before = self.busy_measured.swap(busy, Relaxed);
        Duration::from_nanos(busy.saturating_sub(before))
    }

    /// Returns the number of waiting messages; `None` if messages are not counted.
    #[doc(hidden)]
    pub fn depth(&self) -> Option<u64> {
        let counts = self.counts();
        counts.sent.map(|sent| sent.saturating_sub(counts.taken))
    }

    /// Returns true if the handler of a message has begun and not ended.
    #[doc(hidden)]
    pub fn has_running_handler(&self) -> bool {
        let Counts { taken, handled, .. } = self.counts();
        handled < taken
    }

    /// Returns true if no handler runs, and no message is known to wait.
    #[doc(hidden)]
    pub fn is_at_rest(&self) -> bool {
        let Counts { sent, taken, handled, .. } = self.counts();
        handled >= taken.max(sent.unwrap_or_default())
    }

    /// Returns the minimum time for which the oldest message has waited; `None` if no message
    /// waits.
    pub(crate) fn oldest(&self, now: u64) -> Option<Duration> {
        self.depth().filter(|depth| *depth > 0)?;
        let tick = self.senders.times.get()?.sent_at(self.own.taken.load(Relaxed))?;
        Some(Duration::from_nanos(now.saturating_sub(clock::nanos_of(tick.saturating_add(1)))))
    }

    /// Returns the running handler or other callback; `None` if none runs.
    #[doc(hidden)]
    pub fn handling(&self, now: u64) -> Option<Handling> {
        let own = &self.own;
        let waits_since = own.waits_since.load(Relaxed);
        let handled = own.handled.load(Relaxed);
        let taken = own.taken.load(Acquire);
        let (message, tick) = if taken == handled {
            self.callback().map(|(callback, tick)| (Some(callback.name()), tick))?
        } else {
            (self.types.message_name(own.variant.load(Relaxed)), own.measured_at.load(Relaxed))
        };
        let since = if waits_since == 0 { clock::nanos_of(tick) } else { waits_since };
        let until_now = |since: u64| Duration::from_nanos(now.saturating_sub(since));
        let blocks = match own.resumed_at.load(Relaxed) {
            0 => false,
            tick => until_now(clock::nanos_of(tick)) >= BLOCKS_FROM,
        };
        Some(Handling { message, duration: until_now(since), waits: waits_since != 0 && !blocks })
    }

    /// Returns whose reply the running handler waits for, and for how long; `None` if that is not known.
    pub(crate) fn waits_for_reply(&self, now: u64) -> Option<(WaitsFor, Duration)> {
        let callee = waiting::who(self.own.waits_for.load(Relaxed))?;
        let handling = self.handling(now).filter(|handling| handling.waits)?;
        Some((callee, handling.duration))
    }

    /// Returns an upper bound of this quantile of the handler durations.
    pub(crate) fn duration_quantile(&self, part: f64) -> Option<Duration> {
        self.own.durations.get()?.quantile(part)
    }

    /// Returns the duration of the longest measured handler.
    pub(crate) fn longest(&self) -> Option<Duration> {
        let nanos = self.own.longest_nanos.load(Relaxed);
        (self.measurements() > 0).then(|| Duration::from_nanos(nanos))
    }

    /// Returns the number of measured handlers.
    pub(crate) fn measurements(&self) -> u64 {
        self.own.measured.load(Relaxed)
    }
}
