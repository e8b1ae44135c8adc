//! Draws the sections of an answer as text: tables with aligned columns, and lists of fields.
//!
//! In a terminal, a table is fitted to the width: columns are left out and cells are cut. For a pipe,
//! and for columns that the user has named, nothing is left out.

use unicode_width::UnicodeWidthStr as _;

use super::{
    TableOptions,
    columns::Column,
    findings, log,
    rows::Rows,
    sections::{Field, Section},
    wording,
};
use crate::wrapping::wrapped;

/// Number of spaces between two columns.
const GAP: usize = 2;

/// The smallest width to which a text is wrapped or cut.
const TEXT_WIDTH_MIN: usize = 20;

/// The width above which a cell with spaces counts as a sentence.
const SENTENCE_WIDTH: usize = 48;

/// The share of the terminal that a wide column keeps, even if later columns must be left out for it.
const RESERVED_PERCENT: usize = 40;

/// The columns that are left out last, if the type of the rows declares no columns.
const IMPORTANT_COLUMNS: [&str; 12] = [
    "pid", "id", "name", "node", "type", "code", "summary", "level", "status", "state", "health",
    "value",
];

/// A column with the width at which it is drawn.
struct SizedColumn<'a> {
    column: &'a Column,
    width: usize,
}

/// The source of the order of columns, which decides which columns a narrow terminal loses.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ColumnOrder {
    /// The type of the rows declares its columns, the most important first.
    Declared,
    /// The columns are in the order of the fields of the answer.
    OfFields,
}

