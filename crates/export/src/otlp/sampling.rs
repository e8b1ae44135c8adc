//! Selects the spans to export, by the sampler that `OTEL_TRACES_SAMPLER` names. The default
//! sampler follows the decision of the caller, and samples all traces that begin here.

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
    /// Reads the sampler from the environment, and applies it to new traces. All spans of a trace
    /// follow the decision for its first span, on all nodes.
    pub(super) fn start() -> Self {
        let sampling = Self(Config::default().sampler);
        let of_roots = sampling.clone();
        sample_new_traces(move |trace| of_roots.takes(trace.into(), None));
        sampling
    }

    /// Returns true if a span of this trace with this parent is exported. The samplers that the
    /// environment can name look at nothing else, so the other arguments are left empty.
    pub(super) fn takes(&self, trace: TraceId, parent: Option<SpanContext>) -> bool {
        let parent = parent.map(|parent| Context::new().with_remote_span_context(parent));
        let result =
            self.0.should_sample(parent.as_ref(), trace, "", &SpanKind::Internal, &[], &[]);
        result.decision == SamplingDecision::RecordAndSample
    }
}
