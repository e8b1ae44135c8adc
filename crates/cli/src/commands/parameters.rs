//! The flags of an operation's parameters, with their help.

use clap::{
    Arg, ArgAction, Command,
    builder::{PossibleValue, TypedValueParser},
    error::ErrorKind,
};

use super::completion;
use crate::catalogue::{Catalogue, Details, Kind, Parameter, Place};
use crate::durations;

/// The endings by which the description of a duration names its unit. A flag that takes `30s` has no use for them.
const UNIT_PHRASES: [&str; 3] = [", in ms", ", in seconds", ", in minutes"];

/// Returns the name of a parameter among all arguments of a command.
pub(crate) fn id(parameter: &Parameter) -> String {
    format!("{}={}", parameter.flag, parameter.name)
}

/// Returns the name of a parameter's duration flag among all arguments of a command.
pub(super) fn duration_id(parameter: &Parameter) -> String {
    format!("duration of {}", parameter.name)
}

/// Returns the flag of a parameter, as users type it; the name of the argument for a path.
pub(crate) fn flag(parameter: &Parameter) -> String {
    match parameter.place {
        Place::Path => format!("<{}>", placeholder(parameter)),
        Place::Raw => String::from("--file"),
        Place::Query | Place::Header | Place::Cookie | Place::Field | Place::Body => {
            format!("--{}", parameter.duration_flag.as_ref().unwrap_or(&parameter.flag))
        }
    }
}

/// Returns the word that stands for the value of a parameter in the path.
fn placeholder(parameter: &Parameter) -> String {
    if parameter.names_actor() { String::from("ACTOR") } else { parameter.name.to_uppercase() }
}

/// Returns a description as the command line shows it: in flowing paragraphs, and with commands and flags where a built-in
/// operation names operations and parameters.
pub(super) fn for_help(description: &str, catalogue: &Catalogue, details: &Details) -> String {
    let mut text = catalogue.with_commands_in(&flowing(description.trim()));
    // A name of one word may also be a value, or a field of the answer.
    let is_unmistakable =
        |parameter: &&Parameter| details.is_built_in && parameter.name.contains('_');
    for parameter in details.parameters.iter().filter(is_unmistakable) {
        text = text.replace(&format!("`{}`", parameter.name), &format!("`{}`", flag(parameter)));
    }
    text
}

/// Returns the arguments that give a parameter its value. A duration of a built-in operation has two: the flag that takes
/// `30s`, and a hidden flag with the name of the parameter.
pub(super) fn arguments(
    catalogue: &Catalogue,
    details: &Details,
    parameter: &Parameter,
) -> Vec<Arg> {
    let Some(plain) = plain_argument(parameter) else { return Vec::new() };
    // The examples of these values are names of operations, and no commands.
    let takes_operation =
        parameter.name == "scopes" || parameter.values.as_deref() == Some("operation.list");
    let description = if takes_operation {
        flowing(parameter.description.trim())
    } else {
        for_help(&parameter.description, catalogue, details)
    };
    let with_help = |arg: Arg| {
        arg.help(help(parameter, &description, true)).long_help(help(
            parameter,
            &description,
            false,
        ))
    };
    let Some(flag) = &parameter.duration_flag else { return vec![with_help(plain)] };
    let duration = Arg::new(duration_id(parameter))
        .long(flag.clone())
        .value_name("DURATION")
        .help_heading("Parameters")
        .value_parser(durations::checked)
        .conflicts_with(id(parameter));
    vec![with_help(duration), plain.hide(true)]
}

/// Returns the argument that has the name of a parameter.
fn plain_argument(parameter: &Parameter) -> Option<Arg> {
    let arg = Arg::new(id(parameter));
    let arg = match parameter.place {
        // Undecoded bodies come from a file only.
        Place::Raw => return None,
        Place::Path => arg.required(true).value_name(placeholder(parameter)),
        Place::Query | Place::Header | Place::Cookie | Place::Field | Place::Body => {
            let arg = arg.long(parameter.flag.clone()).help_heading("Parameters");
            let is_other =
                parameter.name.replace('_', "-") == parameter.flag && parameter.name.contains('_');
            if is_other { arg.alias(parameter.name.clone()) } else { arg }
        }
    };
    let arg = arg.value_parser(Offered(choices(&parameter.kind))).allow_negative_numbers(true);
    let kind = &parameter.kind;
    let arg = if parameter.place == Place::Path { arg } else { arg.value_name(shown(kind)) };
    let is_switch = *kind == Kind::Boolean && parameter.place != Place::Path;
    let arg = if is_switch {
        arg.num_args(0..=1).require_equals(true).default_missing_value("true")
    } else if matches!(kind, Kind::List(_)) {
        arg.action(ArgAction::Append)
    } else {
        arg
    };
    Some(completion::offering(arg, parameter))
}

fn shown(kind: &Kind) -> &'static str {
    match kind {
        Kind::Any => "JSON",
        Kind::Boolean => "BOOL",
        Kind::Number { .. } => "NUMBER",
        Kind::Text | Kind::Word => "TEXT",
        Kind::File => "FILE",
        Kind::Choice(_) => "VALUE",
        Kind::List(item) => shown(item),
        Kind::Object(..) => "NAME=VALUE,…",
    }
}

