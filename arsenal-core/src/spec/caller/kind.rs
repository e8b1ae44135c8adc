//! An [`Identity`] without its type, as the description of an operation holds it.

use std::{
    any::{TypeId, type_name},
    sync::Arc,
};

use futures_util::future::BoxFuture;

use super::{Credentials, Identity, Scheme};
use crate::{context::NodeContext, error::OperationError, identified::Identified};

/// A type that implements [`Identity`].
#[derive(Clone, Copy, Debug)]
pub struct CallerKind {
    pub(crate) schemes: &'static [Scheme],
    pub(crate) type_id: fn() -> TypeId,
    /// Returns the name of the type with its modules.
    pub(crate) type_path: fn() -> &'static str,
    pub(crate) identify: IdentifyFn,
}

/// [`Identity::identify`], with a result whose type is erased.
type IdentifyFn =
    fn(Credentials, &NodeContext) -> BoxFuture<'_, Result<Identified, OperationError>>;

/// The argument `#[caller]` of an operation.
#[derive(Clone, Copy, Debug)]
pub struct CallerArgument {
    /// The type of the caller.
    pub kind: CallerKind,
    /// The scopes that the caller must have.
    pub scopes: &'static [&'static str],
}

impl CallerKind {
    /// Describes a type.
    pub const fn of<T: Identity>() -> Self {
        Self {
            schemes: T::SCHEMES,
            type_id: TypeId::of::<T>,
            type_path: type_name::<T>,
            identify: identify::<T>,
        }
    }

    /// Returns the ways in which callers of this kind send their credentials.
    pub const fn schemes(&self) -> &'static [Scheme] {
        self.schemes
    }

    /// Returns the name of the type without its modules.
    pub(crate) fn name(&self) -> &'static str {
        short_name((self.type_path)())
    }

    /// Returns the error for a request that presents no credentials of this kind.
    pub(crate) fn missing(&self) -> OperationError {
        let ways: Vec<String> = self.schemes.iter().map(Scheme::advice).collect();
        OperationError::unauthenticated("credentials are required").suggest(ways.join(", or "))
    }
}

impl CallerArgument {
    /// Refuses a caller who lacks one of the scopes.
    pub(crate) fn check_scopes(
        &self,
        has_scope: &dyn Fn(&str) -> bool,
    ) -> Result<(), OperationError> {
        match self.scopes.iter().find(|scope| !has_scope(scope)) {
            Some(scope) => {
                Err(OperationError::forbidden(format!("the credentials lack the scope `{scope}`")))
            }
            None => Ok(()),
        }
    }
}

/// Returns the last segment of the path of a type, without its generic arguments.
pub(super) fn short_name(type_path: &'static str) -> &'static str {
    let without_arguments = type_path.split('<').next().unwrap_or(type_path);
    without_arguments.rsplit("::").next().unwrap_or(without_arguments)
}

fn identify<T: Identity>(
    credentials: Credentials,
    context: &NodeContext,
) -> BoxFuture<'_, Result<Identified, OperationError>> {
    Box::pin(async move {
        let caller = T::identify(credentials, context).await?;
        Ok(Identified::of(Arc::new(caller)))
    })
}
