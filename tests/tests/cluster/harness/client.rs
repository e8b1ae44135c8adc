//! An HTTP client of one node.

use std::{
    io::{Read, Write as _},
    net::TcpStream,
    time::Duration,
};

use serde_json::Value;
use ureq::{Agent, Body, SendBody, http};

use super::{Answer, Events};

/// Longer than the time limit of any operation.
const TIMEOUT: Duration = Duration::from_secs(40);

/// A client of one node. Opens a connection for each request, as `curl` does.
#[derive(Clone)]
pub(crate) struct Client {
    agent: Agent,
    base: String,
    token: String,
}

impl Client {
    pub(crate) fn new(http: u16, token: &str) -> Self {
        let config = Agent::config_builder()
            .http_status_as_error(false)
            .timeout_global(Some(TIMEOUT))
            .max_idle_connections(0)
            .max_redirects(0)
            .proxy(None)
            .build();
        Self {
            agent: config.into(),
            base: format!("http://127.0.0.1:{http}"),
            token: token.to_owned(),
        }
    }

    /// The address of the node, such as `127.0.0.1:4000`.
    pub(crate) fn address(&self) -> &str {
        self.base.trim_start_matches("http://")
    }

    /// Returns a client of the same node with another token.
    pub(crate) fn using(&self, token: &str) -> Self {
        Self { token: token.to_owned(), ..self.clone() }
    }

    /// Sends a GET request with the token.
    pub(crate) fn read(&self, path: &str) -> Answer {
        self.request("GET", path).with_token().send()
    }

    /// The token for mutating requests.
    pub(crate) fn token(&self) -> &str {
        &self.token
    }

    /// Sends a GET request without a token.
    pub(crate) fn get(&self, path: &str) -> Answer {
        self.request("GET", path).send()
    }

    /// Opens a stream without a token.
    pub(crate) fn events(&self, path: &str) -> Events {
        self.request("GET", path).events()
    }

    /// Sends a POST request with the token.
    pub(crate) fn post(&self, path: &str, body: &Value) -> Answer {
        self.request("POST", path).with_token().json(body).send()
    }

    pub(crate) fn delete(&self, path: &str) -> Answer {
        self.request("DELETE", path).with_token().send()
    }

    /// Sends a POST request without a body, with the token, and does not wait for the response.
    /// Dropping the connection hangs up.
    pub(crate) fn connect_and_post(&self, path: &str, deadline_ms: u32) -> TcpStream {
        let host = self.base.trim_start_matches("http://");
        let mut connection = TcpStream::connect(host).unwrap();
        let head = format!(
            "POST {path} HTTP/1.1\r\nhost: {host}\r\nauthorization: Bearer {}\r\n\
             arsenal-deadline-ms: {deadline_ms}\r\ncontent-length: 0\r\n\r\n",
            self.token
        );
        connection.write_all(head.as_bytes()).unwrap();
        connection
    }

    /// Any other request. It has no token and no body unless they are added.
    pub(crate) fn request(&self, method: &str, path: &str) -> Request<'_> {
        let head = http::Request::builder().method(method).uri(format!("{}{path}", self.base));
        Request { client: self, head, body: Content::None }
    }
}

/// A request that is being built.
pub(crate) struct Request<'a> {
    client: &'a Client,
    head: http::request::Builder,
    body: Content,
}

enum Content {
    None,
    Bytes(Vec<u8>),
    /// Of unknown length, so that the body is sent in chunks.
    Chunked(Box<dyn Read>),
}

impl Request<'_> {
    pub(crate) fn header(mut self, name: &str, value: &str) -> Self {
        self.head = self.head.header(name, value);
        self
    }

    pub(crate) fn with_token(self) -> Self {
        let bearer = format!("Bearer {}", self.client.token);
        self.header("authorization", &bearer)
    }

    /// Sets the time that the client waits.
    pub(crate) fn deadline_ms(self, milliseconds: u32) -> Self {
        self.header("arsenal-deadline-ms", &milliseconds.to_string())
    }

    pub(crate) fn json(self, body: &Value) -> Self {
        self.header("content-type", "application/json").bytes(body.to_string())
    }

    pub(crate) fn bytes(mut self, body: impl Into<Vec<u8>>) -> Self {
        self.body = Content::Bytes(body.into());
        self
    }

    pub(crate) fn chunked(mut self, body: impl Read + 'static) -> Self {
        self.body = Content::Chunked(Box::new(body));
        self
    }

    /// Returns the response. Panics if there is none.
    #[track_caller]
    pub(crate) fn send(self) -> Answer {
        self.try_send().unwrap_or_else(|error| panic!("no response: {error}"))
    }

    /// Returns the response, or an error if the node does not respond.
    pub(crate) fn try_send(self) -> Result<Answer, ureq::Error> {
        #[cfg(feature = "heavy")]
        let asked = self.head.method_ref().cloned().zip(self.head.uri_ref().cloned());
        let answer = Answer::read(self.run()?)?;
        #[cfg(feature = "heavy")]
        if let Some((method, uri)) = asked {
            let media_type = answer.header("content-type");
            super::assert_documented(
                (method.as_str(), uri.path()),
                answer.status,
                media_type,
                &answer.body,
            );
        }
        Ok(answer)
    }

    /// Returns the events of a stream. Panics if the stream does not start.
    #[track_caller]
    pub(crate) fn events(self) -> Events {
        let response = self.run().unwrap_or_else(|error| panic!("no response: {error}"));
        assert!(response.status() == 200, "{:?}", Answer::read(response));
        Events::new(response)
    }

    fn run(self) -> Result<http::Response<Body>, ureq::Error> {
        let agent = &self.client.agent;
        match self.body {
            Content::None => agent.run(self.head.body(())?),
            Content::Bytes(bytes) => agent.run(self.head.body(bytes)?),
            Content::Chunked(mut body) => {
                agent.run(self.head.body(SendBody::from_reader(&mut body))?)
            }
        }
    }
}
