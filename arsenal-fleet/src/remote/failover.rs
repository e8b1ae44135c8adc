//! Sends a request to one of the servers of a cluster.

use std::{
    future::pending,
    sync::{Arc, atomic::Ordering},
    time::Duration,
};

use arsenal_client::transport::reason;
use arsenal_core::error::{Code, OperationError};
use bytes::Bytes;
use futures_util::{StreamExt as _, stream::FuturesUnordered};
use http::Request;
use tokio::{
    sync::OwnedSemaphorePermit,
    time::{sleep, timeout},
};

use super::{IN_FLIGHT_MAX, Remote};

/// The wait before a silent server is probed, and then for the probe.
const DOUBT: Duration = Duration::from_millis(300);

/// A response whose head has passed the checks.
pub(crate) struct Opened {
    pub(crate) response: reqwest::Response,
    /// The index of its server.
    pub(super) server: usize,
    _place: OwnedSemaphorePermit,
}

impl Remote {
    /// Sends a request that may be repeated. While a server fails or seems dead, the next one is asked, too.
    pub(crate) async fn open(&self, request: &Request<Bytes>) -> Result<Opened, OperationError> {
        let (count, mut server) = (self.clients.len(), self.current.load(Ordering::Relaxed));
        let (mut tries, mut errors) = (FuturesUnordered::new(), Vec::new());
        loop {
            if tries.len() + errors.len() < count {
                tries.push(self.open_at(server, request));
            }
            let has_more = tries.len() + errors.len() < count;
            tokio::select! {
                outcome = tries.next() => match outcome {
                    Some(Ok(opened)) => {
                        self.current.store(opened.server, Ordering::Relaxed);
                        return Ok(opened);
                    }
                    Some(Err(error)) => errors.push(error),
                    // A wrong answer says more than a closed port.
                    None => return Err(errors.into_iter().min_by_key(|it| it.code().as_str() == "cluster_unreachable").unwrap_or_else(|| self.late())),
                },
                () = self.seems_dead(server), if has_more => self.current.store((server + 1) % count, Ordering::Relaxed),
            }
            server = (server + 1) % count;
        }
    }

    /// Sends a request once, to one server.
    pub(crate) async fn open_at(
        &self,
        server: usize,
        request: &Request<Bytes>,
    ) -> Result<Opened, OperationError> {
        let place = Arc::clone(&self.in_flight).try_acquire_owned().map_err(|_full| {
            OperationError::new(
                Code::Overloaded,
                format!(
                    "{IN_FLIGHT_MAX} requests and streams for cluster `{}` are open",
                    self.name
                ),
            )
        })?;
        let sent = self.request(server, request.method().clone(), &request.uri().to_string());
        let response = sent
            .headers(request.headers().clone())
            .body(request.body().clone())
            .send()
            .await
            .map_err(|error| {
                if error.is_connect() {
                    self.error(
                        "cluster_unreachable",
                        502,
                        &format!("cannot be reached: {}", reason(&error)),
                    )
                } else {
                    self.unanswered(&format!("did not answer: {}", reason(&error)))
                }
            })?;
        self.check_head(&response)?;
        Ok(Opened { response, server, _place: place })
    }

    /// Never resolves for a server that is only busy with a slow operation.
    async fn seems_dead(&self, server: usize) {
        sleep(DOUBT).await;
        let probe =
            timeout(DOUBT, self.request(server, http::Method::GET, "/healthz").send()).await;
        if matches!(probe, Ok(Ok(_))) {
            drop(probe);
            pending::<()>().await;
        }
    }

    fn request(&self, server: usize, method: http::Method, path: &str) -> reqwest::RequestBuilder {
        let (client, address) = self
            .clients
            .iter()
            .zip(&self.settings.servers)
            .nth(server)
            .expect("an index of a server");
        let request = client.request(method, format!("{address}{path}"));
        self.token.iter().fold(request, |request, token| request.bearer_auth(token.expose()))
    }
}
