//! The arguments of a request without their secrets, as the audit and other records may show them.

use std::{
    collections::BTreeMap,
    ptr,
    sync::{Arc, Mutex, PoisonError},
};

use serde_json::{Map, Value};

use crate::shown::{Shown, close};
use crate::{
    arguments::Arguments,
    context::NodeParts,
    extensions::HIDDEN,
    hiding::Secrets,
    openapi::input_schema,
    spec::{Location, OperationSpec, Parameter},
};

/// A way to hide secrets in arguments whose schema allows any JSON, such as the arguments of a blueprint.
///
/// The crate that knows the real schemas of such arguments submits it to `inventory`.
#[derive(Debug)]
pub struct NestedSecrets {
    /// Hides the secrets in the arguments of an operation.
    pub hide: fn(&OperationSpec, &mut Value),
    /// Returns the names of the members, at any depth, outside of which `hide` changes nothing.
    pub members: fn(&OperationSpec) -> &'static [&'static str],
}

/// The places of the secrets in the input of one operation, found in advance.
struct InputSecrets {
    secrets: Secrets,
    /// The parameters of the path and the query, each with true if it has a secret.
    in_address: Vec<(&'static Parameter, bool)>,
    /// The bodies that have nothing to hide; `None` if the arguments always take the longer way.
    plain_body: Option<PlainBody>,
}

/// The bodies of an operation that can be copied.
struct PlainBody {
    /// The name of the parameter that is the whole body; `None` if each member is a parameter.
    parameter: Option<&'static str>,
    shown: Shown,
}

inventory::collect!(NestedSecrets);

/// Returns the arguments of a request, valid or not, as one object by the names of the parameters.
///
/// Secrets are `***`, and so are parts of a value that its schema does not describe. Unknown parameters, raw bodies and
/// bodies that are not JSON are left out. Values of the path and the query are texts. Needs no runtime.
pub fn arguments_without_secrets(
    _node: &NodeParts,
    spec: &'static OperationSpec,
    arguments: Arguments<'_>,
) -> Value {
    let mut redacted = Value::Object(arguments_outside_address(spec, arguments));
    let input = secrets_of(spec);
    input.secrets.hide(&mut redacted);
    for nested in inventory::iter::<NestedSecrets> {
        (nested.hide)(spec, &mut redacted);
    }
    if let Value::Object(fields) = &mut redacted {
        // These are added after the hiding. In the address, a single text may stand for a list, which the schema of the
        // list does not describe.
        for (name, shown) in input.shown_in_address(arguments) {
            fields.insert(name.to_owned(), shown);
        }
    }
    redacted
}

/// Appends the JSON of [`arguments_without_secrets`] to a buffer, several times as fast, if this is an HTTP request whose body
/// has nothing to hide. Otherwise it returns false, and leaves the buffer as it was.
pub fn copy_plain_arguments(
    spec: &'static OperationSpec,
    arguments: Arguments<'_>,
    buffer: &mut Vec<u8>,
) -> bool {
    let length = buffer.len();
    let is_copied = secrets_of(spec).copy(arguments, buffer).is_some();
    if !is_copied {
        buffer.truncate(length);
    }
    is_copied
}

impl InputSecrets {
    fn of(spec: &'static OperationSpec) -> Self {
        let secrets = Secrets::new(input_schema(spec));
        let parameters = spec.parameters.iter();
        let in_address = parameters
            .filter(|parameter| matches!(parameter.location, Location::Path | Location::Query))
            .map(|parameter| (parameter, secrets.are_in_field(parameter.name)))
            .collect();
        Self { plain_body: PlainBody::of(spec, &secrets), in_address, secrets }
    }

    /// Returns the arguments in the path and the query by their names, as they are shown.
    fn shown_in_address(
        &self,
        arguments: Arguments<'_>,
    ) -> impl Iterator<Item = (&'static str, Value)> {
        self.in_address.iter().filter_map(move |(parameter, is_secret)| {
            let texts = arguments.texts(parameter)?;
            Some((parameter.name, if *is_secret { HIDDEN.into() } else { texts }))
        })
    }

