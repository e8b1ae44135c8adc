//! Writes a failure for people, and attributes each invalid value to the flag that has given it.
//!
//! All texts of a failure may come from a server, so each passes through [`plain`], which disarms the
//! control characters of terminals.

use arsenal_client::{Problem, Violation};
use serde_json::Value;

use super::parameters;
use crate::{
    catalogue::{Details, Kind, Parameter, Place},
    durations,
    error::Failure,
    harmless::plain,
};

/// The lowest status of an error in the server, whose cause is in the server's log.
const SERVER_ERROR: u16 = 500;

/// The members of a problem that Arsenal adds, and that the message has in other words. All others are fields of the error.
const OWN_MEMBERS: [&str; 6] = ["type", "instance", "failures_omitted", "cluster", "ran", "run_id"];

/// Returns the message for a failure. `details` describes the operation that was requested.
pub(crate) fn message(failure: &Failure, details: Option<&Details>) -> String {
    let headline: Vec<String> = failure.message.lines().map(plain).collect();
    let mut lines = vec![headline.join("\n")];
    if let Some(problem) = &failure.problem {
        lines.extend(violation_table(&problem.violations, details));
        lines.extend(field_table(problem));
        // If the nodes have refused the same values, their lines would only repeat the headline.
        let is_news = |detail: &str| problem.violations.is_empty() || detail != problem.detail;
        for failure in problem.failures.iter().filter(|failure| is_news(&failure.detail)) {
            lines.push(format!("  node {}  {}", plain(&failure.node), plain(&failure.detail)));
        }
        if details.is_some_and(|details| lacks_file(&problem.violations, details)) {
            lines.push(String::from("`-f FILE` takes the values from a file"));
        }
        lines.extend(advice(problem));
    }
    lines.join("\n")
}

/// Returns true if a request lacks a value that users keep in a file, and rarely type.
fn lacks_file(violations: &[Violation], details: &Details) -> bool {
    let is_for_file = |parameter: &Parameter| match parameter.place {
        Place::Body | Place::Raw => true,
        Place::Field => has_objects(&parameter.kind),
        Place::Path | Place::Query | Place::Header | Place::Cookie => false,
    };
    let missing = violations.iter().filter(|violation| violation.message == "is missing");
    // A longer pointer leads to a field within a value that was given.
    let whole_values = missing.filter(|violation| violation.pointer.matches('/').count() <= 1);
    whole_values.filter_map(|violation| parameter_of(violation, details)).any(is_for_file)
}

/// Returns true for an object, and for a list of objects.
fn has_objects(kind: &Kind) -> bool {
    if let Kind::List(item) = kind { has_objects(item) } else { matches!(kind, Kind::Object(..)) }
}

/// Returns one line for each violation, with the flags in one column and the messages in another.
fn violation_table(violations: &[Violation], details: Option<&Details>) -> Vec<String> {
    let sources: Vec<String> =
        violations.iter().map(|violation| source_of(violation, details)).collect();
    let width = sources.iter().map(String::len).max().unwrap_or_default();
    let rows = sources.iter().zip(violations);
    rows.map(|(source, violation)| format!("  {source:width$}  {}", complaint(violation, details)))
        .collect()
}

/// Returns the message of a violation. For a flag that takes a duration, its bounds are durations, too.
fn complaint(violation: &Violation, details: Option<&Details>) -> String {
    let parameter = details.and_then(|details| parameter_of(violation, details));
    let with_duration_flag = parameter.filter(|parameter| parameter.duration_flag.is_some());
    match with_duration_flag.and_then(Parameter::time_unit) {
        Some(unit) => plain(&durations::with_units(&violation.message, unit)),
        None => plain(&violation.message),
    }
}

/// Returns the flag that has given an invalid value, and the position within that flag's value, as in
/// `--steps (/1/call)`.
fn source_of(violation: &Violation, details: Option<&Details>) -> String {
    let parameter = details.and_then(|details| parameter_of(violation, details));
    let flag = match parameter {
        Some(parameter) => parameters::flag(parameter),
        None if violation.name.is_empty() => format!("the {}", violation.place),
        None => violation.name.clone(),
    };
    // The pointer begins with the name of a field, which its flag shows already.
    let pointer_to_field = format!("/{}", violation.name);
    let is_whole_body = violation.name.is_empty()
        || parameter.is_some_and(|parameter| parameter.name != violation.name);
    let within_field = violation.pointer.strip_prefix(&pointer_to_field).filter(|_| !is_whole_body);
    let position = within_field.unwrap_or(&violation.pointer);
    if position.is_empty() { plain(&flag) } else { plain(&format!("{flag} ({position})")) }
}

