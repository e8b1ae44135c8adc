//! An operation as the command line needs it, whether the program or a server described it.

use std::borrow::Cow;

use arsenal_core::{
    effect::Effect,
    registry::Registry,
    spec::OperationSpec,
    vocabulary::{CommandName, TimeUnit, duration_flag},
};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{answer::AnswerSchema, callers::Callers, kind::Kind, linked, responses::Response};

/// An operation that can be called.
#[derive(Clone, Debug)]
pub(crate) struct Operation {
    /// The name, `<tag>.<verb>`.
    pub name: String,
    /// The words that name the operation on the command line.
    pub command: CommandName,
    /// The first line of the operation's description.
    pub summary: String,
    /// The parameters, or where they come from.
    details: Source,
    /// True if the server has no such operation.
    pub is_missing_there: bool,
}

#[derive(Clone, Debug)]
enum Source {
    /// Linked into this program. Schemas are only computed for the operations that are looked at.
    Linked(&'static OperationSpec),
    Served(Box<Details>),
}

/// The size limit of a body if the server names no limit. It is the limit of a restore, the largest built-in body.
const DEFAULT_BODY_BYTES_MAX: usize = 64 << 20;

/// Everything about an operation but its name and summary.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties")]
pub(crate) struct Details {
    /// The rest of the description.
    pub description: String,
    /// The HTTP method.
    pub method: String,
    /// The path template.
    pub path: String,
    /// Further path templates.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// The role that an operator needs. It says nothing about an open operation.
    pub access: String,
    /// The callers that the operation admits, with their schemes.
    pub callers: Callers,
    /// The effect that the operation declares; empty if it follows from the method and the role.
    pub declared_effect: String,
    /// The encodings in which the operation takes the fields of its body.
    pub body_formats: BodyFormats,
    /// The responses of a success; none if the operation returns a plain value, a run or events.
    pub responses: Vec<Response>,
    /// The time limit in ms.
    pub timeout_ms: u64,
    /// The size limit of the body; absent if the server does not tell it.
    #[serde(default)]
    pub body_limit: Option<usize>,
    /// True for an operation of Arsenal itself, and false for one of the user's program.
    pub is_built_in: bool,
    /// True if the operation answers with a stream of events.
    pub is_stream: bool,
    /// True if a repeated request can be recognised by its key.
    pub is_idempotent: bool,
    /// True if clients should stop using the operation.
    pub is_deprecated: bool,
    /// True if the operation answers with a run, and continues.
    pub is_long: bool,
    /// True if the server is a node of a cluster; `None` if the server has not described the operation.
    pub has_cluster: Option<bool>,
    /// The schema of the answer.
    pub answer: AnswerSchema,
    /// The parameters.
    pub parameters: Vec<Parameter>,
}

/// The encodings in which an operation takes the fields of its body.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct BodyFormats {
    /// `application/json`.
    pub json: bool,
    /// `application/x-www-form-urlencoded`.
    pub form: bool,
    /// `multipart/form-data`.
    pub multipart: bool,
}

impl Default for BodyFormats {
    fn default() -> Self {
        Self { json: true, form: false, multipart: false }
    }
}

/// A parameter of an operation.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Parameter {
    /// The name in requests.
    pub name: String,
    /// The name of the parameter's flag. Parameters in two parts of a request may have the same name.
    pub flag: String,
    /// The flag that takes the value as a duration with a unit. If there is one, help leaves `flag` out.
    pub duration_flag: Option<String>,
    /// The part of the request that contains the value.
    pub place: Place,
    /// The description.
    pub description: String,
    /// The kind of values that the parameter takes.
    pub kind: Kind,
    /// The length of a text or a list, such as `1 to 40 characters`; empty if it has no limit.
    #[serde(default)]
    pub length: String,
    /// True if a request without this parameter is refused.
    pub is_required: bool,
    /// True if the value must not be on a command line.
    #[serde(default)]
    pub is_secret: bool,
    /// The fields of an object that are secret and required, such as the `password` of a `user`.
    pub secret_fields: Vec<String>,
    /// The value that applies if the parameter is left out.
    pub default: Option<String>,
    /// A value that shows how the parameter is written.
    pub example: Option<String>,
    /// The operation that lists the possible values.
    pub values: Option<String>,
    /// The media type of a body that is not JSON.
    pub media_type: Option<String>,
    /// The fields that identify an item of a list that may be sent in batches; empty for other parameters.
    #[serde(default)]
    pub batch_key: Vec<String>,
}

