//! A single watch of a tab, as a stream of frames.

use std::time::Duration;

use futures_util::{Stream, stream::unfold};

use arsenal_core::error::{Code, OperationError};

use super::{
    collector::problem,
    events::Event,
    hub::{Hub, Watched},
    question::Question,
};

/// A watch that a tab has started.
#[derive(Debug)]
pub(super) struct Watch {
    /// The number that the tab chose.
    pub(super) number: u32,
    pub(super) question: Question,
    pub(super) every: Duration,
    /// The id of the event after which a stream continues.
    pub(super) last: Option<String>,
}

/// A frame; `over` is set if it is the last one of its watch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Frame {
    pub(super) text: String,
    pub(super) over: Option<u32>,
}

impl Watch {
    /// Returns the frames of the watch. Each frame is created when it is polled, so that it is up
    /// to date.
    pub(super) fn frames(self, hub: Hub) -> impl Stream<Item = Frame> + Send {
        unfold(Some((self, hub, None)), async |state| {
            let (watch, hub, mut watched) = state?;
            loop {
                let frame = match &mut watched {
                    None => None,
                    Some(Watched::Answer(subscription)) => {
                        subscription.next(|part| watch.text(part)).await.map(going_on)
                    }
                    Some(Watched::Stream(events)) => Some(watch.event(events.next().await)),
                    Some(Watched::Shared(reader)) => Some(watch.event(reader.next().await)),
                };
                match frame {
                    Some(frame) if frame.over.is_some() => return Some((frame, None)),
                    Some(frame) => return Some((frame, Some((watch, hub, watched)))),
                    None => {
                        let last = watch.last.as_deref();
                        watched = Some(hub.watch(&watch.question, watch.every, last).await);
                    }
                }
            }
        })
    }

    /// Returns a frame with this part.
    fn text(&self, part: &str) -> String {
        format!("{{\"watch\":{},{part}", self.number)
    }

    fn event(&self, event: Option<Event>) -> Frame {
        let Some(Event { kind, id, data }) = event else {
            let error = OperationError::new(Code::DistributedExit, "the stream was interrupted");
            return self.over(Some(&problem(&error)));
        };
        match kind.as_str() {
            "end" => self.over(None),
            "problem" => self.over(Some(&data)),
            "failure" => going_on(self.text(&format!("\"failure\":{data}}}"))),
            _ => {
                let id = id.and_then(|id| serde_json::to_string(&id).ok());
                let id = id.map_or_default(|id| format!(",\"id\":{id}"));
                going_on(self.text(&format!("\"event\":{data}{id}}}")))
            }
        }
    }

    fn over(&self, problem: Option<&str>) -> Frame {
        over(self.number, problem)
    }
}

/// Returns the last frame of a watch.
pub(super) fn over(number: u32, problem: Option<&str>) -> Frame {
    let problem = problem.map_or_default(|problem| format!(",\"problem\":{problem}"));
    Frame { text: format!("{{\"watch\":{number},\"over\":true{problem}}}"), over: Some(number) }
}

fn going_on(text: String) -> Frame {
    Frame { text, over: None }
}
