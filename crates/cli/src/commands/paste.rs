//! Writes a request that a server suggests as a command that can be pasted into a shell.
//!
//! This is the inverse of `arguments`: the command must send exactly the suggested request, to the same
//! server. The values come from the server and may contain anything, so every word is quoted.

use std::{env, fmt::Write as _, iter};

use arsenal_core::path_template;
use clap::Command;
use percent_encoding::percent_decode_str;

use super::whole::words_of;
use crate::{
    catalogue::{Catalogue, Details, Kind, Operation, Place},
    durations,
    harmless::is_harmful,
    output::Tree,
    settings::ServerFlags,
};

/// Writes commands that go to the same server as the running command.
#[derive(Clone)]
pub(super) struct CommandWriter<'a> {
    /// The name of the program, as the user has typed it.
    pub(super) name: String,
    /// The command line of the program, without the commands of operations.
    pub(super) program: &'a Command,
    /// The operations of the server.
    pub(super) catalogue: &'a Catalogue,
    /// The flags with which the user has chosen the server.
    pub(super) server: ServerFlags,
    /// The other cluster to which the server passes the requests on.
    pub(super) cluster: Option<String>,
}

impl<'a> CommandWriter<'a> {
    /// Creates the writer of the running command.
    pub(super) fn new(
        program: &'a Command,
        catalogue: &'a Catalogue,
        server: &ServerFlags,
        cluster: Option<String>,
    ) -> Self {
        let typed_name = env::args_os().next().map(|typed| typed.to_string_lossy().into_owned());
        let name = typed_name.unwrap_or_else(|| program.get_name().to_owned());
        Self { name, program, catalogue, server: server.clone(), cluster }
    }

    /// Returns a command that is no operation, such as `logout`.
    pub(super) fn own_command(&self, words: &[&str]) -> String {
        let mut words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
        words.extend(self.server_flags(None));
        self.line(&words)
    }

    /// Returns the command of an operation, to which the user still adds its parameters.
    pub(super) fn without_parameters(&self, operation: &Operation) -> String {
        let mut words = words_of(self.program, operation);
        words.extend(self.server_flags(Some(&operation.details())));
        self.line(&words)
    }

    /// Returns the name of the program and these words, each quoted.
    fn line(&self, words: &[String]) -> String {
        let quoted_words: Vec<String> =
            iter::once(&self.name).chain(words).map(|word| shell_quoted(word)).collect();
        quoted_words.join(" ")
    }

    /// Returns the command for a suggestion in an answer: an object with `operation`, `method` and
    /// `path`, and perhaps with `body`, `cluster` and `context`.
    pub(super) fn suggested(&self, suggestion: &Tree) -> Option<String> {
        let field = |name: &str| suggestion.get(name).and_then(Tree::text);
        let mut writer = self.clone();
        if let Some(cluster) = field("cluster") {
            writer.cluster = Some(cluster.to_owned());
        }
        if let Some(context) = field("context") {
            writer.server.context = Some(context.to_owned());
        }
        let body = suggestion.get("body").map_or_default(Tree::fields);
        Some(writer.command(field("operation")?, (field("method")?, field("path")?), body))
    }

    /// Returns the command for a request of an operation. If the catalogue lacks the operation, or its
    /// flags cannot express the request, the command uses `api`.
    pub(super) fn command(
        &self,
        operation: &str,
        (method, address): (&str, &str),
        body: &[(String, Tree)],
    ) -> String {
        let words = self
            .operation_words(operation, address, body)
            .unwrap_or_else(|| self.api_words(method, address, body));
        self.line(&words)
    }

    /// Returns the words of the operation's own command, if that command can send the request.
    fn operation_words(
        &self,
        operation_name: &str,
        address: &str,
        body: &[(String, Tree)],
    ) -> Option<Vec<String>> {
        let operation = self.catalogue.get(operation_name)?;
        let details = operation.details();
        let (path, query) = address.split_once('?').unwrap_or((address, ""));
        let positionals = path_values(&details, path)?;
        let mut flags = parameter_flags(&details, query, body)?;
        flags.extend(self.server_flags(Some(&details)));

        let mut words = words_of(self.program, operation);
        if positionals.iter().any(|value| value.starts_with('-')) {
            // After `--`, a value that begins with a dash is not read as a flag.
            words.extend(flags);
            words.push(String::from("--"));
            words.extend(positionals);
        } else {
            words.extend(positionals);
            words.extend(flags);
        }
        Some(words)
    }

