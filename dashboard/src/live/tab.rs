//! The watches of one tab, and its messages.

use std::{future::pending, sync::Arc, time::Duration};

use arsenal_core::{
    error::{Code, OperationError, Violation, ViolationPlace},
    lean::from_json,
    principal::Principal,
};
use futures_util::{
    StreamExt as _,
    stream::{AbortHandle, BoxStream, SelectAll, abortable},
};
use litemap::LiteMap;
use serde::Deserialize;

use super::{
    collector::problem,
    hub::Hub,
    limits::{EVERY_MS, EVERY_MS_DEFAULT, WATCHES_MAX},
    question::Question,
    watch::{Frame, Watch, over},
};

/// A message from a tab.
#[derive(Debug, Deserialize)]
#[serde(untagged)]
enum Message {
    /// Starts a watch. It replaces an earlier watch with the same number.
    Begin(Wish),
    /// Ends a watch.
    End { end: u32 },
}

/// The request for a watch.
#[derive(Debug, Default, Deserialize)]
pub(super) struct Wish {
    pub(super) watch: u32,
    pub(super) path: String,
    pub(super) mode: Option<String>,
    pub(super) cluster: Option<String>,
    pub(super) every_ms: Option<u32>,
    pub(super) last: Option<String>,
}

/// All watches of one tab.
pub(super) struct Tab {
    hub: Hub,
    caller: Arc<Principal>,
    frames: SelectAll<BoxStream<'static, Frame>>,
    watches: LiteMap<u32, AbortHandle>,
}

impl Tab {
    pub(super) fn new(hub: Hub, caller: Principal) -> Self {
        let (frames, watches) = (SelectAll::new(), LiteMap::new_vec());
        Self { hub, caller: Arc::new(caller), frames, watches }
    }

    /// Handles a message. Returns an error frame if the message is refused.
    pub(super) fn hear(&mut self, message: &str) -> Option<String> {
        match from_json(message) {
            Ok(Message::Begin(wish)) => self.begin(wish),
            Ok(Message::End { end }) => {
                self.end(end);
                None
            }
            Err(error) => {
                let detail = "expected `{\"watch\":1,\"path\":\"/…\"}` or `{\"end\":1}`";
                let error = OperationError::new(Code::Malformed, detail).because(error);
                Some(format!("{{\"problem\":{}}}", problem(&error)))
            }
        }
    }

    /// Starts a watch and ends an earlier one with the same number. Returns an error frame if the
    /// watch is refused.
    pub(super) fn begin(&mut self, wish: Wish) -> Option<String> {
        self.end(wish.watch);
        let number = wish.watch;
        match self.admit(wish) {
            Ok(watch) => {
                let (frames, handle) = abortable(watch.frames(self.hub.clone()));
                self.frames.push(frames.boxed());
                self.watches.insert(number, handle);
                None
            }
            Err(error) => Some(over(number, Some(&problem(&error))).text),
        }
    }

    fn admit(&self, wish: Wish) -> Result<Watch, OperationError> {
        if self.watches.len() >= WATCHES_MAX {
            let detail = format!("a connection can have at most {WATCHES_MAX} watches");
            return Err(OperationError::new(Code::Overloaded, detail).suggest("end others first"));
        }
        let every_ms = wish.every_ms.unwrap_or(EVERY_MS_DEFAULT);
        if !EVERY_MS.contains(&every_ms) {
            let message = format!("is not from {} to {}", EVERY_MS.start(), EVERY_MS.end());
            let violation = Violation::of(ViolationPlace::Body, "every_ms", message);
            return Err(OperationError::invalid_input([violation]));
        }
        Ok(Watch {
            number: wish.watch,
            question: Question::new(
                &wish.path,
                wish.mode.as_deref(),
                wish.cluster.as_deref(),
                &self.caller,
            )?,
            every: Duration::from_millis(every_ms.into()),
            last: wish.last,
        })
    }

    fn end(&mut self, number: u32) {
        if let Some(watch) = self.watches.remove(&number) {
            watch.abort();
        }
    }

    /// Waits for the next frame. Each watch creates its frame when it is polled, so that a slow tab
    /// receives fewer updates, but no outdated ones.
    pub(super) async fn next(&mut self) -> String {
        let Some(frame) = self.frames.next().await else { return pending().await };
        if let Some(number) = frame.over {
            self.watches.remove(&number);
        }
        frame.text
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicU32, Ordering};

