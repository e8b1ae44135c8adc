//! Sends messages to the endpoint of a node.

use std::{
    error::Error,
    io,
    sync::{Arc, Mutex},
    time::Duration,
};

use arsenal_client::transport::{chunks, client, reason};
use arsenal_core::{
    answer::EVENTS_MEDIA_TYPE, error::Problem, headers::MODE, lean::from_json,
    locks::IgnorePoison as _,
};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use futures_util::StreamExt as _;
use http::{
    HeaderMap, HeaderValue,
    header::{ACCEPT, AUTHORIZATION, CONTENT_TYPE},
};
use reqwest::{Client, RequestBuilder, Response, Url};
use serde_json::{Value, json};
use sse_stream::SseStream;
use tokio::sync::mpsc::Sender;

use super::{StdioServer, message::error};
use crate::{PATH, tools::text_of};

/// Maximum time to wait for an answer. Operations have shorter limits, unless their node hangs.
const ANSWER_MAX: Duration = Duration::from_mins(5);

/// Headers of the protocol. A node may refuse requests of new versions without them.
const VERSION: &str = "mcp-protocol-version";
const METHOD: &str = "mcp-method";
const NAME: &str = "mcp-name";

/// The member of a request that names its version.
const VERSION_OF_REQUEST: &str = "/_meta/io.modelcontextprotocol~1protocolVersion";

/// Sends requests to one node.
#[derive(Clone, Debug)]
pub(super) struct Forwarder {
    client: Client,
    headers: HeaderMap,
    url: Url,
    /// The version that client and node agreed on.
    version: Arc<Mutex<Option<String>>>,
}

impl Forwarder {
    pub(super) fn new(settings: &StdioServer, mut further_headers: HeaderMap) -> io::Result<Self> {
        let mut url = Url::parse(&settings.server).map_err(invalid)?;
        let path = format!("{}{PATH}", url.path().trim_end_matches('/'));
        url.set_path(&path);
        let query = settings.profile.query();
        url.set_query((!query.is_empty()).then_some(&*query));
        let mut headers = HeaderMap::new();
        if let Some(token) = &settings.token {
            let mut value =
                HeaderValue::try_from(format!("Bearer {}", token.trim())).map_err(invalid)?;
            value.set_sensitive(true);
            headers.insert(AUTHORIZATION, value);
        }
        if let Some(mode) = settings.mode {
            headers.insert(MODE, HeaderValue::from_static(mode));
        }
        for value in further_headers.values_mut() {
            value.set_sensitive(true);
        }
        headers.extend(further_headers);
        let client = client(&settings.server, &settings.authorities).map_err(invalid)?;
        Ok(Self { client, headers, url, version: Arc::default() })
    }

    /// Sends a request. The future passes the notifications and the answer of the node to `lines`, or an
    /// error on its behalf.
    pub(super) fn request(
        &self,
        line: &str,
        id: &Value,
        (method, params): (&str, &Value),
        lines: Sender<String>,
    ) -> impl Future<Output = ()> + Send + use<> {
        let request = self.client.post(self.url.clone()).body(line.to_owned());
        let request = request.headers(self.headers.clone()).timeout(ANSWER_MAX);
        let request = request.header(CONTENT_TYPE, "application/json");
        let request = request.header(ACCEPT, "application/json, text/event-stream");
        let request = self.with_version(request, method, params);
        let this = self.clone();
        let id = id.clone();
        let is_first = method == "initialize";
        async move {
            let answer = match request.send().await {
                Ok(response) if is_stream(&response) => this.relay(response, &id, &lines).await,
                Ok(response) => this.answer(response, &id, is_first).await,
                Err(failure) => this.unanswered(&id, &failure),
            };
            // The receiver ends only with the program.
            drop(lines.send(answer).await);
        }
    }

    fn with_version(
        &self,
        request: RequestBuilder,
        method: &str,
        params: &Value,
    ) -> RequestBuilder {
        if method == "initialize" {
            return request;
        }
        let own = params.pointer(VERSION_OF_REQUEST).and_then(Value::as_str).map(str::to_owned);
        let Some(version) = own.or_else(|| self.version.lock().ignore_poison().clone()) else {
            return request;
        };
        let request = request.header(VERSION, version).header(METHOD, method);
        let name = match method {
            "tools/call" | "prompts/get" => params.get("name"),
            "resources/read" => params.get("uri"),
            _ => None,
        };
        match name.and_then(Value::as_str) {
            Some(name) => request.header(NAME, header_text(name)),
            None => request,
        }
    }

