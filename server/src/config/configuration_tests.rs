//! Generates the tables of settings in `docs/configuration.md` from the flags and their help texts.

use arsenal_service::settings::{CONFIG, INSECURE_BIND, variable};
use clap::{Arg, Command, CommandFactory as _};

use crate::{command_line::CommandLine, docs_tables};

/// The columns of a table. A column without content is left out.
const COLUMNS: [&str; 5] = ["Flag", "Variable", "Key", "Default", "Meaning"];

type Row = [String; COLUMNS.len()];

/// Returns a section for a command, if it has flags, and sections for its subcommands.
fn sections(name: &str, command: &Command) -> String {
    let rows: Vec<Row> = command.get_arguments().map(|flag| row(name, flag)).collect();
    let own = if rows.is_empty() {
        String::new()
    } else {
        let about = command.get_about().map_or_default(ToString::to_string);
        format!("\n### `{name}`\n\n{about}.\n\n{}", table(&rows))
    };
    command
        .get_subcommands()
        .fold(own, |text, inner| text + &sections(&format!("{name} {}", inner.get_name()), inner))
}

fn table(rows: &[Row]) -> String {
    let is_used = |column: &usize| rows.iter().any(|row| !row[*column].is_empty());
    let used: Vec<usize> = (0..COLUMNS.len()).filter(is_used).collect();
    let line = |row: &Row| {
        let cells: Vec<&str> = used.iter().map(|column| row[*column].as_str()).collect();
        format!("| {} |\n", cells.join(" | "))
    };
    let head = line(&COLUMNS.map(str::to_owned)) + "|" + &"---|".repeat(used.len()) + "\n";
    rows.iter().map(line).fold(head, |text, row| text + &row)
}

fn row(command: &str, flag: &Arg) -> Row {
    let name = flag.get_long().expect("every flag has a long name");
    let (variable, key) = if command == "arsenal serve" {
        ((name != INSECURE_BIND).then(|| variable(name)), (name != CONFIG).then_some(name))
    } else {
        (flag.get_env().map(|name| name.to_string_lossy().into_owned()), None)
    };
    let help = flag.get_help().map_or_default(ToString::to_string);
    let (text, default) = help
        .strip_suffix(']')
        .and_then(|help| help.split_once(" [default: "))
        .unwrap_or((&help, ""));
    [
        code(&spelled(name, flag)),
        code(&variable.unwrap_or_default()),
        code(key.unwrap_or_default()),
        default_of(flag, default),
        formatted(first_sentence(text)),
    ]
}

/// Returns the flag with its value: `name NAME`, or `join ADDRESS,…` if it accepts several values.
fn spelled(name: &str, flag: &Arg) -> String {
    let value = flag.get_value_names().and_then(|names| names.first());
    match value.filter(|_| flag.get_action().takes_values()) {
        Some(value) if flag.get_value_delimiter().is_some() => format!("--{name} {value},…"),
        Some(value) => format!("--{name} {value}"),
        None => format!("--{name}"),
    }
}

/// Returns the default of a flag; `stated` is the default that its help text names.
fn default_of(flag: &Arg, stated: &str) -> String {
    if flag.is_required_set() {
        return String::from("required");
    }
    if !flag.get_action().takes_values() {
        return code("false");
    }
    match flag.get_default_values().first() {
        Some(value) => code(&value.to_string_lossy()),
        None if stated.contains(' ') => formatted(stated),
        None => code(stated),
    }
}

/// Returns the first sentence, without the note that a flag accepts several values: the first
/// column shows that.
fn first_sentence(text: &str) -> &str {
    let sentence = text.split(". ").next().unwrap_or_default();
    sentence.split("; may be given several times").next().unwrap_or_default()
}

/// Formats flags and placeholders within a text as code.
fn formatted(text: &str) -> String {
    let is_code = |word: &str| word.starts_with("--") || word.contains('<');
    let words = text.split(' ').map(|word| if is_code(word) { code(word) } else { word.into() });
    words.collect::<Vec<_>>().join(" ")
}

fn code(text: &str) -> String {
    if text.is_empty() { String::new() } else { format!("`{text}`") }
}

#[test]
fn every_setting_is_in_the_manual() {
    let sections = sections("arsenal", &CommandLine::command());
    docs_tables::check("configuration.md", "configuration", &sections);
}
