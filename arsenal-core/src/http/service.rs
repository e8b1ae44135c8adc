//! One operation as a service: the steps between the request and the dispatch.

use std::{
    convert::Infallible,
    pin::Pin,
    sync::{Arc, OnceLock},
    task::{Context, Poll},
};

use axum::{
    body::{Body, HttpBody as _},
    extract::Request,
    response::Response,
};
use bytes::Bytes;
use futures_util::future::BoxFuture;
use http::{HeaderMap, HeaderValue, Uri, header::LOCATION};
use tokio::time::Instant;
use tower_service::Service;

use super::{
    accept, body,
    control::Controls,
    drain::Refusal,
    form::BodyReader,
    json::JsonArguments,
    location,
    prepared::{self, Prepared},
    respond::{Responder, Surface},
};
use crate::{
    answer::Reply,
    arguments::{Arguments, parameter_headers},
    audited::Audited,
    authorize::{access_ended, authorize, hidden_member, without_member},
    context::{Invocation, NodeContext},
    dispatch::{Answered, Dispatching, dispatch},
    error::{OperationError, ViolationPlace},
    headers,
    principal::Principal,
    spec::{
        Location, Method, OperationSpec, Versions,
        supplement::{Audience, Supplement},
    },
    telemetry::{
        self, TraceContext,
        audit::{Given, Record, is_change, is_denial},
    },
};

/// The service of a [`ServedOperation`].
#[derive(Clone)]
pub(super) struct OperationService(Arc<ServedOperation>);

/// An operation under one of its paths, with the facts about it that each request needs.
pub(super) struct ServedOperation {
    pub(super) surface: Arc<Surface>,
    pub(super) spec: &'static OperationSpec,
    pub(super) supplement: &'static Supplement,
    template: &'static str,
    /// True if the audit records each request.
    is_change: bool,
    /// True if requests begin with the steps in [`prepared`].
    is_prepared: bool,
    /// Created by the first request, if the operation reads forms or files.
    pub(super) body_reader: OnceLock<BodyReader>,
}

impl OperationService {
    pub(super) fn new(
        surface: Arc<Surface>,
        spec: &'static OperationSpec,
        template: &'static str,
    ) -> Self {
        let mut route = ServedOperation {
            surface,
            spec,
            supplement: spec.supplement(),
            template,
            is_change: is_change(spec),
            is_prepared: false,
            body_reader: OnceLock::new(),
        };
        route.is_prepared = prepared::is_needed(&route);
        Self(Arc::new(route))
    }

    pub(super) fn method(&self) -> Method {
        self.0.spec.method
    }

    pub(super) fn versions(&self) -> Versions {
        self.0.spec.versions
    }
}

impl Service<Request> for OperationService {
    type Response = Response;
    type Error = Infallible;
    type Future = Running;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request) -> Running {
        self.answer(caller_of(&request), request)
    }
}

/// Returns the caller that a server has put among the extensions of a request.
pub(super) fn caller_of(request: &Request) -> Principal {
    request.extensions().get().cloned().unwrap_or_else(Principal::nobody)
}

impl OperationService {
    /// If there is no body, nothing is moved or boxed before the operation itself. This matters for
    /// small requests.
    #[inline]
    pub(super) fn answer(&self, caller: Principal, request: Request) -> Running {
        let route = &*self.0;
        let spec = route.spec;
        let mut responder = Responder::new(Arc::clone(&route.surface), request.headers());
        if route.depends_on_caller() {
            responder.keep_private();
        }
        if route.is_prepared {
            return Running::Reading(Box::pin(prepared::answer(
                Arc::clone(&self.0),
                caller,
                request,
                responder,
            )));
        }
        let context = match route.admit(&caller, &request) {
            Ok(controls) => route.context(caller, controls, &responder, request.headers()),
            Err(error) => {
                return Running::Refused(route.refuse(caller, request, &mut responder, error));
            }
        };
        let is_plain = !spec.has_body()
            && request.body().is_end_stream()
            && !spec.is_long()
            && !spec.is_stream()
            && !route.is_audited(&context)
            && hidden_member(spec, context.principal()).is_none()
            && request.extensions().get::<JsonArguments>().is_none();
        if !is_plain {
            let steps = in_steps(Arc::clone(&self.0), context, request, responder, None);
            return Running::Reading(Box::pin(steps));
        }
        let arguments = arguments(route.template, request.uri(), request.headers(), &[]);
        let future = dispatch(spec, context, arguments);
        responder.reuse(request.into_parts().0.headers);
        Running::Operation { future, spec, responder }
    }
}

impl ServedOperation {
    /// Counts and records a request that is refused before its body is read, and returns the future of its response.
    #[cold]
    pub(super) fn refuse(
        &self,
        caller: Principal,
        request: Request,
        responder: &mut Responder,
        error: OperationError,
    ) -> Refusal {
        let node = self.surface.node();
        telemetry::refused(node, self.spec, responder.request_id(), &error);
        // The users of a program are refused all day, and would hide the attempts on closed operations.
        let is_attempt = is_denial(&error) && !self.supplement.audience.is_open();
        if let Some(queue) = node.audit().filter(|_| is_attempt || self.is_change) {
            let record = Record::refusal(caller, request.uri(), &error);
            queue.add(record.of(self.spec, node, responder.request_id()));
        }
        Refusal::new(request, responder.outcome(self.spec, Err(error)))
    }