/// The part of a request that contains a value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Place {
    /// A segment of the path.
    Path,
    /// The query.
    #[default]
    Query,
    /// A header.
    Header,
    /// A cookie.
    Cookie,
    /// A field of the body.
    Field,
    /// The whole JSON body, which is no object with known fields.
    Body,
    /// The whole body, which need not be JSON.
    Raw,
}

/// Gives each parameter a flag of its own.
pub(super) fn with_flags(mut parameters: Vec<Parameter>, callers: &Callers) -> Vec<Parameter> {
    let mut taken: Vec<String> = vec![String::from("help")];
    for parameter in &mut parameters {
        // Scripts rely on `--covertext` for `coverText` in the operations that could always be written.
        let name = if callers.audience.is_open() {
            with_words_apart(&parameter.name)
        } else {
            parameter.name.clone()
        };
        let flag = name.replace('_', "-").to_ascii_lowercase();
        let place = match parameter.place {
            // Parameters in the path have no flag.
            Place::Path => continue,
            Place::Query => "query",
            Place::Header => "header",
            Place::Cookie => "cookie",
            Place::Field | Place::Body | Place::Raw => "body",
        };
        parameter.flag = if taken.contains(&flag) { format!("{place}-{flag}") } else { flag };
        taken.push(parameter.flag.clone());
    }
    parameters
}

/// Gives the durations of a built-in operation the flags that are named without a unit.
pub(super) fn with_duration_flags(mut details: Details) -> Details {
    if !details.is_built_in {
        return details;
    }
    for parameter in &mut details.parameters {
        parameter.duration_flag = duration_flag(&parameter.name).map(str::to_owned);
    }
    details
}

impl Parameter {
    /// Returns true if the parameter of a built-in operation takes the id or the name of an actor.
    pub(crate) fn names_actor(&self) -> bool {
        self.name == "pid" && self.values.as_deref() == Some("process.list")
    }

    /// Returns the unit, if the parameter is a number that counts a duration.
    pub(crate) fn time_unit(&self) -> Option<TimeUnit> {
        TimeUnit::of(&self.name).filter(|_| matches!(self.kind, Kind::Number { .. }))
    }
}

/// Puts a hyphen before each capital that follows a small letter.
fn with_words_apart(name: &str) -> String {
    let mut apart = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && apart.ends_with(|last: char| last.is_ascii_lowercase()) {
            apart.push('-');
        }
        apart.push(letter);
    }
    apart
}

impl Operation {
    /// Describes an operation of this program.
    pub(crate) fn linked(spec: &'static OperationSpec) -> Self {
        Self {
            name: spec.name.to_owned(),
            command: CommandName::spelled_like(spec.name),
            summary: spec.summary.to_owned(),
            details: Source::Linked(spec),
            is_missing_there: false,
        }
    }

    /// Describes an operation of a server.
    pub(crate) fn served(name: String, summary: String, details: Details) -> Self {
        let command = CommandName::spelled_like(&name);
        let details = Source::Served(Box::new(details));
        Self { name, command, summary, details, is_missing_there: false }
    }

    /// Returns true for an operation of Arsenal itself, without computing its schemas.
    pub(crate) fn is_built_in(&self) -> bool {
        match &self.details {
            Source::Linked(spec) => spec.is_built_in(),
            Source::Served(details) => details.is_built_in,
        }
    }