/// Returns the parameter that has given an invalid value.
fn parameter_of<'a>(violation: &Violation, details: &'a Details) -> Option<&'a Parameter> {
    let is_in_place = |parameter: &&Parameter| match parameter.place {
        Place::Path => violation.place == "path",
        Place::Query => violation.place == "query",
        Place::Header | Place::Cookie => violation.place == "header",
        Place::Field | Place::Body | Place::Raw => violation.place == "body",
    };
    // The server names the keys of a body that is one value, and has no name for that body itself.
    let has_value = |parameter: &&Parameter| {
        parameter.name == violation.name || matches!(parameter.place, Place::Body | Place::Raw)
    };
    details
        .parameters
        .iter()
        .filter(is_in_place)
        .find(has_value)
        .or_else(|| details.parameter(&violation.name))
}

/// Returns one line for each field of an error, with the names in one column and the values in another.
fn field_table(problem: &Problem) -> Vec<String> {
    let fields = || problem.other.iter().filter(|(name, _)| !OWN_MEMBERS.contains(&name.as_str()));
    let width = fields().map(|(name, _)| name.len()).max().unwrap_or_default();
    let line = |(name, value): (&String, &Value)| {
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        plain(&format!("  {name:width$}  {text}"))
    };
    fields().map(line).collect()
}

/// Returns true if a server advises its client to send a token of Arsenal.
pub(crate) fn asks_for_token(problem: &Problem) -> bool {
    let suggestion = problem.suggestion.as_deref().unwrap_or_default();
    suggestion.contains("Authorization") && !asks_for_credential(suggestion)
}

/// Returns true for the suggestion that names the headers and the cookies in which a program expects its callers.
pub(super) fn asks_for_credential(suggestion: &str) -> bool {
    let beginnings = ["send the header `", "send the cookie `"];
    beginnings.iter().any(|beginning| suggestion.starts_with(beginning))
        && !suggestion.ends_with("with a token of this server")
}

/// Returns the lines that tell the user what to do next.
fn advice(problem: &Problem) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(suggestion) = &problem.suggestion {
        lines.push(format!("suggestion: {}", plain(suggestion)));
    }
    // The server speaks of a header, which the user of a command does not set directly.
    if asks_for_token(problem) {
        lines.push(String::from(
            "`--token-file` does that; the server has the file `token` in its data directory",
        ));
    }
    if problem.status >= SERVER_ERROR && !problem.request_id.is_empty() {
        lines.push(format!("request {} in the log", plain(&problem.request_id)));
    }
    lines
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn source(parameters: &[(&str, &str, Place)], name: &str, pointer: &str) -> String {
        let parameter = |(name, flag, place): &(&str, &str, Place)| Parameter {
            name: (*name).to_owned(),
            flag: (*flag).to_owned(),
            place: *place,
            ..Parameter::default()
        };
        let details = Details {
            parameters: parameters.iter().map(parameter).collect(),
            ..Details::default()
        };
        let violation =
            serde_json::from_value(json!({ "in": "body", "name": name, "pointer": pointer }));
        source_of(&violation.unwrap(), Some(&details))
    }

    #[test]
    fn a_violation_of_a_body_is_shown_at_the_flag_that_has_given_it() {
        let twins = [("name", "name", Place::Query), ("name", "body-name", Place::Field)];
        assert_eq!(source(&twins, "name", "/name/0"), "--body-name (/0)");
        assert_eq!(source(&twins, "", ""), "the body");
        let whole = [("body", "body", Place::Body)];
        assert_eq!(source(&whole, "", ""), "--body");
        assert_eq!(source(&whole, "", "/1/price"), "--body (/1/price)");
        assert_eq!(source(&whole, "apples", "/apples"), "--body (/apples)");
        assert_eq!(source(&[("image", "image", Place::Raw)], "", ""), "--file");
    }
}
