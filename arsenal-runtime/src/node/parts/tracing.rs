//! Tracing as a component.

use std::{any::Any, sync::Arc};

use arsenal_actors::trace::Sessions;
use arsenal_core::context::NodeParts;
use arsenal_node::component::{Component, ComponentError};
use async_trait::async_trait;

pub(crate) struct TracingPart(pub(crate) Arc<Sessions>);

#[async_trait]
impl Component for TracingPart {
    fn name(&self) -> &'static str {
        "tracing"
    }

    async fn run(self: Arc<Self>, _parts: &Arc<NodeParts>) -> Result<(), ComponentError> {
        self.0.keep().await;
        Ok(())
    }

    fn wrapped(&self) -> Option<Arc<dyn Any + Send + Sync>> {
        Some(Arc::clone(&self.0) as _)
    }
}
