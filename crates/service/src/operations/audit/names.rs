//! Matches the names in a search of the audit with the operations and outcomes that this node knows.
//!
//! A misspelled name would find nothing, which reads as "this has never happened". So a name is either
//! recognised, in any of its usual spellings, or reported as unknown. The functions are pure.

use std::sync::Arc;

use arsenal_core::{
    described::DescribedOperation, error::Code, nearest::meant, registry::Registry,
    vocabulary::command_of,
};

/// The prefix of a value that is searched for exactly as it is written.
pub(super) const VERBATIM: char = '=';

/// The outcomes that are not codes of errors.
const OUTCOMES_WITHOUT_ERROR: [&str; 8] =
    ["ok", "partial", "replayed", "started", "cancelled", "begun", "signed_out", "omitted"];

/// The codes that are suggested for a misspelled outcome or for an HTTP status.
const COMMON_CODES: [Code; 9] = [
    Code::Malformed,
    Code::Unauthenticated,
    Code::Forbidden,
    Code::NotFound,
    Code::Conflict,
    Code::InvalidInput,
    Code::RateLimited,
    Code::Internal,
    Code::DistributedTimeout,
];

/// The result of looking up a name from a request.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum NameLookup {
    /// The name is known, and the audit spells it in this way.
    Known(String),
    /// The name is not known. Entries may have it all the same, such as entries of a removed operation.
    Unknown {
        /// The known name that was probably meant.
        suggestion: Option<String>,
    },
}

/// Looks up the name of an operation, or its tag (the part before the dot). The name may also be spelled as on the
/// command line, or as the name of the MCP tool.
pub(super) fn look_up_operation(
    text: &str,
    registry: &Registry,
    on_other_nodes: &[Arc<DescribedOperation>],
) -> NameLookup {
    let local = registry.operations().iter().flat_map(|spec| [spec.name, spec.tag]);
    let remote = on_other_nodes.iter().flat_map(|operation| [&*operation.name, &*operation.tag]);
    let known_names: Vec<&str> = local.chain(remote).collect();
    let lookup = look_up(text, &known_names);
    if matches!(lookup, NameLookup::Known(_)) {
        return lookup;
    }
    let built_in = registry.operations().iter().filter(|spec| spec.is_built_in());
    let by_command = built_in.map(|spec| spec.name).find(|name| is_command_of(text, name));
    by_command.map_or(lookup, |name| NameLookup::Known(name.to_owned()))
}

/// Returns true if a text is the command of a built-in operation, such as `actor stop` for `process.stop`.
fn is_command_of(text: &str, operation: &str) -> bool {
    normalise(&command_of(operation).to_string()) == normalise(text)
}

/// Looks up an outcome: a word such as `ok`, or the code of an error of Arsenal or of the program.
pub(super) fn look_up_outcome(text: &str, registry: &Registry) -> NameLookup {
    let common_codes = COMMON_CODES;
    // An outcome is never an HTTP status, so a status only leads to a suggestion.
    if let Ok(status) = text.trim().parse::<u16>() {
        let code = common_codes.iter().find(|code| code.status() == status).map(Code::as_str);
        let suggestion = if (200..300).contains(&status) { Some("ok") } else { code };
        return NameLookup::Unknown { suggestion: suggestion.map(str::to_owned) };
    }
    // A text that is no code of Arsenal becomes a custom code, whose status does not matter here.
    let as_code = Code::from_parts(&normalise(text), 500);
    let mut known_names = OUTCOMES_WITHOUT_ERROR.to_vec();
    known_names.extend(common_codes.iter().map(Code::as_str));
    if !matches!(as_code, Code::Custom { .. }) {
        known_names.push(as_code.as_str());
    }
    for spec in registry.operations() {
        known_names.extend((spec.error_cases)().iter().map(|case| case.code));
    }
    look_up(text, &known_names)
}

/// Finds a text among known names. The exact spelling wins over a name that only differs in its separators.
fn look_up(text: &str, known_names: &[&str]) -> NameLookup {
    if known_names.contains(&text) {
        return NameLookup::Known(text.to_owned());
    }
    let normalised = normalise(text);
    if let Some(name) = known_names.iter().find(|name| normalise(name) == normalised) {
        return NameLookup::Known((*name).to_owned());
    }
    NameLookup::Unknown { suggestion: meant(text, known_names.iter().copied()).map(str::to_owned) }
}

/// Removes the differences between the spellings of one name: `supervisor.start_child` in the API,
/// `supervisor start-child` as a command, and `supervisor_start_child` as a tool.
fn normalise(name: &str) -> String {
    name.trim().to_ascii_lowercase().replace(['.', '-', ' '], "_")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn known(name: &str) -> NameLookup {
        NameLookup::Known(name.to_owned())
    }

    fn unknown(suggestion: Option<&str>) -> NameLookup {
        NameLookup::Unknown { suggestion: suggestion.map(str::to_owned) }
    }

    #[test]
    fn an_operation_is_found_as_any_surface_spells_it() {
        let names = ["supervisor", "supervisor.start_child"];
        for text in [
            "supervisor.start_child",
            "supervisor.start-child",
            "supervisor start-child",
            "supervisor_start_child",
            " Supervisor.Start_Child ",
        ] {
            assert_eq!(look_up(text, &names), known("supervisor.start_child"), "{text}");
        }
        assert_eq!(look_up("supervisors", &names), unknown(Some("supervisor")));
        assert!(is_command_of("Child Start", "supervisor.start_child"));
        assert_eq!(look_up("zebra", &names), unknown(None));
    }

    #[test]
    fn an_outcome_is_a_word_or_a_code_but_no_status() {
        let outcome = |text| look_up_outcome(text, &Registry::default());
        assert_eq!(outcome("OK"), known("ok"));
        assert_eq!(outcome("not-found"), known("not_found"));
        assert_eq!(outcome("minority_partition"), known("minority_partition"));
        assert_eq!(outcome("403"), unknown(Some("forbidden")));
        assert_eq!(outcome("201"), unknown(Some("ok")));
        assert_eq!(outcome("canceled"), unknown(Some("cancelled")));
    }
}
