//! **A client for the HTTP API of an Arsenal cluster.**
//!
//! [`Client`] has a function for each built-in operation. Each returns a [`Call`], which is sent when
//! it is awaited. The arguments and answers are in [`types`].
//!
//! ```no_run
//! # async fn example() -> Result<(), arsenal_client::Error> {
//! use arsenal_client::{
//!     Client,
//!     types::{ProcessListQuery, SortKey},
//! };
//!
//! let client = Client::new("http://127.0.0.1:4000")?.with_token("ars_…")?;
//! let busiest =
//!     ProcessListQuery { sort: Some(SortKey::Busy), limit: Some(5), ..ProcessListQuery::default() };
//! let answer = client.process_list(&busiest).await?;
//! for process in answer.value.data.items {
//!     println!("{} {}", process.pid, process.status);
//! }
//! # Ok(())
//! # }
//! ```
//!
//! The client works with later versions of the server, too: it ignores new fields, and new values of
//! a text are `Other`. The successors in [`types::open`] have all fields and values of this version.
//!
//! Operations of your own program are called with [`Client::call`], by method and path:
//!
//! ```no_run
//! # async fn example(client: arsenal_client::Client) -> Result<(), arsenal_client::Error> {
//! use arsenal_client::Request;
//!
//! let greeting = Request::get("/api/v1/greetings/{name}").path("name", "Ada").query("times", 2);
//! let greeting = client.call::<serde_json::Value>(&greeting).await?;
//! println!("{} (from node {})", greeting.value, greeting.about.node);
//! # Ok(())
//! # }
//! ```
//!
//! A long operation answers with a [`Run`], which [`Client::follow`] follows to its end. [`Client::send`] returns an answer
//! with its headers, for files and redirects. [`Client::with_credential`] signs in as a caller of your program.

mod answer;
#[cfg(feature = "operations")]
mod call;
mod client;
mod error;
mod events;
mod gathered;
#[cfg(feature = "operations")]
#[expect(
    clippy::doc_markdown,
    clippy::struct_field_names,
    clippy::use_self,
    reason = "names and descriptions are those of the document"
)]
#[cfg_attr(not(test), expect(clippy::wildcard_imports, reason = "any type may name any other"))]
#[rustfmt::skip] // The generator has its own layout.
mod generated;
#[cfg(feature = "operations")]
mod prelude;
mod raw;
mod request;
mod run;
#[doc(hidden)]
pub mod transport;

/// The arguments and answers of the built-in operations.
#[cfg(feature = "operations")]
pub mod types {
    pub use crate::generated::*;
}

pub use answer::{About, Answer};
#[cfg(feature = "operations")]
pub use call::Call;
pub use client::{Client, address};
pub use error::{Error, NodeFailure, Problem, Violation};
pub use events::{Event, Events};
pub use gathered::{FromNode, Gathered, NodeCount, Page};
pub use raw::{RawAnswer, StreamedBody};
pub use request::{Method, Request};
pub use run::{Run, RunProgress, RunStatus};
pub use transport::is_loopback;
