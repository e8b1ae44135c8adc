//! A supervisor that does nothing but report when its children end. It restarts nothing.

use std::sync::Arc;

use ractor::{Actor, ActorProcessingErr, ActorRef, Message, SupervisionEvent};

/// The callback for the end of a child: its local number, and how it ended.
#[doc(hidden)]
pub type ChildEnded = Arc<dyn Fn(u64, ChildExit) + Send + Sync>;

/// The way in which a child ended.
#[derive(Clone, Debug)]
#[doc(hidden)]
pub enum ChildExit {
    /// The child stopped, with this reason.
    Stopped(Option<String>),
    /// The child failed with this error.
    Failed(String),
}

impl ChildExit {
    /// Returns the error if the child failed.
    pub fn failure(&self) -> Option<&str> {
        match self {
            Self::Stopped(_) => None,
            Self::Failed(error) => Some(error),
        }
    }
}

/// The root actor of a node and of each share of a sandbox.
#[derive(Debug)]
#[doc(hidden)]
pub struct Supervisor;

/// The message type of an actor that accepts no messages.
#[derive(Debug)]
#[doc(hidden)]
pub enum NoMessage {}

impl Message for NoMessage {}

#[cfg_attr(feature = "async-trait", ractor::async_trait)]
impl Actor for Supervisor {
    type Msg = NoMessage;
    type State = ChildEnded;
    type Arguments = ChildEnded;

    async fn pre_start(
        &self,
        _: ActorRef<NoMessage>,
        ended: ChildEnded,
    ) -> Result<ChildEnded, ActorProcessingErr> {
        Ok(ended)
    }

    // The default implementation would end the supervisor with its first failed child.
    async fn handle_supervisor_evt(
        &self,
        _: ActorRef<NoMessage>,
        event: SupervisionEvent,
        ended: &mut ChildEnded,
    ) -> Result<(), ActorProcessingErr> {
        match event {
            SupervisionEvent::ActorTerminated(cell, _, reason) => {
                ended(cell.get_id().pid(), ChildExit::Stopped(reason));
            }
            SupervisionEvent::ActorFailed(cell, error) => {
                ended(cell.get_id().pid(), ChildExit::Failed(error.to_string()));
            }
            SupervisionEvent::ActorStarted(_)
            | SupervisionEvent::ProcessGroupChanged(_)
            | SupervisionEvent::PidLifecycleEvent(_) => {}
        }
        Ok(())
    }
}
