//! The operations of a node as plain axum routers, under any prefix and behind any layers.
//!
//! The routers have no tokens: the program says who calls, with a [`Principal`] among the
//! extensions of the request. This one has no cluster, and lets everybody read:
//!
//! ```no_run
//! use std::sync::Arc;
//!
//! use arsenal::{
//!     NodeName,
//!     http::{self, Principal, Role},
//!     node::{Alone, Mode, NodeParts, Registry, Services},
//! };
//!
//! #[tokio::main(flavor = "current_thread")]
//! async fn main() -> Result<(), Box<dyn std::error::Error>> {
//!     let name: NodeName = "kitchen".parse()?;
//!     let alone = Arc::new(Alone::new(name.clone()));
//!     let registry = Arc::new(Registry::from_linked()?);
//!     let node = NodeParts::new(name, alone, registry, Services::default(), Mode::Cluster);
//!     let node = Arc::new(node);
//!
//!     let routes = http::router(Arc::clone(&node))
//!         .merge(http::documents_router(node))
//!         .layer(axum::Extension(Principal::new("guest", Role::Read)));
//!     let listener = tokio::net::TcpListener::bind("127.0.0.1:4000").await?;
//!     Ok(axum::serve(listener, routes).await?)
//! }
//! ```

#[doc(inline)]
pub use arsenal_core::{
    http::{documents_router, metrics_router, router},
    principal::{Principal, Role},
};
