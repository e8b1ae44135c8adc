//! The gate of a program that has more than closed operations: it admits callers without a token of Arsenal where the [`Site`]
//! is open, and leads requests through the program's own routes and layers.
//!
//! Such a caller passes as `nobody`. Its credentials are the program's, and the operation checks them.

use std::{convert::Infallible, sync::Arc};

use arsenal_core::{
    error::OperationError,
    http::{CheckedOrigin, OperationRoute, Refusal, foreign_page, no_such_route},
    principal::{Principal, Role},
};
use axum::{Router, body::Body, extract::Request, response::Response};
use futures_util::{
    FutureExt as _,
    future::{BoxFuture, Either},
};
use http::{HeaderMap, Method, StatusCode, header, request::Parts, uri::Authority};
use tower_service::Service;

use super::{Gate, GateFuture, GateRules, Outcome};
use crate::{
    middleware::{
        cross_site, host,
        own_routes::{Refused, Routed},
        proxies::ForwardedHeaders,
        site::{Destination, Site},
    },
    sessions::{Denial, bearer_token},
};

/// The media types with which a page may send a POST request to any server, without a preflight request.
const FORM_MEDIA_TYPES: [&str; 3] =
    ["application/x-www-form-urlencoded", "multipart/form-data", "text/plain"];

/// The web page from which a request comes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Page {
    /// A page of this server, or no page at all.
    Own,
    /// A page of an origin that `--http-origin` names.
    Listed,
    /// Any other page.
    Foreign,
}

impl GateRules {
    /// Returns the caller of a request for a place that admits outsiders, and removes the credentials that a browser has added
    /// to the change of another origin's page.
    #[cfg_attr(
        not(feature = "sso"),
        expect(unused_variables, reason = "only single sign-on asks a provider")
    )]
    fn admit_outsider(
        &self,
        site: &Site,
        destination: Destination,
        request: &mut Parts,
        may_ask_provider: bool,
    ) -> Result<Principal, Denial> {
        Self::check_connections(request)?;
        let page = self.page_of(site, request)?;
        let is_change = !request.method.is_safe()
            || request.headers.contains_key(header::UPGRADE)
            || matches!(destination, Destination::Open(route) if route.is_change);
        if page == Page::Foreign && is_unannounced_post(site, request) {
            // Without a session, such a form could still sign the user in to an account of its author.
            let origin =
                request.headers.get(header::ORIGIN).and_then(|origin| origin.to_str().ok());
            return Err(cross_site::refusal_of_form(origin.unwrap_or("?")).into());
        }
        if page != Page::Own && is_change {
            remove_ambient_credentials(&mut request.headers, page);
        }
        let has_origin = request.headers.contains_key(header::ORIGIN);
        if has_origin || request.headers.contains_key(header::REFERER) {
            request.extensions.insert(CheckedOrigin);
        }
        let has_bearer_token = bearer_token(&request.headers).is_some();
        // An open operation treats a reader on this machine as it treats the public, so that it works the same in production.
        let is_for_everybody = matches!(destination, Destination::Open(route) if route.is_own);
        // A layer of the program may show the answer to any script, and a reader on this machine has not agreed to that.
        let is_foreign_script = page == Page::Foreign && has_origin;
        let is_foreign_change = page != Page::Own && is_change;
        if !has_bearer_token && (is_for_everybody || is_foreign_script || is_foreign_change) {
            return Ok(Principal::nobody());
        }
        match self.admit(request) {
            Ok(operator) => Ok(operator),
            #[cfg(feature = "sso")]
            Err(denial) if denial.is_provisional() && !is_for_everybody && may_ask_provider => {
                Err(denial)
            }
            // An operator with a wrong token must hear of that, and not get the view of the public instead.
            Err(denial) if is_meant_for_arsenal(site, destination, &request.headers) => Err(denial),
            Err(_no_operator) => Ok(Principal::nobody()),
        }
    }

    /// Returns the caller of a closed operation that has the program's layers around it. A layer may show the answer to the
    /// scripts of any page, so these must not read with the rights of this machine or of a session.
    fn admit_behind_layers(&self, site: &Site, request: &Parts) -> Result<Principal, Denial> {
        let caller = self.admit(request)?;
        let is_script_without_token = request.headers.contains_key(header::ORIGIN)
            && !request.headers.contains_key(header::AUTHORIZATION);
        if is_script_without_token && self.page_of(site, request)? == Page::Foreign {
            let detail = "a web page of another origin may not request this without a token";
            return Err(OperationError::forbidden(detail).into());
        }
        Ok(caller)
    }

    /// Records that a closed route of the program has refused a request with `error`, and returns the response.
    ///
    /// The request got there as one of the public if it lacks a valid token. Its client then hears what is wrong with the token,
    /// as at any closed route.
    fn refuse_at_own_route(
        &self,
        site: &Site,
        error: &OperationError,
        head: Parts,
        response: Response,
    ) -> Refusal {
        match self.admit(&head) {
            Ok(caller) => {
                self.record_refusal(|| caller, error, &head, &response);
                Refusal::new(Request::from_parts(head, Body::empty()), response)
            }
            Err(denial) => {
                let response = site.operations.refusal(None, denial.error(), &head.headers);
                self.refuse_with(response, &denial, head, Body::empty())
            }
        }
    }

    fn page_of(&self, site: &Site, request: &Parts) -> Result<Page, OperationError> {
        let host = match ForwardedHeaders::of(request, &self.trusted).host {
            Some(host) => Some(host),
            None => host::requested(request)?,
        };
        let is_own_name =
            |page: &Authority| cross_site::is_public_name(page, host.as_ref(), &self.names);
        Ok(match foreign_page(request, host.as_ref(), &is_own_name) {
            None => Page::Own,
            Some(origin) if site.origins.iter().any(|listed| listed == origin) => Page::Listed,
            Some(_) => Page::Foreign,
        })
    }
}

