//! What Arsenal does for each request, and what other servers do only when their author adds it.

use std::{
    sync::{
        LazyLock,
        atomic::{AtomicU64, Ordering::Relaxed},
    },
    time::Duration,
};

use constant_time_eq::constant_time_eq;

/// The header of an answer with the id of its request.
pub const ID_HEADER: &str = "x-request-id";

/// The time after which a request is given up.
pub const TIME_LIMIT: Duration = Duration::from_secs(5);

/// The header `Authorization` that run.py sends.
const AUTHORIZATION: &[u8] =
    b"Bearer ars_0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

/// The duties of a server. One alone shows what it costs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Duties {
    /// None of them.
    None,
    /// Refuses a request without the right token.
    Credential,
    /// Gives each request an id, and repeats it in the answer.
    Id,
    /// Ends a request that takes too long.
    TimeLimit,
    /// Answers 500 if a handler panics.
    Panics,
    /// Counts the requests of each route by outcome and duration.
    Counters,
    /// All five.
    All,
}

impl Duties {
    /// Returns the duties that the second argument names.
    pub fn of_program() -> Self {
        match std::env::args().nth(2).as_deref() {
            Some("credential") => Self::Credential,
            Some("id") => Self::Id,
            Some("time-limit") => Self::TimeLimit,
            Some("panics") => Self::Panics,
            Some("counters") => Self::Counters,
            Some("duties") => Self::All,
            _ => Self::None,
        }
    }

    /// Returns true if a duty is among these.
    pub fn include(self, duty: Self) -> bool {
        self == duty || self == Self::All
    }
}

/// Returns true if the header `Authorization` has the right token.
pub fn is_authorized(header: Option<&[u8]>) -> bool {
    header.is_some_and(|header| constant_time_eq(header, AUTHORIZATION))
}

/// Returns an id like those of Arsenal, which cost less than a UUID: a prefix of the process, and a counter.
pub fn next_id() -> String {
    static PREFIX: LazyLock<String> = LazyLock::new(|| format!("{:016x}-", std::process::id()));
    static NEXT: AtomicU64 = AtomicU64::new(1);
    let mut digits = itoa::Buffer::new();
    [&PREFIX, digits.format(NEXT.fetch_add(1, Relaxed))].concat()
}