    use axum::{Router, routing::get};
    use http::header::CONTENT_TYPE;
    use serde_json::{Value, json};
    use tokio::time::{Instant, sleep, timeout};

    use super::*;

    /// Creates a service that counts its requests, and returns half of that count.
    fn counting() -> (Router, Arc<AtomicU32>) {
        let asked = Arc::<AtomicU32>::default();
        let counted = Arc::clone(&asked);
        let answer = async move || (counted.fetch_add(1, Ordering::Relaxed) / 2).to_string();
        let events = async || {
            ([(CONTENT_TYPE, "text/event-stream")], "id: 1\ndata: 1\n\nevent: end\ndata: {}\n\n")
        };
        (Router::new().route("/half", get(answer)).route("/events", get(events)), asked)
    }

    fn tab(hub: &Hub) -> Tab {
        Tab::new(hub.clone(), Principal::local_reader())
    }

    fn watch(number: u32, path: &str, every_ms: u32) -> String {
        json!({ "watch": number, "path": path, "every_ms": every_ms }).to_string()
    }

    async fn next(tab: &mut Tab) -> Value {
        serde_json::from_str(&tab.next().await).unwrap()
    }

    #[tokio::test(start_paused = true)]
    async fn tabs_share_what_is_asked_and_nobody_asks_for_nobody() {
        let (operations, asked) = counting();
        let hub = Hub::new(operations);
        let (mut patient, mut hasty) = (tab(&hub), tab(&hub));
        assert_eq!(patient.hear(&watch(1, "/half", 10_000)), None);
        assert_eq!(next(&mut patient).await["whole"], 0);
        hasty.hear(&watch(5, "/half", 1_000));
        assert_eq!(next(&mut hasty).await["whole"], 0, "at once");
        assert_eq!(asked.load(Ordering::Relaxed), 1);

        let start = Instant::now();
        assert_eq!(next(&mut hasty).await, json!({ "watch": 5, "same": true }));
        assert_eq!(start.elapsed().as_secs(), 1, "the shortest interval applies");
        for expected in [1, 1, 2] {
            let frame = next(&mut hasty).await;
            assert!(frame["same"] == true || frame["whole"] == expected, "{frame}");
        }
        assert_eq!(next(&mut patient).await["whole"], 2, "missed versions are skipped");

        drop((patient, hasty));
        let before = asked.load(Ordering::Relaxed);
        sleep(Duration::from_secs(60)).await;
        assert_eq!(asked.load(Ordering::Relaxed), before);
    }

    #[tokio::test(start_paused = true)]
    async fn a_stream_ends_and_an_ended_watch_is_silent() {
        let hub = Hub::new(counting().0);
        let mut tab = tab(&hub);
        tab.hear(&watch(1, "/events", 1_000));
        assert_eq!(next(&mut tab).await, json!({ "watch": 1, "event": 1, "id": "1" }));
        assert_eq!(next(&mut tab).await, json!({ "watch": 1, "over": true }));
        tab.hear(&watch(2, "/half", 1_000));
        next(&mut tab).await;
        tab.hear("{\"end\":2}");
        assert!(timeout(Duration::from_secs(60), tab.next()).await.is_err());
    }

    #[tokio::test]
    async fn what_cannot_be_watched_is_refused() {
        let hub = Hub::new(counting().0);
        let mut tab = tab(&hub);
        let mut code = |message: &str| {
            let refusal: Value = serde_json::from_str(&tab.hear(message)?).unwrap();
            Some(refusal["problem"]["code"].as_str()?.to_owned())
        };
        assert_eq!(code("{}").as_deref(), Some("malformed"));
        assert_eq!(code(&watch(1, "half", 1_000)).as_deref(), Some("invalid_input"));
        assert_eq!(code(&watch(1, "/half", 1)).as_deref(), Some("invalid_input"));
        for number in 1..=u32::try_from(WATCHES_MAX).unwrap() {
            assert_eq!(code(&watch(number, "/half", 1_000)), None);
        }
        assert_eq!(code(&watch(1, "/half", 1_000)), None, "it replaces another watch");
        assert_eq!(code(&watch(0, "/half", 1_000)).as_deref(), Some("overloaded"));
    }
}
