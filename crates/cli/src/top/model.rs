//! What the view knows: the last answers, and what the user has chosen.

use std::{
    collections::{BTreeMap, VecDeque},
    time::Duration,
};

use arsenal_client::{Event, Request};

use super::{
    actions::Action,
    answers::{
        Alert, Alerts, Clusters, Findings, Gathered, LogLines, Node, Process, Processes, Status,
        Topology, Trees,
    },
    forest::Row,
    link::Link,
    query::{Filter, Sort},
    words::{self, Level, UNKNOWN},
};

/// Number of events that are kept.
pub(super) const EVENTS_MAX: usize = 1_000;

/// Number of measurements of a followed actor that are kept.
pub(super) const TRAIL_MAX: usize = 240;

/// The pages, in the order of their digits.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, clap::ValueEnum)]
pub enum Page {
    /// The overview: the problems, the nodes, and the first actors.
    #[default]
    Now,
    /// All actors, sorted by a number.
    Actors,
    /// The supervision trees.
    Tree,
    /// The nodes.
    Nodes,
    /// The recent events of the cluster.
    Events,
    /// Problems that have lasted.
    Alerts,
}

impl Page {
    pub(super) const ALL: [Self; 6] =
        [Self::Now, Self::Actors, Self::Tree, Self::Nodes, Self::Events, Self::Alerts];

    pub(super) const fn title(self) -> &'static str {
        match self {
            Self::Now => "Now",
            Self::Actors => "Actors",
            Self::Tree => "Tree",
            Self::Nodes => "Nodes",
            Self::Events => "Events",
            Self::Alerts => "Alerts",
        }
    }
}

/// The kinds of requests. Of each kind, at most one is on its way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Topic {
    Status,
    Topology,
    Findings,
    Processes,
    Trees,
    Alerts,
    /// All clusters, and their findings.
    Clusters,
    AllFindings,
    /// The followed actor.
    Actor,
    Log,
    /// The dry run of the user's action.
    Rehearsal,
    Action,
}

/// The dialog that is open above the page.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Dialog {
    #[default]
    None,
    Help,
    /// The filter is being typed. It has the one from before.
    Typing(String),
    /// The user chooses one of these actions by its digit.
    Menu(Vec<Action>),
    /// The user is asked whether the action should run.
    Confirm(Action),
}

/// The actor that is followed on a page of its own.
#[derive(Clone, Debug, Default)]
pub(super) struct Followed {
    pub pid: String,
    pub process: Option<Process>,
    /// The waiting messages over time, the latest last.
    pub trail: VecDeque<u64>,
    /// The reason why the actor has ended, in the words of the server; `None` while the actor runs.
    pub ended: Option<String>,
}

/// The log, while it is shown in place of a page.
#[derive(Clone, Debug, Default)]
pub(super) struct LogView {
    /// The parameter of `log.search` that selects the lines, with its value; `None` for all lines.
    pub subject: Option<(&'static str, String)>,
    /// `None` before the first answer.
    pub found: Option<LogLines>,
    /// The filter of the page, which returns with that page.
    pub page_filter: Filter,
}

/// A line about something that went wrong or was done.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Notice {
    pub level: Level,
    pub text: String,
    /// The time until which the notice is shown.
    pub until: Duration,
}

/// An event with its text.
#[derive(Clone, Debug, Default)]
pub(super) struct Happened {
    /// The number of the event in this view.
    pub id: String,
    pub at: String,
    pub node: String,
    pub level: Level,
    pub text: String,
    pub pid: Option<String>,
}

/// The selected row of a page.
#[derive(Clone, Debug, Default)]
pub(super) struct Selected {
    /// The selection stays on the same thing when rows move.
    pub id: String,
    /// The row that it was in, for the time when it is gone.
    pub row: usize,
}

/// The last answers.
#[derive(Clone, Debug, Default)]
pub(super) struct Data {
    pub status: Status,
    pub topology: Topology,
    pub findings: Findings,
    pub processes: Gathered<Processes>,
    pub trees: Gathered<Trees>,
    pub alerts: Alerts,
    pub clusters: Clusters,
    pub all_findings: Findings,
    /// The latest first.
    pub events: VecDeque<Happened>,
    /// The number of events so far.
    pub events_seen: u64,
    /// The time of the latest answer for each kind of request.
    pub heard: BTreeMap<Topic, Duration>,
}

