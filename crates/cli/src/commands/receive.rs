//! Sends the request of an operation, and turns any answer into a value that can be printed.
//!
//! JSON stays as it is, a text becomes a string, and a file is saved and described. The head of an answer is its value if it has
//! no body, and goes to standard error otherwise, so that `-o json` prints what the server has sent.

use std::time::Duration;

use arsenal_client::{About, RawAnswer, Request};
use arsenal_core::schema::SchemaView;
use http::{HeaderMap, StatusCode, header::LOCATION};
use percent_encoding::percent_decode_str;
use serde_json::Value;
use tokio::time::timeout;

use super::{call::Call, download::Destination, issued, pages};
use crate::{
    catalogue::{Carrier, NO_CONTENT, Response, is_json, is_redirect},
    error::{Exit, Failure},
    harmless::plain,
    output::{Format, Tree, any, cell, say, write_bytes},
    waiting,
};

/// The time that an answer may take beyond the time limit of its operation, for its way over the network.
const ANSWER_GRACE: Duration = Duration::from_secs(3);

/// The longest wait for the answer that starts a run. The time limit of a long operation is that of its run.
const START_MAX: Duration = Duration::from_secs(70);

/// The text in place of a cookie that signs the user in.
const HIDDEN: &str = "***";

/// An answer that has arrived.
struct Received {
    body: Content,
    about: About,
    headers: HeaderMap,
}

/// The body of an answer.
enum Content {
    Nothing,
    /// JSON, or a text.
    Value(Tree),
    /// A file, with its description unless it has gone to standard output or to a device.
    Saved(Option<Tree>),
}

