//! Components: the parts of a node that have a life of their own.
//!
//! A [`Component`] is started with the node, does its background work, and is restarted when that work fails. The API
//! calls them tools: `GET /api/v1/tools`.

mod access;
mod order;
mod register_error;
mod status;
mod supervision;
mod table;

use std::{any::Any, error::Error, future::pending, sync::Arc};

pub use access::ComponentRef;
pub use arsenal_core::restarts::Restarts;
use arsenal_core::{context::NodeParts, health::Health};
use async_trait::async_trait;
pub use order::NeedError;
pub use register_error::RegisterError;
pub use status::{ComponentState, ComponentStatus};
pub use table::Components;

/// The error of a component that cannot start. `?` converts any other error to it.
pub type ComponentError = Box<dyn Error + Send + Sync>;

/// A part of a node that is started, supervised and stopped with the node.
///
/// Programs implement `arsenal_cluster::component::Component`, whose documentation describes each
/// method in full.
#[async_trait]
pub trait Component: Any + Send + Sync {
    /// Returns the name of the component, which is unique on its node.
    fn name(&self) -> &'static str;

    /// Returns the names of the components that must run before this component starts.
    fn needs(&self) -> &'static [&'static str] {
        &[]
    }

    /// Prepares the component, before its first run and before each restart.
    async fn start(&self, _parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        Ok(())
    }

    /// Does the background work. By default a component has no such work, and this never returns.
    async fn run(self: Arc<Self>, _parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        pending().await
    }

    /// Releases the resources that [`Self::start`] acquired.
    async fn stop(&self) {}

    /// Returns the health of the running component.
    fn health(&self) -> Health {
        Health::ok()
    }

    /// Returns the restart policy: the delays between restarts, and their maximum number. The
    /// maximum does not apply to the node's own components, which are never given up.
    fn restarts(&self) -> Restarts {
        Restarts::default()
    }

    /// Returns true if the background work must not be delayed by the load of requests.
    fn is_urgent(&self) -> bool {
        false
    }

    /// Returns the value that operations look up by type, if the component is only an adapter
    /// around that value.
    fn wrapped(&self) -> Option<Arc<dyn Any + Send + Sync>> {
        None
    }
}
