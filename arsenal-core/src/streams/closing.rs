//! The shutdown of a node's streams: the signal to close them, and the error that their clients
//! get.

use tokio::sync::watch;

use crate::{
    error::{Code, Failure, OperationError},
    name::NodeName,
};

/// The signal that the streams of a node are being closed. It is never withdrawn.
#[derive(Debug)]
pub(crate) struct Closing(watch::Sender<bool>);

impl Default for Closing {
    fn default() -> Self {
        Self(watch::Sender::new(false))
    }
}

impl Closing {
    pub(crate) fn begin(&self) {
        self.0.send_replace(true);
    }

    /// Resolves when closing begins or has begun, and also if the node is dropped without closing
    /// its streams.
    pub(crate) fn begun(&self) -> impl Future<Output = ()> + Send + use<> {
        let mut closing = self.0.subscribe();
        async move {
            // An error means that closing can never begin any more.
            drop(closing.wait_for(|has_begun| *has_begun).await);
        }
    }
}

/// Returns the last event of a stream that its node closes.
pub(crate) fn closed_by(node: &NodeName, is_standalone: bool) -> OperationError {
    if is_standalone {
        let detail = "this server is shutting down and ends its streams";
        return OperationError::new(Code::DistributedExit, detail)
            .suggest("reconnect once the server is back");
    }
    let detail = format!("node `{node}` is shutting down and ends its streams");
    let error = OperationError::new(Code::DistributedExit, detail)
        .suggest("reconnect to another node, or to this node once it is back");
    let failure = Failure::of_error(node.clone(), &error);
    error.with_failures(vec![failure])
}
