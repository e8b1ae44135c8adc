//! Writes the record of a request as the members of an [`AuditEntry`](super::AuditEntry), without building one.
//!
//! A record still has the secrets of its request, and texts of any length. An entry has neither.

use std::{
    borrow::Cow,
    io::Write as _,
    panic::{AssertUnwindSafe, catch_unwind},
};

use arsenal_core::{
    arguments::Arguments,
    context::NodeParts,
    request_id::RequestId,
    secret::{arguments_without_secrets, copy_plain_arguments},
    spec::OperationSpec,
    telemetry::audit::Record,
};
use serde::Serialize;
use serde_json::Value;

use super::entry::entry_time;

/// Maximum size of the arguments of an entry, so that a page of entries fits into a frame between nodes.
const ARGUMENTS_BYTES_MAX: usize = 2 << 10;

/// The lengths to which single arguments are cut, one after the other, until all arguments fit.
const ARGUMENT_LENGTH_STEPS: [usize; 3] =
    [ARGUMENTS_BYTES_MAX / 2, ARGUMENTS_BYTES_MAX / 8, ARGUMENTS_BYTES_MAX / 32];

/// Maximum number of characters of the other texts that a client can influence, such as the path.
const TEXT_CHARS_MAX: usize = 200;

/// An entry that is about to be written.
#[derive(Clone, Copy)]
pub(super) struct NewEntry<'a> {
    pub(super) record: &'a Record,
    pub(super) node_name: &'a str,
    /// `None` once the node has ended. Nothing can tell which arguments are secret then, so the entry has no arguments.
    pub(super) node: Option<&'a NodeParts>,
    /// The number of entries that were not written, if this entry stands for them.
    pub(super) omitted: Option<u64>,
}

impl NewEntry<'_> {
    /// Appends all members after the sequence number to a line, each after a comma.
    pub(super) fn write_members(&self, line: &mut Vec<u8>) {
        let Self { record, node_name, node, omitted } = *self;
        let caller = &record.caller;
        let origin = caller.origin();
        let relayed = record.elsewhere.as_deref();
        write!(line, ",\"time\":\"{}\"", entry_time(record.time))
            .expect("a vector takes everything");
        push_text(line, "node", node_name);
        push_member(line, "kind", &record.log);
        push_text(line, "by", &truncate_text(caller.name()));
        if let Some(credential) = caller.credential() {
            push_text(line, "credential", &truncate_text(&credential.id));
        }
        if let Some(address) = origin.address {
            push_member(line, "address", &address);
        }
        push_text(line, "surface", origin.surface.as_str());
        let relayed_operation = || relayed?.operation.as_deref().map(truncate_text);
        if let Some(operation) = record.spec.map(|spec| spec.name.into()).or_else(relayed_operation)
        {
            push_text(line, "operation", &operation);
        }
        if let Some(cluster) = relayed.and_then(|relayed| relayed.cluster.as_deref()) {
            push_text(line, "cluster", cluster);
        }
        push_text(line, "target", &truncate_text(&decode_path(record.uri.path())));
        if let (Some(node), Some(spec)) = (node, record.spec) {
            record.with_arguments(|arguments| push_arguments(line, node, spec, arguments));
        }
        push_member(line, "mode", &record.mode);
        push_text(line, "outcome", &record.outcome);
        if let Some(reason) = &record.reason {
            push_text(line, "reason", &truncate_text(reason));
        }
        if let Some(request_id) = record.request_id.as_ref().map(RequestId::as_str) {
            push_text(line, "request_id", request_id);
        }
        if let Some(omitted) = omitted {
            push_member(line, "omitted", &omitted);
        }
    }
}

fn push_text(line: &mut Vec<u8>, name: &str, text: &str) {
    push_member(line, name, text);
}

fn push_member(line: &mut Vec<u8>, name: &str, value: &(impl Serialize + ?Sized)) {
    push_name(line, name);
    serde_json::to_writer(line, value).expect("an entry has only text keys");
}

/// Appends the name of a member, which needs no escapes.
fn push_name(line: &mut Vec<u8>, name: &str) {
    line.extend_from_slice(b",\"");
    line.extend_from_slice(name.as_bytes());
    line.extend_from_slice(b"\":");
}

/// Appends the arguments without secrets and cut to the size limit, unless there are none.
fn push_arguments(
    line: &mut Vec<u8>,
    node: &NodeParts,
    spec: &'static OperationSpec,
    arguments: Arguments<'_>,
) {
    let member_start = line.len();
    push_name(line, "arguments");
    let value_start = line.len();
    let (Arguments::Http { body, .. } | Arguments::Json(body)) = arguments;
    let push_value = || {
        let is_copied =
            body.len() <= ARGUMENTS_BYTES_MAX && copy_plain_arguments(spec, arguments, line);
        if !is_copied || line.len() - value_start > ARGUMENTS_BYTES_MAX {
            line.truncate(value_start);
            let redacted = truncate_arguments(arguments_without_secrets(node, spec, arguments));
            serde_json::to_writer(&mut *line, &redacted).expect("a value has only text keys");
        }
    };
    // Redaction runs the schema code of the program's types. A panic there must not end the audit.
    let has_panicked = catch_unwind(AssertUnwindSafe(push_value)).is_err();
    if has_panicked || line.get(value_start..) == Some(b"{}") {
        line.truncate(member_start);
    }
}

/// Decodes a path, so that a search finds a name however the client has escaped it.
fn decode_path(path: &str) -> Cow<'_, str> {
    if path.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'%') {
        return path.into();
    }
    let decoded = percent_encoding::percent_decode_str(path).decode_utf8_lossy();
    decoded.replace(char::is_control, "\u{fffd}").into()
}

/// Cuts a text to [`TEXT_CHARS_MAX`] characters, and marks the cut with an ellipsis.
fn truncate_text(text: &str) -> Cow<'_, str> {
    if text.len() <= TEXT_CHARS_MAX {
        return text.into();
    }
    match text.char_indices().nth(TEXT_CHARS_MAX) {
        Some((end, _)) => format!("{}…", text.split_at(end).0).into(),
        None => text.into(),
    }
}

/// Cuts arguments to [`ARGUMENTS_BYTES_MAX`]. The longest values are cut first, so that one long value
/// cannot push the other arguments out of the entry.
fn truncate_arguments(mut arguments: Value) -> Value {
    for length_max in ARGUMENT_LENGTH_STEPS {
        if json_bytes(&arguments) <= ARGUMENTS_BYTES_MAX {
            return arguments;
        }
        let Some(members) = arguments.as_object_mut() else { break };
        for value in members.values_mut() {
            if json_bytes(value) > length_max {
                let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
                *value = Value::String(format!("{text:.length_max$}…"));
            }
        }
    }
    if json_bytes(&arguments) <= ARGUMENTS_BYTES_MAX {
        return arguments;
    }
    // The arguments are too many, or are not an object. Only the beginning of their JSON is kept.
    Value::String(truncate_text(&arguments.to_string()).into_owned())
}

/// Returns the size of a value as compact JSON.
fn json_bytes(value: &Value) -> usize {
    value.to_string().len()
}
