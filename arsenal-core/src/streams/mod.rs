//! Streams from other nodes: from one of them, or from all nodes, merged into one.
//!
//! Streams have no time limit and no queue: an event is taken from its source when the client has room for it. An event
//! id of a merged stream holds the last id of every node, so each node continues where it was. After a cut an event may
//! arrive twice, but none is lost.

mod closing;
mod merge;
mod peer;
mod places;
#[cfg(test)]
mod tests;

pub(crate) use closing::{Closing, closed_by};
pub(crate) use merge::merged;
pub(crate) use peer::open_peer;
pub(crate) use places::MergedPlaces;

use crate::{
    error::{InvalidInput, Violation, ViolationPlace},
    headers::LAST_EVENT_ID,
};

/// Returns the violation for an event id that does not belong to the stream.
pub(crate) fn bad_last_event_id(message: &str) -> InvalidInput {
    InvalidInput::new(vec![Violation::of(ViolationPlace::Header, LAST_EVENT_ID.as_str(), message)])
}
