//! The tools `search_operations` and `describe_operation`, with which a model finds its way to an operation. Pure.

use std::sync::Arc;

use arsenal_core::{described::DescribedOperation, error::OperationError};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    Toolbox,
    callers::{access_name, way_to_sign_in, who_may_call},
    general::SEARCH,
    results::answer_schema,
};
use crate::{
    arguments::{Arguments, invalid_argument},
    calls::Answer,
    catalogue::Catalogue,
    echo::{NAME_CHARS_MAX, echoed},
    problem::WholeProblem,
    profile::known_tag,
};

/// Maximum number of operations in the result of a search.
const MATCHES_MAX: usize = 25;

/// The arguments of `search_operations`.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct SearchArguments {
    text: String,
    tag: Option<String>,
}

/// The arguments of `describe_operation`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct DescribeArguments {
    operation: String,
}

/// Lists the operations that match a search and that the client's profile allows, best match first.
pub(super) fn search_operations(
    toolbox: Toolbox<'_>,
    arguments: &Arguments,
) -> Result<Answer, WholeProblem> {
    let SearchArguments { text, tag } = arguments.parse()?;
    let tag = tag.unwrap_or_default();
    check_length("text", &text)?;
    check_length("tag", &tag)?;
    let mut matches = toolbox.catalogue.search(&text);
    matches.retain(|operation| toolbox.profile.admits(operation));
    // Some clients send an empty text for each option that they do not use.
    if !tag.is_empty() {
        // With a misspelt tag, a model would conclude that there is no such operation.
        known_tag(&tag, toolbox.catalogue)
            .map_err(|unknown| invalid_argument("tag", unknown.to_string()))?;
        matches.retain(|operation| operation.tag == tag);
    }
    let mut notes = Vec::new();
    if matches.len() > MATCHES_MAX {
        let count = matches.len();
        notes.push(format!("the first {MATCHES_MAX} of {count} operations; search for more words"));
    } else if matches.is_empty() {
        notes.push(String::from("no operation was found; try other words, or none for all"));
    }
    let rows =
        matches.iter().take(MATCHES_MAX).map(|operation| search_row(toolbox.catalogue, operation));
    Ok(Answer { value: rows.collect(), notes, ..Answer::default() })
}

/// Describes the operation that the arguments name.
pub(super) fn describe_operation(
    catalogue: &Catalogue,
    arguments: &Arguments,
) -> Result<Answer, WholeProblem> {
    let DescribeArguments { operation } = arguments.parse()?;
    Ok(description(catalogue, operation_of(catalogue, &operation)?).into())
}

/// Returns the operation with this name. The error for an unknown name suggests similar names.
pub(crate) fn operation_of<'a>(
    catalogue: &'a Catalogue,
    name: &str,
) -> Result<&'a Arc<DescribedOperation>, WholeProblem> {
    if let Some(operation) = catalogue.get(name) {
        return Ok(operation);
    }
    let similar = catalogue.nearest(name);
    let suggestion = if similar.is_empty() {
        format!("find operations with `{SEARCH}`")
    } else {
        format!("did you mean {}?", similar.join(" or "))
    };
    let error = OperationError::not_found(format!("there is no operation `{}`", echoed(name)));
    Err(error.suggest(suggestion).into())
}

/// Returns all that a model needs to call an operation, with the schemas of its arguments and its answer.
pub(crate) fn description(catalogue: &Catalogue, operation: &DescribedOperation) -> Value {
    let mut description = json!({
        "operation": operation.name,
        "summary": operation.summary,
        "description": operation.description,
        "effect": operation.effect().as_str(),
        "access": access_name(catalogue, operation),
        "method": operation.method.as_str(),
        "path": operation.path,
        "idempotent": operation.is_idempotent,
        "stream": operation.is_stream,
        "long": operation.is_long,
        "arguments": operation.input_schema(),
        "answer": answer_schema(operation),
    });
    if let Some(sentence) = who_may_call(operation)
        && let Value::Object(members) = &mut description
    {
        let headers = operation.schemes.iter().map(way_to_sign_in);
        members.insert(String::from("who_may_call"), sentence.into());
        members.insert(String::from("credentials"), headers.collect());
    }
    description
}

/// Refuses an argument of a search that is too long.
fn check_length(argument: &str, text: &str) -> Result<(), WholeProblem> {
    if text.chars().nth(NAME_CHARS_MAX).is_none() {
        return Ok(());
    }
    Err(invalid_argument(argument, format!("must have at most {NAME_CHARS_MAX} characters")))
}

/// Returns the line of an operation in the result of a search.
fn search_row(catalogue: &Catalogue, operation: &DescribedOperation) -> Value {
    json!({
        "operation": operation.name,
        "summary": operation.summary,
        "effect": operation.effect().as_str(),
        "access": access_name(catalogue, operation),
    })
}
