//! Results on standard output, in the format that the user wants. Everything else that people should
//! know goes to standard error.

mod line;
mod rows;
mod screen;
mod table;
mod tree;

use std::{cell::Cell, collections::BTreeMap};

use clap::{Args, ValueEnum};

pub(crate) use line::plain;
pub(crate) use rows::{is_empty, listed};
pub(crate) use screen::{Screen, say, write, write_bytes};
pub(crate) use tree::Tree;

use self::rows::Section;
use crate::error::{Exit, Failure};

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
    /// Only these columns, by the names of their fields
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

/// The look of tables.
#[derive(Debug, Default)]
pub(crate) struct Look {
    /// The width of the terminal, if the output is one.
    pub(crate) width: Option<usize>,
    pub(crate) is_wide: bool,
    pub(crate) has_headers: bool,
    pub(crate) has_colors: bool,
    pub(crate) columns: Vec<String>,
    /// The number of columns that did not fit into the terminal.
    pub(crate) hidden_columns: Cell<usize>,
}

impl Look {
    /// Returns a text in the style of a heading.
    fn heading(&self, text: &str) -> String {
        if !self.has_colors {
            return text.to_owned();
        }
        let style = anstyle::Style::new().bold();
        format!("{style}{text}{style:#}")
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
    /// A column does not exist.
    pub(crate) fn text(&self, answer: &Tree, screen: &Screen) -> Result<String, Failure> {
        match self.output {
            Format::Json => Ok(lines(&serde_json::to_string_pretty(answer))),
            Format::Yaml => {
                let text = serde_saphyr::to_string(answer);
                Ok(lines(&text))
            }
            Format::Toml => as_toml(answer),
            Format::Jsonl => {
                let rows = rows::lines(answer);
                Ok(rows.iter().map(|row| lines(&serde_json::to_string(row))).collect())
            }
            Format::Name => {
                let rows = rows::lines(answer);
                Ok(rows.iter().filter_map(rows::id).map(|id| id + "\n").collect())
            }
            Format::Table | Format::Wide => self.tables(answer, screen),
        }
    }

    fn tables(&self, answer: &Tree, screen: &Screen) -> Result<String, Failure> {
        let sections = rows::sections(answer);
        let sections = if self.columns.is_empty() { sections } else { self.named(sections)? };
        let look = Look {
            width: screen.width,
            is_wide: self.output == Format::Wide,
            has_headers: !self.no_headers,
            has_colors: screen.has_colors,
            columns: self.columns.clone(),
            hidden_columns: Cell::default(),
        };
        let text = table::draw(&sections, &look);
        if look.hidden_columns.get() > 0 && !screen.is_repeated {
            let count = look.hidden_columns.get();
            say(format_args!("{count} more columns do not fit; `-o wide` shows them"));
        }
        Ok(text)
    }

    /// Returns only what the user has named: columns of tables, and fields.
    fn named(&self, sections: Vec<Section>) -> Result<Vec<Section>, Failure> {
        let is_unknown = |name: &&String| !sections.iter().any(|section| section.has(name));
        let known: Vec<&str> = sections.iter().flat_map(Section::names).collect();
        // The columns of an empty list are unknown.
        let has_empty = known.is_empty() || sections.iter().any(Section::has_empty_list);
        match self.columns.iter().find(is_unknown) {
            Some(name) if !has_empty => {
                Err(Failure::usage(format!("no column `{name}`; there are {}", known.join(", "))))
            }
            _ => Ok(sections.into_iter().filter_map(|it| it.only(&self.columns)).collect()),
        }
    }

    /// Returns an event of a stream as one line; as a document in YAML.
    pub(crate) fn event(&self, event: &Tree) -> String {
        match self.output {
            Format::Json | Format::Jsonl => lines(&serde_json::to_string(event)),
            Format::Yaml => format!("---\n{}", lines(&serde_saphyr::to_string(event))),
            // Together, they are one document with a list.
            Format::Toml => {
                let events = [("events", [event])];
                lines(&toml::to_string(&BTreeMap::from(events))) + "\n"
            }
            Format::Name => rows::id(event).unwrap_or_default() + "\n",
            Format::Table | Format::Wide => line::event(event) + "\n",
        }
    }
}

/// Returns an answer as TOML, in which everything has a name.
///
/// # Errors
///
/// The answer is neither an object nor a list.
fn as_toml(answer: &Tree) -> Result<String, Failure> {
    let text = match answer {
        Tree::Object(_) => toml::to_string_pretty(answer),
        Tree::List(_) => toml::to_string_pretty(&BTreeMap::from([("items", answer)])),
        Tree::Null | Tree::Boolean(_) | Tree::Number(_) | Tree::Text(_) => {
            return Err(Failure::new(Exit::Failed, "TOML has no single values; use `-o json`"));
        }
    };
    text.map(|text| lines::<()>(&Ok(text))).map_err(|error| {
        Failure::new(Exit::Failed, format!("this answer does not fit into TOML: {error}"))
    })
}

/// Returns a text that ends with one line break. Everything that came as JSON can be written.
fn lines<E>(text: &Result<String, E>) -> String {
    let text = text.as_deref().unwrap_or_default();
    format!("{}\n", text.trim_end_matches('\n'))
}
