//! Builds the request for an operation from its flags, its `--file` and its secrets.
//!
//! The body is returned beside the request, because the caller may still split it into batches. `body` encodes it.

use std::{fmt::Write as _, path::Path};

use arsenal_client::{Method, Request};
use arsenal_core::{
    address::past_fixed_route, cookies, media_types::BYTES_MEDIA_TYPE, path_template,
    sizes::json_length, vocabulary::TimeUnit,
};
use clap::ArgMatches;
use serde_json::{Map, Value, value::RawValue};

use super::{
    exact,
    file::{self, BodyFile, BodySource, ExpectedFile},
    flags::RequestFlags,
    lines::Document,
    nulls, parameters, secrets,
    upload::FileArgument,
    values,
};
use crate::{
    catalogue::{Catalogue, Details, Kind, Parameter, Place},
    durations,
    error::Failure,
};

/// The body that a request still needs.
pub(super) struct Body {
    /// The body; `None` if the request has no JSON body.
    pub(super) value: Option<Value>,
    /// The items of a list that is too long to be part of `value`.
    pub(super) long_list: Option<Vec<Box<RawValue>>>,
    /// The file that has given the body, if mistakes can be shown at its lines.
    pub(super) source: Option<BodySource>,
    /// The files to upload: as fields beside those of `value`, or one as the whole body.
    pub(super) files: Vec<FileArgument>,
}

/// The parts of a JSON body that flags have given.
#[derive(Default)]
struct BodyFlags {
    /// The values of the parameters that are fields of the body.
    fields: Map<String, Value>,
    /// The value of a parameter that is the whole body.
    whole: Option<Value>,
}

/// Returns the request for an operation, and the JSON body that the request still needs.
///
/// # Errors
///
/// A part of the path is empty, a flag has broken JSON or a secret, or the file of `--file` or a secret cannot be read.
pub(super) fn request(
    catalogue: &Catalogue,
    details: &Details,
    matches: &ArgMatches,
    flags: &RequestFlags,
) -> Result<(Request, Body), Failure> {
    let method = Method::from_bytes(details.method.as_bytes())
        .map_err(|error| Failure::failed(format!("{}: {error}", details.method)))?;
    let mut request = Request::new(method, route(catalogue, details, matches));
    let mut body_flags = BodyFlags::default();
    let mut files = Vec::new();
    for parameter in &details.parameters {
        let Some(texts) = typed_texts(details, parameter, matches) else { continue };
        if parameter.is_secret {
            return Err(secrets::typed(parameter, details));
        }
        let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
        // An empty segment would lead to another route, or to none.
        if parameter.place == Place::Path && last_of(&texts).is_empty() {
            return Err(Failure::usage(format!("{} is empty", parameters::flag(parameter))));
        }
        if flags.null.iter().any(|name| *name == parameter.name || *name == parameter.flag)
            && parameter.place == Place::Field
        {
            return Err(Failure::usage(format!(
                "give {} a value or null, not both",
                parameters::flag(parameter)
            )));
        }
        if parameter.place == Place::Field && parameter.kind.has_files() {
            for path in texts {
                files.push(FileArgument::new(parameter, Path::new(path))?);
            }
            continue;
        }
        refuse_broken_json(parameter, &texts)?;
        request = add_argument(request, &mut body_flags, parameter, &texts);
    }

    let mut body_file = None;
    match (details.parameter_at(Place::Raw), &flags.file) {
        (Some(upload), Some(path)) if upload.kind == Kind::File => {
            files.push(FileArgument::new(upload, path)?);
        }
        // The server would take the missing body for an empty file.
        (Some(upload), None) if upload.kind == Kind::File && upload.is_required => {
            return Err(Failure::usage("the operation needs a file; name it with `-f FILE`"));
        }
        (Some(raw), Some(path)) => {
            let bytes = file::read(path, details.body_bytes_max())?;
            request = request.raw(raw.media_type.as_deref().unwrap_or(BYTES_MEDIA_TYPE), bytes);
        }
        (None, Some(path)) => {
            body_file = Some((path, file::read_body(path, ExpectedFile { catalogue, details })?));
        }
        (_, None) => {}
    }
    let mut body = match body_file {
        Some((path, body_file)) => body_with_file(details, path, body_file, body_flags)?,
        None => Body {
            value: body_of_flags(details, body_flags),
            long_list: None,
            source: None,
            files: Vec::new(),
        },
    };
    if let Some(value) = &mut body.value {
        durations::count_in_body(value, details);
    }
    nulls::add(&mut body.value, details, &flags.null)?;
    let (request, value) = secrets::add((request, body.value), details, &flags.secret)?;
    Ok((with_request_options(request, flags), Body { value, files, ..body }))
}

