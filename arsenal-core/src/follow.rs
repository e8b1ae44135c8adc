//! Reading the stream of another operation, on behalf of the same caller.

use futures_util::{StreamExt as _, stream::BoxStream};
use serde::{Serialize, de::DeserializeOwned};

use crate::{
    answer::Emitted,
    arguments::Arguments,
    context::NodeContext,
    decode::read_answer,
    dispatch::dispatch,
    error::{Failure, OperationError},
    invoke::unencodable,
};

/// An item of a stream that an operation follows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Followed<T> {
    /// An event.
    Event {
        /// The id of the event, to resume after it.
        id: Option<String>,
        /// The data of the event; for a stream over all nodes, a
        /// [`NodeEvent`](crate::answer::NodeEvent).
        data: T,
    },
    /// For a stream over all nodes: a node sends nothing, or nothing more, while others continue.
    Failed(Failure),
}

/// A stream that an operation follows.
pub type FollowedStream<T> = BoxStream<'static, Result<Followed<T>, OperationError>>;

impl NodeContext {
    /// Follows a streaming operation by its permanent name, with all its parameters as fields of
    /// one object. The stream starts from its beginning, or after the event with the id
    /// `last_event_id`.
    ///
    /// The time limit of that operation applies only to its start.
    ///
    /// # Errors
    ///
    /// The error of the operation, whichever node it ran on; `internal` if no operation has this
    /// name, if it is not a stream or if its events are of another type.
    pub async fn follow<T: DeserializeOwned + Send + 'static>(
        &self,
        operation: &str,
        arguments: &impl Serialize,
        last_event_id: Option<String>,
    ) -> Result<FollowedStream<T>, OperationError> {
        let arguments = serde_json::to_vec(arguments).map_err(unencodable)?;
        self.follow_encoded(operation, &arguments, last_event_id).await
    }

    /// Follows a streaming operation with arguments as JSON.
    pub(crate) async fn follow_encoded<T: DeserializeOwned + Send + 'static>(
        &self,
        operation: &str,
        arguments: &[u8],
        last_event_id: Option<String>,
    ) -> Result<FollowedStream<T>, OperationError> {
        let internal = |reason: String| OperationError::internal().because(reason);
        let spec = self.registry().get(operation);
        let spec = spec.ok_or_else(|| internal(format!("no operation `{operation}`")))?;
        let mut context = self.inner(self.time_left().min(spec.timeout));
        context.invocation.last_event_id = last_event_id;
        let answered = dispatch(spec, context, Arguments::Json(arguments)).await?;
        let events = answered.reply.into_events()?;
        Ok(events.map(|item| read(item?)).boxed())
    }
}

fn read<T: DeserializeOwned>(item: Emitted) -> Result<Followed<T>, OperationError> {
    let event = match item {
        Emitted::Event(event) => event,
        Emitted::Failed(failure) => return Ok(Followed::Failed(failure)),
    };
    let data = read_answer(&event.data).map_err(|error| {
        OperationError::internal().because(format!("cannot decode an event: {error}"))
    })?;
    Ok(Followed::Event { id: event.id, data })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use bytes::Bytes;
    use futures_util::stream;
    use serde_json::json;

    use super::*;
    use crate::{
        answer::{EncodedEvent, EventStream, Reply},
        error::Code,
        registry::Registry,
        samples::{leaked, operation},
        scripted_cluster::{context_of, hung},
        spec::{Answers, CallFn, Method, OperationSpec},
    };

    #[tokio::test]
    async fn an_operation_reads_the_events_of_another_one_after_the_last_that_it_knows() {
        let counts: CallFn = |context, _| {
            let first = context.last_event_id().map_or(1, |id| id.parse::<u32>().unwrap() + 1);
            let event = |number: u32| {
                let data = Bytes::from(number.to_string());
                Ok(Emitted::Event(EncodedEvent { id: Some(number.to_string()), data }))
            };
            let events = EventStream::new(stream::iter((first..=3).map(event)));
            Box::pin(async { Ok(Reply::Stream(events)) })
        };
        let one = || operation("own.counts", Method::Get, "/own/counts");
        let answers = Answers::Stream { is_resumable: true };
        let once = OperationSpec { name: "own.once", path: "/own/once", ..one() };
        let specs = leaked(vec![OperationSpec { answers, call: counts, ..one() }, once]);
        let registry = Registry::from_specs(specs).unwrap();
        let second = Duration::from_secs(1);
        let context = context_of(registry, &[], second, |_, _, timeout| hung(timeout));
        let follow = async |operation, last: Option<&str>| {
            let last = last.map(str::to_owned);
            let events = context.follow::<u32>(operation, &json!({}), last).await?;
            let data = events.map(|event| match event.unwrap() {
                Followed::Event { data, .. } => data,
                Followed::Failed(failure) => panic!("{failure:?}"),
            });
            Ok::<_, OperationError>(data.collect::<Vec<_>>().await)
        };
        assert_eq!(follow("own.counts", None).await.unwrap(), [1, 2, 3]);
        assert_eq!(follow("own.counts", Some("2")).await.unwrap(), [3]);
        for other in ["own.once", "own.nothing"] {
            assert_eq!(*follow(other, None).await.unwrap_err().code(), Code::Internal, "{other}");
        }
    }
}
