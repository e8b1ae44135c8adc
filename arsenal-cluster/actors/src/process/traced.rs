//! Checks whether the target of a session can be traced, and may be.

use arsenal_core::{
    __private::meant,
    error::{OperationError, Violation, ViolationPlace},
    name::NodeName,
};

use crate::{
    process::{ProcessAddress, ProcessKind, ProcessTable, instrumented},
    specs::MessageSpec,
    trace::Traced,
};

/// Checks the target process of a session. If the session follows messages from a process of
/// another node, nothing is checked here, because that node checks its own process.
///
/// # Errors
///
/// `not_found` if the process does not belong to this node, `forbidden` if it is one of Arsenal's
/// internal processes, `conflict` if it is not instrumented, `gone` if it is about to end,
/// `invalid_input` if it has no messages with the requested names.
#[doc(hidden)]
pub fn check_subject(
    on: &Traced,
    messages: &[String],
    here: &NodeName,
    processes: &ProcessTable,
) -> Result<(), OperationError> {
    let pid = match on {
        Traced::Process { pid, follow } if pid.node == *here || !follow => pid,
        Traced::Process { .. } | Traced::Type(_) => return Ok(()),
    };
    let process = processes.locate(&ProcessAddress::Id(pid.clone()))?;
    if processes.kind(&*process) == ProcessKind::Internal {
        let detail = format!("`{pid}` is an internal actor of Arsenal, which is not traced");
        return Err(OperationError::forbidden(detail));
    }
    let record = instrumented(&*process, "be traced")?;
    // A generic type has no description: any name may be one of its messages.
    record.types.message_spec.map_or(Ok(()), |spec| check_messages(messages, spec))
}

/// Checks the requested message names. A session on a name that no message has would record
/// nothing.
fn check_messages(messages: &[String], spec: &MessageSpec) -> Result<(), OperationError> {
    let known = || spec.variants.iter().map(|variant| variant.name);
    let violation = |(place, given): (usize, &String)| {
        let is_known = known().any(|name| name == given);
        (!is_known).then(|| Violation {
            place: ViolationPlace::Body,
            name: String::from("messages"),
            pointer: format!("/messages/{place}"),
            message: unknown(given, known()),
        })
    };
    let violations: Vec<_> = messages.iter().enumerate().filter_map(violation).collect();
    if violations.is_empty() { Ok(()) } else { Err(OperationError::invalid_input(violations)) }
}

fn unknown(given: &str, known: impl Iterator<Item = &'static str> + Clone) -> String {
    let hint = match meant(given, known.clone()) {
        Some(name) => format!("did you mean `{name}`?"),
        None => {
            let names: Vec<_> = known.map(|name| format!("`{name}`")).collect();
            format!("expected one of {}", names.join(", "))
        }
    };
    format!("is not a message of this actor; {hint}")
}