/// Returns true if the program's routes have nothing for a path: their fallback has answered 404, without a page for that.
fn is_unrouted(response: &Response) -> bool {
    response.status() == StatusCode::NOT_FOUND
        && response.extensions().get::<Routed>().is_none()
        && !response.headers().contains_key(header::CONTENT_TYPE)
}

/// Returns true if a request for a route that operators and outsiders share has a header `Authorization` which the program does
/// not read.
fn is_meant_for_arsenal(site: &Site, destination: Destination, headers: &HeaderMap) -> bool {
    let is_shared = matches!(
        destination,
        Destination::Shared | Destination::Open(OperationRoute { is_own: false, .. })
    );
    is_shared
        && headers.contains_key(header::AUTHORIZATION)
        && !site.operations.reads_authorization(headers)
}

/// Returns true for a POST request that a browser sends for any page. All other changes wait for a preflight request, which
/// only `--http-origin` or a layer of the program allows.
fn is_unannounced_post(site: &Site, request: &Parts) -> bool {
    let content_type =
        request.headers.get(header::CONTENT_TYPE).map(|value| value.as_bytes().trim_ascii_start());
    let begins_with = |value: &[u8], form: &str| {
        value.get(..form.len()).is_some_and(|start| start.eq_ignore_ascii_case(form.as_bytes()))
    };
    let could_be_form = content_type.is_none_or(|value| {
        value.is_empty() || FORM_MEDIA_TYPES.iter().any(|form| begins_with(value, form))
    });
    let has_token = request.headers.contains_key(header::AUTHORIZATION)
        && !has_basic_credentials(&request.headers);
    request.method == Method::POST
        && could_be_form
        && !has_token
        && !site.operations.has_explicit_credentials(&request.headers)
}

/// Removes what a browser adds by itself. A listed page may have set basic credentials on purpose, so it keeps them.
fn remove_ambient_credentials(headers: &mut HeaderMap, page: Page) {
    headers.remove(header::COOKIE);
    if page == Page::Foreign && has_basic_credentials(headers) {
        headers.remove(header::AUTHORIZATION);
    }
}

fn has_basic_credentials(headers: &HeaderMap) -> bool {
    let mut values = headers.get_all(header::AUTHORIZATION).iter();
    values.any(|value| {
        value
            .as_bytes()
            .get(.."basic ".len())
            .is_some_and(|word| word.eq_ignore_ascii_case(b"basic "))
    })
}

