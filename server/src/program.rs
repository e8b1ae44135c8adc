//! The program with the additional configuration of its nodes: states, hooks, and a version of the
//! API.

use std::{env, error::Error, fmt, process::ExitCode, sync::Arc};

use arsenal_cluster::node::NodeBuilder;
use arsenal_core::{
    answer::IntoReply,
    decode::Parameters,
    error::{ErrorResponse, OperationError},
    hooks::Hooks,
    openapi::DocumentHead,
    spec::Version,
    telemetry::MetricsSource,
};
use arsenal_service::{HttpLayer, Setup, StartError, Task, TaskOutcome, equipment::Title};
use axum::Router;

use crate::{command_line::CommandLine, config, equipment::Equipment};

/// The `arsenal` program with every operation that is linked into the calling program.
///
/// ```no_run
/// use std::sync::{Arc, atomic::AtomicU32};
///
/// /// The type of `#[state] store: Store` in operations.
/// #[derive(Clone)]
/// struct Store(Arc<AtomicU32>);
///
/// fn main() -> std::process::ExitCode {
///     arsenal_server::Program::new()
///         .called("shop", env!("CARGO_PKG_VERSION"))
///         .node(|node| node.state(|_runtime| Store(Arc::new(AtomicU32::new(3)))))
///         .run()
/// }
/// ```
#[must_use = "the program runs only when `run` is called"]
pub struct Program {
    title: Title,
    equipment: Equipment,
    /// The part that a program without a cluster has, too.
    service: arsenal_service::Program,
}

impl Program {
    /// Creates the program with its default name and configuration.
    #[expect(clippy::new_without_default, reason = "a program is created to be run")]
    pub fn new() -> Self {
        let title = Title { name: "arsenal", version: env!("CARGO_PKG_VERSION") };
        Self {
            title,
            equipment: Arc::new(|builder| builder),
            service: arsenal_service::Program::new(),
        }
    }

    /// Sets the name and version for `--version`, `--help`, errors and the API documentation. The
    /// defaults are those of Arsenal.
    pub fn called(mut self, name: &'static str, version: &'static str) -> Self {
        self.title = Title { name, version };
        self.service = self.service.called(name, version);
        self.node(move |node| node.called(name, version))
    }

