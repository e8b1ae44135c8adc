//! The patience with a client that neither sends nor reads.

use std::time::Duration;

/// Maximum time without progress while data waits to be sent, or while a route of the program waits for its request body.
pub const STALL_MAX: Duration = Duration::from_secs(30);