/// Returns the texts that the command line has for a parameter. A duration with a unit becomes the number that the
/// parameter takes.
fn typed_texts(
    details: &Details,
    parameter: &Parameter,
    matches: &ArgMatches,
) -> Option<Vec<String>> {
    let ids = [parameters::id(parameter), parameters::duration_id(parameter)];
    let texts = ids.iter().find_map(|id| matches.try_get_many::<String>(id).ok().flatten())?;
    let unit = parameter.time_unit().or_else(|| unit_of_threshold(details, parameter, matches));
    let as_sent = |text: &String| {
        let count = unit.and_then(|unit| durations::count(text, unit));
        count.map_or_else(|| text.clone(), |count| count.to_string())
    };
    Some(texts.map(as_sent).collect())
}

/// Returns the unit of a value of `threshold set`, if the threshold is a duration, as `handling_ms` is.
fn unit_of_threshold(
    details: &Details,
    parameter: &Parameter,
    matches: &ArgMatches,
) -> Option<TimeUnit> {
    let is_level =
        details.is_built_in && ["warning", "critical"].contains(&parameter.name.as_str());
    let name = details.parameter("name").filter(|_| is_level)?;
    let threshold = matches.try_get_one::<String>(&parameters::id(name)).ok().flatten()?;
    TimeUnit::of(threshold)
}

/// Adds a cookie to a request.
pub(super) fn with_cookie(request: Request, name: &str, value: &str) -> Request {
    request.header("Cookie", format_args!("{name}={}", cookies::encode(value)))
}

/// Refuses a body that is too large for its operation.
///
/// The server would refuse the body, too. But it closes the connection in the middle of a large body, and
/// its answer can be lost with the connection.
pub(super) fn refuse_large(details: &Details, body: &Value) -> Result<(), Failure> {
    let Some(bytes_max) = details.body_limit else { return Ok(()) };
    let bytes = json_length(body);
    if bytes > bytes_max {
        return Err(Failure::usage(format!(
            "the body has {bytes} bytes as JSON, and may have {bytes_max}; nothing was sent"
        )));
    }
    Ok(())
}

/// Returns the path template of an operation.
///
/// A value can equal a fixed segment of another route, or end as `{name}.csv` does. That route would then get the
/// request. Such a value is filled in here, in a spelling that the other route does not match.
fn route(catalogue: &Catalogue, details: &Details, matches: &ArgMatches) -> String {
    let value_of = |name: &str| {
        let mut in_path =
            details.parameters.iter().filter(|parameter| parameter.place == Place::Path);
        let parameter = in_path.find(|parameter| parameter.name == name)?;
        matches.try_get_one::<String>(&parameters::id(parameter)).ok().flatten()
    };
    let names = path_template::segments(&details.path).filter_map(path_template::Segment::name);
    let values: Vec<(&str, &String)> =
        names.filter_map(|name| Some((name, value_of(name)?))).collect();
    let mut template = details.path.clone();
    for (name, value) in &values {
        let capture = format!("{{{name}}}");
        if catalogue.hides(details, &capture, value) {
            template = template.replace(&capture, &past_fixed_route(value));
        }
    }
    let filled = values
        .iter()
        .fold(Request::get(&template), |request, (name, value)| request.path(name, value));
    // The client refuses `.` and `..`, but would not recognise them in another spelling.
    let has_dots = values.iter().any(|(_, value)| [".", ".."].contains(&value.as_str()));
    if has_dots || !catalogue.diverts(details, &filled.path_and_query()) {
        return template;
    }
    path_template::fill(&details.path, |_, name| {
        value_of(name).map_or_default(|value| wholly_encoded(value))
    })
}

/// Returns a text with an escape for each byte, so that it matches no fixed text of any route.
fn wholly_encoded(text: &str) -> String {
    text.bytes().fold(String::new(), |mut encoded, byte| {
        write!(encoded, "%{byte:02X}").expect("a string takes all text");
        encoded
    })
}

