//! A call of a built-in operation. It is sent when it is awaited.

use std::{
    fmt::{self, Display},
    time::Duration,
};

use bytes::Bytes;
use futures_util::future::BoxFuture;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use crate::{Answer, Client, Error, Events, Request, request::Body, types::DryRun};

/// The outcome of a call, once it is there.
type Outcome<T> = BoxFuture<'static, Result<Answer<T>, Error>>;

/// A call of a built-in operation. Nothing is sent before it is awaited.
///
/// ```no_run
/// # async fn example(client: arsenal_client::Client) -> Result<(), arsenal_client::Error> {
/// let would_run = client.sandbox_delete("a-1f2e3d4c").dry_run().await?;
/// println!("would run on {} nodes", would_run.value.nodes.len());
/// # Ok(())
/// # }
/// ```
#[must_use = "a call is not sent before it is awaited"]
pub struct Call<T> {
    client: Client,
    request: Request,
    send: fn(Client, Request) -> Outcome<T>,
}

impl<T> Call<T> {
    /// Sets the time after which the client stops waiting. By default, the operation has its own
    /// time limit, and the client waits a little longer.
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.request = self.request.timeout(timeout);
        self
    }

    /// Sets the key by which the server recognises a repeated request. The operation runs once, and
    /// the repeated request gets the same answer.
    pub fn idempotency_key(self, key: impl Display) -> Self {
        self.header("Idempotency-Key", key)
    }

    /// Adds a header.
    pub fn header(mut self, name: impl Into<String>, value: impl Display) -> Self {
        self.request = self.request.header(name, value);
        self
    }

    /// Adds a value to the query.
    pub fn query(mut self, name: impl Into<String>, value: impl Display) -> Self {
        self.request = self.request.query(name, value);
        self
    }

    /// Sets a field of the body that the type of the body lacks, because it came in a later release.
    pub fn field(mut self, name: &str, value: impl Into<Value>) -> Self {
        let mut fields = match self.request.body {
            Body::Json(Value::Object(ref fields)) => fields.clone(),
            Body::None | Body::Json(_) | Body::Raw { .. } => Map::new(),
        };
        fields.insert(name.to_owned(), value.into());
        self.request = self.request.json(Value::Object(fields));
        self
    }

    /// Only reports where the operation would run, and refuses what the operation would refuse.
    pub fn dry_run(self) -> Call<DryRun> {
        Call::json(&self.client, self.request.dry_run())
    }

    /// Returns the request that is sent.
    pub const fn request(&self) -> &Request {
        &self.request
    }
}

impl<T: DeserializeOwned> Call<T> {
    /// Calls an operation that answers with JSON, as generated functions do.
    pub fn json(client: &Client, request: Request) -> Self {
        let send = |client: Client, request| -> Outcome<T> {
            Box::pin(async move { client.call(&request).await })
        };
        Self { client: client.clone(), request, send }
    }

    /// Reads the answer as another type, such as its successor in [`types::open`](crate::types::open).
    ///
    /// ```no_run
    /// # async fn example(client: arsenal_client::Client) -> Result<(), arsenal_client::Error> {
    /// use arsenal_client::types::open::ThresholdRow;
    ///
    /// let thresholds = client.threshold_list().read_as::<Vec<ThresholdRow>>().await?;
    /// # Ok(())
    /// # }
    /// ```
    pub fn read_as<Other: DeserializeOwned>(self) -> Call<Other> {
        Call::json(&self.client, self.request)
    }
}

impl Call<Events> {
    /// Calls an operation that answers with a stream.
    pub fn events(client: &Client, request: Request) -> Self {
        let send = |client: Client, request| -> Outcome<Events> {
            Box::pin(async move { client.events(&request).await })
        };
        Self { client: client.clone(), request, send }
    }

    /// Resumes the stream after the event with this id.
    pub fn after(self, id: impl Display) -> Self {
        self.header("Last-Event-ID", id)
    }
}

impl Call<Bytes> {
    /// Calls an operation that answers with another media type.
    pub fn bytes(client: &Client, request: Request) -> Self {
        let send = |client: Client, request| -> Outcome<Bytes> {
            Box::pin(async move { client.bytes(&request).await })
        };
        Self { client: client.clone(), request, send }
    }
}

impl<T> IntoFuture for Call<T> {
    type Output = Result<Answer<T>, Error>;
    type IntoFuture = Outcome<T>;

    fn into_future(self) -> Self::IntoFuture {
        (self.send)(self.client, self.request)
    }
}

impl<T> fmt::Debug for Call<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Call").field("request", &self.request).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::types::NodeDrainBody;

    #[test]
    fn a_later_field_joins_those_of_the_released_body() {
        let client = Client::new("http://127.0.0.1:4000").unwrap();
        let call =
            client.node_drain("a", &NodeDrainBody { grace_ms: Some(5) }).field("later", true);
        assert_eq!(call.request().body, Body::Json(json!({ "grace_ms": 5, "later": true })));
    }
}
