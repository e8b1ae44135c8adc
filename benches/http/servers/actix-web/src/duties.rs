//! The duties as one middleware, which costs less than one for each, and allocates no future.

use std::panic::AssertUnwindSafe;

use actix_web::{
    Error,
    dev::{Service, ServiceRequest, ServiceResponse},
    error::{ErrorGatewayTimeout, ErrorInternalServerError, ErrorUnauthorized},
    http::{
        Method,
        header::{AUTHORIZATION, HeaderName, HeaderValue},
    },
};
use contract::{Duties, ID_HEADER, TIME_LIMIT};
use futures_util::FutureExt as _;
use observed::Counted;
use tokio::time::timeout;

const ID: HeaderName = HeaderName::from_static(ID_HEADER);

type Outcome = Result<ServiceResponse, Error>;

/// The duties of the server, and the counters of its two routes.
pub(crate) struct Guard {
    duties: Duties,
    reads: Counted,
    changes: Counted,
}

impl Guard {
    pub(crate) fn new(duties: Duties) -> Self {
        Self { duties, reads: Counted::default(), changes: Counted::default() }
    }

    /// Does the duties around the routes.
    pub(crate) fn around<Routes>(
        &self,
        mut request: ServiceRequest,
        routes: &Routes,
    ) -> impl Future<Output = Outcome> + use<Routes>
    where
        Routes: Service<ServiceRequest, Response = ServiceResponse, Error = Error>,
    {
        let duties = self.duties;
        let counted = if request.method() == Method::GET { &self.reads } else { &self.changes };
        let running = counted.begin();
        let id = duties.include(Duties::Id).then(|| give_id(&mut request));
        let is_admitted = !duties.include(Duties::Credential) || is_authorized(&request);
        let answer = is_admitted.then(|| routes.call(request));
        async move {
            let answer = answer.ok_or_else(|| ErrorUnauthorized("wrong token"))?;
            let mut response = within_time_limit(duties, without_panics(duties, answer)).await?;
            if let Some(id) = id {
                response.headers_mut().insert(ID, id);
            }
            if let Some(running) = running {
                running.end(response.status().as_u16());
            }
            Ok(response)
        }
    }
}

fn is_authorized(request: &ServiceRequest) -> bool {
    contract::is_authorized(request.headers().get(AUTHORIZATION).map(HeaderValue::as_bytes))
}

/// Returns the id of a request. Without one, it gets one, so that its handler can read it.
fn give_id(request: &mut ServiceRequest) -> HeaderValue {
    if let Some(id) = request.headers().get(ID) {
        return id.clone();
    }
    let id = HeaderValue::try_from(contract::next_id()).expect("it has digits and a hyphen");
    request.headers_mut().insert(ID, id.clone());
    id
}

async fn without_panics(duties: Duties, answer: impl Future<Output = Outcome>) -> Outcome {
    if !duties.include(Duties::Panics) {
        return answer.await;
    }
    let caught = AssertUnwindSafe(answer).catch_unwind().await;
    caught.map_err(|_panic| ErrorInternalServerError("the handler has panicked"))?
}

async fn within_time_limit(duties: Duties, answer: impl Future<Output = Outcome>) -> Outcome {
    if !duties.include(Duties::TimeLimit) {
        return answer.await;
    }
    timeout(TIME_LIMIT, answer).await.map_err(ErrorGatewayTimeout)?
}
