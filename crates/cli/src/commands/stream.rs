//! Prints the events of a stream as they arrive, and continues the stream if its connection breaks.

use std::time::Duration;

use arsenal_core::{
    answer::EVENTS_MEDIA_TYPE,
    lean::{SharedSort as _, from_json},
};
use futures_util::StreamExt as _;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::call::Call;
use crate::{
    error::{Exit, Failure},
    harmless::plain,
    output::{Screen, Tree, say, write},
};

/// The delays before the attempts to open a broken stream again. Each event that arrives starts the list anew.
const RECONNECT_DELAYS: [Duration; 4] = [
    Duration::from_millis(200),
    Duration::from_secs(1),
    Duration::from_secs(3),
    Duration::from_secs(5),
];

/// The kind of event that says that one node has failed, while the stream of the other nodes continues.
const FAILURE_EVENT: &str = "failure";

/// The time for which the first events are held back, so that the past events of all nodes appear in the order of time.
const REPLAY_TIME: Duration = Duration::from_millis(500);

/// The state of printing one stream, which may take several connections.
struct StreamPrinter<'a> {
    call: &'a Call<'a>,
    screen: Screen,
    /// True once the server has opened the stream.
    was_opened: bool,
    /// The id of the last event that had one. The server continues after this event on a new connection.
    last_event_id: Option<String>,
    /// The number of attempts to reconnect since the last event.
    reconnect_count: usize,
    /// The latest time until which events may be held back. `--timeout` must not end the command while some are.
    holding_limit: Option<Instant>,
}

/// An event that has arrived, and is not yet printed.
struct Arrived {
    kind: String,
    data: Tree,
}

/// The way in which one connection of a stream has ended.
enum Ending {
    /// The server has ended the stream.
    Complete,
    /// The connection could not be opened, or has broken.
    Broken(Failure),
}

/// Prints a stream until it ends. A stream may have no end of its own, so reaching `--timeout` is a regular end.
///
/// # Errors
///
/// The stream cannot be opened, or breaks and cannot be continued.
pub(super) async fn print(call: &Call<'_>) -> Result<(), Failure> {
    let mut printer = StreamPrinter {
        call,
        screen: Screen { pager_above: None, ..Screen::of(&call.flags.output) },
        was_opened: false,
        last_event_id: None,
        reconnect_count: 0,
        holding_limit: call
            .flags
            .request
            .timeout
            .and_then(|limit| Instant::now().checked_add(limit / 2)),
    };
    let Some(limit) = call.flags.request.timeout else { return printer.print_to_end().await };
    let result = timeout(limit, printer.print_to_end()).await;
    match result {
        Ok(result) => result,
        Err(_elapsed) if printer.was_opened => Ok(()),
        Err(_elapsed) => {
            let server = call.client.server();
            Err(Failure::new(Exit::Unreachable, format!("{server} did not answer in time")))
        }
    }
}

