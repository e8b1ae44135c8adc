//! A program's own metrics, and the spans of requests.

#[doc(inline)]
pub use arsenal_core::telemetry::{
    Exposition, Family, Kind, Labels, MetricsSource, SpansOnDemand, TraceContext,
};
