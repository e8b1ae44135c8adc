//! What runs around the callbacks of an actor, and writes its record. Both `#[observed]` and `Instrumented` use it.

mod arrival;
mod handled;
mod life;
mod watched;

pub(crate) use self::{
    handled::{Given, handled, unrecorded},
    life::{begin, end, started},
    watched::watched,
};

/// The error of a callback in every version of ractor.
#[doc(hidden)]
pub type Failure = Box<dyn std::error::Error + Send + Sync>;