    /// Passes on the notifications of a stream, and returns the answer at its end.
    async fn relay(&self, response: Response, id: &Value, lines: &Sender<String>) -> String {
        let mut events = SseStream::from_bytes_stream(chunks(response));
        while let Some(Ok(event)) = events.next().await {
            let Ok(message) = from_json::<Value>(&event.data.unwrap_or_default()) else {
                continue;
            };
            if message.get("method").is_none() {
                return message.to_string();
            }
            drop(lines.send(message.to_string()).await);
        }
        self.unknown(id, "the connection ended")
    }

    async fn answer(&self, response: Response, id: &Value, is_first: bool) -> String {
        let status = response.status();
        let body = match response.bytes().await {
            Ok(body) => body,
            Err(failure) => return self.unanswered(id, &failure),
        };
        let value: Value = serde_json::from_slice(&body).unwrap_or_default();
        if value.get("jsonrpc").is_some() {
            if is_first && let Some(version) = value.pointer("/result/protocolVersion") {
                *self.version.lock().ignore_poison() = version.as_str().map(str::to_owned);
            }
            // One line, however the node has formatted it.
            return value.to_string();
        }
        match serde_json::from_value::<Problem>(value.clone()) {
            Ok(problem) => error(id, &text_of(&problem), Some(&value)),
            Err(_other_server) => {
                let text = String::from_utf8_lossy(&body);
                let text: String = text.chars().take(SHOWN_CHARS_MAX).collect();
                error(id, &format!("{} answered {status}: {text}", self.url), None)
            }
        }
    }

    fn unanswered(&self, id: &Value, failure: &reqwest::Error) -> String {
        let url = &self.url;
        let reason = reason(failure);
        if !failure.is_connect() {
            return self.unknown(id, &reason);
        }
        let text = format!(
            "cannot reach the server at {url}: {reason}. Start it, or check the address; then try again"
        );
        error(id, &text, Some(&json!({ "ran": "no" })))
    }

    fn unknown(&self, id: &Value, reason: &str) -> String {
        let text = format!(
            "no answer from {}: {reason}. It is unknown whether the operation ran",
            self.url
        );
        error(id, &text, Some(&json!({ "ran": "unknown" })))
    }
}

fn is_stream(response: &Response) -> bool {
    let media_type = response.headers().get(CONTENT_TYPE);
    media_type.is_some_and(|value| value.as_bytes().starts_with(EVENTS_MEDIA_TYPE.as_bytes()))
}

/// Maximum number of characters of an unknown answer that an error repeats.
const SHOWN_CHARS_MAX: usize = 200;

/// Returns a text as the value of a header, encoded as the protocol demands if it is not plain.
fn header_text(text: &str) -> String {
    let is_plain = text.trim() == text
        && text.bytes().all(|byte| (b' '..=b'~').contains(&byte))
        && !text.starts_with("=?base64?");
    if is_plain { text.to_owned() } else { format!("=?base64?{}?=", BASE64_STANDARD.encode(text)) }
}

fn invalid(error: impl Error + Send + Sync + 'static) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidInput, error)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Profile;

    #[test]
    fn the_address_has_the_path_and_the_profile() {
        let url = |server: &str, tags: &[&str]| {
            let tags = tags.iter().map(|tag| (*tag).to_owned()).collect();
            let profile = Profile { tags, access: Some(String::from("read")) };
            let server = server.to_owned();
            let settings =
                StdioServer { server, token: None, authorities: Vec::new(), mode: None, profile };
            Forwarder::new(&settings, HeaderMap::new()).map(|forwarder| forwarder.url.to_string())
        };
        assert_eq!(url("http://a:1", &[]).unwrap(), "http://a:1/mcp?access=read");
        let nested = url("https://a/arsenal/", &["node", "process"]).unwrap();
        assert_eq!(nested, "https://a/arsenal/mcp?tags=node%2Cprocess&access=read");
        assert_eq!(url("a b", &[]).unwrap_err().kind(), io::ErrorKind::InvalidInput);
    }

    #[test]
    fn further_headers_replace_the_token_and_stay_out_of_logs() {
        let settings = StdioServer {
            server: String::from("http://a:1"),
            token: Some(String::from("ars_1")),
            authorities: Vec::new(),
            mode: None,
            profile: Profile::default(),
        };
        let further =
            HeaderMap::from_iter([(AUTHORIZATION, HeaderValue::from_static("Token s3cret"))]);
        let forwarder = Forwarder::new(&settings, further).unwrap();
        assert_eq!(forwarder.headers.values().collect::<Vec<_>>(), ["Token s3cret"]);
        assert!(!format!("{forwarder:?}").contains("s3cret"));
    }

    #[test]
    fn names_that_no_header_can_hold_are_encoded() {
        assert_eq!(header_text("process_list"), "process_list");
        assert_eq!(header_text("ä"), "=?base64?w6Q=?=");
    }
}
