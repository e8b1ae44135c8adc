//! The session of this node, and the end of those that nobody renews.

use std::{sync::atomic::Ordering, time::Duration};

use arsenal_network::{PeerId, ticks::TICK};
use tokio::time::{Instant, sleep_until, timeout};

use super::{
    Agreement, LeaderAnswer, REPEAT_AFTER, ToLeader,
    command::{Answer, Command, Session},
    lease::RENEWED_WITHIN,
};
use crate::Host;

/// The time for a new session: a round trip to the leader, and its decision. The rest of the lease is for a renewal.
const ENTERED_WITHIN: Duration = Duration::from_millis(1_100);

/// The delay before a node asks for a new session again.
const ENTER_AGAIN_AFTER: Duration = Duration::from_millis(100);

impl Agreement {
    /// Keeps the session of this node, or begins a new one.
    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    pub(super) async fn keep_session(&self, host: &dyn Host) {
        loop {
            let sent = self.lease.now();
            let next_tick = self.uptime.ticks().next(TICK);
            let (session, patience) = match self.lease.session() {
                Some(session) => (self.renew(host, session).await, REPEAT_AFTER),
                None => {
                    // Over, whatever the voters know. A new session has none of the old names.
                    self.lease.end();
                    (self.enter(host).await, ENTER_AGAIN_AFTER)
                }
            };
            // Without an answer it asks again soon: a new leader has to renew the lease before it is over.
            let mut ask_at = Instant::now() + patience;
            if let Some(session) = session.filter(|_| !self.is_leaving.load(Ordering::Relaxed)) {
                self.lease.renewed(session, sent);
                ask_at = next_tick;
            }
            sleep_until(ask_at).await;
        }
    }

    /// Returns the session if the leader has renewed it.
    async fn renew(&self, host: &dyn Host, session: Session) -> Option<Session> {
        // The end of a lease is noticed in time.
        let within = RENEWED_WITHIN.min(self.lease.time_left()?.max(REPEAT_AFTER));
        let asked = self.ask_leader(host, ToLeader::Renew(session), within);
        let answer = timeout(within, asked).await.ok()?.ok()?;
        if answer == LeaderAnswer::Ended {
            self.lease.end();
        }
        (answer == LeaderAnswer::Renewed).then_some(session)
    }

    /// Returns a new session.
    async fn enter(&self, host: &dyn Host) -> Option<Session> {
        if self.is_leaving.load(Ordering::Relaxed) {
            return None;
        }
        let PeerId { name, generation } = self.me.clone();
        let enter = ToLeader::Decide(Command::Enter { node: name, generation });
        match timeout(ENTERED_WITHIN, self.ask_leader(host, enter, ENTERED_WITHIN)).await {
            Ok(Ok(LeaderAnswer::Decided(Answer::Done(session)))) => Some(session),
            Ok(_) | Err(_) => None,
        }
    }

    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    pub(super) async fn end_silent_sessions(&self) {
        loop {
            let first_end = match self.voter() {
                Some(voter) => voter.end_silent().await,
                None => None,
            };
            let next_tick = self.uptime.ticks().next(TICK);
            sleep_until(first_end.map_or(next_tick, |end| end.min(next_tick))).await;
        }
    }
}
