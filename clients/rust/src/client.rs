//! The client: one server, one credential, many requests.

use std::{fmt, time::Duration};

use bytes::Bytes;
use futures_util::{Stream, TryStreamExt as _};
use http::{
    HeaderMap, HeaderName, HeaderValue,
    header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE, COOKIE},
};
use reqwest::{RequestBuilder, Response};
use serde::de::DeserializeOwned;

use crate::{
    About, Answer, Error, Events, Problem, Request,
    request::{Body, UNSENDABLE},
    transport::{self, is_loopback, reason},
};

/// The longest time limit of an operation is a minute. The answer may take a little longer.
const ANSWER_MAX: Duration = Duration::from_secs(70);

/// The time that the client waits beyond the deadline it tells the server, so that the server's
/// account of a timeout arrives.
const MARGIN: Duration = Duration::from_secs(1);

/// The header `Accept` for any answer. A program whose errors have a shape of their own sends problem documents only to a
/// client that names them.
pub(crate) const ACCEPT_ANY: &str = "*/*, application/problem+json";

/// The header `Accept` for a stream of events.
const ACCEPT_EVENTS: &str = "text/event-stream, application/problem+json";

/// A client of one server. Cloning it is cheap, and clones share their connections.
///
/// Proxies come from the environment (`HTTPS_PROXY`, `NO_PROXY`, …), trusted authorities from the
/// operating system. Redirects are not followed.
#[derive(Clone)]
pub struct Client {
    http: reqwest::Client,
    server: String,
    /// The headers with the token, or with the credentials of a caller.
    credentials: HeaderMap,
    mode: Option<HeaderValue>,
    cluster: Option<String>,
    trace: Option<String>,
}

impl Client {
    /// Creates a client of a server, such as `http://127.0.0.1:4000` or
    /// `https://shop.example/arsenal`. Without a scheme, it is `http` for this machine, and `https`
    /// for all others.
    ///
    /// # Errors
    ///
    /// The address cannot be used.
    pub fn new(server: &str) -> Result<Self, Error> {
        Self::with_authorities(server, &[])
    }

    /// As [`new`](Self::new), and also trusts these certificates (PEM), which may hold several.
    ///
    /// # Errors
    ///
    /// The address or a certificate cannot be used.
    pub fn with_authorities(server: &str, certificates: &[u8]) -> Result<Self, Error> {
        let server = address(server)?;
        let http = transport::client(&server, certificates)?;
        let credentials = HeaderMap::new();
        Ok(Self { http, server, credentials, mode: None, cluster: None, trace: None })
    }

    /// Sets the bearer token.
    ///
    /// # Errors
    ///
    /// The token has characters that cannot be sent.
    pub fn with_token(mut self, token: &str) -> Result<Self, Error> {
        let mut value =
            HeaderValue::from_str(&format!("Bearer {}", token.trim())).map_err(|_invisible| {
                Error::Unusable(String::from(
                    "the token has a line break or another control character",
                ))
            })?;
        value.set_sensitive(true);
        self.credentials.insert(AUTHORIZATION, value);
        Ok(self)
    }

    /// Sets a header with the credentials of a caller of the program, such as `Authorization: Token …`, `X-Api-Key: …` or
    /// `Cookie: session=…`. All requests have it, also those that follow or cancel a run.
    ///
    /// # Errors
    ///
    /// The name or the value has characters that cannot be sent.
    pub fn with_credential(mut self, header: &str, value: &str) -> Result<Self, Error> {
        let (name, mut value) = header_of(header, value)?;
        value.set_sensitive(true);
        self.credentials.insert(name, value);
        Ok(self)
    }

    /// Addresses the real cluster (`cluster`) or the simulated one (`simulated`), whichever the node
    /// addresses by default.
    ///
    /// # Errors
    ///
    /// The text has characters that cannot be sent.
    pub fn with_mode(mut self, mode: &str) -> Result<Self, Error> {
        let value = HeaderValue::from_str(mode);
        self.mode = Some(value.map_err(|error| Error::Unusable(format!("the mode: {error}")))?);
        Ok(self)
    }

    /// Addresses another cluster that the server has in its settings. The server relays the requests.
    #[must_use]
    pub fn with_cluster(self, name: impl Into<String>) -> Self {
        Self { cluster: Some(name.into()), ..self }
    }

    /// Returns the cluster to which the server relays the requests.
    pub fn cluster(&self) -> Option<&str> {
        self.cluster.as_deref()
    }

    /// Returns a client whose requests continue a W3C trace: `Some(context.trace())` in an operation, and
    /// `current_trace()` in the handler of an actor.
    #[must_use]
    pub fn in_trace(&self, traceparent: Option<impl fmt::Display>) -> Self {
        Self { trace: traceparent.map(|traceparent| traceparent.to_string()), ..self.clone() }
    }

    /// Returns a client with the same credentials for another server, such as another node of the
    /// cluster.
    ///
    /// # Errors
    ///
    /// The address cannot be used.
    pub fn with_server(mut self, server: &str) -> Result<Self, Error> {
        self.server = address(server)?;
        transport::ensure_supported(&self.server)?;
        Ok(self)
    }

