//! Unit tests of operations: calls one operation with JSON input, without a network.
//!
//! Everything except the network is real: the arguments are decoded and checked, the caller is
//! authorised, a panic is an error of the call, and the timeout ends the call (at once, with
//! tokio's paused clock).
//!
//! ```
//! use arsenal_core::{prelude::*, testing};
//! use serde_json::json;
//!
//! /// Greets a person.
//! #[operation(get, "/greetings/{name}", name = "greeting.create")]
//! async fn greet(
//!     name: String,
//!     /// The number of greetings.
//!     #[param(range(min = 1, max = 3), default = 1)]
//!     times: usize,
//! ) -> Result<String, OperationError> {
//!     Ok(vec![format!("Hello, {name}!"); times].join(" "))
//! }
//!
//! # async fn it_greets() -> Result<(), OperationError> {
//! let text: String = testing::call("greeting.create", json!({ "name": "Ada" })).await?;
//! assert_eq!(text, "Hello, Ada!");
//!
//! let refused = testing::call::<String>("greeting.create", json!({ "name": "Ada", "times": 9 }));
//! let error = refused.await.unwrap_err();
//! assert_eq!((error.status(), error.violations()[0].name.as_str()), (422, "times"));
//! # Ok(())
//! # }
//! # tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap()
//! #     .block_on(it_greets()).unwrap();
//! ```

#[cfg(test)]
#[path = "testing_tests.rs"]
mod tests;

use std::{cell::RefCell, sync::Arc, time::Duration};

use bytes::{BufMut as _, Bytes, BytesMut};
use futures_util::{
    StreamExt as _, TryStreamExt as _,
    future::{BoxFuture, FutureExt as _},
    stream,
};
use serde::{Serialize, de::DeserializeOwned};
use tokio::time::Instant;

use crate::{
    answer::{Emitted, EventStream, HttpReply, JSON_MEDIA_TYPE, Payload, Reply},
    arguments::Arguments,
    authorize::authorize,
    caller::{Credentials, Identity},
    context::{Invocation, NodeContext, NodeParts, Services},
    dispatch::dispatch,
    error::OperationError,
    execution::start_function,
    limits::TIMEOUT_DEFAULT,
    membership::{Alone, Mode},
    name::NodeName,
    principal::{Principal, Role},
    registry::Registry,
    request_id::RequestId,
    spec::OperationSpec,
};

/// The answer of an operation, or its error.
pub type Outcome<T> = BoxFuture<'static, Result<T, OperationError>>;

thread_local! {
    /// The running node of the test on this thread.
    static RUNNING: RefCell<Option<Arc<NodeParts>>> = const { RefCell::new(None) };
}

/// Lets [`call`] and [`node`] use a running node during `work`.
#[doc(hidden)]
pub fn on_node<T>(node: &Arc<NodeParts>, work: impl FnOnce() -> T) -> T {
    /// Also lets go of the node if the test fails.
    struct Reset;

    impl Drop for Reset {
        fn drop(&mut self) {
            RUNNING.set(None);
        }
    }

    RUNNING.set(Some(Arc::clone(node)));
    let _reset = Reset;
    work()
}

/// Runs the operation with this permanent name on the [`node`] of the test: see [`TestNode::call`].
///
/// # Panics
/// In the same cases as [`TestNode::call`].
#[track_caller]
pub fn call<T: DeserializeOwned + 'static>(operation: &str, input: impl Serialize) -> Outcome<T> {
    node().call(operation, input)
}

/// Returns a node called `alone`, with every operation that is linked into the test and without
/// services. In the body of `Program::test`, it is the running node instead, with the states of the program.
///
/// # Panics
/// If the operations cannot be served together: see [`Registry::from_linked`].
#[track_caller]
pub fn node() -> TestNode {
    if let Some(running) = RUNNING.with_borrow(Clone::clone) {
        return TestNode { running: Some(running), ..TestNode::new(Registry::default()) };
    }
    TestNode::new(Registry::from_linked().unwrap_or_else(|error| misused(error.to_string())))
}

/// A node for one call. Created by [`node`].
#[derive(Debug)]
pub struct TestNode {
    registry: Registry,
    services: Services,
    caller: Principal,
    /// A running node, whose operations and services replace those above.
    running: Option<Arc<NodeParts>>,
}

impl TestNode {
    /// Creates a node with these operations.
    pub fn new(registry: Registry) -> Self {
        let caller = Principal::new("test", Role::Admin);
        Self { registry, services: Services::default(), caller, running: None }
    }

