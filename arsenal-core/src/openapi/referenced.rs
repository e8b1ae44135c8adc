//! Removes components without references. For example, if no operation is about to be removed, the
//! document has no header that announces a removal.

use std::collections::BTreeSet;

use serde_json::Value;

const COMPONENTS: &str = "components";

/// The kinds of components that count only through references.
const KINDS: [&str; 4] = ["headers", "parameters", "responses", "schemas"];

/// Removes the components to which no references lead from the rest of the document.
pub(super) fn keep_referenced(document: &mut Value) {
    let mut waiting = Vec::new();
    let members = document.as_object().into_iter().flatten();
    members.filter(|(key, _)| *key != COMPONENTS).for_each(|(_, it)| collect(it, &mut waiting));
    let mut reached = BTreeSet::new();
    while let Some(target) = waiting.pop() {
        if reached.insert(target.to_owned())
            && let Some(component) = target.strip_prefix('#').and_then(|at| document.pointer(at))
        {
            collect(component, &mut waiting);
        }
    }
    for kind in KINDS {
        let of_kind = document.get_mut(COMPONENTS).and_then(|all| all.get_mut(kind));
        if let Some(Value::Object(components)) = of_kind {
            components.retain(|name, _| reached.contains(&format!("#/{COMPONENTS}/{kind}/{name}")));
        }
    }
}

/// Collects the targets of all references.
pub(crate) fn collect<'a>(value: &'a Value, targets: &mut Vec<&'a str>) {
    match value {
        Value::Object(members) => {
            for (key, member) in members {
                match member.as_str().filter(|_| key == "$ref") {
                    Some(target) => targets.push(target),
                    None => collect(member, targets),
                }
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect(item, targets)),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
