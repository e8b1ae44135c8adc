//! Answers that are more than one value: pages, streams of events, runs of long operations, and the answers of all nodes.
//! Also those that are more than JSON: text, files, redirects, and types with statuses and headers that derive [`Answer`].

#[doc(no_inline)]
pub use arsenal_core::answer::Stream;
#[doc(inline)]
pub use arsenal_core::answer::{
    Cookie, Cursor, Download, Empty, Event, FanOut, Html, NodeAnswer, NodeCount, Page, Progress,
    Redirect, Run, RunState, SameSite, Shortfall, Text, Unit, columns,
};
// rustdoc shows the macro that has the text. The other one expands to paths through this crate.
#[cfg(doc)]
#[doc(inline)]
pub use arsenal_macros::Answer;
#[cfg(not(doc))]
pub use arsenal_macros::FrontAnswer as Answer;