    /// Returns the address of the server.
    pub fn server(&self) -> &str {
        &self.server
    }

    /// Sends a request and reads the answer as JSON.
    ///
    /// # Errors
    ///
    /// See [`Error`].
    pub async fn call<T: DeserializeOwned>(&self, request: &Request) -> Result<Answer<T>, Error> {
        let Answer { value, about } = self.bytes(request).await?;
        let json: &[u8] = if value.is_empty() { b"null" } else { &value };
        match serde_json::from_slice(json) {
            Ok(value) => Ok(Answer { value, about }),
            Err(error) => Err(Error::Unexpected(format!(
                "cannot read the answer of {} {}: {error}",
                request.method, request.path
            ))),
        }
    }

    /// Sends a request and returns the answer as it is. Not every operation answers with JSON.
    ///
    /// # Errors
    ///
    /// See [`Error`].
    pub async fn bytes(&self, request: &Request) -> Result<Answer<Bytes>, Error> {
        let response = self.respond(request, ACCEPT_ANY, true).await?;
        let about = About::read(response.status().as_u16(), response.headers());
        let value = response.bytes().await.map_err(|error| self.failed(&error))?;
        if about.status < 300 || about.status == 304 {
            return Ok(Answer { value, about });
        }
        Err(self.refused(&about, &value))
    }

    /// Sends a request and returns the body as it arrives, for answers that are long or have no end.
    ///
    /// # Errors
    ///
    /// See [`Error`].
    pub async fn chunks(
        &self,
        request: &Request,
    ) -> Result<Answer<impl Stream<Item = Result<Bytes, Error>> + use<>>, Error> {
        let response = self.respond(request, ACCEPT_ANY, false).await?;
        let about = About::read(response.status().as_u16(), response.headers());
        if about.status >= 300 {
            let body = response.bytes().await.map_err(|error| self.failed(&error))?;
            return Err(self.refused(&about, &body));
        }
        let client = self.clone();
        let chunks = transport::chunks(response).map_err(move |error| client.failed(&error));
        Ok(Answer { value: chunks, about })
    }

    /// Opens a stream of events. It has no time limit.
    ///
    /// # Errors
    ///
    /// See [`Error`].
    pub async fn events(&self, request: &Request) -> Result<Answer<Events>, Error> {
        let response = self.respond(request, ACCEPT_EVENTS, false).await?;
        let about = About::read(response.status().as_u16(), response.headers());
        if about.status >= 300 {
            let body = response.bytes().await.map_err(|error| self.failed(&error))?;
            return Err(self.refused(&about, &body));
        }
        Ok(Answer { value: Events::new(self.server.clone(), transport::chunks(response)), about })
    }

    async fn respond(
        &self,
        request: &Request,
        accept: &'static str,
        ends: bool,
    ) -> Result<Response, Error> {
        let mut sent = self.prepare(request, accept)?;
        if ends {
            sent = sent.timeout(time_limit(request).unwrap_or(ANSWER_MAX));
        }
        sent.send().await.map_err(|error| self.failed(&error))
    }

    /// Returns a request with its address, its headers and its body, and without a time limit.
    pub(crate) fn prepare(
        &self,
        request: &Request,
        accept: &'static str,
    ) -> Result<RequestBuilder, Error> {
        if request.path.split('/').any(|segment| UNSENDABLE.contains(&segment)) {
            return Err(Error::Unusable(String::from("`.` and `..` cannot be part of a path")));
        }
        let url = format!("{}{}", self.server, request.path_and_query());
        let mut sent = self.http.request(request.method.clone(), url).header(ACCEPT, accept);
        if let Some(mode) = &self.mode {
            sent = sent.header("arsenal-mode", mode);
        }
        if let Some(cluster) = &self.cluster {
            sent = sent.header("arsenal-cluster", cluster);
        }
        if let Some(trace) = &self.trace {
            sent = sent.header("traceparent", trace);
        }
        for (name, value) in &self.headers_of(request)? {
            sent = sent.header(name, value);
        }
        sent = match &request.body {
            Body::None => sent,
            Body::Json(value) => sent.json(value),
            Body::Raw { media_type, bytes } => {
                sent.header(CONTENT_TYPE, media_type).body(bytes.clone())
            }
        };
        if let Some(timeout) = request.timeout {
            sent = sent.header("arsenal-deadline-ms", timeout.as_millis().max(1).to_string());
        }
        Ok(sent)
    }

    /// Returns the credentials and the headers of a request. All cookies are in one header, as HTTP/1.1 demands.
    fn headers_of(&self, request: &Request) -> Result<HeaderMap, Error> {
        let mut headers = self.credentials.clone();
        for (name, value) in &request.headers {
            let (name, value) = header_of(name, value)?;
            headers.append(name, value);
        }
        let cookies: Vec<&[u8]> =
            headers.get_all(COOKIE).iter().map(HeaderValue::as_bytes).collect();
        if cookies.len() > 1 {
            let mut joined = HeaderValue::from_bytes(&cookies.join(b"; ".as_slice()))
                .map_err(|error| Error::Unusable(format!("the cookies: {error}")))?;
            joined.set_sensitive(true);
            headers.insert(COOKIE, joined);
        }
        Ok(headers)
    }

