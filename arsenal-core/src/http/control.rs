//! Headers by which a client controls a request.

use std::{num::IntErrorKind, time::Duration};

use http::{HeaderMap, HeaderName, HeaderValue};
use tokio::time::Instant;

use crate::{
    error::{InvalidInput, Violation, ViolationPlace},
    headers,
    limits::{IDEMPOTENCY_KEY_LENGTH_MAX, MERGED_EVENT_ID_BYTES_MAX},
    membership::Mode,
    spec::{Answers, OperationSpec, Version},
    versions,
};

/// The options of a request, apart from its arguments.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Controls {
    /// The client's timeout; `None` if the client sets none.
    pub(super) wait: Option<Duration>,
    /// Set if the operation must not run, only report where it would run.
    pub(super) is_dry_run: bool,
    /// The idempotency key, which makes a repetition of the request harmless.
    pub(super) idempotency_key: Option<String>,
    /// The id of the event after which a stream resumes.
    pub(super) last_event_id: Option<String>,
    /// The version of the API that the client requests; `None` if the client names none.
    pub(super) version: Option<Version>,
    /// Set if the request has a `traceparent`. Most have none, and are spared the lookup.
    pub(super) has_trace: bool,
}

impl Controls {
    /// Reads the headers of the framework. `mode` is the mode of this node.
    ///
    /// # Errors
    /// Every header that is malformed or not supported. If such a header were ignored, the client
    /// would rely on something that does not happen.
    pub(super) fn read(
        spec: &OperationSpec,
        mode: Mode,
        headers: &HeaderMap,
    ) -> Result<Self, InvalidInput> {
        let mut controls = Self::default();
        let mut violations = Vec::new();
        for name in headers.keys() {
            if let Err(message) = controls.read_header(spec, mode, name, headers) {
                violations.push(violation(name, message));
            }
        }
        if let Answers::Stream { is_resumable } = spec.answers {
            match last_event_id(is_resumable, headers) {
                Ok(id) => controls.last_event_id = id,
                Err(message) => violations.push(violation(&headers::LAST_EVENT_ID, message)),
            }
        }
        if violations.is_empty() { Ok(controls) } else { Err(InvalidInput::new(violations)) }
    }

    /// Returns the deadline: after the timeout of the operation, or after that of the client if it
    /// is shorter.
    pub(super) fn deadline(&self, spec: &OperationSpec, arrival: Instant) -> Instant {
        arrival + self.wait.map_or(spec.timeout, |wait| wait.min(spec.timeout))
    }

    fn read_header(
        &mut self,
        spec: &OperationSpec,
        mode: Mode,
        name: &HeaderName,
        headers: &HeaderMap,
    ) -> Result<(), &'static str> {
        if *name == headers::DEADLINE_MS {
            self.wait = Some(milliseconds(only(name, headers)?)?);
        } else if *name == headers::DRY_RUN {
            self.is_dry_run = boolean(only(name, headers)?)?;
        } else if *name == headers::API_VERSION {
            self.version = version(headers)?;
        } else if *name == headers::IDEMPOTENCY_KEY {
            if !spec.is_idempotent {
                return Err("this operation takes no Idempotency-Key");
            }
            self.idempotency_key = Some(key(only(name, headers)?)?);
        } else if *name == headers::TRACE_PARENT {
            self.has_trace = true;
        } else if *name == headers::MODE {
            check_mode(mode, only(name, headers)?)?;
        } else if name.as_str().starts_with(headers::PREFIX)
            && ![headers::REQUEST_ID, headers::CSRF].contains(name)
        {
            return check_rare(spec, name, headers);
        }
        Ok(())
    }
}

