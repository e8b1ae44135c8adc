//! Operations over HTTP: the routes of a catalogue, independent of the code that runs behind them.

mod accept;
mod body;
mod control;
mod direct;
mod distance;
mod documents;
mod drain;
mod events;
#[cfg(feature = "swagger")]
mod examples;
mod extended;
mod files;
mod json;
mod location;
mod metrics;
mod near;
mod not_found;
mod once;
mod own_page;
mod page;
mod problem;
mod refused;
mod respond;
mod router;
mod service;
mod shadowed;
#[cfg(feature = "swagger")]
mod swagger;
mod versioned;
mod versioned_document;
mod whole;

#[cfg(test)]
mod tests;

#[doc(hidden)]
pub use direct::{Answering, Direct};
pub use documents::documents_router;
#[doc(hidden)]
pub use documents::is_docs_file;
pub use drain::{Refusal, drain};
pub use events::problem_event;
#[doc(hidden)]
pub use files::{accepts_gzip, media_type_of};
pub use json::json_request;
#[doc(hidden)]
pub use location::relative;
pub use metrics::{METRICS_PATH, metrics_router};
pub use not_found::{NotFound, not_found_service};
#[doc(hidden)]
pub use once::answer_once;
pub use own_page::OwnPage;
pub use problem::problem;
pub use router::{router, routes};
#[doc(hidden)]
pub use whole::whole_body;