/// Draws all sections, with an empty line between two sections.
pub(super) fn draw(sections: &[Section<'_>], options: &TableOptions<'_>) -> String {
    let texts: Vec<String> =
        sections.iter().map(|section| draw_section(section, options)).collect();
    texts.join("\n")
}

fn draw_section(section: &Section<'_>, options: &TableOptions<'_>) -> String {
    match section {
        Section::Text(text) => format!("{text}\n"),
        Section::Fields(fields) => draw_fields(fields, options),
        Section::Table { title, rows } => {
            if let Some(text) = findings::draw(rows, options).or_else(|| log::draw(rows, options)) {
                return text;
            }
            let table = draw_table(rows, options);
            if title.is_empty() || table.is_empty() {
                return table;
            }
            format!("{}\n{table}", options.heading(title))
        }
    }
}

/// Returns the text for a missing value. It is empty in named columns, whose values scripts read.
const fn placeholder(options: &TableOptions<'_>) -> &'static str {
    if options.columns.is_empty() { "-" } else { "" }
}

/// Draws one field in each line, with the values aligned. Long values are wrapped.
fn draw_fields(fields: &[Field], options: &TableOptions<'_>) -> String {
    let value_column = fields.iter().map(|field| field.label.width()).max().unwrap_or(0) + GAP;
    let value_width = match options.width.map(|width| width.saturating_sub(value_column)) {
        Some(remaining) if remaining >= TEXT_WIDTH_MIN => remaining,
        Some(_) | None => usize::MAX,
    };
    let line_break = format!("\n{:value_column$}", "");
    let mut text = String::new();
    for field in fields {
        let padding = " ".repeat(value_column - field.label.width());
        let value = if field.value.is_empty() { placeholder(options) } else { &field.value };
        let wrapped_value = wrapped(value, value_width).join(&line_break);
        let line = format!("{}{padding}{wrapped_value}", options.heading(&field.label));
        text.push_str(line.trim_end());
        text.push('\n');
    }
    text
}

/// Draws rows as a table, or as one block of fields for each row if their cells are sentences.
fn draw_table(rows: &Rows<'_>, options: &TableOptions<'_>) -> String {
    let mut columns = rows.columns(options);
    columns.retain(|column| !options.hides(&column.path));
    if options.has_plain_words && !rows.schema.names().is_empty() {
        for column in &mut columns {
            column.heading = wording::heading(&column.heading);
        }
    }
    let order = if rows.schema.columns().is_empty() {
        ColumnOrder::OfFields
    } else {
        ColumnOrder::Declared
    };
    let is_fitted = !options.is_wide && options.columns.is_empty();
    let terminal_width = options.width.filter(|_| is_fitted);
    if terminal_width.is_some()
        && order == ColumnOrder::OfFields
        && columns.iter().any(has_sentence)
    {
        return draw_records(&columns, rows.items.len(), options);
    }
    let mut sized: Vec<SizedColumn<'_>> =
        columns.iter().map(|column| SizedColumn::at_full_width(column, options)).collect();
    if let Some(terminal_width) = terminal_width {
        fit(&mut sized, terminal_width, order);
    }
    // A type that declares its columns has put the dispensable ones last, so their loss needs no note.
    if order == ColumnOrder::OfFields {
        let dropped = columns.len() - sized.len();
        options.dropped_columns.set(options.dropped_columns.get().max(dropped));
    }
    let mut text = String::new();
    // A list of plain values has one column without a heading.
    if options.has_headers && columns.iter().any(|column| !column.heading.is_empty()) {
        text += &options.heading(&draw_line(&sized, options, |column| Some(&column.heading)));
        text.push('\n');
    }
    for row in 0..rows.items.len() {
        text += &draw_line(&sized, options, |column| column.cells.get(row));
        text.push('\n');
    }
    text
}

fn has_sentence(column: &Column) -> bool {
    column.cells.iter().any(|cell| cell.width() > SENTENCE_WIDTH && cell.contains(' '))
}

/// Draws one line of a table. `text_of` returns the text that the line has in a column.
fn draw_line(
    columns: &[SizedColumn<'_>],
    options: &TableOptions<'_>,
    text_of: impl Fn(&Column) -> Option<&String>,
) -> String {
    let mut cells = Vec::new();
    for sized in columns {
        let text = text_of(sized.column).map_or("", String::as_str);
        cells.push(sized.align(if text.is_empty() { placeholder(options) } else { text }));
    }
    cells.join(&" ".repeat(GAP)).trim_end().to_owned()
}

/// Draws each row as a block of fields, without its empty cells.
fn draw_records(columns: &[Column], row_count: usize, options: &TableOptions<'_>) -> String {
    let mut blocks = Vec::new();
    for row in 0..row_count {
        let field_of = |column: &Column| {
            let cell = column.cells.get(row).filter(|cell| !cell.is_empty())?;
            Some(Field { label: column.heading.to_lowercase(), value: cell.clone() })
        };
        let fields: Vec<Field> = columns.iter().filter_map(field_of).collect();
        blocks.push(draw_fields(&fields, options));
    }
    blocks.join("\n")
}

/// Fits columns into a terminal.
///
/// First, columns are removed until the reserved widths of the others fit. Then the remaining room goes
/// to the columns from left to right.
fn fit(columns: &mut Vec<SizedColumn<'_>>, terminal_width: usize, order: ColumnOrder) {
    // Each column is counted with a gap after it, which the last column does not need.
    let available = terminal_width + GAP;
    let total_reserved = |columns: &[SizedColumn<'_>]| -> usize {
        let indexed = columns.iter().enumerate();
        indexed.map(|(index, sized)| sized.reserved_width(index, terminal_width) + GAP).sum()
    };
    while columns.len() > 1 && total_reserved(columns) > available {
        columns.remove(least_useful(columns, order));
    }
    let mut spare = available.saturating_sub(total_reserved(columns));
    for (index, sized) in columns.iter_mut().enumerate() {
        let reserved = sized.reserved_width(index, terminal_width);
        let extra = spare.min(sized.width - reserved);
        sized.width = reserved + extra;
        spare -= extra;
    }
}

/// Returns the index of the column to leave out next: the last empty column, or else the last column
/// that is not important, or else the last column.
fn least_useful(columns: &[SizedColumn<'_>], order: ColumnOrder) -> usize {
    let has_rows = columns.iter().any(|sized| !sized.column.cells.is_empty());
    let is_empty = |sized: &SizedColumn<'_>| sized.column.cells.iter().all(String::is_empty);
    if has_rows && let Some(index) = columns.iter().rposition(is_empty) {
        return index;
    }
    let last_index = columns.len() - 1;
    match order {
        ColumnOrder::Declared => last_index,
        ColumnOrder::OfFields => {
            columns.iter().rposition(|sized| !is_important(sized.column)).unwrap_or(last_index)
        }
    }
}

fn is_important(column: &Column) -> bool {
    let top_field = column.path.split('.').next().unwrap_or_default();
    IMPORTANT_COLUMNS.contains(&top_field)
}

impl<'a> SizedColumn<'a> {
    /// Returns a column at the width of its widest text.
    fn at_full_width(column: &'a Column, options: &TableOptions<'_>) -> Self {
        let heading_width = if options.has_headers { column.heading.width() } else { 0 };
        let cells_width = column.cells.iter().map(|cell| cell.width()).max().unwrap_or(0);
        Self { column, width: heading_width.max(cells_width).max(placeholder(options).len()) }
    }

    /// Returns the width below which the column is not narrowed. The first column may fill the terminal,
    /// because people copy names and ids from it.
    fn reserved_width(&self, index: usize, terminal_width: usize) -> usize {
        let share = TEXT_WIDTH_MIN.max(terminal_width * RESERVED_PERCENT / 100);
        self.width.min(if index == 0 { terminal_width } else { share })
    }

    /// Cuts or pads a text to the width of the column. Numbers are aligned to the right.
    fn align(&self, text: &str) -> String {
        let text = cut(text, self.width);
        let padding = " ".repeat(self.width.saturating_sub(text.width()));
        if self.column.is_number { format!("{padding}{text}") } else { format!("{text}{padding}") }
    }
}

/// Cuts a text to a width in a terminal, and marks the cut with an ellipsis.
fn cut(text: &str, width: usize) -> String {
    if text.width() <= width {
        return text.to_owned();
    }
    let mut beginning = String::new();
    for character in text.chars() {
        beginning.push(character);
        if beginning.width() >= width {
            beginning.pop();
            break;
        }
    }
    beginning.push('…');
    beginning
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_cells_are_cut() {
        assert_eq!(cut("abcdef", 4), "abc…");
        assert_eq!(cut("日本語", 4), "日…");
        assert_eq!(cut("abc", 3), "abc");
    }
}
