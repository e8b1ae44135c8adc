//! The components of a node.

use std::{
    any::Any,
    fmt,
    sync::{
        Arc, Mutex, MutexGuard, OnceLock, Weak,
        atomic::{AtomicBool, Ordering},
    },
    time::Duration,
};

use arsenal_core::{
    clock::WallClock,
    context::NodeParts,
    error::{Code, OperationError},
    locks::IgnorePoison as _,
    name::NodeName,
    nearest,
};
use futures_util::future::join_all;
use tokio::{runtime::Handle, sync::oneshot, task::JoinSet, time::timeout};

use super::{
    Component, ComponentRef, ComponentState, ComponentStatus, NeedError, RegisterError,
    order::{check_name, in_order},
    supervision::{Life, Supervised, Wish},
};

/// Maximum number of components of a node.
pub(super) const COMPONENTS_MAX: usize = 1_000;

/// The components of a node, in the order of their starts.
pub struct Components {
    node: NodeName,
    clock: WallClock,
    /// Set when the node starts.
    host: OnceLock<HostNode>,
    entries: Mutex<Vec<Arc<Supervised>>>,
    tasks: Mutex<Tasks>,
    /// True once every component has been started.
    have_started: AtomicBool,
}

/// The tasks of the components.
#[derive(Default)]
struct Tasks {
    running: JoinSet<()>,
    /// True if the node accepts no more components, because it is ending.
    is_closed: bool,
}

/// A component that is being registered. It is removed again unless its start is known to have succeeded.
struct Registration<'a> {
    components: &'a Components,
    supervised: Arc<Supervised>,
    has_started: bool,
}

impl Drop for Registration<'_> {
    fn drop(&mut self) {
        if !self.has_started {
            self.supervised.wish(Wish::Stop);
            self.components.remove(&self.supervised);
        }
    }
}

/// The node of the components. Weak, because the node owns them.
struct HostNode {
    parts: Weak<NodeParts>,
    work: Handle,
    urgent: Handle,
}

impl Components {
    pub(crate) fn new(node: NodeName, clock: WallClock) -> Self {
        Self {
            node,
            clock,
            host: OnceLock::new(),
            entries: Mutex::default(),
            tasks: Mutex::default(),
            have_started: AtomicBool::new(false),
        }
    }

    /// Starts the components of a new node, each after the components that it needs. The node's own
    /// components come first.
    pub async fn start(
        &self,
        parts: &Arc<NodeParts>,
        urgent: Handle,
        built_in: Vec<Arc<dyn Component>>,
        own: Vec<Arc<dyn Component>>,
    ) -> Result<(), RegisterError> {
        let _only_once = self.host.set(HostNode {
            parts: Arc::downgrade(parts),
            work: Handle::current(),
            urgent,
        });
        let is_built_in: Vec<&'static str> = built_in.iter().map(|part| part.name()).collect();
        for component in in_order(built_in.into_iter().chain(own).collect())? {
            let is_built_in = is_built_in.contains(&component.name());
            self.launch(component, is_built_in).await?;
        }
        self.have_started.store(true, Ordering::Release);
        Ok(())
    }

    /// True once the node may run operations: each component that it was built with has started.
    pub fn have_started(&self) -> bool {
        self.have_started.load(Ordering::Acquire)
    }

    /// Adds a component to the running node, and starts it.
    ///
    /// # Errors
    ///
    /// The name is taken or invalid, a component that it needs does not run, or it did not start.
    pub async fn register(&self, component: Arc<dyn Component>) -> Result<(), RegisterError> {
        check_name(component.name())?;
        self.launch(component, false).await
    }

    async fn launch(
        &self,
        component: Arc<dyn Component>,
        is_built_in: bool,
    ) -> Result<(), RegisterError> {
        let name = component.name();
        let host = self.host.get().ok_or(RegisterError::NoNode)?;
        let parts = host.parts.upgrade().ok_or(RegisterError::NoNode)?;
        let handle = if component.is_urgent() { &host.urgent } else { &host.work };
        let supervised = Arc::new(Supervised::new(component, is_built_in));
        let (first_start, started) = oneshot::channel();
        {
            let mut tasks = self.tasks();
            if tasks.is_closed {
                return Err(RegisterError::NoNode);
            }
            let task = supervised.task(parts, first_start);
            self.insert(&supervised)?;
            tasks.running.spawn_on(task, handle);
        }
        let mut registration = Registration { components: self, supervised, has_started: false };
        let result = started.await.unwrap_or_else(|_ended| Err(String::from("the node ended")));
        registration.has_started = result.is_ok();
        result.map_err(|error| RegisterError::Start { component: name, error })
    }

