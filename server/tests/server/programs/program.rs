//! Starts the program, sends requests to it, and ends it in any case.

use std::{
    fs,
    io::{Read as _, Write as _},
    net::TcpStream,
    process::{Child, Command, Stdio},
    time::Duration,
};

use arsenal_test_support::reserved_port;
use tempfile::NamedTempFile;

/// Maximum time to wait for any state.
const PATIENCE: Duration = Duration::from_secs(30);

/// A running program, which is killed when this value is dropped.
pub(crate) struct Program {
    child: Child,
    /// Its standard error. A pipe would not end while a process lives that the program has started.
    errors: Option<NamedTempFile>,
}

impl Program {
    pub(crate) fn start(arguments: &[&str]) -> Self {
        let errors = NamedTempFile::new().unwrap();
        let mut program = Self::start_with_errors_to(errors.reopen().unwrap().into(), arguments);
        program.errors = Some(errors);
        program
    }

    /// Starts the program with another standard error.
    pub(crate) fn start_with_errors_to(errors: Stdio, arguments: &[&str]) -> Self {
        let child = Command::new(env!("CARGO_BIN_EXE_arsenal"))
            .args(arguments)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(errors)
            .spawn()
            .unwrap();
        Self { child, errors: None }
    }

    /// Sends SIGTERM to the program.
    pub(crate) fn terminate(&self) {
        let id = self.child.id().to_string();
        assert!(Command::new("kill").args(["-TERM", &id]).status().unwrap().success());
    }

    /// Kills the program.
    pub(crate) fn kill(&mut self) {
        self.child.kill().unwrap();
    }

    /// Waits for the end of the program and returns its exit code; `None` if a signal ended it.
    pub(crate) fn exit_code(&mut self) -> Option<i32> {
        until("the program ended", || self.child.try_wait().unwrap().is_some());
        self.child.wait().unwrap().code()
    }

    /// Returns the standard error output of the program, after its end.
    pub(crate) fn errors(&self) -> String {
        fs::read_to_string(self.errors.as_ref().unwrap()).unwrap()
    }
}

impl Drop for Program {
    #[expect(clippy::print_stderr, reason = "shown with the failure of the test")]
    fn drop(&mut self) {
        drop(self.child.kill());
        let status = self.child.wait();
        // A timeout alone does not tell whether the program was slow or has ended, and why.
        if std::thread::panicking() && self.errors.is_some() {
            eprintln!("--- the program ended with {status:?}:\n{}", self.errors());
        }
    }
}

/// Sends a `GET` request and returns the whole response; empty if the port is closed.
pub(crate) fn get(port: u16, path: &str) -> String {
    request(port, &format!("GET {path} HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n"))
}

/// Sends a request and returns the whole response; empty if the port is closed.
pub(crate) fn request(port: u16, text: &str) -> String {
    let mut answer = String::new();
    if let Ok(mut stream) = TcpStream::connect(("127.0.0.1", port)) {
        stream.set_read_timeout(Some(PATIENCE)).unwrap();
        if stream.write_all(text.as_bytes()).is_ok() {
            drop(stream.read_to_string(&mut answer));
        }
    }
    answer
}

/// Returns ports that nothing else takes while the tests run.
pub(crate) fn free_ports<const COUNT: usize>() -> [u16; COUNT] {
    [(); COUNT].map(|()| reserved_port())
}

/// Waits for a state, for a limited time.
#[expect(clippy::disallowed_methods, reason = "real processes, without runtime and simulation")]
pub(crate) fn until(what: &str, mut is_so: impl FnMut() -> bool) {
    let start = std::time::Instant::now();
    while !is_so() {
        assert!(start.elapsed() < PATIENCE, "timed out waiting until {what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}
