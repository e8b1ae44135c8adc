//! Reads the secret values of a request from files or from a prompt (`--secret`).
//!
//! A secret must not be a word of the command: those are kept in the history of the shell, and other users
//! see them in the list of processes.

use std::{
    io::{self, IsTerminal as _},
    path::Path,
};

use arsenal_client::Request;
use arsenal_core::{plain_text::plain_text, sizes::SETTINGS_BYTES_MAX};
use console::Term;
use serde_json::{Map, Value};

use super::{arguments::with_cookie, file::read, values};
use crate::{
    catalogue::{Details, Kind, Parameter, Place},
    error::Failure,
    harmless::plain,
};

/// The places of the parameters that `--secret` can fill. Paths and queries appear in logs.
const SECRET_PLACES: [Place; 4] = [Place::Header, Place::Cookie, Place::Field, Place::Body];

/// Adds the values of `--secret` to a request and its body. In a terminal, the function also asks for each
/// required secret that is still missing.
///
/// # Errors
///
/// A name matches no parameter, a file cannot be read, or there is nobody to ask.
pub(super) fn add(
    (mut request, mut body): (Request, Option<Value>),
    details: &Details,
    flag_values: &[String],
) -> Result<(Request, Option<Value>), Failure> {
    let mut secrets = Vec::new();
    for flag_value in flag_values {
        secrets.push(SecretInput::parse(flag_value, details)?);
    }
    if has_terminal() {
        let missing = missing(details, body.as_ref(), &secrets);
        secrets.extend(missing);
    }
    for secret in secrets {
        if secret.parameter.place == Place::Header {
            request = request.header(&secret.parameter.name, secret.read()?);
        } else if secret.parameter.place == Place::Query {
            request = request.query(&secret.parameter.name, secret.read()?);
        } else if secret.parameter.place == Place::Cookie {
            request = with_cookie(request, &secret.parameter.name, &secret.read()?);
        } else {
            // The place is looked up first, so that nobody types a secret that is then refused.
            let place = secret.place_in(body.get_or_insert_default())?;
            *place = values::value(&secret.read()?, secret.kind());
        }
    }
    Ok((request, body))
}

/// Returns the prompts for the required secrets that neither the body nor `--secret` gives.
fn missing<'a>(
    details: &'a Details,
    body: Option<&Value>,
    given: &[SecretInput<'_>],
) -> Vec<SecretInput<'a>> {
    let mut prompts = Vec::new();
    for parameter in &details.parameters {
        let given = || given.iter().filter(|secret| secret.parameter == parameter);
        if parameter.is_secret {
            if parameter.is_required && !is_in_body(parameter, body) && given().next().is_none() {
                prompts.push(SecretInput::prompt_for(parameter, None));
            }
            continue;
        }
        // Without the object, the user has not yet said whose secret it is.
        let object = body.and_then(|body| body.get(&parameter.name)?.as_object());
        let Some(object) = object.filter(|_| parameter.place == Place::Field) else { continue };
        for field in &parameter.secret_fields {
            let is_given =
                given().any(|secret| secret.steps.first().is_none_or(|step| step == field));
            if !is_given && !object.contains_key(field) {
                prompts.push(SecretInput::prompt_for(parameter, Some(field)));
            }
        }
    }
    prompts
}

/// Returns true if the body of a request has a value for a parameter already, such as from `--file`.
fn is_in_body(parameter: &Parameter, body: Option<&Value>) -> bool {
    body.is_some_and(|body| parameter.place == Place::Body || body.get(&parameter.name).is_some())
}

/// Returns the failure for a secret that was typed as the value of its flag.
pub(super) fn typed(parameter: &Parameter, details: &Details) -> Failure {
    // If the operation has a parameter `secret` of its own, the common flag has another name.
    let is_flag_taken = details.parameters.iter().any(|other| other.flag == "secret");
    let flag = if is_flag_taken { "--arsenal-secret" } else { "--secret" };
    let name = &parameter.flag;
    Failure::usage(format!(
        "--{name} is secret, and others can read a command line; use `{flag} {name}=FILE`, or \
         `{flag} {name}` to be asked"
    ))
}

/// The source and the destination of one secret: the parsed form of `--secret NAME[=FILE]`.
struct SecretInput<'a> {
    /// The name as the user wrote it, such as `arguments.password`.
    name: &'a str,
    /// The parameter that the name begins with.
    parameter: &'a Parameter,
    /// The fields and indexes that lead to the secret inside of the parameter.
    steps: Vec<&'a str>,
    /// The file with the secret; `None` if the user is asked.
    file: Option<&'a str>,
}

impl<'a> SecretInput<'a> {
    /// Parses a value of `--secret`. The failure does not quote the value, which may by mistake be the
    /// secret itself.
    fn parse(flag_value: &'a str, details: &'a Details) -> Result<Self, Failure> {
        let (name, file) = match flag_value.split_once('=') {
            Some((name, file)) => (name, Some(file)),
            None => (flag_value, None),
        };
        for parameter in &details.parameters {
            // A query takes a secret only if its contract prescribes that.
            if (SECRET_PLACES.contains(&parameter.place) || parameter.is_secret)
                && let Some(steps) = steps_within(parameter, name)
            {
                return Ok(Self { name, parameter, steps, file });
            }
        }
        Err(Failure::usage(
            "--secret takes NAME or NAME=FILE; NAME begins with a parameter of the body or a header",
        ))
    }