    /// Adds a component to the table if those that it needs run.
    fn insert(&self, supervised: &Arc<Supervised>) -> Result<(), RegisterError> {
        let component = supervised.component.name();
        let mut entries = self.entries();
        // One that stopped itself makes room for the next.
        entries.retain(|entry| {
            entry.component.name() != component || entry.state() != ComponentState::Stopped
        });
        let named = |name: &str| entries.iter().find(|entry| entry.component.name() == name);
        if named(component).is_some() {
            return Err(NeedError::Duplicate(component).into());
        }
        for needs in supervised.component.needs() {
            match named(needs) {
                None => return Err(NeedError::Missing { component, needs }.into()),
                Some(other) if !other.is_there_to_stay() => {
                    return Err(NeedError::NotRunning { component, needs }.into());
                }
                Some(_runs) => {}
            }
        }
        if entries.len() >= COMPONENTS_MAX {
            return Err(RegisterError::TooMany);
        }
        entries.push(Arc::clone(supervised));
        Ok(())
    }

    fn remove(&self, supervised: &Arc<Supervised>) {
        self.entries().retain(|entry| !Arc::ptr_eq(entry, supervised));
    }

    /// Stops a component and removes it.
    ///
    /// # Errors
    ///
    /// `not_found`; `forbidden` if the node itself needs it; `conflict` if another component does.
    pub async fn unregister(&self, name: &str) -> Result<(), OperationError> {
        let supervised = self.find(name).ok_or_else(|| self.unknown(name))?;
        if supervised.is_built_in {
            let detail =
                format!("component `{name}` is built into the node, and cannot be removed");
            return Err(OperationError::forbidden(detail));
        }
        {
            // While this lock is held, no component that needs this one can be registered.
            let entries = self.entries();
            let mut others = entries.iter().map(|entry| &entry.component);
            if let Some(other) = others.find(|other| other.needs().contains(&name)) {
                let detail = format!("component `{}` needs `{name}`", other.name());
                return Err(OperationError::conflict(detail));
            }
            supervised.wish(Wish::Stop);
        }
        until_stopped(&supervised).await;
        self.remove(&supervised);
        Ok(())
    }

    /// Restarts a component, and waits for it within the given time.
    ///
    /// # Errors
    ///
    /// `not_found`; `conflict` if it did not start; `distributed_timeout` if it takes longer.
    pub async fn restart(
        &self,
        name: &str,
        within: Duration,
    ) -> Result<ComponentStatus, OperationError> {
        let supervised = self.find(name).ok_or_else(|| self.unknown(name))?;
        let mut life = supervised.life.subscribe();
        let before = life.borrow_and_update().restarts;
        if !supervised.wish(Wish::Restart) {
            let detail = format!("component `{name}` of node `{}` was stopped", self.node);
            return Err(OperationError::conflict(detail));
        }
        let is_over = |life: &Life| match life.state {
            ComponentState::Starting | ComponentState::Stopping => false,
            ComponentState::Stopped => true,
            ComponentState::Running | ComponentState::Restarting | ComponentState::Failed => {
                life.restarts != before
            }
        };
        let Ok(settled) = timeout(within, life.wait_for(is_over)).await else {
            let detail = format!("component `{name}` of node `{}` is still starting", self.node);
            return Err(OperationError::new(Code::DistributedTimeout, detail));
        };
        let Ok(settled) = settled.map(|life| life.clone()) else {
            return Err(OperationError::internal().because("the node ended"));
        };
        if settled.state == ComponentState::Running {
            return Ok(self.describe(&supervised, &settled));
        }
        let error = settled.last_error.map(|(error, _)| error);
        let error = error.unwrap_or_else(|| String::from("it was stopped"));
        Err(OperationError::conflict(format!("component `{name}` did not start: {error}")))
    }

    /// Returns the state of every component, in the order of their starts.
    pub fn list(&self) -> Vec<ComponentStatus> {
        let entries: Vec<Arc<Supervised>> = self.entries().clone();
        entries.iter().map(|entry| self.status(entry)).collect()
    }

