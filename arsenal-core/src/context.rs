//! The context of an operation: its node, its caller and the services that it can use.

use std::{
    any::{Any, TypeId},
    collections::BTreeMap,
    fmt,
    net::IpAddr,
    sync::{
        Arc, OnceLock,
        atomic::{AtomicBool, Ordering},
    },
    time::{Duration, SystemTime},
};

use tokio::{sync::Semaphore, time::Instant};

use crate::{
    clock::wall_clock,
    duration::milliseconds,
    error::{OperationError, Problem, ProblemDocument},
    execution::{Memory, OperationStates, PendingOperation, RunRecord, RunTable, StreamPermits},
    hooks::{HookError, Hooks},
    lean::ThreadSafe,
    limits::{TIMEOUT_DEFAULT, UPLOADS_MAX},
    membership::{Alone, Cluster, MembershipView, Mode},
    name::NodeName,
    principal::Principal,
    registry::Registry,
    request_id::RequestId,
    streams::{Closing, closed_by},
    telemetry::{ChangeLog, MetricsSource, TraceContext, audit::Queue},
};

/// The first argument of an operation: the node it runs on and the invocation that it serves.
#[derive(Clone)]
pub struct NodeContext {
    pub(crate) node: Arc<NodeParts>,
    pub(crate) invocation: Invocation,
    /// The run of the long operation that this invocation belongs to.
    pub(crate) run: Option<Arc<RunRecord>>,
}

/// The parts of one node that all its invocations share. Immutable.
#[derive(ThreadSafe)]
pub struct NodeParts {
    /// The name of the node.
    pub name: NodeName,
    /// The other nodes.
    pub cluster: Arc<dyn Cluster>,
    /// All operations.
    pub registry: Arc<Registry>,
    /// The services that the node was given when it was built.
    pub services: Services,
    /// The kind of cluster that the node belongs to.
    pub mode: Mode,
    pub(crate) operations: OperationStates,
    /// Set if the node has a profiler, which asks waiting operations.
    pub(crate) notes_waits: AtomicBool,
    pub(crate) memory: Memory,
    pub(crate) runs: RunTable,
    /// One permit for each request whose files are being received.
    pub(crate) uploads: Semaphore,
    /// The permits for streams.
    pub(crate) streams: StreamPermits,
    /// Set while other nodes have other operations. Otherwise, a request looks no further.
    pub(crate) has_offers: AtomicBool,
    closing: Closing,
    /// The log of mutating requests.
    pub(crate) changes: Option<Arc<dyn ChangeLog>>,
    audit: OnceLock<Arc<Queue>>,
    /// The sources of `/metrics`, in addition to the metrics of operations.
    pub(crate) metrics: Vec<Arc<dyn MetricsSource>>,
    pub(crate) started_at: Instant,
    /// The time that the wall clock was set to, and the instant at which it was set; `None` if the
    /// node uses the machine's clock.
    virtual_clock: Option<(SystemTime, Instant)>,
}

/// One run of an operation, requested on this node or by another one.
#[derive(Clone, Debug)]
pub struct Invocation {
    /// The caller.
    pub principal: Principal,
    /// The request that the invocation belongs to.
    pub request_id: RequestId,
    /// The time at which the caller stops waiting.
    pub deadline: Instant,
    /// Set if another node has checked and sent the invocation. Unknown fields are then ignored.
    pub is_from_peer: bool,
    /// Set for a dry run, which only reports what would run.
    pub is_dry_run: bool,
    /// The idempotency key, which makes it safe to repeat the request.
    pub idempotency_key: Option<String>,
    /// The id of the event after which a stream continues.
    pub last_event_id: Option<String>,
    /// The trace that the invocation belongs to.
    pub trace: TraceContext,
}

impl Invocation {
    /// Creates an invocation with only a caller, a request id and a deadline.
    pub fn new(principal: Principal, request_id: RequestId, deadline: Instant) -> Self {
        Self {
            principal,
            request_id,
            deadline,
            is_from_peer: false,
            is_dry_run: false,
            idempotency_key: None,
            last_event_id: None,
            trace: TraceContext::new(),
        }
    }
}

impl NodeContext {
    /// Creates the context of one invocation.
    pub fn new(node: Arc<NodeParts>, invocation: Invocation) -> Self {
        Self { node, invocation, run: None }
    }

    /// Returns the context of a single node without services, for unit tests of operations.
    pub fn alone() -> Self {
        Self::alone_with(Services::default())
    }

    /// Returns the context of a single node with services, for unit tests of operations.
    pub fn alone_with(services: Services) -> Self {
        let name: NodeName = "alone".parse().expect("a valid name");
        let cluster = Arc::new(Alone::new(name.clone()));
        let registry = Arc::new(Registry::default());
        Arc::new(NodeParts::new(name, cluster, registry, services, Mode::Cluster))
            .own_context(TIMEOUT_DEFAULT)
    }