#[cold]
fn check_rare(
    spec: &OperationSpec,
    name: &HeaderName,
    headers: &HeaderMap,
) -> Result<(), &'static str> {
    if *name == headers::OPERATION {
        return (only(name, headers)? == spec.name)
            .then_some(())
            .ok_or("is not the operation of this path; a proxy may have decoded the path");
    }
    Err(if *name == headers::CLUSTER {
        "needs a server with the feature `fleet`"
    } else {
        "is not a header of Arsenal"
    })
}

fn only<'a>(name: &HeaderName, headers: &'a HeaderMap) -> Result<&'a HeaderValue, &'static str> {
    let mut values = headers.get_all(name).iter();
    match (values.next(), values.next()) {
        (Some(value), None) => Ok(value),
        _ => Err("is given more than once"),
    }
}

/// Checks that the request names the cluster of this node. If a program has several clusters, it
/// selects one before the request reaches the operations.
fn check_mode(mode: Mode, value: &HeaderValue) -> Result<(), &'static str> {
    if value.as_bytes() == mode.as_str().as_bytes() {
        return Ok(());
    }
    Err(match mode {
        Mode::Cluster => "must be `cluster`: no other cluster is available here",
        Mode::Simulated => "must be `simulated`: no other cluster is available here",
    })
}

fn boolean(value: &HeaderValue) -> Result<bool, &'static str> {
    match value.as_bytes() {
        b"true" => Ok(true),
        b"false" => Ok(false),
        _ => Err("must be `true` or `false`"),
    }
}

/// Reads an idempotency key. The standard writes the key in quotes, most clients do not; both mean
/// the same key.
fn key(value: &HeaderValue) -> Result<String, &'static str> {
    let text = value.to_str().unwrap_or_default();
    let quoted = text.strip_prefix('"').and_then(|text| text.strip_suffix('"'));
    let key = quoted.unwrap_or(text);
    let is_good = (1..=IDEMPOTENCY_KEY_LENGTH_MAX).contains(&key.len())
        && key.bytes().all(|byte| byte.is_ascii_graphic());
    if is_good { Ok(key.to_owned()) } else { Err("must be 1 to 255 visible ASCII characters") }
}

fn milliseconds(value: &HeaderValue) -> Result<Duration, &'static str> {
    let number = value.to_str().ok().map(str::parse::<u64>);
    match number {
        Some(Ok(number)) if number > 0 => Ok(Duration::from_millis(number)),
        // The timeout of the operation is shorter anyway.
        Some(Err(error)) if *error.kind() == IntErrorKind::PosOverflow => Ok(Duration::MAX),
        _ => Err("must be a whole number of milliseconds, at least 1"),
    }
}

/// Reads the id of the last event. An empty id counts as absent, because some clients send one at
/// the start.
fn last_event_id(is_resumable: bool, headers: &HeaderMap) -> Result<Option<String>, &'static str> {
    let mut values = headers.get_all(headers::LAST_EVENT_ID).iter();
    let Some(value) = values.next().filter(|value| !value.is_empty()) else { return Ok(None) };
    if !is_resumable {
        return Err("is not supported: the events of this stream have no ids");
    }
    if values.next().is_some() {
        return Err("is given more than once");
    }
    let text = std::str::from_utf8(value.as_bytes()).ok();
    let is_good =
        |id: &&str| id.len() <= MERGED_EVENT_ID_BYTES_MAX && !id.contains(char::is_control);
    match text.filter(is_good) {
        Some(id) => Ok(Some(id.to_owned())),
        None => Err("is not the id of an event"),
    }
}

/// Returns the version of the API that a request names.
pub(super) fn version(headers: &HeaderMap) -> Result<Option<Version>, &'static str> {
    if !headers.contains_key(headers::API_VERSION) {
        return Ok(None);
    }
    let value = only(&headers::API_VERSION, headers)?;
    let version = value.to_str().ok().and_then(|text| text.parse().ok());
    version.map(Some).ok_or(versions::INVALID)
}

fn violation(name: &HeaderName, message: &str) -> Violation {
    Violation::of(ViolationPlace::Header, name.as_str(), message)
}