impl StreamPrinter<'_> {
    /// Prints all events, and reconnects if the connection breaks.
    async fn print_to_end(&mut self) -> Result<(), Failure> {
        while let Ending::Broken(failure) = self.print_one_connection().await? {
            // Without the id of an event, a new connection would repeat or miss events.
            let can_continue = failure.exit == Exit::Unreachable && self.last_event_id.is_some();
            let delay = RECONNECT_DELAYS.get(self.reconnect_count);
            let Some(delay) = delay.filter(|_| can_continue) else { return Err(failure) };
            sleep(*delay).await;
            self.reconnect_count += 1;
            say(format_args!("{failure}; opening the stream again"));
        }
        Ok(())
    }

    /// Opens the stream, and prints its events until the connection ends.
    ///
    /// # Errors
    ///
    /// The answer is no stream of events, or an event cannot be printed. Another connection would not help.
    async fn print_one_connection(&mut self) -> Result<Ending, Failure> {
        let mut request = self.call.request.clone();
        if let Some(id) = &self.last_event_id {
            request = request.header("Last-Event-ID", id);
        }
        let mut events = match self.call.client.events(&request).await {
            Ok(events) => events,
            Err(error) => return Ok(Ending::Broken(Failure::from(error))),
        };
        if !events.about.media_type.starts_with(EVENTS_MEDIA_TYPE) {
            return Err(self.call.foreign(&events.about));
        }
        let mut held_until = self.end_of_replay();
        self.was_opened = true;

        let mut held = Vec::new();
        let ending = loop {
            let next = match held_until {
                Some(end) => timeout_at(end, events.value.next()).await,
                None => Ok(events.value.next().await),
            };
            match next {
                Ok(Some(Ok(event))) => {
                    self.reconnect_count = 0;
                    if !event.id.is_empty() {
                        self.last_event_id = Some(event.id);
                    }
                    let data = from_json(&event.json).unwrap_or(Tree::Null);
                    held.push(Arrived { kind: event.kind, data });
                }
                Ok(Some(Err(error))) => break Ending::Broken(Failure::from(error)),
                Ok(None) => break Ending::Complete,
                Err(_elapsed) => {}
            }
            held_until = held_until.filter(|end| Instant::now() < *end);
            if held_until.is_none() {
                self.print_events(&mut held)?;
            }
        };
        self.print_events(&mut held)?;
        Ok(ending)
    }

    /// Returns the time until which the first events of a stream are held back; `None` to print them as they arrive.
    ///
    /// Each node sends its past events in one piece. Programs get that order, because the ids of the events follow it.
    fn end_of_replay(&self) -> Option<Instant> {
        let Call { operation, details, flags, .. } = self.call;
        let has_replay = operation.is_built_in() && details.parameter("replay").is_some();
        if self.was_opened || !has_replay || !flags.output.is_for_reading() {
            return None;
        }
        let end = Instant::now() + REPLAY_TIME;
        Some(self.holding_limit.map_or(end, |limit| limit.min(end)))
    }

    /// Prints the events in the order of their times, and empties the list.
    fn print_events(&self, events: &mut Vec<Arrived>) -> Result<(), Failure> {
        sort_by_time(events);
        events.drain(..).try_for_each(|event| self.print_event(&event.kind, &event.data))
    }

    /// Prints an event to standard output, or the failure of a node to standard error.
    fn print_event(&self, kind: &str, data: &Tree) -> Result<(), Failure> {
        if kind == FAILURE_EVENT {
            let field = |name: &str| plain(data.get(name).and_then(Tree::text).unwrap_or_default());
            say(format_args!("node {}: {}", field("node"), field("detail")));
            return Ok(());
        }
        #[cfg(feature = "cluster")]
        if let Some(line) = self.event_in_words(data) {
            return write(&line, &self.screen);
        }
        let text = self.call.flags.output.event(data, &self.screen)?;
        write(&text, &self.screen)
    }

    /// Returns the line for an event of the cluster, in the words of `top`, if the format is the table for people.
    #[cfg(feature = "cluster")]
    fn event_in_words(&self, event: &Tree) -> Option<String> {
        let operation = self.call.operation;
        let is_of_cluster = ["cluster.activity", "cluster.events"].contains(&&*operation.name);
        if !(is_of_cluster && operation.is_built_in() && self.call.flags.output.is_for_reading()) {
            return None;
        }
        let seen = serde_json::to_value(event.get("data").unwrap_or(event)).ok()?;
        Some(plain(&crate::top::event_line(seen)?) + "\n")
    }
}

/// Sorts events by their times, which all nodes write in UTC.
fn sort_by_time(events: &mut [Arrived]) {
    events.shared_sort_by_key(|event| {
        let content = event.data.get("data").unwrap_or(&event.data);
        let time = content.get("at").and_then(Tree::text).unwrap_or_default();
        // With its `Z`, a time would come after one with further digits.
        time.trim_end_matches('Z').to_owned()
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_past_events_of_two_nodes_are_merged_by_time() {
        let mut events = [("a1", 1), ("a2", 4), ("b1", 2), ("b2", 4)].map(|(kind, second)| {
            let json = format!(r#"{{"data": {{"at": "2027-01-01T00:00:0{second}.000Z"}}}}"#);
            Arrived { kind: kind.to_owned(), data: serde_json::from_str(&json).unwrap() }
        });
        sort_by_time(&mut events);
        assert_eq!(events.map(|event| event.kind), ["a1", "b1", "a2", "b2"]);
    }
}
