//! The sessions of one node: running ones, and ended ones that are kept for a while.
//!
//! Each session ends by the clock of its own node. The end depends neither on the caller nor on the
//! node that received the request.

#[cfg(test)]
#[path = "sessions_tests.rs"]
mod tests;

use std::sync::{Arc, LazyLock, Mutex, MutexGuard, Weak};

use arsenal_core::{error::OperationError, locks::IgnorePoison as _};
use dashmap::DashMap;
use tokio::{sync::Notify, time::timeout_at};

use super::{
    SessionId, SessionShare, ShareEvents, TracePlan,
    context::Context,
    event::Actor,
    session::{Session, SessionNode},
    table::Table,
};
use crate::recording::{Flag, NodeScope, Record, clock, records};

/// The sessions of all nodes of this process, by the node to which their actors belong.
static HOMES: LazyLock<DashMap<NodeScope, Weak<Sessions>>> = LazyLock::new(DashMap::new);

/// The sessions of one node.
#[derive(Debug)]
pub struct Sessions {
    home: NodeScope,
    place: Arc<SessionNode>,
    table: Mutex<Table>,
    /// Notified when a session ends early or begins.
    changed: Arc<Notify>,
}

impl Sessions {
    /// Returns the sessions of a node that is starting here. There are none yet.
    pub fn new(place: SessionNode) -> Arc<Self> {
        let home = NodeScope::current();
        let sessions = Arc::new(Self {
            home,
            place: Arc::new(place),
            table: Mutex::default(),
            changed: Arc::default(),
        });
        HOMES.insert(home, Arc::downgrade(&sessions));
        sessions
    }

    /// Returns the sessions of a node.
    pub(super) fn of(home: NodeScope) -> Option<Arc<Self>> {
        HOMES.get(&home)?.upgrade()
    }

    /// Starts a session. A session that runs already stays unchanged. If the session is on types,
    /// this visits all actors of the node.
    ///
    /// # Errors
    ///
    /// `conflict` if too many sessions run, and if the id belongs to a session with another plan or
    /// to one that is over.
    pub fn start(&self, plan: TracePlan) -> Result<SessionShare, OperationError> {
        let session = {
            let mut table = self.table();
            table.sweep();
            if let Some(known) = table.find(plan.id) {
                return self.begun(known, &plan);
            }
            let place = Arc::clone(&self.place);
            let changed = Arc::clone(&self.changed);
            let session = Arc::new(Session::new(plan, place, changed));
            table.admit(&session, &self.place.node)?;
            session
        };
        // After the session is in the table: actors that start from now on look there themselves.
        self.mark(&session);
        self.changed.notify_one();
        Ok(session.share())
    }

    /// Returns a session that runs already, if it has the requested plan.
    fn begun(&self, known: &Session, plan: &TracePlan) -> Result<SessionShare, OperationError> {
        let share = known.share();
        if known.plan == *plan && share.ended.is_none() {
            return Ok(share);
        }
        let id = plan.id;
        let node = &self.place.node;
        let why =
            if share.ended.is_some() { "has ended" } else { "already runs with other options" };
        Err(OperationError::conflict(format!("trace `{id}` on node `{node}` {why}")))
    }

    /// Ends a session early, if it is not over. Returns `None` if this node does not have the
    /// session.
    pub fn end(&self, id: SessionId) -> Option<SessionShare> {
        let mut table = self.table();
        let session = Arc::clone(table.find(id)?);
        session.stop(clock::nanos());
        table.sweep();
        Some(session.share())
    }

    /// Returns a running or kept session, if this node has it.
    pub fn find(&self, id: SessionId) -> Option<SessionShare> {
        self.get(id).ok().map(|session| session.share())
    }

    /// Returns all running and kept sessions.
    pub fn list(&self) -> Vec<SessionShare> {
        let mut table = self.table();
        table.sweep();
        table.all().map(|session| session.share()).collect()
    }

    /// Returns a running or kept session.
    pub fn get(&self, id: SessionId) -> Result<Arc<Session>, OperationError> {
        let mut table = self.table();
        table.sweep();
        table.find(id).cloned().ok_or_else(|| {
            let node = &self.place.node;
            let detail = format!("node `{node}` has no trace `{id}`");
            OperationError::not_found(detail)
        })
    }

    /// Returns at most `limit` events of a session after a number; fewer if the events are large.
    ///
    /// # Errors
    ///
    /// `not_found` if this node does not have the session.
    pub fn events(
        &self,
        id: SessionId,
        after: u64,
        limit: usize,
    ) -> Result<ShareEvents, OperationError> {
        let session = self.get(id)?;
        Ok(ShareEvents::fitting(session.share(), session.events_after(after, limit)))
    }

    pub(super) fn live(&self) -> Arc<[Arc<Session>]> {
        Arc::clone(self.table().live())
    }

    /// Returns the sessions that trace a message: those that follow its request, and those that are
    /// on its receiver. If one of the latter follows messages, it is added to the context.
    pub(super) fn choose(
        &self,
        target: Option<Actor>,
        message: Option<&str>,
        context: &mut Context,
        at: u64,
    ) -> Vec<Arc<Session>> {
        let live = {
            let table = self.table();
            context.followers.retain(|id| !table.stops(id, at));
            Arc::clone(table.live())
        };
        let runs = |id| live.iter().any(|session| session.id() == id && session.is_live(at));
        let span = context.span().map_or(0, arsenal_core::telemetry::SpanId::number);
        let mut chosen = Vec::new();
        for session in live.iter().filter(|session| session.is_live(at)) {
            let is_followed = context.followers.contains(session.id());
            let is_on_target = || target.is_some_and(|target| session.covers(target));
            let plan = &session.plan;
            if is_followed || plan.wants(message) && plan.samples(span) && is_on_target() {
                if plan.follows() {
                    context.followers.insert(session.id(), runs);
                }
                chosen.push(Arc::clone(session));
            }
        }
        chosen
    }

    /// True if a running session is on an actor.
    pub(super) fn covers(&self, actor: Actor, at: u64) -> bool {
        self.live().iter().any(|session| session.is_live(at) && session.covers(actor))
    }

    /// Marks the actors that a session is on.
    fn mark(&self, session: &Session) {
        if let Some(local) = session.process() {
            if let Some(record) = records::get(local) {
                record.set(Flag::Traced, true);
            }
            // An actor that has ended by now has not seen the mark.
            if records::get(local).is_none() {
                session.lost(local, clock::nanos());
            }
        } else if session.is_on_types() {
            records::each(|record| {
                if record.home == self.home && session.covers(Actor::of(record)) {
                    record.set(Flag::Traced, true);
                }
            });
        }
    }

    /// Ends and forgets sessions when they are due, as long as the node runs.
    #[expect(clippy::infinite_loop, reason = "ended with the tasks of the node")]
    #[doc(hidden)]
    pub async fn keep(&self) {
        loop {
            let next = self.table().sweep();
            let changed = self.changed.notified();
            match next {
                Some(next) => {
                    let _in_time = timeout_at(clock::instant_of(next), changed).await;
                }
                None => changed.await,
            }
        }
    }

    /// Ends all sessions, because the node ends.
    pub fn close(&self) {
        self.table().clear();
    }

    fn table(&self) -> MutexGuard<'_, Table> {
        self.table.lock().ignore_poison()
    }
}

impl Drop for Sessions {
    fn drop(&mut self) {
        self.close();
        HOMES.remove_if(&self.home, |_, sessions| sessions.strong_count() == 0);
    }
}

impl Actor {
    pub(super) fn of(record: &Record) -> Self {
        Self { local: record.local, type_name: record.types.actor }
    }
}
