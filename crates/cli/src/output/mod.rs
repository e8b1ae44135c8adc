//! Results on standard output, in the format that the user wants. Everything else that people should
//! know goes to standard error.

mod briefs;
mod columns;
mod confirmations;
mod file;
mod findings;
mod formats;
mod line;
mod log;
mod precheck;
mod rows;
mod screen;
mod sections;
mod selection;
mod stack;
mod table;
#[cfg(test)]
mod tests;
mod tree;
pub(crate) mod units;
mod wording;

use std::cell::Cell;

use anstyle::Style;
use arsenal_core::schema::SchemaView;
pub(crate) use briefs::nothing_found;
use clap::{Args, ValueEnum};
pub(crate) use file::write_file;
pub(crate) use formats::pretty_json;
pub(crate) use line::cell;
pub(crate) use rows::{any, is_empty, listed};
pub(crate) use screen::{Screen, say, write, write_bytes};
pub(crate) use tree::Tree;

use self::{briefs::Brief, rows::Rows, sections::Section};
use crate::{catalogue::Catalogue, error::Failure, harmless::plain_lines, wrapping::wrapped};

/// The paths of values that say something only in a cluster.
const CLUSTER_ONLY_PATHS: [&str; 4] = ["node", "nodes", "looked_at.nodes", "looked_at.sandboxes"];

/// The format, the columns and the colours of a result.
#[derive(Clone, Debug, Default, Args)]
#[command(next_help_heading = "Output")]
pub(crate) struct OutputFlags {
    /// The format of the result
    #[arg(
        short,
        long,
        value_enum,
        value_name = "FORMAT",
        env = "ARSENAL_OUTPUT",
        hide_env_values = true,
        default_value_t
    )]
    pub output: Format,
    /// Only these columns, by the names of their fields, with exact values
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    pub columns: Vec<String>,
    /// Leaves out the names of the columns
    #[arg(long)]
    pub no_headers: bool,
    /// Colours; `NO_COLOR` turns them off as well
    #[arg(long, value_enum, value_name = "WHEN", default_value_t)]
    pub color: Color,
    /// Prints a long result without the pager of `PAGER`
    #[arg(long)]
    pub no_pager: bool,
}

/// The format of a result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum Format {
    /// The main columns, as far as they fit into the terminal
    #[default]
    Table,
    /// All columns
    Wide,
    /// The answer of the server
    Json,
    /// One line of JSON for each row
    Jsonl,
    /// The answer of the server as YAML
    Yaml,
    /// The answer of the server as TOML
    Toml,
    /// Only the name or the id of each row, for other commands
    Name,
}

/// The outputs that get colours.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum Color {
    /// If the output is a terminal
    #[default]
    Auto,
    /// Always
    Always,
    /// Never
    Never,
}

/// The facts that are needed, beside an answer itself, to draw that answer as a table.
pub(crate) struct Reading<'a> {
    /// The schema of the answer, which declares its columns and units.
    pub(crate) schema: SchemaView<'a>,
    /// The present in ms since 1970; `None` if the times of the answer are those of another clock.
    pub(crate) now_ms: Option<i64>,
    /// True for a built-in answer of a program without a cluster: tables do not speak of its only node.
    pub(crate) is_alone: bool,
    /// Returns the command for a suggested request.
    pub(crate) command: &'a dyn Fn(&Tree) -> Option<String>,
    /// The source of the answer.
    pub(crate) origin: Origin<'a>,
}

/// The source of an answer. Tables change the words of Arsenal's own answers, and never those of the user's program.
#[derive(Clone, Copy)]
pub(crate) enum Origin<'a> {
    /// An operation of the program.
    Program,
    /// A built-in operation, and the catalogue with its commands.
    BuiltIn(&'a str, &'a Catalogue),
    /// A cluster's plan for a request that did not run.
    DryRun,
}

