//! One node process of `arsenal dev`, with the outages that an experiment asks for.

use std::{
    io,
    os::unix::process::ExitStatusExt as _,
    path::PathBuf,
    process::{ExitStatus, Stdio},
    sync::Weak,
};

use arsenal_node::outage::Outage;
use rustix::process::{Pid, Signal, kill_process};
use tokio::{
    process::{Child, Command},
    sync::watch,
};

use crate::{lifeline::Lifeline, outages};

pub(super) struct NodeProcess {
    pub(super) program: PathBuf,
    pub(super) arguments: Vec<String>,
    pub(super) lifeline: Weak<Lifeline>,
    pub(super) socket: Option<PathBuf>,
}

impl NodeProcess {
    /// Starts the node in its own process group, so that Ctrl-C in the terminal does not reach it. The
    /// node stops when the lifeline closes.
    pub(super) fn start(&self) -> io::Result<Child> {
        let mut command = std::process::Command::new(&self.program);
        command.args(&self.arguments).stdin(Stdio::null());
        command.envs(self.socket.iter().map(|path| (outages::VARIABLE, path)));
        self.lifeline.upgrade().ok_or(io::ErrorKind::BrokenPipe)?.tie(&mut command)?;
        Command::from(command).process_group(0).kill_on_drop(true).spawn()
    }

    /// Waits until the node ends by other means than an outage, and says how.
    pub(super) async fn watch(
        &self,
        child: Child,
        wanted: watch::Receiver<Option<Outage>>,
    ) -> String {
        match self.follow(child, wanted).await.map(|status| (status.code(), status.signal())) {
            Ok((Some(code), _)) => format!("exit code {code}"),
            Ok((None, signal)) => format!("signal {}", signal.unwrap_or_default()),
            Err(error) => format!("unknown ({error})"),
        }
    }

    async fn follow(
        &self,
        mut child: Child,
        mut wanted: watch::Receiver<Option<Outage>>,
    ) -> io::Result<ExitStatus> {
        let mut is_ending = false;
        loop {
            tokio::select! {
                status = child.wait() => {
                    if !is_ending || wanted.wait_for(|it| *it < Some(Outage::Left)).await.is_err() {
                        return status;
                    }
                    (child, is_ending) = (self.start()?, false);
                }
                changed = wanted.changed() => if changed.is_err() {
                    send(&child, &[Signal::CONT]);
                    return child.wait().await;
                },
            }
            let outage = *wanted.borrow_and_update();
            send(
                &child,
                match outage {
                    Some(Outage::Killed) => &[Signal::KILL],
                    Some(Outage::Left) if !is_ending => &[Signal::CONT, Signal::TERM],
                    Some(Outage::Frozen) => &[Signal::STOP],
                    Some(Outage::Left) | None => &[Signal::CONT],
                },
            );
            is_ending |= outage >= Some(Outage::Left);
        }
    }
}

/// A child has its id until it is waited for, so no other process can get these.
fn send(child: &Child, signals: &[Signal]) {
    let Some(id) = child.id().and_then(|id| Pid::from_raw(id.cast_signed())) else { return };
    for signal in signals {
        _ = kill_process(id, *signal);
    }
}
