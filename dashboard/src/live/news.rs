//! The state of a watched response, and its encoding as small updates. Pure.
//!
//! A part is the text of a frame after `{"watch":7,`, which is the same for all watches.

use std::sync::Arc;

use arsenal_core::lean::from_json;
use bytes::Bytes;
use serde_json::{Value, value::RawValue};
use tokio::sync::OwnedSemaphorePermit;

/// The part of a frame without changes.
const SAME: &str = "\"same\":true}";

/// The state of a watched response.
#[derive(Debug, Default)]
pub(super) struct News {
    /// Number of different responses so far.
    version: u64,
    /// The latest response, as part of a frame.
    whole: Option<Arc<Whole>>,
    /// The changes from the previous to the latest response.
    changes: Option<Arc<str>>,
    /// The problem, if the last request failed.
    problem: Option<String>,
}

#[derive(Debug)]
struct Whole {
    text: String,
    /// The parsed response, to compute changes from.
    value: Value,
    origin: Origin,
    /// The reserved memory, which is released with the response.
    _room: OwnedSemaphorePermit,
}

/// The node that sent a response, and a flag for stale data.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Origin {
    pub(super) node: String,
    pub(super) is_stale: bool,
}

impl News {
    /// Returns the state after another response.
    ///
    /// # Errors
    ///
    /// Returns an error if the response is not JSON.
    pub(super) fn answered(
        &self,
        json: &Bytes,
        origin: Origin,
        room: OwnedSemaphorePermit,
    ) -> serde_json::Result<Self> {
        let raw: &RawValue = serde_json::from_slice(json)?;
        let value: Value = from_json(raw.get())?;
        let before = self.whole.as_ref().filter(|before| before.origin == origin);
        if let Some(before) = before
            && before.value == value
        {
            return Ok(Self {
                problem: None,
                whole: self.whole.clone(),
                changes: self.changes.clone(),
                ..*self
            });
        }
        let node = serde_json::to_string(&origin.node)?;
        let text = format!("\"whole\":{raw},\"node\":{node},\"stale\":{}}}", origin.is_stale);
        let changes = before.map(|before| json_patch::diff(&before.value, &value));
        let changes = changes.map(|changes| serde_json::to_string(&changes)).transpose()?;
        let changes = changes.map(|changes| format!("\"changes\":{changes}}}"));
        Ok(Self {
            version: self.version + 1,
            changes: changes.filter(|changes| changes.len() < text.len()).map(Arc::from),
            whole: Some(Arc::new(Whole { text, value, origin, _room: room })),
            problem: None,
        })
    }

    /// Returns the state after a failed request.
    pub(super) fn failed(&self, problem: &str) -> Self {
        let problem = Some(format!("\"problem\":{problem}}}"));
        Self { problem, whole: self.whole.clone(), changes: self.changes.clone(), ..*self }
    }

    /// Returns the part to send to a tab that has seen this version, and the version that the tab
    /// has then seen. A tab that has missed a version gets the whole response.
    pub(super) fn since(&self, seen: u64) -> (&str, u64) {
        if let Some(problem) = &self.problem {
            return (problem, seen);
        }
        let part = match (&self.changes, &self.whole) {
            (_, Some(_)) if seen == self.version => SAME,
            (Some(changes), _) if seen + 1 == self.version => changes,
            (_, Some(whole)) => &whole.text,
            (_, None) => SAME,
        };
        (part, self.version)
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::Semaphore;

    use super::*;

    fn answered(news: &News, json: &'static str, node: &str) -> News {
        let room = Arc::new(Semaphore::new(1)).try_acquire_owned().unwrap();
        let origin = Origin { node: node.to_owned(), is_stale: false };
        news.answered(&Bytes::from_static(json.as_bytes()), origin, room).unwrap()
    }

    const FIRST: &str =
        r#"{"nodes":["a","b","c"],"at":1,"text":"long enough to be worth a change"}"#;
    const SECOND: &str = r#"{"nodes":["a","b"],"at":2,"text":"long enough to be worth a change"}"#;

    #[test]
    fn who_saw_the_last_answer_gets_what_changed_and_who_missed_it_gets_all() {
        let first = answered(&News::default(), FIRST, "a");
        let (part, seen) = first.since(0);
        assert_eq!(
            (part, seen),
            (&*format!("\"whole\":{FIRST},\"node\":\"a\",\"stale\":false}}"), 1)
        );
        assert_eq!(first.since(1), (SAME, 1));

        let second = answered(&first, SECOND, "a");
        let (changes, seen) = second.since(1);
        let frame: Value = serde_json::from_str(&format!("{{{changes}")).unwrap();
        let mut value: Value = serde_json::from_str(FIRST).unwrap();
        let changes: json_patch::Patch = serde_json::from_value(frame["changes"].clone()).unwrap();
        json_patch::patch(&mut value, &changes).unwrap();
        assert_eq!((value, seen), (serde_json::from_str(SECOND).unwrap(), 2));
        assert!(second.since(0).0.starts_with("\"whole\":"));
    }

    #[test]
    fn the_same_in_other_words_is_the_same() {
        let first = answered(&News::default(), r#"{"a":1,"b":2}"#, "a");
        assert_eq!(answered(&first, r#"{"b":2, "a":1}"#, "a").since(1), (SAME, 1));
        assert_eq!(answered(&first, r#"{"a":1,"b":2}"#, "b").since(1).1, 2, "sent by another node");
    }

    #[test]
    fn after_a_failure_it_goes_on_where_it_was() {
        let first = answered(&News::default(), FIRST, "a");
        let failed = first.failed(r#"{"code":"gone"}"#);
        assert_eq!(failed.since(1), (r#""problem":{"code":"gone"}}"#, 1));
        assert_eq!(failed.since(0).1, 0);
        let second = answered(&failed, SECOND, "a");
        assert!(second.since(1).0.starts_with("\"changes\":"), "{second:?}");
    }

    #[test]
    fn changes_that_are_longer_than_the_answer_are_not_sent() {
        let first = answered(&News::default(), "[1,2,3]", "a");
        assert!(answered(&first, "[4,5,6]", "a").since(1).0.starts_with("\"whole\":[4"));
    }
}
