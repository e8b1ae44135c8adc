//! The middleware around all routes. It finds the caller of each request, or refuses the request.
//!
//! The gate only authenticates. Whether the caller's role is sufficient for an operation is decided later, in dispatch.

mod outsiders;
mod shortcut;

use std::{
    convert::Infallible,
    sync::Arc,
    task::{Context, Poll},
};

use arsenal_core::{
    credential::{Origin, Surface},
    error::{Code, OperationError},
    headers::REQUEST_ID,
    http::{METRICS_PATH, OwnPage, Refusal, problem},
    principal::Principal,
    request_id::RequestId,
    telemetry::audit::{Record, is_denial},
};
use axum::{body::Body, extract::Request, response::Response};
use futures_util::{
    FutureExt as _,
    future::{BoxFuture, Either, Join, Map, Ready, join, ready},
};
use http::{HeaderMap, HeaderValue, Uri, header, request::Parts, uri::PathAndQuery};
use ipnet::IpNet;
use tower_service::Service;

pub use self::shortcut::DirectGate;
pub(crate) use self::shortcut::Shortcut;
use super::{
    HostName, Site, cross_site,
    headers::AnsweredBy,
    host,
    identity::{self, LocalReads},
    proxies::{self, ForwardedHeaders},
    site::MCP_PATH,
};
use crate::{
    probes::{HEALTH, READINESS},
    sessions::{Denial, Sessions, bearer_token, bearer_token_in},
};

/// Request extension: the connection exceeds the limit and may be used for probes only.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OnlyProbes;

/// The paths that are answered even if there are too many connections, because monitoring needs them most then.
const PROBE_PATHS: [&str; 3] = [HEALTH, READINESS, METRICS_PATH];

/// The settings and the credentials by which the gate decides.
#[derive(Debug)]
pub struct GateRules {
    /// The public host names of the node.
    pub names: Vec<HostName>,
    /// The networks of trusted proxies, whose forwarding headers are used.
    pub trusted: Vec<IpNet>,
    /// True if reads from this machine require credentials, too.
    pub refuses_local_reads: bool,
    /// The tokens that clients may present, and the sessions that are derived from the tokens.
    pub sessions: Sessions,
    /// The headers that identify the node in its responses.
    pub answered_by: AnsweredBy,
    /// The operations and routes of the program. Without them, every route is closed.
    pub site: Option<Site>,
}

impl GateRules {
    /// Returns the caller, if every rule admits the request.
    fn admit(&self, request: &Parts) -> Result<Principal, Denial> {
        Self::check_connections(request)?;

        let forwarded = ForwardedHeaders::of(request, &self.trusted);
        let authorization = request.headers.get_all(header::AUTHORIZATION);
        // A browser never adds a token by itself, so a request with a token needs no protection against other sites.
        if authorization.iter().next().is_some() {
            let token = bearer_token_in(&authorization);
            return identity::with_token(token, forwarded.user, &self.sessions);
        }

        let host = match forwarded.host {
            Some(host) => Some(host),
            None => host::requested(request)?,
        };
        cross_site::check(request, host.as_ref(), &self.names)?;
        let local_reads =
            if self.refuses_local_reads { LocalReads::Refused } else { LocalReads::Allowed };
        Ok(identity::without_token(request, host.as_ref(), &self.sessions, local_reads)?)
    }

    /// Refuses a request on a connection beyond the limit, unless it is a probe.
    #[inline]
    fn check_connections(request: &Parts) -> Result<(), OperationError> {
        let is_beyond_limit = request.extensions.get::<OnlyProbes>().is_some();
        if is_beyond_limit && !PROBE_PATHS.contains(&request.uri.path()) {
            let detail =
                "this server has reached its maximum of HTTP connections (--http-connections)";
            return Err(OperationError::new(Code::Overloaded, detail));
        }
        Ok(())
    }

    /// Adds the address and the surface of a request to its caller, for the audit.
    fn with_origin(&self, caller: Principal, request: &Parts) -> Principal {
        let surface = if request.uri.path() == MCP_PATH {
            Surface::Mcp
        } else {
            surface_of(&caller, &request.headers)
        };
        caller.at(Origin { address: proxies::client_address(request, &self.trusted), surface })
    }

