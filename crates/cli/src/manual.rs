//! The manual page: the commands of the program, and every operation with its parameters.

use clap::Command;
use roff::{Roff, bold, italic, roman};

use crate::{
    catalogue::{Catalogue, Operation, Place},
    commands::flag,
    help::exit_codes,
};

/// The variables that commands read.
const VARIABLES: [(&str, &str); 10] = [
    ("ARSENAL_SERVER", "The address of a server or of a proxy"),
    ("ARSENAL_CONTEXT", "The name of a saved server"),
    ("ARSENAL_TOKEN", "The token"),
    ("ARSENAL_TOKEN_FILE", "A file with the token"),
    ("ARSENAL_CREDENTIAL", "The token, key or USER:PASSWORD of a caller of the program"),
    ("ARSENAL_CREDENTIAL_FILE", "A file with that credential"),
    ("ARSENAL_SCHEME", "The scheme by which that credential is sent"),
    ("ARSENAL_CA_FILE", "A file with certificates of authorities that are trusted, too"),
    ("ARSENAL_OUTPUT", "The format of results: table, wide, json, jsonl, yaml or name"),
    ("PAGER, NO_COLOR, HTTPS_PROXY, NO_PROXY", "As for other programs"),
];

/// Returns the page in the format of `man`.
pub(crate) fn page(program: &Command, catalogue: &Catalogue) -> String {
    let name = program.get_name().to_owned();
    let about = program.get_about().map_or_default(ToString::to_string);
    let mut roff = Roff::new();
    roff.control("TH", [name.as_str(), "1"]);
    roff.control("SH", ["NAME"]);
    roff.text([roman(format!("{name} - {about}"))]);
    roff.control("SH", ["SYNOPSIS"]);
    roff.text([bold(&name), roman(" "), italic("COMMAND")]);
    roff.control("br", []);
    roff.text([bold(&name), roman(" "), italic("GROUP OPERATION"), roman(" [OPTIONS]")]);
    roff.control("SH", ["COMMANDS"]);
    for command in program.get_subcommands().filter(|command| !command.is_hide_set()) {
        let about = command.get_about().map_or_default(ToString::to_string);
        roff.control("TP", []);
        roff.text([bold(command.get_name())]);
        roff.text([roman(about)]);
    }
    for (group, mut members) in catalogue.by_group() {
        members.retain(|member| !member.is_alias());
        if members.is_empty() {
            continue;
        }
        roff.control("SH", [format!("OPERATIONS: {group}").as_str()]);
        for member in members {
            describe(&mut roff, member.operation);
        }
    }
    roff.control("SH", ["ENVIRONMENT"]);
    for (name, meaning) in VARIABLES {
        roff.control("TP", []);
        roff.text([bold(name)]);
        roff.text([roman(meaning)]);
    }
    roff.control("SH", ["EXIT STATUS"]);
    for (code, meaning) in exit_codes(program, catalogue) {
        roff.control("TP", []);
        roff.text([bold(code.to_string())]);
        roff.text([roman(meaning)]);
    }
    roff.render()
}

fn describe(roff: &mut Roff, operation: &Operation) {
    let details = operation.details();
    let in_path = details.parameters.iter().filter(|parameter| parameter.place == Place::Path);
    let values = in_path.fold(String::new(), |values, parameter| values + " " + &flag(parameter));
    roff.control("TP", []);
    roff.text([bold(operation.command.to_string()), italic(values)]);
    roff.text([roman(&operation.summary)]);
    let others = details.parameters.iter().filter(|parameter| parameter.place != Place::Path);
    let flags: Vec<String> = others.map(flag).collect();
    if !flags.is_empty() {
        roff.control("br", []);
        roff.text([italic(flags.join(" "))]);
    }
}
