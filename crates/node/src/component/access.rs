//! Components as operations use them.

use std::{fmt, ops::Deref, pin::pin, sync::Arc, time::Duration};

use arsenal_core::{
    error::{Code, OperationError},
    name::NodeName,
};
use futures_util::future::{Either, select};
use tokio::{sync::watch, time::timeout};

use super::{
    ComponentError, ComponentState,
    supervision::{Life, Supervised},
};

/// The time after which a client may ask again for a component that is being restarted.
const RETRY_AFTER: Duration = Duration::from_secs(1);

/// Maximum time between the panic of a component and the change of its state.
const NOTICED_WITHIN: Duration = Duration::from_millis(100);

/// A component that was running when the operation asked for it.
pub struct ComponentRef<C> {
    component: Arc<C>,
    name: &'static str,
    node: NodeName,
    life: watch::Receiver<Life>,
    /// The run in which the operation asked for it.
    run: u64,
}

impl<C> ComponentRef<C> {
    /// Returns the component if it runs.
    pub(super) fn new(
        component: Arc<C>,
        supervised: &Supervised,
        node: &NodeName,
    ) -> Result<Self, OperationError> {
        let name = supervised.component.name();
        let life = supervised.life.subscribe();
        let (state, run) = {
            let life = life.borrow();
            (life.state, life.run)
        };
        match state {
            ComponentState::Running => Ok(Self { component, name, node: node.clone(), life, run }),
            ComponentState::Starting | ComponentState::Restarting => {
                let is_first = state == ComponentState::Starting;
                let what =
                    if is_first { "is starting" } else { "has failed and is being restarted" };
                let detail = format!("component `{name}` of node `{node}` {what}");
                let error = OperationError::new(Code::NodeUnavailable, detail);
                Err(error.retry_after(RETRY_AFTER).suggest("try again in a second"))
            }
            ComponentState::Failed => {
                let detail = format!("component `{name}` of node `{node}` has failed too often");
                let error = OperationError::new(Code::NodeUnavailable, detail);
                Err(error.suggest("remove the cause, then restart it with `tool.restart`"))
            }
            ComponentState::Stopping | ComponentState::Stopped => {
                let detail = format!("component `{name}` of node `{node}` was stopped");
                Err(OperationError::new(Code::NodeUnavailable, detail))
            }
        }
    }

    /// Waits for an answer of the component, but not longer than the component runs.
    ///
    /// # Errors
    ///
    /// `distributed_exit` if the component fails, or is restarted, before the answer comes. `internal` if
    /// the answer itself is an error.
    pub async fn answer<T, E: Into<ComponentError>>(
        &self,
        answer: impl Future<Output = Result<T, E>>,
    ) -> Result<T, OperationError> {
        let mut life = self.life.clone();
        let over = async {
            // Closed if the node ends.
            let _closed = life.wait_for(|life| self.is_over(life)).await.map(drop);
        };
        // The answer is polled first: what has arrived counts, even if the component failed since.
        match select(pin!(answer), pin!(over)).await {
            Either::Right(((), _)) => Err(self.lost()),
            Either::Left((Ok(answer), _)) => Ok(answer),
            // A component that panics drops its ends of channels a moment before its state shows it.
            Either::Left((Err(error), over)) => match timeout(NOTICED_WITHIN, over).await {
                Ok(()) => Err(self.lost()),
                Err(_elapsed) => Err(OperationError::internal().because(error)),
            },
        }
    }

    fn is_over(&self, life: &Life) -> bool {
        life.run != self.run || life.state != ComponentState::Running
    }

    fn lost(&self) -> OperationError {
        let Self { name, node, .. } = self;
        let detail = format!(
            "component `{name}` of node `{node}` failed, or was restarted, during this request"
        );
        OperationError::new(Code::DistributedExit, detail).retry_after(RETRY_AFTER)
    }
}

impl<C> Deref for ComponentRef<C> {
    type Target = C;

    fn deref(&self) -> &C {
        &self.component
    }
}

impl<C> fmt::Debug for ComponentRef<C> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_tuple("ComponentRef").field(&self.name).finish()
    }
}
