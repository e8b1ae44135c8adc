//! The numbers that lists are sorted by.

use std::time::Duration;

use super::candidates::Candidate;
use crate::{
    process::{ProcessTable, SortKey, observing::millis},
    recording::{Record, clock},
};

impl ProcessTable {
    /// Returns the number that a candidate is sorted by, chosen so that it does not change from
    /// page to page.
    pub(super) fn standing(
        &self,
        key: Option<SortKey>,
        candidate: &Candidate,
        now: u64,
    ) -> Option<i64> {
        match key.filter(|key| key.is_age()) {
            Some(key) => self.standing_of(key, candidate.record.as_ref()?, now),
            None => self.value(key, candidate, now),
        }
    }

    /// Returns this number for a record. All ages grow by themselves, so the number is the moment
    /// that they are counted from, on the wall clock. It is negated, so that the earliest moment
    /// has the largest number.
    pub(super) fn standing_of(&self, key: SortKey, record: &Record, now: u64) -> Option<i64> {
        if !key.is_age() {
            return of_record(key, record, now).map(signed);
        }
        let age = u64::try_from(age(key, record, now)?.as_nanos()).unwrap_or(u64::MAX);
        Some(-self.clock.millis_at(clock::instant_of(now.saturating_sub(age))))
    }

    /// Returns the number that the list is sorted by; the same for all processes if the list is not
    /// sorted by a number.
    pub(super) fn value(
        &self,
        key: Option<SortKey>,
        candidate: &Candidate,
        now: u64,
    ) -> Option<i64> {
        let Some(key) = key else { return Some(0) };
        let number = if key.is_of_record() {
            of_record(key, candidate.record.as_ref()?, now)
        } else if key == SortKey::Children {
            candidate.cell(&*self.source)?.children().len().try_into().ok()
        } else {
            Some(self.history().failed_below(candidate.local).into()).filter(|failed| *failed > 0)
        };
        number.map(signed)
    }
}

impl SortKey {
    /// True if only instrumented processes have the number.
    pub(super) const fn is_of_record(self) -> bool {
        !matches!(self, Self::Children | Self::ChildrenFailed)
    }

    /// True if the number grows by itself.
    pub(super) const fn is_age(self) -> bool {
        matches!(self, Self::OldestMessageAge | Self::HandlingTime | Self::Age)
    }
}

fn of_record(key: SortKey, record: &Record, now: u64) -> Option<u64> {
    match key {
        SortKey::MailboxDepth => record.depth(),
        SortKey::OldestMessageAge | SortKey::HandlingTime | SortKey::Age => {
            age(key, record, now).map(millis)
        }
        SortKey::Sent => record.counts().sent,
        SortKey::Handled => Some(record.counts().handled),
        SortKey::Busy => Some(record.counts().busy_nanos / 1000),
        SortKey::HandlerP99 => {
            let bound = record.duration_quantile(0.99)?;
            Some(micros(record.longest().map_or(bound, |longest| bound.min(longest))))
        }
        SortKey::HandlerMax => Some(micros(record.longest()?)),
        SortKey::Restarts => Some(record.restarts().into()),
        SortKey::Children | SortKey::ChildrenFailed => None,
    }
}

fn signed(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

/// Returns the age; `None` if no message waits, no handler runs, or the number is not an age.
fn age(key: SortKey, record: &Record, now: u64) -> Option<Duration> {
    if key == SortKey::OldestMessageAge {
        return record.oldest(now);
    }
    if key == SortKey::HandlingTime {
        return record.handling(now).map(|handling| handling.duration);
    }
    (key == SortKey::Age).then(|| Duration::from_nanos(now.saturating_sub(record.started_at)))
}

fn micros(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}
