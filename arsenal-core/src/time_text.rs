//! Reads times as people and their tools write them.
//!
//! Only spellings with a single meaning are accepted. A date such as `01/02/2026` is refused, because it
//! means January in some countries and February in others.

use std::{
    ops::Range,
    time::{Duration, UNIX_EPOCH},
};

/// The numbers that are read as Unix time in seconds: the years 2001 to 2128, which all have ten digits.
/// A thousand times these numbers are read as milliseconds. Any other number is probably something else.
const UNIX_SECONDS: Range<i64> = 1_000_000_000..5_000_000_000;

/// The names that stand for the offset zero.
const UTC_NAMES: [&str; 3] = ["Z", "UTC", "GMT"];

/// The spellings of a time, for the error about a text that has none of them.
pub const TIME_SPELLINGS: &str =
    "a time such as `2026-11-24 09:00 +01:00`, or a duration before now such as `10m`";

/// Reads a time as every query takes it: as [`parse_time`] does, or as an age. All times are in milliseconds since 1970.
pub fn parse_time_or_age(text: &str, now_ms: i64) -> Option<i64> {
    parse_time(text).or_else(|| {
        let age_ms = i64::try_from(parse_age(text)?.as_millis()).unwrap_or(i64::MAX);
        Some(now_ms.saturating_sub(age_ms).max(0))
    })
}

/// Reads a distance from now: `2h`, `2 hours ago` or `now`.
pub fn parse_age(text: &str) -> Option<Duration> {
    let text = text.trim();
    if text.eq_ignore_ascii_case("now") {
        return Some(Duration::ZERO);
    }
    parse_duration(text.strip_suffix(" ago").unwrap_or(text))
}

/// Reads a duration with a unit: `500ms`, `1.5s` or `1h 30m`. Units may be in upper case, except that `M` is a month.
pub fn parse_duration(text: &str) -> Option<Duration> {
    let text = text.trim();
    parse_bounded_duration(text).or_else(|| parse_bounded_duration(&text.to_lowercase()))
}

/// Reads a duration with `humantime`, which panics if the terms add up to exactly 2^64 seconds. So this checks the sum first.
fn parse_bounded_duration(text: &str) -> Option<Duration> {
    let mut sum = Duration::ZERO;
    let mut rest = text;
    while !rest.is_empty() {
        let from_unit = rest.trim_start_matches(|character: char| !character.is_alphabetic());
        let after_unit = from_unit.trim_start_matches(char::is_alphabetic);
        let term = rest.strip_suffix(after_unit)?;
        sum = sum.checked_add(humantime::parse_duration(term).ok()?)?;
        rest = after_unit;
    }
    humantime::parse_duration(text).ok()
}

/// Reads a time, in milliseconds since 1970; `None` if the text is no time.
///
/// The text is RFC 3339, Unix time in seconds or milliseconds, or a date with an optional time of day and
/// an optional offset, such as `2026-11-24 09:00 +0100`. Without an offset, the time is in UTC. Without a
/// time of day, it is the beginning of the day.
pub fn parse_time(text: &str) -> Option<i64> {
    let text = text.trim();
    unix_time_ms(text).or_else(|| CalendarTime::parse(text)?.epoch_ms())
}

/// Returns true if a text is a time without an offset, which [`parse_time`] takes to be in UTC.
pub fn lacks_offset(text: &str) -> bool {
    let time = CalendarTime::parse(text.trim());
    time.is_some_and(|time| time.offset_minutes.is_none() && time.epoch_ms().is_some())
}

/// Reads Unix time in seconds or in milliseconds. As in `date --date`, an `@` may stand before it.
fn unix_time_ms(text: &str) -> Option<i64> {
    let number: i64 = parse_digits(text.strip_prefix('@').unwrap_or(text))?;
    if UNIX_SECONDS.contains(&number) {
        return Some(number * 1_000);
    }
    UNIX_SECONDS.contains(&(number / 1_000)).then_some(number)
}

/// A date with a time of day, in the spelling of RFC 3339. The values may still be out of range.
struct CalendarTime {
    /// The date as `YYYY-MM-DD`.
    date: String,
    /// The time of day as `HH:MM:SS`, perhaps with a fraction.
    time_of_day: String,
    /// The distance east of UTC; `None` if the text has no offset.
    offset_minutes: Option<i64>,
}

