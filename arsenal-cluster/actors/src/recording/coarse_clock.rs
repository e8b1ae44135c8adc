//! A counter of ticks that knows whether anybody reads it.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

/// Set beside a tick that nobody has read yet.
const UNREAD: u64 = 1 << 32;

/// Set beside a tick that is out of date, because nobody advances the clock.
const RESTING: u64 = 1 << 33;

/// A tick and its flags. They share a word, so that the usual reading is one load and one comparison.
pub(super) struct CoarseClock(AtomicU64);

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Reading {
    pub(super) tick: u32,
    /// True if the reader must wake the thread that advances the clock.
    pub(super) ends_rest: bool,
}

impl CoarseClock {
    pub(super) const fn new() -> Self {
        Self(AtomicU64::new(0))
    }

    /// Returns the tick if it has been read before. Its first reader has to call [`Self::read`].
    #[inline]
    pub(super) fn current(&self) -> Option<u32> {
        u32::try_from(self.0.load(Relaxed)).ok()
    }

    /// Returns the tick unless the clock rests. This does not count as a reading.
    pub(super) fn shown(&self) -> Option<u32> {
        u32::try_from(self.0.load(Relaxed) & !UNREAD).ok()
    }

    /// Reads the clock, which keeps it running. If it rests, it goes on at `now`.
    pub(super) fn read(&self, now: u32) -> Reading {
        let reading_of = |word: u64| {
            let ends_rest = word & RESTING != 0;
            let shown = u32::try_from(word & !(UNREAD | RESTING)).unwrap_or(u32::MAX);
            Reading { tick: if ends_rest { shown.max(now) } else { shown }, ends_rest }
        };
        reading_of(self.replace_with(|word| u64::from(reading_of(word).tick)))
    }

    /// Shows the next tick, or lets the clock rest if nobody has read the last one.
    pub(super) fn advance(&self, now: u32) {
        self.replace_with(|word| {
            u64::from(now) | if word & UNREAD == 0 { UNREAD } else { RESTING }
        });
    }

    /// Changes the word in one step, and returns what it was.
    fn replace_with(&self, change: impl Fn(u64) -> u64) -> u64 {
        let mut before = self.0.load(Relaxed);
        while let Err(other) =
            self.0.compare_exchange_weak(before, change(before), Relaxed, Relaxed)
        {
            before = other;
        }
        before
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_that_is_read_keeps_running() {
        let clock = CoarseClock::new();
        for tick in 1..5 {
            clock.advance(tick);
            assert_eq!((clock.current(), clock.shown()), (None, Some(tick)));
            assert_eq!(clock.read(99), Reading { tick, ends_rest: false });
            assert_eq!(clock.current(), Some(tick));
        }
    }

    #[test]
    fn a_clock_rests_after_an_unread_tick_until_one_reader_wakes_it() {
        let clock = CoarseClock::new();
        clock.advance(1);
        clock.advance(2);
        assert_eq!((clock.current(), clock.shown()), (None, None));
        assert_eq!(clock.read(50), Reading { tick: 50, ends_rest: true });
        assert_eq!(clock.read(51), Reading { tick: 50, ends_rest: false });
    }

    #[test]
    fn a_delayed_reader_does_not_turn_the_clock_back() {
        let clock = CoarseClock::new();
        clock.advance(8);
        clock.advance(9);
        assert_eq!(clock.read(7).tick, 9);
    }
}