    /// Returns the parts that all invocations share, for work that continues after this one.
    pub fn parts(&self) -> &Arc<NodeParts> {
        &self.node
    }

    /// Returns the name of the node that the operation runs on.
    pub fn node(&self) -> &NodeName {
        &self.node.name
    }

    /// Returns the caller.
    pub fn principal(&self) -> &Principal {
        &self.invocation.principal
    }

    /// Returns the id of the request that the invocation belongs to; the same on every node.
    pub fn request_id(&self) -> &RequestId {
        &self.invocation.request_id
    }

    /// Returns the trace of the invocation and its span. Requests to other services carry it as
    /// `traceparent`, so that the trace continues there.
    pub fn trace(&self) -> TraceContext {
        self.invocation.trace
    }

    /// Returns the id of the last event that the client of a stream has received: the stream
    /// continues after it. `None` if the stream starts from its beginning.
    pub fn last_event_id(&self) -> Option<&str> {
        self.invocation.last_event_id.as_deref()
    }

    /// Returns the time until the caller stops waiting; practically unlimited for the function of a
    /// stream.
    pub fn time_left(&self) -> Duration {
        self.invocation.deadline.saturating_duration_since(Instant::now())
    }

    /// Returns the members of the cluster, as this node sees them now.
    pub fn membership(&self) -> Arc<MembershipView> {
        self.node.cluster.view()
    }

    /// Returns all operations of this node.
    pub fn registry(&self) -> &Registry {
        &self.node.registry
    }

    /// Returns the kind of cluster that this node belongs to.
    pub fn mode(&self) -> Mode {
        self.node.mode
    }

    /// Returns a state of the program, as an argument `#[state]` gets it.
    ///
    /// # Errors
    ///
    /// `internal` if the program has no state of this type.
    pub fn state<T: Send + Sync + 'static>(&self) -> Result<&T, OperationError> {
        self.service().ok_or_else(missing_state::<T>)
    }

    /// Returns the IP address of the client, if it is known. Behind a proxy, it is the client's only with `--http-trust`.
    pub fn client_address(&self) -> Option<IpAddr> {
        self.principal().origin().address
    }

    /// Returns a value that the node was given when it was built, by its type.
    pub fn service<T: Send + Sync + 'static>(&self) -> Option<&T> {
        self.node.services.get()
    }
}

impl fmt::Debug for NodeContext {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter
            .debug_struct("NodeContext")
            .field("node", &self.node.name)
            .field("invocation", &self.invocation)
            .finish_non_exhaustive()
    }
}

impl NodeParts {
    /// Creates a node without hooks, change log and additional metrics.
    pub fn new(
        name: NodeName,
        cluster: Arc<dyn Cluster>,
        registry: Arc<Registry>,
        services: Services,
        mode: Mode,
    ) -> Self {
        let registry = Registry::presented_by(registry, &services);
        let operations = OperationStates::of(&registry, mode == Mode::Simulated);
        let memory = Memory::default();
        let streams = StreamPermits::default();
        Self {
            name,
            cluster,
            registry,
            services,
            mode,
            operations,
            notes_waits: AtomicBool::new(false),
            memory,
            runs: RunTable::default(),
            uploads: Semaphore::new(UPLOADS_MAX),
            streams,
            has_offers: AtomicBool::new(false),
            closing: Closing::default(),
            changes: None,
            audit: OnceLock::new(),
            metrics: Vec::new(),
            started_at: Instant::now(),
            virtual_clock: None,
        }
    }

    /// Makes the node note which operations wait, from now on.
    #[doc(hidden)]
    pub fn note_waits(&self) {
        self.notes_waits.store(true, Ordering::Relaxed);
    }

    /// Returns the operations that wait, see [`Self::note_waits`].
    #[doc(hidden)]
    pub fn pending_operations(&self) -> Vec<Arc<PendingOperation>> {
        self.operations.pending()
    }

    /// Sets the wall clock of the node to `now`; from then on it follows the clock of the runtime.
    /// By default, the node uses the machine's clock.
    #[must_use]
    pub fn with_wall_clock(mut self, now: SystemTime) -> Self {
        self.virtual_clock = Some((now, Instant::now()));
        self
    }

    /// Returns the wall-clock time of the node.
    pub fn time(&self) -> SystemTime {
        self.virtual_clock.map_or_else(wall_clock, |(set_to, set_at)| set_to + set_at.elapsed())
    }

    /// Returns the wall-clock time in milliseconds since 1970.
    pub(crate) fn wall_clock_ms(&self) -> u64 {
        let since_1970 = self.time().duration_since(SystemTime::UNIX_EPOCH);
        since_1970.map_or(0, milliseconds)
    }