    fn copy(&self, arguments: Arguments<'_>, buffer: &mut Vec<u8>) -> Option<()> {
        let Arguments::Http { body, .. } = arguments else { return None };
        self.plain_body.as_ref()?.copy_members(body, buffer)?;
        for (name, shown) in self.shown_in_address(arguments) {
            push_name(buffer, name)?;
            serde_json::to_writer(&mut *buffer, &shown).ok()?;
            buffer.push(b',');
        }
        close(buffer, b'}');
        Some(())
    }
}

impl PlainBody {
    fn of(spec: &OperationSpec, secrets: &Secrets) -> Option<Self> {
        let at = |location| {
            spec.parameters.iter().filter(move |parameter| parameter.location == location)
        };
        if at(Location::Header).chain(at(Location::RawBody)).next().is_some() {
            return None;
        }
        let mut input = secrets.shown();
        for nested in inventory::iter::<NestedSecrets> {
            input.remove_fields((nested.members)(spec));
        }
        let mut fields = input.fields?;
        if let Some(whole) = at(Location::WholeBody).next() {
            let (_, shown) = fields.into_iter().find(|(name, _)| name == whole.name)?;
            return Some(Self { parameter: Some(whole.name), shown });
        }
        fields.retain(|(name, _)| at(Location::Body).any(|parameter| parameter.name == name));
        Some(Self { parameter: None, shown: Shown { fields: Some(fields), ..Shown::default() } })
    }

    /// Begins an object with the arguments of a body, each followed by a comma.
    fn copy_members(&self, body: &[u8], buffer: &mut Vec<u8>) -> Option<()> {
        match self.parameter {
            _ if body.is_empty() => buffer.push(b'{'),
            Some(name) => {
                buffer.push(b'{');
                push_name(buffer, name)?;
                self.shown.copy(body, buffer)?;
                buffer.push(b',');
            }
            None => {
                self.shown.copy(body, buffer)?;
                // This fails for the body `null`.
                buffer.pop_if(|last| *last == b'}')?;
                if buffer.last() != Some(&b'{') {
                    buffer.push(b',');
                }
            }
        }
        Some(())
    }
}

fn push_name(buffer: &mut Vec<u8>, name: &str) -> Option<()> {
    serde_json::to_writer(&mut *buffer, name).ok()?;
    buffer.push(b':');
    Some(())
}

/// Returns the values of the operation's parameters by name, except for those in the path or the query of an
/// HTTP request.
fn arguments_outside_address(spec: &OperationSpec, arguments: Arguments<'_>) -> Map<String, Value> {
    let (Arguments::Http { body, .. } | Arguments::Json(body)) = arguments;
    let mut body: Option<Value> = serde_json::from_slice(body).ok();
    let mut values = Map::new();
    for parameter in spec.parameters {
        let value = match (arguments, parameter.location) {
            (_, Location::RawBody) | (Arguments::Http { .. }, Location::Path | Location::Query) => {
                None
            }
            // Arguments that are plain JSON are all members of one object, wherever HTTP would have them.
            (Arguments::Json(_), _) | (_, Location::Body) => {
                body.as_mut().and_then(|body| body.get_mut(parameter.name)).map(Value::take)
            }
            (_, Location::WholeBody) => body.take(),
            (_, Location::Header) => arguments.texts(parameter),
        };
        if let Some(value) = value {
            values.insert(parameter.name.to_owned(), value);
        }
    }
    values
}

/// Returns the places of the secrets in the input of an operation.
///
/// Building the schema costs more than many requests, so the result is cached by the address of the spec. The
/// cache has at most one entry for each operation of the program.
fn secrets_of(spec: &'static OperationSpec) -> Arc<InputSecrets> {
    static CACHE: Mutex<BTreeMap<usize, Arc<InputSecrets>>> = Mutex::new(BTreeMap::new());
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    let entry = cache.entry(ptr::from_ref(spec).addr());
    Arc::clone(entry.or_insert_with(|| Arc::new(InputSecrets::of(spec))))
}
