//! The layers that a careful author adds to hand-written axum handlers: an id and a span per
//! request, and per route the same counters that Arsenal has per operation.

#[cfg(feature = "axum")]
mod traced;

use std::{
    pin::Pin,
    sync::{
        Arc,
        atomic::{AtomicI64, AtomicU64, Ordering::Relaxed},
    },
    task::{Context, Poll, ready},
    time::{Duration, Instant},
};

use contract::Duties;
use http::{Method, Request, Response, StatusCode, Uri};
use pin_project_lite::pin_project;
use tower_layer::Layer;
use tower_service::Service;
use tracing::Instrument as _;

#[cfg(feature = "axum")]
pub use self::traced::traced;

/// Upper limits of the duration buckets, in microseconds. One more bucket has no limit.
const BUCKETS: [u64; 11] =
    [100, 250, 500, 1_000, 2_500, 5_000, 10_000, 50_000, 100_000, 1_000_000, 5_000_000];

/// The counters of one route.
#[derive(Debug, Default)]
struct Counts {
    in_flight: AtomicI64,
    ok: AtomicU64,
    refused: AtomicU64,
    failed: AtomicU64,
    microseconds: AtomicU64,
    buckets: [AtomicU64; BUCKETS.len() + 1],
}

impl Counts {
    fn ended(&self, status: u16, took: Duration) {
        let outcome = match status {
            ..400 => &self.ok,
            400..500 => &self.refused,
            500.. => &self.failed,
        };
        outcome.fetch_add(1, Relaxed);
        let micros = took.as_micros() as u64;
        self.microseconds.fetch_add(micros, Relaxed);
        let bucket = BUCKETS.partition_point(|end| *end < micros);
        self.buckets[bucket].fetch_add(1, Relaxed);
    }
}

/// Counts the requests of one route, if requests are observed or counters are a duty.
#[derive(Clone, Debug)]
pub struct Counted(Option<Arc<Counts>>);

impl Default for Counted {
    fn default() -> Self {
        let is_counted = contract::is_observed() || Duties::of_program().include(Duties::Counters);
        Self(is_counted.then(Arc::default))
    }
}

impl Counted {
    /// Begins to count a request, if the route has counters.
    pub fn begin(&self) -> Option<Running> {
        self.0.as_ref().map(Running::begin)
    }

    /// Runs the handler of a framework that takes no layers, with a span, an id and counters.
    pub async fn watch<T, E>(
        &self,
        method: &Method,
        uri: &Uri,
        handler: impl Future<Output = Result<T, E>>,
    ) -> Result<T, E> {
        let Some(counts) = &self.0 else { return handler.await };
        let id = uuid::Uuid::new_v4();
        let span = tracing::info_span!("request", %method, %uri, %id);
        let running = Running::begin(counts);
        let answer = handler.instrument(span).await;
        let status = if answer.is_ok() { StatusCode::OK } else { StatusCode::BAD_REQUEST };
        running.end(status.as_u16());
        answer
    }
}

impl<S> Layer<S> for Counted {
    type Service = CountedService<S>;

    fn layer(&self, inner: S) -> CountedService<S> {
        CountedService { inner, counts: self.0.clone() }
    }
}

/// A route with counters.
#[derive(Clone, Debug)]
pub struct CountedService<S> {
    inner: S,
    counts: Option<Arc<Counts>>,
}

impl<S, B, R> Service<Request<B>> for CountedService<S>
where
    S: Service<Request<B>, Response = Response<R>>,
{
    type Response = Response<R>;
    type Error = S::Error;
    type Future = CountedFuture<S::Future>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, request: Request<B>) -> Self::Future {
        let running = self.counts.as_ref().map(Running::begin);
        CountedFuture { inner: self.inner.call(request), running }
    }
}

/// A request in flight. Dropping the value ends the request.
#[derive(Debug)]
pub struct Running {
    counts: Arc<Counts>,
    start: Instant,
}

impl Running {
    fn begin(counts: &Arc<Counts>) -> Self {
        counts.in_flight.fetch_add(1, Relaxed);
        Self { counts: Arc::clone(counts), start: Instant::now() }
    }

    /// Counts the status and the duration of the request.
    pub fn end(&self, status: u16) {
        self.counts.ended(status, self.start.elapsed());
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        self.counts.in_flight.fetch_sub(1, Relaxed);
    }
}

pin_project! {
    /// The future of a counted request.
    pub struct CountedFuture<F> {
        #[pin]
        inner: F,
        running: Option<Running>,
    }
}

impl<F, R, E> Future for CountedFuture<F>
where
    F: Future<Output = Result<Response<R>, E>>,
{
    type Output = F::Output;

    fn poll(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<F::Output> {
        let this = self.project();
        let answer = ready!(this.inner.poll(context));
        if let (Ok(response), Some(running)) = (&answer, this.running) {
            running.end(response.status().as_u16());
        }
        Poll::Ready(answer)
    }
}
