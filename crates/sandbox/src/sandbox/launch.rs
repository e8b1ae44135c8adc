//! The seam to operating system processes for sandboxes: the program of the node starts them.

use std::{fmt, net::SocketAddr, sync::Arc, time::Duration};

use arsenal_core::{
    error::OperationError,
    membership::{Cluster as _, Member, NodeStatus},
    name::NodeName,
};
use futures_util::future::BoxFuture;
use tokio::time::sleep;

use super::{SandboxId, SandboxLimits, SandboxProgram, Sandboxes};

/// The interval at which a new process is looked for among the members.
const LOOK_EVERY: Duration = Duration::from_millis(50);

/// An operating system process that a node needs for a sandbox. It becomes a node of the cluster.
#[derive(Clone, Debug)]
pub struct LaunchRequest {
    /// The name of the new node.
    pub node: NodeName,
    /// The sandbox that it runs.
    pub sandbox: SandboxId,
    /// The node that starts it.
    pub host: NodeName,
    /// The address at which that node serves other nodes.
    pub join: SocketAddr,
    /// The program to run; the program of this process if absent.
    pub program: Option<SandboxProgram>,
    /// The limits of the sandbox. Those on memory and CPU apply to the process.
    pub limits: SandboxLimits,
}

/// Starts operating system processes for sandboxes. `arsenal-server` has one for its programs.
pub trait SandboxLauncher: fmt::Debug + Send + Sync + 'static {
    /// Checks that a program is allowed, and returns its SHA-256 hash in hex. The error says why it is not.
    fn check<'a>(&'a self, program: &'a SandboxProgram) -> BoxFuture<'a, Result<String, String>>;

    /// Starts a process. The error says why there is none.
    fn launch(
        &self,
        request: LaunchRequest,
    ) -> BoxFuture<'_, Result<Box<dyn SandboxProcess>, String>>;
}

/// A process that was started for a sandbox. It ends when this value is dropped.
pub trait SandboxProcess: Send + 'static {
    /// Waits for the end of the process, and returns the reason.
    fn ended(&mut self) -> BoxFuture<'_, String>;

    /// Asks the process to end, and kills it after this time.
    fn end(&mut self, within: Duration) -> BoxFuture<'_, ()>;

    /// Returns what the process uses.
    fn usage(&self) -> SandboxUsage;
}

/// The resources that a process uses. An unknown number is absent.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct SandboxUsage {
    /// Resident memory in bytes.
    pub memory_bytes: Option<u64>,
    /// CPU time since the last call, in percent of one processor.
    pub cpu_percent: Option<f32>,
}

impl Sandboxes {
    /// Returns what starts operating system processes for sandboxes.
    ///
    /// # Errors
    ///
    /// `conflict` if the program of this node has no such thing.
    pub(super) fn sandbox_launcher(&self) -> Result<Arc<dyn SandboxLauncher>, OperationError> {
        self.launcher.clone().ok_or_else(|| {
            let why = "the program of this node cannot start separate processes for sandboxes";
            OperationError::conflict(why).suggest("use `isolation` = `in_node`")
        })
    }
}

/// Waits until a new process is a node that answers this one.
pub(super) async fn joined(sandboxes: &Sandboxes, node: &NodeName) {
    let is_up = |member: &Member| member.status == NodeStatus::Up;
    while !sandboxes.node.view().member(node.as_str()).is_some_and(is_up) {
        sleep(LOOK_EVERY).await;
    }
}

/// Returns a new name for a node that runs the share of a sandbox on this node.
pub(super) fn node_name(host: &NodeName) -> Result<NodeName, String> {
    let number = getrandom::u32().map_err(|error| error.to_string())?;
    host.for_sandbox(number).ok_or_else(|| {
        format!(
            "the node name `{host}` is too long to be the beginning of the names of its sandbox \
             processes"
        )
    })
}