fn choices(kind: &Kind) -> Vec<String> {
    match kind {
        Kind::Choice(texts) => texts.clone(),
        Kind::List(item) => choices(item),
        Kind::Any
        | Kind::Boolean
        | Kind::Number { .. }
        | Kind::Text
        | Kind::Word
        | Kind::File
        | Kind::Object(..) => Vec::new(),
    }
}

fn help(parameter: &Parameter, description: &str, is_short: bool) -> String {
    let mut about = description.to_owned();
    let unit = parameter.time_unit().filter(|_| parameter.duration_flag.is_some());
    if unit.is_some() {
        about = UNIT_PHRASES.iter().fold(about, |about, phrase| about.replace(phrase, ""));
    }
    let as_typed = |text: &str| match unit {
        Some(unit) => durations::with_units(text, unit),
        None => text.to_owned(),
    };
    let first = about.split_once(". ").or_else(|| about.split_once(".\n"));
    let about = first.filter(|_| is_short).map_or(about.as_str(), |(first, _)| first);
    let mut remarks = Vec::new();
    if parameter.is_required && parameter.place != Place::Path {
        remarks.push(String::from("required"));
    }
    if parameter.is_secret {
        remarks.push(format!("only as --secret {}[=FILE]", parameter.flag));
    }
    for field in &parameter.secret_fields {
        remarks.push(format!("{field}: --secret {}.{field}[=FILE]", parameter.flag));
    }
    if let Kind::Number { range } = &parameter.kind
        && !range.is_empty()
    {
        remarks.push(as_typed(range));
    }
    if matches!(parameter.kind, Kind::List(_)) {
        remarks.push(String::from("repeatable"));
    }
    if !is_short {
        remarks.extend(Some(parameter.length.clone()).filter(|length| !length.is_empty()));
        remarks.extend(fields(&parameter.kind));
    }
    if let Some(default) = &parameter.default {
        remarks.push(format!("default: {}", as_typed(default)));
    }
    let about = about.trim_end_matches('.').to_owned();
    remarks.iter().fold(about, |about, remark| about + " [" + remark + "]")
}

/// Returns the names of the fields of an object, or of the objects in a list.
fn fields(kind: &Kind) -> Option<String> {
    match kind {
        Kind::List(item) => fields(item),
        Kind::Object(fields, _) if !fields.is_empty() => {
            let names: Vec<&str> = fields.keys().map(String::as_str).collect();
            Some(format!("names: {}", names.join(", ")))
        }
        Kind::Any
        | Kind::Boolean
        | Kind::Number { .. }
        | Kind::Text
        | Kind::Word
        | Kind::File
        | Kind::Choice(_)
        | Kind::Object(..) => None,
    }
}

/// Joins the lines of each paragraph, so that the terminal can break them anew.
fn flowing(text: &str) -> String {
    let mut flowing = String::new();
    for line in text.lines() {
        let line = line.trim_end();
        // Lists and code keep their lines.
        let begins_anew =
            line.is_empty() || line.starts_with(['*', '-', ' ', '|']) || line.starts_with("```");
        let is_joined = !flowing.is_empty() && !flowing.ends_with('\n') && !begins_anew;
        flowing.push_str(if is_joined {
            " "
        } else if flowing.is_empty() || flowing.ends_with("\n\n") {
            ""
        } else {
            "\n"
        });
        flowing.push_str(line);
        if line.is_empty() {
            flowing.push('\n');
        }
    }
    flowing.trim_end().to_owned()
}

/// Accepts every text and offers some. The server alone judges values, so that there is one message
/// for each mistake, and all mistakes at once.
#[derive(Clone)]
struct Offered(Vec<String>);

impl TypedValueParser for Offered {
    type Value = String;

    fn parse_ref(
        &self,
        command: &Command,
        _: Option<&Arg>,
        value: &std::ffi::OsStr,
    ) -> Result<String, clap::Error> {
        let text = value.to_str().map(str::to_owned);
        text.ok_or_else(|| clap::Error::new(ErrorKind::InvalidUtf8).with_cmd(command))
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        if self.0.is_empty() {
            return None;
        }
        Some(Box::new(self.0.iter().map(PossibleValue::new)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paragraphs_flow_and_lists_do_not() {
        let text = "One\ntwo.\n\nThree:\n\n* a\n* b\nc";
        assert_eq!(flowing(text), "One two.\n\nThree:\n\n* a\n* b c");
    }

    #[test]
    fn the_help_of_a_flag_has_its_rules() {
        let list = Kind::List(Box::new(Kind::Text));
        let description = String::from("The tags.");
        let length = String::from("1 to 8 items");
        let tags = Parameter { kind: list, description, length, ..Parameter::default() };
        assert_eq!(help(&tags, &tags.description, true), "The tags [repeatable]");
        assert_eq!(help(&tags, &tags.description, false), "The tags [repeatable] [1 to 8 items]");
    }

    #[test]
    fn the_help_of_a_duration_has_units() {
        let wait = Parameter {
            name: String::from("wait_ms"),
            duration_flag: Some(String::from("wait")),
            description: String::from("The longest wait, in ms."),
            kind: Kind::Number { range: String::from("1 to 60000") },
            default: Some(String::from("4000")),
            ..Parameter::default()
        };
        assert_eq!(
            help(&wait, &wait.description, true),
            "The longest wait [1ms to 1m] [default: 4s]"
        );
    }
}
