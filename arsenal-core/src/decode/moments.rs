//! The advice for a date or a time that cannot be read. The errors of chrono and time do not say what they expected, so the advice
//! comes from the format in the schema.

use serde_json::Value;

use crate::{openapi::read_schema, schema::SchemaView, spec::Parameter};

/// The advice if the format is not known.
pub(super) const ANY_MOMENT: &str =
    "must be a date or a time, such as 2026-01-01, 12:30:00 or 2026-01-01T12:30:00Z";

/// Returns true for an error of chrono or time.
pub(super) fn is_about_moment(message: &str) -> bool {
    const MESSAGES: [&str; 7] = [
        "premature end of input",
        "trailing input",
        "input contains invalid characters",
        "input is out of range",
        "input is not enough for unique date and time",
        "a character literal was not valid",
        "unexpected trailing characters; the end of input was expected",
    ];
    MESSAGES.contains(&message)
        || (message.starts_with("the '") && message.ends_with("' component could not be parsed"))
}

/// Returns the advice for the value at a pointer inside of a parameter; `None` if its format is not known.
pub(super) fn advice(parameter: &Parameter, inside: &str) -> Option<String> {
    let schema = Value::Object(read_schema(parameter.schema));
    let steps = inside.split('/').skip(1).map(|step| step.replace("~1", "/").replace("~0", "~"));
    let view = steps.fold(SchemaView::new(&schema, &schema), |view, step| {
        let items = view.items();
        if items.is_known() { items } else { view.field(&step) }
    });
    // Outside of a body, no pointer leads to the item of a list or to the value of a map.
    let views = [view.items(), view.values(), view];
    let format = views.iter().find_map(|view| view.keyword("format")?.as_str())?;
    let expected = match format {
        "date" => "a date, such as 2026-01-31",
        "partial-time" => "a time of day, such as 12:30:00",
        "partial-date-time" => "a date and a time without a zone, such as 2026-01-31T12:30:00",
        "date-time" if parameter.location.is_in_body() => {
            "a date and a time with a zone, such as 2026-01-31T12:30:00Z"
        }
        "date-time" => {
            "a date and a time with a zone, such as 2026-01-31T12:30:00Z; in a URL, write `+` as `%2B`"
        }
        _ => return None,
    };
    Some(format!("must be {expected}"))
}
