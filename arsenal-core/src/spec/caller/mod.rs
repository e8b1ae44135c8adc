//! The part of a specification that says how the program identifies its own callers. Users find it in [`crate::caller`].

mod credentials;
mod erased;
mod kind;
mod scheme;

use std::sync::Arc;

use serde::{Serialize, de::DeserializeOwned};

#[doc(hidden)]
pub use self::kind::{CallerArgument, CallerKind};
pub(crate) use self::scheme::{FlowKind, SchemeKind};
pub use self::{
    credentials::Credentials,
    scheme::{Flow, Scheme},
};
use crate::{
    context::NodeContext, error::OperationError, identified::Identified, principal::Principal,
};

/// A kind of caller that the program identifies itself. See the [module](crate::caller) for an example.
///
/// The value is created once for each request, on the node that receives the request, before the body is read. It is
/// serialised only to reach an operation that runs on another node.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be the caller of an operation",
    label = "does not implement `Identity`",
    note = "implement `arsenal::caller::Identity`: it says how clients send their credentials, and checks them"
)]
pub trait Identity: Clone + Serialize + DeserializeOwned + Send + Sync + 'static {
    /// The ways in which clients may send their credentials. One of them suffices, and they are tried in this order.
    const SCHEMES: &'static [Scheme];

    /// Checks credentials, and returns their holder. [`NodeContext::state`] has the database for that.
    ///
    /// # Errors
    ///
    /// Return [`OperationError::unauthenticated`] for credentials that are unknown or have expired. Any error refuses the
    /// request.
    fn identify(
        credentials: Credentials,
        context: &NodeContext,
    ) -> impl Future<Output = Result<Self, OperationError>> + Send;

    /// Returns a text that tells this caller from all others of this type, and never changes, such as a primary key.
    ///
    /// Runs, idempotency keys and rate limits belong to this id. Operators see it in runs and in the audit, so it must not
    /// be a secret.
    fn id(&self) -> String;

    /// Returns true if the caller has a scope that an operation demands with `#[caller(scopes("…"))]`.
    fn has_scope(&self, scope: &str) -> bool {
        let _ = scope;
        false
    }
}

impl NodeContext {
    /// Returns the caller, if the request was identified as this type. For hooks and for values that are
    /// [created for each request](crate::request::PerRequest); an operation takes a `#[caller]` argument.
    pub fn caller<T: Identity>(&self) -> Option<T> {
        self.principal().identities().iter().find_map(Identified::value::<T>)
    }

    /// Returns a context in which the program itself is the caller, with every role.
    ///
    /// An open operation uses it to call closed operations, which its own caller may not call. Request id, trace and
    /// deadline stay.
    #[must_use]
    pub fn as_program(&self) -> Self {
        let mut context = self.clone();
        context.invocation.principal = Principal::node().at(self.principal().origin());
        context
    }
}

impl Principal {
    /// Returns a caller of the program's own, who has no role.
    pub fn of<T: Identity>(caller: T) -> Self {
        Self::nobody().identified_as(vec![Identified::of(Arc::new(caller))])
    }
}
