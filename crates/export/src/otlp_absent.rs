//! Stands in for the exporter in a program without the feature `otel`.

use std::sync::Arc;

use arsenal_node::health::Monitor;

use crate::Collector;

/// Takes no spans.
pub type Spans = tracing_subscriber::layer::Identity;

/// There is never a value of this type.
#[derive(Debug)]
#[non_exhaustive]
pub enum Otlp {}

impl Otlp {
    /// Refuses the setting.
    pub fn start(collector: &Collector, _service: &str, _instance: &str) -> anyhow::Result<Self> {
        anyhow::bail!(
            "{}: this program was built without the feature `otel` of Arsenal; build it with \
             `--features otel`, or remove the setting",
            collector.spelled
        )
    }

    /// Cannot be called.
    pub fn spans(&self) -> Spans {
        match *self {}
    }

    /// Cannot be called.
    pub fn measure(&self, _: &Arc<Monitor>, _cluster: Option<&str>) {
        match *self {}
    }
}
