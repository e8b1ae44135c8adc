//! Reads `since` and `until` of a search in the audit. Each is a time, or a duration before now.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use arsenal_core::{
    error::{Violation, ViolationPlace},
    time_text::{self, TIME_SPELLINGS, parse_time},
};

/// Maximum number of digits of a bare number of seconds. Ten digits are Unix time.
const SECONDS_DIGITS_MAX: usize = 9;

/// The time by which `since` may lie in the future, because a client may take it from a clock that is ahead.
const CLOCK_LEEWAY: Duration = Duration::from_secs(300);

/// The times between which entries match, in milliseconds since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct TimeRange {
    /// The earliest time that matches.
    pub(super) since_ms: Option<i64>,
    /// The earliest time that no longer matches.
    pub(super) until_ms: Option<i64>,
}

impl TimeRange {
    /// Reads both bounds. Returns a violation for each bound that is unclear, or for a range without any time.
    pub(super) fn read(
        since: Option<&str>,
        until: Option<&str>,
        now: SystemTime,
    ) -> Result<Self, Vec<Violation>> {
        let mut violations = Vec::new();
        let mut read = |parameter, text: Option<&str>| match read_bound(text?, now) {
            Ok(epoch_ms) => Some(epoch_ms),
            Err(message) => {
                violations.push(Violation::of(ViolationPlace::Query, parameter, message));
                None
            }
        };
        let since_ms = read("since", since);
        let until_ms = read("until", until);
        if let Some(message) = since.zip(since_ms).and_then(|(text, ms)| not_past(text, ms, now)) {
            violations.push(Violation::of(ViolationPlace::Query, "since", message));
        }
        if let Some(since_ms) = since_ms
            && let Some(until_ms) = until_ms
            && since_ms >= until_ms
        {
            let message = empty_range_message(since_ms, until_ms);
            violations.push(Violation::of(ViolationPlace::Query, "until", message));
        }
        if violations.is_empty() { Ok(Self { since_ms, until_ms }) } else { Err(violations) }
    }
}

/// Explains why no entry is as new as `since`, which was read from `text`; `None` if the time has passed.
fn not_past(text: &str, since_ms: i64, now: SystemTime) -> Option<String> {
    let text = text.trim();
    if parse_age(text) == Some(Duration::ZERO) {
        return Some(format!(
            "must be a time in the past, but `{text}` means now; leave it out to match all entries"
        ));
    }
    if since_ms <= epoch_ms(now + CLOCK_LEEWAY) {
        return None;
    }
    let since = format_time(since_ms);
    let now = format_time(epoch_ms(now));
    Some(format!("must be a time in the past, but is {since}, and the server's time is {now}"))
}

/// Returns a time in milliseconds since 1970.
fn epoch_ms(time: SystemTime) -> i64 {
    let since_epoch = time.duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since_epoch.as_millis()).unwrap_or(i64::MAX)
}

/// Reads one bound, in milliseconds since 1970. The error says why the text is unclear.
fn read_bound(text: &str, now: SystemTime) -> Result<i64, String> {
    let text = text.trim();
    if let Some(epoch_ms) = parse_time(text) {
        return Ok(epoch_ms);
    }
    if let Some(date) = first_day_of(text) {
        return Err(format!(
            "`{text}` may be a date or a number of seconds; write `{date}` or `{text}s`"
        ));
    }
    if resembles_date(text) {
        return Err(format!(
            "`{text}` may be a date or a number of seconds; write a date as `2026-11-24`, or `{text}s`"
        ));
    }
    let Some(age) = parse_age(text) else {
        return Err(format!("must be {TIME_SPELLINGS}, not `{text}`"));
    };
    let since_epoch = now.duration_since(UNIX_EPOCH).unwrap_or_default().saturating_sub(age);
    Ok(i64::try_from(since_epoch.as_millis()).unwrap_or(i64::MAX))
}

/// Returns the first day of the period if a number looks like a year (`2027`) or a month (`202701`).
fn first_day_of(number: &str) -> Option<String> {
    let (year, month) = number.split_at_checked("YYYY".len())?;
    let is_year = year.parse().is_ok_and(|year: u16| (1970..2100).contains(&year));
    let month = if month.is_empty() { "01" } else { month };
    let is_month =
        month.len() == 2 && month.parse().is_ok_and(|month: u8| (1..=12).contains(&month));
    (is_year && is_month).then(|| format!("{year}-{month}-01"))
}

/// Returns true for eight digits that were probably meant as a date: a year followed by anything (`20261332`), or a day
/// and a month in either order followed by a year (`30122026`).
fn resembles_date(number: &str) -> bool {
    let Some(digits) = number.parse::<u32>().ok().filter(|_| number.len() == "YYYYMMDD".len())
    else {
        return false;
    };
    let is_year = |year: u32| (1970..2100).contains(&year);
    let is_day = |day: u32| (1..=31).contains(&day);
    let first_half = digits / 10_000;
    let second_half = digits % 10_000;
    let has_year_last =
        is_day(first_half / 100) && is_day(first_half % 100) && is_year(second_half);
    is_year(first_half) || has_year_last
}

