//! Cluster membership as one node sees it, and the quorum verdict that follows from it.
//!
//! Paths show which nodes answer this node. Gossip shows which nodes are alive to any node.
//! Decisions are pure: [`verdict`] and [`members`] take events and the time, and touch nothing
//! else.

mod change;
pub mod connections;
pub mod discovery;
pub mod distribution;
mod entries;
mod event_filter;
mod event_id;
mod event_watch;
mod events;
mod facts;
mod gossip;
mod lineage;
mod member;
mod members;
pub mod partitions;
pub mod resolution;
#[cfg(test)]
mod samples;
mod sightings;
mod split;
pub mod topology;
mod verdict;
mod voter_store;
mod zone;

pub use arsenal_core::process::ProcessCounts;
pub use change::{Change, Missed};
pub use entries::VALUE_BYTES_MAX;
pub use event_filter::{EventFilter, EventKind};
pub use event_id::{EventId, InvalidEventId};
pub use event_watch::{NeverTold, watch_events};
pub use events::{ClusterEvent, EVENTS_MAX, EventLog};
#[expect(deprecated, reason = "programs still name it")]
pub use facts::Judgement;
pub use facts::{
    Electorate, ListId, NodeCard, NodeFacts, QuorumReport, Resources, Role, VOTERS_MAX,
};
pub use gossip::{Chitchat, Gossip, Heard};
pub use member::{MemberState, PathState, REASON_CLOSED, Sighting};
/// The former name of [`PeerRejected`].
pub use members::PeerRejected as NotTakenIn;
pub use members::{LEASE, MEMBERS_MAX, Members, PeerRejected};
pub use split::{Evidence, Split};
pub use verdict::{STABLE_AFTER, VoterConfig};
pub use voter_store::VoterStore;
pub use zone::{InvalidZone, Zone};
