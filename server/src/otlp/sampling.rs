//! Selects the spans to send, by the sampler that `OTEL_TRACES_SAMPLER` names. By default, it follows the caller, and
//! samples all traces that begin here.

use arsenal_core::telemetry::sample_new_traces;
use opentelemetry::{
    Context,
    trace::{SpanContext, SpanKind, TraceContextExt as _, TraceId},
};
use opentelemetry_sdk::trace::{Config, SamplingDecision, ShouldSample};

/// The sampler of the environment.
#[derive(Clone, Debug)]
pub(super) struct Sampling(Box<dyn ShouldSample>);

impl Sampling {
    /// Reads the sampler, and applies it to new traces: the spans below the first one follow its decision, on all nodes.
    pub(super) fn start() -> Self {
        let sampling = Self(Config::default().sampler);
        let of_roots = sampling.clone();
        sample_new_traces(move |trace| of_roots.takes(trace.into(), None));
        sampling
    }

    /// Returns true if a span with this parent is sent. The samplers of the environment look at nothing else.
    pub(super) fn takes(&self, trace: TraceId, parent: Option<SpanContext>) -> bool {
        let parent = parent.map(|parent| Context::new().with_remote_span_context(parent));
        let result =
            self.0.should_sample(parent.as_ref(), trace, "", &SpanKind::Internal, &[], &[]);
        result.decision == SamplingDecision::RecordAndSample
    }
}
