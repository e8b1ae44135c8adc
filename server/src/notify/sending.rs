//! Sends notifications over HTTP. Blocks, so it runs on a thread of its own.

use std::io::Read as _;

use ureq::Agent;

use super::{SigningKey, Target};
use crate::outgoing::agent;

/// Maximum length of an answer that a message repeats.
const ANSWER_MAX: u64 = 500;

/// Sends requests.
#[derive(Debug)]
pub(super) struct Sender(Agent);

/// A request.
#[derive(Debug)]
pub(super) struct Post {
    url: String,
    headers: Vec<(&'static str, String)>,
    body: String,
}

/// The reason for which a request was not taken, without the address.
#[derive(Debug, thiserror::Error)]
pub(super) enum Failure {
    /// The receiver answered, but did not take it.
    #[error("{0}")]
    Refused(String),
    /// The receiver did not answer.
    #[error("{0}")]
    Unreached(String),
}

impl Post {
    /// Returns a request without a signature.
    pub(super) fn plain(target: &Target, body: String) -> Self {
        Self { url: target.endpoint(), headers: Vec::new(), body }
    }

    /// Returns a signed request. Without a key, it has no signature.
    pub(super) fn signed(
        target: &Target,
        id: String,
        body: String,
        key: Option<&SigningKey>,
    ) -> Self {
        let since = crate::run::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
        let timestamp = i64::try_from(since.as_secs()).unwrap_or_default();
        let signature = key.map(|key| ("webhook-signature", key.sign(&id, timestamp, &body)));
        let headers = [("webhook-id", id), ("webhook-timestamp", timestamp.to_string())];
        let headers = headers.into_iter().chain(signature).collect();
        Self { headers, ..Self::plain(target, body) }
    }
}

impl Sender {
    pub(super) fn new() -> Self {
        Self(agent())
    }

    /// Sends a request.
    ///
    /// # Errors
    ///
    /// The receiver did not take it.
    pub(super) fn send(&self, post: &Post) -> Result<(), Failure> {
        let mut request = self.0.post(&post.url).header("content-type", "application/json");
        for (name, value) in &post.headers {
            request = request.header(*name, value);
        }
        let mut answer =
            request.send(&post.body).map_err(|error| Failure::Unreached(error.to_string()))?;
        if answer.status().is_success() {
            return Ok(());
        }
        let mut text = Vec::new();
        // The beginning is enough, and the status tells the most.
        let _read = answer.body_mut().as_reader().take(ANSWER_MAX).read_to_end(&mut text);
        let text = String::from_utf8_lossy(&text);
        // It goes into the log, which a terminal may show.
        let text = text.lines().next().unwrap_or_default().trim().replace(char::is_control, " ");
        let separator = if text.is_empty() { "" } else { ": " };
        Err(Failure::Refused(format!("it answers {}{separator}{text}", answer.status())))
    }
}