    /// Adds a value: a `#[state]` of operations, or a service that they take from the context.
    ///
    /// # Panics
    /// In the body of `Program::test`.
    #[must_use]
    #[track_caller]
    pub fn with<T: Send + Sync + 'static>(mut self, value: T) -> Self {
        if self.running.is_some() {
            misused(String::from(
                "the node of this test runs already: add the value with `Program::state`",
            ));
        }
        self.services = self.services.with(value);
        self
    }

    /// Sets the role of the caller. By default, the caller is an administrator.
    #[must_use]
    pub fn role(self, role: Role) -> Self {
        self.caller(Principal::new("test", role))
    }

    /// Sets the caller, for example to [`Principal::nobody`].
    #[must_use]
    pub fn caller(mut self, caller: Principal) -> Self {
        self.caller = caller;
        self
    }

    /// Sets the caller to one of the program's own, for operations with a `#[caller]` argument.
    #[must_use]
    pub fn signed_in<T: Identity>(self, caller: T) -> Self {
        self.caller(Principal::of(caller))
    }

    /// Checks credentials with [`Identity::identify`], which has the states of this node.
    pub fn identify<T: Identity>(self, credentials: Credentials) -> Outcome<T> {
        let context = self.caller(Principal::nobody()).into_context(TIMEOUT_DEFAULT);
        async move { T::identify(credentials, &context).await }.boxed()
    }

    /// Runs an operation as [`TestNode::call`] does, and returns its answer with status, headers and the whole body.
    ///
    /// # Panics
    /// In the same cases as [`TestNode::call`].
    #[track_caller]
    pub fn respond(self, operation: &str, input: impl Serialize) -> Outcome<http::Response<Bytes>> {
        let (spec, context, input) = self.prepare(operation, &input);
        let running = dispatch(spec, context, Arguments::Json(&input));
        async move { whole_response(spec, running.await?.reply).await }.boxed()
    }

    /// Runs an operation and returns the answer of its function. All parameters are fields of
    /// `input`, wherever requests have them.
    ///
    /// ```
    /// use std::sync::{Arc, atomic::{AtomicU32, Ordering}};
    ///
    /// use arsenal_core::{prelude::*, principal::Role, testing};
    /// use serde_json::json;
    ///
    /// #[derive(Clone)]
    /// struct Store(Arc<AtomicU32>);
    ///
    /// #[derive(Debug, thiserror::Error, OperationError)]
    /// enum ShopError {
    ///     /// Fewer are left than the customer wants.
    ///     #[error("only {left} are left")]
    ///     #[problem(status = 409)]
    ///     SoldOut { left: u32 },
    /// }
    ///
    /// /// Buys items.
    /// #[operation(post, "/shop/buy", name = "shop.buy")]
    /// async fn buy(#[state] store: Store, count: u32) -> Result<u32, ShopError> {
    ///     let left = store.0.load(Ordering::Relaxed);
    ///     left.checked_sub(count).ok_or(ShopError::SoldOut { left })
    /// }
    ///
    /// # async fn it_sells() -> Result<(), OperationError> {
    /// let node = || testing::node().with(Store(Arc::new(AtomicU32::new(3))));
    /// let left: u32 = node().call("shop.buy", json!({ "count": 2 })).await?;
    /// assert_eq!(left, 1);
    ///
    /// let error = node().call::<u32>("shop.buy", json!({ "count": 4 })).await.unwrap_err();
    /// assert_eq!((error.status(), error.detail()), (409, "only 3 are left"));
    ///
    /// let reader = node().role(Role::Read);
    /// let error = reader.call::<u32>("shop.buy", json!({ "count": 1 })).await.unwrap_err();
    /// assert_eq!(error.code().as_str(), "forbidden");
    /// # Ok(())
    /// # }
    /// # tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap()
    /// #     .block_on(it_sells()).unwrap();
    /// ```
    ///
    /// A stream is read to its end: `T` is the list of the data of its events. A long operation
    /// runs to its end: `T` is its result.
    ///
    /// # Panics
    /// If the test is wrong: the operation does not exist, it needs a state that the node does not
    /// have, or the input is not JSON. When awaited: if the answer is not a `T`.
    #[track_caller]
    pub fn call<T: DeserializeOwned + 'static>(
        self,
        operation: &str,
        input: impl Serialize,
    ) -> Outcome<T> {
        let (spec, mut context, input) = self.prepare(operation, &input);
        context.invocation.deadline = Instant::now() + spec.run_timeout.unwrap_or(spec.timeout);
        let running = authorize(spec, context.principal())
            .map(|()| start_function(spec, context, Arguments::Json(&input)));
        async move { typed(spec, running?.await?).await }.boxed()
    }

    /// Sends the request through all steps, as a client would: the answer for `target = all_nodes`
    /// is a [`FanOut`](crate::answer::FanOut) with this one node.
    ///
    /// # Panics
    /// In the same cases as [`TestNode::call`].
    #[track_caller]
    pub fn request<T: DeserializeOwned + 'static>(
        self,
        operation: &str,
        input: impl Serialize,
    ) -> Outcome<T> {
        let (spec, context, input) = self.prepare(operation, &input);
        let running = dispatch(spec, context, Arguments::Json(&input));
        async move { typed(spec, running.await?.reply).await }.boxed()
    }

    #[track_caller]
    fn prepare(
        self,
        operation: &str,
        input: &impl Serialize,
    ) -> (&'static OperationSpec, NodeContext, Vec<u8>) {
        let registry = self.running.as_ref().map_or(&self.registry, |node| &node.registry);
        let services = self.running.as_ref().map_or(&self.services, |node| &node.services);
        let Some(spec) = registry.get(operation) else {
            let near = registry.nearest(operation);
            misused(format!("no operation `{operation}` is linked; similar: {near:?}"));
        };
        let mut states = spec.states.iter();
        if let Some(state) = states.find(|state| !(state.is_present)(services)) {
            let missing = (state.type_name)();
            misused(format!("`{operation}` needs a `{missing}`: add it with `.with(…)`"));
        }
        let input = serde_json::to_vec(input)
            .unwrap_or_else(|error| misused(format!("the input is not JSON: {error}")));
        (spec, self.into_context(spec.timeout), input)
    }

    fn into_context(self, timeout: Duration) -> NodeContext {
        let node = self.running.unwrap_or_else(|| {
            let name: NodeName = "alone".parse().expect("a valid name");
            let cluster = Arc::new(Alone::new(name.clone()));
            let registry = Arc::new(self.registry);
            Arc::new(NodeParts::new(name, cluster, registry, self.services, Mode::Cluster))
        });
        let deadline = Instant::now() + timeout;
        let invocation = Invocation::new(self.caller, RequestId::new(), deadline);
        NodeContext::new(node, invocation)
    }
}