    /// Returns true if other callers may get another answer, or none.
    fn depends_on_caller(&self) -> bool {
        self.supplement.audience != Audience::Public || self.supplement.caller.is_some()
    }

    fn is_audited(&self, context: &NodeContext) -> bool {
        self.is_change && context.node.audit().is_some() && !context.invocation.is_dry_run
    }

    /// Checks a request before its arguments are read, and returns its options. Authorisation comes
    /// first: if the caller may not call the operation, the content of the request does not matter,
    /// and no body is read into memory.
    #[inline]
    pub(super) fn admit(
        &self,
        caller: &Principal,
        request: &Request,
    ) -> Result<Controls, OperationError> {
        authorize(self.spec, caller)?;
        if let Some(arguments) = request.extensions().get::<JsonArguments>() {
            arguments.check(self.spec)?;
        }
        // A type of answer may have many media types, or none.
        if self.supplement.answer.is_none() {
            accept::check(self.spec.answers, request.headers())?;
        }
        let controls = Controls::read(self.spec, self.surface.node().mode, request.headers())?;
        let registry = self.surface.registry();
        registry.admit_version(
            self.spec,
            controls.version,
            ViolationPlace::Header,
            headers::API_VERSION.as_str(),
        )?;
        Ok(controls)
    }

    /// Creates the context of the invocation for a request that is admitted.
    #[inline]
    pub(super) fn context(
        &self,
        caller: Principal,
        controls: Controls,
        responder: &Responder,
        headers: &HeaderMap,
    ) -> NodeContext {
        let deadline = controls.deadline(self.spec, Instant::now());
        let request_id = responder.request_id().clone();
        let mut invocation = Invocation {
            is_dry_run: controls.is_dry_run,
            idempotency_key: controls.idempotency_key,
            last_event_id: controls.last_event_id,
            ..Invocation::new(caller, request_id, deadline)
        };
        invocation.trace =
            if controls.has_trace { trace_of(headers) } else { invocation.trace.begun_outside() };
        NodeContext::new(Arc::clone(self.surface.node()), invocation)
    }
}

/// Reads the body, runs the operation, records it in the audit, and fits the answer to its caller.
#[expect(
    clippy::manual_async_fn,
    reason = "the future of an `async fn` would hold each argument twice"
)]
pub(super) fn in_steps(
    route: Arc<ServedOperation>,
    context: NodeContext,
    request: Request,
    mut responder: Responder,
    mut prepared: Option<Box<Prepared>>,
) -> impl Future<Output = Response> {
    async move {
        let spec = route.spec;
        let hidden = hidden_member(spec, context.principal());
        let listener = spec.is_stream().then(|| Box::new(context.principal().clone()));
        let queue = route.surface.node().audit().filter(|_| route.is_audited(&context));
        let mut audited = queue.map(|queue| Audited { queue, record: None });
        let steps = Steps { audited: audited.as_mut(), prepared: prepared.as_deref_mut() };
        let mut outcome = read_and_dispatch(&route, context, request, &mut responder, steps).await;
        let is_unwritten = match (queue, audited.as_mut().and_then(|audited| audited.end(&outcome)))
        {
            (Some(queue), Some(ticket)) => !queue.written(ticket).await,
            _ => false,
        };
        if hidden.is_some() || listener.is_some() {
            outcome = outcome
                .and_then(|answered| for_caller(answered, hidden, listener.map(|caller| *caller)));
        }
        if let (Some(prepared), Ok(Answered { reply: Reply::Http(reply), .. })) =
            (&prepared, &mut outcome)
        {
            prepared.finish(spec, reply);
        }
        let run = outcome.as_ref().ok().filter(|_| spec.is_long());
        let location = run.and_then(|answered| location::of_run(route.template, &answered.reply));
        let mut response = responder.outcome(spec, outcome);
        if let Some(location) = location {
            response.headers_mut().insert(LOCATION, location);
        }
        if is_unwritten {
            response.headers_mut().insert(headers::AUDIT, HeaderValue::from_static("unwritten"));
        }
        response
    }
}

/// The steps that only some requests take.
struct Steps<'a, 'queue> {
    audited: Option<&'a mut Audited<'queue>>,
    prepared: Option<&'a mut Prepared>,
}

