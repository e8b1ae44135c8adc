//! The number that says whose work a thread does at the moment.
//!
//! A signal handler reads it, so it is a number and never a pointer, in a thread-local without a destructor.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use super::{Subject, note_thread};

thread_local! {
    /// Atomic, so that the compiler keeps stores that no code of the thread reads.
    pub(super) static CURRENT: AtomicU64 = const { AtomicU64::new(0) };
}

const SUBJECT_SHIFT: u32 = 16;
const SIMULATED: u64 = 1 << 31;
const INSTANCE_SHIFT: u32 = 32;

/// From the lowest bit: 16 for a detail, such as the variant of a message; 15 for the [`Subject`]; one that is set in
/// simulated nodes; 32 for the instance, such as the actor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Label(pub u64);

/// Guard: the thread has a label until this is dropped.
#[derive(Debug)]
#[must_use]
pub struct Labelled {
    before: Label,
}

impl Label {
    /// The label of work that belongs to nobody.
    pub const NONE: Self = Self(0);

    /// Returns the label of a subject. Takes a lock, so callers keep the result.
    pub fn of(subject: Subject) -> Self {
        Self(u64::from(subject.number()) << SUBJECT_SHIFT)
    }

    /// Returns the label of this thread. May be called in a signal handler.
    #[inline]
    pub fn current() -> Self {
        Self(CURRENT.try_with(|current| current.load(Relaxed)).unwrap_or(0))
    }

    /// Gives the thread this label, until another one is set.
    #[inline]
    pub fn set(self) {
        // `try_with` is inlined into its callers.
        let _set = CURRENT.try_with(|current| current.store(self.0, Relaxed));
    }

    /// Gives the thread this label. The guard restores the previous one, also in a panic.
    #[inline]
    pub fn enter(self) -> Labelled {
        note_thread();
        let before = Self::current();
        self.set();
        Labelled { before }
    }

    /// Adds a detail to a label without one.
    #[inline]
    #[must_use]
    pub fn with_detail(self, detail: u16) -> Self {
        Self(self.0 | u64::from(detail))
    }

    /// Replaces the instance. Only its lowest 32 bits are kept.
    #[must_use]
    pub const fn with_instance(self, instance: u64) -> Self {
        Self(self.0 & ((1 << INSTANCE_SHIFT) - 1) | instance << INSTANCE_SHIFT)
    }

    /// Marks the label as that of a simulated node, if it is one.
    #[must_use]
    pub const fn simulated(self, is_simulated: bool) -> Self {
        if is_simulated { Self(self.0 | SIMULATED) } else { self }
    }

    /// Returns the subject; `None` for work that belongs to nobody.
    pub fn subject(self) -> Option<Subject> {
        Subject::with_number(low_bits((self.0 & !SIMULATED) >> SUBJECT_SHIFT))
    }

    /// Returns the detail.
    pub const fn detail(self) -> u16 {
        low_bits(self.0)
    }

    /// Returns the lowest 32 bits of the instance.
    pub const fn instance(self) -> u64 {
        self.0 >> INSTANCE_SHIFT
    }

    /// True for the work of a simulated node.
    pub const fn is_simulated(self) -> bool {
        self.0 & SIMULATED != 0
    }
}

impl Drop for Labelled {
    #[inline]
    fn drop(&mut self) {
        self.before.set();
    }
}

const fn low_bits(number: u64) -> u16 {
    (number & 0xffff) as u16
}

#[cfg(test)]
mod tests {
    use std::panic::catch_unwind;

    use super::*;

    #[test]
    fn the_parts_of_a_label_do_not_touch_each_other() {
        let subject = Subject::Actor("shop::Till");
        let label = Label::of(subject).simulated(true).with_instance(u64::MAX).with_detail(7);
        assert_eq!((label.subject(), label.detail()), (Some(subject), 7));
        assert_eq!((label.instance(), label.is_simulated()), (u32::MAX.into(), true));
        assert_eq!(label.with_instance(0), Label::of(subject).simulated(true).with_detail(7));
        assert_eq!(Label::NONE.with_detail(7).subject(), None);
    }

    #[test]
    fn a_panic_restores_the_outer_label() {
        let outer = Label::of(Subject::Component("outer"));
        let _outer = outer.enter();
        let panicked = catch_unwind(|| {
            let _inner = Label::of(Subject::Operation("inner")).enter();
            panic!("on purpose");
        });
        assert!(panicked.is_err());
        assert_eq!(Label::current(), outer);
    }
}
