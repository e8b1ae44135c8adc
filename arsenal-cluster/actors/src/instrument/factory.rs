//! Counters of ractor's factories, fed by the stats hook of each factory.

use std::{
    collections::BTreeMap,
    fmt,
    sync::{
        Arc, Mutex, MutexGuard,
        atomic::{AtomicU64, Ordering::Relaxed},
    },
    time::Duration,
};

use arsenal_core::locks::IgnorePoison as _;
use ractor::{
    concurrency::Instant,
    factory::{FactoryStatsLayer, JobOptions},
    registry,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::recording::NodeScope;

/// Maximum number of counted factories. Ended factories are forgotten only when this limit is
/// reached. If it is still exceeded, further factories are not counted.
const FACTORIES_MAX: usize = 1000;

/// The name that ractor passes for all factories without a name.
const UNNAMED: &str = "all";

static FACTORIES: Mutex<BTreeMap<(NodeScope, String), Arc<Jobs>>> = Mutex::new(BTreeMap::new());

/// Counts the jobs of factories. Pass it to each factory as `stats`. The counters appear at the
/// process of the factory. The factory must have a name in ractor, because the hook reports nothing
/// else about it.
///
/// If also passed as `lifecycle_hooks`, it lets operators drain the factory: the factory then ends
/// after the jobs in its queue, which ractor discards otherwise.
///
/// Workers are instrumented like any other actor, by [`Instrumented`](super::Instrumented) in the
/// worker builder.
#[derive(Clone, Default)]
pub struct CountedFactory {
    /// The program's own stats layer.
    next: Option<Arc<dyn FactoryStatsLayer>>,
}

/// The job counters of one factory, as reported to its hook.
#[derive(Debug, Default)]
struct Jobs {
    received: AtomicU64,
    completed: AtomicU64,
    discarded: AtomicU64,
    rate_limited: AtomicU64,
    expired: AtomicU64,
    queued: AtomicU64,
    in_flight: AtomicU64,
    workers: AtomicU64,
    /// Total time of all completed jobs since their submission.
    total_micros: AtomicU64,
}

/// Counters of a factory.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct FactoryCounters {
    /// Jobs that the factory received.
    pub received: u64,
    /// Jobs that the workers have completed.
    pub completed: u64,
    /// Jobs that were discarded because the factory was full or is ending.
    pub discarded: u64,
    /// Jobs that exceeded the rate limit.
    pub rate_limited: u64,
    /// Jobs that expired while they waited.
    pub expired: u64,
    /// Jobs in the queue. The value is at most 0.1 s old.
    pub queued: u64,
    /// Jobs in the queue or with a worker. The value is at most 0.1 s old.
    pub in_flight: u64,
    /// Number of workers. The value is at most 0.1 s old.
    pub workers: u64,
    /// Mean time from the submission of a job to its completion, in ms; absent before the first
    /// completed job.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mean_ms: Option<f64>,
}

impl CountedFactory {
    /// Counts each job, then calls the program's own stats layer.
    pub fn before(next: Arc<dyn FactoryStatsLayer>) -> Self {
        Self { next: Some(next) }
    }
}

/// Returns the counters of the factory with this name.
#[doc(hidden)]
pub fn factory_counters(home: NodeScope, name: &str) -> Option<FactoryCounters> {
    let jobs = factories().get(&(home, name.to_owned())).cloned()?;
    let completed = jobs.completed.load(Relaxed);
    let total = Duration::from_micros(jobs.total_micros.load(Relaxed));
    #[expect(clippy::cast_precision_loss, reason = "counters are far below 2^52")]
    let mean_ms = (completed > 0).then(|| total.as_secs_f64() * 1e3 / completed as f64);
    Some(FactoryCounters {
        received: jobs.received.load(Relaxed),
        completed,
        discarded: jobs.discarded.load(Relaxed),
        rate_limited: jobs.rate_limited.load(Relaxed),
        expired: jobs.expired.load(Relaxed),
        queued: jobs.queued.load(Relaxed),
        in_flight: jobs.in_flight.load(Relaxed),
        workers: jobs.workers.load(Relaxed),
        mean_ms,
    })
}

/// Removes the counters of a node that has ended.
pub(super) fn forget(home: NodeScope) {
    factories().retain(|(of, _), _| *of != home);
}

fn count(factory: &str, count: impl FnOnce(&Jobs)) {
    if factory == UNNAMED {
        return;
    }
    let mut factories = factories();
    let key = (NodeScope::current(), factory.to_owned());
    if factories.len() >= FACTORIES_MAX && !factories.contains_key(&key) {
        factories.retain(|(_, name), _| registry::where_is(name).is_some());
        if factories.len() >= FACTORIES_MAX {
            return;
        }
    }
    count(factories.entry(key).or_default());
}

fn factories() -> MutexGuard<'static, BTreeMap<(NodeScope, String), Arc<Jobs>>> {
    FACTORIES.lock().ignore_poison()
}

fn number(count: usize) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}

impl FactoryStatsLayer for CountedFactory {
    fn factory_ping_received(&self, factory: &str, sent: Instant) {
        self.next.factory_ping_received(factory, sent);
    }

    fn worker_ping_received(&self, factory: &str, elapsed: Duration) {
        self.next.worker_ping_received(factory, elapsed);
    }

    fn new_job(&self, factory: &str) {
        count(factory, |jobs| {
            jobs.received.fetch_add(1, Relaxed);
        });
        self.next.new_job(factory);
    }

    fn job_completed(&self, factory: &str, options: &JobOptions) {
        let took = options.submit_time().elapsed().unwrap_or_default();
        count(factory, |jobs| {
            jobs.completed.fetch_add(1, Relaxed);
            jobs.total_micros.fetch_add(u64::try_from(took.as_micros()).unwrap_or(0), Relaxed);
        });
        self.next.job_completed(factory, options);
    }

    fn job_discarded(&self, factory: &str) {
        count(factory, |jobs| {
            jobs.discarded.fetch_add(1, Relaxed);
        });
        self.next.job_discarded(factory);
    }

    fn job_rate_limited(&self, factory: &str) {
        count(factory, |jobs| {
            jobs.rate_limited.fetch_add(1, Relaxed);
        });
        self.next.job_rate_limited(factory);
    }

    fn job_ttl_expired(&self, factory: &str, removed: usize) {
        count(factory, |jobs| {
            jobs.expired.fetch_add(number(removed), Relaxed);
        });
        self.next.job_ttl_expired(factory, removed);
    }

    fn record_queue_depth(&self, factory: &str, depth: usize) {
        count(factory, |jobs| jobs.queued.store(number(depth), Relaxed));
        self.next.record_queue_depth(factory, depth);
    }

    fn record_processing_messages_count(&self, factory: &str, processing: usize) {
        self.next.record_processing_messages_count(factory, processing);
    }

    fn record_in_flight_messages_count(&self, factory: &str, in_flight: usize) {
        count(factory, |jobs| jobs.in_flight.store(number(in_flight), Relaxed));
        self.next.record_in_flight_messages_count(factory, in_flight);
    }

    fn record_worker_count(&self, factory: &str, workers: usize) {
        count(factory, |jobs| jobs.workers.store(number(workers), Relaxed));
        self.next.record_worker_count(factory, workers);
    }

    fn record_queue_limit(&self, factory: &str, limit: usize) {
        self.next.record_queue_limit(factory, limit);
    }
}

impl fmt::Debug for CountedFactory {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("CountedFactory").finish_non_exhaustive()
    }
}
