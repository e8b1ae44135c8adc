//! A running node.

use std::{fmt, sync::Arc, time::Duration};

use arsenal_core::context::NodeParts;
use arsenal_runtime::start::Running;

use super::NodeRuntime;

/// A running node. Dropping it ends its tasks and kills its processes.
pub struct Node {
    running: Running,
    runtime: Arc<NodeRuntime>,
}

impl Node {
    /// Returns the runtime of the node.
    pub const fn runtime(&self) -> &Arc<NodeRuntime> {
        &self.runtime
    }

    forward! { (.running) => Running;
        fn parts() -> &Arc<NodeParts>;
        async fn until_formed(patience: Duration);
        fn leave() -> impl Future<Output = ()> + Send + use<>;
        fn leave_within(grace: Duration) -> impl Future<Output = ()> + Send + use<>;
    }
}

#[doc(hidden)]
impl From<Running> for Node {
    fn from(running: Running) -> Self {
        Self { runtime: NodeRuntime::with(&running.parts().services), running }
    }
}

#[doc(hidden)]
impl AsRef<Running> for Node {
    fn as_ref(&self) -> &Running {
        &self.running
    }
}

impl fmt::Debug for Node {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Node").field("me", self.runtime.me()).finish_non_exhaustive()
    }
}
