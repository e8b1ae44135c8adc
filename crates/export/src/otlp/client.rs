//! The HTTP client of the exporters. It blocks their own threads.

use arsenal_client::transport::{client, reason};
use http::{HeaderValue, header::CONNECTION};
use opentelemetry_http::{Bytes, HttpClient, HttpError, Request, Response};
use tokio::runtime::Builder;

use crate::outgoing::SENT_WITHIN;

/// The size after which the rest of an answer is left unread.
const ANSWER_BYTES_MAX: usize = 1 << 20;

/// An HTTP client that uses the same proxies and certificates as the notifications.
#[derive(Debug)]
pub(super) struct Client(reqwest::Client);

impl Client {
    pub(super) fn new(collector: &str) -> anyhow::Result<Self> {
        Ok(Self(client(collector, &[])?))
    }

    async fn exchange(&self, request: Request<Bytes>) -> reqwest::Result<Response<Bytes>> {
        let (mut head, body) = request.into_parts();
        // A connection cannot outlive its runtime.
        head.headers.insert(CONNECTION, HeaderValue::from_static("close"));
        let request = self.0.request(head.method, head.uri.to_string()).headers(head.headers);
        let mut answer = request.body(body).timeout(SENT_WITHIN).send().await?;
        let status = answer.status();
        let headers = answer.headers().clone();
        let mut body = Vec::new();
        while body.len() < ANSWER_BYTES_MAX
            && let Some(chunk) = answer.chunk().await?
        {
            body.extend(chunk);
        }
        let mut response = Response::new(body.into());
        (*response.status_mut(), *response.headers_mut()) = (status, headers);
        Ok(response)
    }
}

#[async_trait::async_trait]
impl HttpClient for Client {
    async fn send_bytes(&self, request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        // The threads of the SDK have no runtime, and send their last batch after that of the node has ended.
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let answer = runtime.block_on(self.exchange(request));
        // A look-up of the name may still hang.
        runtime.shutdown_background();
        Ok(answer.map_err(|error| reason(&error))?)
    }
}