    /// Returns the input that asks the user for a whole parameter, or for one of its fields.
    fn prompt_for(parameter: &'a Parameter, field: Option<&'a str>) -> Self {
        let name = field.unwrap_or(&parameter.name);
        Self { name, parameter, steps: field.into_iter().collect(), file: None }
    }

    /// Reads the secret from its file, or asks the user for it.
    fn read(&self) -> Result<String, Failure> {
        let name = plain(self.name);
        let Some(file) = self.file else { return ask(&name) };
        // The failure does not name the file: `password=hunter2` has the secret in its place.
        let unreadable = || Failure::usage(format!("cannot read the file for `{name}` as text"));
        let bytes = read(Path::new(file), SETTINGS_BYTES_MAX).map_err(|_with_path| unreadable())?;
        let text = plain_text(&bytes).map_err(|_error| unreadable())?;
        // Editors and `echo` add a line break, which is no part of the secret.
        let text = text.strip_suffix("\r\n").or_else(|| text.strip_suffix('\n')).unwrap_or(&text);
        if text.is_empty() {
            // An empty file is what remains of a failed `command > file`, and hardly ever the secret.
            return Err(Failure::usage(format!("the file for `{name}` is empty")));
        }
        Ok(text.to_owned())
    }

    /// Returns the place of the secret in a body, and creates the objects on the way to that place.
    fn place_in<'b>(&self, body: &'b mut Value) -> Result<&'b mut Value, Failure> {
        let is_field = self.parameter.place == Place::Field;
        let field_name = is_field.then_some(self.parameter.name.as_str());
        let mut place = body;
        for step in field_name.iter().chain(&self.steps) {
            place = step_into(place, step).ok_or_else(|| {
                Failure::usage(format!("the request has no place `{}`", self.name))
            })?;
        }
        Ok(place)
    }

    /// Returns the kind of value that the schema expects at the place of the secret. If the schema does not
    /// say, the kind is text, so that a password of digits does not become a number.
    fn kind(&self) -> &Kind {
        let mut kind = &self.parameter.kind;
        for step in &self.steps {
            let inner_kind = match kind {
                Kind::List(item) => Some(&**item),
                Kind::Object(fields, others) => fields.get(*step).or(others.as_deref()),
                Kind::Any
                | Kind::Boolean
                | Kind::Number { .. }
                | Kind::Text
                | Kind::Word
                | Kind::File
                | Kind::Choice(_) => None,
            };
            let Some(inner_kind) = inner_kind else { return &Kind::Text };
            kind = inner_kind;
        }
        if *kind == Kind::Any { &Kind::Text } else { kind }
    }
}

/// Returns the steps that a name takes inside of a parameter: `["password"]` for `arguments.password`.
/// Returns `None` if the name does not begin with the name or the flag of the parameter.
pub(super) fn steps_within<'a>(parameter: &Parameter, name: &'a str) -> Option<Vec<&'a str>> {
    let rest = name.strip_prefix(&parameter.name).or_else(|| name.strip_prefix(&parameter.flag))?;
    if rest.is_empty() {
        return Some(Vec::new());
    }
    Some(rest.strip_prefix('.')?.split('.').collect())
}

/// Returns an item of a list or a field of an object. A missing field is created, but a missing item is not.
pub(super) fn step_into<'a>(value: &'a mut Value, step: &str) -> Option<&'a mut Value> {
    if value.is_null() {
        *value = Map::new().into();
    }
    if value.is_array() {
        return value.get_mut(step.parse::<usize>().ok()?);
    }
    Some(value.as_object_mut()?.entry(step).or_insert(Value::Null))
}

/// Asks for a secret in the terminal, without echo. No handler of Ctrl-C is installed yet, so that key ends
/// the program while it waits.
fn ask(name: &str) -> Result<String, Failure> {
    if !has_terminal() {
        return Err(Failure::usage(format!(
            "there is no terminal to ask for `{name}`; write {name}=FILE"
        )));
    }
    let terminal = Term::stderr();
    match terminal.write_str(&format!("{name}: ")).and_then(|()| terminal.read_secure_line()) {
        Ok(line) if !line.is_empty() => Ok(line),
        Ok(_) | Err(_) => Err(Failure::usage(format!("no value for `{name}`; nothing ran"))),
    }
}

/// Returns true if there is a terminal both for the prompt and for the answer.
pub(super) fn has_terminal() -> bool {
    io::stdin().is_terminal() && io::stderr().is_terminal()
}

#[cfg(test)]
mod tests {
    use std::assert_matches;

    use serde_json::json;

    use super::*;

    #[test]
    fn the_secret_field_of_an_object_is_asked_for_unless_it_is_given() {
        let name = String::from("user");
        let secret_fields = vec![String::from("password")];
        let user = Parameter {
            flag: name.clone(),
            name,
            place: Place::Field,
            secret_fields,
            ..Parameter::default()
        };
        let details = Details { parameters: vec![user], ..Details::default() };
        let asked = |body: Value, given: &[SecretInput<'_>]| -> Vec<Vec<&str>> {
            missing(&details, Some(&body), given).into_iter().map(|secret| secret.steps).collect()
        };
        let from_file = [SecretInput::parse("user.password=file", &details).unwrap()];
        assert_eq!(asked(json!({ "user": { "email": "a" } }), &[]), [["password"]]);
        assert_matches!(asked(json!({ "user": { "email": "a" } }), &from_file)[..], []);
        assert_matches!(asked(json!({ "user": { "password": "p" } }), &[])[..], []);
        assert_matches!(asked(json!({}), &[])[..], []);
    }
}