    /// Returns everything else about the operation.
    pub(crate) fn details(&self) -> Cow<'_, Details> {
        match &self.details {
            Source::Linked(spec) => Cow::Owned(linked::details(spec)),
            Source::Served(details) => Cow::Borrowed(details),
        }
    }

    /// Returns the callers of the operation, without computing its schemas.
    pub(crate) fn callers(&self) -> Cow<'_, Callers> {
        match &self.details {
            Source::Linked(spec) => Cow::Owned(Callers::linked(spec)),
            Source::Served(details) => Cow::Borrowed(&details.callers),
        }
    }

    /// Returns the path templates that have this method.
    pub(super) fn templates(&self, method: &str) -> Vec<&str> {
        match &self.details {
            Source::Linked(spec) if spec.method.as_str() == method => {
                spec.aliases.iter().copied().chain([spec.path]).collect()
            }
            Source::Served(details) if details.method == method => {
                details.aliases.iter().chain([&details.path]).map(String::as_str).collect()
            }
            Source::Linked(_) | Source::Served(_) => Vec::new(),
        }
    }

    /// Returns the schema of the answer. A server of an earlier release does not say how its answers are
    /// shown, but this program may have the same built-in operation.
    pub(crate) fn answer_schema(&self, details: &Details) -> Value {
        let is_silent = matches!(self.details, Source::Served(_)) && !details.answer.is_annotated();
        let mut same = Registry::linked().filter(|spec| spec.name == self.name);
        let own = same.find(|spec| is_silent && spec.is_built_in()).map(linked::answer);
        own.as_ref().unwrap_or(&details.answer).parsed()
    }

    /// Returns the part of the name before the dot.
    pub(crate) fn tag(&self) -> &str {
        self.name.split_once('.').map_or("", |(tag, _)| tag)
    }

    /// Returns the part of the name behind the dot.
    pub(crate) fn verb(&self) -> &str {
        self.name.split_once('.').map_or(&self.name, |(_, verb)| verb)
    }
}

impl Details {
    /// Returns true if the server has described the operation, and has no cluster.
    pub(crate) fn is_served_alone(&self) -> bool {
        self.has_cluster == Some(false)
    }

    /// Returns the effect of the operation.
    pub(crate) fn effect(&self) -> Effect {
        Effect::parse(&self.declared_effect)
            .unwrap_or_else(|| Effect::of(&self.method, &self.access))
    }

    /// Returns true if the operation only reads, and answers at once with something to print.
    pub(crate) fn is_repeatable(&self) -> bool {
        self.effect() == Effect::Reads
            && !self.is_stream
            && !self.is_long
            && !self.may_return_file()
    }

    /// Returns true if an answer may be a file, which is saved.
    pub(crate) fn may_return_file(&self) -> bool {
        self.responses.iter().any(Response::may_be_file)
    }

    /// Returns true if `--save` can save an answer: it is a file or a text.
    pub(crate) fn has_raw_answer(&self) -> bool {
        self.responses.iter().any(Response::has_raw_body)
    }

    /// Returns the response that the operation declares for a status.
    pub(crate) fn response(&self, status: u16) -> Option<&Response> {
        self.responses.iter().find(|response| response.status == status)
    }

    /// Returns the first parameter in this part of the request.
    pub(crate) fn parameter_at(&self, place: Place) -> Option<&Parameter> {
        self.parameters.iter().find(|parameter| parameter.place == place)
    }

    /// Returns true if a request has a body.
    pub(crate) fn has_body(&self) -> bool {
        let in_body = [Place::Field, Place::Body, Place::Raw];
        self.parameters.iter().any(|parameter| in_body.contains(&parameter.place))
    }

    /// Returns the list in the body that may be sent in batches.
    pub(crate) fn batched(&self) -> Option<&Parameter> {
        let mut fields = self.parameters.iter().filter(|parameter| parameter.place == Place::Field);
        fields.find(|field| self.body_formats.json && !field.batch_key.is_empty())
    }

    /// Returns the largest body that the operation takes.
    pub(crate) fn body_bytes_max(&self) -> usize {
        self.body_limit.unwrap_or(DEFAULT_BODY_BYTES_MAX)
    }

    /// Returns the parameter with this name.
    pub(crate) fn parameter(&self, name: &str) -> Option<&Parameter> {
        self.parameters.iter().find(|parameter| parameter.name == name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_parameter_has_a_flag_of_its_own() {
        let parameter =
            |name: &str, place| Parameter { name: name.to_owned(), place, ..Parameter::default() };
        let all = [
            parameter("name", Place::Path),
            parameter("name", Place::Query),
            parameter("name", Place::Field),
            parameter("X-Trace", Place::Header),
            parameter("help", Place::Query),
        ];
        let flags: Vec<String> =
            with_flags(all.to_vec(), &Callers::default()).into_iter().map(|one| one.flag).collect();
        assert_eq!(flags, ["", "name", "body-name", "x-trace", "query-help"]);
    }

    #[test]
    fn the_words_of_a_name_in_camel_case_are_parted() {
        assert_eq!(
            ["coverText", "ETag", "userID"].map(with_words_apart),
            ["cover-Text", "ETag", "user-ID"]
        );
    }
}
