//! Spans and measurements in a collector of OpenTelemetry.

use std::collections::BTreeSet;

use opentelemetry_proto::tonic::{
    collector::{metrics::v1::ExportMetricsServiceRequest, trace::v1::ExportTraceServiceRequest},
    trace::v1::Span,
};
use prost::Message;
use serde_json::json;

use crate::harness::{Cluster, Process, Receiver, until};

const TRACE: &str = "4bf92f3577b34da6a3ce929d0e0e4736";
const PARENT: &str = "00f067aa0ba902b7";

fn hex(bytes: &[u8]) -> String {
    bytes.iter().fold(String::new(), |text, byte| text + &format!("{byte:02x}"))
}

/// Returns the decoded bodies of the requests to a path.
fn sent<T: Message + Default>(collector: &Receiver, path: &str) -> Vec<T> {
    let all = collector.taken().into_iter().filter(|one| one.head.starts_with(path));
    all.map(|one| T::decode(&*one.body).unwrap()).collect()
}

fn all_spans(collector: &Receiver) -> Vec<Span> {
    let sent = sent::<ExportTraceServiceRequest>(collector, "post /v1/traces ");
    let scopes =
        sent.into_iter().flat_map(|one| one.resource_spans).flat_map(|one| one.scope_spans);
    scopes.flat_map(|scope| scope.spans).collect()
}

fn spans(collector: &Receiver) -> Vec<Span> {
    all_spans(collector).into_iter().filter(|span| hex(&span.trace_id) == TRACE).collect()
}

#[test]
fn a_collector_gets_one_trace_of_all_nodes_and_their_measurements() {
    let collector = Receiver::start(0);
    let mut cluster = Cluster::planned(2);
    let address = format!("http://{}/", collector.address);
    for node in ["a", "b"] {
        cluster.start_node_with(node, &["--otlp", &address]);
    }
    cluster.until_whole();
    let request = cluster.node("b").request("POST", "/api/v1/test/note").with_token();
    let request = request.header("traceparent", &format!("00-{TRACE}-{PARENT}-01"));
    request.json(&json!({ "text": "hello" })).send().ok(200);

    let spans = until("the spans of both nodes arrive", || {
        let spans = spans(&collector);
        let root = spans.iter().find(|span| hex(&span.parent_span_id) == PARENT);
        let is_whole = root.is_some() && spans.len() >= 3;
        if is_whole { Ok(spans) } else { Err(format!("{spans:?}")) }
    });
    let ids: BTreeSet<_> = spans.iter().map(|span| hex(&span.span_id)).collect();
    assert_eq!(ids.len(), spans.len(), "each span has its own id: {spans:?}");
    for span in &spans {
        let parent = hex(&span.parent_span_id);
        assert!(parent == PARENT || ids.contains(&parent), "{span:?}");
        assert!(span.end_time_unix_nano >= span.start_time_unix_nano, "{span:?}");
        assert_eq!(span.name, "note.note", "{span:?}");
    }

    until("the measurements of both nodes arrive", || {
        let sent = sent::<ExportMetricsServiceRequest>(&collector, "post /v1/metrics ");
        let measured = sent.iter().flat_map(|one| &one.resource_metrics).filter(|one| {
            let mut metrics = one.scope_metrics.iter().flat_map(|scope| &scope.metrics);
            metrics.any(|metric| metric.name == "arsenal.memory_bytes")
        });
        let resources = measured.filter_map(|one| one.resource.as_ref());
        let nodes: BTreeSet<_> = resources.map(|resource| format!("{resource:?}")).collect();
        if nodes.len() == 2 { Ok(()) } else { Err(format!("{nodes:?}")) }
    });
}

#[test]
fn the_caller_and_the_environment_decide_what_is_sent_and_under_which_name() {
    let collector = Receiver::start(0);
    let cluster = Cluster::planned(2);
    let start = |node| {
        let line = format!(
            "OTEL_SERVICE_NAME=shop OTEL_TRACES_SAMPLER=parentbased_always_off exec {} \
             --cluster-name prod --otlp http://{}/v1/traces",
            cluster.command_line(node),
            collector.address
        );
        Process::start_line(&line, cluster.folder(), node)
    };
    let mut nodes = ["a", "b"].map(start);
    cluster.until_whole();
    let unsampled = format!("00-{}-{PARENT}-00", "1".repeat(32));
    for parent in ["", &unsampled, &format!("00-{TRACE}-{PARENT}-01")] {
        let request = cluster.node("b").request("POST", "/api/v1/test/note").with_token();
        request.header("traceparent", parent).json(&json!({ "text": "hello" })).send().ok(200);
    }
    // A node sends all that waits before it ends.
    for node in &mut nodes {
        node.signal("TERM");
        assert_eq!(node.exit_code(), Some(0));
    }
    until("the sampled trace arrives", || {
        if spans(&collector).len() >= 3 { Ok(()) } else { Err(format!("{:?}", spans(&collector))) }
    });
    assert_eq!(all_spans(&collector), spans(&collector));
    let sent = sent::<ExportTraceServiceRequest>(&collector, "post /v1/traces ");
    let attributes = &sent[0].resource_spans[0].resource.as_ref().unwrap().attributes;
    for (key, value) in
        [("service.name", "shop"), ("service.namespace", "prod"), ("arsenal.cluster.name", "prod")]
    {
        let found = attributes.iter().find(|attribute| attribute.key == key);
        assert!(
            format!("{found:?}").contains(&format!("StringValue({value:?})")),
            "{attributes:?}"
        );
    }
}