    /// Returns the words of the command `api`, which can send any request.
    fn api_words(&self, method: &str, address: &str, body: &[(String, Tree)]) -> Vec<String> {
        let mut words = vec![String::from("api"), method.to_owned(), address.to_owned()];
        for (name, value) in body {
            words.extend(flag_words("field", &format!("{name}={}", to_json(value))));
        }
        words.extend(self.server_flags(None));
        words
    }

    /// Returns the flags that choose the server, for the command of the operation with these details.
    fn server_flags(&self, details: Option<&Details>) -> Vec<String> {
        // If a parameter of the operation has the name of a common flag, the common flag gets a prefix.
        let flag_name = |name: &str| {
            let mut parameters = details.into_iter().flat_map(|details| &details.parameters);
            let is_taken = parameters.any(|parameter| parameter.flag == name);
            if is_taken { format!("arsenal-{name}") } else { name.to_owned() }
        };
        let ServerFlags { server, context, token_file, ca_file, simulated } = &self.server;
        let values = [
            ("server", server.clone()),
            ("context", context.clone()),
            ("cluster", self.cluster.clone()),
            ("token-file", token_file.as_ref().map(|file| file.display().to_string())),
            ("ca-file", ca_file.as_ref().map(|file| file.display().to_string())),
        ];
        let mut words = Vec::new();
        for (name, value) in values {
            if let Some(value) = value {
                words.extend(flag_words(&flag_name(name), &value));
            }
        }
        if let Some(is_simulated) = simulated {
            words.push(format!("--{}={is_simulated}", flag_name("simulated")));
        }
        words
    }
}

/// Returns the values of an operation's path parameters, in the order of the parameters. Returns `None`
/// if the path does not match the template of the operation.
fn path_values(details: &Details, path: &str) -> Option<Vec<String>> {
    if !path_template::matches(&details.path, path) {
        return None;
    }
    let in_path = details.parameters.iter().filter(|parameter| parameter.place == Place::Path);
    in_path
        .map(|parameter| {
            path_template::capture(&details.path, path, &parameter.name).map(percent_decoded)
        })
        .collect()
}

/// Returns the flags for the query and the body of a request. Returns `None` if a value has no parameter.
fn parameter_flags(details: &Details, query: &str, body: &[(String, Tree)]) -> Option<Vec<String>> {
    let mut words = Vec::new();
    for (name, text) in query.split('&').filter_map(|pair| pair.split_once('=')) {
        let value = Tree::Text(percent_decoded(&text.replace('+', " ")));
        words.extend(parameter_flag(details, Place::Query, &percent_decoded(name), &value)?);
    }
    for (name, value) in body.iter().filter(|(_, value)| *value != Tree::Null) {
        words.extend(parameter_flag(details, Place::Field, name, value)?);
    }
    Some(words)
}

/// Returns the words that give a value to the parameter with this place and name.
fn parameter_flag(
    details: &Details,
    place: Place,
    name: &str,
    value: &Tree,
) -> Option<Vec<String>> {
    let mut parameters = details.parameters.iter();
    let parameter =
        parameters.find(|parameter| parameter.place == place && parameter.name == name)?;
    // A flag that takes any JSON would read the text `5` as a number, so its texts keep their quotes.
    let takes_any_json = parameter.kind == Kind::Any && place == Place::Field;
    let text = match value.text() {
        Some(text) if !takes_any_json => text.to_owned(),
        Some(_) | None => with_commas(&parameter.kind, value).unwrap_or_else(|| to_json(value)),
    };
    if let Some(flag) = &parameter.duration_flag
        && let Some(unit) = parameter.time_unit()
        && let Ok(count) = text.parse()
    {
        return Some(flag_words(flag, &durations::spelled(count, unit)));
    }
    // A switch takes its value only after `=`.
    if parameter.kind == Kind::Boolean && text == "true" {
        Some(vec![format!("--{}", parameter.flag)])
    } else if parameter.kind == Kind::Boolean {
        Some(vec![format!("--{}={text}", parameter.flag)])
    } else {
        Some(flag_words(&parameter.flag, &text))
    }
}

/// Returns a list of simple words as people type it: `a,b`. Returns `None` for any other value.
fn with_commas(kind: &Kind, list: &Tree) -> Option<String> {
    let Kind::List(item_kind) = kind else { return None };
    let is_simple = |word: &&str| {
        !word.is_empty()
            && word.chars().all(|letter| letter.is_alphanumeric() || "-_.".contains(letter))
    };
    let items = list.items().filter(|items| !items.is_empty() && item_kind.is_without_commas())?;
    let words: Option<Vec<&str>> = items.iter().map(|item| item.text().filter(is_simple)).collect();
    Some(words?.join(","))
}

