//! Checks the stored record of a sandbox by the rules of the operation that creates a sandbox.

use std::{collections::BTreeSet, sync::LazyLock};

use arsenal_runtime::voters::{Mistakes, RecordKind, fields, reads};
use serde_json::{Map, Value};

use crate::sandbox::{
    Assigned, COUNT_MAX, SANDBOX, Sandbox, SandboxDefinition, SandboxId, Sandboxes,
    check_definition,
};

/// The names of the fields of the record.
static FIELDS: LazyLock<BTreeSet<String>> = LazyLock::new(fields::<Sandbox>);

impl RecordKind for Sandboxes {
    fn kind(&self) -> &'static str {
        SANDBOX
    }

    fn check_name(&self, name: &str) -> Result<(), String> {
        name.parse::<SandboxId>().map(drop).map_err(|error| error.to_string())
    }

    fn check_readable(&self, _name: &str, value: &str) -> Result<(), String> {
        reads::<Sandbox>(value)
    }

    fn check(&self, name: &str, value: &str, object: &Map<String, Value>, mistakes: &mut Mistakes) {
        mistakes.unknown("", object, &FIELDS);
        if let Some(definition) = mistakes.request::<SandboxDefinition>(object.clone())
            && let Err(error) = check_definition(self, &definition)
        {
            // An unknown blueprint is no mistake of the record: it becomes a finding once the
            // sandbox is restored.
            let mut violations = error.violations().to_vec();
            violations.retain(|violation| !is_about_blueprint(&violation.pointer));
            mistakes.extend(&violations);
        }
        let Some(sandbox) = mistakes.read::<Sandbox>(value) else { return };
        if sandbox.id.to_string() != name {
            mistakes.add("/value/id", "must be the name of the record");
        }
        let children = sandbox.children.len();
        let is_invalid =
            |range: &Assigned| range.child as usize >= children || range.count > COUNT_MAX;
        for (index, share) in sandbox.shares.iter().enumerate() {
            if share.plan.iter().any(is_invalid) {
                let message = "has actors that `children` does not have";
                mistakes.add(&format!("/value/shares/{index}/plan"), message);
            }
        }
    }
}

/// Returns true if a JSON pointer leads to the blueprint of a child, and not to an argument that
/// happens to be called `blueprint`.
fn is_about_blueprint(pointer: &str) -> bool {
    pointer.ends_with("/blueprint") && !pointer.contains("/arguments/")
}
