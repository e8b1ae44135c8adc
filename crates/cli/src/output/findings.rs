//! Draws findings: what is wrong, the evidence, the advice, and a command that can be pasted.
//!
//! Findings consist of sentences, so each is drawn as a paragraph and not as the row of a table.

use anstyle::AnsiColor;

use super::{TableOptions, line::cell, rows::Rows, stack, tree::Tree, units::readable};
use crate::{harmless::plain, wrapping::wrapped};

/// The fields by which a row is recognised as a finding.
const FINDING_FIELDS: [&str; 5] = ["level", "summary", "evidence", "advice", "next"];

/// The fields that say in which of several clusters a finding is.
const CLUSTER_FIELDS: [&str; 2] = ["cluster", "context"];

/// The column at which the texts of a finding begin. The level stands before it.
const INDENT: usize = 10;

/// Draws rows as findings. Returns `None` if they are not findings, or if the user has chosen columns.
pub(super) fn draw(rows: &Rows<'_>, options: &TableOptions<'_>) -> Option<String> {
    let is_finding = |row: &Tree| FINDING_FIELDS.iter().all(|name| row.get(name).is_some());
    if !options.columns.is_empty() || !rows.items.iter().all(is_finding) {
        return None;
    }
    let paragraphs: Vec<String> =
        rows.items.iter().map(|row| FindingRow { row, rows, options }.draw()).collect();
    Some(paragraphs.join("\n"))
}

/// One finding, with what is needed to draw it.
struct FindingRow<'a> {
    row: &'a Tree,
    /// The list that the finding belongs to, which has its schema.
    rows: &'a Rows<'a>,
    options: &'a TableOptions<'a>,
}

impl FindingRow<'_> {
    /// Returns the paragraph for the finding.
    fn draw(&self) -> String {
        let text_width =
            self.options.width.map_or(usize::MAX, |width| width.saturating_sub(INDENT));
        let mut lines = Vec::new();
        for sentence in self.sentences().iter().filter(|sentence| !sentence.is_empty()) {
            lines.extend(wrapped(sentence, text_width));
        }
        if let Some(stack) = self.row.get("stack") {
            lines.extend(stack::lines(stack, self.options.is_wide).unwrap_or_default());
        }
        // A command is never wrapped, so that it can be copied.
        lines.extend(self.command_lines());

        let level = self.text("level");
        let color = if level == "critical" { AnsiColor::Red } else { AnsiColor::Yellow };
        let padded_level = format!("{level:0$}", INDENT - 1);
        let styled_level = self.options.styled(&padded_level, color.on_default().bold());
        let line_break = format!("\n{:INDENT$}", "");
        format!("{styled_level} {}\n", lines.join(&line_break))
    }

    /// Returns the texts of the finding in their order. A text is empty if its field is.
    fn sentences(&self) -> Vec<String> {
        let mut sentences = vec![self.text("summary") + &self.location(), self.text("evidence")];
        sentences.extend(self.changes());
        if self.options.is_wide {
            sentences.push(self.text("meaning"));
        }
        sentences.push(self.text("advice"));
        if self.options.is_wide {
            sentences.extend(self.labelled("id:", "id"));
            sentences.extend(self.labelled("actors:", "processes"));
        }
        sentences
    }

    /// Returns the first of the changes before the finding, or each of them in a wide table.
    fn changes(&self) -> Vec<String> {
        let changes = self.row.get("changes").and_then(Tree::items).unwrap_or_default();
        let describe = |change: &Tree| {
            let time = readable(
                change.get("at")?,
                &self.rows.schema.field("since"),
                "began_at",
                self.options.now_ms,
            );
            Some(format!("Before it ({time}): {}", cell(change.get("summary")?)))
        };
        changes
            .iter()
            .take(if self.options.is_wide { changes.len() } else { 1 })
            .filter_map(describe)
            .collect()
    }

    /// Returns the remark after the summary, such as ` (on a,b; began 3 s ago)`, or an empty text.
    fn location(&self) -> String {
        let mut parts = Vec::new();
        parts.extend(self.labelled("context", "context"));
        parts.extend(self.labelled("cluster", "cluster"));
        parts.extend(self.labelled("on", "nodes"));
        parts.extend(self.labelled("began", "since"));
        parts.extend(self.labelled("during the experiment", "experiment"));
        if parts.is_empty() { String::new() } else { format!(" ({})", parts.join("; ")) }
    }

    /// Returns the command for the first suggested request, or for each of them in a wide table.
    fn command_lines(&self) -> Vec<String> {
        let suggestions = self.row.get("next").and_then(Tree::items).unwrap_or_default();
        let count = if self.options.is_wide { suggestions.len() } else { 1 };
        let mut lines = Vec::new();
        for suggestion in suggestions.iter().take(count) {
            // The command that approves a remedy does not say what the remedy does. Its label does.
            let is_approval =
                suggestion.get("operation").is_some_and(|name| cell(name) == "remedy.approve");
            if (self.options.is_wide || is_approval)
                && let Some(label) = suggestion.get("label")
            {
                lines.push(format!("# {}", cell(label)));
            }
            if let Some(command) = (self.options.command)(&self.in_own_cluster(suggestion)) {
                lines.push(self.options.heading(&plain(&command)));
            }
        }
        lines
    }

    /// Adds the cluster of the finding to a suggested request. Without it, the command could reach a node
    /// or a process of the same name in another cluster.
    fn in_own_cluster(&self, suggestion: &Tree) -> Tree {
        let cluster_fields =
            self.row.fields().iter().filter(|(name, _)| CLUSTER_FIELDS.contains(&name.as_str()));
        Tree::Object(cluster_fields.chain(suggestion.fields()).cloned().collect())
    }

    /// Returns a field after a label; `None` if the field is empty or hidden.
    fn labelled(&self, label: &str, field: &str) -> Option<String> {
        let text = self.text(field);
        let is_shown = !text.is_empty() && !self.options.hides(field);
        is_shown.then(|| format!("{label} {text}"))
    }

    /// Returns a field as people read it, or an empty text if the finding lacks the field.
    fn text(&self, field: &str) -> String {
        let Some(value) = self.row.get(field) else { return String::new() };
        // The findings of several clusters have no schema, so the name has to say that `since` is a time.
        let name_for_unit = if field == "since" { "began_at" } else { field };
        readable(value, &self.rows.schema.field(field), name_for_unit, self.options.now_ms)
    }
}
