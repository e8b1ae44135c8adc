//! The first page of the help: the program's own commands, then those of Arsenal by job.

use clap::Command;

use super::{
    has_cluster,
    sections::{SECTIONS, Section},
};
use crate::{
    catalogue::Catalogue,
    output::{OutputFlags, Screen},
    wrapping::wrapped,
};

/// The number of columns of a screen.
const WIDTH: usize = 80;

/// The number of lines of a screen. Only the program's own commands can make the first page longer.
const HEIGHT: usize = 40;

/// The label of the line that names the further commands of a section.
const FURTHER: &str = "also";

/// The amount of detail on the page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Extent {
    /// As much as fits on a screen: `--help`.
    OneScreen,
    /// Each command with its sentence, and each group with its verbs: `help all`.
    AllCommands,
}

/// Returns the page for a command line with all its commands.
pub(crate) fn overview(whole: &Command, catalogue: &Catalogue, extent: Extent) -> String {
    let page = Page::new(whole, catalogue, extent);
    let with_all_sentences = page.text(false);
    if extent == Extent::AllCommands || with_all_sentences.lines().count() <= HEIGHT {
        return with_all_sentences;
    }
    page.text(true)
}

/// The facts from which the page is written.
struct Page<'a> {
    whole: &'a Command,
    /// The commands and groups of the user's program.
    of_program: Vec<&'a Command>,
    extent: Extent,
    /// The width of the column of names.
    name_width: usize,
    has_colors: bool,
}

impl<'a> Page<'a> {
    fn new(whole: &'a Command, catalogue: &Catalogue, extent: Extent) -> Self {
        let visible = || whole.get_subcommands().filter(|command| !command.is_hide_set());
        let groups = catalogue.by_group();
        let is_of_program = |command: &&Command| {
            let name = command.get_name();
            let mut members = groups.get(name).into_iter().flatten();
            let is_group = command.has_subcommands();
            let has_own_operation = members.any(|member| {
                !member.operation.is_built_in() && !member.operation.is_missing_there
            });
            let mut listed = SECTIONS.iter().flat_map(|section| [section.main, section.further]);
            (is_group && has_own_operation) || !listed.any(|names| names.contains(&name))
        };
        Self {
            whole,
            of_program: visible().filter(is_of_program).collect(),
            extent,
            name_width: visible().map(|command| command.get_name().len()).max().unwrap_or_default(),
            has_colors: Screen::of(&OutputFlags::default()).has_colors,
        }
    }

    /// Returns the page. If `is_condensed`, the further commands of each section share a line.
    fn text(&self, is_condensed: bool) -> String {
        let name = self.whole.get_name();
        let about = self.whole.get_about().map_or_default(ToString::to_string);
        let mut paragraphs =
            vec![format!("{about}\n{} {name} COMMAND [ARGUMENTS]", self.heading("Usage:"))];
        if !self.of_program.is_empty() {
            let rows = self.of_program.iter().map(|command| self.row_of(command)).collect();
            paragraphs.push(self.paragraph("Commands of the program", rows));
        }
        for section in &SECTIONS {
            let rows = self.rows_of(section, is_condensed);
            if !rows.is_empty() {
                paragraphs.push(self.paragraph(section.title, rows));
            }
        }
        paragraphs.push(self.footer());
        paragraphs.join("\n\n") + "\n"
    }

    /// Returns the rows for those commands of a section that this program has.
    fn rows_of(&self, section: &Section, is_condensed: bool) -> Vec<String> {
        let mut rows: Vec<String> =
            self.present(section.main).iter().map(|command| self.row_of(command)).collect();
        let further = self.present(section.further);
        if is_condensed && further.len() > 1 {
            let names: Vec<&str> = further.iter().map(|command| command.get_name()).collect();
            let lines = wrapped(&format!("{FURTHER}: {}", names.join(", ")), WIDTH - 2);
            rows.push(format!("  {}", lines.join("\n  ")));
        } else {
            rows.extend(further.iter().map(|command| self.row_of(command)));
        }
        rows
    }

    /// Returns the commands of Arsenal with these names, as far as the program has them.
    fn present(&self, names: &[&str]) -> Vec<&'a Command> {
        let is_of_program = |command: &Command| {
            self.of_program.iter().any(|own| own.get_name() == command.get_name())
        };
        let commands = names.iter().filter_map(|name| self.whole.find_subcommand(name));
        commands.filter(|command| !command.is_hide_set() && !is_of_program(command)).collect()
    }

    /// Returns the name of a command with its sentence.
    fn row_of(&self, command: &Command) -> String {
        let text_width = WIDTH.saturating_sub(self.name_width + 4);
        let about = command.get_about().map_or_default(ToString::to_string);
        let mut lines = wrapped(&about, text_width);
        let visible = command.get_subcommands().filter(|verb| !verb.is_hide_set());
        let verbs = visible.map(Command::get_name).collect::<Vec<&str>>().join(", ");
        // A group of the program has its verbs in place of a sentence.
        if self.extent == Extent::AllCommands && !verbs.is_empty() && verbs != about {
            let verb_lines = wrapped(&verbs, text_width.saturating_sub(2));
            lines.extend(verb_lines.iter().map(|line| format!("  {line}")));
        }
        let line_break = format!("\n{:1$}", "", self.name_width + 4);
        format!("  {:1$}  {2}", command.get_name(), self.name_width, lines.join(&line_break))
    }

    fn paragraph(&self, title: &str, mut rows: Vec<String>) -> String {
        rows.insert(0, self.heading(&format!("{title}:")));
        rows.join("\n")
    }

    /// Returns the lines that lead to more help.
    fn footer(&self) -> String {
        let name = self.whole.get_name();
        let default_command = if has_cluster(self.whole) { "dev" } else { "serve" };
        let default_note = match self.whole.find_subcommand(default_command) {
            Some(_) => format!(" Without a command, `{default_command}` runs."),
            None => String::new(),
        };
        format!(
            "`{name} COMMAND --help` has examples.{default_note}\n\
             More: `{name} help all`, `{name} help exit-codes`, `{name} --version`."
        )
    }

    fn heading(&self, text: &str) -> String {
        if !self.has_colors {
            return text.to_owned();
        }
        let style = anstyle::Style::new().bold().underline();
        format!("{style}{text}{style:#}")
    }
}
