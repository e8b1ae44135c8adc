//! Limits on the number of actors, checked before each actor starts.
//!
//! An instrumented actor counts in the first of these quotas that exists: the quota that is given to its spawn,
//! the quota of its supervisor, and the quota of the actor that spawns it. An actor without a quota is never
//! refused.

use std::{
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering::Relaxed},
    },
    time::Duration,
};

use tokio::{sync::watch, time::sleep};

use super::{records, tasks::current_actor};

/// The interval at which a spawn tries again while its quota is full.
const RETRY_INTERVAL: Duration = Duration::from_millis(10);

/// The number of further attempts. An actor still counts for a moment after its supervisor has learnt of its end,
/// and its replacement must not be refused because of that.
const RETRIES_MAX: u32 = 25;

tokio::task_local! {
    /// The quota of an actor that is about to start: ractor runs its `pre_start` in the task that spawns it.
    static SPAWNING: Arc<ActorQuota>;
}

/// A maximum number of actors, for a node or for a part of a node, such as a sandbox.
#[derive(Debug)]
#[doc(hidden)]
pub struct ActorQuota {
    actors_max: usize,
    /// The number of actors that are admitted and have not ended.
    count: AtomicUsize,
    /// The reason that a refused spawn reports.
    exceeded: String,
    /// The larger quota in which the actors of this quota count, too.
    parent: Option<Arc<Self>>,
    /// The reason of the first refusal, if this quota has a parent. The quota then refuses all actors until it is
    /// reopened.
    closed: watch::Sender<Option<String>>,
}

impl ActorQuota {
    /// Creates a quota. `exceeded` is the error of a spawn beyond the quota.
    pub fn new(actors_max: usize, exceeded: String) -> Self {
        Self {
            actors_max,
            count: AtomicUsize::new(0),
            exceeded,
            parent: None,
            closed: watch::Sender::new(None),
        }
    }

    /// Makes this quota a part of a larger quota: its actors count in both.
    #[must_use]
    pub fn within(self, parent: Arc<Self>) -> Self {
        Self { parent: Some(parent), ..self }
    }

    /// Returns the maximum number of actors.
    pub const fn actors_max(&self) -> usize {
        self.actors_max
    }

    /// Runs a spawn so that the new actor counts in this quota, and so do all actors that the new actor starts.
    pub fn spawning<F: Future>(self: Arc<Self>, spawn: F) -> impl Future<Output = F::Output> {
        SPAWNING.scope(self, spawn)
    }

    /// Returns the reason why this quota refuses all actors; `None` while the quota is open.
    pub fn refusal(&self) -> Option<String> {
        self.closed.borrow().clone()
    }

    /// Waits until this quota is closed by a refusal, and returns the reason.
    pub async fn refused(&self) -> String {
        let mut closed = self.closed.subscribe();
        let reason = closed.wait_for(Option::is_some).await.expect("`self` has the sender");
        reason.clone().unwrap_or_default()
    }

    /// Admits actors again after a refusal.
    pub fn reopen(&self) {
        self.closed.send_replace(None);
    }

    /// Returns the quota of an actor that the running code spawns.
    pub(crate) fn of_spawn(supervisor: Option<u64>) -> Option<Arc<Self>> {
        let quota_of = |local: u64| records::get(local)?.quota.get().cloned();
        let spawning = SPAWNING.try_with(Arc::clone).ok();
        spawning.or_else(|| quota_of(supervisor?)).or_else(|| quota_of(current_actor()?))
    }

    /// Counts a new actor if there is room at once, and returns true if so.
    pub(crate) fn try_admit(&self) -> bool {
        self.closed.borrow().is_none() && self.try_count().is_ok()
    }

    /// Counts a new actor, and waits a short time for room if necessary. The error says which limit was reached.
    pub(crate) async fn admit(&self) -> Result<(), String> {
        let mut attempts = 0;
        loop {
            if let Some(reason) = self.refusal() {
                return Err(reason);
            }
            let Err(reason) = self.try_count() else { return Ok(()) };
            attempts += 1;
            if attempts > RETRIES_MAX {
                if self.parent.is_some() {
                    self.closed.send_replace(Some(reason.to_owned()));
                }
                return Err(reason.to_owned());
            }
            sleep(RETRY_INTERVAL).await;
        }
    }

    /// Stops counting an actor that has ended.
    pub(crate) fn release(&self) {
        self.count.fetch_sub(1, Relaxed);
        if let Some(parent) = &self.parent {
            parent.release();
        }
    }

    /// Counts an actor in this quota and in its parents, or in none of them. The error is the reason of the full
    /// quota.
    fn try_count(&self) -> Result<(), &str> {
        let incremented = |count: usize| (count < self.actors_max).then_some(count + 1);
        self.count
            .try_update(Relaxed, Relaxed, incremented)
            .map_err(|_full| self.exceeded.as_str())?;
        let Some(parent) = &self.parent else { return Ok(()) };
        let counted_in_parent = parent.try_count();
        if counted_in_parent.is_err() {
            self.count.fetch_sub(1, Relaxed);
        }
        counted_in_parent
    }
}
