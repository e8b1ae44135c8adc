//! The agent of a node: runs the operations that other nodes request.

#[cfg(test)]
#[path = "agent_tests.rs"]
mod tests;

use std::{net::SocketAddr, sync::Arc, time::Duration};

use arsenal_access::Access;
use arsenal_core::{
    authorize::authorize,
    context::{Invocation, NodeContext, NodeParts},
    dispatch::check_here,
    envelope::{Envelope, UNCHECKED, encode_answer, encode_stream, schema_digest},
    error::{Code, OperationError},
    execution::{Execution, execute},
    membership::Cluster as _,
    offers::{TUNNEL, Tunnel},
    partition::admit_here,
    telemetry::{TraceContext, refused},
};
use arsenal_network::{Down, Peer, PeerId, endpoint::Handler};
use bytes::Bytes;
use futures_util::{FutureExt as _, future::BoxFuture, stream::BoxStream};
use tokio::time::Instant;

use super::ClusterNode;

/// The handler of a node's endpoint.
pub(crate) struct Agent {
    pub(crate) parts: Arc<NodeParts>,
    pub(crate) runtime: Arc<ClusterNode>,
}

impl Agent {
    /// Starts the operation that a peer requests. If this node refuses the request, the error says
    /// that the operation did not run here.
    fn run(
        &self,
        from: &PeerId,
        body: Bytes,
        time_left: Duration,
    ) -> Result<Execution, OperationError> {
        self.begin(from, body, time_left).map_err(|error| error.refused_by(self.parts.name.clone()))
    }

    fn begin(
        &self,
        from: &PeerId,
        body: Bytes,
        time_left: Duration,
    ) -> Result<Execution, OperationError> {
        if !self.runtime.components().have_started() {
            let error = OperationError::new(Code::NodeUnavailable, "this node is starting");
            return Err(error.retry_after(Duration::from_secs(1)));
        }
        let envelope = Envelope::decode(body).map_err(|error| {
            let detail = format!("node `{from}` sent an invalid request: {error}");
            OperationError::new(Code::Malformed, detail)
        })?;
        let spec = self.parts.registry.get(&envelope.operation).ok_or_else(|| {
            let detail = format!("this node has no operation `{}`", envelope.operation);
            OperationError::not_found(detail).suggest("run the same version on every node")
        })?;
        authorize(spec, &envelope.principal)
            .and_then(|()| admit_here(spec, &self.runtime.view().quorum, &*self.runtime))
            .inspect_err(|error| refused(&self.parts, spec, &envelope.request_id, error))?;
        if envelope.schema_digest == UNCHECKED {
            check_here(spec, &self.parts, envelope.arguments.borrowed())?;
        } else if envelope.schema_digest != schema_digest(spec) {
            tracing::debug!(%from, operation = spec.name, "operation versions differ");
        }
        let time_left = time_left.min(Duration::from_millis(envelope.time_left_ms));
        let deadline = Instant::now() + time_left.min(spec.timeout);
        let principal = Access::forwarded(&self.parts, envelope.principal);
        let invocation = Invocation {
            is_from_peer: true,
            idempotency_key: envelope.idempotency_key,
            last_event_id: envelope.last_event_id,
            trace: TraceContext::of_request(envelope.trace_context.as_deref().map(str::as_bytes)),
            ..Invocation::new(principal, envelope.request_id, deadline)
        };
        let context = NodeContext::new(Arc::clone(&self.parts), invocation);
        Ok(execute(spec, context, envelope.arguments.borrowed()))
    }
}

impl Handler for Agent {
    fn call(&self, from: &PeerId, body: Bytes, time_left: Duration) -> BoxFuture<'static, Bytes> {
        match self.run(from, body, time_left) {
            Ok(running) => Box::pin(async move { encode_answer(running.await) }),
            Err(refused) => Box::pin(std::future::ready(encode_answer(Err(refused)))),
        }
    }

    fn message(
        &self,
        _: &PeerId,
        body: &Bytes,
        time_left: Duration,
    ) -> Option<BoxFuture<'static, Bytes>> {
        self.runtime.take_message(body, time_left)
    }

    fn urgent(
        &self,
        from: &PeerId,
        body: &Bytes,
        time_left: Duration,
    ) -> Option<BoxFuture<'static, Bytes>> {
        let answer = self.runtime.answer_directory(from, body);
        let answer = answer.or_else(|| self.runtime.answer_node(body, time_left))?;
        Some(Box::pin(answer.map(|answer| {
            answer.unwrap_or_else(|| {
                let detail = "this node runs a release that does not know the request";
                encode_answer(Err(OperationError::new(Code::Malformed, detail)))
            })
        })))
    }

    fn open(&self, from: &PeerId, body: Bytes, time_left: Duration) -> BoxStream<'static, Bytes> {
        if body.first() == Some(&TUNNEL)
            && let Some(tunnel) = self.parts.services.get::<Arc<dyn Tunnel>>()
        {
            return tunnel.open(&self.parts, body);
        }
        match self.run(from, body, time_left) {
            Ok(running) => Box::pin(running.map(encode_stream).flatten_stream()),
            Err(refused) => encode_stream(Err(refused)),
        }
    }

    fn reply_too_large(&self) -> Bytes {
        let error = OperationError::new(
            Code::Internal,
            "the response is too large to be sent to another node",
        );
        encode_answer(Err(error.suggest("request less data, or call that node directly")))
    }

    fn up(&self, peer: &Peer) {
        tracing::info!(peer = %peer.id, "peer up");
        self.runtime.path_up(peer);
    }

    fn down(&self, peer: &PeerId, why: Down) {
        tracing::info!(%peer, ?why, "peer down");
        self.runtime.path_down(peer, why);
    }

    fn datagram(&self, from: SocketAddr, bytes: Bytes) {
        self.runtime.datagram(from, bytes);
    }

    fn holder(&self, newcomer: &PeerId) -> Option<PeerId> {
        self.runtime.holder(newcomer)
    }

    fn refused(&self, newcomer: &PeerId, holder: &PeerId) {
        self.runtime.refused(newcomer, holder);
    }

    fn name_held(&self, holder: &PeerId) {
        self.runtime.name_held(holder);
    }
}
