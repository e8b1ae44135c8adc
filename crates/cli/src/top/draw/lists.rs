//! The pages Tree, Nodes, Events and Alerts.

use ratatui::{style::Style, text::Span};

use super::{
    super::{
        answers::{Alert, Node},
        model::{Model, Page},
        text::cut,
        words::{self, Level, UNKNOWN},
    },
    pen::{self, Column, FAINT, Pen},
};

/// Draws the supervision trees.
pub(super) fn tree(pen: &mut Pen<'_>, model: &Model) {
    let silent: Vec<_> = model.data.trees.failures.iter().map(|one| one.node.clone()).collect();
    let note = match &*silent {
        [] if model.is_plain => String::new(),
        [] => String::from("← → close and open"),
        _ => format!("no answer from {}", words::list(&silent)),
    };
    pen.title("Supervision trees", &note);
    let selected = model.selected_row();
    for place in pen::window(selected, model.tree.len(), pen.left()) {
        let Some(row) = model.tree.get(place) else { break };
        let fold = match row.is_open {
            None => "  ",
            Some(true) => "▾ ",
            Some(false) => "▸ ",
        };
        let hidden = match row.is_open {
            Some(false) => format!("  {} below", words::count(row.below)),
            _ => String::new(),
        };
        let indent = "  ".repeat(row.depth.min(12));
        let sign = pen::sign(row.level);
        let text = format!("{indent}{fold}{sign}{}{hidden}", row.title);
        let is_unwell = row.level >= Level::Warning;
        let style = if is_unwell { pen.theme.of(row.level) } else { Style::new() };
        let reason = if is_unwell { &*row.reason } else { "" };
        pen.ends((&text, style), (reason, style), place == selected);
    }
}

const fn number(title: &'static str, width: usize, from: usize) -> Column {
    Column { title, width, is_number: true, from }
}

const NODES: [Column; 10] = [
    Column { title: "  Node", width: 0, is_number: false, from: 0 },
    Column { title: "Status", width: 8, is_number: false, from: 0 },
    number("CPU", 6, 0),
    number("Memory", 7, 0),
    number("Actors", 7, 44),
    number("Busy", 6, 70),
    number("Up for", 7, 58),
    Column { title: "Role", width: 8, is_number: false, from: 76 },
    Column { title: "Zone", width: 10, is_number: false, from: 100 },
    Column { title: "Version", width: 9, is_number: false, from: 90 },
];

/// Draws the nodes. Those that do not answer say why, on the page of their own.
pub(super) fn nodes(pen: &mut Pen<'_>, model: &Model) {
    let columns = pen.columns();
    pen.line(pen::head(&NODES, columns), false);
    let is_page = model.page == Page::Nodes;
    let selected = if is_page { model.selected_row() } else { usize::MAX };
    let all = model.nodes().count();
    let visible = pen::window(if is_page { selected } else { 0 }, all, pen.left());
    for (place, node) in model.nodes().enumerate().skip(visible.start).take(visible.len()) {
        pen.line(pen::row(&NODES, columns, cells(pen, model, node)), place == selected);
        if is_page && node.status != "up" {
            let text = format!("  since {}: {}", model.ago(&node.since), node.reason);
            pen.line(Span::styled(cut(&text, columns), FAINT), false);
        }
    }
}

fn cells(pen: &Pen<'_>, model: &Model, node: &Node) -> Vec<(String, Style)> {
    let level = Level::of(&node.status);
    let known = |value: Option<String>| value.unwrap_or_else(|| String::from(UNKNOWN));
    let resources = node.resources.clone().unwrap_or_default();
    let processes = node.processes.as_ref().filter(|_| node.status == "up");
    let actors = processes.map(|counts| words::count(counts.total.saturating_sub(counts.internal)));
    let busy = processes.and_then(|counts| counts.busy_share).map(words::percent);
    let up_for = node.started_at.as_deref().map(|start| model.ago(start));
    let plain = |value| (known(value), Style::new());
    vec![
        (format!("{}{}", pen::sign(level), node.name), pen.theme.of(level)),
        (words::seen(&node.status).to_owned(), pen.theme.of(level)),
        plain(resources.cpu_percent.map(|cpu| format!("{cpu:.0} %"))),
        plain(resources.memory_bytes.map(words::bytes)),
        plain(actors),
        plain(busy),
        plain(up_for.filter(|_| node.status == "up")),
        plain(node.role.clone()),
        plain(node.zone.clone()),
        plain(node.version.clone()),
    ]
}

/// Draws the events, the latest first.
pub(super) fn events(pen: &mut Pen<'_>, model: &Model) {
    let is_page = model.page == Page::Events;
    pen.title("Events", if is_page { "times in UTC" } else { "" });
    let selected = if is_page { model.selected_row() } else { usize::MAX };
    let all = if is_page { model.events().count() } else { pen.left() };
    let visible = pen::window(if is_page { selected } else { 0 }, all, pen.left());
    let columns = pen.columns();
    for (place, event) in model.events().enumerate().skip(visible.start).take(visible.len()) {
        let text = format!("{}{}", pen::sign(event.level), event.text);
        let clock = words::clock(&event.at);
        let node = cut(&event.node, 8);
        let spans = vec![
            Span::styled(format!("{clock} {node:<2} "), FAINT),
            Span::styled(cut(&text, columns.saturating_sub(12)), pen.theme.of(event.level)),
        ];
        pen.line(spans, place == selected);
    }
    if model.events().next().is_none() {
        pen.line(Span::styled("  Nothing has happened", FAINT), false);
    }
}

/// Draws the alerts: first those that fire, then those that have ended.
pub(super) fn alerts(pen: &mut Pen<'_>, model: &Model) {
    let firing = model.data.alerts.firing.len();
    let note = format!("{} ended", model.data.alerts.ended.len());
    pen.title(&words::many(u64::try_from(firing).unwrap_or(0), "alert"), &note);
    let selected = model.selected_row();
    let columns = pen.columns();
    let visible = pen::window(selected, model.alerts().count(), pen.left().saturating_sub(2));
    for (place, alert) in model.alerts().enumerate().skip(visible.start).take(visible.len()) {
        let (state, level) = state(alert);
        let text = format!("{}{}", pen::sign(level), alert.finding.summary);
        let end = format!("{state}, {}", model.ago(&alert.since));
        pen.ends((&text, pen.theme.of(level)), (&end, Style::new()), place == selected);
        if place == selected {
            let note = alert.acknowledged.as_ref().and_then(|care| care.note.as_deref());
            let advice = words::with_commands(&alert.finding.advice);
            for line in [note.unwrap_or(&alert.finding.evidence), &advice] {
                let text = cut(&format!("  {line}"), columns);
                pen.line(Span::styled(text, FAINT), false);
            }
        }
    }
    if firing == 0 {
        let text = "  A problem becomes an alert when it has lasted";
        pen.line(Span::styled(text, FAINT), false);
    }
}

fn state(alert: &Alert) -> (String, Level) {
    let level = Level::of(&alert.finding.level);
    match alert {
        Alert { is_firing: false, .. } => (String::from("ended"), Level::Plain),
        Alert { acknowledged: Some(care), .. } => (format!("acknowledged by {}", care.by), level),
        Alert { silenced_by: Some(_), .. } => (String::from("silenced"), level),
        _ => (String::from("fires"), level),
    }
}
