//! The components of a program: they know their node as a [`NodeRuntime`](super::NodeRuntime).

mod access;
mod adapter;
mod built_in;
#[cfg(test)]
mod tests;

use std::future::{pending, ready};

use arsenal_node::component::{
    ComponentError, ComponentRef, ComponentStatus, RegisterError, Restarts,
};

pub use self::access::{ComponentExt, ComponentNode, Components};
pub(crate) use self::adapter::Adapter;
use crate::process::Health;

/// A part of a node with a life of its own.
///
/// ```
/// use std::{sync::atomic::{AtomicU64, Ordering}, time::Duration};
///
/// use arsenal_cluster::component::{Component, ComponentError, ComponentNode};
///
/// /// Counts the seconds.
/// #[derive(Default)]
/// struct Ticker(AtomicU64);
///
/// impl Component for Ticker {
///     fn name(&self) -> &'static str {
///         "ticker"
///     }
///
///     async fn run(&self, _node: &ComponentNode) -> Result<(), ComponentError> {
///         loop {
///             tokio::time::sleep(Duration::from_secs(1)).await;
///             self.0.fetch_add(1, Ordering::Relaxed);
///         }
///     }
/// }
/// ```
pub trait Component: Send + Sync + 'static {
    /// The name of the component, unique on its node: 1 to 63 lower-case letters, digits and `-`.
    fn name(&self) -> &'static str;

    /// The names of the components that must be running before this one starts.
    fn needs(&self) -> &'static [&'static str] {
        &[]
    }

    /// Prepares the component. Called before the node accepts its first request, and again before each
    /// restart. Other nodes wait meanwhile, so slow work and calls to other nodes belong in
    /// [`run`](Self::run).
    fn start(
        &self,
        _node: &ComponentNode,
    ) -> impl Future<Output = Result<(), ComponentError>> + Send {
        ready(Ok(()))
    }

    /// The background work. If it panics or returns an error, the component is restarted. If it returns
    /// `Ok`, the component continues without background work. The future is dropped when the component
    /// stops.
    fn run(
        &self,
        _node: &ComponentNode,
    ) -> impl Future<Output = Result<(), ComponentError>> + Send {
        pending()
    }

    /// Releases what [`start`](Self::start) acquired. Called when the node leaves its cluster, when the
    /// component is unregistered, and before a requested restart. It is not called before the automatic
    /// restart after a failure.
    fn stop(&self) -> impl Future<Output = ()> + Send {
        ready(())
    }

    /// The health of the component while it runs.
    fn health(&self) -> Health {
        Health::ok()
    }

    /// The delays between restarts, and their maximum number.
    fn restarts(&self) -> Restarts {
        Restarts::default()
    }

    /// True if the component must keep up whatever requests do: its work then runs on the runtime given
    /// to [`NodeBuilder::cluster_runtime`](crate::node::NodeBuilder::cluster_runtime).
    fn is_urgent(&self) -> bool {
        false
    }
}
