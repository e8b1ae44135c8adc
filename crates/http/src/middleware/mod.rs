//! The access rules that every request must pass before it reaches a route, one rule per file.
//!
//! Each rule is a function of the request's head. [`Gate`] applies the rules in order.

mod cors;
mod cross_site;
mod gate;
mod headers;
mod host;
mod host_name;
mod identity;
mod own_routes;
mod proxies;
mod site;

pub use cors::cors_layer;
pub use gate::{DirectGate, Gate, GateRules};
pub(crate) use gate::{OnlyProbes, Shortcut};
pub use headers::{AnsweredBy, ClusterHeader};
pub use host_name::HostName;
pub use own_routes::{HttpLayer, OwnRoutes};
pub use site::Site;
