//! Checks a record by the rules of the operation that writes its kind.
//!
//! A record that is valid but cannot run in this cluster passes: an unknown blueprint or node
//! becomes a finding later. A record that an earlier release accepted passes, too, so the limits on
//! the size of labels and of new records do not apply.

use std::{collections::BTreeSet, fmt::Display};

use arsenal_core::{
    arguments::Arguments,
    decode::{Field, Misread, Parameters, UnknownNames, decode, read_answer, read_value},
    error::{OperationError, Violation},
    lean::{CollectInserting as _, from_json},
    limits::{BODY_BYTES_MAX, VIOLATIONS_LISTED_MAX},
    sizes::check_json,
};
use arsenal_directory::agreement::RESTORED_EPOCH_MAX;
use schemars::{JsonSchema, schema_for};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::{Epochs, KINDS, is_epochs};
use crate::voters::Voters;

/// The size of the largest record that a restore accepts: the largest request of an earlier
/// release, plus the fields that the operation added. Such a record still fits into a frame between
/// nodes.
pub const RESTORED_RECORD_BYTES_MAX: usize = BODY_BYTES_MAX + (48 << 10);

/// Maximum number of mistakes that are reported for one record.
const MISTAKES_MAX: usize = VIOLATIONS_LISTED_MAX;

type Object = Map<String, Value>;

/// The rules of one kind of record.
pub trait RecordKind: Send + Sync + 'static {
    /// Returns the name of this kind of record, such as `child`.
    fn kind(&self) -> &'static str;

    /// Checks the name of a record; the error is the reason.
    fn check_name(&self, _name: &str) -> Result<(), String> {
        Ok(())
    }

    /// Checks that this release can read a record at all; the error is the reason. A record whose
    /// name this release does not know passes.
    fn check_readable(&self, name: &str, value: &str) -> Result<(), String>;

    /// Adds the mistakes that the operation for this kind would refuse. `object` is the parsed value.
    fn check(&self, name: &str, value: &str, object: &Map<String, Value>, mistakes: &mut Mistakes);
}

/// Checks that a value can be read as this type; the error is the reason.
pub fn reads<T: DeserializeOwned>(value: &str) -> Result<(), String> {
    read_answer::<T>(value.as_bytes()).map(drop).map_err(|error| error.to_string())
}

impl Voters {
    /// Checks that this release can read a record at all. Kinds, settings and thresholds that it does not know pass,
    /// because a later release may have written them.
    ///
    /// # Errors
    ///
    /// The reason for which the record has no effect.
    pub fn check_readable(&self, kind: &str, name: &str, value: &str) -> Result<(), String> {
        let Some(rules) = self.rules(kind) else { return Ok(()) };
        rules.check_name(name)?;
        rules.check_readable(name, value)
    }

    /// Returns the mistakes of a record, each with a pointer into `{"kind": …, "name": …, "value": …}`.
    pub fn check_record(&self, kind: &str, name: &str, value: &str) -> Vec<Misread> {
        let rules = self.rules(kind);
        let mut mistakes = Mistakes::default();
        if let Some(Err(message)) = rules.map(|rules| rules.check_name(name)) {
            mistakes.add("/name", message);
        }
        if is_too_large(value) {
            mistakes.add("/value", format!("is larger than {RESTORED_RECORD_BYTES_MAX} bytes"));
            return mistakes.0;
        }
        let Some(object) = mistakes.read::<Object>(value) else { return mistakes.0 };
        match rules {
            _ if is_epochs(kind, name) => {
                let epochs = mistakes.read::<Epochs>(value);
                if epochs.is_some_and(|epochs| epochs.highest > RESTORED_EPOCH_MAX) {
                    mistakes.add("/value/highest", format!("must be at most {RESTORED_EPOCH_MAX}"));
                }
            }
            Some(rules) => rules.check(name, value, &object, &mut mistakes),
            None if KINDS.contains(&kind) => {
                mistakes.add("/kind", "belongs to a feature that this program was built without");
            }
            None => mistakes.add("/kind", format!("must be one of `{}`", KINDS.join("`, `"))),
        }
        mistakes.0
    }

