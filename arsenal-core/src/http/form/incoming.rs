//! A body that is read chunk by chunk, within limits on its size and on its slowness.

use axum::body::{Body, HttpBody as _};
use bytes::Bytes;
use http::HeaderMap;
use http_body_util::BodyExt as _;
use tokio::time::{Instant, timeout_at};

use crate::{
    error::{Code, OperationError},
    http::body,
    limits::{BODY_READ_MAX, UPLOAD_PROGRESS_BYTES_MIN},
};

/// The body of a request with files.
pub(super) struct Incoming {
    body: Body,
    bytes_max: usize,
    received_bytes: usize,
    /// The number of bytes that must have arrived by `due`.
    expected_bytes: usize,
    due: Instant,
}

impl Incoming {
    pub(super) fn new(body: Body, bytes_max: usize) -> Self {
        Self { body, bytes_max, received_bytes: 0, expected_bytes: 0, due: Instant::now() }
    }

    /// Refuses a body whose announced length is too large, before a client that waits for `100 Continue` sends any of it.
    pub(super) fn check_length(&self) -> Result<(), OperationError> {
        let is_too_large = self.body.size_hint().lower() > self.bytes_max as u64;
        if is_too_large { Err(body::too_large(self.bytes_max)) } else { Ok(()) }
    }

    /// Returns the next bytes, which are never empty; `None` at the end.
    pub(super) async fn next_chunk(&mut self) -> Result<Option<Bytes>, OperationError> {
        if self.received_bytes >= self.expected_bytes {
            self.expected_bytes = self.received_bytes.saturating_add(UPLOAD_PROGRESS_BYTES_MIN);
            self.due = Instant::now() + BODY_READ_MAX;
        }
        loop {
            let frame =
                timeout_at(self.due, self.body.frame()).await.map_err(|_elapsed| too_slow())?;
            let Some(frame) = frame else { return Ok(None) };
            let chunk = frame.map_err(body::incomplete)?.into_data().unwrap_or_default();
            self.received_bytes = self.received_bytes.saturating_add(chunk.len());
            if self.received_bytes > self.bytes_max {
                return Err(body::too_large(self.bytes_max));
            }
            if !chunk.is_empty() {
                return Ok(Some(chunk));
            }
        }
    }

    /// Reads some of the rest of a refused body, so that the client gets the refusal.
    pub(super) async fn discard(self, headers: &HeaderMap) {
        // Once the body has been asked for, a client sends it whatever it had expected.
        let no_headers = HeaderMap::new();
        body::discard(if self.received_bytes > 0 { &no_headers } else { headers }, self.body).await;
    }
}

fn too_slow() -> OperationError {
    let kibibytes = UPLOAD_PROGRESS_BYTES_MIN >> 10;
    let detail = format!(
        "less than {kibibytes} KiB of the body arrived in {BODY_READ_MAX:?}; the operation did not run"
    );
    OperationError::new(Code::RequestTimeout, detail)
}