/// The state of the view.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(super) struct Model {
    /// The time since the start.
    pub now: Duration,
    /// The time between two requests of the same kind.
    pub interval: Duration,
    /// The reason why the requests have no token, which is shown if the server asks for a token.
    pub token_note: Option<String>,
    pub width: u16,
    pub height: u16,
    pub page: Page,
    pub selected: BTreeMap<Page, Selected>,
    pub filter: Filter,
    pub sort: Sort,
    pub dialog: Dialog,
    pub followed: Option<Followed>,
    pub log: Option<LogView>,
    /// True if the server is too old to list actors without the number by which they are sorted.
    pub lacks_unranked: bool,
    pub is_paused: bool,
    /// True if the page is printed once, so that no key does anything.
    pub is_plain: bool,
    /// True if the program has no cluster, and so neither nodes nor events.
    pub is_alone: bool,
    /// The other cluster that is shown through the server.
    pub cluster: Option<String>,
    pub notice: Option<Notice>,
    /// The error for each kind of request that the server refuses, until the server answers that kind again.
    pub problems: BTreeMap<Topic, String>,
    pub link: Link,
    /// The requests that are on their way.
    pub asked: BTreeMap<Topic, Request>,
    /// The time of the next request of each kind.
    pub due: BTreeMap<Topic, Duration>,
    pub data: Data,
    pub tree: Vec<Row>,
    /// Processes in the tree that the user has opened or closed.
    pub turned: BTreeMap<String, bool>,
    /// Events that arrived during a pause.
    pub held: VecDeque<Event>,
    /// The action whose dry run or request is on its way.
    pub action: Option<Action>,
}

impl Model {
    /// The pages that the program has.
    pub(super) const fn pages(&self) -> &'static [Page] {
        if self.is_alone {
            &[Page::Now, Page::Actors, Page::Tree, Page::Alerts]
        } else {
            &Page::ALL
        }
    }

    /// The ids of the rows of the page.
    pub(super) fn rows(&self) -> Vec<&str> {
        let Data { findings, processes, .. } = &self.data;
        let processes = processes.data.items.iter().map(|process| &*process.pid);
        match self.page {
            Page::Now => findings.all.iter().map(|one| &*one.id).chain(processes).collect(),
            Page::Actors => processes.collect(),
            Page::Tree => self.tree.iter().map(|row| &*row.id).collect(),
            Page::Nodes => self.nodes().map(|node| &*node.name).collect(),
            Page::Events => self.events().map(|event| &*event.id).collect(),
            Page::Alerts => self.alerts().map(|alert| &*alert.id).collect(),
        }
    }

    /// The nodes that the filter shows.
    pub(super) fn nodes(&self) -> impl Iterator<Item = &Node> {
        self.data.topology.nodes.iter().filter(|node| self.filter.shows(&[&node.name], &node.name))
    }

    /// The events that the filter shows, the latest first.
    pub(super) fn events(&self) -> impl Iterator<Item = &Happened> {
        let events = self.data.events.iter();
        events.filter(|event| self.filter.shows(&[&event.node], &event.text))
    }

    /// The alerts that the filter shows: first those that fire.
    pub(super) fn alerts(&self) -> impl Iterator<Item = &Alert> {
        let Alerts { firing, ended } = &self.data.alerts;
        firing.iter().chain(ended).filter(|Alert { finding, .. }| {
            let nodes: Vec<_> = finding.nodes.iter().map(String::as_str).collect();
            self.filter.shows(&nodes, &finding.summary)
        })
    }

    /// The place of the selected row among those of the page.
    pub(super) fn selected_row(&self) -> usize {
        let Some(Selected { id, row }) = self.selected.get(&self.page) else { return 0 };
        let rows = self.rows();
        let found = rows.iter().position(|each| each == id);
        found.unwrap_or_else(|| (*row).min(rows.len().saturating_sub(1)))
    }

    /// The selected row of the page.
    pub(super) fn selected_id(&self) -> Option<&str> {
        self.rows().get(self.selected_row()).copied()
    }

    /// The time of the nodes, in ms since 1970. The clock of this machine may differ.
    pub(super) fn time(&self) -> Option<i64> {
        let at = words::time_of(&self.data.findings.at)?;
        let heard = self.data.heard.get(&Topic::Findings)?;
        let since = self.now.saturating_sub(*heard).as_millis();
        Some(at.saturating_add(i64::try_from(since).ok()?))
    }

    /// The time since a moment, as text.
    pub(super) fn ago(&self, at: &str) -> String {
        let since = || u64::try_from(self.time()? - words::time_of(at)?).ok();
        // Whole seconds: tenths would only flicker.
        since().map_or_else(|| String::from(UNKNOWN), |ms| words::span(ms / 1_000 * 1_000))
    }
}