    /// Returns the rules for a kind of record; `None` if no tool of this node has that kind.
    pub(super) fn rules(&self, kind: &str) -> Option<&dyn RecordKind> {
        self.kinds.iter().map(AsRef::as_ref).find(|rules| rules.kind() == kind)
    }
}

/// Returns true if a record is too large even in compact form, without the spaces and escapes that
/// its file may have.
fn is_too_large(json: &str) -> bool {
    if json.len() <= RESTORED_RECORD_BYTES_MAX {
        return false;
    }
    // JSON that exceeds the limits for parsing cannot be compacted.
    if check_json(json.as_bytes()).is_err() {
        return true;
    }
    from_json::<Value>(json).is_ok_and(|value| value.to_string().len() > RESTORED_RECORD_BYTES_MAX)
}

/// Returns the names of the fields of the record type `T`. Deserialising a record ignores unknown
/// fields, whereas a request refuses them, so a restore has to check them by name.
pub fn fields<T: JsonSchema>() -> BTreeSet<String> {
    let schema = schema_for!(T);
    let properties = schema.get("properties").and_then(Value::as_object);
    properties.into_iter().flat_map(|properties| properties.keys().cloned()).collect_inserting()
}

/// The mistakes of one record. Only the first mistake at or below each JSON pointer is kept,
/// because several checks may find the same mistake.
#[derive(Debug, Default)]
pub struct Mistakes(pub Vec<Misread>);

impl Mistakes {
    /// Adds a mistake, unless the list is full or already has a mistake at or below `pointer`.
    pub fn add(&mut self, pointer: &str, message: impl Display) {
        let is_at_or_below = |earlier: &Misread| {
            earlier
                .pointer
                .strip_prefix(pointer)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        if self.0.len() < MISTAKES_MAX && !self.0.iter().any(is_at_or_below) {
            self.0.push(Misread { pointer: pointer.to_owned(), message: message.to_string() });
        }
    }

    /// Adds violations whose pointers are relative to the value of the record.
    pub fn extend(&mut self, violations: &[Violation]) {
        for violation in violations {
            self.add(&format!("/value{}", violation.pointer), &violation.message);
        }
    }

    /// Adds the violations of a check of the value, if it failed.
    pub fn refused(&mut self, checked: Result<(), OperationError>) {
        if let Err(error) = checked {
            self.extend(error.violations());
        }
    }

    /// Adds a mistake for each field of `object` that is not among the `known` fields. `pointer` is
    /// the place of the object in the value.
    pub fn unknown(&mut self, pointer: &str, object: &Object, known: &BTreeSet<String>) {
        for name in object.keys().filter(|name| !known.contains(*name)) {
            // The escapes of a JSON pointer (RFC 6901).
            let name = name.replace('~', "~0").replace('/', "~1");
            self.add(&format!("/value{pointer}/{name}"), "is not a field of this record");
        }
    }

    /// Parses the value as the stored type `T`. If that fails, adds the mistake and returns `None`.
    pub fn read<T: DeserializeOwned>(&mut self, value: &str) -> Option<T> {
        match read_value(value.as_bytes()) {
            Ok(parsed) => Some(parsed),
            Err(Misread { pointer, message }) => {
                self.add(&format!("/value{pointer}"), message);
                None
            }
        }
    }

    /// Decodes the record as the request `T` of the operation that normally writes it, so that the
    /// same rules apply. Fields that the request lacks are ignored. If decoding fails, adds the
    /// violations and returns `None`.
    pub fn request<T: Parameters>(&mut self, mut object: Object) -> Option<T> {
        object.retain(|name, _| T::PARAMETERS.iter().any(|parameter| parameter.name == name));
        let json = Value::from(object).to_string();
        let arguments = Arguments::Json(json.as_bytes());
        let decoded = decode::<T::Slots<Field>>(T::PARAMETERS, arguments, UnknownNames::Refused);
        decoded.map_err(|invalid| self.extend(invalid.violations())).ok()
    }
}
