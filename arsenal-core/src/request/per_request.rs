//! Arguments that are neither sent by the client nor kept by the node: the caller, and values that are created for each
//! request.
//!
//! Both are provided on the node that runs the function, after the parameters were checked and the `before` hooks have run.

use std::marker::PhantomData;

use futures_util::future::BoxFuture;
use tokio::sync::oneshot;

use crate::{
    caller::{CallerArgument, CallerKind, Identity},
    context::NodeContext,
    error::OperationError,
};

/// A value that is created for each request, such as a database transaction. An operation asks for it with an argument
/// `#[per_request]`.
///
/// ```
/// use arsenal_core::{prelude::*, request::PerRequest};
/// # #[derive(Clone)] struct Database;
/// # impl Database { async fn begin(&self) -> Result<Transaction, OperationError> { Ok(Transaction) } }
/// # struct Transaction;
/// # impl Transaction { async fn commit(self) -> Result<(), OperationError> { Ok(()) } }
///
/// impl PerRequest for Transaction {
///     async fn create(context: &NodeContext) -> Result<Self, OperationError> {
///         context.state::<Database>()?.begin().await
///     }
/// }
///
/// /// Books a seat.
/// #[operation(post, "/bookings", name = "booking.create")]
/// async fn book(#[per_request] transaction: Transaction) -> Result<(), OperationError> {
///     transaction.commit().await
/// }
/// ```
///
/// The function owns the value. After an error, a panic, a timeout or a client that has left, the value is dropped, which
/// rolls a transaction back.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be created for a request",
    label = "does not implement `PerRequest`",
    note = "implement `arsenal::request::PerRequest`; a value that all requests share is `#[state]`"
)]
pub trait PerRequest: Sized + Send + 'static {
    /// Creates the value. The context has the [states](NodeContext::state) and the [caller](NodeContext::caller).
    ///
    /// # Errors
    ///
    /// An error refuses the request, and the function of the operation does not run.
    fn create(context: &NodeContext) -> impl Future<Output = Result<Self, OperationError>> + Send;
}

/// An argument `#[per_request]`. A marker type in the expansion implements this, so that rustc reports a missing bound once.
pub trait PerRequestOf: 'static {
    /// The type of the argument.
    type Value: PerRequest;
}

/// An argument `#[caller]`, declared in the same way.
pub trait CallerOf: 'static {
    /// The type of the caller, without an `Option` around it.
    type Value: Identity;

    /// The scopes that the caller must have.
    const SCOPES: &'static [&'static str];

    /// The description of the argument.
    const ARGUMENT: CallerArgument =
        CallerArgument { kind: CallerKind::of::<Self::Value>(), scopes: Self::SCOPES };
}

/// One provided argument, or a list of them: `(A, (B, ()))`.
pub trait Provided: 'static {
    /// The value, or the values nested like the list.
    type Values: Send + 'static;

    /// Creates the values, in the order of the list.
    fn provide(
        context: &NodeContext,
    ) -> impl Future<Output = Result<Self::Values, OperationError>> + Send;
}

/// The argument `#[per_request] value: A::Value`.
#[derive(Debug)]
pub struct Created<A>(PhantomData<fn(A)>);

/// The argument `#[caller] caller: A::Value`.
#[derive(Debug)]
pub struct RequiredCaller<A>(PhantomData<fn(A)>);

/// The argument `#[caller] caller: Option<A::Value>`.
#[derive(Debug)]
pub struct OptionalCaller<A>(PhantomData<fn(A)>);

impl<A: PerRequestOf> Provided for Created<A> {
    type Values = A::Value;

    async fn provide(context: &NodeContext) -> Result<A::Value, OperationError> {
        A::Value::create(context).await
    }
}

// The HTTP surface has checked the caller and the scopes already. They are checked again here, because other operations,
// other nodes and remedies do not come through that surface.
impl<A: CallerOf> Provided for OptionalCaller<A> {
    type Values = Option<A::Value>;

    async fn provide(context: &NodeContext) -> Result<Self::Values, OperationError> {
        let Some(caller) = context.caller::<A::Value>() else { return Ok(None) };
        A::ARGUMENT.check_scopes(&|scope| caller.has_scope(scope))?;
        Ok(Some(caller))
    }
}

impl<A: CallerOf> Provided for RequiredCaller<A> {
    type Values = A::Value;

    async fn provide(context: &NodeContext) -> Result<A::Value, OperationError> {
        OptionalCaller::<A>::provide(context).await?.ok_or_else(|| A::ARGUMENT.kind.missing())
    }
}

impl Provided for () {
    type Values = ();

    async fn provide(_: &NodeContext) -> Result<(), OperationError> {
        Ok(())
    }
}

impl<A: Provided, Rest: Provided> Provided for (A, Rest) {
    type Values = (A::Values, Rest::Values);

    async fn provide(context: &NodeContext) -> Result<Self::Values, OperationError> {
        let first = A::provide(context).await?;
        Ok((first, Rest::provide(context).await?))
    }
}

/// Carries the provided values to the call of the function.
#[derive(Debug)]
pub struct Handover<Values>(oneshot::Receiver<Values>);

impl<Values> Handover<Values> {
    /// Returns the values.
    pub fn take(mut self) -> Values {
        self.0.try_recv().expect("the call is polled only after the values were sent")
    }
}

/// Provides the arguments `P`, and then runs the future that `start` returns.
///
/// `start` runs at once, because it decodes parameters that are only borrowed. Its future takes the values from the
/// handover. If it has refused the parameters, it has dropped the handover, and nothing is provided.
pub fn with_provided<P: Provided, T: Send + 'static>(
    context: NodeContext,
    start: impl FnOnce(
        NodeContext,
        Handover<P::Values>,
    ) -> BoxFuture<'static, Result<T, OperationError>>,
) -> BoxFuture<'static, Result<T, OperationError>> {
    let (sender, receiver) = oneshot::channel();
    let call = start(context.clone(), Handover(receiver));
    if sender.is_closed() {
        return call;
    }
    Box::pin(async move {
        let values = P::provide(&context).await;
        let values = values.map_err(|error| error.refused_by(context.node().clone()))?;
        // The receiver is part of `call`, so the values arrive.
        drop(sender.send(values));
        drop(context);
        call.await
    })
}
