//! The limits on the size of a sandbox. Pure.
//!
//! The limits apply only to sandboxes that are new or grow. A larger sandbox that an earlier
//! release has stored can still be restored, placed, shrunk and deleted.

use std::collections::BTreeMap;

use arsenal_core::{
    error::{OperationError, Violation},
    limits::RECORD_BYTES_MAX,
};
use serde::Serialize;

use super::{Sandbox, SandboxChild, SandboxDefinition, Share, definition::total};

/// Maximum number of `labels`, and of `node_labels`, of a new sandbox.
pub const LABELS_MAX: usize = 64;

/// Maximum size of the key and the value of one label together, in bytes.
pub const LABEL_BYTES_MAX: usize = 1 << 10;

/// Maximum size of the arguments of all processes of a sandbox, as JSON. Each process keeps a copy for its restart.
pub const ARGUMENTS_BYTES_MAX: usize = 64 << 20;

/// Returns the violations of the definition of a new sandbox.
pub(super) fn of_definition(definition: &SandboxDefinition) -> Vec<Violation> {
    let mut violations = of_labels("labels", &definition.labels);
    violations.extend(of_labels("node_labels", &definition.node_labels));
    violations.extend(of_arguments("children", &definition.children));
    violations
}

/// Checks the record of a sandbox that is new, or has more processes than before. `field` is the parameter to blame.
pub(super) fn check_record(field: &str, sandbox: &Sandbox) -> Result<(), OperationError> {
    refuse(of_arguments(field, &sandbox.children).into_iter().chain(of_size(field, sandbox)))
}

/// Checks that the planned processes alone stay within `limits.actors` on each node. A node that exceeds the limit would
/// end all processes of its share.
pub(super) fn check_actors(field: &str, sandbox: &Sandbox) -> Result<(), OperationError> {
    let Some(limit) = sandbox.limits.actors else { return Ok(()) };
    for share in &sandbox.shares {
        let actors = planned_actors(sandbox, share);
        if actors > limit {
            let node = &share.node;
            let message =
                format!("would make {actors} actors on node `{node}`; `limits.actors` is {limit}");
            return refuse([Violation::of_body(field, message)]);
        }
    }
    Ok(())
}

/// Returns the number of actors that the plan of a share starts: each process, and all
/// processes below it.
fn planned_actors(sandbox: &Sandbox, share: &Share) -> u32 {
    let actors = share.plan.iter().filter_map(|assigned| {
        let child = sandbox.children.get(usize::try_from(assigned.child).ok()?)?;
        let actors_per_process = total(&child.children).saturating_add(1);
        Some(assigned.count.saturating_mul(actors_per_process))
    });
    actors.fold(0, u32::saturating_add)
}

/// Checks the size of the shares after a move. A move can split ranges of processes, and so make
/// the record larger.
pub(super) fn check_move(before: &Sandbox, after: &Sandbox) -> Result<(), OperationError> {
    let has_grown = bytes(&after.shares) > bytes(&before.shares);
    refuse(of_size("to", &after.shares).filter(|_| has_grown))
}

/// Returns `invalid_input` if there is any violation.
fn refuse(violations: impl IntoIterator<Item = Violation>) -> Result<(), OperationError> {
    let violations: Vec<Violation> = violations.into_iter().collect();
    if violations.is_empty() { Ok(()) } else { Err(OperationError::invalid_input(violations)) }
}

/// Returns the violations of the limits on the labels in the parameter `field`.
fn of_labels(field: &str, labels: &BTreeMap<String, String>) -> Vec<Violation> {
    let mut violations = Vec::new();
    let count = labels.len();
    if count > LABELS_MAX {
        let message = format!("has {count} labels; a sandbox has at most {LABELS_MAX}");
        violations.push(Violation::of_body(field, message));
    }
    let longest = labels.iter().map(|(key, value)| key.len() + value.len()).max().unwrap_or(0);
    if longest > LABEL_BYTES_MAX {
        let message =
            format!("has a label of {longest} bytes; key and value have at most {LABEL_BYTES_MAX}");
        violations.push(Violation::of_body(field, message));
    }
    violations
}

/// Returns a violation if the arguments of all processes together exceed [`ARGUMENTS_BYTES_MAX`].
fn of_arguments(field: &str, children: &[SandboxChild]) -> Option<Violation> {
    let size = arguments_bytes(children);
    (size > ARGUMENTS_BYTES_MAX).then(|| {
        let message = format!(
            "would give the actors {size} bytes of arguments; a sandbox has at most \
             {ARGUMENTS_BYTES_MAX}"
        );
        Violation::of_body(field, message)
    })
}

/// Returns the size of the arguments of all processes that these children start, at any depth.
fn arguments_bytes(children: &[SandboxChild]) -> usize {
    let of_child = |child: &SandboxChild| {
        let per_process = bytes(&child.arguments).saturating_add(arguments_bytes(&child.children));
        per_process.saturating_mul(usize::try_from(child.count.get()).unwrap_or(usize::MAX))
    };
    children.iter().map(of_child).fold(0, usize::saturating_add)
}

/// Returns a violation if a value is too large for a record of the voters.
fn of_size(field: &str, value: &impl Serialize) -> Option<Violation> {
    let size = bytes(value);
    (size > RECORD_BYTES_MAX).then(|| {
        let message = format!(
            "would make a record of {size} bytes, with arguments, labels and placement; a sandbox has at most \
             {RECORD_BYTES_MAX}"
        );
        Violation::of_body(field, message)
    })
}

/// Returns the size of a value as JSON.
fn bytes(value: &impl Serialize) -> usize {
    serde_json::to_vec(value).expect("it has only text keys").len()
}
