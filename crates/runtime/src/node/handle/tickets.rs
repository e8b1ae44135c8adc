//! Lets a node recognise a forwarded message that arrives a second time.
//!
//! The sender of such a message was told long ago that it is in a mailbox, and will not repeat it. So if the answer to
//! the forwarding is lost, the forwarding node must ask again, and the message must still be handled at most once.

use std::{
    collections::{BTreeSet, VecDeque},
    time::Duration,
};

use arsenal_core::name::NodeName;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

/// The time for which a node tries to forward a message to an entity.
pub(super) const FORWARDED_WITHIN: Duration = Duration::from_mins(10);

/// The time for which a ticket is remembered, which is well beyond the last attempt.
const REMEMBERED_FOR: Duration = FORWARDED_WITHIN.saturating_add(Duration::from_mins(1));

/// Maximum number of tickets. A node that has so many refuses further messages, because it must forget none.
const TICKETS_MAX: usize = 1_000_000;

/// The identity of a forwarded message.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) struct Ticket {
    pub(super) number: u64,
    /// The forwarding node, and its generation.
    pub(super) node: NodeName,
    pub(super) generation: u64,
}

/// The tickets of the messages that this node has put into mailboxes.
#[derive(Debug, Default)]
pub(super) struct UsedTickets {
    all: BTreeSet<Ticket>,
    by_age: VecDeque<(Instant, Ticket)>,
}

impl UsedTickets {
    pub(super) fn contains(&self, ticket: &Ticket) -> bool {
        self.all.contains(ticket)
    }

    /// Forgets the old tickets. Returns true if there is room for another one.
    pub(super) fn make_room(&mut self, now: Instant) -> bool {
        while let Some((_, ticket)) =
            self.by_age.pop_front_if(|(used_at, _)| *used_at + REMEMBERED_FOR <= now)
        {
            self.all.remove(&ticket);
        }
        self.all.len() < TICKETS_MAX
    }

    pub(super) fn add(&mut self, ticket: Ticket, now: Instant) {
        self.all.insert(ticket.clone());
        self.by_age.push_back((now, ticket));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_is_remembered_beyond_the_last_attempt_and_then_forgotten() {
        let ticket = Ticket { number: 1, node: "a".parse().unwrap(), generation: 1 };
        let used_at = Instant::now();
        let mut used = UsedTickets::default();
        used.add(ticket.clone(), used_at);

        assert!(used.make_room(used_at + FORWARDED_WITHIN));
        assert!(used.contains(&ticket));
        assert!(!used.contains(&Ticket { generation: 2, ..ticket.clone() }));

        assert!(used.make_room(used_at + REMEMBERED_FOR));
        assert!(!used.contains(&ticket));
    }
}
