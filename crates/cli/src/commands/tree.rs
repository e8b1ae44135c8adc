//! The commands for the operations of a catalogue: `<group> <operation>`, with a flag for each
//! parameter.

use arsenal_core::effect::Effect;
use clap::{
    Arg, ArgAction, Args as _, Command,
    builder::{PossibleValue, TypedValueParser},
    error::ErrorKind,
};

use super::{completion, experiment, flags::CommonFlags};
use crate::{
    catalogue::{Audience, Callers, Catalogue, Details, Kind, Operation, Parameter, Place},
    offer::SEARCH,
};

/// Short names of usual verbs, for groups that do not use them otherwise.
pub(super) const SHORT: [(&str, &str); 3] = [("list", "ls"), ("inspect", "get"), ("delete", "rm")];

/// Returns a command for each tag. Flags are only built for the operations of the tag `wanted`:
/// a command line names one operation, and there may be thousands.
pub(crate) fn groups(catalogue: &Catalogue, wanted: Option<&str>) -> Vec<Command> {
    let tags = catalogue.by_tag();
    let groups = tags.into_iter().map(|(tag, operations)| {
        let is_wanted = wanted.is_some_and(|wanted| kebab(wanted) == kebab(tag));
        let mut verbs: Vec<String> = operations.iter().map(|one| kebab(one.verb())).collect();
        let search = SEARCH
            .get()
            .filter(|_| tag == "experiment" && !verbs.iter().any(|verb| verb == "search"));
        verbs.extend(search.map(|_| String::from("search")));
        let missing_verbs: Vec<String> = operations
            .iter()
            .filter(|operation| operation.is_missing_there)
            .map(|operation| kebab(operation.verb()))
            .collect();
        let mut served_verbs = verbs.clone();
        served_verbs.retain(|verb| !missing_verbs.contains(verb));
        let commands = operations.iter().map(|operation| {
            let command = with_names(operation, &verbs, catalogue);
            if is_wanted { with_flags(command, &operation.details()) } else { command }
        });
        named(Command::new(kebab(tag)), tag)
            .about(served_verbs.join(", "))
            .hide(operations.iter().all(|operation| operation.is_missing_there))
            .subcommand_required(true)
            .arg_required_else_help(true)
            .subcommands(commands.chain(search.map(|offer| (offer.command)())))
    });
    groups.collect()
}

/// Returns a name as users type it on the command line, with hyphens.
pub(crate) fn kebab(name: &str) -> String {
    name.replace('_', "-")
}

/// Accepts the name as programs spell it, too.
fn named(command: Command, name: &str) -> Command {
    if name.contains('_') { command.alias(name.to_owned()) } else { command }
}

fn with_names(operation: &Operation, verbs: &[String], catalogue: &Catalogue) -> Command {
    let verb = operation.verb();
    let remark = match (operation.is_missing_there, catalogue.is_public_view()) {
        (false, _) => "",
        (true, true) => " (not for the public)",
        (true, false) => " (not on this server)",
    };
    let command = named(Command::new(kebab(verb)), verb)
        .about(format!("{}{remark}", operation.summary.trim_end_matches('.')));
    let short = SHORT.iter().find(|(long, _)| *long == verb);
    match short.filter(|(_, short)| !verbs.iter().any(|verb| verb == short)) {
        Some((_, short)) => command.visible_alias(*short),
        None => command,
    }
}

fn with_flags(command: Command, details: &Details) -> Command {
    let about = command.get_about().map(ToString::to_string).unwrap_or_default();
    let about = if details.is_deprecated { about + " (deprecated)" } else { about };
    let command = command.about(about.clone());
    let role = if details.access == "read" || details.callers.audience.is_open() {
        String::new()
    } else {
        format!(", role `{}`", details.access)
    };
    let call = format!("{} {}{role}", details.method, details.path);
    let description = flowing(&details.description);
    let callers = callers_in_words(&details.callers);
    let long = [about.as_str(), &description, &call, &callers];
    let long = long.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n");
    let own: Vec<Arg> = details.parameters.iter().filter_map(argument).collect();
    let taken: Vec<String> =
        own.iter().filter_map(|own| own.get_long().map(str::to_owned)).collect();
    let useless = useless(details);
    let common = CommonFlags::augment_args(Command::new("common"));
    let common = common.get_arguments().map(|arg| {
        let long = arg.get_long().unwrap_or_default().to_owned();
        let arg = arg
            .clone()
            .hide(useless.contains(&long.as_str()))
            .hide_short_help(is_rare(&long, details));
        let is_whole_body = long == "file" && details.parameter_at(Place::Raw).is_some();
        let arg = if is_whole_body {
            arg.help("The file to send; `-` reads standard input")
        } else {
            arg
        };
        // The parameters of an operation come first. The others are still there by a longer name.
        if taken.contains(&long) { arg.long(format!("arsenal-{long}")) } else { arg }
    });
    command.long_about(long).args(own).args(experiment::argument(details)).args(common)
}