    /// Records a refusal, and returns the future of its response.
    #[cold]
    fn refuse(&self, denial: &Denial, head: Parts, body: Body) -> Refusal {
        self.refuse_with(problem(denial.error(), &head.headers), denial, head, body)
    }

    /// As [`Self::refuse`], with a response that has the shape of the program's errors.
    #[cold]
    fn refuse_with(
        &self,
        mut response: Response,
        denial: &Denial,
        head: Parts,
        body: Body,
    ) -> Refusal {
        let error = denial.error();
        tracing::debug!(%error, method = %head.method, path = head.uri.path(), "refused");
        if is_denial(error) {
            self.audit_refusal(denial, &head, &response);
        }
        #[cfg(feature = "sso")]
        let head = {
            self.sessions.log_denial(denial);
            self.add_challenge(head, &mut response)
        };
        self.answered_by.add_headers(response.headers_mut());
        Refusal::new(Request::from_parts(head, body), response)
    }

    /// Lets a response with the status 401 lead the client to the identity provider. Returns the request's head again.
    #[cfg(feature = "sso")]
    fn add_challenge(&self, mut request: Parts, response: &mut Response) -> Parts {
        if let Some(sso) = &self.sessions.sso
            && response.status() == http::StatusCode::UNAUTHORIZED
        {
            proxies::attach_origin(&mut request, &self.trusted);
            if let Some(challenge) = sso.challenge(&request) {
                // The challenge replaces the plain challenge, because many clients read only the first such header.
                response.headers_mut().insert(header::WWW_AUTHENTICATE, challenge);
            }
        }
        request
    }

    /// Records in the audit that a request was refused for its credentials.
    fn audit_refusal(&self, denial: &Denial, request: &Parts, response: &Response) {
        // A token that has expired, was revoked or gives no role still shows who has tried to use it.
        let named_holder = || self.sessions.access().tokens.holder(bearer_token(&request.headers)?);
        let holder =
            || denial.verified_caller().or_else(named_holder).unwrap_or_else(Principal::nobody);
        self.record_refusal(holder, denial.error(), request, response);
    }

    /// Records a refusal in the audit. The caller is looked up only if there is an audit.
    fn record_refusal(
        &self,
        caller: impl FnOnce() -> Principal,
        error: &OperationError,
        request: &Parts,
        response: &Response,
    ) {
        self.sessions.access().record(|| {
            let caller = self.with_origin(caller(), request);
            let request_id = response.headers().get(REQUEST_ID);
            let request_id = request_id.and_then(|id| RequestId::from_client(id.to_str().ok()?));
            Record { request_id, ..Record::refusal(caller, &request.uri, error) }
        });
    }
}

/// Returns the surface that the client of a request names, or else that of its credentials.
fn surface_of(caller: &Principal, headers: &HeaderMap) -> Surface {
    let user_agent = headers.get(header::USER_AGENT).map_or_default(HeaderValue::as_bytes);
    if user_agent.starts_with(b"arsenal/") {
        Surface::Cli
    } else if user_agent.starts_with(b"Mozilla/") {
        Surface::Browser
    } else {
        caller.origin().surface
    }
}

/// A service that applies the access rules to all routes.
///
/// The gate reads the address of the client from the request's extensions (`ConnectInfo<SocketAddr>`), and stores the
/// caller there (`Principal`).
#[derive(Clone, Debug)]
pub struct Gate<S> {
    rules: Arc<GateRules>,
    routes: S,
}

impl<S> Gate<S> {
    /// Puts routes behind the rules.
    pub fn new(rules: GateRules, routes: S) -> Self {
        Self { rules: Arc::new(rules), routes }
    }
}

/// The result of a request. A refusal is a response, too.
type Outcome = Result<Response, Infallible>;

/// The future of an admitted request: the future `F` of the routes, followed by [`add_response_headers`]. The type has no
/// closure and can be named, so that an admitted request needs no boxed future.
type Admitted<F> = Map<Join<F, Ready<Arc<GateRules>>>, fn((Outcome, Arc<GateRules>)) -> Outcome>;

/// The future of any request. It is boxed in the rare cases: for a refusal, and to wait for the identity provider.
type GateFuture<F> = Either<BoxFuture<'static, Outcome>, Admitted<F>>;