#[expect(clippy::manual_async_fn, reason = "as for `in_steps`")]
fn read_and_dispatch(
    route: &ServedOperation,
    context: NodeContext,
    request: Request,
    responder: &mut Responder,
    Steps { audited, mut prepared }: Steps<'_, '_>,
) -> impl Future<Output = Result<Answered, OperationError>> {
    async move {
        let ServedOperation { spec, template, .. } = *route;
        let (mut parts, body) = request.into_parts();
        let object = parts.extensions.get::<JsonArguments>();
        let mut bytes = match (object, &mut prepared) {
            (Some(JsonArguments(object)), _) => Ok(object.clone()),
            (None, Some(prepared)) => std::mem::replace(&mut prepared.body, Ok(Bytes::new())),
            (None, None) => read(spec, &parts.headers, body, context.invocation.deadline).await,
        };
        if let Some(audited) = audited {
            let given = match (&bytes, object) {
                (Err(_), _) => Given::Unread,
                (Ok(object), Some(_)) => Given::Json(object.clone()),
                (Ok(body), None) => {
                    let has_any = spec
                        .parameters
                        .iter()
                        .any(|parameter| parameter.location == Location::Header);
                    let headers =
                        has_any.then(|| Box::new(parameter_headers(spec, &parts.headers)));
                    Given::Http { template, headers, body: body.clone() }
                }
            };
            audited.begin(spec, &context, &parts.uri, given);
            if audited.queue.is_strict() && bytes.is_ok() {
                bytes = Box::pin(audited.announce()).await.and(bytes);
            }
        }
        let bytes = bytes.inspect_err(|error| {
            telemetry::refused(&context.node, spec, context.request_id(), error);
        })?;
        let arguments = match object {
            Some(_) => Arguments::Json(&bytes),
            None => arguments(template, &parts.uri, &parts.headers, &bytes),
        };
        let is_json = object.is_some();
        let running = match prepared {
            Some(prepared) => {
                std::mem::take(&mut prepared.uploads).lend(|| dispatch(spec, context, arguments))
            }
            None => dispatch(spec, context, arguments),
        };
        responder.reuse(std::mem::take(&mut parts.headers));
        drop((parts, bytes));
        running.await.map_err(|error| if is_json { error } else { in_terms_of_body(spec, error) })
    }
}

/// Names the violations of a body that is one argument by their fields, because a client has never seen the name of that
/// argument. Arsenal's own operations keep it: their commands have a flag of this name.
#[cold]
fn in_terms_of_body(spec: &OperationSpec, error: OperationError) -> OperationError {
    let whole_body =
        spec.parameters.iter().find(|parameter| parameter.location == Location::WholeBody);
    match whole_body.filter(|_| !spec.is_built_in()) {
        Some(parameter) => error.without_argument_name(parameter.name),
        None => error,
    }
}

/// Removes the members that the caller may not see, and lets a stream end with the access of its listener.
#[cold]
fn for_caller(
    answered: Answered,
    hidden: Option<&str>,
    listener: Option<Principal>,
) -> Result<Answered, OperationError> {
    let reply = match (answered.reply, hidden, listener) {
        (Reply::Json(json), Some(name), _) => {
            let json = without_member(&json, name);
            Reply::Json(json.map_err(|error| OperationError::internal().because(error))?)
        }
        (Reply::Stream(events), _, Some(listener)) => {
            Reply::Stream(events.until(access_ended(listener)))
        }
        (reply, ..) => reply,
    };
    Ok(Answered { reply, ..answered })
}

/// Returns the body that the operation reads; empty if it reads none.
pub(super) async fn read(
    spec: &OperationSpec,
    headers: &HeaderMap,
    body: Body,
    deadline: Instant,
) -> Result<Bytes, OperationError> {
    let received = body::read(headers, body, body::Expected::of(spec), deadline).await;
    if spec.has_body() {
        return received;
    }
    let bytes = received.map_err(body::as_unwanted)?;
    body::check_none(&bytes)?;
    Ok(Bytes::new())
}

/// Returns the trace that the client has started, or a new one. If the client sends two traces,
/// neither is used, because it is unknown which one is meant.
fn trace_of(headers: &HeaderMap) -> TraceContext {
    let mut given = headers.get_all(headers::TRACE_PARENT).iter();
    let only = given.next().filter(|_| given.next().is_none());
    TraceContext::of_request(only.map(HeaderValue::as_bytes))
}

fn arguments<'a>(
    template: &'a str,
    uri: &'a Uri,
    headers: &'a HeaderMap,
    body: &'a [u8],
) -> Arguments<'a> {
    let query = uri.query().unwrap_or_default();
    Arguments::Http { template, path: uri.path(), query, headers, body }
}

/// A request in progress.
#[expect(clippy::large_enum_variant, reason = "the large one is the usual one")]
pub(super) enum Running {
    /// The request was refused before the operation ran.
    Refused(Refusal),
    /// The operation runs.
    Operation { future: Dispatching, spec: &'static OperationSpec, responder: Responder },
    /// The body is being read, then the operation runs.
    Reading(BoxFuture<'static, Response>),
}

impl Future for Running {
    type Output = Result<Response, Infallible>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        match &mut *self {
            Self::Refused(refusal) => Pin::new(refusal).poll(context),
            Self::Operation { future, spec, responder } => {
                Pin::new(future).poll(context).map(|outcome| Ok(responder.outcome(spec, outcome)))
            }
            Self::Reading(future) => future.as_mut().poll(context).map(Ok),
        }
    }
}
