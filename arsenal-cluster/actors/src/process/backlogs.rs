//! Growth of the mailboxes of an actor type: the messages that waited some seconds ago, compared
//! with those that wait now.

use std::{collections::BTreeMap, mem::take, sync::MutexGuard, time::Duration};

use arsenal_core::locks::IgnorePoison as _;

use super::ProcessTable;

/// The interval between two measurements. Once there are two measurements, growth is computed over
/// one to two intervals.
const LOOK_EVERY: Duration = Duration::from_secs(5);

/// The shortest time that growth is computed over.
const MEASURED_OVER_MIN: Duration = Duration::from_secs(1);

/// The last two measurements.
#[derive(Debug, Default)]
pub(super) struct Backlogs {
    before: Option<Backlog>,
    last: Option<Backlog>,
}

/// Number of waiting messages by actor type.
#[derive(Debug)]
struct Backlog {
    /// In nanoseconds, see [`clock::nanos`](crate::recording::clock::nanos).
    at: u64,
    by_type: BTreeMap<&'static str, u64>,
}

impl Backlogs {
    fn is_due(&self, now: u64) -> bool {
        self.last.as_ref().is_none_or(|last| since(last.at, now) >= LOOK_EVERY)
    }

    /// Stores the number of waiting messages by actor type, if a measurement is due.
    pub(super) fn note(&mut self, at: u64, by_type: impl FnOnce() -> BTreeMap<&'static str, u64>) {
        if self.is_due(at) {
            self.before = take(&mut self.last);
            self.last = Some(Backlog { at, by_type: by_type() });
        }
    }

    /// Returns the number of messages that waited at the last measurement, by actor type.
    pub(super) fn latest(&self) -> BTreeMap<&'static str, u64> {
        self.last.as_ref().map_or_default(|last| last.by_type.clone())
    }

    /// Returns by how many messages a second the mailboxes of a type have grown, given that
    /// `waiting` messages wait now; `None` if this is not known yet.
    pub(super) fn growth(&self, actor: &str, waiting: u64, now: u64) -> Option<f64> {
        let earlier = self.before.as_ref().or(self.last.as_ref())?;
        let over = since(earlier.at, now);
        if over < MEASURED_OVER_MIN {
            return None;
        }
        let waited = earlier.by_type.get(actor).copied().unwrap_or_default();
        let grown = waiting.saturating_sub(waited);
        let shrunk = waited.saturating_sub(waiting);
        let change = f64::from(clamped(grown)) - f64::from(clamped(shrunk));
        Some((change / over.as_secs_f64() * 10.0).round() / 10.0)
    }
}

impl ProcessTable {
    pub(super) fn backlogs(&self) -> MutexGuard<'_, Backlogs> {
        self.backlogs.lock().ignore_poison()
    }
}

fn since(earlier: u64, now: u64) -> Duration {
    Duration::from_nanos(now.saturating_sub(earlier))
}

fn clamped(count: u64) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn growth_is_measured_over_the_last_seconds() {
        let second = |number: u64| number * 1_000_000_000;
        let mut backlogs = Backlogs::default();
        let growth =
            |backlogs: &Backlogs, waiting, at| backlogs.growth("Leaky", waiting, second(at));
        assert_eq!(growth(&backlogs, 5, 0), None);
        backlogs.note(0, || BTreeMap::from([("Leaky", 100)]));
        assert_eq!(growth(&backlogs, 5, 0), None, "no time has passed");
        assert_eq!(growth(&backlogs, 300, 2), Some(100.0));
        assert!(!backlogs.is_due(second(4)) && backlogs.is_due(second(5)));
        backlogs.note(second(4), BTreeMap::new);
        backlogs.note(second(5), || BTreeMap::from([("Leaky", 600)]));
        assert_eq!(growth(&backlogs, 700, 6), Some(100.0), "since the look before the last");
        backlogs.note(second(10), BTreeMap::new);
        assert_eq!(growth(&backlogs, 0, 11), Some(-100.0));
    }
}
