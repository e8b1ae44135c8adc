//! Draws the state. Only rows that are visible are built.

mod actors;
mod clusters;
mod dialog;
mod follow;
mod lists;
mod log;
mod now;
mod pen;

use std::time::Duration;

pub(super) use pen::Theme;
use pen::{BOLD, FAINT, Pen};
use ratatui::{Frame, backend::TestBackend, layout::Rect, text::Span};

use super::{
    model::{Dialog, Model, Page},
    text, words,
    words::Level,
};

/// The smallest terminal in which the view is useful.
pub(super) const SMALLEST: (u16, u16) = (60, 16);

/// Draws everything.
pub(super) fn draw(frame: &mut Frame<'_>, model: &Model, theme: Theme) {
    let area = frame.area();
    let mut pen = Pen { buffer: frame.buffer_mut(), area, theme };
    let (width, height) = SMALLEST;
    if area.width < width || area.height < height {
        let text = format!("This window has {} × {} characters.", area.width, area.height);
        pen.line(text, false);
        pen.line(format!("It needs {width} × {height}."), false);
        return;
    }
    header(&mut pen, model);
    let page = pen.take(area.height - 3);
    footer(&mut pen, model);
    pen.area = page;
    if let Some(view) = &model.log {
        log::draw(&mut pen, model, view);
    } else if let Some(followed) = &model.followed {
        follow::draw(&mut pen, model, followed);
    } else {
        match model.page {
            Page::Now => now::draw(&mut pen, model),
            Page::Actors => actors::draw(&mut pen, model, model.selected_row()),
            Page::Tree => lists::tree(&mut pen, model),
            Page::Nodes => lists::nodes(&mut pen, model),
            Page::Events => lists::events(&mut pen, model),
            Page::Alerts => lists::alerts(&mut pen, model),
        }
    }
    pen.area = Rect { y: area.y + 2, height: area.height - 3, ..area };
    match &model.dialog {
        Dialog::Help => dialog::help(&mut pen),
        Dialog::Menu(actions) => dialog::menu(&mut pen, actions),
        Dialog::Confirm(action) => dialog::confirm(&mut pen, action, model.cluster.as_deref()),
        Dialog::None | Dialog::Typing(_) => {}
    }
}

/// The state of the cluster in a sentence, and the pages.
fn header(pen: &mut Pen<'_>, model: &Model) {
    let data = &model.data;
    let link = &model.link;
    let heard = data.heard.values().max().copied();
    let age = heard.map(|heard| model.now.saturating_sub(heard));
    let (level, text) = if let Some(lost) = link.lost {
        let node = if link.node.is_empty() { link.server() } else { &link.node };
        let since = seconds(age.unwrap_or_else(|| model.now.saturating_sub(lost)));
        (Level::Critical, format!("{node} does not answer. This picture is {since} old"))
    } else if heard.is_none() {
        (Level::Plain, format!("Asking {} …", link.server()))
    } else if model.is_alone {
        words::headline_alone(&data.findings.all)
    } else {
        words::headline(&data.status.quorum, &data.topology.nodes, &data.findings.all)
    };
    let text = match model.cluster.as_ref().or(data.status.cluster_name.as_ref()) {
        Some(name) => format!("{name}: {text}"),
        None => text,
    };
    let end = match age {
        _ if link.lost.is_some() => format!("trying {}", short(link.server())),
        Some(age) if model.is_alone => freshness(age),
        Some(age) if pen.columns() < 76 => format!("{}, {}", link.node, freshness(age)),
        Some(age) => format!("from {}, {}", link.node, freshness(age)),
        None => String::new(),
    };
    let style = pen.theme.of(level);
    pen.ends((&format!("{}{text}", pen::sign(level)), style), (&end, FAINT), false);

    if model.is_plain {
        return;
    }
    let mut spans = Vec::new();
    for (number, page) in (1..).zip(model.pages().iter().copied()) {
        let is_open = page == model.page;
        let title = format!(" {number} {} ", page.title());
        let style = if is_open { BOLD.reversed() } else { FAINT };
        spans.push(Span::styled(title, style));
    }
    let marks = [
        link.is_simulated.then(|| String::from("SIMULATED")),
        model.is_paused.then(|| String::from("PAUSED")),
        (!model.filter.0.is_empty()).then(|| format!("/{}", model.filter.0)),
    ];
    let marks: Vec<_> = marks.into_iter().flatten().collect();
    let used: usize = spans.iter().map(Span::width).sum();
    let room = pen.columns().saturating_sub(used + 1);
    let marks = text::fill(&marks.join(" "), room, true);
    spans.extend([Span::raw(" "), Span::styled(marks, pen.theme.of(Level::Warning))]);
    pen.line(spans, false);
}

/// Draws the last line: a problem, the filter, or the most important keys.
fn footer(pen: &mut Pen<'_>, model: &Model) {
    let columns = pen.columns();
    if let Dialog::Typing(_) = model.dialog {
        let text = format!("/{}▏", model.filter.0);
        let help = if model.log.is_some() {
            "a text"
        } else if model.is_alone {
            "a name or Type"
        } else {
            "a name, Type or @node"
        };
        return pen.ends((&text, BOLD), (help, FAINT), false);
    }
    let notice = model.notice.as_ref().map(|notice| (notice.level, &notice.text));
    let problem = model.problems.values().next().map(|text| (Level::Warning, text));
    if let Some((level, text)) = notice.or(problem) {
        let text = text::cut(&format!("{}{text}", pen::sign(level)), columns);
        return pen.line(Span::styled(text, pen.theme.of(level)), false);
    }
    if model.is_plain {
        return;
    }
    let keys: &[&str] = if model.log.is_some() {
        &["Esc back", "/ search", "l all lines", "p pause", "q quit"]
    } else if model.followed.is_some() {
        &["Esc back", "l log", "R restart", "k kill", "p pause", "? help", "q quit"]
    } else {
        &[
            "? help",
            "q quit",
            "/ filter",
            "Enter follow",
            "d do",
            "l log",
            "k kill",
            "p pause",
            "t tree",
            "↑ ↓ select",
        ]
    };
    let mut line = String::new();
    for key in keys {
        if text::width(&line) + text::width(key) + 3 <= columns {
            line.push_str(key);
            line.push_str("   ");
        }
    }
    pen.line(Span::styled(line, FAINT), false);
}

/// An upper limit for the age, in steps, so that the text does not flicker.
fn freshness(age: Duration) -> String {
    match [3, 5, 10, 20, 30].into_iter().find(|most| age.as_secs() < *most) {
        Some(most) => format!("< {most} s old"),
        None => format!("{} old", seconds(age)),
    }
}

fn seconds(age: Duration) -> String {
    words::span(age.as_secs().saturating_mul(1_000))
}

/// An address without its scheme.
fn short(server: &str) -> &str {
    server.split_once("://").map_or(server, |(_, address)| address)
}

/// Returns what was drawn as text, with or without its empty lines.
pub(super) fn plain(backend: &TestBackend, has_empty_lines: bool) -> String {
    let buffer = backend.buffer();
    let width = usize::from(buffer.area.width).max(1);
    let mut text = String::new();
    for row in buffer.content.chunks(width) {
        let mut line = String::new();
        let mut skipped = 0;
        for cell in row {
            // The cell after a wide character belongs to it.
            if skipped == 0 {
                line.push_str(cell.symbol());
                skipped = text::width(cell.symbol()).saturating_sub(1);
            } else {
                skipped -= 1;
            }
        }
        if has_empty_lines || !line.trim().is_empty() {
            text.push_str(line.trim_end());
            text.push('\n');
        }
    }
    text
}
