//! Times in requests and answers.

use std::time::{Duration, UNIX_EPOCH};

use arsenal_core::{
    error::{OperationError, Violation, ViolationPlace},
    time_text::parse_time,
};

/// Reads a time in a query, in milliseconds since 1970.
///
/// The text is RFC 3339, Unix time in seconds or milliseconds, or a date with an optional time of day and
/// an optional offset, such as `2026-11-24 09:00 +0100`. Without an offset, the time is in UTC. Without a
/// time of day, it is the beginning of the day.
///
/// # Errors
///
/// `invalid_input` with the name of the parameter.
pub fn read_time(name: &'static str, text: &str) -> Result<i64, OperationError> {
    parse_time(text).ok_or_else(|| {
        let message = format!(
            "must be a time, such as 2026-11-24T09:00:00Z or 2026-11-24T10:00:00+01:00, not `{text:.64}`"
        );
        OperationError::invalid_input([Violation::of(ViolationPlace::Query, name, message)])
    })
}

/// Formats a number of seconds since 1970 as a time of RFC 3339.
pub fn time_of(second: u32) -> String {
    let time = UNIX_EPOCH + Duration::from_secs(second.into());
    humantime::format_rfc3339_seconds(time).to_string()
}
