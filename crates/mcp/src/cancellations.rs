//! Finds the call that a client cancels.
//!
//! Before the version 2026-07-28 of the protocol, a client cancels with a second request, which names the
//! first one by its id. All clients count their ids from the start, so each gets a session id to tell
//! them apart. Nothing is stored for a session, and so it stays valid after a restart.

use std::{
    net::IpAddr,
    sync::{Arc, Mutex, Weak},
};

use arsenal_core::{locks::IgnorePoison as _, principal::Principal};
use http::{HeaderName, request::Parts};
use litemap::LiteMap;
use serde_json::Value;
use tokio::sync::Notify;

/// The header with the session id.
pub(crate) const SESSION: HeaderName = HeaderName::from_static("mcp-session-id");

/// The identity of a call. It includes the caller, so that a client can only cancel calls that were made in its name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct CallKey {
    caller: String,
    /// The address of a caller without credentials. All of these have one name.
    address: Option<IpAddr>,
    session: Vec<u8>,
    /// The id of the JSON-RPC request, as JSON.
    request_id: String,
}

impl CallKey {
    /// Returns `None` for a request without a session. Such a call cannot be cancelled by its id.
    fn of(request: &Parts, id: &Value) -> Option<Self> {
        let caller = request.extensions.get().cloned().unwrap_or_else(Principal::nobody);
        Some(Self {
            caller: caller.name().to_owned(),
            address: caller.origin().address.filter(|_| !caller.is_authenticated()),
            session: request.headers.get(SESSION)?.as_bytes().to_vec(),
            request_id: id.to_string(),
        })
    }
}

/// The running calls, each with its signal. Every call has an open request, so the limit of connections bounds the map.
#[derive(Clone, Debug, Default)]
pub(crate) struct Cancellations(Arc<Mutex<LiteMap<CallKey, Weak<Notify>>>>);

impl Cancellations {
    /// Returns a signal for the cancellation of a call. The call is forgotten after the signal is dropped.
    pub(crate) fn watch(&self, request: &Parts, id: &Value) -> Arc<Notify> {
        let signal = Arc::new(Notify::new());
        let mut calls = self.0.lock().ignore_poison();
        calls.retain(|_, signal| signal.strong_count() > 0);
        if let Some(key) = CallKey::of(request, id) {
            calls.insert(key, Arc::downgrade(&signal));
        }
        signal
    }

    /// Cancels the call with this id that the sender of the request has made, if the call still runs.
    pub(crate) fn cancel(&self, request: &Parts, id: &Value) {
        let Some(key) = CallKey::of(request, id) else { return };
        let signal = self.0.lock().ignore_poison().remove(&key);
        if let Some(signal) = signal.as_ref().and_then(Weak::upgrade) {
            // This stores a permit, so the signal also reaches a call that is not waiting yet.
            signal.notify_one();
        }
    }
}