impl CalendarTime {
    /// Splits a text into its date, its time of day and its offset, of which only the date is required.
    fn parse(text: &str) -> Option<Self> {
        let (date, after_date) = split_date(text)?;
        let after_date = after_date.trim_start_matches(['T', 't', ' ']);
        let is_of_time = |character: char| character.is_ascii_digit() || ":.,".contains(character);
        let time_bytes = after_date.find(|character| !is_of_time(character));
        let (time_of_day, offset) = after_date.split_at(time_bytes.unwrap_or(after_date.len()));
        let offset_minutes = if offset.is_empty() { None } else { Some(parse_offset(offset)?) };
        Some(Self { date, time_of_day: complete_time_of_day(time_of_day)?, offset_minutes })
    }

    /// Returns the time in milliseconds since 1970; `None` if there is no such day or hour.
    fn epoch_ms(&self) -> Option<i64> {
        let as_if_utc = format!("{}T{}Z", self.date, self.time_of_day);
        let since_epoch =
            humantime::parse_rfc3339(&as_if_utc).ok()?.duration_since(UNIX_EPOCH).ok()?;
        let as_if_utc_ms = i64::try_from(since_epoch.as_millis()).ok()?;
        Some(as_if_utc_ms - self.offset_minutes.unwrap_or(0) * 60_000)
    }
}

/// Reads the date at the beginning of a text, and returns it as `YYYY-MM-DD` with the rest of the text.
/// The year must come first: `2026-01-05`, `2026/1/5` or `20260105`.
fn split_date(text: &str) -> Option<(String, &str)> {
    let (first_number, rest) = split_digits(text);
    if first_number.len() == "YYYYMMDD".len() {
        let (year, month_and_day) = first_number.split_at(4);
        let (month, day) = month_and_day.split_at(2);
        return Some((format!("{year}-{month}-{day}"), rest));
    }
    if first_number.len() != "YYYY".len() {
        return None;
    }
    let (month, rest) = split_digits(rest.strip_prefix(['-', '/'])?);
    let (day, rest) = split_digits(rest.strip_prefix(['-', '/'])?);
    Some((format!("{first_number}-{month:0>2}-{day:0>2}"), rest))
}

/// Completes a time of day such as `9:30` to `09:30:00`. An empty text is midnight.
fn complete_time_of_day(text: &str) -> Option<String> {
    if text.is_empty() {
        return Some(String::from("00:00:00"));
    }
    let (hours, rest) = text.split_once(':')?;
    let (minutes, seconds) = rest.split_once(':').unwrap_or((rest, "00"));
    if hours.is_empty() {
        return None;
    }
    // `date --iso-8601=ns` writes a comma before the fraction.
    Some(format!("{hours:0>2}:{minutes}:{}", seconds.replace(',', ".")))
}

/// Reads an offset such as `Z`, `+01:00`, `+0100` or `-05`, in minutes east of UTC.
fn parse_offset(text: &str) -> Option<i64> {
    let text = text.trim_start();
    if UTC_NAMES.iter().any(|name| name.eq_ignore_ascii_case(text)) {
        return Some(0);
    }
    // A `+` in a query arrives as a space unless the client has escaped it, so the sign may be missing.
    let magnitude = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (hours, minutes) = match magnitude.split_once(':') {
        Some(hours_and_minutes) => hours_and_minutes,
        None if magnitude.len() == "HHMM".len() => magnitude.split_at_checked(2)?,
        None if magnitude.len() == "HH".len() => (magnitude, "0"),
        None => return None,
    };
    let hours = parse_digits(hours).filter(|hours| *hours < 24)?;
    let minutes = parse_digits(minutes).filter(|minutes| *minutes < 60)?;
    let offset = hours * 60 + minutes;
    Some(if text.starts_with('-') { -offset } else { offset })
}

