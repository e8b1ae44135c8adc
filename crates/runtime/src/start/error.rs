//! The reasons why a node does not start.

use std::{error::Error, fmt};

use arsenal_actors::blueprint_catalogue::DuplicateBlueprint;
use arsenal_core::{hooks::HookError, registry::RegistryError};
use arsenal_node::component::RegisterError;

/// The reason why a node did not start. None of its parts runs.
#[derive(Debug)]
pub enum StartError {
    /// An operation needs a value that the node does not have.
    Registry(RegistryError),
    /// A hook applies to no operation.
    Hooks(HookError),
    /// Two blueprints have the same name.
    Blueprints(DuplicateBlueprint),
    /// The root of the processes did not start.
    Root(ractor::SpawnErr),
    /// The runtime of a simulated node could not be created, or a component did not start: the error then
    /// holds a [`RegisterError`].
    Runtime(std::io::Error),
}

// Not a variant of its own: programs may match all of them.
impl From<RegisterError> for StartError {
    fn from(error: RegisterError) -> Self {
        Self::Runtime(std::io::Error::other(error))
    }
}

impl From<std::io::Error> for StartError {
    fn from(error: std::io::Error) -> Self {
        Self::Runtime(error)
    }
}

impl fmt::Display for StartError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Registry(error) => error.fmt(formatter),
            Self::Hooks(error) => error.fmt(formatter),
            Self::Blueprints(error) => error.fmt(formatter),
            Self::Root(error) => write!(formatter, "the root actor did not start: {error}"),
            Self::Runtime(error) if is_of_component(error) => error.fmt(formatter),
            Self::Runtime(error) => write!(formatter, "failed to create a runtime: {error}"),
        }
    }
}

impl Error for StartError {}

fn is_of_component(error: &std::io::Error) -> bool {
    error.get_ref().is_some_and(<dyn Error + Send + Sync>::is::<RegisterError>)
}
