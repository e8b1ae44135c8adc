//! `/-/live`: live data over a WebSocket, or the same frames as server-sent events.

use std::{
    convert::Infallible,
    sync::{Arc, Mutex},
};

use arsenal_core::{
    answer::EVENTS_MEDIA_TYPE,
    authorize::access_ended,
    context::NodeParts,
    credential::Surface,
    error::{Code, OperationError, Violation, ViolationPlace},
    http::problem,
    locks::IgnorePoison as _,
    principal::Principal,
};
use axum::{
    Router,
    body::Body,
    extract::{Request, State},
    response::Response,
    routing::get,
};
use futures_util::{FutureExt as _, stream::unfold};
use http::{
    HeaderValue, StatusCode,
    header::{CACHE_CONTROL, CONNECTION, CONTENT_TYPE, SEC_WEBSOCKET_ACCEPT, UPGRADE},
};
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    task::JoinSet,
    time::sleep,
};

use super::{
    hub::Hub,
    limits::{EVENT_CLIENTS_MAX, PING_EVERY, TABS_MAX},
    socket,
    tab::{Tab, Wish},
    upgrade,
};

/// Returns the route `/-/live`, which sends the watched requests to `operations`.
pub(crate) fn routes(node: Arc<NodeParts>, operations: Router) -> Router {
    let live = Live {
        hub: Hub::new(operations),
        node,
        tabs: Arc::new(Semaphore::new(TABS_MAX)),
        event_clients: Arc::new(Semaphore::new(EVENT_CLIENTS_MAX)),
        sockets: Arc::default(),
    };
    Router::new().route("/-/live", get(answer)).with_state(live)
}

#[derive(Clone)]
struct Live {
    hub: Hub,
    node: Arc<NodeParts>,
    tabs: Arc<Semaphore>,
    event_clients: Arc<Semaphore>,
    /// The tasks of all `WebSockets`. They end with the routes.
    sockets: Arc<Mutex<JoinSet<()>>>,
}

async fn answer(State(live): State<Live>, request: Request) -> Response {
    let headers = request.headers().clone();
    let answer =
        if upgrade::is_wanted(&headers) { live.socket(request) } else { live.events(&request) };
    answer.unwrap_or_else(|error| problem(&error, &headers))
}

impl Live {
    fn socket(&self, mut request: Request) -> Result<Response, OperationError> {
        let accepted = upgrade::accepted(&request)?;
        let (place, tab) = (place(&self.tabs, TABS_MAX)?, self.tab(&request));
        let (ended, upgraded) = (self.ended(&request), hyper::upgrade::on(&mut request));
        let mut sockets = self.sockets.lock().ignore_poison();
        while sockets.try_join_next().is_some() {}
        sockets.spawn(
            async move {
                let _place = place;
                match upgraded.await {
                    Ok(connection) => socket::serve(connection, tab, ended).await,
                    Err(error) => tracing::debug!(%error, "WebSocket upgrade failed"),
                }
            }
            .boxed(),
        );
        let mut response = Response::new(Body::empty());
        *response.status_mut() = StatusCode::SWITCHING_PROTOCOLS;
        response.headers_mut().extend([
            (CONNECTION, HeaderValue::from_static("upgrade")),
            (UPGRADE, HeaderValue::from_static("websocket")),
            (SEC_WEBSOCKET_ACCEPT, accepted),
        ]);
        Ok(response)
    }

    fn events(&self, request: &Request) -> Result<Response, OperationError> {
        let place = place(&self.event_clients, EVENT_CLIENTS_MAX)?;
        let mut tab = self.tab(request);
        let wishes = wishes(request.uri().query().unwrap_or_default())?;
        let refusals: Vec<String> = wishes.into_iter().filter_map(|wish| tab.begin(wish)).collect();
        let ended = Box::pin(self.ended(request));
        let frames = unfold((tab, refusals, ended, place), async |mut state| {
            let part = match state.1.pop() {
                Some(refusal) => event(&refusal),
                None => tokio::select! {
                    frame = state.0.next() => event(&frame),
                    // Keeps the connection alive, and detects if the client has gone.
                    () = sleep(PING_EVERY) => String::from(":\n\n"),
                    _ = &mut state.2 => return None,
                },
            };
            Some((Ok::<_, Infallible>(part), state))
        });
        let mut response = Response::new(Body::from_stream(frames));
        response.headers_mut().extend([
            (CONTENT_TYPE, HeaderValue::from_static(EVENTS_MEDIA_TYPE)),
            (CACHE_CONTROL, HeaderValue::from_static("no-store")),
        ]);
        Ok(response)
    }

    /// Resolves with an error when the node leaves, or the token or the session of the caller ends.
    fn ended(&self, request: &Request) -> impl Future<Output = OperationError> + Send + use<> {
        let caller = request.extensions().get::<Principal>().cloned();
        let closed = self.node.streams_closed();
        async move {
            tokio::select! {
                error = closed => error,
                error = access_ended(caller.unwrap_or_else(Principal::nobody)) => error,
            }
        }
    }

    /// Creates a tab for the caller that the program has identified, or for nobody, as for every
    /// other request.
    fn tab(&self, request: &Request) -> Tab {
        let caller = request.extensions().get::<Principal>().cloned();
        let caller = caller.unwrap_or_else(Principal::nobody).through(Surface::Live);
        // Its watches are shared with other sessions of its token, and must not end with this one.
        Tab::new(self.hub.clone(), caller.without_session())
    }
}

/// Formats a frame as a server-sent event.
fn event(frame: &str) -> String {
    format!("data: {}\n\n", frame.replace(['\n', '\r'], " "))
}

fn place(places: &Arc<Semaphore>, most: usize) -> Result<OwnedSemaphorePermit, OperationError> {
    Arc::clone(places).try_acquire_owned().map_err(|_full| {
        let detail = format!("this node already has {most} connections for live data");
        OperationError::new(Code::Overloaded, detail).suggest("close other tabs")
    })
}

/// Parses `?path=…&path=…`. The first path is watch 1; the other values apply to all.
fn wishes(query: &str) -> Result<Vec<Wish>, OperationError> {
    let invalid = |name: &str, message: &str| {
        OperationError::invalid_input([Violation::of(ViolationPlace::Query, name, message)])
    };
    let (mut paths, mut mode, mut cluster, mut every_ms) = (Vec::new(), None, None, None);
    for (name, value) in form_urlencoded::parse(query.as_bytes()) {
        match &*name {
            "path" => paths.push(value.into_owned()),
            "mode" => mode = Some(value.into_owned()),
            "cluster" => cluster = Some(value.into_owned()),
            "every_ms" => {
                let number =
                    value.parse().map_err(|_no_number| invalid("every_ms", "is not a number"))?;
                every_ms = Some(number);
            }
            other => {
                return Err(invalid(
                    other,
                    "is unknown; use `path`, `mode`, `cluster` and `every_ms`",
                ));
            }
        }
    }
    if paths.is_empty() {
        return Err(invalid(
            "path",
            "is missing; set the path to watch, such as `/api/v1/cluster/status`",
        ));
    }
    let numbered = (1..).zip(paths);
    let wish = |(watch, path)| Wish {
        watch,
        path,
        mode: mode.clone(),
        cluster: cluster.clone(),
        every_ms,
        last: None,
    };
    Ok(numbered.map(wish).collect())
}
