//! Time limits of the invariants, with their derivation. `docs/contributing/testing.md` explains
//! them together.

use std::time::Duration;

use arsenal_cluster::{
    endpoint::{MISSED_MAX, PING_EVERY, SUSPECT_AFTER},
    membership::STABLE_AFTER,
    network::ticks::TICK,
    simulation::TURN,
};

/// Delay that timers, turns and the pauses between samples add.
pub(crate) const ROUNDING: Duration = Duration::from_millis(50).saturating_add(TURN);

/// Time from the silence of a link to the reset of the connection over it.
///
/// The last answered heartbeat was sent before the fault, so at most one interval before the first
/// unanswered one. One tick after [`MISSED_MAX`] unanswered heartbeats, the connection is reset,
/// and the quorum verdict follows immediately. The travel time of an answer does not matter:
/// heartbeats are counted, not times.
pub(crate) const SILENCE_NOTICED: Duration =
    PING_EVERY.saturating_mul(MISSED_MAX).saturating_add(TICK).saturating_add(ROUNDING);

/// Time from the silence of a node until it is no longer listed as `up`: more than
/// [`SUSPECT_AFTER`] heartbeats are unanswered. The view is updated at the same tick.
pub(crate) const NOT_UP: Duration =
    PING_EVERY.saturating_mul(SUSPECT_AFTER + 1).saturating_add(ROUNDING);

/// Maximum lateness of a request that may count as in time.
///
/// Lateness is measured against the fastest frame on the connection. If even the first heartbeat
/// was delayed, the measurement is wrong by the same time. No heartbeat can be later than this
/// without a reset of its connection.
pub(crate) const LATENESS_UNSEEN: Duration = SILENCE_NOTICED;

/// Time from the end of the last fault until gossip has found all nodes again: one round of gossip,
/// one or two datagrams that were lost before, and the introductions that a node sends each second.
const FOUND: Duration = Duration::from_secs(2);

/// Time in which a dial that was in flight at the end of the fault times out, and the next one
/// follows after the first pause.
const DIALLED: Duration = Duration::from_millis(2_500);

/// Time from the end of the last fault until all live nodes agree on the members.
///
/// A silent connection is reset, gossip finds the peer, and the peer is dialled. If a node stays
/// dead, the majority counts only after it was stable.
pub(crate) const AGREED: Duration = SILENCE_NOTICED
    .saturating_add(FOUND)
    .saturating_add(DIALLED)
    .saturating_add(STABLE_AFTER)
    .saturating_add(ROUNDING);

/// Round trip between two nodes on links with the default quality.
pub(crate) const CALLED: Duration = Duration::from_millis(50);

#[test]
fn the_document_has_the_same_figures() {
    let document = include_str!("../../../docs/contributing/testing.md");
    let heartbeats = format!("four heartbeats of {} ms", PING_EVERY.as_millis());
    assert!(document.contains(&heartbeats), "{heartbeats}");
    for (name, bound) in [
        ("SILENCE_NOTICED", SILENCE_NOTICED),
        ("NOT_UP", NOT_UP),
        ("LATENESS_UNSEEN", LATENESS_UNSEEN),
        ("AGREED", AGREED),
    ] {
        let told = format!("* `{name}`, {:.2} s", bound.as_secs_f64());
        assert!(document.contains(&told), "{told}");
    }
}
