//! Checks the definition of a sandbox before anything starts.

use arsenal_core::{
    error::{OperationError, Violation, ViolationPlace},
    name::NodeName,
};

use super::{
    Isolation, PROCESSES_MAX, PlacementStrategy, SandboxChild, SandboxDefinition, bounds,
    definition::total,
};
use crate::sandbox::Sandboxes;

/// Maximum depth to which the children of a sandbox may be nested.
const DEPTH_MAX: usize = 16;

/// Checks a definition before anything starts, except for the limits on the size of new sandboxes.
///
/// # Errors
///
/// `invalid_input` with all violations; `overloaded` if this node owns too many sandboxes.
pub fn check_definition(
    sandboxes: &Sandboxes,
    definition: &SandboxDefinition,
) -> Result<(), OperationError> {
    check_with(sandboxes, definition, Vec::new())
}

/// Checks the definition of a new sandbox.
pub(super) fn check_new(
    sandboxes: &Sandboxes,
    definition: &SandboxDefinition,
) -> Result<(), OperationError> {
    check_with(sandboxes, definition, bounds::of_definition(definition))
}

/// Checks a definition. The error also lists the `violations` that the caller has already found.
fn check_with(
    sandboxes: &Sandboxes,
    definition: &SandboxDefinition,
    mut violations: Vec<Violation>,
) -> Result<(), OperationError> {
    sandboxes.check_room_for_sandbox()?;
    check_children(sandboxes, &definition.children, "/children", 1, &mut violations);
    let total = total(&definition.children);
    if total > PROCESSES_MAX {
        let message = format!("asks for {total} actors; a sandbox has at most {PROCESSES_MAX}");
        violations.push(violation("children", "/children", message));
    }
    check_placement(definition, &mut violations);
    check_isolation(definition, &mut violations);
    if violations.is_empty() { Ok(()) } else { Err(OperationError::invalid_input(violations)) }
}

/// Checks that the nodes of each child fit the nodes and the placement strategy of the sandbox.
fn check_placement(definition: &SandboxDefinition, violations: &mut Vec<Violation>) {
    let is_explicit = definition.placement_strategy == PlacementStrategy::Explicit;
    let is_outside =
        |node: &&NodeName| definition.nodes.as_ref().is_some_and(|nodes| !nodes.contains(*node));
    for (index, child) in definition.children.iter().enumerate() {
        let pointer = format!("/children/{index}/nodes");
        if let Some(outsider) = child.nodes.iter().flatten().find(is_outside) {
            let message = format!("`{outsider}` is not among the nodes of the sandbox");
            violations.push(violation("children", &pointer, message));
        }
        if is_explicit && child.nodes.is_none() {
            let message = String::from("is required with `placement_strategy` = `explicit`");
            violations.push(violation("children", &pointer, message));
        }
    }
}

/// Checks that a sandbox inside its nodes asks for nothing that needs an operating system
/// process of its own.
fn check_isolation(definition: &SandboxDefinition, violations: &mut Vec<Violation>) {
    if definition.isolation != Isolation::InNode {
        return;
    }
    let mut refuse = |name: &str, pointer: &str| {
        let message = String::from("needs `isolation` = `process`");
        violations.push(violation(name, pointer, message));
    };
    if definition.program.is_some() {
        refuse("program", "/program");
    }
    if definition.limits.memory_mib.is_some() {
        refuse("limits", "/limits/memory_mib");
    }
    if definition.limits.cpu_percent.is_some() {
        refuse("limits", "/limits/cpu_percent");
    }
}

/// Checks children and, recursively, their children. `pointer` is their place in the request, and
/// `depth` is 1 at the top.
fn check_children(
    sandboxes: &Sandboxes,
    children: &[SandboxChild],
    pointer: &str,
    depth: usize,
    violations: &mut Vec<Violation>,
) {
    for (index, child) in children.iter().enumerate() {
        let pointer = format!("{pointer}/{index}");
        if depth > DEPTH_MAX {
            let message = format!("is more than {DEPTH_MAX} levels deep");
            violations.push(violation("children", &pointer, message));
            return;
        }
        if depth > 1 && child.nodes.is_some() {
            let message = String::from(
                "cannot be set for a nested child, which runs on the node of its supervisor",
            );
            violations.push(violation("children", &format!("{pointer}/nodes"), message));
        }
        check_child(sandboxes, child, &pointer, violations);
        let below = format!("{pointer}/children");
        check_children(sandboxes, &child.children, &below, depth + 1, violations);
    }
}

/// Checks that the blueprint of a child exists and accepts the child's arguments.
fn check_child(
    sandboxes: &Sandboxes,
    child: &SandboxChild,
    pointer: &str,
    violations: &mut Vec<Violation>,
) {
    let Some(blueprint) = sandboxes.node.blueprints().get(&child.blueprint) else {
        let message = sandboxes.node.blueprints().unknown(&child.blueprint);
        violations.push(violation("children", &format!("{pointer}/blueprint"), message));
        return;
    };
    let Ok(arguments) = serde_json::to_vec(&child.arguments) else { return };
    if let Err(invalid) = (blueprint.check)(&arguments) {
        violations.extend(invalid.violations().iter().map(|mistake| {
            let pointer = format!("{pointer}/arguments{}", mistake.pointer);
            violation("children", &pointer, mistake.message.clone())
        }));
    }
}

/// Returns a violation of the body parameter `name`, at a JSON pointer into the body.
pub(super) fn violation(name: &str, pointer: &str, message: String) -> Violation {
    Violation {
        place: ViolationPlace::Body,
        name: name.to_owned(),
        pointer: pointer.to_owned(),
        message,
    }
}
