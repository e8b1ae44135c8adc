//! Turns the arguments of `read_operation` and `call_operation` into the call of an operation. Pure.

use arsenal_core::{effect::Effect, lean::from_json, sizes::check_json};
use serde::Deserialize;
use serde_json::value::RawValue;

use super::{
    general::{CALL, READ},
    lookup::operation_of,
};
use crate::{
    arguments::{Arguments, Fields, invalid_argument, too_many},
    calls::Call,
    catalogue::Catalogue,
    problem::WholeProblem,
};

/// The arguments of `read_operation` and `call_operation`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Invocation<'a> {
    operation: String,
    /// The arguments of the operation: a JSON object, or a text that contains one.
    #[serde(borrow)]
    arguments: Option<&'a RawValue>,
    /// The choice between the real and the simulated cluster.
    mode: Option<String>,
    /// The id of the event after which a stream continues.
    after_event: Option<String>,
    #[serde(default)]
    dry_run: bool,
    idempotency_key: Option<String>,
    #[serde(default)]
    all_fields: bool,
}

/// Returns the call that the arguments of the tool `read_operation` or `call_operation` ask for.
pub(super) fn requested_call(
    catalogue: &Catalogue,
    tool: &str,
    arguments: &Arguments,
) -> Result<Call, WholeProblem> {
    let invocation: Invocation<'_> = arguments.parse()?;
    let operation = operation_of(catalogue, &invocation.operation)?;
    // `read_operation` is marked as read-only, so clients may run it without asking the user.
    if tool == READ && operation.effect() != Effect::Reads {
        let message = format!("`{}` may change something; use `{CALL}`", operation.name);
        return Err(invalid_argument("operation", message));
    }
    // Some clients send an empty text for each option that they do not use.
    let unless_empty = |option: Option<String>| option.filter(|text| !text.is_empty());
    let mode = unless_empty(invocation.mode);
    if mode.is_some() && catalogue.is_for_outsiders {
        return Err(invalid_argument("mode", "is for operators"));
    }
    let call = Call::new(operation, operation_arguments(invocation.arguments)?);
    Ok(Call { is_brief: tool == READ && !invocation.all_fields, ..call }
        .in_mode(mode)
        .after_event(unless_empty(invocation.after_event))
        .with_key(unless_empty(invocation.idempotency_key))
        .only_checked(invocation.dry_run))
}

/// Reads the arguments for the operation. For a text that is no JSON object, the error says where the text goes wrong.
fn operation_arguments(arguments: Option<&RawValue>) -> Result<Arguments, WholeProblem> {
    let written = arguments.map_or("{}", RawValue::get);
    let json = match from_json::<String>(written) {
        Ok(text) => text,
        Err(_) if written.starts_with('{') => written.to_owned(),
        Err(_) => return Err(invalid_argument("arguments", "is not a JSON object")),
    };
    // In the check of the whole message, a text has counted as one value.
    check_json(json.as_bytes()).map_err(too_many)?;
    if let Err(error) = from_json::<Fields<'_>>(&json) {
        return Err(invalid_argument("arguments", format!("is not a JSON object: {error}")));
    }
    Ok(Arguments::of_object(json))
}
