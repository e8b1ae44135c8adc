//! Takes from a profiler what handlers wait for, and tells a lock that is in use from one that will not be released.

use std::{sync::Arc, time::Duration};

use litemap::LiteMap;

use super::ProcessTable;
use crate::recording::{Awaited, Record, clock};

/// The longest handlers that may hold a lock while they do healthy work.
#[derive(Default)]
struct PossibleHolders {
    /// The longest duration of a handler that is expected to end.
    of_any_type: Duration,
    /// The longest duration of an endless handler, by type. Such a handler can share a lock with its like, as the readers of
    /// one queue do. It would excuse every other wait in the program for ever.
    endless: LiteMap<&'static str, Duration>,
}

impl ProcessTable {
    /// Stores what these handlers wait for.
    #[doc(hidden)]
    pub fn note_awaited(&self, handlers: &[(&Arc<Record>, Awaited)]) {
        let now = clock::nanos();
        let has_lock = handlers.iter().any(|(_, awaited)| *awaited == Awaited::Lock);
        let holders = if has_lock {
            self.possible_holders(handlers, now)
        } else {
            PossibleHolders::default()
        };
        for (record, awaited) in handlers {
            let Some(handling) = record.handling(now) else { continue };
            let of_same_type = holders.endless.get(record.types.actor).copied().unwrap_or_default();
            let longest_holder = holders.of_any_type.max(of_same_type);
            // tokio's locks are fair, so their holder has asked earlier. The margin covers the error of the coarse clock.
            let wait =
                record.progress(handling, now).silence.saturating_sub(Duration::from_millis(300));
            let is_in_use = *awaited == Awaited::Lock && longest_holder > wait;
            record.set_awaited(if is_in_use { Awaited::LockInUse } else { *awaited });
        }
    }

    fn possible_holders(&self, probed: &[(&Arc<Record>, Awaited)], now: u64) -> PossibleHolders {
        let rules = self.rules();
        let mut holders = PossibleHolders::default();
        self.each_record(|record| {
            let Some(handling) = record.handling(now) else { return };
            let just_seen = probed.iter().find(|(other, _)| other.local == record.local);
            let awaited = just_seen.map_or_else(|| record.awaited(), |(_, awaited)| *awaited);
            // Such a handler does no work itself. If it waits for one that does, that one counts.
            let is_passive = matches!(
                awaited,
                Awaited::Nothing | Awaited::Lock | Awaited::LockInUse | Awaited::Actor
            );
            if is_passive && handling.waits {
                return;
            }
            let longest = if rules.of(record.of_type()).handler(handling.message).is_endless() {
                holders.endless.entry(record.types.actor).or_default()
            } else {
                &mut holders.of_any_type
            };
            *longest = handling.duration.max(*longest);
        });
        holders
    }
}
