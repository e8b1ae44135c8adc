//! Fetches and caches the operations of another cluster. They say which role and scope a relayed request needs here.

use std::{sync::Arc, time::Duration};

use arsenal_core::{
    described::{ApiDocument, DescribedOperation},
    error::OperationError,
    locks::IgnorePoison as _,
};
use bytes::Bytes;
use http::{
    HeaderValue, Request, StatusCode, Uri,
    header::{ETAG, IF_NONE_MATCH},
};
use tokio::{task::spawn_blocking, time::Instant};

use super::{OpenResponse, RemoteCluster, RemoteError, ServerIndex};
use crate::forwarding::RouteTable;

/// Maximum size of an OpenAPI document. The document of Arsenal's own operations has less than one MiB.
const DOCUMENT_BYTES_MAX: usize = 16 << 20;

/// The operations of another cluster.
pub(crate) struct RemoteCatalogue {
    pub(crate) document: Arc<ApiDocument>,
    /// The operations by route.
    pub(crate) routes: RouteTable<Arc<DescribedOperation>>,
    /// The document as the cluster has sent it.
    pub(crate) json: Bytes,
    /// The `ETag` of the document, with which the cluster can confirm it without sending it again.
    pub(crate) etag: Option<HeaderValue>,
}

/// A catalogue that a server has sent or confirmed just now.
pub(crate) struct ConfirmedCatalogue {
    pub(crate) catalogue: Arc<RemoteCatalogue>,
    /// The server, which has thereby shown that it is alive and belongs to the cluster.
    pub(crate) server: ServerIndex,
}

/// The last catalogue of a cluster.
#[derive(Clone)]
pub(super) struct CachedCatalogue {
    catalogue: Arc<RemoteCatalogue>,
    /// The time at which the cluster last sent or confirmed the catalogue.
    confirmed_at: Instant,
}

impl RemoteCluster {
    /// Returns the operations of the cluster. They come from the cache if the cluster has confirmed them within `age_max`.
    pub(crate) async fn catalogue(
        &self,
        age_max: Duration,
    ) -> Result<Arc<RemoteCatalogue>, OperationError> {
        // The age counts up to the begin of this call. So even with an age of zero, a fetch that ends while this call
        // waits for the lock is recent enough.
        let requested_at = Instant::now();
        let fresh = || {
            let cached = self.cached_catalogue()?;
            (cached.confirmed_at + age_max > requested_at).then_some(cached.catalogue)
        };
        if let Some(catalogue) = fresh() {
            return Ok(catalogue);
        }
        let _refreshing = self.catalogue_refresh.lock().await;
        match fresh() {
            Some(catalogue) => Ok(catalogue),
            None => Ok(self.confirm_catalogue().await?.catalogue),
        }
    }

    /// Asks the cluster for its operations now, and updates the cache.
    pub(crate) async fn confirm_catalogue(&self) -> Result<ConfirmedCatalogue, OperationError> {
        let previous = self.cached_catalogue().map(|cached| cached.catalogue);
        let mut request = Request::new(Bytes::new());
        *request.uri_mut() = Uri::from_static("/openapi.json");
        if let Some(etag) = previous.as_ref().and_then(|previous| previous.etag.clone()) {
            request.headers_mut().insert(IF_NONE_MATCH, etag);
        }
        let open = self.send_with_failover(&request).await?;
        let server = open.server;
        let catalogue = match previous {
            Some(previous) if open.response.status() == StatusCode::NOT_MODIFIED => previous,
            _ => Arc::new(self.read_catalogue(open).await?),
        };
        let cached =
            CachedCatalogue { catalogue: Arc::clone(&catalogue), confirmed_at: Instant::now() };
        *self.catalogue.lock().ignore_poison() = Some(cached);
        Ok(ConfirmedCatalogue { catalogue, server })
    }

    /// Reads and parses the document in a response. A server that sends something else is demoted, so that later
    /// requests can begin with the next server.
    async fn read_catalogue(&self, open: OpenResponse) -> Result<RemoteCatalogue, OperationError> {
        let server = open.server;
        let status = open.response.status().as_u16();
        let etag = open.response.headers().get(ETAG).cloned();
        let json = self.read_body(open, DOCUMENT_BYTES_MAX).await?;
        // Parsing megabytes takes too long for a thread that serves requests.
        let parsed = spawn_blocking(move || RemoteCatalogue::parse(&json, etag)).await;
        if let Ok(Some(catalogue)) = parsed {
            return Ok(catalogue);
        }
        self.demote(server);
        let answer = format!("status {status} and no OpenAPI document of Arsenal at /openapi.json");
        Err(self.error(RemoteError::unreadable(&answer)))
    }

    fn cached_catalogue(&self) -> Option<CachedCatalogue> {
        self.catalogue.lock().ignore_poison().clone()
    }
}

impl RemoteCatalogue {
    /// Parses an OpenAPI document; `None` if Arsenal did not write it.
    fn parse(json: &[u8], etag: Option<HeaderValue>) -> Option<Self> {
        let document = ApiDocument::read(json)?;
        let mut routes = RouteTable::default();
        for operation in &document.operations {
            for template in operation.routes() {
                // A route that the table refuses is not relayed.
                routes.add(operation.method, &template, Arc::clone(operation));
            }
        }
        // The catalogue is kept for long, so it has a copy that does not count against the memory limit for large
        // answers.
        let json = Bytes::copy_from_slice(json);
        Some(Self { document: Arc::new(document), routes, json, etag })
    }
}
