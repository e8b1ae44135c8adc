//! Checks a record by the rules of the operation that writes its kind.
//!
//! A record that is valid, but cannot run in this cluster, passes: an unknown blueprint or node becomes a finding. So
//! does one that an earlier release accepted: the limits on the size of labels and of new records do not apply.

use std::{collections::BTreeSet, fmt::Display, sync::LazyLock};

use arsenal_core::{
    arguments::Arguments,
    decode::{Field, Misread, Parameters, UnknownNames, decode, read_answer, read_value},
    error::{OperationError, Violation},
    limits::{BODY_BYTES_MAX, VIOLATIONS_LISTED_MAX},
    process::ProcessName,
};
use arsenal_directory::agreement::RESTORED_EPOCH_MAX;
use schemars::{JsonSchema, schema_for};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::{EPOCHS, Epochs, KINDS};
use crate::{
    alerts::{SILENCE, Silence},
    health::{THRESHOLD, ThresholdName},
    node::NodeRuntime,
    process::Threshold,
    sandbox::{COUNT_MAX, SANDBOX, Sandbox, SandboxDefinition, SandboxId, check_definition},
    supervisor::{
        CHILD, DesiredChild, NewChild, Placement, REDISTRIBUTION, Redistribution, SETTING,
    },
};

/// The largest record that a restore accepts: the largest request of an earlier release, and the fields that the
/// operation added. It still fits into a frame between nodes.
pub const RESTORED_RECORD_BYTES_MAX: usize = BODY_BYTES_MAX + (48 << 10);

/// Maximum number of mistakes that are reported for one record.
const MISTAKES_MAX: usize = VIOLATIONS_LISTED_MAX;

type Object = Map<String, Value>;

/// Checks that this release can read a record at all. Kinds, settings and thresholds that it does not know pass,
/// because a later release may have written them.
///
/// # Errors
///
/// The reason for which the record has no effect.
pub fn check_readable(kind: &str, name: &str, value: &str) -> Result<(), String> {
    fn reads<T: DeserializeOwned>(value: &str) -> Result<(), String> {
        read_answer::<T>(value.as_bytes()).map(drop).map_err(|error| error.to_string())
    }
    check_name(kind, name)?;
    match (kind, name) {
        (CHILD, _) => reads::<DesiredChild>(value),
        (SANDBOX, _) => reads::<Sandbox>(value),
        (SILENCE, _) => reads::<Silence>(value),
        (SETTING, REDISTRIBUTION) => reads::<Redistribution>(value),
        (THRESHOLD, _) if threshold_name(name).is_ok() => reads::<Threshold>(value),
        _ => Ok(()),
    }
}

fn check_name(kind: &str, name: &str) -> Result<(), String> {
    match kind {
        CHILD => name.parse::<ProcessName>().map(drop).map_err(|error| error.to_string()),
        SANDBOX => name.parse::<SandboxId>().map(drop).map_err(|error| error.to_string()),
        SILENCE if name.is_empty() || !name.chars().all(|it| it.is_ascii_alphanumeric()) => {
            Err(String::from("the id of a silence consists of letters and digits"))
        }
        _ => Ok(()),
    }
}

fn threshold_name(name: &str) -> Result<ThresholdName, Misread> {
    read_value(Value::from(name).to_string().as_bytes())
}

impl NodeRuntime {
    /// Returns the mistakes of a record, each with a pointer into `{"kind": …, "name": …, "value": …}`.
    pub fn check_record(&self, kind: &str, name: &str, value: &str) -> Vec<Misread> {
        let mut found = Mistakes::default();
        if let Err(message) = check_name(kind, name) {
            found.add("/name", message);
        }
        let Some(object) = found.read::<Object>(value) else { return found.0 };
        if value.len() > RESTORED_RECORD_BYTES_MAX
            && Value::from(object.clone()).to_string().len() > RESTORED_RECORD_BYTES_MAX
        {
            found.add("/value", format!("is larger than {RESTORED_RECORD_BYTES_MAX} bytes"));
            return found.0;
        }
        match (kind, name) {
            (CHILD, _) => self.check_child_record(value, &object, &mut found),
            (SANDBOX, _) => self.check_sandbox_record(name, value, &object, &mut found),
            (SILENCE, _) => {
                found.unknown("", &object, &FIELDS.silence);
                if let Some(silence) = found.read::<Silence>(value) {
                    found.extend(&silence.violations(self.clock().millis()));
                }
            }
            (THRESHOLD, _) => {
                found.unknown("", &object, &FIELDS.threshold);
                match (threshold_name(name), found.read(value)) {
                    (Err(unknown), _) => found.add("/name", unknown.message),
                    (Ok(name), Some(threshold)) => found.refused(name.check(threshold)),
                    (Ok(_), None) => {}
                }
            }
            (SETTING, REDISTRIBUTION) => {
                found.unknown("", &object, &FIELDS.redistribution);
                found.read::<Redistribution>(value);
            }
            (SETTING, EPOCHS) => {
                if found.read::<Epochs>(value).is_some_and(|it| it.highest > RESTORED_EPOCH_MAX) {
                    found.add("/value/highest", format!("must be at most {RESTORED_EPOCH_MAX}"));
                }
            }
            (SETTING, _) => found.add("/name", format!("must be `{REDISTRIBUTION}` or `{EPOCHS}`")),
            _ => found.add("/kind", format!("must be one of `{}`", KINDS.join("`, `"))),
        }
        found.0
    }

