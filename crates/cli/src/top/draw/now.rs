//! The first page: what is wrong and what helps, the nodes, the first actors, and recent events.

use arsenal_core::lean::SharedSort as _;
use ratatui::{
    layout::Rect,
    style::Style,
    text::{Line, Span},
};

use super::{
    super::{
        answers::{Alert, Finding},
        model::Model,
        text,
        words::{self, Level},
    },
    actors, clusters, lists,
    pen::{self, FAINT, Pen},
};

/// The width from which on nodes and events have a column of their own.
const WIDE: u16 = 120;

pub(super) fn draw(pen: &mut Pen<'_>, model: &Model) {
    clusters::draw(pen, model);
    let page = pen.area;
    let has_line_of_nodes = page.width < WIDE && !model.is_alone;
    if page.width >= WIDE && !model.is_alone {
        let right = page.width * 2 / 5;
        pen.area = Rect { x: page.x + page.width - right, width: right, ..page };
        let nodes = u16::try_from(model.data.topology.nodes.len()).unwrap_or(u16::MAX);
        part(pen, (nodes + 2).min(page.height / 2), |pen| lists::nodes(pen, model));
        pen.line("", false);
        lists::events(pen, model);
        pen.area = Rect { width: page.width - right - 2, ..page };
    }
    let findings = &model.data.findings.all;
    let least_actors = page.height / 3 + 1;
    let room = page.height.saturating_sub(least_actors + 2);
    problems(pen, model, usize::from(room));
    if has_line_of_nodes {
        pen.line(nodes_in_a_line(pen, model), false);
    }
    let events = if has_line_of_nodes && page.height >= 20 { page.height / 5 } else { 0 };
    let height = pen.area.height.saturating_sub(events);
    // Findings and actors are one list for the selection.
    let selected = model.selected_row();
    let selected = selected.checked_sub(findings.len()).unwrap_or(usize::MAX);
    part(pen, height, |pen| actors::draw(pen, model, selected));
    if events > 0 {
        lists::events(pen, model);
    }
}

/// Draws in the first lines of the rest.
fn part(pen: &mut Pen<'_>, height: u16, draw: impl FnOnce(&mut Pen<'_>)) {
    let area = pen.take(height);
    draw(&mut Pen { buffer: pen.buffer, area, theme: pen.theme });
}

/// Draws as many findings as fit, with their advice.
fn problems(pen: &mut Pen<'_>, model: &Model, room: usize) {
    let findings = &model.data.findings;
    if findings.all.is_empty() {
        if !findings.at.is_empty() {
            let style = pen.theme.of(Level::Ok);
            pen.line(Span::styled("● No problem was found", style), false);
            for unknown in &findings.looked_at.not_judged {
                let line = text::cut(&format!("  {}", unknown.summary), pen.columns());
                pen.line(Span::styled(line, FAINT), false);
            }
        }
        return;
    }
    let selected = model.selected_row();
    let columns = pen.columns();
    let all = &findings.all;
    // The selected one is explained, the others have their advice if there is room for all.
    let explained = all.get(selected).map(|finding| explanation(finding, columns, model.is_plain));
    let explained = explained.unwrap_or_default();
    let has_advice = all.len() * 2 + explained.len() <= room;
    let mut left = room;
    let first = selected.min(all.len().saturating_sub(room.saturating_sub(explained.len()).max(1)));
    let first = if selected < all.len() { first } else { 0 };
    for (place, finding) in all.iter().enumerate().skip(first) {
        if left == 0 {
            break;
        }
        one(pen, model, finding, place == selected);
        left -= 1;
        let more = if place == selected {
            explained.clone()
        } else if has_advice {
            vec![format!("→ {}", words::with_commands(&finding.advice))]
        } else {
            Vec::new()
        };
        for line in more.into_iter().take(left) {
            pen.line(Span::styled(format!("  {}", text::cut(&line, columns - 2)), FAINT), false);
            left -= 1;
        }
    }
}

fn one(pen: &mut Pen<'_>, model: &Model, finding: &Finding, is_selected: bool) {
    let level = Level::of(&finding.level);
    let since = finding.since.as_deref().map_or_default(|since| model.ago(since));
    // Problems of nodes name them already.
    let is_named = finding
        .nodes
        .iter()
        .all(|node| finding.summary.split_whitespace().any(|word| word.trim_matches(',') == node));
    let nodes = if is_named || model.is_alone {
        String::new()
    } else {
        format!(" on {}", words::list(&finding.nodes))
    };
    let care = model.data.alerts.firing.iter().find(|alert| alert.id == finding.id);
    let care = care.and_then(|Alert { acknowledged, .. }| acknowledged.as_ref());
    let care = care.map_or_default(|care| format!("acknowledged by {}, ", care.by));
    let text = format!("{}{}{nodes}", pen::sign(level), finding.summary);
    let style = pen.theme.of(level);
    pen.ends((&text, style), (&format!("{care}{since}"), Style::new()), is_selected);
}

/// Evidence, consequence, advice, and the first step that a key can take.
fn explanation(finding: &Finding, columns: usize, is_plain: bool) -> Vec<String> {
    let wide = columns.saturating_sub(4);
    let separator = if finding.evidence.is_empty() { "" } else { ". " };
    let facts = format!("{}{separator}{}", finding.evidence, finding.meaning);
    let mut lines = text::wrap(&facts, wide);
    lines.extend(text::wrap(&format!("→ {}", words::with_commands(&finding.advice)), wide));
    if let Some(step) = finding.next.iter().find(|step| step.is_change() && !is_plain) {
        lines.push(format!("  Press d: {}", step.label));
    }
    lines
}

/// All nodes in one line; those that do not answer come first.
fn nodes_in_a_line(pen: &Pen<'_>, model: &Model) -> Line<'static> {
    let mut nodes: Vec<_> = model.data.topology.nodes.iter().collect();
    nodes.shared_sort_by_key(|node| std::cmp::Reverse(Level::of(&node.status)));
    let mut spans = vec![Span::styled("Nodes ", pen::BOLD)];
    for node in nodes.into_iter().take(20) {
        let level = Level::of(&node.status);
        let state = if node.status == "up" {
            let cpu = node.resources.as_ref().and_then(|resources| resources.cpu_percent);
            cpu.map_or_else(String::new, |cpu| format!(" {cpu:.0} %"))
        } else {
            format!(" {}", words::seen(&node.status))
        };
        spans.push(Span::styled(pen::sign(level), pen.theme.of(level)));
        spans.push(Span::raw(text::clean(&format!("{}{state}  ", node.name))));
    }
    Line::from(spans)
}
