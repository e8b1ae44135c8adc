//! Finds lines on one node, and merges those of all nodes.

use std::{ops::Range, sync::Arc, time::UNIX_EPOCH};

use arsenal_core::{
    OperationError, answer::NodeAnswer, lean::SharedSort as _, secret::text_without_secrets,
};
use arsenal_node::health::read_time_or_age;
use litemap::LiteMap;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    LogCoverage, LogFilter, LogLevel, LogLine, LogLines,
    buffer::{BUFFER, Position},
    line::Line,
    subscriber::is_keeping,
};
use crate::{
    frame_budget::{FirstRow, FrameBudget},
    limits::is_same_message,
    process::{Pattern, ProcessId, ProcessTable},
    recording::clock,
};

/// The lines of one node.
#[derive(Debug, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct LogShare {
    pub(crate) found: LogLines,
    limit: usize,
}

/// An actor as a filter names it.
#[derive(Debug)]
pub(crate) enum ActorChoice {
    /// By its local number; `None` if the id is of another node.
    Id(Option<u64>),
    Name(String),
    Names(Pattern),
}

/// A filter, prepared for the lines of one node.
#[derive(Debug)]
pub(super) struct Search {
    pub(super) table: Arc<ProcessTable>,
    /// With the text and the trace in lower case.
    filter: LogFilter,
    actor: Option<ActorChoice>,
    actor_type: Option<Pattern>,
    /// In µs since 1970.
    times: Range<u64>,
}

impl ActorChoice {
    pub(crate) fn of(table: &ProcessTable, text: &str) -> Self {
        match text.parse::<ProcessId>() {
            Ok(pid) => Self::Id((table.id(pid.local) == pid).then_some(pid.local)),
            Err(_) if text.contains('*') => Self::Names(Pattern::in_any_case(text)),
            Err(_) => Self::Name(text.to_owned()),
        }
    }

    pub(crate) fn matches(&self, local: Option<u64>, name: Option<&str>) -> bool {
        match self {
            Self::Id(wanted) => wanted.is_some() && *wanted == local,
            // Two spellings of one id are two entities, which whoever looks for lost changes needs to see.
            Self::Name(wanted) => name.is_some_and(|name| name.eq_ignore_ascii_case(wanted)),
            Self::Names(pattern) => name.is_some_and(|name| pattern.matches(name)),
        }
    }
}

/// Refuses a request for lines if the program keeps none. An empty list would say that nothing was logged.
pub(super) fn ensure_keeping() -> Result<(), OperationError> {
    if is_keeping() {
        return Ok(());
    }
    Err(OperationError::conflict(
        "the program has its own logger, whose lines Arsenal does not see",
    )
    .suggest("wrap its subscriber: `arsenal::with_logs(subscriber).init()`"))
}

impl Search {
    pub(super) fn new(
        table: &Arc<ProcessTable>,
        mut filter: LogFilter,
    ) -> Result<Self, OperationError> {
        let time = |name, text: &Option<String>| {
            text.as_deref().map(|text| micros_of(table, name, text)).transpose()
        };
        let times = time("since", &filter.since)?.unwrap_or(0)
            ..time("until", &filter.until)?.unwrap_or(u64::MAX);
        ensure_keeping()?;
        filter.text = filter.text.map(|text| text.to_lowercase());
        filter.trace =
            filter.trace.map(|trace| trace.split('-').nth(1).unwrap_or(&trace).to_lowercase());
        Ok(Self {
            table: Arc::clone(table),
            actor: filter.actor.as_deref().map(|actor| ActorChoice::of(table, actor)),
            actor_type: filter.actor_type.as_deref().map(Pattern::in_any_case),
            times,
            filter,
        })
    }

    pub(super) fn level(&self) -> LogLevel {
        self.filter.level.unwrap_or(LogLevel::Trace)
    }

    pub(super) fn admits(&self, line: &Line) -> bool {
        let filter = &self.filter;
        let author = line.author.as_ref();
        let is_equal = |wanted: &Option<String>, value: Option<&str>| {
            wanted.is_none() || wanted.as_deref() == value
        };
        line.home == self.table.home
            && line.level() <= self.level()
            && self.actor.as_ref().is_none_or(|choice| {
                choice.matches(line.actor_number(&self.table), line.actor_name())
            })
            && self.actor_type.as_ref().is_none_or(|pattern| {
                line.actor_type().is_some_and(|actor_type| pattern.matches(actor_type))
            })
            && filter.message.as_ref().is_none_or(|wanted| {
                author
                    .and_then(|author| author.message)
                    .is_some_and(|message| is_same_message(wanted, message))
            })
            && is_equal(&filter.operation, line.operation())
            && is_equal(&filter.request, line.request_id())
            && filter
                .trace
                .as_ref()
                .is_none_or(|wanted| line.trace.is_some_and(|trace| trace.to_string() == *wanted))
            && (self.times == (0..u64::MAX) || self.times.contains(&self.time(line.at).1))
            && filter.text.as_ref().is_none_or(|wanted| shows_text(line, wanted))
    }

    /// Returns a time of the counters as text, and in µs since 1970.
    pub(super) fn time(&self, nanos: u64) -> (String, u64) {
        self.table.clock.micros_at(clock::instant_of(nanos))
    }

