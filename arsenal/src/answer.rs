//! Answers that are more than one value: pages, streams of events, runs of long operations, and the answers of all nodes.

#[doc(no_inline)]
pub use arsenal_core::answer::Stream;
#[doc(inline)]
pub use arsenal_core::answer::{
    Cursor, Event, FanOut, NodeAnswer, NodeCount, Page, Progress, Run, RunState, Shortfall, Unit,
    columns,
};
