//! The stats hook of a factory, for any version of ractor.

use crate::recording::{JobEvent, UNNAMED, count_job, is_disabled};

/// Counts the jobs of a factory. The text is the place of `factory_stats!` in the source, which serves as the
/// name of a factory that has no name.
#[derive(Clone, Copy, Debug)]
pub struct FactoryStats(pub &'static str);

impl FactoryStats {
    /// Records an event that the hook of the factory with this name reports.
    pub fn count(self, factory: &str, event: JobEvent) {
        if is_disabled() {
            return;
        }
        let name = if factory == UNNAMED { self.0 } else { factory };
        count_job(name, event);
    }
}

/// Returns the `stats` of a factory, with which Arsenal counts its jobs and judges its queue.
///
/// ```ignore
/// let arguments = FactoryArguments::builder()
///     .stats(arsenal::factory_stats!())
///     // …
/// ```
///
/// The hook of ractor 0.14 has one function less: write `factory_stats!(0.14)` there. If the crate `ractor` has another
/// name, add `ractor = path`.
#[macro_export]
macro_rules! factory_stats {
    () => { $crate::factory_stats!(ractor = ::ractor) };
    (0.14) => { $crate::factory_stats!(0.14, ractor = ::ractor) };
    (0.14, ractor = $($ractor:tt)+) => { $crate::factory_stats!(@[] $($ractor)+) };
    (ractor = $($ractor:tt)+) => { $crate::factory_stats!(@[job_rate_limited] $($ractor)+) };
    (@[$($rate_limited:ident)?] $($ractor:tt)+) => {{
        use $($ractor)+::{concurrency::{Duration, Instant}, factory::{JobOptions, stats::FactoryStatsLayer}};
        use $crate::__private::observed::{FactoryStats, JobEvent};

        const STATS: FactoryStats = FactoryStats(::std::concat!(::std::file!(), ":", ::std::line!()));

        struct Hook;

        impl FactoryStatsLayer for Hook {
            fn factory_ping_received(&self, _: &str, _: Instant) {}
            fn worker_ping_received(&self, _: &str, _: Duration) {}
            fn record_processing_messages_count(&self, _: &str, _: usize) {}
            fn record_queue_limit(&self, _: &str, _: usize) {}
            fn new_job(&self, factory: &str) {
                STATS.count(factory, JobEvent::Received);
            }
            fn job_completed(&self, factory: &str, options: &JobOptions) {
                STATS.count(factory, JobEvent::Completed(options.submit_time()));
            }
            fn job_discarded(&self, factory: &str) {
                STATS.count(factory, JobEvent::Discarded);
            }
            $(fn $rate_limited(&self, factory: &str) {
                STATS.count(factory, JobEvent::RateLimited);
            })?
            fn job_ttl_expired(&self, factory: &str, jobs: usize) {
                STATS.count(factory, JobEvent::Expired(jobs));
            }
            fn record_queue_depth(&self, factory: &str, jobs: usize) {
                STATS.count(factory, JobEvent::Queued(jobs));
            }
            fn record_in_flight_messages_count(&self, factory: &str, jobs: usize) {
                STATS.count(factory, JobEvent::InFlight(jobs));
            }
            fn record_worker_count(&self, factory: &str, workers: usize) {
                STATS.count(factory, JobEvent::Workers(workers));
            }
        }

        ::std::sync::Arc::new(Hook) as ::std::sync::Arc<dyn FactoryStatsLayer>
    }};
}
