//! The names that most files with operations, blueprints or actors need.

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
