//! The interface through which Arsenal sees an actor, whichever version of ractor runs the actor.

use std::{
    any::TypeId, collections::BTreeSet, fmt::Debug, iter::successors, ops::Deref, sync::Arc,
    time::Duration,
};

use arsenal_core::lean::CollectInserting as _;
use futures_util::future::BoxFuture;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::{sleep, timeout};

/// The interval at which the status of an actor is read again while it lags behind the actor's end.
const STATUS_EVERY: Duration = Duration::from_millis(1);

/// The lifecycle status of an actor.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
#[expect(missing_docs, reason = "the names are ractor's and say it")]
pub enum ProcessStatus {
    Unstarted,
    Starting,
    Running,
    Upgrading,
    Draining,
    Stopping,
    Stopped,
}

/// The position of a group in the list of a node.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct GroupPlace {
    /// The scope of the group.
    pub scope: String,
    /// The name of the group.
    pub name: String,
}

/// The identity of an actor in this OS process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[doc(hidden)]
pub struct ActorKey {
    /// Set for a proxy of an actor on another node: the number of the session with that node.
    pub session: Option<u64>,
    /// The number of the actor on its node.
    pub pid: u64,
}

impl ActorKey {
    /// Returns true if the actor runs in this OS process.
    pub(crate) const fn is_local(self) -> bool {
        self.session.is_none()
    }
}

/// A reference to an actor, which stays valid after the actor has ended.
#[doc(hidden)]
pub trait ActorHandle: Debug + Send + Sync {
    /// Returns the identity of the actor.
    fn key(&self) -> ActorKey;

    /// Returns the name of the actor in ractor's registry.
    fn name(&self) -> Option<String>;

    /// Returns the stage of the life of the actor.
    fn status(&self) -> ProcessStatus;

    /// Returns the supervisor of the actor.
    fn supervisor(&self) -> Option<AnyActor>;

    /// Returns the actors that the actor supervises.
    fn children(&self) -> Vec<AnyActor>;

    /// Returns false if ractor cannot list the children. [`children`](Self::children) then searches all known
    /// actors, which is slow and may miss some.
    fn tells_children(&self) -> bool {
        true
    }

    /// Returns the type of the messages of the actor.
    fn message_type(&self) -> TypeId;

    /// Returns true if other nodes can send messages to the actor.
    fn is_remotable(&self) -> bool {
        false
    }

    /// Asks the actor to end, or separates the actor from its supervisor. Does not wait.
    fn signal(&self, signal: Signal);

    /// Returns a future that the end of the actor wakes once. The future needs no runtime. Before ractor 0.16, it
    /// may never complete if the actor has ended already.
    fn ended(&self) -> BoxFuture<'static, ()>;
}

/// A request that any actor accepts, whatever the type of its messages is.
#[derive(Clone, Debug, PartialEq, Eq)]
#[doc(hidden)]
pub enum Signal {
    /// End after the current handler, with this reason.
    Stop(Option<String>),
    /// End after all waiting messages.
    Drain,
    /// End at the next await.
    Kill,
    /// Leave the supervisor.
    Unlink,
}

/// The running actors of this OS process.
#[doc(hidden)]
pub trait ActorSource: Debug + Send + Sync {
    /// Returns all actors, in no particular order.
    fn all(&self) -> Vec<AnyActor>;

    /// Returns the actor with this number.
    fn get(&self, local: u64) -> Option<AnyActor>;

    /// Returns the actor with this name in ractor's registry.
    fn named(&self, name: &str) -> Option<AnyActor>;

    /// Returns all names in ractor's registry.
    fn names(&self) -> Vec<String>;

    /// Returns the process groups.
    fn groups(&self) -> Vec<GroupPlace>;

    /// Returns the members of a group that run in this OS process.
    fn members(&self, group: &GroupPlace) -> Vec<AnyActor>;
}

/// An owned [`ActorHandle`].
#[derive(Clone, Debug)]
#[doc(hidden)]
pub enum AnyActor {
    /// An actor of the linked ractor. The cell is not boxed, because a node may list a million actors.
    #[cfg(feature = "ractor")]
    Linked(ractor::ActorCell),
    /// An actor of a foreign version of ractor, or a stand-in.
    Other(Arc<dyn ActorHandle>),
}