    /// Returns the state of a component.
    ///
    /// # Errors
    ///
    /// `not_found`.
    pub fn get(&self, name: &str) -> Result<ComponentStatus, OperationError> {
        self.find(name).map(|entry| self.status(&entry)).ok_or_else(|| self.unknown(name))
    }

    /// Returns the last component that is or wraps a `C`, if it runs.
    pub fn running<C: Any + Send + Sync>(&self) -> Result<ComponentRef<C>, OperationError> {
        let entries: Vec<Arc<Supervised>> = self.entries().clone();
        for entry in entries.into_iter().rev() {
            let any =
                entry.component.wrapped().unwrap_or_else(|| Arc::clone(&entry.component) as _);
            if let Ok(component) = any.downcast() {
                return ComponentRef::new(component, &entry, &self.node);
            }
        }
        let wanted = std::any::type_name::<C>();
        let reason =
            format!("no component of type `{wanted}` is registered on node `{}`", self.node);
        Err(OperationError::internal().because(reason))
    }

    /// Stops the components of the program within a time limit, each before those that it needs. From now
    /// on none can be registered.
    pub async fn stop_own(&self, within: Duration) {
        self.tasks().is_closed = true;
        let own: Vec<Arc<Supervised>> =
            self.entries().iter().filter(|entry| !entry.is_built_in).cloned().collect();
        let stops = own.iter().map(async |supervised| {
            let name = supervised.component.name();
            let needing = own.iter().filter(|other| other.component.needs().contains(&name));
            join_all(needing.map(|other| until_stopped(other))).await;
            supervised.wish(Wish::Stop);
            until_stopped(supervised).await;
        });
        let all = join_all(stops);
        if timeout(within, all).await.is_err() {
            tracing::warn!("components of the program did not stop in time");
        }
    }

    /// Ends all of them at once, with the node.
    pub fn abort(&self) {
        {
            let mut tasks = self.tasks();
            tasks.is_closed = true;
            tasks.running.abort_all();
        }
        // Breaks reference cycles: a component may own a reference to its node. Dropped without the lock.
        let entries = std::mem::take(&mut *self.entries());
        drop(entries);
    }

    fn status(&self, supervised: &Supervised) -> ComponentStatus {
        let life = supervised.life.borrow().clone();
        self.describe(supervised, &life)
    }

    fn describe(&self, supervised: &Supervised, life: &Life) -> ComponentStatus {
        let (last_error, last_error_at) = life.last_error.clone().unzip();
        ComponentStatus {
            name: supervised.component.name().to_owned(),
            node: self.node.clone(),
            state: life.state,
            health: supervised.health(life),
            since: self.clock.at(life.since),
            restarts: life.restarts,
            last_error,
            last_error_at: last_error_at.map(|at| self.clock.at(at)),
            needs: supervised.component.needs().iter().map(ToString::to_string).collect(),
        }
    }

    fn find(&self, name: &str) -> Option<Arc<Supervised>> {
        self.entries().iter().find(|entry| entry.component.name() == name).cloned()
    }

    fn unknown(&self, name: &str) -> OperationError {
        let names: Vec<&'static str> =
            self.entries().iter().map(|entry| entry.component.name()).collect();
        let detail = format!("node `{}` has no component `{name}`", self.node);
        let suggestion = match nearest::meant(name, names.iter().copied()) {
            Some(meant) => format!("did you mean `{meant}`?"),
            None => format!("the components are {}", names.join(", ")),
        };
        OperationError::not_found(detail).suggest(suggestion)
    }

    fn entries(&self) -> MutexGuard<'_, Vec<Arc<Supervised>>> {
        self.entries.lock().ignore_poison()
    }

    /// Returns the tasks, without those that have ended.
    fn tasks(&self) -> MutexGuard<'_, Tasks> {
        let mut tasks = self.tasks.lock().ignore_poison();
        while tasks.running.try_join_next().is_some() {}
        tasks
    }
}

/// Waits until a component has stopped. No timeout is needed: the task of the component limits the time,
/// and reports `Stopped` even if it is aborted.
async fn until_stopped(supervised: &Supervised) {
    let mut life = supervised.life.subscribe();
    let _ended = life.wait_for(|life| life.state == ComponentState::Stopped).await;
}

impl fmt::Debug for Components {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names: Vec<&str> = self.entries().iter().map(|entry| entry.component.name()).collect();
        formatter.debug_tuple("Components").field(&names).finish()
    }
}
