//! Identifies the callers of a program's own from the head of a request, before its body is read.

use std::{panic::AssertUnwindSafe, sync::Arc};

use axum::response::Response;
use futures_util::FutureExt as _;
use http::{
    HeaderMap, StatusCode,
    header::{AUTHORIZATION, UPGRADE},
    request::Parts,
};
use tokio::time::{Instant, timeout_at};

use super::{cross_site::is_from_foreign_page, problem, respond::set_challenges};
use crate::{
    context::{Invocation, NodeContext, NodeParts},
    described::is_json_web_token,
    effect::Effect,
    error::{Code, OperationError},
    execution::{check_rate, count_attempt, panic_text},
    identified::Identified,
    limits::TIMEOUT_DEFAULT,
    principal::{Principal, Role},
    registry::Registry,
    request_id::RequestId,
    spec::{
        OperationSpec,
        caller::{CallerKind, Credentials, Scheme, SchemeKind},
        supplement::{Audience, RateScope},
    },
};

/// Returns the caller of an operation: the holder of the program's credentials in the request, or else the caller of the
/// context, whom the server has found.
///
/// # Errors
///
/// The credentials are wrong, lack a scope, or are missing although the operation needs them.
pub(super) async fn caller_of(
    spec: &'static OperationSpec,
    context: &NodeContext,
    head: &Parts,
) -> Result<Principal, OperationError> {
    let supplement = spec.supplement();
    let sender = context.principal();
    let identities = if sender.is_identified() {
        // `/mcp` has identified its client already, as any kind of caller.
        let kinds = context.registry().callers_of(spec);
        let is_taken = |identity: &&Identified| kinds.iter().any(|kind| identity.is_of(kind));
        sender.identities().iter().filter(is_taken).cloned().collect()
    } else {
        let search = Search {
            context,
            head,
            is_change: !head.method.is_safe() || spec.effect() != Effect::Reads,
            is_optional: supplement.audience != Audience::Callers,
        };
        // A rate for each address is the protection against guessing, so wrong credentials count towards it.
        let counts_attempts = supplement.rate_scope == RateScope::Address;
        if counts_attempts {
            check_rate(spec, context)?;
        }
        let identified = search.identities(context.registry().callers_of(spec)).await;
        if counts_attempts && identified.is_err() {
            count_attempt(spec, context);
        }
        identified?
    };
    let Some(caller) = &supplement.caller else {
        // A user who asks for a run without credentials has no use for advice about roles.
        let is_anonymous = identities.is_empty() && sender.role() == Role::Nobody;
        return match context.registry().callers_of(spec).first() {
            Some(run_owner) if is_anonymous => Err(run_owner.missing()),
            Some(_) | None => Ok(with_identities(sender, identities)),
        };
    };
    match identities.into_iter().find(|identity| identity.is_of(&caller.kind)) {
        Some(identity) => {
            caller.check_scopes(&|scope| identity.has_scope(scope))?;
            Ok(sender.clone().identified_as(vec![identity]))
        }
        None if supplement.audience == Audience::Callers => Err(caller.kind.missing()),
        None => Ok(sender.clone()),
    }
}

/// Returns the caller of a request that may lead to any operation, as a request to `/mcp` does. The caller is identified as
/// each kind that accepts its credentials.
///
/// # Errors
///
/// The request has credentials of the program, and no kind of caller accepts them.
pub async fn identify(node: &Arc<NodeParts>, head: &Parts) -> Result<Principal, OperationError> {
    let sender = head.extensions.get::<Principal>().cloned().unwrap_or_else(Principal::nobody);
    let invocation = Invocation::new(sender, RequestId::new(), Instant::now() + TIMEOUT_DEFAULT);
    let context = NodeContext::new(Arc::clone(node), invocation);
    let search = Search { context: &context, head, is_change: true, is_optional: true };
    let identities = search.identities_within_rates(node.registry.callers()).await?;
    Ok(with_identities(context.principal(), identities))
}

/// Returns the caller of a route of the program's own, if the request has credentials of this kind.
///
/// # Errors
///
/// The credentials are wrong.
pub(super) async fn caller_of_route(
    kind: CallerKind,
    context: &NodeContext,
    head: &Parts,
    is_optional: bool,
) -> Result<Option<Identified>, OperationError> {
    // A page can make changes over a WebSocket, although it opens one with GET.
    let is_change = !head.method.is_safe() || head.headers.contains_key(UPGRADE);
    let search = Search { context, head, is_change, is_optional };
    Ok(search.identities_within_rates(&[kind]).await?.pop())
}

/// Returns the response for an error of [`identify`]. With the status 401, it names the schemes of the program.
pub fn unidentified(node: &NodeParts, error: &OperationError, request: &HeaderMap) -> Response {
    let mut response = problem(error, request);
    if response.status() == StatusCode::UNAUTHORIZED {
        set_challenges(&node.registry, node.registry.schemes().collect(), response.headers_mut());
    }
    response
}

/// Returns the operations that identify a kind of caller, if each of them counts wrong credentials by address. Otherwise
/// the program does not rely on these rates, and the list is empty.
fn guards_against_guessing(registry: &Registry, kind: &CallerKind) -> Vec<&'static OperationSpec> {
    let identifies = |spec: &&OperationSpec| {
        spec.supplement().caller.is_some_and(|caller| caller.kind.name() == kind.name())
    };
    let operations: Vec<_> = registry.operations().iter().copied().filter(identifies).collect();
    let all_count =
        operations.iter().all(|spec| spec.supplement().rate_scope == RateScope::Address);
    if all_count { operations } else { Vec::new() }
}

