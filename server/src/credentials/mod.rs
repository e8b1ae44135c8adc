//! The credentials of a node and of its HTTP clients. They are created at the first start and never
//! shown.

mod certificates;
mod node;
mod secret;

pub(crate) use certificates::read as read_cluster_tls;
pub(crate) use node::Credentials;
pub(crate) use secret::Secret;
