//! Tells of the built-in operations that have given way to those of the program.

use arsenal_core::registry::Registry;

/// Logs a warning if built-in operations are left out. Pages and commands that use them do not work then.
#[doc(hidden)]
pub fn warn_of_replaced_operations() {
    let replaced: Vec<&str> = Registry::replaced().iter().map(|spec| spec.name).collect();
    if !replaced.is_empty() {
        tracing::warn!(
            "these built-in operations are left out, because operations of the program have their names, routes or \
             tags: {}",
            replaced.join(", ")
        );
    }
}