impl Call<'_> {
    /// Sends the request, and prints its answer.
    pub(super) async fn once(&self) -> Result<(), Failure> {
        let Received { body, about, headers } = self.receive(&self.request).await?;
        let value = if let Content::Value(value) = &body { Some(value) } else { None };
        issued::keep(self, value, &headers);
        let head = self.head(&about, &headers);
        match body {
            Content::Saved(None) => {
                self.say_head(&head, &about);
                Ok(())
            }
            Content::Value(body) | Content::Saved(Some(body)) if self.flags.answer.include => {
                self.finish(Some(&with_status(&about, head, Some(body))), &any(), &about)
            }
            Content::Nothing
                if self.flags.answer.include || !head.is_empty() || is_redirect(about.status) =>
            {
                self.finish(Some(&with_status(&about, head, None)), &any(), &about)
            }
            Content::Nothing => {
                self.say_head(&head, &about);
                self.finish(None, &self.schema, &about)
            }
            Content::Value(value) => {
                self.say_head(&head, &about);
                self.finish(Some(&value), &self.schema, &about)
            }
            Content::Saved(Some(description)) => {
                self.say_head(&head, &about);
                match description.get("path").filter(|_| self.flags.output.output == Format::Name) {
                    Some(path) => write_bytes(format!("{}\n", cell(path)).as_bytes()),
                    None => self.finish(Some(&description), &any(), &about),
                }
            }
        }
    }

    /// Sends a request of this operation. Returns its answer, unless that has neither a body nor headers of its own.
    pub(super) async fn send(&self, request: &Request) -> Result<(Option<Tree>, About), Failure> {
        let Received { body, about, headers } = self.receive(request).await?;
        let value = match body {
            Content::Value(value) => Some(value),
            Content::Saved(description) => description,
            Content::Nothing => None,
        };
        let head = self.head(&about, &headers);
        if self.flags.answer.include || (value.is_none() && !head.is_empty()) {
            return Ok((Some(with_status(&about, head, value)), about));
        }
        Ok((value, about))
    }

    async fn receive(&self, request: &Request) -> Result<Received, Failure> {
        let name = &self.operation.command.to_string();
        let answer = match &self.upload {
            Some(upload) => upload.send(&self.client, request, name, self.longest_wait()).await?,
            None => self.in_time(self.client.send(request)).await?,
        };
        let about = answer.about().clone();
        let headers = answer.headers().clone();
        let body = match self.declared(&about) {
            Some(response) => self.read_declared(answer, response).await?,
            None if is_redirect(about.status) => return Err(self.redirected(&about, &headers)),
            None => self.read_json(answer).await?,
        };
        match body {
            Content::Value(first_page) if self.flags.request.all => {
                let (all, about) = pages::all(&self.client, request, first_page, about).await?;
                Ok(Received { body: Content::Value(all), about, headers })
            }
            Content::Value(_) | Content::Nothing | Content::Saved(_) => {
                Ok(Received { body, about, headers })
            }
        }
    }

    /// Returns the response that the operation declares for an answer. A dry run has the same answer for all operations.
    fn declared(&self, about: &About) -> Option<&Response> {
        self.details.response(about.status).filter(|_| !self.flags.request.dry_run)
    }

    async fn read_declared(
        &self,
        answer: RawAnswer,
        response: &Response,
    ) -> Result<Content, Failure> {
        let media_type = answer.about().media_type.clone();
        let is_declared = response.declares(&media_type);
        let is_text = is_declared && !is_json(&media_type);
        if response.is_file(&media_type) || (is_text && self.flags.answer.save.is_some()) {
            let destination = Destination::of(&self.flags.answer)?;
            return Ok(Content::Saved(
                destination.save(answer, &self.request.path_and_query()).await?,
            ));
        }
        if is_text {
            let bytes = self.in_time(answer.bytes()).await?;
            return Ok(Content::Value(Tree::Text(String::from_utf8_lossy(&bytes).into_owned())));
        }
        if media_type.is_empty() { Ok(Content::Nothing) } else { self.read_json(answer).await }
    }

    async fn read_json(&self, answer: RawAnswer) -> Result<Content, Failure> {
        let about = answer.about().clone();
        // Arsenal sends this header with every answer. A proxy may remove it.
        let is_arsenal = !about.request_id.is_empty();
        if about.status == NO_CONTENT && (is_arsenal || self.schema.keyword("type").is_none()) {
            return Ok(Content::Nothing);
        }
        if !is_json(&about.media_type) {
            return Err(self.foreign(&about));
        }
        let tree = serde_json::from_slice(&self.in_time(answer.bytes()).await?)
            .map_err(|error| Failure::failed(format!("cannot read the answer: {error}")))?;
        if !is_arsenal && !fits(&tree, &self.schema) {
            return Err(self.foreign(&about));
        }
        Ok(Content::Value(tree))
    }

    /// Waits for the head or the body of an answer, with a spinner.
    async fn in_time<T>(
        &self,
        step: impl Future<Output = Result<T, arsenal_client::Error>>,
    ) -> Result<T, Failure> {
        let limit = self
            .flags
            .request
            .timeout
            .unwrap_or_else(|| Duration::from_millis(self.details.timeout_ms));
        let longest_wait = self.longest_wait();
        let command = self.operation.command.to_string();
        let waiting = waiting::with_spinner(&command, limit, step);
        let outcome = timeout(longest_wait, waiting).await.map_err(|_elapsed| {
            let server = self.client.server();
            let message = format!("{server} did not answer within {} s", longest_wait.as_secs());
            Failure::new(Exit::Unreachable, message)
        })?;
        Ok(outcome?)
    }

    /// Returns the time after which a server hangs: it ends an operation at its time limit, and says so.
    fn longest_wait(&self) -> Duration {
        let operation_limit = Duration::from_millis(self.details.timeout_ms);
        let operation_limit =
            if self.details.is_long { operation_limit.min(START_MAX) } else { operation_limit };
        self.flags.request.timeout.unwrap_or_default().max(operation_limit) + ANSWER_GRACE
    }

    /// Returns the fields `headers` and `cookies` with what the operation declares for an answer, unless they are empty.
    fn head(&self, about: &About, headers: &HeaderMap) -> Vec<(String, Tree)> {
        let Some(response) = self.declared(about) else { return Vec::new() };
        let mut names: Vec<&str> = response.headers.iter().map(String::as_str).collect();
        if is_redirect(about.status) && !names.contains(&LOCATION.as_str()) {
            names.insert(0, LOCATION.as_str());
        }
        let own_headers = names
            .into_iter()
            .filter_map(|name| Some((name.to_owned(), Tree::Text(header_text(headers, name)?))));
        let cookies = issued::cookies(headers).filter(|_| response.sets_cookies).map(|cookie| {
            let value = percent_decode_str(cookie.value).decode_utf8_lossy();
            let value = if self.hides_cookie(cookie.name) { HIDDEN } else { &value };
            (cookie.name.to_owned(), Tree::Text(value.to_owned()))
        });
        let parts: [(&str, Vec<_>); 2] =
            [("headers", own_headers.collect()), ("cookies", cookies.collect())];
        let present = parts.into_iter().filter(|(_, fields)| !fields.is_empty());
        present.map(|(name, fields)| (name.to_owned(), Tree::Object(fields))).collect()
    }

    /// Returns true for a session, which is shown only on request: standard error often ends in a log.
    fn hides_cookie(&self, name: &str) -> bool {
        let callers = &self.details.callers;
        let mut schemes = callers.issues.iter().chain(&callers.schemes);
        !self.flags.answer.include
            && schemes.any(|scheme| matches!(&scheme.carrier, Carrier::Cookie(own) if own == name))
    }

    /// Writes the head of an answer to standard error. The status is news only if the operation has several.
    fn say_head(&self, head: &[(String, Tree)], about: &About) {
        let may_differ = |response: &Response| {
            // A command asks for no range, and has no copy that could be current.
            ![about.status, StatusCode::PARTIAL_CONTENT.as_u16(), StatusCode::NOT_MODIFIED.as_u16()]
                .contains(&response.status)
        };
        if self.declared(about).is_some()
            && self.details.responses.iter().any(may_differ)
            && let Ok(status) = StatusCode::from_u16(about.status)
        {
            say(format_args!("{status}"));
        }
        for (part, fields) in head {
            let kind = if part == "cookies" { "cookie " } else { "" };
            for (name, value) in fields.fields() {
                say(format_args!("{kind}{}: {}", plain(name), cell(value)));
            }
        }
    }

    /// Returns the failure for a redirect that the operation does not have, such as that of a proxy to its sign-in.
    fn redirected(&self, about: &About, headers: &HeaderMap) -> Failure {
        let Some(target) = header_text(headers, LOCATION.as_str()) else {
            return self.foreign(about);
        };
        let server = self.client.server();
        let name = &self.operation.command;
        Failure::failed(format!(
            "{server} answered with status {} and a redirect to {target}, which is not the answer of `{name}`; check the address",
            about.status
        ))
    }

    /// Returns the failure for an answer that is not the operation's, such as a page of a proxy.
    pub(super) fn foreign(&self, about: &About) -> Failure {
        let server = self.client.server();
        let name = &self.operation.command;
        let content = if about.media_type.is_empty() { "nothing" } else { &about.media_type };
        Failure::failed(format!(
            "{server} answered with {content}, which is not the answer of `{name}`; check the address"
        ))
    }
}

