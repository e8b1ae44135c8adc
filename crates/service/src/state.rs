//! A state of the program without its type.

use std::sync::Arc;

use arsenal_core::context::Services;

/// A function that adds one state of the program to the services of a node.
pub type AddState = Arc<dyn Fn(Services) -> Services + Send + Sync>;

/// Returns the function that gives each node a clone of a state.
pub(crate) fn state_adder<T: Clone + Send + Sync + 'static>(value: T) -> AddState {
    Arc::new(move |services| services.with(value.clone()))
}
