//! Forwards a request to a node of the simulated cluster, and waits for the response.

use std::{
    sync::{Arc, Weak},
    time::Duration,
};

use arsenal_cluster::{
    node::NodeRuntime,
    simulation::live::{Obstacle, Simulation},
};
use arsenal_core::{
    authorize::access_ended,
    context::NodeParts,
    error::{Code, Failure, OperationError},
    headers::{MODE, NODE},
    http::{problem, whole_body},
    membership::{CallError, Mode},
    name::NodeName,
    principal::Principal,
};
use axum::{body::Body, extract::Request, response::Response};
use bytes::Bytes;
use futures_util::{FutureExt as _, future::select_all};
use http::{HeaderMap, HeaderValue};
use tokio::{sync::oneshot, time::timeout};

use super::{
    relay::{Bonds, Head, relay},
    whereabouts::where_it_may_have_run,
};

/// Interval of the checks for the reason of a missing response.
const LOOK_EVERY: Duration = Duration::from_millis(250);

/// Maximum wait in real time while the clock of the simulation is paused or the node is frozen.
/// Responses that need no virtual time arrive earlier, even a list of very many processes.
const HELD_UP_MAX: Duration = Duration::from_secs(1);

/// Maximum wait in real time while virtual time passes. The timeout of the operation, which is in
/// virtual time, is usually shorter, unless the clock is slow.
const ANSWER_MAX: Duration = Duration::from_mins(2);

/// The destination of a request in the simulated cluster.
pub(super) struct Simulated {
    pub(super) runtime: Arc<NodeRuntime>,
    /// The parts of the real node, which forwards the response.
    pub(super) parts: Arc<NodeParts>,
    /// The chosen node; the first running node if `None`.
    pub(super) entry: Option<NodeName>,
    pub(super) body_bytes_max: usize,
}

/// The simulated node that should have answered, if it exists, and the reason for the missing
/// response.
type Unanswered = (Option<NodeName>, OperationError);

impl Simulated {
    /// Returns the response of the simulated node, or a problem with the reason why there is none.
    pub(super) async fn answer(self, request: Request) -> Response {
        let headers = request.headers().clone();
        match self.ask(request).await {
            Ok(response) => response,
            Err((node, error)) => refusal(node.as_ref(), &error, &headers),
        }
    }

    /// Reads the body of a request into memory. The operation refuses a body above its own limit, but one for large uploads
    /// would take the part that was read for the whole file.
    async fn read_body(&self, request: Request) -> Result<http::Request<Bytes>, OperationError> {
        let bytes_max = self.body_bytes_max;
        let request = whole_body(request, bytes_max).await?;
        let mut operations = self.parts.registry.operations().iter();
        if request.body().len() > bytes_max
            && operations.any(|spec| spec.limits.body_bytes_max > bytes_max)
        {
            let detail = format!(
                "a simulated cluster takes bodies of at most {bytes_max} bytes; the operation did not run"
            );
            return Err(OperationError::new(Code::TooLarge, detail));
        }
        Ok(request)
    }

    async fn ask(self, request: Request) -> Result<Response, Unanswered> {
        let request = self.read_body(request).await;
        let simulation = self.runtime.simulations().current();
        let simulation = simulation.map_err(|error| (None, error.into()))?;
        let is_there = |entry: &NodeName| simulation.names().contains(entry);
        let chosen = self.entry.clone().filter(is_there);
        let unanswered = |error: OperationError| (chosen.clone(), error);
        let request = request.map_err(unanswered)?;
        let (outlet, mut inlet) = relay();
        let rehearsed = request.clone();
        let caller = request.extensions().get().cloned().unwrap_or_else(Principal::nobody);
        let audit = self.parts.audit().cloned();
        let serve = |parts: Arc<NodeParts>| {
            audit.inspect(|queue| parts.audit_to(queue));
            outlet.serve(parts, request.map(Body::from))
        };
        let begun = simulation.run_on(self.entry.as_ref(), serve).await;
        let (node, work) = begun.map_err(|error| unanswered(error.into()))?;
        let waiting = Waiting { simulation: Arc::downgrade(&simulation), node };
        // The simulation may end during the wait, so no strong reference is kept.
        drop(simulation);
        match waiting.wait(&mut inlet.head).await {
            Ok(head) => {
                // Watched out here, because the simulated clock may stand still.
                let ends = [self.parts.streams_closed().boxed(), access_ended(caller).boxed()];
                let closed = select_all(ends).map(|(error, ..)| error).boxed();
                Ok(inlet.response(head, Bonds { work, simulation: waiting.simulation, closed }))
            }
            Err(error) if *error.code() == Code::DistributedTimeout => {
                let nodes = where_it_may_have_run(&waiting.simulation, &waiting.node, rehearsed);
                let error = error.with_failures(nodes.await);
                Err((Some(waiting.node), error))
            }
            Err(error) => Err((Some(waiting.node), error)),
        }
    }
}

