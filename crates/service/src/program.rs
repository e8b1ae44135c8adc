//! The builder of a program without a cluster.

use std::{error::Error, process::ExitCode, sync::Arc};

use arsenal_core::{
    error::{ErrorFormat, ErrorResponse, OperationError},
    hooks::Hooks,
    openapi::DocumentHead,
    schemars::JsonSchema,
    serde::Serialize,
    spec::Version,
    telemetry::MetricsSource,
};
use axum::Router;

use crate::{
    Setup, StartError, command_line,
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
    pub fn errors<Body: Serialize + JsonSchema>(
        self,
        shape: impl Fn(&OperationError) -> ErrorResponse<Body> + Send + Sync + 'static,
    ) -> Self {
        self.state(ErrorFormat::new(shape))
    }

    /// Sets the title, the description, the servers and the tags of the OpenAPI document.
    pub fn document(self, head: DocumentHead) -> Self {
        self.state(head)
    }

    /// Reads the command line, and returns the exit code when the program has ended.
    pub fn run(self) -> ExitCode {
        command_line::run(self.title.unwrap_or_else(Title::of_program), self.planned)
    }

    /// Returns the operations, `/docs`, `/openapi.json` and `/metrics` as a router for an axum program, to
    /// nest under any prefix or to merge. Unknown paths are left to that program.
    ///
    /// The router has no settings, log or tokens. The program says who calls, with a `Principal` among the
    /// extensions of each request; without one, all operations answer with 401.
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
