//! The builder of a program without a cluster.

use std::{error::Error, process::ExitCode, sync::Arc};

use arsenal_core::{
    answer::IntoReply,
    decode::Parameters,
    error::{ErrorFormat, ErrorResponse, OperationError},
    hooks::Hooks,
    openapi::DocumentHead,
    spec::Version,
    telemetry::MetricsSource,
};
use axum::Router;

use crate::{
    HttpLayer, Setup, StartError, Task, TaskOutcome, command_line,
    equipment::{Planned, Title},
    standalone,
};

/// Serves every operation that is linked into the calling program, until it is asked to stop. Reads the
/// settings from the command line, the environment and a file, and returns the exit code.
///
/// To give the operations a state, use [`Program`].
pub fn run() -> ExitCode {
    Program::new().run()
}

/// A program with every operation that is linked into it, and with what they need.
#[derive(Debug)]
#[must_use = "the program runs only when `run` is called"]
pub struct Program {
    title: Option<Title>,
    planned: Planned,
}

impl Program {
    /// Creates the program without states and hooks.
    #[expect(clippy::new_without_default, reason = "a program is created to be run")]
    pub fn new() -> Self {
        Self { title: None, planned: Planned::default() }
    }

    /// Sets the name and the version for `--version`, errors, the documentation and the default data
    /// folder. The defaults are the name of the running file, and the version of the package with the
    /// operations.
    pub fn called(self, name: &'static str, version: &'static str) -> Self {
        Self { title: Some(Title { name, version }), ..self }
    }

    /// Adds the value for arguments `#[state] x: T`. Each call gets a clone.
    pub fn state<T: Clone + Send + Sync + 'static>(mut self, value: T) -> Self {
        self.planned.add(value);
        self
    }

    /// As [`state`](Self::state), for a value that has to be opened, such as a database. The function
    /// runs when the program starts to serve, and not for its other commands. If it fails, the program
    /// ends with its error.
    pub fn state_from<T, E, F>(mut self, open: impl FnOnce(Setup) -> F + Send + 'static) -> Self
    where
        T: Clone + Send + Sync + 'static,
        E: Into<Box<dyn Error + Send + Sync>>,
        F: Future<Output = Result<T, E>> + Send + 'static,
    {
        self.planned.add_later(open);
        self
    }

    /// Sets the hooks that run before and after operations.
    pub fn hooks(mut self, hooks: Hooks) -> Self {
        self.planned.equipment.hooks = Some(hooks);
        self
    }

    /// Sets the version of the API, which applies to requests that name none. By default, this is the
    /// newest version that an operation names in `since`.
    pub fn api_version(mut self, version: Version) -> Self {
        self.planned.equipment.api_version = Some(version);
        self
    }

    /// Adds a source of `/metrics`.
    pub fn metrics(mut self, source: Arc<dyn MetricsSource>) -> Self {
        self.planned.equipment.metrics.push(source);
        self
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
        self.state(ErrorFormat::new(shape))
    }

    /// Sets the title, the description, the servers and the tags of the OpenAPI document.
    pub fn document(self, head: DocumentHead) -> Self {
        self.state(head)
    }

    /// Adds axum routes for operators, behind the token: reads need the role `read`, all other requests and WebSockets the role
    /// `operate`. Tokens with scopes or with the role `monitor` are refused.
    ///
    /// A handler gets the states from an argument `NodeContext`, and may return an `OperationError`. Operations and Arsenal
    /// keep their paths, with all methods; the log warns of a route that this hides.
    pub fn routes(mut self, routes: Router) -> Self {
        self.planned.routes.closed.push(routes);
        self
    }

    /// As [`routes`](Self::routes), for routes that anybody may request. A handler identifies the program's own callers with an
    /// argument `Caller<T>`.
    pub fn public_routes(mut self, routes: Router) -> Self {
        self.planned.routes.public.push(routes);
        self
    }

    /// Puts a tower layer around the program's operations and its own routes. A later layer is outside of an earlier one.
    ///
    /// A layer sees the HTTP requests that the access rules have admitted. It sees neither Arsenal's own routes nor the calls
    /// of MCP, so a rule about who may call belongs into a hook.
    pub fn layer(mut self, layer: impl HttpLayer) -> Self {
        self.planned.routes.layers.push(Arc::new(layer));
        self
    }

    /// Makes each field of a struct a setting: `page_size` is the flag `--page-size`, the variable `ARSENAL_PAGE_SIZE`, and the
    /// key `page-size` of the configuration file. Doc comments are the help, and `#[param]` has defaults, rules and `secret`.
    ///
    /// The value is a state, and [`Setup::settings`] has it, too. Only the command that serves reads it.
    pub fn settings<T: Parameters + Clone + Sync>(mut self) -> Self {
        self.planned.settings.add::<T>();
        self
    }

    /// Adds a background task. It starts when all states are open, and is called again after an error or a panic, with a
    /// growing delay.
    ///
    /// When the program stops and its requests have ended, [`Task::stopped`] resolves for one task after the other, the last
    /// one first. Each has five seconds to return.
    pub fn task<F>(
        mut self,
        name: &'static str,
        work: impl FnMut(Task) -> F + Send + 'static,
    ) -> Self
    where
        F: Future<Output: TaskOutcome> + Send + 'static,
    {
        self.planned.tasks.add(name, work);
        self
    }

    /// Reads the command line, and returns the exit code when the program has ended.
    pub fn run(self) -> ExitCode {
        command_line::run(self.title.unwrap_or_else(Title::of_program), self.planned)
    }

    /// Returns the operations, `/docs`, `/openapi.json` and `/metrics` as a router for an axum program, to
    /// nest under any prefix or to merge. Unknown paths are left to that program.
    ///
    /// The router has no log and no tokens. The program says who calls, with a `Principal` among the
    /// extensions of each request; without one, all closed operations and routes answer with 401.
    ///
    /// The program's routes and layers are included. Its settings come from variables alone, and its tasks run until the
    /// router is dropped.
    ///
    /// # Errors
    ///
    /// The operations cannot be served together, or a state is missing or cannot be opened.
    pub async fn router(self) -> Result<Router, StartError> {
        standalone::router(self.title.unwrap_or_else(Title::of_program), self.planned).await
    }

    /// Returns the states, hooks and metrics, for a crate of Arsenal that starts the nodes itself.
    #[doc(hidden)]
    pub fn into_planned(self) -> Planned {
        self.planned
    }
}
