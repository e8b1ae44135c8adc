//! Ids that stand for a span and a time. They need neither a lock nor an allocation.
//!
//! From the highest bit down, a ticket has its kind (16 bits), the slot of its span (16) and its tick (32). Both kinds
//! have a bit that the registry of `tracing-subscriber` never sets, and are beyond counters and addresses.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

use tracing::span::Id;

const OF_A_SPAN: u64 = 0xfffe;
const OF_NO_SPAN: u64 = 0xffff;

/// Maximum number of open spans that have had a ticket. The messages of a span whose slot is taken get none.
const SLOTS: usize = 1 << 16;

/// The spans that tickets stand for. A span keeps its slot until it closes, and each ticket keeps it open.
pub(super) struct Tickets(Box<[AtomicU64]>);

/// Returns the tick of a ticket; `None` for any other id.
#[inline]
#[expect(clippy::cast_possible_truncation, reason = "the low half is the tick")]
pub(super) fn tick_of(id: &Id) -> Option<u32> {
    (id.into_u64() >> 48 >= OF_A_SPAN).then(|| id.into_u64() as u32)
}

/// Returns the ticket of a sender that is in no span.
#[inline]
pub(super) fn without_span(tick: u32) -> Id {
    Id::from_u64(OF_NO_SPAN << 48 | u64::from(tick))
}

impl Tickets {
    pub(super) fn new() -> Self {
        Self((0..SLOTS).map(|_| AtomicU64::new(0)).collect())
    }

    /// Returns a ticket for a span; `None` if another span has its slot.
    #[inline]
    pub(super) fn issue(&self, span: &Id, tick: u32) -> Option<Id> {
        let (span, number) = (span.into_u64(), slot_of(span));
        let slot = self.slot(number)?;
        let has_it = slot.load(Relaxed) == span
            || slot
                .compare_exchange(0, span, Relaxed, Relaxed)
                .map_or_else(|it| it == span, |_| true);
        has_it.then(|| Id::from_u64(OF_A_SPAN << 48 | number << 32 | u64::from(tick)))
    }

    /// Returns the span that an id stands for, which is the id itself unless it is a ticket.
    #[inline]
    pub(super) fn span_of(&self, id: &Id) -> Option<Id> {
        match id.into_u64() >> 48 {
            OF_NO_SPAN => None,
            OF_A_SPAN => {
                let span = self.slot(id.into_u64() >> 32 & 0xffff)?.load(Relaxed);
                (span != 0).then(|| Id::from_u64(span))
            }
            _ => Some(id.clone()),
        }
    }

    /// Frees the slot of a span that has closed, if it has one.
    pub(super) fn closed(&self, span: &Id) {
        if let Some(slot) = self.slot(slot_of(span)) {
            let _was_of_it = slot.compare_exchange(span.into_u64(), 0, Relaxed, Relaxed);
        }
    }

    #[inline]
    fn slot(&self, number: u64) -> Option<&AtomicU64> {
        self.0.get(usize::try_from(number).ok()?)
    }
}

/// Fibonacci hashing: ids differ in their low bits, or in their high ones.
#[inline]
fn slot_of(span: &Id) -> u64 {
    span.into_u64().wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 48
}
