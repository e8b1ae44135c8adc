//! The start of Arsenal inside of a program.

use std::{
    fmt,
    io::{self, Write as _},
    net::SocketAddr,
    sync::mpsc,
    thread,
};

use anyhow::anyhow;
use arsenal_actors::recording::is_disabled;
use arsenal_core::{
    answer::IntoReply,
    error::{ErrorResponse, OperationError},
    openapi::DocumentHead,
};
use arsenal_service::{Program, StartError, settings::Flags};
use axum::Router;
use tokio::runtime::{Builder, Handle, Runtime};

use super::{
    Observing,
    config::{Config, ServedBy},
    serving::Guest,
};

/// Serves the dashboard for the actors of this program, and prints one line with its address. Call it once, in `main`.
///
/// The address is that in `ARSENAL_HTTP`, or else the first free port from `127.0.0.1:4000` on. If Arsenal cannot start, the
/// line says why, and the program goes on without it. [`Observer`] returns that error instead.
///
/// With `ARSENAL_DISABLED=true`, this function and `#[observed]` do nothing.
pub fn observe() {
    if is_disabled() {
        return;
    }
    let mut notes = Vec::new();
    let line =
        match Observer::new().run(ServedBy::Arsenal, Guest::serve, &mut |note| notes.push(note)) {
            Ok(observing) => format!("Arsenal: {}", observing.sign_in_url()),
            Err(error) => format!("Arsenal is off: {error}"),
        };
    drop(writeln!(io::stderr(), "{line}"));
    // These warnings are in the log too, but the program may have no subscriber.
    notes.extend(arsenal_service::warnings_of_replaced_operations());
    notes.into_iter().for_each(print_note);
}

/// Prints to the standard error, because the standard output belongs to the program. A closed standard error is no reason to
/// panic, as `eprintln!` would.
fn print_note(note: impl fmt::Display) {
    drop(writeln!(io::stderr(), "Arsenal: {note}"));
}

/// Starts Arsenal as [`observe`] does, with other settings. Settings that have no method here come from `ARSENAL_*`
/// variables, and from the file in `ARSENAL_CONFIG`.
#[must_use = "Arsenal starts only when `start` or `router` is called"]
pub struct Observer {
    flags: Flags,
    program: Program,
}

impl Observer {
    /// Creates the default settings.
    #[expect(clippy::new_without_default, reason = "it is created to be started")]
    pub fn new() -> Self {
        Self { flags: Flags::default(), program: Program::new() }
    }

    /// Sets the address of the dashboard. With port 0, the operating system chooses one.
    pub fn http(self, address: SocketAddr) -> Self {
        self.with_setting("http", address.to_string())
    }

    /// Samples the CPU time all the time, so that a profile can show a moment of the last 15 minutes.
    #[cfg(feature = "profiles")]
    pub fn always_profile(self) -> Self {
        self.with_setting("always-profile", "true")
    }

    /// Allows experiments to kill and pause actors, and to delay and drop their messages.
    #[cfg(feature = "experiments")]
    pub fn allow_faults(self) -> Self {
        self.with_setting("allow-faults", "true")
    }

