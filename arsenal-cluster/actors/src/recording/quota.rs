//! Limits on the number of actors, checked before each of them starts.
//!
//! An instrumented actor counts in the quota of the code that spawns it, or else in that of its supervisor. If neither
//! has one, the actor is never refused.

use std::{
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering::Relaxed},
    },
    time::Duration,
};

use tokio::{sync::watch, time::sleep};

use super::{records, tasks::current_actor};

/// The interval at which a spawn looks for room, and the number of looks. An actor still counts for a moment after its
/// supervisor has learnt of its end, and its replacement must not be refused because of that.
const LOOK_EVERY: Duration = Duration::from_millis(10);
const LOOKS_MAX: u32 = 25;

tokio::task_local! {
    /// The quota of an actor that is about to start: ractor runs its `pre_start` in the task that spawns it.
    static SPAWNING: Arc<ActorQuota>;
}

/// A maximum number of actors: that of a node, or of a part of one.
#[derive(Debug)]
#[doc(hidden)]
pub struct ActorQuota {
    most: usize,
    count: AtomicUsize,
    /// The reason that a refused spawn reports.
    exceeded: String,
    /// The quota that this one is a part of.
    whole: Option<Arc<Self>>,
    /// Set by the first refusal of a part, which then refuses all actors until it is reopened.
    closed: watch::Sender<Option<String>>,
}

impl ActorQuota {
    /// Creates a quota. `exceeded` is the error of a spawn beyond it.
    pub fn new(most: usize, exceeded: String) -> Self {
        let (count, closed) = (AtomicUsize::new(0), watch::Sender::new(None));
        Self { most, count, exceeded, whole: None, closed }
    }

    /// Makes the quota a part of another one: its actors count in both.
    #[must_use]
    pub fn within(self, whole: Arc<Self>) -> Self {
        Self { whole: Some(whole), ..self }
    }

    /// Spawns an actor that counts in this quota, with all that it starts.
    pub fn spawning<F: Future>(self: Arc<Self>, spawn: F) -> impl Future<Output = F::Output> {
        SPAWNING.scope(self, spawn)
    }

    /// Returns the reason for which this part refuses all actors.
    pub fn refusal(&self) -> Option<String> {
        self.closed.borrow().clone()
    }

    /// Waits until this part has refused an actor, and returns the reason.
    pub async fn refused(&self) -> String {
        let mut closed = self.closed.subscribe();
        let why = closed.wait_for(Option::is_some).await.expect("`self` has the sender");
        why.clone().unwrap_or_default()
    }

    /// Admits actors again after a refusal.
    pub fn reopen(&self) {
        self.closed.send_replace(None);
    }

    /// Returns the quota of an actor that the running code spawns.
    pub(crate) fn of_spawn(supervisor: Option<u64>) -> Option<Arc<Self>> {
        let of = |local: u64| records::get(local)?.quota.get().cloned();
        let spawning = SPAWNING.try_with(Arc::clone).ok();
        spawning.or_else(|| of(supervisor?)).or_else(|| of(current_actor()?))
    }

    /// Counts an actor if there is room at once.
    pub(crate) fn try_admit(&self) -> bool {
        self.closed.borrow().is_none() && self.take().is_ok()
    }

    /// Counts an actor if there is room soon. The error says which limit was reached.
    pub(crate) async fn admit(&self) -> Result<(), String> {
        let mut looks = 0;
        loop {
            if let Some(why) = self.refusal() {
                return Err(why);
            }
            let Err(why) = self.take() else { return Ok(()) };
            looks += 1;
            if looks > LOOKS_MAX {
                if self.whole.is_some() {
                    self.closed.send_replace(Some(why.to_owned()));
                }
                return Err(why.to_owned());
            }
            sleep(LOOK_EVERY).await;
        }
    }

    /// Stops counting an actor that has ended.
    pub(crate) fn release(&self) {
        self.count.fetch_sub(1, Relaxed);
        if let Some(whole) = &self.whole {
            whole.release();
        }
    }

    fn take(&self) -> Result<(), &str> {
        let more = |count: usize| (count < self.most).then_some(count + 1);
        self.count.fetch_update(Relaxed, Relaxed, more).map_err(|_full| self.exceeded.as_str())?;
        let Some(whole) = &self.whole else { return Ok(()) };
        whole.take().inspect_err(|_| _ = self.count.fetch_sub(1, Relaxed))
    }
}
