//! Converts between durations as people write them, such as `30s`, and the numbers that parameters such as `timeout_ms` take.

use std::time::Duration;

use arsenal_core::{time_text::parse_duration, vocabulary::TimeUnit};
use serde_json::Value;

use crate::{
    catalogue::{Details, Kind, Place},
    output::say,
};

/// The units in which a duration is written, the largest first, with their lengths in milliseconds.
const WRITTEN_UNITS: [(&str, u128); 4] =
    [("d", 86_400_000), ("h", 3_600_000), ("m", 60_000), ("s", 1_000)];

/// A hundred years. A longer wait is no different, but could not be added to the time of a clock.
const DURATION_MAX: Duration = Duration::from_hours(100 * 365 * 24);

/// Parses the value of a flag that takes a duration.
///
/// # Errors
///
/// The text is no duration with a unit.
pub fn parsed(text: &str) -> Result<Duration, &'static str> {
    let duration = parse_duration(text).map(|duration| duration.min(DURATION_MAX));
    duration.ok_or("write a duration with its unit, such as 500ms, 30s, 5m, 2h or 7d")
}

/// Returns the value of such a flag as it was typed, once it has proved to be a duration.
///
/// # Errors
///
/// As for [`parsed`].
pub(crate) fn checked(text: &str) -> Result<String, &'static str> {
    parsed(text).map(|_| text.to_owned())
}

/// Returns the number of whole units in a duration; `None` if the text is no duration with a unit.
///
/// A part of a unit counts as a whole one, and a note says so.
pub(crate) fn count(text: &str, unit: TimeUnit) -> Option<u64> {
    let nanoseconds = parse_duration(text)?.as_nanos();
    let unit_nanoseconds = unit.length().as_nanos();
    let count = u64::try_from(nanoseconds.div_ceil(unit_nanoseconds)).unwrap_or(u64::MAX);
    if nanoseconds % unit_nanoseconds != 0 {
        say(format_args!("{} is rounded up to {}", text.trim(), spelled(count, unit)));
    }
    Some(count)
}

/// Converts the durations within a body, which may come from a file or from a flag with several fields.
pub(crate) fn count_in_body(body: &mut Value, details: &Details) {
    for parameter in details.parameters.iter().filter(|parameter| parameter.place == Place::Field) {
        if let Some(field) = body.get_mut(&parameter.name) {
            count_within(field, &parameter.name, &parameter.kind);
        }
    }
}

/// Converts a value that has a name and a kind, and all values within it.
fn count_within(value: &mut Value, name: &str, kind: &Kind) {
    match (&mut *value, kind) {
        (Value::String(text), Kind::Number { .. }) => {
            if let Some(count) = TimeUnit::of(name).and_then(|unit| count(text, unit)) {
                *value = count.into();
            }
        }
        (Value::Array(items), Kind::List(item_kind)) => {
            for item in items {
                count_within(item, name, item_kind);
            }
        }
        (Value::Object(fields), Kind::Object(field_kinds, _)) => {
            for (field_name, field) in fields {
                if let Some(field_kind) = field_kinds.get(field_name) {
                    count_within(field, field_name, field_kind);
                }
            }
        }
        _ => {}
    }
}

/// Returns a number of units as a duration, in the largest unit that keeps it whole.
pub(crate) fn spelled(count: u64, unit: TimeUnit) -> String {
    let milliseconds = u128::from(count) * unit.length().as_millis();
    if milliseconds == 0 {
        return String::from("0s");
    }
    match WRITTEN_UNITS.iter().find(|(_, length)| milliseconds.is_multiple_of(*length)) {
        Some((symbol, length)) => format!("{}{symbol}", milliseconds / length),
        None => format!("{milliseconds}ms"),
    }
}

/// Writes each bare number of a text, such as `1 to 60000`, as a duration.
pub(crate) fn with_units(text: &str, unit: TimeUnit) -> String {
    let words: Vec<&str> = text.split(' ').collect();
    let unit_words = ["ms", "s", "seconds", "minutes"];
    let has_own_units = words.iter().any(|word| unit_words.contains(&word.trim_end_matches(',')));
    if has_own_units {
        return text.to_owned();
    }
    let with_unit = |word: &&str| {
        let number = word.trim_end_matches(',');
        match number.parse() {
            Ok(count) => word.replacen(number, &spelled(count, unit), 1),
            Err(_) => (*word).to_owned(),
        }
    };
    words.iter().map(with_unit).collect::<Vec<String>>().join(" ")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::catalogue::Catalogue;

    #[test]
    fn a_duration_is_counted_in_the_unit_of_its_parameter() {
        assert_eq!(count("1m 30S", TimeUnit::Milliseconds), Some(90_000));
        assert_eq!(count("5m", TimeUnit::Seconds), Some(300));
        assert_eq!(parsed("18446744073709551615s"), Ok(DURATION_MAX));
        assert_eq!(count("30s", TimeUnit::Minutes), Some(1));
        assert_eq!(count("30", TimeUnit::Seconds), None);
    }

    #[test]
    fn a_spelled_duration_reads_back_as_the_same_count() {
        for unit in [TimeUnit::Milliseconds, TimeUnit::Seconds, TimeUnit::Minutes] {
            for number in [0, 1, 90, 1_500, 86_400, 2_592_000] {
                assert_eq!(count(&spelled(number, unit), unit), Some(number));
            }
        }
    }

    #[test]
    fn bounds_become_durations() {
        let message = "must be at most 60000, not 120000";
        assert_eq!(with_units(message, TimeUnit::Milliseconds), "must be at most 1m, not 2m");
        assert_eq!(with_units("at most 5 s", TimeUnit::Milliseconds), "at most 5 s");
    }

    #[test]
    fn a_file_may_have_durations_where_the_operation_has_numbers() {
        let catalogue = Catalogue::built_in();
        let details = catalogue.get("sandbox.create").unwrap().details();
        let mut body = json!({ "name": "2h", "time_to_live_s": "2h" });
        count_in_body(&mut body, &details);
        assert_eq!(body, json!({ "name": "2h", "time_to_live_s": 7200 }));
    }

    #[test]
    fn every_duration_of_a_built_in_operation_has_a_flag_without_a_unit() {
        let catalogue = Catalogue::built_in();
        // The values of an import come from a file.
        for operation in catalogue.operations().filter(|one| one.verb() != "import") {
            for parameter in &operation.details().parameters {
                let has_flag = parameter.duration_flag.is_some();
                assert_eq!(parameter.time_unit().is_some(), has_flag, "{}", parameter.name);
            }
        }
    }
}