/// Refuses a text that begins like a JSON object or array, but is not valid JSON. Sent as a text, it would
/// get an error that does not mention the syntax, or no error at all.
fn refuse_broken_json(parameter: &Parameter, texts: &[&str]) -> Result<(), Failure> {
    if !matches!(parameter.kind, Kind::Any | Kind::Object(..) | Kind::List(_)) {
        return Ok(());
    }
    for text in texts.iter().filter(|text| text.trim_start().starts_with(['{', '['])) {
        if let Err(error) = exact::json(text) {
            let flag = parameters::flag(parameter);
            let hint = file::lookalike_hint(text, error.line());
            return Err(Failure::usage(format!("{flag} is not valid JSON: {error}{hint}")));
        }
    }
    Ok(())
}

/// Puts the texts of one flag where its parameter belongs: into the request, or into `body`.
fn add_argument(
    mut request: Request,
    body: &mut BodyFlags,
    parameter: &Parameter,
    texts: &[&str],
) -> Request {
    let Parameter { name, kind, .. } = parameter;
    match parameter.place {
        Place::Path => request = request.path(name, last_of(texts)),
        Place::Header => request = request.header(name, text_items(texts, kind).join(",")),
        Place::Cookie => request = with_cookie(request, name, &text_items(texts, kind).join(",")),
        Place::Query => {
            for item in text_items(texts, kind) {
                request = request.query(name, item);
            }
        }
        Place::Field => {
            body.fields.insert(name.clone(), json_value(texts, kind));
        }
        Place::Body => body.whole = Some(json_value(texts, kind)),
        // A raw body comes only from `--file`.
        Place::Raw => {}
    }
    request
}

/// Returns the last text of a flag. If a flag that takes one value is repeated, the last value wins.
fn last_of<'a>(texts: &[&'a str]) -> &'a str {
    texts.last().copied().unwrap_or_default()
}

/// Returns the value of a flag for the body.
fn json_value(texts: &[&str], kind: &Kind) -> Value {
    if matches!(kind, Kind::List(_)) {
        values::list(texts, kind)
    } else {
        values::value(last_of(texts), kind)
    }
}

/// Returns the values of a flag for a query or a header: each item of a list, or else the single value.
fn text_items(texts: &[&str], kind: &Kind) -> Vec<String> {
    if !matches!(kind, Kind::List(_)) {
        return texts.last().map(|&text| text.to_owned()).into_iter().collect();
    }
    let Value::Array(items) = values::list(texts, kind) else { return Vec::new() };
    let to_text =
        |item: Value| if let Value::String(text) = item { text } else { item.to_string() };
    items.into_iter().map(to_text).collect()
}

/// Returns the JSON body of a command without a file.
fn body_of_flags(details: &Details, BodyFlags { fields, whole }: BodyFlags) -> Option<Value> {
    // An operation whose parameters are fields needs an object, even if no flag was given.
    let has_fields = details.parameter_at(Place::Field).is_some();
    whole.or_else(|| has_fields.then_some(Value::Object(fields)))
}

/// Returns the body that the file at `path` and the flags give together.
fn body_with_file(
    details: &Details,
    path: &Path,
    BodyFile { content, text }: BodyFile,
    BodyFlags { fields, whole }: BodyFlags,
) -> Result<Body, Failure> {
    if whole.is_some() {
        return Err(Failure::usage("give the body as a flag or as a file, not as both"));
    }
    let mut value = content.value;
    // A secret that the file does not have comes from a flag of its own.
    let secrets = details.parameters.iter().filter(|parameter| parameter.is_secret);
    let other_secrets = secrets.map(|secret| &secret.name).filter(|name| value.get(name).is_none());
    let fields_from_flags = fields.keys().chain(other_secrets).cloned().collect();

    if let Value::Object(fields_of_file) = &mut value {
        // A flag replaces the field of the same name in the file.
        fields_of_file.extend(fields);
    } else if !fields.is_empty() {
        return Err(Failure::usage("the file is not an object, so flags cannot change it"));
    }
    let source = text.map(|text| BodySource {
        document: Document::new(path, value.clone(), text),
        fields_from_flags,
    });
    if let Some(source) = &source
        && file::takes_rule(details)
    {
        source.document.refuse_empty_keys()?;
    }
    Ok(Body { value: Some(value), long_list: content.long_list, source, files: Vec::new() })
}

/// Adds the options that every operation has: the dry run, the idempotency key and the time limit.
fn with_request_options(mut request: Request, flags: &RequestFlags) -> Request {
    if flags.dry_run {
        request = request.dry_run();
    }
    if let Some(key) = &flags.idempotency_key {
        request = request.header("Idempotency-Key", key);
    }
    if let Some(timeout) = flags.timeout {
        request = request.timeout(timeout);
    }
    request
}
