//! The warnings before a change that loses the state of actors.

use crate::catalogue::Operation;

/// The built-in operations that lose state without removing anything, each with a warning.
///
/// Scripts have always run them without `--yes`, so only a person at a terminal is asked.
const LOSSES: [(&str, &str); 8] = [
    (
        "process.restart",
        "The actor loses its waiting messages, and any state that it has not saved.",
    ),
    ("remedy.approve", "The proposed call may restart or stop actors."),
    ("sandbox.fault", "The fault may lose messages, or end actors with their state."),
    ("sandbox.reload", "The actors restart, and may lose their state."),
    ("sandbox.restart", "The actors lose their state and their waiting messages."),
    ("sandbox.scale", "Actors beyond the new number end, and lose their state."),
    ("simulation.fail_node", "The actors of the node lose their state."),
    (
        "supervisor.restart_child",
        "The actor loses its waiting messages, and any state that it has not saved.",
    ),
];

/// Returns the warning for an operation that loses state without removing anything.
pub(crate) fn loss_by(operation: &Operation) -> Option<&'static str> {
    loss_by_built_in(&operation.name).filter(|_| operation.is_built_in())
}

/// Returns that warning for the built-in operation with a name.
pub(crate) fn loss_by_built_in(operation: &str) -> Option<&'static str> {
    LOSSES.iter().find(|(name, _)| *name == operation).map(|(_, warning)| *warning)
}
