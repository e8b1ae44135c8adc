//! Takes from a profiler what handlers wait for, and tells a lock that is in use from one that will not be released.

use std::{sync::Arc, time::Duration};

use litemap::LiteMap;

use super::ProcessTable;
use crate::recording::{Awaited, Record, clock};

/// The most by which two times of the coarse clock can seem to differ.
const CLOCK_ERROR: Duration = Duration::from_millis(300);

/// A handler that waits for the reply of an actor.
#[derive(Clone, Copy)]
struct Caller {
    duration: Duration,
    /// The time since its call.
    wait: Duration,
}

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
            // tokio's locks are fair, so their holder has asked earlier.
            let wait = record.progress(handling, now).silence.saturating_sub(CLOCK_ERROR);
            let is_in_use = *awaited == Awaited::Lock && longest_holder > wait;
            record.set_awaited(if is_in_use { Awaited::LockInUse } else { *awaited });
        }
    }

    fn possible_holders(&self, probed: &[(&Arc<Record>, Awaited)], now: u64) -> PossibleHolders {
        let rules = self.rules();
        let mut holders = PossibleHolders::default();
        let mut callers = Vec::new();
        self.each_record(|record| {
            let Some(handling) = record.handling(now) else { return };
            let just_seen = probed.iter().find(|(other, _)| other.local == record.local);
            let awaited = just_seen.map_or_else(|| record.awaited(), |(_, awaited)| *awaited);
            if awaited == Awaited::Actor {
                let wait = record.progress(handling, now).silence;
                callers.push(Caller { duration: handling.duration, wait });
            }
            // Such a handler does no work itself.
            let is_passive = matches!(
                awaited,
                Awaited::Nothing
                    | Awaited::Lock
                    | Awaited::LockInUse
                    | Awaited::Actor
                    | Awaited::Connection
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
        holders.of_any_type = longest_with_callers(holders.of_any_type, callers);
        holders
    }
}

/// Returns the duration of the longest handler that works, or that may be waiting for one that does, through any number of calls.
/// A caller keeps its locks meanwhile.
fn longest_with_callers(longest_working: Duration, mut callers: Vec<Caller>) -> Duration {
    callers.sort_unstable_by_key(|caller| caller.wait);
    let mut longest = longest_working;
    for caller in callers {
        if caller.wait <= longest + CLOCK_ERROR {
            longest = longest.max(caller.duration);
        }
    }
    longest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_caller_may_hold_a_lock_if_some_handler_has_worked_since_its_call() {
        let seconds = Duration::from_secs;
        let caller = |duration, wait| Caller { duration: seconds(duration), wait: seconds(wait) };
        let chain = vec![caller(70, 60), caller(60, 57)];
        assert_eq!(longest_with_callers(seconds(57), chain.clone()), seconds(70));
        assert_eq!(longest_with_callers(seconds(2), chain), seconds(2));
    }
}
