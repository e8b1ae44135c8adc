//! The program `gallery`, on a port and in a folder of its own, and requests to it.

use std::{
    fs,
    io::{BufRead as _, BufReader},
    path::PathBuf,
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use serde_json::Value;
use tempfile::TempDir;
use ureq::{
    Agent,
    http::{self, HeaderMap},
};

/// The longest wait for an answer or a state.
pub(crate) const WAIT_MAX: Duration = Duration::from_mins(1);

/// A running program, which is killed when this value is dropped.
pub(crate) struct Gallery {
    process: Child,
    /// The data directory.
    pub(crate) folder: TempDir,
    /// `http://127.0.0.1:PORT`.
    pub(crate) address: String,
    /// The token of its operators.
    pub(crate) token: String,
}

/// A request that is being written.
pub(crate) struct Request {
    head: http::request::Builder,
    body: Option<Vec<u8>>,
}

/// A response with its whole body.
#[derive(Debug)]
pub(crate) struct Response {
    pub(crate) status: u16,
    pub(crate) headers: HeaderMap,
    pub(crate) body: Vec<u8>,
}

impl Gallery {
    pub(crate) fn start() -> Self {
        Self::start_with(&[])
    }

    /// Starts the program with these variables.
    pub(crate) fn start_with(variables: &[(&str, &str)]) -> Self {
        let folder = TempDir::new().unwrap();
        let mut command = Command::new(env!("CARGO_BIN_EXE_gallery"));
        command.env_clear().env("HOME", folder.path()).env("ARSENAL_DATA_DIR", folder.path());
        command.env("ARSENAL_HTTP", "127.0.0.1:0").envs(variables.iter().copied());
        let mut process = command.stderr(Stdio::piped()).spawn().unwrap();
        let mut lines =
            BufReader::new(process.stderr.take().unwrap()).lines().map_while(Result::ok);
        let mut log = String::new();
        let address = lines.find_map(|line| {
            log.push_str(&line);
            line.split_once("HTTP on ")?.1.split(',').next().map(str::to_owned)
        });
        assert!(address.is_some(), "the program has not started: {log}");
        std::thread::spawn(move || lines.for_each(drop));
        let token = fs::read_to_string(folder.path().join("token")).unwrap().trim().to_owned();
        Self { process, folder, address: address.unwrap(), token }
    }

    /// Begins a request from this machine, such as `GET /me`.
    pub(crate) fn local(&self, line: &str) -> Request {
        let (method, path) = line.split_once(' ').unwrap();
        Request {
            head: http::Request::builder().method(method).uri(format!("{}{path}", self.address)),
            body: None,
        }
    }

    /// Begins a request of the public, which comes through a proxy.
    pub(crate) fn request(&self, line: &str) -> Request {
        self.local(line).header("via", "1.1 proxy")
    }

    /// Begins a request of an operator.
    pub(crate) fn operator(&self, line: &str) -> Request {
        self.request(line).header("authorization", &format!("Bearer {}", self.token))
    }

    /// Returns the names in a folder of the data directory.
    pub(crate) fn files_in(&self, folder: &str) -> Vec<PathBuf> {
        let entries = fs::read_dir(self.folder.path().join(folder)).unwrap();
        entries.map(|entry| entry.unwrap().file_name().into()).collect()
    }
}

impl Drop for Gallery {
    fn drop(&mut self) {
        self.process.kill().ok();
        self.process.wait().ok();
    }
}

impl Request {
    pub(crate) fn header(self, name: &str, value: &str) -> Self {
        Self { head: self.head.header(name, value), ..self }
    }

    /// Adds the token of a member.
    pub(crate) fn by(self, member: &str) -> Self {
        self.header("authorization", &format!("Token token-of-{member}"))
    }

    pub(crate) fn body(self, media_type: &str, body: impl Into<Vec<u8>>) -> Self {
        Self { body: Some(body.into()), ..self.header("content-type", media_type) }
    }

    pub(crate) fn json(self, body: &Value) -> Self {
        self.body("application/json", body.to_string())
    }

    pub(crate) fn form(self, body: &str) -> Self {
        self.body("application/x-www-form-urlencoded", body)
    }

    pub(crate) fn send(self) -> Response {
        self.try_send().unwrap()
    }

    pub(crate) fn try_send(self) -> Result<Response, ureq::Error> {
        let config = Agent::config_builder().timeout_global(Some(WAIT_MAX)).max_redirects(0);
        let agent = config.http_status_as_error(false).proxy(None).build().new_agent();
        let response = match self.body {
            Some(body) => agent.run(self.head.body(body).unwrap())?,
            None => agent.run(self.head.body(()).unwrap())?,
        };
        let (head, mut body) = response.into_parts();
        Ok(Response {
            status: head.status.as_u16(),
            headers: head.headers,
            body: body.read_to_vec()?,
        })
    }
}

impl Response {
    pub(crate) fn text(&self) -> &str {
        str::from_utf8(&self.body).unwrap()
    }

    pub(crate) fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap()
    }

    /// Returns the JSON of a response that must have this status.
    #[track_caller]
    pub(crate) fn expect(&self, status: u16) -> Value {
        assert_eq!(self.status, status, "{}", self.text());
        self.json()
    }

    /// Returns the value of a header; empty if the response lacks it.
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.get(name).map_or("", |value| str::from_utf8(value.as_bytes()).unwrap())
    }
}

/// Waits until a condition holds.
#[track_caller]
pub(crate) fn wait_until(what: &str, mut holds: impl FnMut() -> bool) {
    let start = Instant::now();
    while !holds() {
        assert!(start.elapsed() < WAIT_MAX, "waited in vain until {what}");
        std::thread::sleep(Duration::from_millis(10));
    }
}
