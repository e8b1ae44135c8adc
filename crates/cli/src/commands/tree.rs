//! The commands for the operations of a catalogue: `<group> <verb>`, with a flag for each parameter.

use arsenal_core::{effect::Effect, vocabulary::CommandName};
use clap::{Arg, Args as _, Command};

use super::{experiment, flags::CommonFlags, parameters};
use crate::{
    catalogue::{Audience, Callers, Catalogue, Details, NamedOperation, Operation, Place},
    help,
    losses::loss_by,
    offer::SEARCH,
};

/// Short names of usual verbs, for groups that do not use them otherwise.
pub(super) const SHORT: [(&str, &str); 3] = [("list", "ls"), ("inspect", "get"), ("delete", "rm")];

/// Returns a command for each first word of an operation's name. Flags are only built below the word `wanted`:
/// a command line names one operation, and there may be thousands.
pub(crate) fn groups(catalogue: &Catalogue, wanted: Option<&str>) -> Vec<Command> {
    let wanted = wanted.map(kebab);
    let group_command = |(word, members): (String, Vec<NamedOperation<'_>>)| {
        let builder = GroupBuilder {
            catalogue,
            members: &members,
            has_flags: wanted.as_ref() == Some(&word),
        };
        match members.as_slice() {
            [only] if only.name.verb.is_none() => {
                builder.operation_command(only).hide(only.operation.is_missing_there)
            }
            _ => builder.group_command(&word),
        }
    };
    catalogue.by_group().into_iter().map(group_command).collect()
}

/// Returns a name as users type it on the command line, with hyphens.
pub(crate) fn kebab(name: &str) -> String {
    name.replace('_', "-")
}

/// Builds the commands of the operations whose names begin with the same word.
struct GroupBuilder<'a> {
    catalogue: &'a Catalogue,
    members: &'a [NamedOperation<'a>],
    has_flags: bool,
}

impl GroupBuilder<'_> {
    /// Returns the command of the group, with all its operations.
    fn group_command(&self, word: &str) -> Command {
        let search = SEARCH.get().filter(|_| word == "experiment" && !self.has_verb("search"));
        let is_offered =
            |member: &&NamedOperation<'_>| !member.is_alias() && !member.operation.is_missing_there;
        let offered: Vec<&NamedOperation<'_>> = self.members.iter().filter(is_offered).collect();
        let has_own_operations = offered.iter().any(|member| !member.operation.is_built_in());
        let sentence = help::sentence_of_group(word).filter(|_| !has_own_operations);
        let about = match (sentence, self.members.first()) {
            (Some(sentence), _) => sentence.to_owned(),
            (None, Some(first)) if self.has_only_aliases() => {
                format!("Another name for commands such as `{}`", first.operation.command)
            }
            (None, _) => verbs_in_words(&offered),
        };
        let mut tags = self.members.iter().map(|member| member.operation.tag());
        let tag_with_underscore = tags.find(|tag| tag.contains('_') && kebab(tag) == word);
        let commands = self.members.iter().map(|member| self.operation_command(member));
        Command::new(word.to_owned())
            .aliases(tag_with_underscore.map(str::to_owned))
            .about(about)
            .hide(offered.is_empty())
            .subcommand_required(true)
            .arg_required_else_help(true)
            .subcommands(commands.chain(search.map(|offer| (offer.command)())))
    }

    /// Returns the command of one operation.
    fn operation_command(&self, member: &NamedOperation<'_>) -> Command {
        let NamedOperation { name: CommandName { group, verb, .. }, operation } = member;
        let word = verb.as_ref().unwrap_or(group);
        let remark = match (operation.is_missing_there, self.catalogue.is_public_view()) {
            (false, _) => "",
            (true, true) => " (not for the public)",
            (true, false) => " (not on this server)",
        };
        let summary = self.catalogue.with_commands_in(operation.summary.trim_end_matches('.'));
        let mut command = Command::new(word.clone())
            .about(format!("{summary}{remark}"))
            .hide(member.is_alias() && !self.has_only_aliases());
        // Programs spell the verb with underscores.
        if operation.verb().contains('_') && kebab(operation.verb()) == *word {
            command = command.alias(operation.verb().to_owned());
        }
        let short = SHORT.iter().find(|(long, short)| long == word && !self.has_verb(short));
        command = command.visible_aliases(short.map(|(_, short)| *short));
        if self.has_flags { with_flags(command, operation, self.catalogue) } else { command }
    }

    /// Returns true for a group that help leaves out. Its own help still lists its verbs.
    fn has_only_aliases(&self) -> bool {
        self.members.iter().all(NamedOperation::is_alias)
    }

    fn has_verb(&self, verb: &str) -> bool {
        self.members.iter().any(|member| member.name.verb.as_deref() == Some(verb))
    }
}

/// Returns the verbs of a group as a list with commas.
fn verbs_in_words(members: &[&NamedOperation<'_>]) -> String {
    let verbs: Vec<&str> =
        members.iter().filter_map(|member| member.name.verb.as_deref()).collect();
    verbs.join(", ")
}

fn with_flags(command: Command, operation: &Operation, catalogue: &Catalogue) -> Command {
    let details = &*operation.details();
    let about = command.get_about().map_or_default(ToString::to_string);
    let about = if details.is_deprecated { about + " (deprecated)" } else { about };
    let command = command.about(about.clone());
    let role = if details.access == "read" || details.callers.audience.is_open() {
        String::new()
    } else {
        format!(", role `{}`", details.access)
    };
    let call = format!("Operation {}: {} {}{role}", operation.name, details.method, details.path);
    let description = parameters::for_help(&details.description, catalogue, details);
    let callers = callers_in_words(&details.callers);
    let long = [about.as_str(), &description, &call, &callers];
    let long = long.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n");
    let own: Vec<Arg> = details
        .parameters
        .iter()
        .flat_map(|parameter| parameters::arguments(catalogue, details, parameter))
        .collect();
    let taken: Vec<String> =
        own.iter().filter_map(|own| own.get_long().map(str::to_owned)).collect();
    let useless = useless(operation, details);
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
fn useless(operation: &Operation, details: &Details) -> Vec<&'static str> {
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
        ("yes", details.effect() != Effect::Destroys && loss_by(operation).is_none()),
        ("watch", !details.is_repeatable()),
        ("all-contexts", !details.is_repeatable()),
        ("no-wait", !details.is_long),
        ("idempotency-key", !details.is_idempotent),
    ];
    rules.into_iter().filter(|(_, is_useless)| *is_useless).map(|(flag, _)| flag).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_operation_has_a_valid_command() {
        let catalogue = Catalogue::built_in();
        for group in catalogue.by_group().keys() {
            Command::new("test").subcommands(groups(&catalogue, Some(group))).debug_assert();
        }
    }
}
