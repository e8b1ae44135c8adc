//! The limits of live data on one node.

use std::time::Duration;

/// Maximum number of connected tabs.
pub(super) const TABS_MAX: usize = 256;

/// Maximum number of clients that receive live data as server-sent events. Unlike a WebSocket, each
/// of them occupies one of the limited HTTP connections, as streams do, and other requests need
/// some, too.
pub(super) const EVENT_CLIENTS_MAX: usize = 64;

/// Maximum number of watches per tab.
pub(super) const WATCHES_MAX: usize = 64;

/// Maximum size of a message from a tab, which has a path and the id of an event.
pub(super) const MESSAGE_BYTES_MAX: usize = 16 << 10;

/// Maximum size of a watched response. Lists have pages.
pub(super) const ANSWER_BYTES_MAX: usize = 8 << 20;

/// Memory per byte of a response, because parsed JSON takes several times the memory of its text.
pub(super) const ROOM_PER_BYTE: usize = 4;

/// Maximum size of a response that is parsed directly. Larger ones are parsed on a separate thread,
/// so that they do not block the workers that serve requests.
pub(super) const READ_AT_ONCE_MAX: usize = 64 << 10;

/// Maximum memory of all watched responses, in KiB: the latest version of each, and older versions
/// that slow tabs still read.
pub(super) const ANSWERS_KIB_MAX: usize = 256 << 10;

/// Maximum number of events that a shared stream keeps for tabs that join later.
pub(super) const SHARED_EVENTS_MAX: usize = 1_000;

/// Maximum size of the data of these events.
pub(super) const SHARED_BYTES_MAX: usize = 4 << 20;

/// Maximum number of frames that are sent to a tab before its next message is read.
pub(super) const FRAMES_AT_ONCE_MAX: usize = 64;

/// The allowed intervals between requests.
pub(super) const EVERY_MS: std::ops::RangeInclusive<u32> = 100..=3_600_000;

/// Default interval between requests.
pub(super) const EVERY_MS_DEFAULT: u32 = 2_000;

/// Maximum pause after a response. The pause is otherwise as long as the request took.
pub(super) const REST_MAX: Duration = Duration::from_secs(1);

/// Maximum time without progress while data waits to be sent to a tab.
pub(super) const STALL_MAX: Duration = Duration::from_secs(30);

/// Interval of pings to a tab.
pub(super) const PING_EVERY: Duration = Duration::from_secs(20);

/// Maximum time to close a connection.
pub(super) const GOODBYE_MAX: Duration = Duration::from_secs(1);
