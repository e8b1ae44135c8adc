//! Routes of your own beside the operations, and the operations as plain axum routers.
//!
//! The handlers of [`Program::routes`](crate::Program::routes) and [`Program::public_routes`](crate::Program::public_routes)
//! may take a [`NodeContext`](crate::NodeContext), a [`Caller`] and [`Closing`], and may return an
//! `OperationError`.
//!
//! [`Program::router`](crate::Program::router) returns all routes of a program without a cluster; the functions here
//! return parts of them, for any node. The routers have no tokens: the program says who calls, with a [`Principal`]
//! among the extensions of the request. This one lets everybody read:
//!
//! ```no_run
//! use arsenal::http::{Principal, Role};
//!
//! #[tokio::main(flavor = "current_thread")]
//! async fn main() -> Result<(), Box<dyn std::error::Error>> {
//!     let routes = arsenal::Program::new().router().await?;
//!     let routes = routes.layer(axum::Extension(Principal::new("guest", Role::Read)));
//!     let listener = tokio::net::TcpListener::bind("127.0.0.1:4000").await?;
//!     Ok(axum::serve(listener, routes).await?)
//! }
//! ```

#[doc(inline)]
pub use arsenal_core::{
    http::{Caller, Closing, documents_router, metrics_router, router},
    principal::{Principal, Role},
};
#[doc(inline)]
pub use arsenal_service::HttpLayer;
