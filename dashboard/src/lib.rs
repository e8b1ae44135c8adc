//! The web dashboard of Arsenal: its files, and the live data for its pages.
//!
//! The program needs no other files, and its users need neither Node.js nor a build step.

mod files;
mod live;

use std::sync::Arc;

use arsenal_core::context::NodeParts;
use axum::Router;

pub use arsenal_core::http::OwnPage;
pub use files::AddedPage;

arsenal_core::own_crate!(built_ins);

/// Returns the routes of the dashboard: the page at `/-` and at `/`, and its live data. An operation
/// of the program may take `/`. The page gets its data from `operations`, behind the access rules
/// that the program has added.
///
/// ```
/// # use std::sync::Arc;
/// use arsenal_core::{context::NodeParts, http};
/// use axum::Router;
///
/// fn arsenal(node: &Arc<NodeParts>) -> Router {
///     let operations = http::router(Arc::clone(node))
///         .merge(http::documents_router(Arc::clone(node)));
///     arsenal_dashboard::router(Arc::clone(node), operations.clone()).merge(operations)
/// }
/// # use arsenal_core::{context::Services, membership::{Alone, Mode}, registry::Registry};
/// # let name: arsenal_core::name::NodeName = "a".parse().unwrap();
/// # let cluster = Arc::new(Alone::new(name.clone()));
/// # let registry = Arc::new(Registry::default());
/// # let node = Arc::new(NodeParts::new(name, cluster, registry, Services::default(), Mode::Cluster));
/// # drop(Router::<()>::new().nest("/arsenal", arsenal(&node)));
/// ```
///
/// The routes may be nested under any prefix. The program must identify the caller, as for
/// [`arsenal_core::http::router`].
pub fn router(node: Arc<NodeParts>, operations: Router) -> Router {
    files::routes(&node.registry).merge(live::routes(node, operations))
}

#[doc(hidden)]
pub mod private {
    pub use inventory;
}

/// Adds a page to the dashboard of the program that links this crate. The arguments are the name of
/// the page in addresses, its title, and the file of its module, relative to the calling file.
///
/// ```ignore
/// arsenal_dashboard::page!("greetings", "Greetings", "greetings.js");
/// ```
///
/// The module exports a function that returns the content of the page. It may import the same
/// modules as the dashboard's own pages: `../view.js`, `../api.js` and `../parts.js`.
///
/// ```js
/// import { poll } from "../api.js";
/// import { html } from "../view.js";
///
/// export default function greetings() {
///   const greeting = poll(() => "/api/v1/greetings/Ada");
///   return html`<h1>Greetings</h1><p>${() => greeting.data.value?.text}</p>`;
/// }
/// ```
#[macro_export]
macro_rules! page {
    ($name:literal, $title:literal, $module:literal $(,)?) => {
        $crate::private::inventory::submit! {
            $crate::AddedPage::new($name, $title, include_str!($module))
        }
    };
}