/// The choices that apply to all tables of one answer.
#[expect(clippy::struct_excessive_bools, reason = "independent choices")]
struct TableOptions<'a> {
    /// The width of the terminal; `None` if the output is no terminal.
    width: Option<usize>,
    /// True for `-o wide`.
    is_wide: bool,
    /// True if labels and headings have the words of the glossary, and not the names of the fields.
    has_plain_words: bool,
    has_headers: bool,
    has_colors: bool,
    /// The names given with `--columns`; empty if there are none.
    columns: &'a [String],
    /// The present in ms since 1970, from which times are shown as ages; `None` leaves times unchanged.
    now_ms: Option<i64>,
    /// The paths of the values that are left out.
    hidden: &'static [&'static str],
    /// Returns the command for a suggested request.
    command: &'a dyn Fn(&Tree) -> Option<String>,
    /// The number of columns that did not fit into the terminal.
    dropped_columns: Cell<usize>,
}

impl TableOptions<'_> {
    /// Returns true if the value at a path is left out.
    fn hides(&self, path: &str) -> bool {
        self.hidden.contains(&path)
    }

    /// Returns a text in the style of a heading.
    fn heading(&self, text: &str) -> String {
        self.styled(text, Style::new().bold())
    }

    /// Returns a text in a style, or unchanged if the output has no colours.
    fn styled(&self, text: &str, style: Style) -> String {
        if self.has_colors { format!("{style}{text}{style:#}") } else { text.to_owned() }
    }
}

impl OutputFlags {
    /// Returns true if the format leaves out parts of an answer, although the user has not chosen columns.
    pub(crate) fn drops_data(&self) -> bool {
        self.columns.is_empty()
            && matches!(self.output, Format::Table | Format::Wide | Format::Name)
    }

    /// Returns an answer as text.
    ///
    /// # Errors
    ///
    /// A column does not exist, or the format cannot express the answer.
    pub(crate) fn text(
        &self,
        answer: &Tree,
        reading: &Reading<'_>,
        screen: &Screen,
    ) -> Result<String, Failure> {
        let lines = || Rows::lines(answer, &reading.schema);
        match self.output {
            Format::Json => Ok(pretty_json(answer)),
            Format::Yaml => Ok(harmless(formats::yaml(answer)?, screen)),
            Format::Toml => Ok(harmless(formats::toml(answer, "items")?, screen)),
            Format::Jsonl => Ok(lines().items.iter().map(formats::json_line).collect()),
            Format::Name => Ok(lines().ids().map(|id| id + "\n").collect()),
            Format::Table | Format::Wide => {
                self.tables(|options| self.sections(answer, reading, options), reading, screen)
            }
        }
    }

    /// Returns true for the default table, which is made for people alone.
    pub(crate) fn is_for_reading(&self) -> bool {
        self.output == Format::Table && self.columns.is_empty()
    }

    /// Returns true if the user has named columns, and none of them is about what the findings have looked at.
    fn names_only_columns_of_findings(&self) -> bool {
        let is_remark = |name: &String| name.to_lowercase().starts_with("looked_at");
        !self.columns.is_empty() && !self.columns.iter().any(is_remark)
    }

