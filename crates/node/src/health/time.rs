//! Times in requests and answers.

use std::time::{Duration, UNIX_EPOCH};

use arsenal_core::{
    error::{OperationError, Violation, ViolationPlace},
    time_text::{TIME_SPELLINGS, parse_time, parse_time_or_age},
};

/// The last millisecond of the year 9999, after which RFC 3339 has no spelling.
const LAST_MS: i64 = 253_402_300_799_999;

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

/// Reads a time in a query as [`read_time`] does, or a duration before now such as `10m`. All times are in milliseconds since 1970.
///
/// # Errors
///
/// `invalid_input` with the name of the parameter.
#[doc(hidden)]
pub fn read_time_or_age(
    name: &'static str,
    text: &str,
    now_ms: i64,
) -> Result<i64, OperationError> {
    parse_time_or_age(text, now_ms).ok_or_else(|| {
        let message = format!("must be {TIME_SPELLINGS}, not `{text:.64}`");
        OperationError::invalid_input([Violation::of(ViolationPlace::Query, name, message)])
    })
}

/// Formats a number of milliseconds since 1970 as a time of RFC 3339. A time outside of the years 1970 to 9999 becomes the
/// nearest one within them.
#[doc(hidden)]
pub fn time_of_ms(ms: i64) -> String {
    let time = UNIX_EPOCH + Duration::from_millis(ms.clamp(0, LAST_MS).unsigned_abs());
    humantime::format_rfc3339_millis(time).to_string()
}

/// Formats a number of seconds since 1970 as a time of RFC 3339.
pub fn time_of(second: u32) -> String {
    let time = UNIX_EPOCH + Duration::from_secs(second.into());
    humantime::format_rfc3339_seconds(time).to_string()
}