/// Returns a whole answer as one object: `status`, `headers`, `cookies` and `body`.
fn with_status(about: &About, head: Vec<(String, Tree)>, body: Option<Tree>) -> Tree {
    let mut fields = vec![(String::from("status"), Tree::Number(about.status.into()))];
    fields.extend(head);
    fields.extend(body.map(|body| (String::from("body"), body)));
    Tree::Object(fields)
}

/// Returns the value of a header. Several values are joined by commas, which means the same in HTTP.
pub(super) fn header_text(headers: &HeaderMap, name: &str) -> Option<String> {
    let values: Vec<_> = headers
        .get_all(name)
        .iter()
        .map(|value| String::from_utf8_lossy(value.as_bytes()))
        .collect();
    (!values.is_empty()).then(|| values.join(", "))
}

/// Returns true if an answer is the kind of value that its schema describes, with the required fields.
fn fits(answer: &Tree, schema: &SchemaView<'_>) -> bool {
    let required = schema.keyword("required").and_then(Value::as_array).into_iter().flatten();
    let is_plain = schema.keyword("anyOf").or_else(|| schema.keyword("oneOf")).is_none();
    match schema.keyword("type").and_then(Value::as_str).filter(|_| is_plain) {
        Some("array") => answer.items().is_some(),
        Some("object") => {
            matches!(answer, Tree::Object(_))
                && required.filter_map(Value::as_str).all(|name| answer.get(name).is_some())
        }
        Some(_) => !matches!(answer, Tree::Object(_) | Tree::List(_)),
        None => true,
    }
}
