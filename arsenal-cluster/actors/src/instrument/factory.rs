//! Counters of ractor's factories, fed by the stats hook of each factory.

use std::{fmt, sync::Arc, time::Duration};

use ractor::{
    concurrency::Instant,
    factory::{FactoryStatsLayer, JobOptions},
};

use crate::recording::{JobEvent, UNNAMED, count_job};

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

impl CountedFactory {
    /// Counts each job, then calls the program's own stats layer.
    pub fn before(next: Arc<dyn FactoryStatsLayer>) -> Self {
        Self { next: Some(next) }
    }
}

fn count(factory: &str, event: JobEvent) {
    if factory != UNNAMED {
        count_job(factory, event);
    }
}

impl FactoryStatsLayer for CountedFactory {
    fn factory_ping_received(&self, factory: &str, sent: Instant) {
        self.next.factory_ping_received(factory, sent);
    }

    fn worker_ping_received(&self, factory: &str, elapsed: Duration) {
        self.next.worker_ping_received(factory, elapsed);
    }

    fn new_job(&self, factory: &str) {
        count(factory, JobEvent::Received);
        self.next.new_job(factory);
    }

    fn job_completed(&self, factory: &str, options: &JobOptions) {
        count(factory, JobEvent::Completed(options.submit_time()));
        self.next.job_completed(factory, options);
    }

    fn job_discarded(&self, factory: &str) {
        count(factory, JobEvent::Discarded);
        self.next.job_discarded(factory);
    }

    fn job_rate_limited(&self, factory: &str) {
        count(factory, JobEvent::RateLimited);
        self.next.job_rate_limited(factory);
    }

    fn job_ttl_expired(&self, factory: &str, removed: usize) {
        count(factory, JobEvent::Expired(removed));
        self.next.job_ttl_expired(factory, removed);
    }

    fn record_queue_depth(&self, factory: &str, depth: usize) {
        count(factory, JobEvent::Queued(depth));
        self.next.record_queue_depth(factory, depth);
    }

    fn record_processing_messages_count(&self, factory: &str, processing: usize) {
        self.next.record_processing_messages_count(factory, processing);
    }

    fn record_in_flight_messages_count(&self, factory: &str, in_flight: usize) {
        count(factory, JobEvent::InFlight(in_flight));
        self.next.record_in_flight_messages_count(factory, in_flight);
    }

    fn record_worker_count(&self, factory: &str, workers: usize) {
        count(factory, JobEvent::Workers(workers));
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
