//! The `#[state]` arguments of blueprints. The released function that builds a child takes only JSON, so the node
//! reaches it through the thread.

use std::{any::type_name, cell::RefCell, sync::Arc};

use arsenal_core::{__private::StateOf, context::NodeParts, error::OperationError};

thread_local! {
    static NODE: RefCell<Option<Arc<NodeParts>>> = const { RefCell::new(None) };
}

/// Runs the function of a blueprint with the states of this node.
pub fn with_states_of<T>(node: Option<Arc<NodeParts>>, build: impl FnOnce() -> T) -> T {
    /// Also lets go of the node if the function panics.
    struct Reset;

    impl Drop for Reset {
        fn drop(&mut self) {
            NODE.set(None);
        }
    }

    NODE.set(node);
    let _reset = Reset;
    build()
}

/// Returns the value of one `#[state]` argument.
pub fn blueprint_state<S: StateOf>() -> Result<S::Value, OperationError> {
    let value = NODE.with_borrow(|node| node.as_ref()?.services.get().cloned());
    value.ok_or_else(|| OperationError::conflict(missing_state(type_name::<S::Value>())))
}

/// Returns the error text for a state that the node lacks.
pub fn missing_state(type_name: &str) -> String {
    format!(
        "the blueprint takes the state `{type_name}`; add it with `Program::state` or `state_from`"
    )
}
