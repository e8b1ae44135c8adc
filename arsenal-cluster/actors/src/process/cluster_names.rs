//! What the cluster knows of names, beyond those that a node gave its processes at their start.

use std::{fmt, sync::OnceLock};

use arsenal_core::error::OperationError;

use super::{ProcessId, ProcessName};

/// The names of a cluster, as one node looks them up for its own processes.
#[doc(hidden)]
pub trait ClusterNames: Send + Sync + 'static {
    /// Returns the process of this node that got the name while it was running.
    fn local(&self, name: &ProcessName) -> Option<u64>;

    /// Returns the process on any node that gets the messages to a name.
    fn first(&self, scope: &str, name: &str) -> Option<ProcessId>;

    /// Returns the error for a name that should have a process and has none at the moment.
    fn missing(&self, name: &ProcessName) -> Option<OperationError>;
}

/// Set once, when the node starts. Without a cluster, there are none.
#[derive(Default)]
pub(super) struct FurtherNames(pub(super) OnceLock<Box<dyn ClusterNames>>);

impl FurtherNames {
    pub(super) fn local(&self, name: &ProcessName) -> Option<u64> {
        self.0.get()?.local(name)
    }

    pub(super) fn missing(&self, name: &ProcessName) -> Option<OperationError> {
        self.0.get()?.missing(name)
    }
}

impl fmt::Debug for FurtherNames {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("FurtherNames")
    }
}