    pub(crate) fn failed(&self, error: &reqwest::Error) -> Error {
        let (server, reason) = (self.server.clone(), reason(error));
        if error.is_connect() {
            Error::Unreachable { server, reason }
        } else if error.is_builder() {
            Error::Unusable(reason)
        } else {
            Error::Unanswered { server, reason }
        }
    }

    pub(crate) fn refused(&self, about: &About, body: &[u8]) -> Error {
        let is_problem = about.media_type.starts_with("application/problem+json");
        match serde_json::from_slice::<Problem>(body) {
            Ok(problem) if is_problem => Error::Problem(Box::new(problem)),
            _ => {
                let text = String::from_utf8_lossy(body);
                let line = text.lines().find(|line| !line.trim().is_empty()).unwrap_or_default();
                let line: String = line.trim().chars().take(200).collect();
                Error::Unexpected(format!(
                    "{} answers with status {}, but not as Arsenal does: {line}",
                    self.server, about.status
                ))
            }
        }
    }
}

/// Returns the time after which the client gives a request up, if the request has a timeout.
pub(crate) fn time_limit(request: &Request) -> Option<Duration> {
    request.timeout.map(|timeout| timeout + MARGIN)
}

/// Parses a header. Its value may hold any text but line breaks, and no error quotes it.
fn header_of(name: &str, value: &str) -> Result<(HeaderName, HeaderValue), Error> {
    let name = HeaderName::from_bytes(name.as_bytes())
        .map_err(|error| Error::Unusable(format!("a header: {error}")))?;
    let value = HeaderValue::from_bytes(value.as_bytes())
        .map_err(|error| Error::Unusable(format!("the header {name}: {error}")))?;
    Ok((name, value))
}

impl fmt::Debug for Client {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Client").field("server", &self.server).finish_non_exhaustive()
    }
}

/// Returns an address in the form in which two of the same server are equal: with a scheme, without a
/// fragment or a slash at its end. Without a scheme, it is `http` for this machine, and `https` for all
/// others.
///
/// # Errors
///
/// It is not the address of a server, or it contains credentials, which would appear in messages.
pub fn address(server: &str) -> Result<String, Error> {
    let refused = |why: &str| Error::Unusable(format!("`{server}` {why}"));
    let text = server.trim();
    let full = match text.split_once("://") {
        Some(_) => text.to_owned(),
        None if is_loopback(&format!("http://{text}")) => format!("http://{text}"),
        None => format!("https://{text}"),
    };
    let is_server = |url: &reqwest::Url| {
        ["http", "https"].contains(&url.scheme()) && url.has_host() && url.query().is_none()
    };
    let mut url = reqwest::Url::parse(&full)
        .ok()
        .filter(is_server)
        .ok_or_else(|| refused("is not the address of a server, such as http://127.0.0.1:4000"))?;
    if !url.username().is_empty() || url.password().is_some() {
        return Err(Error::Unusable(String::from(
            "an address cannot contain a name or a password",
        )));
    }
    // The address of a page of the dashboard differs from that of its server in the fragment only.
    url.set_fragment(None);
    Ok(url.as_str().trim_end_matches('/').to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn https_needs_the_feature_tls() {
        let plain = Client::new("http://127.0.0.1:4000").unwrap();
        for client in [Client::new("shop.example"), plain.with_server("https://shop.example")] {
            let refusal = client.err().map(|error| error.to_string());
            assert_eq!(refusal.is_none(), cfg!(feature = "tls"));
            assert!(refusal.is_none_or(|text| text.contains("the feature `tls`")));
        }
    }

    #[test]
    fn a_request_asks_for_problems_and_has_one_line_of_cookies() {
        let client = Client::new("http://127.0.0.1:4000").unwrap();
        let client = client.with_credential("Cookie", "session=s").unwrap();
        let request = Request::get("/").header("cookie", "theme=dark");
        let sent = client.prepare(&request, ACCEPT_ANY).unwrap().build().unwrap();
        let cookies: Vec<_> = sent.headers().get_all(COOKIE).iter().collect();
        assert_eq!(cookies, ["session=s; theme=dark"]);
        assert_eq!(sent.headers()[ACCEPT], "*/*, application/problem+json");
    }

    #[test]
    fn addresses_are_read_as_people_write_them() {
        for (given, expected) in [
            ("127.0.0.1:4000", "http://127.0.0.1:4000"),
            ("localhost:4000/", "http://localhost:4000"),
            ("http://127.0.0.1:4000/#/now?node=a", "http://127.0.0.1:4000"),
            ("[::1]:4000", "http://[::1]:4000"),
            ("shop.example", "https://shop.example"),
            ("HTTP://Shop.example:80/arsenal/", "http://shop.example/arsenal"),
        ] {
            assert_eq!(address(given).unwrap(), expected);
        }
        for wrong in ["", "ftp://x", "http://", "a b", "http://x?y=1", "http://u:p@x"] {
            assert!(address(wrong).is_err(), "{wrong}");
        }
    }
}