impl Deref for AnyActor {
    type Target = dyn ActorHandle;

    fn deref(&self) -> &Self::Target {
        match self {
            #[cfg(feature = "ractor")]
            Self::Linked(cell) => cell,
            Self::Other(handle) => &**handle,
        }
    }
}

impl AnyActor {
    /// Waits for the end of the actor, for at most this time. Returns true if it has ended.
    pub async fn wait(&self, within: Duration) -> bool {
        let has_ended = || self.status() == ProcessStatus::Stopped;
        let ending = async {
            self.ended().await;
            // ractor 0.14 announces the end before it changes the status, and may announce it only once.
            while !has_ended() {
                sleep(STATUS_EVERY).await;
            }
        };
        // Before ractor 0.16, `ended` may miss an end that is past, so the status is also read before and after.
        has_ended() || timeout(within, ending).await.is_ok() || has_ended()
    }

    /// Returns true if the actor runs on the ractor that Arsenal links.
    pub(crate) const fn is_linked(&self) -> bool {
        !matches!(self, Self::Other(_))
    }
}

/// Returns these actors and all below them, each once: actors may supervise each other in a cycle.
pub(crate) fn descendants(roots: Vec<AnyActor>) -> Vec<AnyActor> {
    let mut seen: BTreeSet<ActorKey> = roots.iter().map(|root| root.key()).collect_inserting();
    let mut cells = roots;
    let mut next = 0;
    while let Some(cell) = cells.get(next) {
        let children = cell.children().into_iter();
        cells.extend(children.filter(|child| seen.insert(child.key())));
        next += 1;
    }
    cells
}

/// Returns the supervisor of an actor, the supervisor of that supervisor, and so on, each once.
pub(crate) fn ancestors(cell: &dyn ActorHandle) -> impl Iterator<Item = AnyActor> + use<> {
    let mut seen = BTreeSet::from([cell.key()]);
    successors(cell.supervisor(), |supervisor| supervisor.supervisor())
        .take_while(move |supervisor| seen.insert(supervisor.key()))
}

/// Returns the keys of an actor and of its ancestors, without allocating. Supervision may form a cycle, so the
/// caller must limit the number of keys.
pub(crate) fn lineage(cell: &dyn ActorHandle) -> impl Iterator<Item = ActorKey> + use<> {
    let supervisor = successors(cell.supervisor(), |supervisor| supervisor.supervisor());
    [cell.key()].into_iter().chain(supervisor.map(|supervisor| supervisor.key()))
}

#[cfg(test)]
mod tests {
    use std::{
        future::{pending, ready},
        sync::atomic::{AtomicBool, Ordering},
    };

    use tokio::time::Instant;

    use super::*;

    /// An actor of ractor 0.14 whose thread was preempted between the announcement of its end and its last status.
    #[derive(Debug)]
    struct Preempted {
        stopped_at: Instant,
        has_announced: AtomicBool,
    }

    impl ActorHandle for Preempted {
        fn key(&self) -> ActorKey {
            ActorKey { session: None, pid: 1 }
        }

        fn name(&self) -> Option<String> {
            None
        }

        fn status(&self) -> ProcessStatus {
            let has_stopped = Instant::now() >= self.stopped_at;
            if has_stopped { ProcessStatus::Stopped } else { ProcessStatus::Stopping }
        }

        fn supervisor(&self) -> Option<AnyActor> {
            None
        }

        fn children(&self) -> Vec<AnyActor> {
            Vec::new()
        }

        fn message_type(&self) -> TypeId {
            TypeId::of::<()>()
        }

        fn signal(&self, _: Signal) {}

        fn ended(&self) -> BoxFuture<'static, ()> {
            if self.has_announced.swap(true, Ordering::Relaxed) {
                Box::pin(pending())
            } else {
                Box::pin(ready(()))
            }
        }
    }

    #[tokio::test(start_paused = true)]
    async fn an_actor_that_was_seen_to_end_stays_ended() {
        let actor = AnyActor::Other(Arc::new(Preempted {
            stopped_at: Instant::now() + Duration::from_millis(10),
            has_announced: AtomicBool::new(false),
        }));
        assert!(actor.wait(Duration::from_secs(1)).await);
        assert!(actor.wait(Duration::ZERO).await);
    }
}