    fn check_child_record(&self, value: &str, object: &Object, found: &mut Mistakes) {
        found.unknown("", object, &FIELDS.child);
        let mut request = object.clone();
        // In a request, `placement` is only the name of the rule, and `nodes` is a field of its own.
        if let Some(Value::Object(placement)) = request.remove("placement") {
            found.unknown("/placement", &placement, &FIELDS.placement);
            let nodes = placement.get("nodes").filter(|nodes| **nodes != Value::Array(Vec::new()));
            request.extend(nodes.map(|nodes| (String::from("nodes"), nodes.clone())));
            let strategy = placement.get("strategy").and_then(Value::as_str);
            if let Some(Err(error)) = strategy.map(|rule| self.check_placement(rule)) {
                for violation in error.violations() {
                    found.add("/value/placement/strategy", &violation.message);
                }
            }
        }
        if let Some(child) = found.request::<NewChild>(request)
            && self.blueprints().get(&child.blueprint).is_some()
        {
            found.refused(self.check_blueprint(&child.blueprint, &child.arguments));
        }
        for Misread { pointer, .. } in &mut found.0 {
            if !object.contains_key("nodes") && pointer.starts_with("/value/nodes") {
                pointer.insert_str("/value".len(), "/placement");
            }
        }
        found.read::<DesiredChild>(value);
    }

    fn check_sandbox_record(&self, name: &str, value: &str, object: &Object, found: &mut Mistakes) {
        found.unknown("", object, &FIELDS.sandbox);
        if let Some(definition) = found.request::<SandboxDefinition>(object.clone())
            && let Err(error) = check_definition(self, &definition)
        {
            let mut violations = error.violations().to_vec();
            violations.retain(|violation| !is_about_blueprint(&violation.pointer));
            found.extend(&violations);
        }
        let Some(sandbox) = found.read::<Sandbox>(value) else { return };
        if sandbox.id.to_string() != name {
            found.add("/value/id", "must be the name of the record");
        }
        for (index, share) in sandbox.shares.iter().enumerate() {
            let children = sandbox.children.len();
            if share.plan.iter().any(|it| it.child as usize >= children || it.count > COUNT_MAX) {
                let message = "has processes that `children` does not have";
                found.add(&format!("/value/shares/{index}/plan"), message);
            }
        }
    }
}

/// True for the blueprint of a child of a sandbox, but not for an argument that has this name.
fn is_about_blueprint(pointer: &str) -> bool {
    pointer.ends_with("/blueprint") && !pointer.contains("/arguments/")
}

/// The names of the fields of records. Their types ignore other fields, but requests do not.
struct KnownFields {
    child: BTreeSet<String>,
    placement: BTreeSet<String>,
    sandbox: BTreeSet<String>,
    silence: BTreeSet<String>,
    threshold: BTreeSet<String>,
    redistribution: BTreeSet<String>,
}

static FIELDS: LazyLock<KnownFields> = LazyLock::new(|| KnownFields {
    child: fields::<DesiredChild>(),
    placement: fields::<Placement>(),
    sandbox: fields::<Sandbox>(),
    silence: fields::<Silence>(),
    threshold: fields::<Threshold>(),
    redistribution: fields::<Redistribution>(),
});

fn fields<T: JsonSchema>() -> BTreeSet<String> {
    let schema = schema_for!(T);
    let properties = schema.get("properties").and_then(Value::as_object);
    properties.into_iter().flat_map(|properties| properties.keys().cloned()).collect()
}

/// The mistakes of one record: the first one at or below each place.
#[derive(Default)]
struct Mistakes(Vec<Misread>);

impl Mistakes {
    fn add(&mut self, pointer: &str, message: impl Display) {
        let is_there = |known: &Misread| {
            known
                .pointer
                .strip_prefix(pointer)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        if self.0.len() < MISTAKES_MAX && !self.0.iter().any(is_there) {
            self.0.push(Misread { pointer: pointer.to_owned(), message: message.to_string() });
        }
    }

    fn extend(&mut self, violations: &[Violation]) {
        for violation in violations {
            self.add(&format!("/value{}", violation.pointer), &violation.message);
        }
    }

    fn refused(&mut self, checked: Result<(), OperationError>) {
        if let Err(error) = checked {
            self.extend(error.violations());
        }
    }

    fn unknown(&mut self, pointer: &str, object: &Object, known: &BTreeSet<String>) {
        for name in object.keys().filter(|name| !known.contains(*name)) {
            let name = name.replace('~', "~0").replace('/', "~1");
            self.add(&format!("/value{pointer}/{name}"), "is not a field of this record");
        }
    }

    /// Reads the value as the voters store it.
    fn read<T: DeserializeOwned>(&mut self, value: &str) -> Option<T> {
        let read = read_value(value.as_bytes());
        read.map_err(|it| self.add(&format!("/value{}", it.pointer), it.message)).ok()
    }

    /// Decodes the fields that the request of the ordinary operation has, by its rules.
    fn request<T: Parameters>(&mut self, mut object: Object) -> Option<T> {
        object.retain(|name, _| T::PARAMETERS.iter().any(|parameter| parameter.name == name));
        let json = Value::from(object).to_string();
        let arguments = Arguments::Json(json.as_bytes());
        let decoded = decode::<T::Slots<Field>>(T::PARAMETERS, arguments, UnknownNames::Refused);
        decoded.map_err(|invalid| self.extend(invalid.violations())).ok()
    }
}