impl<S> Service<Request> for Gate<S>
where
    S: Service<Request, Response = Response, Error = Infallible> + Clone + Send + 'static,
    S::Future: Send,
{
    type Response = Response;
    type Error = Infallible;
    type Future = GateFuture<S::Future>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        self.routes.poll_ready(context)
    }

    fn call(&mut self, request: Request) -> Self::Future {
        let (mut head, body) = request.into_parts();
        if head.uri.path().starts_with("//") {
            head.uri = with_one_leading_slash(&head.uri);
        }
        self.decide(head, body, true)
    }
}

impl<S> Gate<S>
where
    S: Service<Request, Response = Response, Error = Infallible> + Clone + Send + 'static,
    S::Future: Send,
{
    /// Passes a request on, or refuses it. `may_ask_provider` is false once the identity provider has been asked.
    #[inline]
    fn decide(&mut self, head: Parts, body: Body, may_ask_provider: bool) -> GateFuture<S::Future> {
        if self.rules.site.as_ref().is_some_and(Site::is_in_use) {
            let rules = Arc::clone(&self.rules);
            let site = rules.site.as_ref().expect("it is in use");
            return self.call_site(site, head, body, may_ask_provider);
        }
        match self.rules.admit(&head) {
            Ok(caller) => Either::Right(self.pass_on(caller, head, body)),
            #[cfg(feature = "sso")]
            Err(denial) if denial.is_provisional() && may_ask_provider => {
                self.ask_provider(head, body)
            }
            Err(denial) => Either::Left(Box::pin(self.rules.refuse(&denial, head, body))),
        }
    }

    /// Fetches the key or the claims that the check of an access token has lacked, and decides about its request for good.
    #[cfg(feature = "sso")]
    fn ask_provider(&mut self, head: Parts, body: Body) -> GateFuture<S::Future> {
        // `poll_ready` was called on this instance of the routes, so the request takes it along and leaves a clone.
        let mut gate = std::mem::replace(self, self.clone());
        Either::Left(Box::pin(async move {
            if let Some(sso) = &gate.rules.sessions.sso
                && let Some(token) = bearer_token(&head.headers)
            {
                sso.provider.fetch_missing(token).await;
            }
            gate.decide(head, body, false).await
        }))
    }

    /// Passes an admitted request on to the routes, with its caller.
    #[inline]
    fn pass_on(&mut self, caller: Principal, mut head: Parts, body: Body) -> Admitted<S::Future> {
        // Only the routes of single sign-on need the origin, and storing it takes an allocation.
        #[cfg(feature = "sso")]
        if self.rules.sessions.sso.is_some() && is_about_sign_in(head.uri.path()) {
            proxies::attach_origin(&mut head, &self.rules.trusted);
        }
        head.extensions.insert(self.rules.with_origin(caller, &head));
        if head.headers.contains_key(header::UPGRADE) {
            // Tells the handlers of WebSockets that the rules have refused the pages of other origins.
            head.extensions.insert(OwnPage);
        }
        let response = self.routes.call(Request::from_parts(head, body));
        join(response, ready(Arc::clone(&self.rules))).map(add_response_headers)
    }
}

/// Returns true if the route of a path tells clients the public address of this server.
#[cfg(feature = "sso")]
fn is_about_sign_in(path: &str) -> bool {
    use crate::sessions::{SESSION_PATH, SingleSignOn};

    path == SESSION_PATH || SingleSignOn::OPEN_PATHS.contains(&path)
}

/// Removes duplicate slashes at the start of a path. Some clients join a server address that ends in a slash with a path
/// that begins with a slash, and request `//api`.
fn with_one_leading_slash(uri: &Uri) -> Uri {
    let path = uri.path_and_query().map_or("/", PathAndQuery::as_str);
    let path = format!("/{}", path.trim_start_matches('/'));
    let mut parts = uri.clone().into_parts();
    parts.path_and_query = path.parse().ok();
    Uri::from_parts(parts).unwrap_or_else(|_| uri.clone())
}

/// Adds the headers of [`AnsweredBy`] to a response of the routes.
fn add_response_headers((outcome, rules): (Outcome, Arc<GateRules>)) -> Outcome {
    outcome.map(|mut response| {
        rules.answered_by.add_headers(response.headers_mut());
        response
    })
}

#[cfg(test)]
mod tests;
