//! A program's own metrics, and the spans of requests.

#[cfg(feature = "observer")]
pub use arsenal_actors::trace::{current_trace, in_context};
#[doc(inline)]
pub use arsenal_core::telemetry::{
    Exposition, Family, Kind, Labels, MetricsSource, SpansOnDemand, TraceContext,
};
