//! Sends notifications over HTTP.

use std::sync::Mutex;

use arsenal_client::transport::{client, reason};
use arsenal_core::locks::IgnorePoison as _;
use litemap::LiteMap;
use reqwest::Client;

use super::{SigningKey, Target};
use crate::outgoing::SENT_WITHIN;

/// Maximum length of an answer that a message repeats.
const ANSWER_MAX: usize = 500;

/// Sends requests, with a client for each address.
#[derive(Default)]
pub(super) struct Sender(Mutex<LiteMap<String, Client>>);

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
        let since =
            arsenal_service::clock::now().duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
        let timestamp = i64::try_from(since.as_secs()).unwrap_or_default();
        let signature = key.map(|key| ("webhook-signature", key.sign(&id, timestamp, &body)));
        let headers = [("webhook-id", id), ("webhook-timestamp", timestamp.to_string())];
        let headers = headers.into_iter().chain(signature).collect();
        Self { headers, ..Self::plain(target, body) }
    }
}

impl Sender {
    /// Sends a request.
    ///
    /// # Errors
    ///
    /// The receiver did not take it.
    pub(super) async fn send(&self, post: Post) -> Result<(), Failure> {
        let mut request = self.client(&post.url)?.post(&post.url).timeout(SENT_WITHIN);
        for (name, value) in post.headers {
            request = request.header(name, value);
        }
        let sent = request.header("content-type", "application/json").body(post.body).send();
        let mut answer = sent.await.map_err(|error| Failure::Unreached(reason(&error)))?;
        if answer.status().is_success() {
            return Ok(());
        }
        // The beginning is enough, and the status tells the most.
        let mut text = answer.chunk().await.ok().flatten().unwrap_or_default();
        text.truncate(ANSWER_MAX);
        let text = String::from_utf8_lossy(&text);
        // It goes into the log, which a terminal may show.
        let text = text.lines().next().unwrap_or_default().trim().replace(char::is_control, " ");
        let separator = if text.is_empty() { "" } else { ": " };
        Err(Failure::Refused(format!("it answers {}{separator}{text}", answer.status())))
    }

    fn client(&self, url: &str) -> Result<Client, Failure> {
        let mut clients = self.0.lock().ignore_poison();
        if let Some(known) = clients.get(url) {
            return Ok(known.clone());
        }
        let new = client(url, &[]).map_err(|error| Failure::Unreached(error.to_string()))?;
        Ok(clients.entry(url.to_owned()).or_insert(new).clone())
    }
}