/// Says who may call an operation and how, unless only operators may.
fn callers_in_words(callers: &Callers) -> String {
    let who = match (callers.audience, callers.schemes.is_empty()) {
        (Audience::Operators, _) => "",
        (Audience::Public, true) => "Everybody may call this.",
        (Audience::Public, false) => "Everybody may call this, also after signing in by a scheme:",
        (Audience::Callers, _) => "Callers sign in by a scheme:",
        (Audience::RunOwners, _) => "Callers reach only their own runs, and sign in by a scheme:",
    };
    let mut lines = vec![who.to_owned()];
    let width = callers.schemes.iter().map(|scheme| scheme.name.len()).max().unwrap_or_default();
    for scheme in &callers.schemes {
        let issuers: Vec<String> = scheme
            .issued_by
            .iter()
            .map(|name| format!("`{}`", kebab(name).replacen('.', " ", 1)))
            .collect();
        let way = if issuers.is_empty() {
            format!("`login --scheme {}`, with {}", scheme.name, scheme.credential_in_words())
        } else {
            issuers.join(" or ")
        };
        lines.push(format!("  {:width$}  {way}", scheme.name));
    }
    if !callers.scopes.is_empty() {
        lines.push(format!("They need these scopes: {}.", callers.scopes.join(", ")));
    }
    if !callers.issues.is_empty() {
        lines.push(String::from(
            "It signs you in: later commands use the credential of its answer.",
        ));
    }
    lines.join("\n").trim_start().to_owned()
}

/// True for flags that `-h` leaves out, so that the parameters remain in sight.
fn is_rare(long: &str, details: &Details) -> bool {
    let usual = ["output", "dry-run", "yes", "file", "watch", "all", "no-wait", "server", "save"];
    !(usual.contains(&long) || (long == "null" && details.method == "PATCH"))
}

/// Returns the common flags that make no difference for an operation, so that its help leaves them
/// out.
fn useless(details: &Details) -> Vec<&'static str> {
    // A read with a body, such as `clusters check`, has a dry run that checks the body.
    let is_read = details.effect() == Effect::Reads && !details.has_body();
    let has_schemes = !details.callers.schemes.is_empty();
    let has_json = details.body_formats.json
        && details.has_body()
        && details.parameter_at(Place::Raw).is_none();
    let rules = [
        ("node", details.is_served_alone()),
        ("simulated", details.is_served_alone()),
        ("null", !has_json),
        ("save", !details.has_raw_answer()),
        ("overwrite", !details.has_raw_answer()),
        ("include", details.responses.is_empty()),
        ("no-keep", details.callers.issues.is_empty()),
        ("credential-file", !has_schemes),
        ("scheme", !has_schemes),
        ("token-file", details.callers.audience.is_open()),
        ("file", !details.has_body()),
        (
            "secret",
            !details.has_body() && !details.parameters.iter().any(|parameter| parameter.is_secret),
        ),
        ("all", details.parameter("cursor").is_none()),
        ("skip-invalid", details.batched().is_none()),
        ("dry-run", is_read),
        ("yes", details.effect() != Effect::Destroys),
        ("watch", !details.is_repeatable()),
        ("all-contexts", !details.is_repeatable()),
        ("no-wait", !details.is_long),
        ("idempotency-key", !details.is_idempotent),
    ];
    rules.into_iter().filter(|(_, is_useless)| *is_useless).map(|(flag, _)| flag).collect()
}

/// Returns the name of a parameter among all arguments of a command.
pub(super) fn id(parameter: &Parameter) -> String {
    format!("{}={}", parameter.flag, parameter.name)
}

/// Returns the flag of a parameter, as users type it; the name of the argument for a path.
pub(crate) fn flag(parameter: &Parameter) -> String {
    match parameter.place {
        Place::Path => format!("<{}>", parameter.name.to_uppercase()),
        Place::Raw => String::from("--file"),
        Place::Query | Place::Header | Place::Cookie | Place::Field | Place::Body => {
            format!("--{}", parameter.flag)
        }
    }
}

fn argument(parameter: &Parameter) -> Option<Arg> {
    let arg = Arg::new(id(parameter)).help(help(parameter, true)).long_help(help(parameter, false));
    let arg = match parameter.place {
        // Undecoded bodies come from a file only.
        Place::Raw => return None,
        Place::Path => arg.required(true).value_name(parameter.name.to_uppercase()),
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

fn help(parameter: &Parameter, is_short: bool) -> String {
    let about = flowing(parameter.description.trim());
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
        remarks.push(range.clone());
    }
    if matches!(parameter.kind, Kind::List(_)) {
        remarks.push(String::from("repeatable"));
    }
    if !is_short {
        remarks.extend(Some(parameter.length.clone()).filter(|length| !length.is_empty()));
        remarks.extend(fields(&parameter.kind));
    }
    if let Some(default) = &parameter.default {
        remarks.push(format!("default: {default}"));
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
        assert_eq!(help(&tags, true), "The tags [repeatable]");
        assert_eq!(help(&tags, false), "The tags [repeatable] [1 to 8 items]");
    }

    #[test]
    fn every_operation_has_a_valid_command() {
        let catalogue = Catalogue::linked();
        for tag in catalogue.by_tag().keys() {
            Command::new("test").subcommands(groups(&catalogue, Some(tag))).debug_assert();
        }
    }
}
