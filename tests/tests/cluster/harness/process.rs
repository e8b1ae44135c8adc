//! An operating system process that a test has started, and ends by its id.

use std::{
    fs::{self, File},
    io::PipeReader,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    thread,
};

use super::until;

/// The program under test.
pub(crate) const PROGRAM: &str = env!("CARGO_BIN_EXE_arsenal-under-test");

/// A running program. It is killed when dropped, even if it is frozen.
pub(crate) struct Process {
    child: Child,
    output: PathBuf,
}

impl Process {
    /// Starts the program under test with these arguments. Its output goes to a file in the
    /// directory.
    pub(crate) fn start<A: AsRef<str>>(arguments: &[A], folder: &Path, label: &str) -> Self {
        Self::start_with_variables(arguments, &[], folder, label)
    }

    /// Like [`Self::start`], with more variables in the environment.
    pub(crate) fn start_with_variables<A: AsRef<str>>(
        arguments: &[A],
        variables: &[(&str, &str)],
        folder: &Path,
        label: &str,
    ) -> Self {
        let mut command = Command::new(PROGRAM);
        command.args(arguments.iter().map(AsRef::as_ref)).envs(variables.iter().copied());
        Self::spawn(command, folder, label)
    }

    /// Starts the program under test with its output in a pipe that is not read.
    pub(crate) fn start_unread<A: AsRef<str>>(
        arguments: &[A],
        folder: &Path,
    ) -> (Self, PipeReader) {
        let (reader, writer) = std::io::pipe().unwrap();
        let mut command = Command::new(PROGRAM);
        command.args(arguments.iter().map(AsRef::as_ref));
        command.env("ARSENAL_LIFELINE", "0").env("TMPDIR", folder).stdin(Stdio::piped());
        command.stdout(writer.try_clone().unwrap()).stderr(writer);
        (Self { child: command.spawn().unwrap(), output: folder.join("unread") }, reader)
    }

    /// Runs a command line as pasted into a shell.
    pub(crate) fn start_line(line: &str, folder: &Path, label: &str) -> Self {
        let mut command = Command::new("sh");
        command.args(["-c", line]);
        Self::spawn(command, folder, label)
    }

    /// If the test itself is killed, the pipe breaks and the node ends, as in `arsenal dev`.
    fn spawn(mut command: Command, folder: &Path, label: &str) -> Self {
        let output = folder.join(format!("{label}.output"));
        let file = File::options().create(true).append(true).open(&output).unwrap();
        let child = command
            .env("ARSENAL_LIFELINE", "0")
            .env("TMPDIR", folder)
            .stdin(Stdio::piped())
            .stdout(file.try_clone().unwrap())
            .stderr(file)
            .spawn()
            .unwrap();
        Self { child, output }
    }

    pub(crate) fn id(&self) -> u32 {
        self.child.id()
    }

    /// The resident memory in bytes; `None` on systems without `/proc`.
    pub(crate) fn resident_bytes(&self) -> Option<u64> {
        let status = fs::read_to_string(format!("/proc/{}/status", self.id())).ok()?;
        let line = status.lines().find(|line| line.starts_with("VmRSS:"))?;
        Some(line.split_whitespace().nth(1)?.parse::<u64>().ok()? << 10)
    }

    /// The output so far.
    pub(crate) fn output(&self) -> String {
        fs::read_to_string(&self.output).unwrap_or_default()
    }

    /// Sends a signal: `TERM`, `STOP`, …
    pub(crate) fn signal(&self, signal: &str) {
        assert!(send(signal, self.id()), "{signal} could not be sent to {}", self.id());
    }

    /// Checks that each thread is stopped: a signal takes effect with a delay. On systems without
    /// `/proc`, the threads count as stopped.
    pub(crate) fn is_stopped(&self) -> Result<(), String> {
        let threads = fs::read_dir(format!("/proc/{}/task", self.id())).into_iter().flatten();
        for thread in threads.flatten() {
            let stat = fs::read_to_string(thread.path().join("stat")).unwrap_or_default();
            let state = stat.rsplit(')').next().unwrap_or_default().trim_start();
            if !state.starts_with('T') {
                return Err(stat);
            }
        }
        Ok(())
    }

    /// `kill -9`, and waits until the process has ended.
    pub(crate) fn kill(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    /// Waits until the process ends by itself. Returns `None` if a signal ended it.
    pub(crate) fn exit_code(&mut self) -> Option<i32> {
        let status = until("the program ended", || {
            self.child.try_wait().unwrap().ok_or_else(|| String::from("it runs"))
        });
        status.code()
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
        if thread::panicking() {
            eprintln!("--- {}\n{}", self.output.display(), self.output());
        }
    }
}

/// Sends a signal to a process by its id. Returns true if the process exists.
pub(crate) fn send(signal: &str, id: u32) -> bool {
    // The built-in `kill` of the shell: not every machine has the program.
    let mut kill = Command::new("sh");
    kill.args(["-c", &format!("kill -{signal} {id}")]).stderr(Stdio::null());
    kill.status().unwrap().success()
}

/// True if a process with this id exists. Zombies do not count.
pub(crate) fn is_running(id: u32) -> bool {
    let status = fs::read_to_string(format!("/proc/{id}/stat")).unwrap_or_default();
    let is_zombie = status.rsplit_once(") ").is_some_and(|(_, rest)| rest.starts_with('Z'));
    send("0", id) && !is_zombie
}
