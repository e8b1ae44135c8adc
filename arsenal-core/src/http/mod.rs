//! Operations over HTTP: the routes of a catalogue, independent of the code that runs behind them.

mod accept;
mod affixed;
mod body;
pub(crate) mod conditional;
mod control;
mod cross_site;
mod direct;
mod distance;
mod documents;
mod drain;
mod events;
#[cfg(feature = "swagger")]
mod examples;
mod extended;
mod extract;
mod files;
pub(crate) mod form;
mod identify;
mod json;
mod location;
mod metrics;
mod near;
mod not_found;
mod once;
mod outsiders;
mod own_page;
mod page;
mod prepared;
mod problem;
mod refused;
mod respond;
mod route_table;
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
pub use crate::media_types::media_type_of;
#[doc(hidden)]
pub use cross_site::{
    CheckedOrigin, foreign_origin, foreign_page, remove_credentials_of_foreign_page,
};
#[doc(hidden)]
pub use direct::{Answering, Direct, DirectOperation};
pub use documents::documents_router;
#[doc(hidden)]
pub use documents::{is_docs_file, is_open_document};
pub use drain::{Refusal, drain};
pub use events::problem_event;
#[doc(hidden)]
pub use extract::RouteFailure;
pub use extract::{Caller, Closing};
#[doc(hidden)]
pub use files::accepts_gzip;
#[doc(hidden)]
pub use identify::{identify, unidentified};
pub use json::json_request;
#[doc(hidden)]
pub use location::relative;
pub use metrics::{METRICS_PATH, metrics_router};
#[doc(hidden)]
pub use not_found::no_such_route;
pub use not_found::{NotFound, not_found_service};
#[doc(hidden)]
pub use once::answer_once;
#[doc(hidden)]
pub use outsiders::{OperationRoute, OperationRoutes, is_outsider};
pub use own_page::OwnPage;
pub use problem::problem;
pub use router::{router, routes};
#[doc(hidden)]
pub use whole::whole_body;
