//! The last log lines, the newest at the bottom.

use ratatui::text::Span;

use super::pen::{FAINT, Pen};
use crate::top::{
    answers::LogLine,
    model::{LogView, Model},
    text::{cut, wrap},
    words::{self, Level},
};

/// Maximum number of rows of one log line.
const ROWS_MAX: usize = 3;

pub(super) fn draw(pen: &mut Pen<'_>, model: &Model, log: &LogView) {
    let title = log
        .subject
        .as_ref()
        .map_or_else(|| String::from("Log"), |(kind, name)| format!("Log of the {kind} {name}"));
    let Some(found) = &log.found else { return pen.title(&title, "") };
    let forgotten: u64 = found.gaps.iter().map(|gap| gap.forgotten).sum();
    let note = if forgotten > 0 {
        format!("{} earlier lines are gone", words::count(forgotten))
    } else {
        String::new()
    };
    pen.title(&title, &note);
    if found.lines.is_empty() {
        return pen.line(Span::styled("No line matches.", FAINT), false);
    }
    let columns = pen.columns();
    let mut rows = Vec::new();
    for line in &found.lines {
        let level = match line.level.as_str() {
            "error" => Level::Critical,
            "warn" => Level::Warning,
            _ => Level::Plain,
        };
        for (number, row) in wrap(&describe(line, model.is_alone), columns.saturating_sub(2))
            .iter()
            .take(ROWS_MAX)
            .enumerate()
        {
            // The indentation keeps the rest of a text from passing for a line of its own.
            let indentation = if number == 0 { "" } else { "  " };
            rows.push(Span::styled(
                cut(&format!("{indentation}{row}"), columns),
                pen.theme.of(level),
            ));
        }
    }
    let hidden = rows.len().saturating_sub(pen.left());
    for row in rows.into_iter().skip(hidden) {
        pen.line(row, false);
    }
}

fn describe(line: &LogLine, is_alone: bool) -> String {
    let node = if is_alone { String::new() } else { format!(" {}", line.node) };
    let message = line.message.as_ref().map_or_default(|message| format!(" {message}"));
    let author = line
        .actor
        .as_ref()
        .or(line.kind.as_ref())
        .map_or_default(|actor| format!(" [{actor}{message}]"));
    format!("{}{node} {}{author} {}", words::clock(&line.at), line.level.to_uppercase(), line.text)
}