impl<S> Gate<S>
where
    S: Service<Request, Response = Response, Error = Infallible> + Clone + Send + 'static,
    S::Future: Send,
{
    /// Decides about a request by the part of the site that it is for. `may_ask_provider` is false once the identity provider
    /// has been asked.
    pub(super) fn call_site(
        &mut self,
        site: &Site,
        mut head: Parts,
        body: Body,
        may_ask_provider: bool,
    ) -> GateFuture<S::Future> {
        let destination = site.destination(&head);
        let has_public_side = site.own_routes.is_some() || site.has_open_operations();
        let (route, admitted) = match destination {
            Destination::Closed(Some(route))
                if route.is_own && site.layered_operations.is_some() =>
            {
                (Some(route), self.rules.admit_behind_layers(site, &head))
            }
            Destination::Closed(route) => (route, self.rules.admit(&head)),
            Destination::Unknown if !has_public_side => (None, self.rules.admit(&head)),
            Destination::Open(route) => (
                Some(route),
                self.rules.admit_outsider(site, destination, &mut head, may_ask_provider),
            ),
            Destination::Shared | Destination::Unknown => {
                (None, self.rules.admit_outsider(site, destination, &mut head, may_ask_provider))
            }
        };
        let own_route = route.filter(|route| route.is_own);
        let caller = match admitted {
            Ok(caller) => caller,
            #[cfg(feature = "sso")]
            Err(denial) if denial.is_provisional() && may_ask_provider => {
                return self.ask_provider(head, body);
            }
            Err(denial) => {
                let response = match own_route {
                    Some(_) => site.operations.refusal(own_route, denial.error(), &head.headers),
                    None => arsenal_core::http::problem(denial.error(), &head.headers),
                };
                return Either::Left(Box::pin(
                    self.rules.refuse_with(response, &denial, head, body),
                ));
            }
        };
        if matches!(destination, Destination::Unknown) && has_public_side {
            return Either::Left(self.call_unknown(site, caller, head, body));
        }
        match site.layered_operations.clone().filter(|_| own_route.is_some()) {
            Some(layered) => {
                Either::Left(self.with_routes(layered).pass_on(caller, head, body).boxed())
            }
            None => Either::Right(self.pass_on(caller, head, body)),
        }
    }

    /// Answers a request that is for no operation, and for no route of Arsenal but `/`.
    fn call_unknown(
        &mut self,
        site: &Site,
        caller: Principal,
        head: Parts,
        body: Body,
    ) -> BoxFuture<'static, Outcome> {
        let Some(mut own_routes) = site.own_routes.clone() else {
            return self.call_unrouted(site, caller, head, body);
        };
        let mut request = Request::from_parts(head.clone(), body);
        request.extensions_mut().insert(self.rules.with_origin(caller.clone(), &head));
        // `poll_ready` was called on this instance of the routes, so the request takes it along and leaves a clone.
        let mut gate = std::mem::replace(self, self.clone());
        Box::pin(async move {
            let mut response = own_routes.call(request).await?;
            let rules = Arc::clone(&gate.rules);
            let site = rules.site.as_ref().expect("it has routes");
            if let Some(Refused(error)) = response.extensions_mut().remove() {
                return rules.refuse_at_own_route(site, &error, head, response).await;
            }
            if is_unrouted(&response) {
                return gate.call_unrouted(site, caller, head, Body::empty()).await;
            }
            // The headers of the program's own responses are the program's business.
            Ok(response)
        })
    }

    /// Answers a request that the program has no route for, either. An operator gets the suggestions of Arsenal's routes.
    fn call_unrouted(
        &mut self,
        site: &Site,
        caller: Principal,
        head: Parts,
        body: Body,
    ) -> BoxFuture<'static, Outcome> {
        if caller.role() != Role::Nobody || head.uri.path() == "/" {
            return self.pass_on(caller, head, body).boxed();
        }
        let mut response = site.operations.refusal(
            None,
            &no_such_route(&head.method, head.uri.path()),
            &head.headers,
        );
        self.rules.answered_by.add_headers(response.headers_mut());
        Box::pin(Refusal::new(Request::from_parts(head, body), response))
    }

    /// Returns a gate with the same rules in front of other routes.
    fn with_routes(&self, routes: Router) -> Gate<Router> {
        Gate { rules: Arc::clone(&self.rules), routes }
    }
}
