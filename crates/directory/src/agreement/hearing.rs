//! The sessions at the leader of the voters, which ends those that it no longer hears.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::MutexGuard,
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;
use arsenal_network::{
    PeerId,
    uptime::{Reading, Uptime},
};
use tokio::time::{Instant, sleep};

use super::{
    LeaderAnswer,
    command::{Command, Session},
    lease::{LEADER_LEASE, LEASE, MARGIN},
    state::SessionNode,
    voter::Voter,
};

/// Maximum time for which a renewal waits for a new leader. A second request would cost a round trip.
const CONFIRMED_WITHIN: Duration = Duration::from_millis(80);

/// The sessions as a leader knows them. Nothing of it outlives its term.
#[derive(Default)]
pub(super) struct Hearing {
    term: u64,
    since: Option<Instant>,
    heard: BTreeMap<Session, Instant>,
    ending: BTreeSet<Session>,
    /// The last time at which this leader looked at its clocks.
    looked: Option<Reading>,
}

impl Voter {
    /// Renews a session, if this voter leads.
    pub(super) async fn renew(&self, from: &PeerId, session: Session) -> LeaderAnswer {
        // The others ask a new leader as soon as they hear it, just before it gets their answers.
        let until = Instant::now() + CONFIRMED_WITHIN;
        while self.raft.is_leader() && self.leads().is_none() && Instant::now() < until {
            sleep(CONFIRMED_WITHIN / 8).await;
        }
        let Some(term) = self.leads() else {
            return LeaderAnswer::NotLeader(self.leader());
        };
        let mut hearing = self.hearing(term);
        if hearing.has_slept(&self.uptime) {
            // The clock that `leads` compares with stood still meanwhile.
            return LeaderAnswer::NotLeader(None);
        }
        if hearing.ending.contains(&session) {
            return LeaderAnswer::Ended;
        }
        // A session of another log can have the same number.
        let is_of =
            |known: &SessionNode| known.node == from.name && known.generation == from.generation;
        if !self.shared.look(|agreed| agreed.session(session).is_some_and(is_of)) {
            return LeaderAnswer::Ended;
        }
        hearing.heard.insert(session, Instant::now());
        LeaderAnswer::Renewed
    }

    /// Ends the sessions of nodes that have been silent for too long, if this voter leads. Returns the time at which the
    /// first of the other sessions is over, unless it is renewed.
    pub(super) async fn end_silent(&self) -> Option<Instant> {
        // Notes when the log was settled, also for the time when this voter leads.
        let _can_grant = self.may_grant();
        let term = self.leads()?;
        let now = Instant::now();
        let sessions: Vec<Session> =
            self.shared.look(|agreed| agreed.sessions().keys().copied().collect());
        let mut over = Vec::new();
        let mut first_end: Option<Instant> = None;
        {
            let mut hearing = self.hearing(term);
            hearing.looked = Some(Reading::of(&self.uptime));
            let is_known = |session: &Session| sessions.binary_search(session).is_ok();
            hearing.heard.retain(|session, _| is_known(session));
            hearing.ending.retain(is_known);
            // An earlier leader may have renewed them until then.
            let elected = hearing.since.unwrap_or(now) + LEADER_LEASE;
            for session in sessions {
                // A session that is new to this leader counts as heard now.
                let heard = *hearing.heard.entry(session).or_insert(now);
                let end = heard.max(elected) + LEASE + MARGIN;
                if now >= end {
                    over.push(session);
                } else {
                    first_end = Some(first_end.map_or(end, |first| first.min(end)));
                }
            }
            hearing.ending.extend(&over);
        }
        for session in over {
            self.decide(Command::End { session }).await;
        }
        first_end
    }

    /// Answers each further renewal of these sessions with their end.
    pub(super) fn renew_no_more(&self, term: u64, sessions: &BTreeSet<Session>) {
        self.hearing(term).ending.extend(sessions);
    }

    fn hearing(&self, term: u64) -> MutexGuard<'_, Hearing> {
        let mut hearing = self.hearing.lock().ignore_poison();
        if hearing.term != term {
            let looked = Some(Reading::of(&self.uptime));
            *hearing = Hearing { term, since: Some(Instant::now()), looked, ..Hearing::default() };
        }
        hearing
    }
}

impl Hearing {
    /// Returns true if the machine has slept since the leader last looked at its clocks.
    fn has_slept(&self, uptime: &Uptime) -> bool {
        let now = Reading::of(uptime);
        self.looked.is_none_or(|looked| now.slept_since(&looked) > MARGIN)
    }
}
