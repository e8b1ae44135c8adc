//! The limits of a share on its actors, checked several times a second. Instrumented actors are also counted
//! before they start.

use std::{collections::BTreeMap, time::Duration};

use arsenal_actors::instrument::{ActorQuota, records};
use arsenal_core::lean::CollectInserting as _;
use ractor::ActorCell;
use tokio::time::Instant;

use crate::sandbox::SandboxLimits;

/// The longest time for which actors wait because they have handled too many messages.
const HELD_BACK_MAX: Duration = Duration::from_mins(1);

/// Numbers of actors and messages between two checks.
#[derive(Debug, Default)]
pub(super) struct Gauge {
    /// The messages that each actor had handled at the last check.
    handled: BTreeMap<u64, u64>,
    checked_at: Option<Instant>,
    /// Number of messages that were handled beyond the limit.
    excess: f64,
}

/// A limit that does not hold.
#[derive(Debug)]
pub(super) enum Breach {
    /// There are too many actors.
    TooMany(String),
    /// These actors have too many waiting messages.
    Mailboxes(Vec<(ActorCell, String)>),
}

impl SandboxLimits {
    /// Returns the quota of a share.
    pub(super) fn quota(&self) -> ActorQuota {
        let most = self.actors.and_then(|most| usize::try_from(most).ok()).unwrap_or(usize::MAX);
        ActorQuota::new(
            most,
            format!("the sandbox would have more than {most} actors on one node (`limits.actors`)"),
        )
    }

    /// True if the node has to look after them while the sandbox runs.
    pub(super) const fn is_watched(&self) -> bool {
        self.actors.is_some() || self.mailbox.is_some() || self.messages_per_second.is_some()
    }
}

impl Gauge {
    /// Checks all limits. Lets the actors wait if they have handled too many messages.
    pub(super) fn check(
        &mut self,
        limits: &SandboxLimits,
        actors: &[ActorCell],
        now: Instant,
    ) -> Option<Breach> {
        if let Some(most) = limits.actors
            && actors.len() > usize::try_from(most).unwrap_or(usize::MAX)
        {
            let count = actors.len();
            return Some(Breach::TooMany(format!(
                "the sandbox had {count} actors on the node, more than its limit of {most}"
            )));
        }
        if let Some(rate) = limits.messages_per_second {
            self.hold_back(f64::from(rate), actors, now);
        }
        let most = u64::from(limits.mailbox?);
        let crowded = actors.iter().filter_map(|cell| {
            let depth = records::get(cell.get_id().pid())?.depth()?;
            let why =
                || format!("{depth} messages waited for one actor, more than the limit of {most}");
            (depth > most).then(|| (cell.clone(), why()))
        });
        let crowded: Vec<_> = crowded.collect();
        (!crowded.is_empty()).then_some(Breach::Mailboxes(crowded))
    }

    /// Pauses the actors until their messages fit the limit on average.
    fn hold_back(&mut self, rate: f64, actors: &[ActorCell], now: Instant) {
        let records: Vec<_> =
            actors.iter().filter_map(|cell| records::get(cell.get_id().pid())).collect();
        let handled: BTreeMap<u64, u64> =
            records.iter().map(|record| (record.local, record.handled())).collect_inserting();
        let before = std::mem::replace(&mut self.handled, handled);
        let new = self.handled.iter().map(|(local, count)| {
            count.saturating_sub(before.get(local).copied().unwrap_or_default())
        });
        let new = new.fold(0, u64::saturating_add);
        let Some(checked_at) = self.checked_at.replace(now) else { return };
        let allowed = rate * now.saturating_duration_since(checked_at).as_secs_f64();
        #[expect(clippy::cast_precision_loss, reason = "a number of messages within a second")]
        let excess = self.excess + new as f64 - allowed;
        self.excess = excess.clamp(0.0, rate * HELD_BACK_MAX.as_secs_f64());
        if self.excess >= 1.0 {
            let time = Duration::from_secs_f64(self.excess / rate);
            for record in records {
                record.pause(time);
            }
        }
    }
}