    /// Adds the value for arguments `#[state] x: T` of operations. Each call gets a clone.
    pub fn state<T: Clone + Send + Sync + 'static>(self, value: T) -> Self {
        Self { program: self.program.state(value), ..self }
    }

    /// Gives all errors of the program's operations another shape and status, as [`Program::errors`](crate::Program::errors) does.
    pub fn errors<Body: IntoReply>(
        self,
        shape: impl Fn(&OperationError) -> ErrorResponse<Body> + Send + Sync + 'static,
    ) -> Self {
        Self { program: self.program.errors(shape), ..self }
    }

    /// Sets the title, the description, the servers and the tags of the OpenAPI document.
    pub fn document(self, head: DocumentHead) -> Self {
        Self { program: self.program.document(head), ..self }
    }

    /// Starts Arsenal on a port of its own. Prints only warnings, such as of unused settings. With `ARSENAL_DISABLED`,
    /// it starts nothing, and [succeeds](Observing::is_disabled).
    ///
    /// # Errors
    ///
    /// The settings are not valid, the port is taken, or the operations cannot be served together.
    pub fn start(self) -> Result<Observing, StartError> {
        if is_disabled() {
            return Ok(Observing::disabled());
        }
        self.run(ServedBy::Arsenal, Guest::serve, &mut print_note)
    }

    /// Starts Arsenal, and returns its routes to nest into the router of the program. The routes then run on the
    /// runtime of the program, and do not answer while that runtime is blocked.
    ///
    /// Changes need the token. So do reads, unless the server provides `ConnectInfo<SocketAddr>` and the client is on
    /// this machine. With `ARSENAL_DISABLED`, there are no routes.
    ///
    /// # Errors
    ///
    /// The settings are not valid, or the operations cannot be served together.
    pub fn router(self) -> Result<Router, StartError> {
        if is_disabled() {
            return Ok(Router::new());
        }
        self.run(ServedBy::Program, |guest| Ok(guest.router()), &mut print_note)
    }

    /// Replaces the value of a setting.
    fn with_setting(self, key: &'static str, value: impl Into<String>) -> Self {
        Self { flags: self.flags.without(key).with(key, value.into()), ..self }
    }

    /// Starts the thread of Arsenal, and waits until the node has started there and `open` has made it reachable.
    fn run<T: Send + 'static>(
        self,
        served_by: ServedBy,
        open: fn(&mut Guest) -> Result<T, StartError>,
        on_note: &mut dyn FnMut(String),
    ) -> Result<T, StartError> {
        let config = Config::load(&self.flags, served_by)?;
        config.unused.iter().cloned().for_each(&mut *on_note);
        #[cfg(feature = "tls")]
        if let Some(warning) = arsenal_http::providers::warning_of_two_providers() {
            on_note(warning.to_owned());
        }
        let program_runtime = Handle::try_current().ok();
        let (outcome_sender, outcome_receiver) = mpsc::channel();
        let life_of_thread = move || match self.start_on_this_thread(config, program_runtime, open)
        {
            Ok(started) => {
                drop(outcome_sender.send(Ok(started.opened)));
                // The runtime has only this thread, so it runs the tasks of the guest only while it is blocked on.
                started.runtime.block_on(std::future::pending::<()>());
                drop(started.guest);
            }
            Err(error) => drop(outcome_sender.send(Err(error))),
        };
        let spawned = thread::Builder::new().name(String::from("arsenal")).spawn(life_of_thread);
        spawned.map_err(|error| anyhow!(error).context("cannot start a thread"))?;
        outcome_receiver.recv().map_err(|_disconnected| anyhow!("its thread has panicked"))?
    }

    /// Creates a runtime for the current thread, starts the node on that runtime, and calls `open`.
    fn start_on_this_thread<T>(
        self,
        config: Config,
        program_runtime: Option<Handle>,
        open: fn(&mut Guest) -> Result<T, StartError>,
    ) -> Result<Started<T>, StartError> {
        let runtime = Builder::new_current_thread().thread_name("arsenal").enable_all().build();
        let runtime = runtime.map_err(anyhow::Error::new)?;
        let starting =
            Guest::start(self.flags, config, self.program.into_planned(), program_runtime);
        let mut guest = runtime.block_on(starting)?;
        // `open` does not wait, but it spawns tasks, which needs the runtime.
        let opened = runtime.block_on(async { open(&mut guest) })?;
        Ok(Started { runtime, guest, opened })
    }
}

/// A node that has started on the thread of Arsenal.
struct Started<T> {
    runtime: Runtime,
    guest: Guest,
    /// The way in which the program reaches the node: an address or a router.
    opened: T,
}

impl fmt::Debug for Observer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Observer").field("flags", &self.flags).finish_non_exhaustive()
    }
}
