//! Sends spans of operations, and the measurements of the node, to a collector of OpenTelemetry (OTLP over HTTP).
//!
//! The spans keep the ids that requests between nodes carry, so the spans of all nodes form one trace. The bridge
//! `tracing-opentelemetry` would give them others.

mod client;
mod measurements;
mod sampling;
mod spans;

use std::{
    env,
    sync::{Arc, Mutex, OnceLock},
    time::Duration,
};

use anyhow::Context as _;
use arsenal_core::locks::IgnorePoison as _;
use arsenal_node::health::Monitor;
use opentelemetry::KeyValue;
use opentelemetry_otlp::{
    MetricExporter, SpanExporter, WithExportConfig as _, WithHttpConfig as _,
};
use opentelemetry_sdk::{
    Resource,
    metrics::{PeriodicReader, SdkMeterProvider},
    resource::{EnvResourceDetector, TelemetryResourceDetector},
    trace::{BatchSpanProcessor, SpanProcessor as _},
};

use self::client::Client;
pub use self::spans::Spans;
use crate::{Collector, outgoing::below};

/// The interval at which measurements are sent.
const MEASURED_EVERY: Duration = Duration::from_secs(10);

/// The longest time to wait for the collector when the process ends.
const FINISH_MAX: Duration = Duration::from_secs(2);

/// The paths of the collector.
const TRACES: &str = "/v1/traces";
const METRICS: &str = "/v1/metrics";

/// The connection to a collector. Dropping it sends what waits.
#[derive(Debug)]
pub struct Otlp {
    service: String,
    instance: String,
    /// The exporters until the node has started: only then is the name of its cluster known.
    waiting: Mutex<Option<(SpanExporter, MetricExporter)>>,
    spans: Arc<OnceLock<BatchSpanProcessor>>,
    meters: OnceLock<SdkMeterProvider>,
}

impl Otlp {
    /// Prepares the connection to a collector, for one instance of a service.
    pub fn start(collector: &Collector, service: &str, instance: &str) -> anyhow::Result<Self> {
        let at = |path| below(&collector.url, &[TRACES, METRICS], path);
        let client =
            Arc::new(Client::new(&collector.url.to_string()).context(collector.spelled.clone())?);
        let spans = SpanExporter::builder()
            .with_http()
            .with_shared_http_client(Arc::clone(&client) as _)
            .with_endpoint(at(TRACES))
            .build()?;
        let metrics = MetricExporter::builder()
            .with_http()
            .with_shared_http_client(client)
            .with_endpoint(at(METRICS))
            .build()?;
        let waiting = Mutex::new(Some((spans, metrics)));
        Ok(Self {
            service: service.to_owned(),
            instance: instance.to_owned(),
            waiting,
            spans: Arc::default(),
            meters: OnceLock::new(),
        })
    }

    /// Returns the part that takes the spans from the log.
    pub fn spans(&self) -> Spans {
        Spans::new(Arc::clone(&self.spans))
    }

    /// Sends the spans and the measurements of a node from now on.
    pub fn measure(&self, monitor: &Arc<Monitor>, cluster: Option<&str>) {
        let Some((spans, metrics)) = self.waiting.lock().ignore_poison().take() else { return };
        let resource = resource(&self.service, &self.instance, cluster);
        let mut processor = BatchSpanProcessor::builder(spans).build();
        processor.set_resource(&resource);
        self.spans.get_or_init(|| processor);
        let reader = PeriodicReader::builder(metrics).with_interval(MEASURED_EVERY).build();
        let meters =
            SdkMeterProvider::builder().with_resource(resource).with_reader(reader).build();
        measurements::send(self.meters.get_or_init(|| meters), &Arc::downgrade(monitor));
    }
}

/// Returns the attributes of this node. Attributes from the environment take precedence, as in
/// every SDK.
fn resource(service: &str, instance: &str, cluster: Option<&str>) -> Resource {
    // Node names repeat between clusters, and an instance is unique only within its namespace.
    let named = cluster.into_iter().flat_map(|name| {
        ["service.namespace", "arsenal.cluster.name"].map(|key| KeyValue::new(key, name.to_owned()))
    });
    let resource = Resource::builder_empty()
        .with_service_name(service.to_owned())
        .with_attribute(KeyValue::new("service.instance.id", instance.to_owned()))
        .with_attributes(named)
        .with_detector(Box::new(TelemetryResourceDetector))
        .with_detector(Box::new(EnvResourceDetector::new()));
    // The SDK's detector for this variable would fall back to `unknown_service`.
    let service = env::var("OTEL_SERVICE_NAME").ok().filter(|name| !name.is_empty());
    resource.with_attributes(service.map(|name| KeyValue::new("service.name", name))).build()
}

impl Drop for Otlp {
    fn drop(&mut self) {
        // The collector may be gone. Nothing else can be done about it here.
        let _sent = self.spans.get().map(|spans| spans.shutdown_with_timeout(FINISH_MAX));
        let _sent = self.meters.get().map(|meters| meters.shutdown_with_timeout(FINISH_MAX));
    }
}
