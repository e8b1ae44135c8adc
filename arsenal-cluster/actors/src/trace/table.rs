//! The running and the ended sessions of a node, and the limits for both.

use std::{
    collections::VecDeque,
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use arsenal_core::{error::OperationError, lean::SharedSort as _, name::NodeName};

use super::{ACTIVE, RUNNING, SessionId, session::Session};
use crate::recording::clock;

/// Maximum number of sessions that run on a node at the same time.
pub(super) const LIVE_MAX: usize = 8;

/// Maximum number of ended sessions that are kept. The one that ended first is forgotten first.
pub(super) const KEPT_MAX: usize = 16;

/// Maximum time for which an ended session is kept.
const KEPT_FOR: Duration = Duration::from_mins(10);

/// Maximum number of events of all sessions of a node: the events of ended sessions, and the events
/// that running sessions may still record. At about 200 bytes each and a payload, they take less
/// than 100 MB.
const EVENTS_KEPT_MAX: u64 = 200_000;

#[derive(Debug, Default)]
pub(super) struct Table {
    live: Arc<[Arc<Session>]>,
    /// Ended sessions, in the order of their ends.
    kept: VecDeque<Arc<Session>>,
    pub(super) counted: Counted,
}

/// Numbers of sessions of a table that are included in the counters of this process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Counted {
    /// Number included in [`ACTIVE`].
    pub(super) active: usize,
    /// Number included in [`RUNNING`].
    pub(super) running: usize,
}

impl Table {
    pub(super) fn find(&self, id: SessionId) -> Option<&Arc<Session>> {
        self.all().find(|session| session.id() == id)
    }

    /// Returns the ended sessions, then the running ones.
    pub(super) fn all(&self) -> impl Iterator<Item = &Arc<Session>> {
        self.kept.iter().chain(self.live.iter())
    }

    pub(super) const fn live(&self) -> &Arc<[Arc<Session>]> {
        &self.live
    }

    /// True if this node stops following the messages of a session. If the session is only full
    /// here, or unknown, other nodes may have room.
    pub(super) fn stops(&self, id: SessionId, at: u64) -> bool {
        self.find(id).is_some_and(|session| !session.is_live(at) && !session.passes(at))
    }

    /// Adds a session, and makes room for its events.
    ///
    /// # Errors
    ///
    /// `conflict` if too many sessions run.
    pub(super) fn admit(
        &mut self,
        session: &Arc<Session>,
        node: &NodeName,
    ) -> Result<(), OperationError> {
        let live = self.live.iter().chain([session]);
        let reserved: u64 = live.clone().map(|one| u64::from(one.plan.max_events)).sum();
        if self.live.len() >= LIVE_MAX || reserved > EVENTS_KEPT_MAX {
            let detail = format!(
                "node `{node}` runs {} traces; the limits are {LIVE_MAX} traces and \
                 {EVENTS_KEPT_MAX} events in total",
                self.live.len()
            );
            let suggestion = if self.live.len() >= LIVE_MAX {
                "stop a trace with `trace.delete`, or wait until one has ended"
            } else {
                "request fewer events, or stop a trace with `trace.delete`"
            };
            return Err(OperationError::conflict(detail).suggest(suggestion));
        }
        self.live = live.cloned().collect();
        while reserved + self.events_kept() > EVENTS_KEPT_MAX {
            self.forget_first();
        }
        self.count(clock::nanos());
        Ok(())
    }

    /// Moves sessions that are over to the kept ones, and forgets old ones. Returns the time at
    /// which the next session is due.
    pub(super) fn sweep(&mut self) -> Option<u64> {
        let now = clock::nanos();
        let (live, over): (Vec<_>, Vec<_>) =
            self.live.iter().cloned().partition(|session| session.ended(now).is_none());
        if !over.is_empty() {
            self.live = live.into();
            self.kept.extend(over);
            self.kept.make_contiguous().shared_sort_by_key(|session| session.over_at());
        }
        let is_old = |session: &Arc<Session>| forget_at(session) <= now;
        while self.kept.len() > KEPT_MAX || self.kept.front().is_some_and(is_old) {
            self.forget_first();
        }
        self.count(now);
        let passing = self.kept.iter().filter(|session| session.passes(now));
        let ends = self.live.iter().chain(passing).map(|session| session.ends_at());
        ends.chain(self.kept.front().map(forget_at)).min()
    }

    /// Ends and forgets all sessions, because the node ends.
    pub(super) fn clear(&mut self) {
        let now = clock::nanos();
        for session in self.all() {
            session.close(now);
        }
        self.live = Arc::default();
        self.kept.clear();
        self.count(now);
    }

    fn events_kept(&self) -> u64 {
        self.kept.iter().map(|session| session.log().len()).sum()
    }

    fn forget_first(&mut self) {
        if let Some(session) = self.kept.pop_front() {
            session.log().clear();
        }
    }

    /// Counts the sessions for which this process has to inspect messages.
    fn count(&mut self, now: u64) {
        let passing = self.kept.iter().filter(|session| session.passes(now)).count();
        let running = self.live.len();
        let counted = Counted { active: running + passing, running };
        let before = std::mem::replace(&mut self.counted, counted);
        for (all, own, before) in
            [(&ACTIVE, counted.active, before.active), (&RUNNING, counted.running, before.running)]
        {
            all.fetch_add(own, Ordering::Relaxed);
            all.fetch_sub(before, Ordering::Relaxed);
        }
    }
}

/// Returns the time at which an ended session is forgotten.
fn forget_at(session: &Arc<Session>) -> u64 {
    session.over_at().saturating_add(u64::try_from(KEPT_FOR.as_nanos()).unwrap_or(u64::MAX))
}