/// A node that has not answered yet.
struct Waiting {
    simulation: Weak<Simulation>,
    node: NodeName,
}

impl Waiting {
    async fn wait(&self, head: &mut oneshot::Receiver<Head>) -> Result<Head, OperationError> {
        let mut waited = Duration::ZERO;
        let mut held_up = Duration::ZERO;
        loop {
            match timeout(LOOK_EVERY, &mut *head).await {
                Ok(Ok(head)) => return Ok(head),
                Ok(Err(_dropped)) => return Err(self.lost()),
                Err(_elapsed) => {}
            }
            let obstacle = self.obstacle().await?;
            waited += LOOK_EVERY;
            held_up = if obstacle.is_some() { held_up + LOOK_EVERY } else { Duration::ZERO };
            if let Some(obstacle) = obstacle.filter(|_| held_up >= HELD_UP_MAX) {
                return Err(self.stands(obstacle));
            }
            if waited >= ANSWER_MAX {
                return Err(self.slow());
            }
        }
    }

    async fn obstacle(&self) -> Result<Option<Obstacle>, OperationError> {
        let simulation = self.simulation.upgrade().ok_or_else(|| self.lost())?;
        Ok(simulation.obstacle(&self.node).await?)
    }

    fn lost(&self) -> OperationError {
        let detail = format!("the simulated node `{}` failed before it answered", self.node);
        let lost = Failure::of_call(self.node.clone(), CallError::Lost);
        OperationError::new(Code::DistributedExit, detail).with_failures(vec![lost])
    }

    fn stands(&self, obstacle: Obstacle) -> OperationError {
        let node = &self.node;
        let (why, way_out) = match obstacle {
            Obstacle::ClockStands => (
                "needs virtual time to answer, but the clock is paused",
                "advance the clock with `simulation.step_clock`, or resume it with \
                 `simulation.resume_clock`",
            ),
            Obstacle::Frozen => {
                ("was frozen before it answered", "resume the node with `simulation.thaw_node`")
            }
        };
        let detail = format!("the simulated node `{node}` {why}");
        OperationError::new(Code::DistributedTimeout, detail).suggest(way_out)
    }

    fn slow(&self) -> OperationError {
        let detail = format!(
            "the simulated node `{}` did not answer within {} seconds of real time",
            self.node,
            ANSWER_MAX.as_secs()
        );
        let way_out = "speed up virtual time with `simulation.set_speed`";
        OperationError::new(Code::DistributedTimeout, detail).suggest(way_out)
    }
}

/// Creates a problem response on behalf of a simulated node, or of the real node if `node` is
/// `None`.
fn refusal(node: Option<&NodeName>, error: &OperationError, request: &HeaderMap) -> Response {
    tracing::debug!(%error, "no response from a simulated node");
    let mut response = problem(error, request);
    if let Some(Ok(node)) = node.map(|node| HeaderValue::from_str(node.as_str())) {
        let headers = response.headers_mut();
        headers.insert(MODE, HeaderValue::from_static(Mode::Simulated.as_str()));
        headers.insert(NODE, node);
    }
    response
}