/// Reads a distance from now, which may also be a bare number of seconds.
fn parse_age(text: &str) -> Option<Duration> {
    match text.parse() {
        Ok(seconds) => (text.len() <= SECONDS_DIGITS_MAX).then(|| Duration::from_secs(seconds)),
        Err(_) => time_text::parse_age(text),
    }
}

/// Explains a range whose end is not after its beginning, with the times that were understood.
fn empty_range_message(since_ms: i64, until_ms: i64) -> String {
    let hint = if since_ms == until_ms {
        "a date means the beginning of its day, so one whole day ends with the next date"
    } else {
        "a longer duration means an earlier time"
    };
    let since = format_time(since_ms);
    let until = format_time(until_ms);
    format!("must be later than `since`, but the range is from {since} to {until}; {hint}")
}

/// Formats a time for a message. An offset can move a time just outside of the years 1970 to 9999.
fn format_time(epoch_ms: i64) -> String {
    /// The last second of the year 9999. RFC 3339 cannot express a later time.
    const LAST_SECOND: u64 = 253_402_300_799;
    let seconds = u64::try_from(epoch_ms / 1_000).unwrap_or(0).min(LAST_SECOND);
    humantime::format_rfc3339_seconds(UNIX_EPOCH + Duration::from_secs(seconds)).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2026-12-30T05:11:28Z
    const NOW_S: u32 = 1_798_607_488;

    fn now() -> SystemTime {
        UNIX_EPOCH + Duration::from_secs(NOW_S.into())
    }

    fn refusal(since: &str, until: &str) -> String {
        let violations = TimeRange::read(Some(since), Some(until), now()).unwrap_err();
        let lines =
            violations.iter().map(|violation| format!("{}: {}", violation.name, violation.message));
        lines.collect::<Vec<_>>().join("\n")
    }

    #[test]
    fn digits_that_resemble_a_date_are_not_read_as_seconds() {
        for text in ["30122026", "12302026", "20261332"] {
            assert!(read_bound(text, now()).unwrap_err().contains("may be a date"), "{text}");
        }
        let half_a_year = read_bound("15552000", now());
        assert_eq!(half_a_year, Ok((i64::from(NOW_S) - 15_552_000) * 1_000));
    }

    #[test]
    fn a_bound_is_a_time_or_a_duration_before_now() {
        for (text, seconds_from_now) in [
            ("1798611088", 3_600),
            ("2026-12-30 07:11:28 +0100", 3_600),
            ("now", 0),
            ("60", -60),
            ("1800", -1_800),
            ("3600", -3_600),
            ("604800", -604_800),
            ("2027s", -2_027),
            ("2h", -7_200),
            ("2 hours ago", -7_200),
        ] {
            let expected_ms = (i64::from(NOW_S) + seconds_from_now) * 1_000;
            assert_eq!(read_bound(text, now()), Ok(expected_ms), "{text}");
        }
    }

    #[test]
    fn a_number_with_two_meanings_or_none_is_refused() {
        assert_eq!(
            refusal("2027", "202702"),
            "since: `2027` may be a date or a number of seconds; write `2027-01-01` or `2027s`\n\
             until: `202702` may be a date or a number of seconds; write `2027-02-01` or `202702s`"
        );
        for text in ["", "202612300900", "9999999999", "yesterday", "30.12.2026"] {
            assert!(read_bound(text, now()).unwrap_err().starts_with("must be a time"), "{text}");
        }
    }

    #[test]
    fn a_range_that_has_not_begun_is_refused() {
        assert_eq!(
            refusal("2027-12-30", "2028-01-01"),
            "since: must be a time in the past, but is 2027-12-30T00:00:00Z, and the server's time is \
             2026-12-30T05:11:28Z"
        );
        for text in ["0", "0s", "now"] {
            assert!(refusal(text, "2028-01-01").contains("means now"), "{text}");
        }
        TimeRange::read(Some("2026-12-30 05:12:00"), Some("2028-01-01"), now()).unwrap();
    }

    #[test]
    fn a_range_without_any_time_is_refused() {
        let same_day = refusal("2026-12-30", "2026-12-30");
        assert!(same_day.ends_with("one whole day ends with the next date"), "{same_day}");
        let swapped = refusal("1h", "2h");
        assert!(swapped.contains("from 2026-12-30T04:11:28Z to 2026-12-30T03:11:28Z"), "{swapped}");
        TimeRange::read(Some("2h"), Some("1h"), now()).unwrap();
    }
}
