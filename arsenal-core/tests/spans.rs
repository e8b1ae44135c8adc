//! The log of a process whose spans are created on demand. The subscriber is global, so this is a
//! separate test binary with one test.

#![expect(clippy::tests_outside_test_module, clippy::unwrap_used, reason = "a test binary")]

use std::{
    io::{self, Write},
    sync::{Arc, Mutex, atomic::AtomicBool},
    time::Duration,
};

use arsenal_core::{
    answer::Reply,
    arguments::Arguments,
    context::{NodeParts, Services},
    dispatch::dispatch,
    membership::{Alone, Mode},
    prelude::*,
    registry::Registry,
    telemetry::SpansOnDemand,
};
use futures_util::{Stream, StreamExt as _, stream};
use serde_json::json;
use tracing::Instrument as _;
use tracing_subscriber::{
    Layer, Registry as Spans, filter::LevelFilter, layer::Context, layer::SubscriberExt as _,
    util::SubscriberInitExt as _,
};

/// Counts the spans of operations.
#[derive(Clone, Default)]
struct Counted(Arc<Mutex<u32>>);

impl Layer<Spans> for Counted {
    fn on_new_span(
        &self,
        span: &tracing::span::Attributes<'_>,
        _: &tracing::span::Id,
        _: Context<'_, Spans>,
    ) {
        *self.0.lock().unwrap() += u32::from(span.metadata().name() == "operation");
    }
}

#[derive(Clone, Default)]
struct Output(Arc<Mutex<Vec<u8>>>);

impl Write for Output {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// Logs nothing.
#[operation(get, "/quiet", name = "own.quiet")]
async fn quiet() -> Result<u32, OperationError> {
    tokio::task::yield_now().await;
    Ok(1)
}

/// Logs in all the ways in which a span can be referred to, and invokes an operation that fails.
#[operation(get, "/talk", name = "own.talk")]
async fn talk(context: NodeContext) -> Result<u32, OperationError> {
    tokio::task::yield_now().await;
    let apart = async { tracing::info!("in a task") }.in_current_span();
    let mut tasks = tokio::task::JoinSet::new();
    tasks.spawn(apart);
    tasks.join_next().await;
    tracing::info_span!("inner").in_scope(|| tracing::info!("in a span"));
    tokio::task::yield_now().await;
    tracing::info!("after a while");
    let failed = context.invoke::<u32>("own.fail", &json!({})).await;
    Ok(u32::from(failed.is_err()))
}

/// Logs when it begins, and with its only event.
#[operation(get, "/ticks", name = "own.ticks", stream)]
async fn ticks() -> impl Stream<Item = Result<u32, OperationError>> {
    tracing::info!("the stream begins");
    stream::once(async {
        tracing::info!("the event is made");
        Ok(1)
    })
}

/// Fails.
#[operation(get, "/fail", name = "own.fail")]
async fn fail() -> Result<u32, OperationError> {
    tokio::task::yield_now().await;
    Err(OperationError::internal().because("no reason"))
}

#[tokio::test]
async fn a_span_exists_as_soon_as_something_refers_to_it() {
    let output = Output::default();
    let counted = Counted::default();
    let needs_all = Arc::<AtomicBool>::default();
    let writer = output.clone();
    let lines =
        tracing_subscriber::fmt::layer().with_ansi(false).with_writer(move || writer.clone());
    let subscriber = Spans::default().with(counted.clone()).with(lines).with(LevelFilter::INFO);
    SpansOnDemand::new(subscriber).unless(Arc::clone(&needs_all)).init();
    let name: NodeName = "alone".parse().unwrap();
    let cluster = Arc::new(Alone::new(name.clone()));
    let registry = Arc::new(Registry::from_linked().unwrap());
    let node =
        Arc::new(NodeParts::new(name, cluster, registry, Services::default(), Mode::Cluster));
    let context = node.own_context(Duration::from_secs(9));
    let spans = || std::mem::take(&mut *counted.0.lock().unwrap());

    assert_eq!(context.invoke::<u32>("own.quiet", &json!({})).await.unwrap(), 1);
    assert_eq!(spans(), 0, "nobody refers to the span");

    assert_eq!(context.invoke::<u32>("own.talk", &json!({})).await.unwrap(), 1);
    assert_eq!(spans(), 2, "one for each invocation");
    let log = String::from_utf8(std::mem::take(&mut *output.0.lock().unwrap())).unwrap();
    let request = format!("arsenal.request_id={}", context.request_id());
    for (text, spans) in [
        ("in a task", "operation{otel.name=own.talk "),
        ("in a span", "operation{otel.name=own.talk "),
        ("after a while", "operation{otel.name=own.talk "),
        ("operation failed", "operation{otel.name=own.fail "),
    ] {
        let line = log.lines().find(|line| line.contains(text)).unwrap();
        assert!(line.contains(spans) && line.contains(&request), "{line}");
    }
    let inner = log.lines().find(|line| line.contains("in a span")).unwrap();
    assert!(inner.contains("}:inner: "), "{inner}");
    let after = log.lines().find(|line| line.contains("after a while")).unwrap();
    assert!(!after.contains("inner"), "{after}");

    let spec = context.registry().get("own.ticks").unwrap();
    let reply = dispatch(spec, context.clone(), Arguments::Json(b"{}")).await.unwrap().reply;
    let Reply::Stream(mut events) = reply else { panic!("no stream") };
    assert!(events.next().await.is_some());
    drop(events);
    assert_eq!(spans(), 1, "the stream has the span of its invocation");
    let log = String::from_utf8(std::mem::take(&mut *output.0.lock().unwrap())).unwrap();
    for text in ["the stream begins", "the event is made"] {
        let line = log.lines().find(|line| line.contains(text)).unwrap();
        assert_eq!(line.matches("operation{").count(), 1, "{line}");
    }

    needs_all.store(true, std::sync::atomic::Ordering::Relaxed);
    context.invoke::<u32>("own.quiet", &json!({})).await.unwrap();
    assert_eq!(spans(), 1, "a filter may depend on it");
}
