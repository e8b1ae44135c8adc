//! The right of a node to act for its strict names, by clocks that have the same rate but need not agree.
//!
//! A session renews at the leader, and may act for [`LEASE`] after it *sent* the last request that was
//! answered. A leader answers only while a quorum has confirmed it within [`LEADER_LEASE`], and ends a
//! session [`LEASE`] + [`MARGIN`] after the later of its last renewal and of the leader's own election
//! + [`LEADER_LEASE`].
//!
//! Why this holds when the leader changes: the quorum that last confirmed the old leader (at T) and the
//! quorum that elected the new one (at E) share a voter, so T <= E. The old leader answers no later than
//! T + [`LEADER_LEASE`], so no session acts after E + [`LEADER_LEASE`] + [`LEASE`]. This needs
//! only that the shared voter remembers its vote, which an old copy of a store may not.
//!
//! Two logs share no voters. So a new one grants no names until no node follows the old one any more, and then for the
//! same time.

use std::{
    sync::{Mutex, MutexGuard},
    time::Duration,
};

use arsenal_core::{defect::Defect, locks::IgnorePoison as _};
use arsenal_network::{ticks, uptime::Uptime};
use tokio::sync::watch;

use super::command::Session;

/// The interval between the heartbeats of a leader, unless its voters answer so quickly that the ticks of the node suffice.
pub(super) const HEARTBEAT: Duration = Duration::from_millis(150);

/// A leader sends its next heartbeat with the next tick if its voters have confirmed one that is younger than this.
pub(super) const CONFIRMED_LATELY: Duration = ticks::TICK.saturating_add(Duration::from_millis(25));

/// The longest round trip between voters with which they work. Two heartbeats in a row and the pause between them
/// must fit into [`LEADER_LEASE`], which all releases share.
pub const ROUND_TRIP_MAX: Duration = Duration::from_millis(300);

/// The time for the answer to a heartbeat: a round trip, and a margin for a busy voter.
pub(super) const HEARTBEAT_ANSWERED_WITHIN: Duration = Duration::from_millis(450);

/// The range of the election timeout. The library takes the longest one as the lease of the leader.
pub(super) const ELECTION_MIN: Duration = Duration::from_millis(500);
pub(super) const LEADER_LEASE: Duration = Duration::from_millis(750);

/// The time for which a session may act without an answer. It renews with each tick, and a new leader is elected sooner.
pub const LEASE: Duration = Duration::from_millis(1_500);

/// For clocks of different rates, and for the time between looking and acting.
pub(super) const MARGIN: Duration = Duration::from_millis(100);

/// The time for the answer to a renewal. After it, another voter may lead.
pub(super) const RENEWED_WITHIN: Duration = Duration::from_millis(400);

const _: () = assert!(
    2 * ROUND_TRIP_MAX.as_millis() + HEARTBEAT.as_millis() <= LEADER_LEASE.as_millis(),
    "a leader is confirmed in time"
);
const _: () = assert!(
    CONFIRMED_LATELY.as_millis() + ticks::WAIT_MAX.as_millis() < LEADER_LEASE.as_millis(),
    "a leader that waits for a tick is still confirmed then"
);

/// The session of this node.
#[derive(Debug)]
pub(super) struct OwnLease {
    uptime: Uptime,
    held: Mutex<Option<Held>>,
    changed: watch::Sender<Option<Session>>,
}

#[derive(Clone, Copy, Debug)]
struct Held {
    session: Session,
    /// The end of the lease, by the uptime of the machine, which also advances while the machine
    /// sleeps.
    until: Duration,
    since: Duration,
}

impl OwnLease {
    pub(super) fn new(uptime: Uptime) -> Self {
        Self { uptime, held: Mutex::default(), changed: watch::Sender::new(None) }
    }

    pub(super) fn now(&self) -> Duration {
        self.uptime.now()
    }

    /// Returns the session, if it may act now.
    pub(super) fn session(&self) -> Option<Session> {
        let held = (*self.held())?;
        let is_valid = self.now() < held.until || Defect::IgnoredLease.is_present();
        is_valid.then_some(held.session)
    }

    /// Returns the time until which the session may act without another answer.
    pub(super) fn time_left(&self) -> Option<Duration> {
        Some((*self.held())?.until.saturating_sub(self.now()))
    }

    /// Returns the time for which the session has lasted; zero without one.
    pub(super) fn age(&self) -> Duration {
        let since = self.held().map(|held| held.since);
        since.map_or(Duration::ZERO, |since| self.now().saturating_sub(since))
    }

    /// Records that a request that was sent at this time was answered.
    pub(super) fn renewed(&self, session: Session, sent: Duration) {
        let mut held = self.held();
        let since = held.filter(|held| held.session == session).map_or(sent, |held| held.since);
        *held = Some(Held { session, until: sent + LEASE, since });
        drop(held);
        self.tell(Some(session));
    }

    /// Ends the session: the node owns nothing from now on.
    pub(super) fn end(&self) {
        *self.held() = None;
        self.tell(None);
    }

    /// Notifies of a new session, and of the end of one.
    pub(super) fn subscribe(&self) -> watch::Receiver<Option<Session>> {
        self.changed.subscribe()
    }

    fn tell(&self, session: Option<Session>) {
        self.changed.send_if_modified(|known| std::mem::replace(known, session) != session);
    }

    fn held(&self) -> MutexGuard<'_, Option<Held>> {
        self.held.lock().ignore_poison()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    };

    use super::*;

    #[test]
    fn a_session_acts_until_its_lease_is_over_even_if_nobody_looks() {
        let millis = Arc::new(AtomicU64::new(10_000));
        let clock = Arc::clone(&millis);
        let uptime = Uptime::new(move || Duration::from_millis(clock.load(Ordering::Relaxed)));
        let lease = OwnLease::new(uptime);
        assert_eq!(lease.session(), None);
        let sent = lease.now();
        millis.store(10_300, Ordering::Relaxed);
        lease.renewed(7, sent);
        assert_eq!(lease.time_left(), Some(Duration::from_millis(1_200)));
        millis.store(11_499, Ordering::Relaxed);
        assert_eq!(lease.session(), Some(7));
        millis.store(11_500, Ordering::Relaxed);
        assert_eq!(lease.session(), None, "counted from the request, not from the answer");
        lease.end();
        assert_eq!(*lease.subscribe().borrow(), None);
    }
}
