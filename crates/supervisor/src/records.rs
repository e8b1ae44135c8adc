//! Checks the stored records of the supervisor by the rules of the operations that write them.

use std::{
    collections::BTreeSet,
    sync::{Arc, LazyLock},
};

use arsenal_core::{decode::Misread, process::ProcessName};
use arsenal_runtime::voters::{Mistakes, RecordKind, SETTING, fields, reads};
use serde_json::{Map, Value};

use crate::supervisor::{
    CHILD, ChildGroup, DECLARATION, DeclarationRecord, DesiredChild, GROUP, NewChild, Placement,
    REDISTRIBUTION, Redistribution, Supervisor,
};

static CHILD_FIELDS: LazyLock<BTreeSet<String>> = LazyLock::new(fields::<DesiredChild>);
static PLACEMENT_FIELDS: LazyLock<BTreeSet<String>> = LazyLock::new(fields::<Placement>);

/// Returns the rules for the supervisor's kinds of records: children, groups, declarations and settings.
pub(crate) fn kinds(supervisor: &Arc<Supervisor>) -> [Arc<dyn RecordKind>; 4] {
    [
        Arc::new(Children(Arc::clone(supervisor))),
        Arc::new(Groups),
        Arc::new(Declarations),
        Arc::new(Settings),
    ]
}

/// The rules for children.
struct Children(Arc<Supervisor>);

impl RecordKind for Children {
    fn kind(&self) -> &'static str {
        CHILD
    }

    fn check_name(&self, name: &str) -> Result<(), String> {
        name.parse::<ProcessName>().map(drop).map_err(|error| error.to_string())
    }

    fn check_readable(&self, _name: &str, value: &str) -> Result<(), String> {
        reads::<DesiredChild>(value)
    }

    fn check(
        &self,
        _name: &str,
        value: &str,
        object: &Map<String, Value>,
        mistakes: &mut Mistakes,
    ) {
        let Self(supervisor) = self;
        mistakes.unknown("", object, &CHILD_FIELDS);
        let mut request = object.clone();
        // The record is checked as a request, which has another shape: there, `placement` is only
        // the name of the rule, and `nodes` is a field of its own.
        if let Some(Value::Object(placement)) = request.remove("placement") {
            mistakes.unknown("/placement", &placement, &PLACEMENT_FIELDS);
            let nodes = placement.get("nodes").filter(|nodes| **nodes != Value::Array(Vec::new()));
            request.extend(nodes.map(|nodes| (String::from("nodes"), nodes.clone())));
            let strategy = placement.get("strategy").and_then(Value::as_str);
            if let Some(Err(error)) = strategy.map(|rule| supervisor.check_placement(rule)) {
                for violation in error.violations() {
                    mistakes.add("/value/placement/strategy", &violation.message);
                }
            }
        }
        // An unknown blueprint is no mistake of the record: it becomes a finding once the child is
        // restored.
        if let Some(child) = mistakes.request::<NewChild>(request)
            && supervisor.node.blueprints().get(&child.blueprint).is_some()
        {
            mistakes.refused(supervisor.check_blueprint(&child.blueprint, &child.arguments));
        }
        // Mistakes of the request's `nodes` must point to where the record has them.
        for Misread { pointer, .. } in &mut mistakes.0 {
            if !object.contains_key("nodes") && pointer.starts_with("/value/nodes") {
                pointer.insert_str("/value".len(), "/placement");
            }
        }
        mistakes.read::<DesiredChild>(value);
    }
}

/// The rules for groups of children.
struct Groups;

impl RecordKind for Groups {
    fn kind(&self) -> &'static str {
        GROUP
    }

    fn check_name(&self, name: &str) -> Result<(), String> {
        name.parse::<ProcessName>().map(drop).map_err(|error| error.to_string())
    }

    fn check_readable(&self, _name: &str, value: &str) -> Result<(), String> {
        reads::<ChildGroup>(value)
    }

    fn check(
        &self,
        _name: &str,
        _value: &str,
        object: &Map<String, Value>,
        mistakes: &mut Mistakes,
    ) {
        mistakes.unknown("", object, &fields::<ChildGroup>());
        if let Some(group) = mistakes.request::<ChildGroup>(object.clone()) {
            mistakes.extend(&group.violations());
        }
    }
}

/// The rules for the singletons and pools that a program has declared.
struct Declarations;

impl RecordKind for Declarations {
    fn kind(&self) -> &'static str {
        DECLARATION
    }

    fn check_name(&self, name: &str) -> Result<(), String> {
        name.parse::<ProcessName>().map(drop).map_err(|error| error.to_string())
    }

    fn check_readable(&self, _name: &str, value: &str) -> Result<(), String> {
        reads::<DeclarationRecord>(value)
    }

    fn check(
        &self,
        _name: &str,
        value: &str,
        object: &Map<String, Value>,
        mistakes: &mut Mistakes,
    ) {
        mistakes.unknown("", object, &fields::<DeclarationRecord>());
        mistakes.read::<DeclarationRecord>(value);
    }
}

/// The rules for settings of the cluster. The supervisor's redistribution is the only stored
/// setting.
struct Settings;

impl RecordKind for Settings {
    fn kind(&self) -> &'static str {
        SETTING
    }

    fn check_readable(&self, name: &str, value: &str) -> Result<(), String> {
        if name == REDISTRIBUTION { reads::<Redistribution>(value) } else { Ok(()) }
    }

    fn check(&self, name: &str, value: &str, object: &Map<String, Value>, mistakes: &mut Mistakes) {
        if name != REDISTRIBUTION {
            return mistakes.add("/name", format!("must be `{REDISTRIBUTION}` or `epochs`"));
        }
        mistakes.unknown("", object, &fields::<Redistribution>());
        mistakes.read::<Redistribution>(value);
    }
}
