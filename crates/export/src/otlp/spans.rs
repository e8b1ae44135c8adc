//! Takes the spans of operations from `tracing`, and passes them on with their own ids.

use std::{
    fmt,
    sync::{Arc, OnceLock},
    time::SystemTime,
};

use arsenal_core::telemetry::{SpanId as OwnSpanId, TraceContext};
use opentelemetry::{
    InstrumentationScope, KeyValue,
    trace::{SpanContext, SpanId, SpanKind, Status, TraceFlags, TraceId, TraceState},
};
use opentelemetry_sdk::trace::{
    BatchSpanProcessor, SpanData, SpanEvents, SpanLinks, SpanProcessor as _,
};
use tracing::{
    Subscriber,
    field::{Field, Visit},
    span::{Attributes, Id, Record},
};
use tracing_subscriber::{Layer, layer::Context, registry::LookupSpan};

use super::sampling::Sampling;
use arsenal_service::clock::now;

/// The target of the spans.
const TARGET: &str = "arsenal::operation";

/// The layer that takes the spans.
#[derive(Debug)]
pub struct Spans {
    /// Set when the node has started.
    processor: Arc<OnceLock<BatchSpanProcessor>>,
    sampling: Sampling,
}

/// A span that has not ended.
struct Open {
    started_at: SystemTime,
    fields: Fields,
}

/// The fields that were recorded so far.
#[derive(Default)]
struct Fields {
    name: String,
    trace: Option<TraceContext>,
    parent: Option<SpanId>,
    kind: Option<SpanKind>,
    is_error: bool,
    further: Vec<KeyValue>,
}

impl Spans {
    pub(super) fn new(processor: Arc<OnceLock<BatchSpanProcessor>>) -> Self {
        Self { processor, sampling: Sampling::start() }
    }
}

impl<S: Subscriber + for<'a> LookupSpan<'a>> Layer<S> for Spans {
    fn on_new_span(&self, attributes: &Attributes<'_>, id: &Id, context: Context<'_, S>) {
        if attributes.metadata().target() != TARGET {
            return;
        }
        let mut fields = Fields::default();
        attributes.record(&mut fields);
        if let Some(span) = context.span(id) {
            span.extensions_mut().insert(Open { started_at: now(), fields });
        }
    }

    fn on_record(&self, id: &Id, values: &Record<'_>, context: Context<'_, S>) {
        if let Some(span) = context.span(id)
            && let Some(open) = span.extensions_mut().get_mut::<Open>()
        {
            values.record(&mut open.fields);
        }
    }

    fn on_close(&self, id: Id, context: Context<'_, S>) {
        let open = context.span(&id).and_then(|span| span.extensions_mut().remove::<Open>());
        if let Some(processor) = self.processor.get()
            && let Some(data) = open.and_then(|open| open.end(&self.sampling))
        {
            processor.on_end(data);
        }
    }
}

impl Open {
    /// Returns the span if it is to be sent.
    fn end(self, sampling: &Sampling) -> Option<SpanData> {
        let Fields { name, trace, parent, kind, is_error, further } = self.fields;
        let trace = trace?;
        let trace_id = TraceId::from_hex(&trace.trace_id().to_string()).ok()?;
        let context = |span, is_sampled| {
            let flags = TraceFlags::default().with_sampled(is_sampled);
            SpanContext::new(trace_id, span, flags, false, TraceState::default())
        };
        if !sampling.takes(trace_id, parent.map(|parent| context(parent, trace.is_sampled()))) {
            return None;
        }
        Some(SpanData {
            span_context: context(span_id(trace.span_id()?)?, true),
            parent_span_id: parent.unwrap_or(SpanId::INVALID),
            parent_span_is_remote: false,
            span_kind: kind.unwrap_or(SpanKind::Internal),
            name: name.into(),
            start_time: self.started_at,
            end_time: now(),
            attributes: further,
            dropped_attributes_count: 0,
            events: SpanEvents::default(),
            links: SpanLinks::default(),
            status: if is_error { Status::error("") } else { Status::Unset },
            instrumentation_scope: InstrumentationScope::builder("arsenal").build(),
        })
    }
}

fn span_id(own: OwnSpanId) -> Option<SpanId> {
    SpanId::from_hex(&own.to_string()).ok()
}

impl Fields {
    fn set(&mut self, field: &Field, text: String) {
        match field.name() {
            "otel.name" => self.name = text,
            "traceparent" => self.trace = TraceContext::parse(text.as_bytes()),
            "parent_span_id" => self.parent = SpanId::from_hex(&text).ok(),
            "otel.status_code" => self.is_error = text == "ERROR",
            "otel.kind" => {
                self.kind = match text.as_str() {
                    "server" => Some(SpanKind::Server),
                    "client" => Some(SpanKind::Client),
                    _ => None,
                }
            }
            name => self.further.push(KeyValue::new(name, text)),
        }
    }
}

impl Visit for Fields {
    fn record_str(&mut self, field: &Field, value: &str) {
        self.set(field, value.to_owned());
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        self.set(field, format!("{value:?}"));
    }
}
