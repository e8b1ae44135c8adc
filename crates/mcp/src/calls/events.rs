//! The events of a stream, collected for a short time: a tool returns only once.

use std::time::Duration;

use arsenal_core::lean::{CollectInserting as _, from_json, inserted};
use axum::body::Body;
use futures_util::StreamExt as _;
use serde_json::{Map, Value};
use sse_stream::{Sse, SseStream};
use tokio::time::{Instant, timeout_at};

use super::{Answer, SHOWN_BYTES_MAX};
use crate::problem::WholeProblem;

/// Maximum number of events in one answer.
const EVENTS_MAX: usize = 100;

/// Maximum time to wait for events.
const WAIT_MAX: Duration = Duration::from_secs(5);

/// Returns the events that arrive within [`WAIT_MAX`], as many as fit into one answer. The client
/// continues after the last one, so none may be cut off later.
pub(super) async fn collect(body: Body) -> Result<Answer, WholeProblem> {
    let until = Instant::now() + WAIT_MAX;
    let mut stream = SseStream::new(body);
    let mut events = Vec::new();
    let mut notes = Vec::new();
    let mut bytes = r#"{"events":[]}"#.len();
    let end = loop {
        let Ok(next) = timeout_at(until, stream.next()).await else {
            let seconds = WAIT_MAX.as_secs();
            break format!("the events of {seconds} seconds; the stream continues");
        };
        let Some(Ok(event)) = next else { break String::from("the stream was interrupted") };
        match event.event.as_deref() {
            Some("end") => break String::from("the stream has ended"),
            Some("problem") if events.is_empty() => return Err(problem(&event)),
            Some("problem") => break format!("the stream failed: {}", problem(&event).detail),
            Some("failure") => notes.push(format!("a node sends no more events: {}", data(&event))),
            _ => {
                let Some(event) = shown(event) else { continue };
                bytes += event.to_string().len() + 1;
                let is_full = events.len() >= EVENTS_MAX || bytes > SHOWN_BYTES_MAX;
                if is_full && !events.is_empty() {
                    break format!("the first {} events; the stream continues", events.len());
                }
                events.push(event);
            }
        }
    };
    notes.push(end);
    if let Some(id) = events.last().and_then(|event| event.get("id")) {
        notes.push(format!("to continue, pass `after_event`: {id}"));
    }
    let answer = inserted::<_, Map<_, _>>([(String::from("events"), Value::Array(events))]);
    Ok(Answer { notes, ..Value::Object(answer).into() })
}

/// Returns an event as `{"id": …, "data": …}`; `None` for a comment.
fn shown(event: Sse) -> Option<Value> {
    let data = data(&event);
    let id = event.id.map(|id| (String::from("id"), Value::String(id)));
    let data = (!data.is_null()).then_some((String::from("data"), data));
    data.is_some().then(|| Value::Object(id.into_iter().chain(data).collect_inserting()))
}

fn data(event: &Sse) -> Value {
    from_json(event.data.as_deref().unwrap_or_default()).unwrap_or_default()
}

fn problem(event: &Sse) -> WholeProblem {
    WholeProblem::read(data(event))
}
