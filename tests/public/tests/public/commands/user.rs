//! A user of the public at a command line, who has a home of their own and no token of Arsenal.

use std::{
    fs,
    io::{self, Read as _, Write as _},
    net::{Shutdown, TcpListener, TcpStream},
    path::PathBuf,
    process::{Command, Stdio},
    sync::{Arc, Mutex},
    thread,
};

use serde_json::Value;
use tempfile::TempDir;

use crate::server::Gallery;

/// A user with a server.
pub(super) struct User {
    pub(super) home: TempDir,
    /// The address that commands ask.
    pub(super) server: String,
    /// The variables of the next commands.
    pub(super) variables: Vec<(&'static str, String)>,
}

/// A command that has ended.
#[derive(Debug)]
pub(super) struct Ended {
    code: Option<i32>,
    pub(super) stdout: String,
    pub(super) stderr: String,
}

/// Starts a server that treats this machine as the public, and whose errors have a shape of their own.
pub(super) fn gallery() -> Gallery {
    Gallery::start_with(&[("ARSENAL_NO_LOCAL_READS", "true"), ("GALLERY_ERRORS", "1")])
}

impl User {
    pub(super) fn of(server: &str) -> Self {
        let user = Self {
            home: TempDir::new().unwrap(),
            server: server.to_owned(),
            variables: Vec::new(),
        };
        fs::create_dir(user.path("")).unwrap();
        user
    }

    /// Returns a user who is signed in as `ada`.
    pub(super) fn ada(server: &str) -> Self {
        let user = Self::of(server);
        user.run_with_input("account sign-in --name ada --secret password=-", "password-of-ada")
            .ok();
        user
    }

    /// Returns a path in the folder in which the commands run.
    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.home.path().join("work").join(name)
    }

    /// Returns the sorted names in that folder.
    pub(super) fn files(&self) -> Vec<String> {
        let entries = fs::read_dir(self.path("")).unwrap();
        let mut names: Vec<_> =
            entries.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
        names.sort();
        names
    }

    /// Prepares a command, whose words are separated by single spaces.
    pub(super) fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_gallery"));
        command.args(line.split(' ')).current_dir(self.path("")).env_clear();
        command.env("HOME", self.home.path()).env("ARSENAL_SERVER", &self.server);
        command.envs(self.variables.iter().cloned());
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    pub(super) fn run(&self, line: &str) -> Ended {
        self.run_with_input(line, "")
    }

    pub(super) fn run_with_input(&self, line: &str, input: &str) -> Ended {
        let mut process = self.command(line).spawn().unwrap();
        process.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
        let output = process.wait_with_output().unwrap();
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
        Ended {
            code: output.status.code(),
            stdout: text(output.stdout),
            stderr: text(output.stderr),
        }
    }

    /// Returns the result of a command that must succeed.
    #[track_caller]
    pub(super) fn json(&self, line: &str) -> Value {
        serde_json::from_str(&self.run(&format!("{line} -o json")).ok().stdout).unwrap()
    }
}

impl Ended {
    #[track_caller]
    pub(super) fn ok(self) -> Self {
        assert_eq!(self.code, Some(0), "{self:?}");
        self
    }

    /// Returns the message of a command that must have this exit code, and this text in its message.
    #[track_caller]
    pub(super) fn fails(self, code: i32, text: &str) -> String {
        assert!(self.code == Some(code) && self.stderr.contains(text), "{self:?}");
        self.stderr
    }
}

/// A proxy in front of a server, which records what clients send.
pub(super) struct Recorder {
    pub(super) address: String,
    sent: Arc<Mutex<Vec<u8>>>,
}

impl Recorder {
    pub(super) fn before(gallery: &Gallery) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let recorder = Self {
            address: format!("http://{}", listener.local_addr().unwrap()),
            sent: Arc::default(),
        };
        let target = gallery.address.trim_start_matches("http://").to_owned();
        let sent = Arc::clone(&recorder.sent);
        thread::spawn(move || {
            for client in listener.incoming() {
                let sent = Arc::clone(&sent);
                let server = TcpStream::connect(&target).unwrap();
                thread::spawn(move || relay(&client.unwrap(), &server, &sent));
            }
        });
        recorder
    }

    /// Returns the last request that begins with a text, such as `GET /me `, up to the end of its headers.
    #[track_caller]
    pub(super) fn last(&self, beginning: &str) -> String {
        let sent = String::from_utf8(self.sent.lock().unwrap().clone()).unwrap();
        let (_, rest) = sent.rsplit_once(beginning).unwrap();
        rest.split_once("\r\n\r\n").unwrap().0.to_owned()
    }
}

/// Passes bytes in both directions until the client has gone.
fn relay(mut client: &TcpStream, mut server: &TcpStream, sent: &Mutex<Vec<u8>>) {
    thread::scope(|scope| {
        scope.spawn(move || io::copy(&mut server, &mut client));
        let mut buffer = [0; 4096];
        while let Ok(count @ 1..) = client.read(&mut buffer) {
            sent.lock().unwrap().extend(&buffer[..count]);
            server.write_all(&buffer[..count]).unwrap();
        }
        server.shutdown(Shutdown::Both).ok();
    });
}
