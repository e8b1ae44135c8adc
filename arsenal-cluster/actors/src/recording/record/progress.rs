//! The part of a record that tells a handler which gets on from one which hangs: its wake-ups, the thing that it waits for,
//! and the times that it has needed before.
//!
//! A *silence* is the time for which a waiting handler is not woken.

use std::{
    sync::atomic::{AtomicBool, AtomicU8, AtomicU32, Ordering::Relaxed},
    time::Duration,
};

use super::{Handling, Record};
use crate::recording::{clock, type_record::Habit};

/// The shortest time that is learnt as usual, in ticks. Learning takes a lock, which quick handlers must not pay for.
const LEARNT_FROM: u32 = 10;

/// The wake-ups of the running handler or callback, once it has waited.
#[derive(Default)]
pub(super) struct WakeUps {
    count: AtomicU32,
    /// The tick in which the current silence began.
    silent_since: AtomicU32,
    /// The longest silence that has ended, in ticks.
    longest_silence: AtomicU32,
    /// The [`Awaited`] of the current silence. A profiler writes it, too.
    awaited: AtomicU8,
    /// True until the end of a poll that Arsenal has caused, and that no probe watches.
    is_woken_by_arsenal: AtomicBool,
}

/// The thing that a handler waits for, as far as it tells whether the wait can be healthy.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[repr(u8)]
#[doc(hidden)]
pub enum Awaited {
    /// No profiler has looked yet.
    #[default]
    Unknown,
    /// Nothing has kept the waker, so nothing can wake the handler.
    Nothing,
    /// Only a mutex or a read-write lock.
    Lock,
    /// A lock that an older handler may hold for a good reason.
    LockInUse,
    /// The reply of another actor.
    Actor,
    /// A timer, perhaps as the time limit of something else.
    Timer,
    /// The next connection of a listener.
    Connection,
    /// Something that may be quiet for any time, such as a socket or a channel.
    Other,
}

/// The signs of life of a running handler.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Progress {
    /// The time since the handler began.
    pub(crate) duration: Duration,
    /// True if it keeps a thread busy.
    pub(crate) blocks: bool,
    /// The length of the current silence or, if the handler blocks, of the current poll.
    pub(crate) silence: Duration,
    pub(crate) wake_ups: u32,
    /// The longest earlier silence of this handler.
    pub(crate) longest_silence: Duration,
    pub(crate) awaited: Awaited,
    /// The duration that this message has often needed; zero if none is known.
    pub(crate) usual_duration: Duration,
    /// The silence that has often ended during this message; zero if none is known.
    pub(crate) usual_silence: Duration,
}

impl Record {
    /// Records the first wait of a handler or a callback.
    pub(super) fn begin_progress(&self) {
        let wake_ups = &self.own.wake_ups;
        wake_ups.count.store(0, Relaxed);
        wake_ups.silent_since.store(clock::tick(), Relaxed);
        wake_ups.longest_silence.store(0, Relaxed);
        wake_ups.is_woken_by_arsenal.store(false, Relaxed);
        self.set_awaited(Awaited::Unknown);
    }

    /// Records that Arsenal is the cause of the current or the next poll. A request wakes the task, and so does a probe that is
    /// withdrawn before its poll, as happens on a busy machine.
    pub(crate) fn note_wake_by_arsenal(&self) {
        self.own.wake_ups.is_woken_by_arsenal.store(true, Relaxed);
    }

    /// Records that a handler was woken, and waits again. The polls of probes do not count.
    ///
    /// Returns true if Arsenal has woken the handler.
    pub(crate) fn note_wake_up(&self) -> bool {
        let wake_ups = &self.own.wake_ups;
        wake_ups.count.store(wake_ups.count.load(Relaxed).saturating_add(1), Relaxed);
        self.set_awaited(Awaited::Unknown);
        // Nobody has seen what the handler waits for now. But to end its silence would teach that a hang is a usual pause.
        if wake_ups.is_woken_by_arsenal.load(Relaxed) {
            wake_ups.is_woken_by_arsenal.store(false, Relaxed);
            return true;
        }
        let tick = clock::tick();
        let silence = tick.saturating_sub(wake_ups.silent_since.load(Relaxed));
        wake_ups.silent_since.store(tick, Relaxed);
        wake_ups
            .longest_silence
            .store(wake_ups.longest_silence.load(Relaxed).max(silence), Relaxed);
        if silence >= LEARNT_FROM {
            self.learn(&|habit| habit.silence.add(silence, tick));
        }
        false
    }

    /// Records that the running handler or callback has returned. One that is killed teaches nothing.
    #[inline(never)]
    pub(crate) fn note_return(&self) {
        let began_at =
            self.callback().map_or_else(|| self.own.measured_at.load(Relaxed), |(_, since)| since);
        let tick = clock::tick();
        let duration = tick.saturating_sub(began_at);
        if duration >= LEARNT_FROM {
            self.learn(&|habit| habit.duration.add(duration, tick));
        }
    }

    #[cold]
    fn learn(&self, change: &dyn Fn(&mut Habit)) {
        if !self.home.is_simulated() {
            self.of_type().learn(self.label().detail(), change);
        }
    }

    /// Returns a number that changes whenever the handler gets on.
    #[doc(hidden)]
    pub fn step(&self) -> u64 {
        self.handled() << 32 | u64::from(self.own.wake_ups.count.load(Relaxed))
    }

    /// Stores what the handler waits for, until it is woken.
    pub(crate) fn set_awaited(&self, awaited: Awaited) {
        self.own.wake_ups.awaited.store(awaited as u8, Relaxed);
    }

    /// Returns what a profiler has found the handler to wait for.
    #[doc(hidden)]
    pub fn awaited(&self) -> Awaited {
        use Awaited::{Actor, Connection, Lock, LockInUse, Nothing, Other, Timer};

        let stored = self.own.wake_ups.awaited.load(Relaxed);
        let mut known = [Nothing, Lock, LockInUse, Actor, Timer, Connection, Other].into_iter();
        known.find(|awaited| *awaited as u8 == stored).unwrap_or_default()
    }

    /// Returns the signs of life of the running handler.
    pub(crate) fn progress(&self, handling: Handling, now: u64) -> Progress {
        let length = |ticks| Duration::from_nanos(clock::nanos_of(ticks));
        let is_real = !self.home.is_simulated();
        let habit =
            if is_real { self.of_type().habit(self.label().detail()) } else { Habit::default() };
        let in_first_poll = Progress {
            duration: handling.duration,
            blocks: !handling.waits,
            silence: handling.duration,
            usual_duration: length(habit.duration.get(clock::tick_of(now))),
            usual_silence: length(habit.silence.get(clock::tick_of(now))),
            ..Progress::default()
        };
        if self.own.waits_since.load(Relaxed) == 0 {
            return in_first_poll;
        }
        let wake_ups = &self.own.wake_ups;
        let resumed_at = if handling.waits { 0 } else { self.own.resumed_at.load(Relaxed) };
        let silent_since = wake_ups.silent_since.load(Relaxed).max(resumed_at);
        let silence = Duration::from_nanos(now).saturating_sub(length(silent_since));
        Progress {
            silence: silence.min(handling.duration),
            wake_ups: wake_ups.count.load(Relaxed),
            longest_silence: length(wake_ups.longest_silence.load(Relaxed)),
            awaited: self.awaited(),
            ..in_first_poll
        }
    }
}