    /// Adds a log of mutating requests.
    #[must_use]
    pub fn with_change_log(mut self, log: Arc<dyn ChangeLog>) -> Self {
        self.changes = Some(log);
        self
    }

    /// Records changes and refusals in this queue from now on, unless the node has one.
    #[doc(hidden)]
    pub fn audit_to(&self, queue: &Arc<Queue>) {
        self.audit.get_or_init(|| Arc::clone(queue));
    }

    /// Returns the queue of the audit, if the node has one.
    #[doc(hidden)]
    pub fn audit(&self) -> Option<&Arc<Queue>> {
        self.audit.get()
    }

    /// Adds a source of metrics.
    #[must_use]
    pub fn with_metrics(mut self, source: Arc<dyn MetricsSource>) -> Self {
        self.metrics.push(source);
        self
    }

    /// Adds hooks around the operations of the node.
    ///
    /// # Errors
    ///
    /// Fails if a hook is for a tag or an operation that the node does not have.
    pub fn with_hooks(mut self, hooks: &Hooks) -> Result<Self, HookError> {
        hooks.check(&self.registry)?;
        self.operations.set_hooks(&self.registry, hooks);
        Ok(self)
    }

    /// Asks the functions of long operations to stop, and refuses new ones. The future resolves when
    /// they have ended. Call this when the node is about to stop.
    pub fn cancel_runs(&self) -> impl Future<Output = ()> + Send + use<> {
        self.runs.close()
    }

    /// Aborts the runs of long operations and of requests with an `Idempotency-Key`, which continue
    /// even if no client waits for them. Call this when the node stops.
    pub fn end_runs(&self) {
        self.memory.end_runs();
    }

    /// Closes the streams that clients have open on this node, and each stream that they open from
    /// now on. The last event says that the node is shutting down. Call this when the node stops.
    pub fn close_streams(&self) {
        self.closing.begin();
    }

    /// Resolves once the streams are being closed, with the error that their clients receive. For
    /// surfaces that forward streams which this node did not create.
    pub fn streams_closed(&self) -> impl Future<Output = OperationError> + Send + use<> {
        let begun = self.closing.begun();
        let node = self.name.clone();
        let is_standalone = self.registry.is_standalone();
        async move {
            begun.await;
            closed_by(&node, is_standalone)
        }
    }

    /// Returns the words by which messages name this node.
    pub(crate) fn place(&self) -> String {
        if self.registry.is_standalone() {
            return String::from("this server");
        }
        format!("node `{}`", self.name)
    }

    /// Returns the problem of an error, as the clients of this node get it.
    pub(crate) fn problem(&self, error: &OperationError, request_id: &str) -> Problem {
        self.for_clients(error.to_problem(request_id))
    }

    /// As [`Self::problem`], with the rules and the fields of the error.
    pub(crate) fn problem_document(
        &self,
        error: &OperationError,
        request_id: &str,
    ) -> ProblemDocument {
        let mut document = error.to_document(request_id);
        document.problem = self.for_clients(document.problem);
        document
    }

    /// Removes what a program without a cluster has nothing to say about.
    fn for_clients(&self, problem: Problem) -> Problem {
        if self.registry.is_standalone() {
            return Problem { failures: Vec::new(), failures_omitted: 0, cluster: None, ..problem };
        }
        problem
    }

    /// Returns the context for work that the node does itself, not on behalf of a caller.
    pub fn own_context(self: &Arc<Self>, timeout: Duration) -> NodeContext {
        let deadline = Instant::now() + timeout;
        let invocation = Invocation::new(Principal::node(), RequestId::new(), deadline);
        NodeContext::new(Arc::clone(self), invocation)
    }
}

impl fmt::Debug for NodeParts {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("NodeParts").field("name", &self.name).finish_non_exhaustive()
    }
}

/// Values by type, at most one of each type.
#[derive(Default)]
pub struct Services(BTreeMap<TypeId, Box<dyn Any + Send + Sync>>);

impl Services {
    /// Adds a value; replaces a value of the same type.
    #[must_use]
    pub fn with<T: Send + Sync + 'static>(mut self, value: T) -> Self {
        self.0.insert(TypeId::of::<T>(), Box::new(value));
        self
    }

    /// Returns the value of this type.
    pub fn get<T: Send + Sync + 'static>(&self) -> Option<&T> {
        self.0.get(&TypeId::of::<T>()).and_then(|value| value.downcast_ref())
    }
}

impl fmt::Debug for Services {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Services").field("count", &self.0.len()).finish()
    }
}

#[cold]
pub(crate) fn missing_state<T>() -> OperationError {
    OperationError::internal()
        .because(format!("the node has no state `{}`", std::any::type_name::<T>()))
}