/// Splits a text after the digits at its beginning.
fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// Reads a number that consists of digits only, without a sign.
fn parse_digits(text: &str) -> Option<i64> {
    let (digits, rest) = split_digits(text);
    if rest.is_empty() { digits.parse().ok() } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_age_counts_back_from_now() {
        let now_ms = 1_798_078_927_000;
        for text in ["10m", " 10 minutes ago", "600S", "2026-12-24T02:12:07Z"] {
            assert_eq!(parse_time_or_age(text, now_ms), Some(now_ms - 600_000), "{text}");
        }
        assert_eq!(parse_time_or_age("Now", now_ms), Some(now_ms));
        assert_eq!(parse_time_or_age("900y", now_ms), Some(0));
        assert_eq!(parse_time_or_age("10", now_ms), None);
        assert_eq!(parse_time_or_age("18446744073709551615s1000ms", now_ms), None);
    }

    #[test]
    fn a_duration_may_be_written_out_in_several_units() {
        let written_out = "1 hour 30 minutes 15 seconds";
        assert_eq!(parse_duration(written_out), Some(Duration::from_secs(5_415)));
        assert_eq!(parse_duration("18446 74407 37095 51615s 1000ms"), None);
    }

    #[test]
    fn neither_the_length_of_a_duration_nor_its_digits_are_limited() {
        let many_digits = "1hour 30minutes 1500000000ns";
        assert_eq!(parse_duration(many_digits), Some(Duration::from_millis(5_401_500)));
        assert_eq!(parse_duration(&"1.5s ".repeat(100)), Some(Duration::from_secs(150)));
        assert_eq!(parse_duration("0"), Some(Duration::ZERO));
        assert_eq!([parse_duration(""), parse_duration("1s0")], [None, None]);
    }

    #[test]
    fn all_spellings_of_a_time_are_the_same() {
        for text in [
            "2026-12-24T02:22:07Z",
            "2026-12-24t02:22:07z",
            "2026-12-24 02:22:07",
            "2026-12-24 2:22:07 UTC",
            "2026/12/24 02:22:07 GMT",
            "2026-12-24T02:22:07.000Z",
            "2026-12-24T04:22:07+02:00",
            "2026-12-24T04:22:07,000000000+02:00",
            "2026-12-24T04:22:07 02:00",
            "2026-12-24T03:22:07+0100",
            "2026-12-24 03:22:07  0100",
            "2026-12-24 03:22:07+01",
            "2026-12-24 07:52:07 +0530",
            "2026-12-23T21:22:07-05:00",
            " 2026-12-24 04:22:07 +02:00 ",
            "1798078927",
            "@1798078927",
            "1798078927000",
        ] {
            assert_eq!(parse_time(text), Some(1_798_078_927_000), "{text}");
        }
    }

    #[test]
    fn missing_parts_of_a_time_are_zero() {
        for text in ["2026-12-24", "20261224", "2026-12-24Z", "2026-12-24 01:00+01:00"] {
            assert_eq!(parse_time(text), Some(1_798_070_400_000), "{text}");
        }
        assert_eq!(parse_time("2026-12-24 09:00"), Some(1_798_102_800_000));
        assert_eq!(parse_time("2026-12-24+01:00"), Some(1_798_066_800_000));
        assert_eq!(parse_time("2027-1-5"), parse_time("2027-01-05"));
    }

    #[test]
    fn a_text_with_no_meaning_or_with_several_is_refused() {
        for text in [
            "",
            "yesterday",
            "2027",
            "2026-12",
            "3600",
            "202612240900",
            "2026-13-24T00:00:00Z",
            "2026-02-30",
            "2026-12-24 09",
            "2026-12-24 09:00 PM",
            "2026-12-24 09:00 CET",
            "2026-12-24 09:00 +2500",
            "24.12.2026 02:22:07",
            "01/02/2026",
            "é2026-12-24",
            "2026-12-24 09:00 +é1",
        ] {
            assert_eq!(parse_time(text), None, "{text}");
        }
    }

    #[test]
    fn only_a_calendar_time_can_lack_its_offset() {
        assert!(lacks_offset("2026-12-24") && lacks_offset("2026-12-24 09:00"));
        for text in ["2026-12-24T09:00Z", "2026-12-24 09:00 +0900", "1798078927", "2h", "99999999"]
        {
            assert!(!lacks_offset(text), "{text}");
        }
    }
}