/// Returns a flag with its value. A value that begins with a dash is joined to the flag by `=`.
fn flag_words(name: &str, value: &str) -> Vec<String> {
    if value.starts_with('-') {
        vec![format!("--{name}={value}")]
    } else {
        vec![format!("--{name}"), value.to_owned()]
    }
}

/// Decodes a part of an address.
fn percent_decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// Returns a value as compact JSON.
fn to_json(value: &Tree) -> String {
    serde_json::to_string(value).unwrap_or_default()
}

/// Returns a word that a POSIX shell reads as exactly this text.
pub(crate) fn shell_quoted(word: &str) -> String {
    let needs_no_quotes =
        |letter: char| letter.is_ascii_alphanumeric() || "_-+=.,:/@%".contains(letter);
    // zsh expands a word that begins with `=` to the path of a program.
    if !word.is_empty() && !word.starts_with('=') && word.chars().all(needs_no_quotes) {
        return word.to_owned();
    }
    if !word.contains(is_harmful) {
        return format!("'{}'", word.replace('\'', r"'\''"));
    }
    // Control characters must not reach the terminal. In `$'…'`, the shell restores them from octal.
    let mut escaped = String::new();
    for byte in word.bytes() {
        if needs_no_quotes(byte.into()) {
            escaped.push(byte.into());
        } else {
            write!(escaped, "\\{byte:03o}").expect("a string takes all text");
        }
    }
    format!("$'{escaped}'")
}

#[cfg(test)]
mod tests {
    use arsenal_client::Request;
    use clap::FromArgMatches as _;
    use serde_json::json;

    use super::{
        super::{arguments, chosen, flags::CommonFlags, whole},
        *,
    };

    /// Returns the request that a command sends after a shell has read it.
    fn request_of(
        line: &str,
        catalogue: &Catalogue,
    ) -> (String, Option<serde_json::Value>, ServerFlags) {
        let script = format!("printf '%s\\0' {line}");
        let output = std::process::Command::new("bash").args(["-c", &script]).output().unwrap();
        let words = String::from_utf8(output.stdout).unwrap();
        let words: Vec<String> = words.split_terminator('\0').map(str::to_owned).collect();
        let whole = whole(&Command::new("arsenal"), catalogue, &words[1..]);
        let matches =
            whole.try_get_matches_from(&words).unwrap_or_else(|error| panic!("{line}: {error}"));
        let (operation, matches) = chosen(&Command::new("arsenal"), catalogue, &matches).unwrap();
        let flags = CommonFlags::from_arg_matches(matches).unwrap();
        let (request, body) =
            arguments::request(catalogue, &operation.details(), matches, &flags.request).unwrap();
        (request.path_and_query(), body.value, flags.server)
    }

    #[test]
    #[cfg(unix)]
    fn a_pasted_command_sends_the_suggested_request_for_any_name() {
        let program = Command::new("arsenal");
        let catalogue = Catalogue::built_in();
        let server =
            ServerFlags { context: Some(String::from("my shop")), ..ServerFlags::default() };
        let name = String::from("arsenal");
        let writer =
            CommandWriter { name, program: &program, catalogue: &catalogue, server, cluster: None };
        for name in
            ["job", "-y", "--help", "a b", "it's", "$(id) `id` *", "#2?/%+&", "é\u{1b}7\u{202e}'"]
        {
            let child = Request::get("/api/v1/supervisor/children/{name}/move").path("name", name);
            let failures = Request::get("/api/v1/cluster/failures").query("type", name);
            for (operation, request, body) in [
                ("supervisor.move_child", child, Some(json!({ "node": "b" }))),
                ("process.failures", failures, None),
                (
                    "trace.create",
                    Request::get("/api/v1/traces"),
                    Some(json!({ "type": name, "payloads": true })),
                ),
            ] {
                let path = request.path_and_query();
                let next =
                    json!({ "operation": operation, "method": "POST", "path": path, "body": body });
                let line = writer.suggested(&serde_json::from_value(next).unwrap()).unwrap();
                assert!(!line.contains(is_harmful), "{line}");
                assert_eq!(
                    request_of(&line, &catalogue),
                    (path, body, writer.server.clone()),
                    "{line}"
                );
            }
        }
        let unknown = writer.command("no.such", ("GET", "/api/v1/x?a=1&b=2"), &[]);
        assert_eq!(unknown, "arsenal api GET '/api/v1/x?a=1&b=2' --context 'my shop'");
    }
}