    /// Returns the sections of an answer. In the default table, sentences replace the remarks of Arsenal's own answers.
    fn sections<'a>(
        &self,
        answer: &Tree,
        reading: &Reading<'a>,
        options: &TableOptions<'_>,
    ) -> Result<Vec<Section<'a>>, Failure> {
        let Brief { rest, sentences } = match reading.origin {
            Origin::BuiltIn(operation, catalogue) if self.is_for_reading() => {
                briefs::of_answer(operation, answer, &|text| catalogue.with_commands_in(text))
            }
            // The remarks of this answer have columns with the same names as the findings.
            Origin::BuiltIn("cluster.findings", _) if self.names_only_columns_of_findings() => {
                let mut fields = answer.fields().to_vec();
                fields.retain(|(name, _)| name != "looked_at");
                Brief { rest: Tree::Object(fields), sentences: Vec::new() }
            }
            Origin::DryRun if self.is_for_reading() => briefs::of_dry_run(answer),
            Origin::Program | Origin::BuiltIn(..) | Origin::DryRun => {
                return sections::of_answer(answer, &reading.schema, options);
            }
        };
        let mut sections = Vec::new();
        if !rest.is_empty() || sentences.is_empty() {
            sections = sections::of_answer(&rest, &reading.schema, options)?;
        }
        if !sentences.is_empty() {
            let width = options.width.unwrap_or(usize::MAX);
            let lines = sentences.iter().flat_map(|sentence| wrapped(sentence, width));
            sections.push(Section::Text(lines.collect::<Vec<String>>().join("\n")));
        }
        Ok(sections)
    }

    /// Returns the answers of several contexts as text. `answers` has them under `data`, by context. In a
    /// table, their rows form one list.
    pub(crate) fn side_by_side(
        &self,
        answers: &Tree,
        reading: &Reading<'_>,
        screen: &Screen,
    ) -> Result<String, Failure> {
        let rows =
            Rows::side_by_side(answers.get("data").map_or_default(Tree::fields), &reading.schema);
        match self.output {
            Format::Json | Format::Yaml | Format::Toml => self.text(answers, reading, screen),
            Format::Jsonl => Ok(rows.items.iter().map(formats::json_line).collect()),
            Format::Name => Err(Failure::usage(
                "names are not unique among contexts; use --columns or `-o jsonl`",
            )),
            Format::Table | Format::Wide => self.tables(
                |options| sections::of_rows(rows, &reading.schema, options),
                reading,
                screen,
            ),
        }
    }

    /// Draws the sections that a function makes of an answer. If columns do not fit into the terminal, a note
    /// on standard error says so.
    fn tables<'a>(
        &self,
        sections: impl FnOnce(&TableOptions<'_>) -> Result<Vec<Section<'a>>, Failure>,
        reading: &Reading<'_>,
        screen: &Screen,
    ) -> Result<String, Failure> {
        let options = TableOptions {
            width: screen.width,
            is_wide: self.output == Format::Wide,
            has_plain_words: self.is_for_reading() && matches!(reading.origin, Origin::BuiltIn(..)),
            has_headers: !self.no_headers,
            has_colors: screen.has_colors,
            columns: &self.columns,
            now_ms: reading.now_ms,
            hidden: if reading.is_alone && self.columns.is_empty() {
                &CLUSTER_ONLY_PATHS
            } else {
                &[]
            },
            command: reading.command,
            dropped_columns: Cell::default(),
        };
        let text = table::draw(&sections(&options)?, &options);
        let count = options.dropped_columns.get();
        if count > 0 && !screen.is_repeated {
            let subject = if count == 1 { "column does" } else { "columns do" };
            say(format_args!("{count} more {subject} not fit; `-o wide` shows all"));
        }
        Ok(text)
    }

    /// Returns an event of a stream as text: as one line, or in YAML and TOML as a part of a document.
    ///
    /// # Errors
    ///
    /// The format cannot express the event.
    pub(crate) fn event(&self, event: &Tree, screen: &Screen) -> Result<String, Failure> {
        Ok(match self.output {
            Format::Json | Format::Jsonl => formats::json_line(event),
            Format::Yaml => harmless(format!("---\n{}", formats::yaml(event)?), screen),
            // Each event is a table `[[events]]`, so all events together are one valid document.
            Format::Toml => {
                harmless(formats::toml(&Tree::List(vec![event.clone()]), "events")? + "\n", screen)
            }
            Format::Name => {
                let row = Rows::new(std::slice::from_ref(event), any());
                row.ids().collect::<String>() + "\n"
            }
            Format::Table | Format::Wide => {
                let log_line =
                    event.get("data").and_then(|data| log::line(data, self.output == Format::Wide));
                log_line.unwrap_or_else(|| line::event(event) + "\n")
            }
        })
    }
}

/// Replaces the control characters of a document if the output is a terminal. A file gets the document
/// unchanged, so that it can be read back.
pub(crate) fn harmless(document: String, screen: &Screen) -> String {
    if screen.width.is_some() { plain_lines(&document) } else { document }
}
