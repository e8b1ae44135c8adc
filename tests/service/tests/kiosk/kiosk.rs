//! The program `kiosk`, on a port and in a folder of its own.

use std::{
    fs,
    io::{Read as _, Write as _},
    net::TcpStream,
    path::PathBuf,
    process::{Child, Command},
    time::{Duration, Instant},
};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use tempfile::TempDir;
use ureq::{
    Agent,
    http::{HeaderMap, Request},
};

/// Maximum time for anything that a test waits for.
const WAIT_MAX: Duration = Duration::from_mins(1);

/// The header that makes a request one from another machine.
pub(crate) const OUTSIDE: (&str, &str) = ("via", "proxy");

/// The program before its start. Its folder is its working directory and its home.
pub(crate) struct Plan {
    folder: TempDir,
    command: Command,
}

/// A running program, which is killed when this value is dropped.
pub(crate) struct Kiosk {
    folder: TempDir,
    process: Child,
    address: String,
    /// The header `Authorization` with the main token.
    pub(crate) bearer: String,
}

/// A whole response.
#[derive(Debug)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
    pub(crate) text: String,
}

impl Plan {
    /// Plans a start with these arguments. A variable has the one required setting.
    pub(crate) fn new(arguments: &[&str]) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_kiosk"));
        command.env_clear().env("HOME", folder.path()).current_dir(folder.path()).args(arguments);
        Self { folder, command }
            .variable("ARSENAL_HTTP", "127.0.0.1:0")
            .variable("ARSENAL_DATA_DIR", "data")
            .variable("ARSENAL_SIGN", "News")
    }

    pub(crate) fn variable(mut self, name: &str, value: &str) -> Self {
        self.command.env(name, value);
        self
    }

    pub(crate) fn variant(self, name: &str) -> Self {
        self.variable("KIOSK_VARIANT", name)
    }

    pub(crate) fn file(self, path: &str, text: &str) -> Self {
        let path = self.folder.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
        self
    }

    /// Runs a program that is expected to end by itself, and returns its exit code and all its output.
    pub(crate) fn run(self) -> (i32, String) {
        let mut kiosk = self.spawn();
        (kiosk.exit_code(), kiosk.read("output"))
    }

    pub(crate) fn start(self) -> Kiosk {
        let mut kiosk = self.spawn();
        let output = kiosk.wait_for("output", ", documentation at");
        let (_, rest) = output.split_once("HTTP on http://").unwrap();
        rest.split(',').next().unwrap().clone_into(&mut kiosk.address);
        kiosk.bearer = format!("Bearer {}", kiosk.read("data/token").trim());
        kiosk
    }

    fn spawn(mut self) -> Kiosk {
        let output = fs::File::create(self.folder.path().join("output")).unwrap();
        let process =
            self.command.stdout(output.try_clone().unwrap()).stderr(output).spawn().unwrap();
        Kiosk { folder: self.folder, process, address: String::new(), bearer: String::new() }
    }
}

impl Kiosk {
    pub(crate) fn path(&self, file: &str) -> PathBuf {
        self.folder.path().join(file)
    }

    pub(crate) fn read(&self, file: &str) -> String {
        fs::read_to_string(self.path(file)).unwrap_or_default()
    }

    /// Waits until a file contains a text, and returns the file.
    #[track_caller]
    pub(crate) fn wait_for(&self, file: &str, text: &str) -> String {
        let is_found = eventually(|| self.read(file).contains(text));
        assert!(is_found, "`{text}` is not in {file}: {}", self.read(file));
        self.read(file)
    }

    pub(crate) fn signal(&self, signal: Signal) {
        kill_process(Pid::from_child(&self.process), signal).unwrap();
    }

    pub(crate) fn exit_code(&mut self) -> i32 {
        assert!(eventually(|| self.process.try_wait().unwrap().is_some()), "it does not end");
        self.process.wait().unwrap().code().unwrap()
    }

    pub(crate) fn send(&self, method: &str, path: &str, headers: &[(&str, &str)]) -> Answer {
        self.send_json(method, path, headers, "")
    }

    pub(crate) fn send_json(
        &self,
        method: &str,
        path: &str,
        headers: &[(&str, &str)],
        body: &str,
    ) -> Answer {
        let config = Agent::config_builder().timeout_global(Some(WAIT_MAX)).max_redirects(0);
        let agent = config.http_status_as_error(false).proxy(None).build().new_agent();
        let mut request =
            Request::builder().method(method).uri(format!("http://{}{path}", self.address));
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let response = if body.is_empty() {
            agent.run(request.body(()).unwrap())
        } else {
            agent.run(request.header("content-type", "application/json").body(body).unwrap())
        };
        let (head, mut body) = response.unwrap().into_parts();
        Answer {
            status: head.status.as_u16(),
            headers: head.headers,
            text: body.read_to_string().unwrap(),
        }
    }

    /// Sends a request with the main token.
    pub(crate) fn operate(&self, method: &str, path: &str) -> Answer {
        self.send(method, path, &[("authorization", &self.bearer)])
    }

    /// Creates a named token, and returns its header `Authorization`.
    pub(crate) fn token(&self, name: &str, role: &str, scopes: &[&str]) -> String {
        let body = json!({ "role": role, "scopes": scopes }).to_string();
        let path = format!("/api/v1/access/tokens/{name}");
        let created = self.send_json("POST", &path, &[("authorization", &self.bearer)], &body);
        assert_eq!(created.status, 201, "{created:?}");
        format!("Bearer {}", created.json().get("token").unwrap().as_str().unwrap())
    }

    /// Opens a connection, and sends the head of a request.
    pub(crate) fn begin(&self, method: &str, path: &str, headers: &[(&str, &str)]) -> TcpStream {
        let mut stream = TcpStream::connect(&self.address).unwrap();
        stream.set_read_timeout(Some(WAIT_MAX)).unwrap();
        write!(stream, "{method} {path} HTTP/1.1\r\nhost: {}\r\n", self.address).unwrap();
        for (name, value) in headers {
            write!(stream, "{name}: {value}\r\n").unwrap();
        }
        write!(stream, "\r\n").unwrap();
        stream
    }
}

impl Drop for Kiosk {
    fn drop(&mut self) {
        self.process.kill().ok();
        self.process.wait().ok();
    }
}

impl Answer {
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap()
    }

    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).map(|value| value.to_str().unwrap())
    }
}

/// Reads the head of a response, and no byte more.
pub(crate) fn read_head(stream: &mut TcpStream) -> String {
    let mut head = Vec::new();
    while !head.ends_with(b"\r\n\r\n") {
        let mut byte = [0];
        stream.read_exact(&mut byte).unwrap();
        head.extend(byte);
    }
    String::from_utf8(head).unwrap()
}

/// Returns true as soon as a condition holds, or false after [`WAIT_MAX`].
pub(crate) fn eventually(mut holds: impl FnMut() -> bool) -> bool {
    let start = Instant::now();
    while !holds() {
        if start.elapsed() > WAIT_MAX {
            return false;
        }
        std::thread::sleep(Duration::from_millis(10));
    }
    true
}
