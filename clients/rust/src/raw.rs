//! Requests whose bodies are not held in memory, and answers with all their headers: for files and redirects.

use std::{fmt, io};

use bytes::Bytes;
use futures_util::{Stream, TryStreamExt as _};
use http::{
    HeaderMap,
    header::{CONTENT_LENGTH, CONTENT_TYPE},
};
use http_body::Frame;
use http_body_util::StreamBody;
use reqwest::{RequestBuilder, Response};

use crate::{
    About, Client, Error, Request,
    client::{ACCEPT_ANY, time_limit},
    request::Body,
};

/// The lowest status of an error.
const ERROR_STATUS_MIN: u16 = 400;

/// An answer of which only the head has arrived. It is a success or a redirect.
pub struct RawAnswer {
    about: About,
    response: Response,
    /// The client that words the errors of the body.
    client: Client,
}

/// The body of a request, which is read while it is sent.
pub struct StreamedBody {
    media_type: String,
    length: Option<u64>,
    content: reqwest::Body,
}

impl Client {
    /// Sends a request, and returns the answer as soon as its head has arrived. A redirect is returned, and not followed.
    ///
    /// A file may take any time, so there is no time limit but that of [`Request::timeout`].
    ///
    /// ```no_run
    /// # async fn example(client: arsenal_client::Client) -> Result<(), arsenal_client::Error> {
    /// let request = arsenal_client::Request::get("/files/{*path}").path("path", "2026/report.pdf");
    /// let mut answer = client.send(&request).await?;
    /// while let Some(chunk) = answer.chunk().await? {
    ///     println!("{} more bytes of {}", chunk.len(), answer.about().media_type);
    /// }
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    ///
    /// See [`Error`].
    pub async fn send(&self, request: &Request) -> Result<RawAnswer, Error> {
        self.exchange(request, self.prepare(request, ACCEPT_ANY)?).await
    }

    /// As [`send`](Self::send), with this body in place of that of the request.
    ///
    /// # Errors
    ///
    /// See [`Error`].
    pub async fn upload(&self, request: &Request, body: StreamedBody) -> Result<RawAnswer, Error> {
        let request = Request { body: Body::None, ..request.clone() };
        let mut sent = self.prepare(&request, ACCEPT_ANY)?.header(CONTENT_TYPE, body.media_type);
        if let Some(length) = body.length {
            sent = sent.header(CONTENT_LENGTH, length);
        }
        self.exchange(&request, sent.body(body.content)).await
    }

    async fn exchange(
        &self,
        request: &Request,
        mut sent: RequestBuilder,
    ) -> Result<RawAnswer, Error> {
        if let Some(limit) = time_limit(request) {
            sent = sent.timeout(limit);
        }
        let response = sent.send().await.map_err(|error| self.failed(&error))?;
        let about = About::read(response.status().as_u16(), response.headers());
        if about.status >= ERROR_STATUS_MIN {
            let body = response.bytes().await.map_err(|error| self.failed(&error))?;
            return Err(self.refused(&about, &body));
        }
        Ok(RawAnswer { about, response, client: self.clone() })
    }
}

impl RawAnswer {
    /// Returns the status, and what Arsenal's headers say about the answer.
    pub const fn about(&self) -> &About {
        &self.about
    }

    /// Returns all headers.
    pub fn headers(&self) -> &HeaderMap {
        self.response.headers()
    }

    /// Returns the next part of the body; `None` at its end.
    ///
    /// # Errors
    ///
    /// The connection has ended before the body.
    pub async fn chunk(&mut self) -> Result<Option<Bytes>, Error> {
        self.response.chunk().await.map_err(|error| self.client.failed(&error))
    }

    /// Returns the rest of the body.
    ///
    /// # Errors
    ///
    /// The connection has ended before the body.
    pub async fn bytes(self) -> Result<Bytes, Error> {
        self.response.bytes().await.map_err(|error| self.client.failed(&error))
    }
}

impl StreamedBody {
    /// Creates a body from its parts. With the `length` of all parts, a server can refuse the body before it arrives.
    pub fn new(
        media_type: impl Into<String>,
        length: Option<u64>,
        chunks: impl Stream<Item = io::Result<Vec<u8>>> + Send + Sync + 'static,
    ) -> Self {
        let frames = chunks.map_ok(|chunk| Frame::data(Bytes::from(chunk)));
        let content = reqwest::Body::wrap(StreamBody::new(frames));
        Self { media_type: media_type.into(), length, content }
    }
}

// Written by hand, because the headers may have a session.
impl fmt::Debug for RawAnswer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("RawAnswer").field("about", &self.about).finish_non_exhaustive()
    }
}

impl fmt::Debug for StreamedBody {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fields = formatter.debug_struct("StreamedBody");
        fields
            .field("media_type", &self.media_type)
            .field("length", &self.length)
            .finish_non_exhaustive()
    }
}
