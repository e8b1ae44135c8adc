//! Invoking another operation from within an operation, on behalf of the same caller.

use std::time::Duration;

use bytes::Bytes;
use serde::{Serialize, de::DeserializeOwned};
use tokio::time::Instant;

use crate::{
    arguments::Arguments, context::NodeContext, decode::read_answer, dispatch::dispatch,
    error::OperationError, limits::INVOKE_MARGIN_MAX,
};

impl NodeContext {
    /// Invokes an operation by its permanent name, with all its parameters as fields of one object. The key `call` of
    /// `#[operation]` generates a function that does the same, with types that the compiler checks.
    ///
    /// The caller and the request id are those of this invocation. The deadline is slightly
    /// earlier, so that this invocation can still report a timeout of the inner one; it is also
    /// limited by the timeout of the other operation.
    ///
    /// # Errors
    ///
    /// The error of the operation, whichever node it ran on; `internal` if no operation has this
    /// name, if it is a stream or if its answer is of another type.
    pub async fn invoke<T: DeserializeOwned>(
        &self,
        operation: &str,
        arguments: &impl Serialize,
    ) -> Result<T, OperationError> {
        let arguments = serde_json::to_vec(arguments).map_err(unencodable)?;
        read_reply(operation, &self.invoke_encoded(operation, &arguments).await?)
    }

    /// Invokes an operation with arguments as JSON. Not generic, so that it is compiled once.
    #[doc(hidden)]
    pub async fn invoke_encoded(
        &self,
        operation: &str,
        arguments: &[u8],
    ) -> Result<Bytes, OperationError> {
        let internal = |reason: String| OperationError::internal().because(reason);
        let spec = self
            .registry()
            .get(operation)
            .ok_or_else(|| internal(format!("no operation `{operation}`")))?;
        if spec.is_stream() {
            return Err(internal(format!("`{operation}` is a stream: it cannot be invoked")));
        }
        let context = self.inner(inner_time(self.time_left(), spec.timeout));
        dispatch(spec, context, Arguments::Json(arguments)).await?.reply.into_json()
    }

    /// Returns the context for an operation that this one invokes, for the same caller.
    #[doc(hidden)]
    #[must_use]
    pub fn inner(&self, time: Duration) -> Self {
        let mut context = self.clone();
        context.invocation.principal.delegate();
        context.invocation.is_from_peer = false;
        // A key applies to the whole request, not to each of its parts.
        context.invocation.idempotency_key = None;
        context.invocation.is_dry_run = false;
        context.invocation.last_event_id = None;
        context.invocation.deadline = Instant::now() + time;
        context
    }
}

/// Decodes the answer of an operation.
pub(crate) fn read_reply<T: DeserializeOwned>(
    operation: &str,
    reply: &[u8],
) -> Result<T, OperationError> {
    read_answer(reply).map_err(|error| {
        OperationError::internal()
            .because(format!("cannot decode answer of `{operation}`: {error}"))
    })
}

pub(crate) fn unencodable(error: serde_json::Error) -> OperationError {
    OperationError::internal().because(error)
}

/// Returns the time limit for an inner operation.
fn inner_time(time_left: Duration, timeout: Duration) -> Duration {
    let margin = INVOKE_MARGIN_MAX.min(time_left / 10);
    time_left.saturating_sub(margin).min(timeout)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        error::Code,
        registry::Registry,
        samples::{ID, leaked, operation},
        scripted_cluster::{context_of, hung},
        spec::{Method, OperationSpec, Target},
    };

    #[test]
    fn an_inner_operation_ends_before_the_outer_one() {
        let ms = Duration::from_millis;
        for (left, timeout, expected) in
            [(1000, 5000, 980), (100, 5000, 90), (1000, 500, 500), (0, 5000, 0)]
        {
            assert_eq!(inner_time(ms(left), ms(timeout)), ms(expected));
        }
    }

    #[tokio::test(start_paused = true)]
    async fn the_outer_operation_says_which_node_hung() {
        let one = || operation("own.inner", Method::Get, "/own/{id}");
        let to_one = Target::Node { parameter: "id" };
        let inner = OperationSpec { target: to_one, parameters: ID, ..one() };
        let registry = Registry::from_specs(leaked(vec![inner])).unwrap();
        let context =
            context_of(registry, &["b"], Duration::from_secs(1), |_, _, timeout| hung(timeout));
        let arguments = serde_json::json!({ "id": "b" });
        let error = context.invoke::<String>("own.inner", &arguments).await.unwrap_err();
        assert_eq!(*error.code(), Code::DistributedTimeout);
        assert_eq!(error.failures()[0].node.as_str(), "b");
        assert!(!context.time_left().is_zero(), "the outer operation has time to answer");
    }
}