/// Returns the sender as the holder of these identities. An operator with credentials keeps the role. A reader on this machine
/// does not, so that a user sees the same on a developer's machine as in production.
fn with_identities(sender: &Principal, identities: Vec<Identified>) -> Principal {
    if sender.credential().is_some() && sender.role() != Role::Nobody {
        sender.clone().with_identities(identities)
    } else {
        sender.clone().identified_as(identities)
    }
}

/// The search for credentials in one request.
struct Search<'a> {
    context: &'a NodeContext,
    head: &'a Parts,
    /// True if the request may change something, which a page of another origin must not ask for in the user's name.
    is_change: bool,
    /// True if the request may also be anonymous.
    is_optional: bool,
}

impl Search<'_> {
    /// As [`Self::identities`], for a request that is for no particular operation. Wrong credentials count towards the rates
    /// with which the operations protect these kinds against guessing.
    async fn identities_within_rates(
        &self,
        kinds: &[CallerKind],
    ) -> Result<Vec<Identified>, OperationError> {
        let Self { context, head, .. } = self;
        let is_sent = |scheme: &&Scheme| !matches!(scheme.read(&head.headers), Ok(None));
        let mut guards = Vec::new();
        let mut may_be_guess = false;
        for kind in kinds {
            let mut sent = kind.schemes.iter().filter(is_sent).peekable();
            if sent.peek().is_some() {
                may_be_guess |= sent.any(|scheme| !self.is_operators(scheme));
                let of_kind = guards_against_guessing(context.registry(), kind);
                // The credentials are checked as long as any operation would check them.
                let verdicts = of_kind.iter().map(|spec| check_rate(spec, context));
                verdicts.reduce(Result::or).transpose()?;
                guards.extend(of_kind);
            }
        }
        let identified = self.identities(kinds).await;
        // A wrong cookie is no error, but its sender still learns that it is wrong.
        let is_wrong = identified.as_ref().map_or(true, |found| found.is_empty() && may_be_guess);
        if is_wrong {
            for spec in guards {
                count_attempt(spec, context);
            }
        }
        identified
    }

    /// Returns an identity for each kind that accepts credentials of the request. Fails only if there are credentials, and
    /// none of them are accepted.
    async fn identities(&self, kinds: &[CallerKind]) -> Result<Vec<Identified>, OperationError> {
        let mut identities = Vec::new();
        let mut first_refusal = None;
        for kind in kinds {
            for scheme in kind.schemes {
                match self.by_scheme(kind, scheme).await {
                    Ok(None) => {}
                    Ok(Some(identity)) => {
                        identities.push(identity);
                        break;
                    }
                    Err(refusal) if self.overlooks(scheme, &refusal) => {}
                    Err(refusal) => first_refusal = first_refusal.or(Some(refusal)),
                }
            }
        }
        match first_refusal {
            Some(refusal) if identities.is_empty() => Err(refusal),
            Some(_) | None => Ok(identities),
        }
    }

    async fn by_scheme(
        &self,
        kind: &CallerKind,
        scheme: &Scheme,
    ) -> Result<Option<Identified>, OperationError> {
        let Some(credentials) = scheme.read(&self.head.headers)? else { return Ok(None) };
        // A token of Arsenal is none of the program's business, which might pass it on to have it checked. The token of an
        // identity provider may be meant for both.
        if self.is_operators(scheme) && !is_json_web_token(credentials.secret()) {
            return Ok(None);
        }
        if scheme.is_ambient() && self.is_change && is_from_foreign_page(self.head) {
            return Err(OperationError::forbidden(
                "a web page of another origin may not request this",
            ));
        }
        self.ask_program(kind, credentials).await.map(Some)
    }

    /// Runs the program's check within the deadline. A panic fails only this request.
    async fn ask_program(
        &self,
        kind: &CallerKind,
        credentials: Credentials,
    ) -> Result<Identified, OperationError> {
        let checking = AssertUnwindSafe((kind.identify)(credentials, self.context)).catch_unwind();
        match timeout_at(self.context.invocation.deadline, checking).await {
            Ok(Ok(outcome)) => outcome.map_err(OperationError::before_run),
            Ok(Err(panic)) => {
                let reason =
                    format!("`{}::identify` has panicked: {}", kind.name(), panic_text(&*panic));
                Err(OperationError::internal().because(reason))
            }
            Err(_elapsed) => Err(OperationError::new(
                Code::Overloaded,
                "the credentials could not be checked in time; the operation did not run",
            )),
        }
    }

    /// Returns true if refused credentials count as none. A browser keeps sending the cookie of a session that has ended, also
    /// to the page on which its user could sign in again.
    fn overlooks(&self, scheme: &Scheme, refusal: &OperationError) -> bool {
        let is_cookie = matches!(scheme.kind, SchemeKind::Cookie(_));
        refusal.status() == 401 && self.is_optional && (is_cookie || self.is_operators(scheme))
    }

    /// Returns true if a scheme reads the header in which the server has found the credentials of an operator.
    fn is_operators(&self, scheme: &Scheme) -> bool {
        self.context.principal().credential().is_some()
            && AUTHORIZATION.as_str().eq_ignore_ascii_case(scheme.header_name())
    }
}
