//! Times in requests and answers.

use std::time::{Duration, UNIX_EPOCH};

use arsenal_core::error::{OperationError, Violation, ViolationPlace};
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

/// Returns the time of a second since 1970 (RFC 3339).
pub fn time_of(second: u32) -> String {
    let time = UNIX_EPOCH + Duration::from_secs(second.into());
    humantime::format_rfc3339_seconds(time).to_string()
}

/// Reads a time in a query (RFC 3339), in ms since 1970. Without a zone, it is in UTC; without a time of day, it is the
/// beginning of the day.
///
/// # Errors
///
/// `invalid_input` with the name of the parameter.
pub fn read_time(name: &'static str, text: &str) -> Result<i64, OperationError> {
    read(text).ok_or_else(|| {
        let message = "must be a time, such as 2026-11-24T09:00:00Z or 2026-11-24T10:00:00+01:00";
        OperationError::invalid_input([Violation::of(ViolationPlace::Query, name, message)])
    })
}

fn read(text: &str) -> Option<i64> {
    let (date, time) = text.trim().split_at_checked(10)?;
    let time = time.trim_start_matches(['T', 't', ' ']).to_ascii_uppercase();
    // A `+` in a query means a space, unless the client has escaped it.
    let time = [" +", " -", " Z"].iter().fold(time, |time, zone| time.replace(zone, zone.trim()));
    let time = time.replace(' ', "+");
    let zone = if time.contains(['Z', '+', '-']) { "" } else { "Z" };
    let time = if time.is_empty() { "00:00:00" } else { &time };
    let read = OffsetDateTime::parse(&format!("{date}T{time}{zone}"), &Rfc3339).ok()?;
    i64::try_from(read.unix_timestamp_nanos() / 1_000_000).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_spellings_of_a_time_are_the_same() {
        for text in [
            "2026-12-24T02:22:07Z",
            "2026-12-24t02:22:07z",
            "2026-12-24 02:22:07",
            "2026-12-24T02:22:07.000Z",
            "2026-12-24T04:22:07+02:00",
            "2026-12-24T04:22:07 02:00",
            "2026-12-23T21:22:07-05:00",
            " 2026-12-24 04:22:07 +02:00 ",
        ] {
            assert_eq!(read(text), Some(1_798_078_927_000), "{text}");
        }
        assert_eq!(read("2026-12-24"), Some(1_798_070_400_000));
        for text in [
            "1798078927",
            "yesterday",
            "",
            "2026-13-24T00:00:00Z",
            "24.12.2026 02:22:07",
            "é2026-12-24",
        ] {
            assert_eq!(read(text), None, "{text}");
        }
    }
}
