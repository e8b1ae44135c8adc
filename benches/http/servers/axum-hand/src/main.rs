//! Serves the router of the library, with the duties that the arguments name.
//!
//! The layers are those of tower-http. They stand around the whole router, which costs less than `Router::layer`.

use std::{convert::Infallible, io};

use axum::{
    ServiceExt as _,
    body::Body,
    extract::Request,
    http::{HeaderValue, Response, StatusCode, header::AUTHORIZATION},
    response::IntoResponse,
};
use contract::{Duties, TIME_LIMIT};
use tokio::net::TcpListener;
use tower::{Layer as _, Service, ServiceExt as _};
use tower_http::{
    catch_panic::CatchPanicLayer,
    request_id::{MakeRequestId, PropagateRequestIdLayer, RequestId, SetRequestIdLayer},
    timeout::TimeoutLayer,
    validate_request::{ValidateRequest, ValidateRequestHeaderLayer},
};

#[derive(Clone)]
struct CheckToken;

impl ValidateRequest<Body> for CheckToken {
    type ResponseBody = Body;

    fn validate(&mut self, request: &mut Request) -> Result<(), Response<Body>> {
        let header = request.headers().get(AUTHORIZATION).map(HeaderValue::as_bytes);
        if contract::is_authorized(header) {
            return Ok(());
        }
        Err(StatusCode::UNAUTHORIZED.into_response())
    }
}

#[derive(Clone)]
struct CountedId;

impl MakeRequestId for CountedId {
    fn make_request_id<B>(&mut self, _: &Request<B>) -> Option<RequestId> {
        HeaderValue::try_from(contract::next_id()).ok().map(RequestId::new)
    }
}

#[tokio::main]
async fn main() -> io::Result<()> {
    contract::start_log();
    let listener = TcpListener::bind(contract::address()).await?;
    let routes = axum_hand_server::app().with_state::<()>(());
    let credential = ValidateRequestHeaderLayer::custom(CheckToken);
    let id = (SetRequestIdLayer::x_request_id(CountedId), PropagateRequestIdLayer::x_request_id());
    let time_limit = TimeoutLayer::with_status_code(StatusCode::GATEWAY_TIMEOUT, TIME_LIMIT);
    let panics = CatchPanicLayer::new();
    match Duties::of_program() {
        // The counters belong to the routes.
        Duties::None | Duties::Counters => axum::serve(listener, routes).await,
        Duties::Credential => serve(listener, credential.layer(routes)).await,
        Duties::Id => serve(listener, id.layer(routes)).await,
        Duties::TimeLimit => serve(listener, time_limit.layer(routes)).await,
        Duties::Panics => serve(listener, panics.layer(routes)).await,
        Duties::All => serve(listener, (id, panics, credential, time_limit).layer(routes)).await,
    }
}

async fn serve<S>(listener: TcpListener, service: S) -> io::Result<()>
where
    S: Service<Request, Error = Infallible> + Clone + Send + 'static,
    S::Response: IntoResponse,
    S::Future: Send,
{
    let service = service.map_response(IntoResponse::into_response);
    axum::serve(listener, service.into_make_service()).await
}
