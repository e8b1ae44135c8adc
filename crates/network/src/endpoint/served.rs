//! The tasks that run for peers, and the table of running requests.

use std::{
    collections::BTreeMap,
    sync::{
        Arc, Mutex, MutexGuard,
        atomic::{AtomicU64, Ordering},
    },
};

use arsenal_core::locks::IgnorePoison as _;
use futures_util::{
    FutureExt as _,
    future::{self, Abortable},
};
use tokio::{
    runtime::Handle,
    task::{AbortHandle, JoinSet},
};

use super::deferred::poll_or_defer;
use crate::PeerId;

/// The maximum number of requests of one peer that may run here at the same time. A peer has no
/// more pending calls than this number, so only a peer that gave up on some of them reaches the
/// limit.
pub const SERVED_MAX: usize = 256;

/// The number of urgent requests that may run here on top of that.
pub const URGENT_MAX: usize = 4_096;

pub(super) struct Served {
    peers: Mutex<BTreeMap<PeerId, Arc<ServedPeer>>>,
    streams: Mutex<JoinSet<()>>,
    /// The runtime for requests and streams, if they have one apart from that which reads frames. A request may keep a
    /// thread busy.
    apart: Option<Handle>,
    /// The runtime for urgent requests, and for the others if there is none apart.
    urgent: Handle,
    /// Number of usual requests that have begun.
    begun: AtomicU64,
    /// Each usual request that runs holds a clone.
    running: Arc<()>,
}

/// The numbers of the requests that are not urgent.
pub(super) struct UsualRequests {
    pub(super) begun: u64,
    pub(super) running: usize,
}

/// The running requests of one peer, by their ids. They outlive paths: when a peer reconnects, the
/// requests that it left running still count.
#[derive(Default)]
pub(super) struct ServedPeer(Mutex<BTreeMap<u64, Option<Canceller>>>);

/// The way to end a running request.
#[derive(Clone)]
enum Canceller {
    Task(AbortHandle),
    /// For a request that may have no task yet.
    Future(future::AbortHandle),
}

impl Canceller {
    fn abort(&self) {
        match self {
            Self::Task(task) => task.abort(),
            Self::Future(future) => future.abort(),
        }
    }
}

/// The treatment of a request compared with others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Priority {
    /// As all operations.
    Usual,
    /// With room that other requests cannot take, for [`Handler::urgent`](super::Handler::urgent).
    Urgent,
}

impl Priority {
    /// Returns the number of requests to or from a peer up to which this one is accepted.
    pub(super) const fn room(self, usual: usize) -> usize {
        match self {
            Self::Usual => usual,
            Self::Urgent => usual + URGENT_MAX,
        }
    }
}

/// A permit to run one request of a peer. Dropping it frees the slot.
pub(super) struct Permit {
    peer: Arc<ServedPeer>,
    id: u64,
    priority: Priority,
    /// Counts a usual request while it runs.
    counted: Option<Arc<()>>,
}

impl Permit {
    /// Converts the permit of a request that is not urgent after all. Returns `None` if usual ones have no room.
    pub(super) fn into_usual(mut self) -> Option<Self> {
        self.priority = Priority::Usual;
        let has_room = self.peer.running().len() <= SERVED_MAX;
        has_room.then_some(self)
    }
}

impl ServedPeer {
    /// Takes a permit. Returns `None` if none is left, or if a request with this id is already
    /// running.
    pub(super) fn permit(self: &Arc<Self>, id: u64, priority: Priority) -> Option<Permit> {
        let mut running = self.running();
        if running.len() >= priority.room(SERVED_MAX) || running.contains_key(&id) {
            return None;
        }
        running.insert(id, None);
        Some(Permit { peer: Arc::clone(self), id, priority, counted: None })
    }

    /// Cancels a request at its next await point, because the caller no longer waits for the reply.
    pub(super) fn cancel(&self, id: u64) {
        let task = self.running().get_mut(&id).and_then(Option::take);
        if let Some(task) = task {
            task.abort();
        }
    }

    fn running(&self) -> MutexGuard<'_, BTreeMap<u64, Option<Canceller>>> {
        self.0.lock().ignore_poison()
    }
}

impl Served {
    /// Creates the table. Urgent requests run on the current runtime.
    pub(super) fn new(apart: Option<Handle>) -> Self {
        let urgent = Handle::current();
        let begun = AtomicU64::new(0);
        let running = Arc::default();
        Self { peers: Mutex::default(), streams: Mutex::default(), apart, urgent, begun, running }
    }

