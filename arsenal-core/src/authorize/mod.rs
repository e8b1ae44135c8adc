//! Authorization. The role is checked where a request enters and again where it executes. Scopes apply to the
//! operation that the client names, and not to those that it calls to do its work.

mod monitor;
mod scopes;

#[cfg(feature = "routes")]
pub(crate) use monitor::hidden_member;
#[doc(hidden)]
pub use monitor::{hidden_member_of, without_member};
#[doc(hidden)]
pub use scopes::{
    Action, EVERYTHING, METRICS, SILENCE_ALL, is_scope, is_unscoped, may_pass_on, permit,
};

use crate::{
    described::DescribedOperation,
    error::{Code, OperationError},
    principal::{Principal, Role, TokenRole},
    spec::{Access, OperationSpec, supplement::Audience},
};

/// Refuses a caller whose role or scopes are too narrow: `unauthenticated` if the caller sent no valid credentials,
/// `forbidden` if the credentials do not suffice. The operation did not run.
pub fn authorize(spec: &OperationSpec, principal: &Principal) -> Result<(), OperationError> {
    let as_operator = check_role(spec.name, spec.access, principal)
        .and_then(|()| check_credential(Action::Operation(spec), principal));
    as_operator.or_else(|refusal| authorize_without_role(spec, principal, refusal))
}

/// Admits a caller whom the role does not admit, if the operation is open to that caller. Otherwise returns the refusal.
///
/// An operator passes [`authorize`] by the role alone, also for an operation that needs a caller of the program's own. Its
/// argument `#[caller]` refuses that operator.
#[cold]
fn authorize_without_role(
    spec: &OperationSpec,
    principal: &Principal,
    refusal: OperationError,
) -> Result<(), OperationError> {
    let supplement = spec.supplement();
    match (supplement.audience, &supplement.caller) {
        (Audience::Public, _) => Ok(()),
        (Audience::Callers, Some(caller)) => {
            let is_of_kind =
                principal.identities().iter().any(|identity| identity.is_of(&caller.kind));
            if is_of_kind { Ok(()) } else { Err(caller.kind.missing()) }
        }
        (Audience::RunOwners, _) if principal.is_identified() => Ok(()),
        (Audience::Operators | Audience::Callers | Audience::RunOwners, _) => Err(refusal),
    }
}

/// Refuses a caller who may not run an operation of another program as an operator. It does not matter whether the operation
/// is open: another cluster gets the request with the token of this node, and may be out of the public's reach.
#[doc(hidden)]
pub fn authorize_foreign(
    operation: &DescribedOperation,
    principal: &Principal,
) -> Result<(), OperationError> {
    check_role(&operation.name, operation.access, principal)?;
    check_credential(Action::Foreign(operation), principal)
}

/// Refuses a caller as [`authorize`] does, for a closed route of the program's own. `name` stands for it in messages.
///
/// No scope names such a route, and nobody has said that it shows nothing that the role `monitor` must not see.
#[doc(hidden)]
pub fn authorize_route(
    name: &str,
    access: Access,
    principal: &Principal,
) -> Result<(), OperationError> {
    check_role(name, access, principal)?;
    let caller = principal.name();
    match principal.grant() {
        Some(grant) if grant.role == TokenRole::Monitor => Err(OperationError::forbidden(format!(
            "`{name}` needs the role `read`, and `{caller}` has `monitor`"
        ))),
        Some(grant) if !is_unscoped(grant) => Err(OperationError::forbidden(format!(
            "`{name}` is not an operation, so none of the scopes of `{caller}` allows it"
        ))),
        Some(_) | None => Ok(()),
    }
}

/// Refuses a revoked token, and an action outside of the token's scopes. A call that an operation makes on behalf of its
/// caller is not checked again.
#[inline]
fn check_credential(action: Action<'_>, principal: &Principal) -> Result<(), OperationError> {
    match principal.credential().filter(|_| !principal.is_delegated()) {
        Some(credential) if credential.revocation.has_happened() => {
            Err(OperationError::new(Code::Unauthenticated, "the token was revoked"))
        }
        Some(_) => permit(action, principal),
        None => Ok(()),
    }
}

/// Resolves when the token or the session of a caller ends, with the last event of its streams.
#[doc(hidden)]
pub async fn access_ended(principal: Principal) -> OperationError {
    OperationError::new(Code::Unauthenticated, principal.ended().await)
}

/// Refuses a caller who may neither follow nor cancel a run that `started_by` has started.
pub(crate) fn authorize_run(
    spec: &OperationSpec,
    started_by: &str,
    principal: &Principal,
) -> Result<(), OperationError> {
    if principal.identities().iter().any(|identity| **identity.name() == *started_by) {
        return Ok(());
    }
    check_role(spec.name, spec.access, principal)?;
    if started_by == principal.name() { Ok(()) } else { permit(Action::Operation(spec), principal) }
}

/// Refuses a caller whose role is below the access that the operation with this name needs.
#[inline]
fn check_role(name: &str, access: Access, principal: &Principal) -> Result<(), OperationError> {
    let needed = role_for(access);
    if principal.role() >= needed {
        return Ok(());
    }
    let needs = format!("`{name}` needs the role `{}`", role_name(needed));
    if principal.is_authenticated() {
        let caller = principal.name();
        return Err(OperationError::forbidden(format!("{needs}, which `{caller}` does not have")));
    }
    Err(OperationError::new(Code::Unauthenticated, needs)
        .suggest("send the header `Authorization: Bearer …` with a token of this server"))
}

/// Returns the lowest role with this access.
#[doc(hidden)]
pub const fn role_for(access: Access) -> Role {
    match access {
        Access::Read => Role::Read,
        Access::Operate => Role::Operate,
        Access::Admin => Role::Admin,
    }
}

const fn role_name(role: Role) -> &'static str {
    match role {
        Role::Nobody => "nobody",
        Role::Read => "read",
        Role::Operate => "operate",
        Role::Admin => "admin",
    }
}
