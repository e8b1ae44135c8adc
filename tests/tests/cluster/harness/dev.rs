//! `arsenal dev`, used through its output like a user does.

use std::path::Path;

use arsenal_test_support::Ports;
use tempfile::TempDir;

use super::{Client, Process, until};

/// A running `arsenal dev --ephemeral`. Its nodes end with it.
pub(crate) struct Dev {
    pub(crate) process: Process,
    ports: Ports,
    folder: TempDir,
}

impl Dev {
    /// Starts the program, and waits for the last line of its start messages.
    pub(crate) fn start(further: &[&str]) -> Self {
        Self::start_with_variables(further, &[])
    }

    /// Like [`Self::start`], with more variables in the environment.
    pub(crate) fn start_with_variables(further: &[&str], variables: &[(&str, &str)]) -> Self {
        let folder = tempfile::Builder::new().prefix("arsenal-e2e-").tempdir().unwrap();
        let ports = Ports::take();
        let (http, listen) = (ports.http(0).to_string(), ports.listen(0).to_string());
        let mut arguments =
            vec!["dev", "--ephemeral", "--http-base", &http, "--listen-base", &listen];
        arguments.extend(further);
        let process = Process::start_with_variables(&arguments, variables, folder.path(), "dev");
        let dev = Self { process, ports, folder };
        dev.until_printed("#/now?sign-in=");
        dev
    }

    /// A client of a node by its index, without a token.
    pub(crate) fn node(&self, number: u16) -> Client {
        Client::new(self.ports.http(number), "")
    }

    /// A directory for files of the test.
    pub(crate) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Waits for a line with this text. Returns the first one, trimmed.
    pub(crate) fn until_printed(&self, text: &str) -> String {
        until(&format!("dev prints `{text}`"), || {
            let output = self.process.output();
            let line = output.lines().find(|line| line.contains(text));
            line.map(|line| line.trim().to_owned()).ok_or_else(|| output.clone())
        })
    }
}