async fn typed<T: DeserializeOwned>(
    spec: &OperationSpec,
    reply: Reply,
) -> Result<T, OperationError> {
    let json = match reply {
        Reply::Stream(events) => all(events).await?,
        value @ (Reply::Json(_) | Reply::Replayed(_) | Reply::DryRun(_) | Reply::Http(_)) => {
            value.into_json()?
        }
    };
    Ok(serde_json::from_slice(&json).unwrap_or_else(|error| {
        let name = spec.name;
        let shown = String::from_utf8_lossy(&json);
        misused(format!("cannot decode answer of `{name}`: {error}: {shown}"))
    }))
}

/// Returns an answer as a response, with a download read to its end.
async fn whole_response(
    spec: &OperationSpec,
    reply: Reply,
) -> Result<http::Response<Bytes>, OperationError> {
    let HttpReply { status, mut headers, payload, .. } = HttpReply::of(reply)?;
    let chunks = match payload {
        Payload::Empty => stream::empty().boxed(),
        Payload::Json(json) => {
            headers.insert(
                http::header::CONTENT_TYPE,
                http::HeaderValue::from_static(JSON_MEDIA_TYPE),
            );
            stream::iter([Ok(json)]).boxed()
        }
        Payload::Bytes(bytes) => stream::iter([Ok(bytes)]).boxed(),
        Payload::Seekable { range, open } => open(range),
        Payload::Stream(chunks) => chunks,
    };
    let chunks: Vec<Bytes> =
        chunks.try_collect().await.map_err(|error| OperationError::internal().because(error))?;
    let mut response = http::Response::new(chunks.concat().into());
    *response.status_mut() = status.unwrap_or(spec.status).try_into().unwrap_or_default();
    *response.headers_mut() = headers;
    Ok(response)
}

/// Returns the data of all events of a stream, as one list.
async fn all(mut events: EventStream) -> Result<Bytes, OperationError> {
    let mut list = BytesMut::from("[");
    while let Some(emitted) = events.next().await {
        match emitted? {
            Emitted::Event(event) => {
                if list.len() > 1 {
                    list.put_u8(b',');
                }
                list.put_slice(&event.data);
            }
            Emitted::Failed(failure) => return Err(OperationError::of_failures(0, vec![failure])),
        }
    }
    list.put_u8(b']');
    Ok(list.freeze())
}

/// Fails a test that is itself wrong.
#[track_caller]
#[expect(clippy::panic, reason = "fails a test that is itself wrong")]
#[expect(clippy::needless_pass_by_value, reason = "callers make the text in place")]
fn misused(message: String) -> ! {
    panic!("{message}")
}
