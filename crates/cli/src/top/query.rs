//! What the server is asked: the filter, the order of the actors, and the requests.

use std::time::Duration;

use arsenal_client::Request;

use super::model::{Model, Page, Topic};

/// The time after which a request is given up, so that a node that hangs is noticed.
const PATIENCE: Duration = Duration::from_secs(4);

/// The window in which changes are measured, if the actors are sorted by them.
const WINDOW_MS: u32 = 500;

/// A filter, as typed: `@b` selects a node, a word with a capital letter a type, other words names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Filter(pub(super) String);

impl Filter {
    /// The selected node.
    pub(super) fn node(&self) -> Option<&str> {
        self.words().filter_map(|word| word.strip_prefix('@')).find(|node| !node.is_empty())
    }

    fn words(&self) -> impl Iterator<Item = &str> {
        self.0.split_whitespace()
    }

    /// The words that begin as Rust types do, or the others.
    fn named(&self, is_type: bool) -> Option<&str> {
        let mut words = self.words().filter(|word| !word.starts_with('@'));
        words.find(|word| word.starts_with(char::is_uppercase) == is_type)
    }

    /// True if something on these nodes, with this text, is shown.
    pub(super) fn shows(&self, nodes: &[&str], text: &str) -> bool {
        let text = text.to_lowercase();
        self.node().is_none_or(|node| nodes.contains(&node))
            && self
                .words()
                .filter(|word| !word.starts_with('@'))
                .all(|word| text.contains(&word.to_lowercase()))
    }

    fn add_to(&self, request: Request) -> Request {
        let parts =
            [("node", self.node()), ("type", self.named(true)), ("name", self.named(false))];
        parts.into_iter().fold(request, |request, (name, value)| match value {
            Some(value) => request.query(name, value),
            None => request,
        })
    }
}

/// The number that the actors are sorted by. Each has a letter.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Sort {
    #[default]
    Waiting,
    Growth,
    Oldest,
    Handling,
    Rate,
    Busy,
    Restarts,
    Age,
}

impl Sort {
    /// All orders with their letters, titles and sort keys. The last value is true if the change
    /// counts, not the total.
    pub(super) const ALL: [(char, Self, &str, &str, bool); 8] = [
        ('w', Self::Waiting, "waiting messages", "mailbox_depth", false),
        ('g', Self::Growth, "growth of the mailbox", "mailbox_depth", true),
        ('o', Self::Oldest, "oldest message", "oldest_message_age", false),
        ('h', Self::Handling, "time in the handler", "handling_time", false),
        ('r', Self::Rate, "messages per second", "handled", true),
        ('b', Self::Busy, "busy time", "busy", true),
        ('x', Self::Restarts, "restarts", "restarts", false),
        ('a', Self::Age, "age, youngest first", "age", false),
    ];

    /// The order that belongs to a letter.
    pub(super) fn of(letter: char) -> Option<Self> {
        Self::ALL.iter().find(|each| each.0 == letter).map(|each| each.1)
    }

    /// The order in words.
    pub(super) fn title(self) -> &'static str {
        Self::ALL.iter().find(|each| each.1 == self).map_or("", |each| each.2)
    }

    fn add_to(self, request: Request) -> Request {
        let Some((.., key, is_change)) = Self::ALL.iter().find(|each| each.1 == self) else {
            return request;
        };
        let request = request.query("sort", key);
        let request = if self == Self::Age { request.query("order", "asc") } else { request };
        if *is_change { request.query("window_ms", WINDOW_MS) } else { request }
    }
}

/// The kinds of requests whose answers the page shows.
pub(super) fn topics(model: &Model) -> Vec<Topic> {
    let mut topics = if model.is_alone { Vec::new() } else { vec![Topic::Status, Topic::Topology] };
    topics.push(Topic::Findings);
    topics.extend(match model.page {
        Page::Now => vec![Topic::Processes, Topic::Alerts],
        Page::Actors => vec![Topic::Processes],
        Page::Tree => vec![Topic::Trees],
        Page::Alerts => vec![Topic::Alerts],
        Page::Nodes | Page::Events => Vec::new(),
    });
    if model.page == Page::Now && model.data.clusters.clusters.len() > 1 {
        topics.extend([Topic::Clusters, Topic::AllFindings]);
    }
    topics.extend(model.log.as_ref().map(|_| Topic::Log));
    if model.followed.as_ref().is_some_and(|followed| followed.ended.is_none()) {
        topics.push(Topic::Actor);
    }
    topics
}

/// The request of a kind. There is none if nothing of the kind is shown.
pub(super) fn request(model: &Model, topic: Topic) -> Option<Request> {
    let get = |path: &str| Request::get(format!("/api/v1/{path}")).timeout(PATIENCE);
    let wait_ms = if model.is_plain { 2500 } else { 500 };
    Some(match topic {
        Topic::Clusters => get("clusters").query("wait_ms", wait_ms),
        Topic::AllFindings => get("clusters/findings").query("wait_ms", wait_ms),
        Topic::Status => get("cluster/status"),
        Topic::Topology => get("cluster/topology"),
        Topic::Findings => get("cluster/findings"),
        Topic::Alerts => get("health/alerts").query("ended", 50),
        Topic::Processes => {
            let limit = if model.page == Page::Now { 20 } else { 200 };
            let request = get("cluster/processes").query("limit", limit);
            let request = if model.lacks_unranked {
                request
            } else {
                request.query("include_unranked", true)
            };
            model.filter.add_to(model.sort.add_to(request))
        }
        Topic::Trees => model.filter.add_to(get("cluster/supervision-trees").query("limit", 1_000)),
        Topic::Actor => get("processes/{pid}").path("pid", &model.followed.as_ref()?.pid),
        Topic::Log => {
            let words: Vec<&str> =
                model.filter.words().filter(|word| !word.starts_with('@')).collect();
            let text = (!words.is_empty()).then(|| ("text", words.join(" ")));
            let node = model.filter.node().map(|node| ("node", node.to_owned()));
            let conditions =
                [model.log.as_ref()?.subject.clone(), node, text].into_iter().flatten();
            conditions.fold(
                get("cluster/logs").query("limit", model.height.clamp(1, 200)),
                |request, (name, value)| request.query(name, value),
            )
        }
        Topic::Rehearsal => model.action.as_ref()?.request()?.dry_run(),
        Topic::Action => model.action.as_ref()?.request()?,
    })
}
