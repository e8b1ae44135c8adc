//! The names that most files with operations, blueprints or actors need.

#[cfg(feature = "supervisor")]
#[doc(no_inline)]
pub use crate::actors::Handles as _;
#[cfg(feature = "node")]
#[doc(no_inline)]
pub use crate::actors::{
    ArsenalMessage, ArsenalState, Child, Instrumented, SpawnInstrumented, SpawnInstrumentedLocal,
    blueprint,
};
#[doc(no_inline)]
pub use crate::{
    NodeContext, NodeName, OperationError, Parameters,
    answer::{Cursor, Event, FanOut, NodeAnswer, Page},
    operation,
};