    /// Adds the value for arguments `#[state] x: T`. Each call gets a clone, also on simulated nodes:
    /// [`node`](Self::node) gives each node a value of its own.
    pub fn state<T: Clone + Send + Sync + 'static>(self, value: T) -> Self {
        Self { service: self.service.state(value), ..self }
    }

    /// As [`state`](Self::state), for a value that has to be opened, such as a database. The function
    /// runs once, when the node of this process starts. If it fails, the program ends with its error.
    pub fn state_from<T, E, F>(self, open: impl FnOnce(Setup) -> F + Send + 'static) -> Self
    where
        T: Clone + Send + Sync + 'static,
        E: Into<Box<dyn Error + Send + Sync>>,
        F: Future<Output = Result<T, E>> + Send + 'static,
    {
        Self { service: self.service.state_from(open), ..self }
    }

    /// Sets the hooks that run before and after operations.
    pub fn hooks(self, hooks: Hooks) -> Self {
        Self { service: self.service.hooks(hooks), ..self }
    }

    /// Sets the version of the API, which applies to requests that name none.
    pub fn api_version(self, version: Version) -> Self {
        Self { service: self.service.api_version(version), ..self }
    }

    /// Adds a source of `/metrics`.
    pub fn metrics(self, source: Arc<dyn MetricsSource>) -> Self {
        Self { service: self.service.metrics(source), ..self }
    }

    /// Gives all errors of the program's operations another shape and status, in place of problem documents.
    ///
    /// The OpenAPI document shows both. To learn the statuses, it calls the function with a sample of each kind of error, so
    /// the function should depend on nothing but its argument. Clients that name `application/problem+json` in `Accept`
    /// still get problem documents, as `/docs`, commands and MCP do.
    pub fn errors<Body: IntoReply>(
        self,
        shape: impl Fn(&OperationError) -> ErrorResponse<Body> + Send + Sync + 'static,
    ) -> Self {
        Self { service: self.service.errors(shape), ..self }
    }

    /// Sets the title, the description, the servers and the tags of the OpenAPI document.
    pub fn document(self, head: DocumentHead) -> Self {
        Self { service: self.service.document(head), ..self }
    }

    /// Adds axum routes for operators, behind the token: reads need the role `read`, all other requests and WebSockets the role
    /// `operate`. Tokens with scopes or with the role `monitor` are refused.
    ///
    /// A handler gets the states from an argument `NodeContext`, and may return an `OperationError`. Operations and Arsenal
    /// keep their paths, with all methods; the log warns of a route that this hides.
    pub fn routes(self, routes: Router) -> Self {
        Self { service: self.service.routes(routes), ..self }
    }

    /// As [`routes`](Self::routes), for routes that anybody may request. A handler identifies the program's own callers with an
    /// argument `Caller<T>`.
    pub fn public_routes(self, routes: Router) -> Self {
        Self { service: self.service.public_routes(routes), ..self }
    }

    /// Puts a tower layer around the program's operations and its own routes. A later layer is outside of an earlier one.
    ///
    /// A layer sees the HTTP requests that the access rules have admitted. It sees neither Arsenal's own routes nor the calls
    /// of MCP, so a rule about who may call belongs into a hook.
    pub fn layer(self, layer: impl HttpLayer) -> Self {
        Self { service: self.service.layer(layer), ..self }
    }

    /// Makes each field of a struct a setting: `page_size` is the flag `--page-size`, the variable `ARSENAL_PAGE_SIZE`, and the
    /// key `page-size` of the configuration file. Doc comments are the help, and `#[param]` has defaults, rules and `secret`.
    ///
    /// The value is a state, and [`Setup::settings`] has it, too. Only the command that serves reads it.
    pub fn settings<T: Parameters + Clone + Sync>(self) -> Self {
        Self { service: self.service.settings::<T>(), ..self }
    }

    /// Adds a background task. It starts when all states are open, and is called again after an error or a panic, with a
    /// growing delay.
    ///
    /// When the program stops and its requests have ended, [`Task::stopped`] resolves for one task after the other, the last
    /// one first. Each has five seconds to return.
    ///
    /// Each node runs the task, but for simulated nodes and the processes of sandboxes.
    pub fn task<F>(self, name: &'static str, work: impl FnMut(Task) -> F + Send + 'static) -> Self
    where
        F: Future<Output: TaskOutcome> + Send + 'static,
    {
        Self { service: self.service.task(name, work), ..self }
    }

    /// Returns the program's own operations, `/docs`, `/openapi.json` and `/metrics` as a router, without
    /// a node; [`Embedding`](crate::Embedding) starts one. The program says who calls, with a `Principal`
    /// among the extensions of each request.
    ///
    /// # Errors
    ///
    /// An operation needs a cluster, or a state is missing or cannot be opened.
    pub async fn router(self) -> Result<Router, StartError> {
        self.service.router().await
    }

    /// Configures each node before it starts: values for `#[state]` parameters of operations,
    /// hooks, and the version of the API. Name, addresses and voters come from the settings. The
    /// function is called for each node that starts in this process, so simulated nodes have their
    /// own states.
    pub fn node(self, equip: impl Fn(NodeBuilder) -> NodeBuilder + Send + Sync + 'static) -> Self {
        let earlier = self.equipment;
        Self { equipment: Arc::new(move |builder| equip(earlier(builder))), ..self }
    }

    /// Declares `Entities`, a `Singleton` or a `Pool`. With a mistake in a declaration, the node does not start.
    #[cfg(feature = "supervisor")]
    pub fn declare(self, declaration: impl Into<arsenal_cluster::supervisor::Declaration>) -> Self {
        let declaration = declaration.into();
        self.node(move |node| node.declare(declaration.clone()))
    }

    /// In a `#[test]`: runs its body on a node of this program, as [`test_cluster`](Self::test_cluster) does.
    #[cfg(all(feature = "simulation", feature = "supervisor"))]
    #[track_caller]
    pub fn test<T>(self, body: impl AsyncFnOnce(crate::TestCluster) -> T) -> T {
        self.test_cluster(1, body)
    }

    /// In a `#[test]`: runs its body in a simulated cluster of this program, whose nodes are called `a`, `b` and so on.
    /// Handles and `testing::call` work there.
    ///
    /// The states are opened once, with a temporary data directory. No port is opened, and no background task runs.
    ///
    /// # Panics
    ///
    /// If a state, a node or a declared child does not start, or in `#[tokio::test]`.
    #[cfg(all(feature = "simulation", feature = "supervisor"))]
    #[track_caller]
    pub fn test_cluster<T>(
        self,
        nodes: usize,
        body: impl AsyncFnOnce(crate::TestCluster) -> T,
    ) -> T {
        crate::testing::run(self.service.into_planned(), self.equipment, nodes, body)
    }

    /// In a test: runs an experiment with so many seeds, like `experiment search`, and panics unless it passes.
    ///
    /// Each seed runs the test again in a new process, up to this call. Results go to the folder `experiments` beside
    /// the built program.
    #[cfg(feature = "search")]
    #[track_caller]
    #[expect(clippy::panic, reason = "that is how a test fails")]
    pub fn search(self, file: impl AsRef<std::path::Path>, seeds: u64) {
        let program = (self.service.into_planned(), self.equipment);
        if let Err(failure) = crate::search::in_test(file.as_ref(), seeds, program) {
            panic!("{failure}");
        }
    }

    /// Parses the command line, and returns the exit code when the command has ended: the node, the
    /// development cluster, or a request to a cluster.
    pub fn run(self) -> ExitCode {
        let arguments: Vec<_> = env::args_os().collect();
        let planned = self.service.into_planned();
        let own = planned.settings.beside(config::TABLE);
        let program = CommandLine::program(self.title, &own);
        #[cfg(feature = "search")]
        if crate::search::is_asked(&arguments) {
            return crate::search::as_command(self.title, &arguments, (planned, self.equipment));
        }
        #[cfg(feature = "search")]
        arsenal_cli::experiments::offer_search(crate::search::OFFER);
        if arsenal_cli::is_ours(&program, &arguments) {
            return arsenal_cli::run(&program, &arguments);
        }
        match CommandLine::read(program, &own, arguments) {
            Ok(command_line) => command_line.execute(self.title, own, (planned, self.equipment)),
            Err(refusal) => {
                // Help and version are errors in `clap`, too. If printing fails, only the exit code
                // remains.
                drop(refusal.print());
                ExitCode::from(u8::try_from(refusal.exit_code()).unwrap_or(2))
            }
        }
    }
}

impl fmt::Debug for Program {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Program").field("title", &self.title).finish_non_exhaustive()
    }
}
