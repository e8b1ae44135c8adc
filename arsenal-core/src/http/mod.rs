//! Operations over HTTP: the routes of a catalogue, independent of the code that runs behind them.

mod accept;
mod body;
mod control;
mod distance;
mod documents;
mod drain;
mod events;
mod examples;
mod json;
mod metrics;
mod near;
mod not_found;
mod own_page;
mod problem;
mod refused;
mod respond;
mod router;
mod service;
mod swagger;
mod versioned;
mod versioned_document;

#[cfg(test)]
mod tests;

pub use documents::documents_router;
pub use drain::{Refusal, drain};
pub use events::problem_event;
pub use json::json_request;
pub use metrics::{METRICS_PATH, metrics_router};
pub use not_found::{NotFound, not_found_service};
pub use own_page::OwnPage;
pub use problem::problem;
pub use router::{router, routes};