    pub(super) fn usual_requests(&self) -> UsualRequests {
        let running = Arc::strong_count(&self.running) - 1;
        UsualRequests { begun: self.begun.load(Ordering::Relaxed), running }
    }

    /// Returns the requests of a peer, for its new path.
    pub(super) fn of(&self, peer: &PeerId) -> Arc<ServedPeer> {
        let mut peers = self.peers.lock().ignore_poison();
        // Neither a path nor a request refers to the others any more.
        peers.retain(|_, served| Arc::strong_count(served) > 1);
        Arc::clone(peers.entry(peer.clone()).or_default())
    }

    /// Runs a request. The request receives its permit, and drops it when it no longer needs it.
    /// The request must end by itself at its deadline.
    pub(super) fn run<F>(&self, mut permit: Permit, request: impl FnOnce(Permit) -> F)
    where
        F: Future<Output = ()> + Send + 'static,
    {
        let peer = Arc::clone(&permit.peer);
        let id = permit.id;
        let runtime = match permit.priority {
            Priority::Usual => {
                self.begun.fetch_add(1, Ordering::Relaxed);
                permit.counted = Some(Arc::clone(&self.running));
                self.usual_runtime()
            }
            Priority::Urgent => &self.urgent,
        };
        let task = runtime.spawn(request(permit)).abort_handle();
        // The request may have ended already.
        if let Some(running) = peer.running().get_mut(&id) {
            *running = Some(Canceller::Task(task));
        }
    }

    /// Like [`run`](Self::run), for an urgent request that is polled here first, and gets a task only when it is woken.
    pub(super) fn run_at_once<F>(permit: Permit, request: impl FnOnce(Permit) -> F)
    where
        F: Future<Output = ()> + Send + 'static,
    {
        let (canceller, registration) = future::AbortHandle::new_pair();
        permit.peer.running().insert(permit.id, Some(Canceller::Future(canceller)));
        poll_or_defer(Abortable::new(request(permit), registration).map(drop).boxed());
    }

    /// Returns the runtime of the usual requests, unless it also keeps the paths alive.
    pub(super) const fn runtime_apart(&self) -> Option<&Handle> {
        self.apart.as_ref()
    }

    fn usual_runtime(&self) -> &Handle {
        self.runtime_apart().unwrap_or(&self.urgent)
    }

    /// Runs a stream, or any other future that ends by itself.
    pub(super) fn spawn(&self, served: impl Future<Output = ()> + Send + 'static) -> AbortHandle {
        let mut streams = self.streams.lock().ignore_poison();
        while streams.try_join_next().is_some() {}
        streams.spawn_on(served, self.usual_runtime())
    }

    /// Aborts all tasks.
    pub(super) fn close(&self) {
        self.streams.lock().ignore_poison().abort_all();
        let peers: Vec<_> = self.peers.lock().ignore_poison().values().cloned().collect();
        for peer in peers {
            // Without the lock, because a request that ends takes it to free its slot.
            let tasks: Vec<_> = peer.running().values().flatten().cloned().collect();
            tasks.iter().for_each(Canceller::abort);
        }
    }
}

impl Drop for Served {
    fn drop(&mut self) {
        self.close();
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        self.peer.running().remove(&self.id);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn places_are_bounded_for_each_peer_and_come_back() {
        let served = Served::new(None);
        let [a, b] = ["a#1", "b#1"].map(|peer| served.of(&peer.parse().unwrap()));
        let usual = |peer: &Arc<ServedPeer>, id| peer.permit(id, Priority::Usual);
        let permits: Vec<_> = (0..SERVED_MAX as u64).map(|id| usual(&a, id).unwrap()).collect();
        assert!(usual(&a, u64::MAX).is_none());
        assert!(a.permit(u64::MAX, Priority::Urgent).is_some(), "urgent ones have more");
        assert!(usual(&b, 0).is_some(), "another peer has permits of its own");
        drop((a, b));
        let again = served.of(&"a#1".parse().unwrap());
        assert!(usual(&again, u64::MAX).is_none(), "requests outlive their path");
        drop(permits);
        let permit = usual(&again, 0);
        assert!(permit.is_some() && usual(&again, 0).is_none(), "an id runs once");
        drop((permit, again));
        drop(served.of(&"b#1".parse().unwrap()));
        assert_eq!(served.peers.lock().ignore_poison().len(), 1, "peers without requests are gone");
    }
}
