//! The command line, as a script uses it.

use std::{path::Path, process::Command};

use serde_json::Value;

use super::{
    Outcome,
    input::{Given, Input, typed},
};
use crate::harness::{Client, PROGRAM};

/// The program with the settings for one node.
pub(super) struct CommandLine {
    server: String,
    token: String,
    home: std::path::PathBuf,
}

impl CommandLine {
    pub(super) fn new(node: &Client, home: &Path) -> Self {
        Self::at(&format!("http://{}", node.address()), node.token(), home)
    }

    pub(super) fn at(server: &str, token: &str, home: &Path) -> Self {
        Self { server: server.to_owned(), token: token.to_owned(), home: home.to_owned() }
    }

    /// Returns the program without arguments.
    pub(super) fn command(&self) -> Command {
        let mut command = Command::new(PROGRAM);
        command
            .env("ARSENAL_SERVER", &self.server)
            .env("ARSENAL_TOKEN", &self.token)
            .env("HOME", &self.home)
            .env_remove("XDG_CACHE_HOME")
            .env_remove("XDG_CONFIG_HOME");
        command
    }

    /// Calls an operation, and returns the JSON that it prints. A stream prints until it is ended.
    pub(super) fn run(&self, input: &Input) -> Outcome {
        let mut command = self.command();
        let (group, verb) = input.name.split_once('.').unwrap();
        command.args([group, verb, "--output", "json"]);
        if input.is_change() {
            command.arg("--dry-run");
        }
        if input.is_stream && input.is_valid {
            // Nobody waits for the end of a stream.
            command.args(["--timeout", "200ms"]);
        }
        for Given { name, place, value } in &input.values {
            match place.as_str() {
                "path" => command.arg(typed(value)),
                _ if input.secrets.contains(name) => {
                    let file = self.home.join(format!("secret-{name}"));
                    std::fs::write(&file, typed(value)).unwrap();
                    command.arg(format!("--secret={name}={}", file.display()))
                }
                _ => command.arg(format!("--{}={}", name.replace('_', "-"), typed(value))),
            };
        }
        let output = command.output().unwrap();
        let (stdout, stderr) = (text(&output.stdout), text(&output.stderr));
        match output.status.code() {
            Some(0 | 7) if input.is_stream => Ok(Value::Null),
            Some(0 | 7) => Ok(serde_json::from_str(&stdout).unwrap_or(Value::String(stdout))),
            _ => Err(serde_json::from_str(stderr.trim())
                .unwrap_or_else(|_| panic!("{}: {stderr}", input.name))),
        }
    }
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}