    pub(super) fn show(&self, line: &Line) -> LogLine {
        let author = line.author.as_ref();
        LogLine {
            at: self.time(line.at).0,
            node: self.table.node.clone(),
            level: line.level(),
            text: text_without_secrets(&line.text).into_owned(),
            place: line.place().unwrap_or_else(|| line.target.to_string()),
            actor: line.actor_name().map(str::to_owned),
            pid: line.actor_number(&self.table).map(|local| self.table.id(local)),
            actor_type: line.actor_type().map(str::to_owned),
            message: author.and_then(|author| author.message).map(str::to_owned),
            operation: line.operation().map(str::to_owned),
            request: line.request_id().map(str::to_owned),
            trace: line.trace.map(|trace| trace.to_string()),
            times: None,
            missed: None,
        }
    }

    fn run(&self, limit: usize, is_grouped: bool) -> LogLines {
        let read = BUFFER.read(Position::default(), self.level());
        let newest_first =
            read.lines.iter().rev().map(Arc::as_ref).filter(|line| self.admits(line));
        let rows: Vec<(&Line, u64)> = if is_grouped {
            grouped(newest_first)
        } else {
            newest_first.map(|line| (line, 1)).collect()
        };
        let shown = rows.iter().take(limit).map(|(line, times)| LogLine {
            times: is_grouped.then_some(*times),
            ..self.show(line)
        });
        let mut lines = FrameBudget::of(FirstRow::Always, shown.collect());
        lines.reverse();
        let omitted =
            rows.iter().skip(lines.len()).map(|(_, times)| *times).reduce(u64::saturating_add);
        let (complete_since, complete_micros) = self.time(read.forgotten_until);
        let has_gap = read.forgotten > 0 && complete_micros >= self.times.start;
        let gap = has_gap.then(|| LogCoverage {
            node: self.table.node.clone(),
            forgotten: read.forgotten,
            complete_since,
        });
        LogLines { lines, omitted, gaps: gap.into_iter().collect() }
    }
}

/// Returns true if a text is in the line as it is shown. Otherwise a search could guess a secret letter by letter.
fn shows_text(line: &Line, lower_case: &str) -> bool {
    let has_text = |text: &str| text.to_lowercase().contains(lower_case);
    has_text(&line.text) && has_text(&text_without_secrets(&line.text))
}

/// Keeps the first line of each statement, type and operation, with the number of such lines.
fn grouped<'a>(lines: impl Iterator<Item = &'a Line>) -> Vec<(&'a Line, u64)> {
    let mut groups = LiteMap::new_vec();
    for line in lines {
        let statement = (std::ptr::from_ref(line.metadata).addr(), &*line.target);
        let key = (statement, line.actor_type(), line.operation());
        groups.entry(key).or_insert((line, 0)).1 += 1;
    }
    let mut rows: Vec<(&Line, u64)> = groups.values().copied().collect();
    rows.shared_sort_by(|(left, _), (right, _)| right.at.cmp(&left.at));
    rows
}

/// Reads a time or an age, as µs since 1970.
fn micros_of(table: &ProcessTable, name: &'static str, text: &str) -> Result<u64, OperationError> {
    // The time of a line has µs, which the next page needs.
    if let Ok(exact) = humantime::parse_rfc3339(text) {
        return Ok(u64::try_from(exact.duration_since(UNIX_EPOCH).unwrap_or_default().as_micros())
            .unwrap_or(u64::MAX));
    }
    let ms = read_time_or_age(name, text, table.clock.millis())?;
    Ok(u64::try_from(ms).unwrap_or(0).saturating_mul(1_000))
}

impl ProcessTable {
    /// Returns the last lines of this node that pass a filter.
    #[doc(hidden)]
    pub async fn search_log(
        self: &Arc<Self>,
        filter: LogFilter,
        limit: usize,
        is_grouped: bool,
    ) -> Result<LogShare, OperationError> {
        let search = Search::new(self, filter)?;
        self.run_blocking(move |_| LogShare { found: search.run(limit, is_grouped), limit }).await
    }
}

/// Merges the lines of all nodes, and keeps the last ones.
pub fn merge_lines(answers: Vec<NodeAnswer<LogShare>>) -> LogLines {
    let limit = answers.first().map_or(0, |first| first.answer.limit);
    let mut lines = Vec::new();
    let mut gaps = Vec::new();
    let mut omitted = 0;
    // Before this time, a node has lines that it did not send.
    let mut complete_since = None;
    for NodeAnswer { answer: LogShare { mut found, .. }, .. } in answers {
        omitted += found.omitted.unwrap_or_default();
        complete_since = complete_since
            .max(found.omitted.and_then(|_| found.lines.first()).map(|line| line.at.clone()));
        lines.append(&mut found.lines);
        gaps.append(&mut found.gaps);
    }
    lines.shared_sort_by(|left, right| left.at.cmp(&right.at));
    let incomplete = lines.partition_point(|line| Some(&line.at) < complete_since.as_ref());
    omitted += lines
        .drain(..incomplete.max(lines.len().saturating_sub(limit)))
        .map(|line| line.times.unwrap_or(1))
        .sum::<u64>();
    LogLines { lines, omitted: (omitted > 0).then_some(omitted), gaps }
}
