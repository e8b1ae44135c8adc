//! The records that a declaration needs. Pure.

use std::collections::BTreeSet;

use arsenal_core::{lean::CollectInserting as _, process::ProcessName};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::supervisor::DesiredChild;

/// The kind of the records of declarations.
pub(crate) const DECLARATION: &str = "declaration";

/// The declaration that is in effect. It tells handles the size of a pool, and a later version of the program which
/// children are left over.
// Stored by the voters as JSON: fields are only ever added, each with a default.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) struct DeclarationRecord {
    /// The digest of its rules.
    pub(super) digest: String,
    /// The size of a pool.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) size: Option<u16>,
    /// The children of earlier declarations, until they are removed.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) retired: BTreeSet<ProcessName>,
}

impl DeclarationRecord {
    /// Returns the record of a new declaration, which replaces `earlier`.
    pub(super) fn after(
        earlier: Option<&Self>,
        name: &ProcessName,
        digest: &str,
        size: Option<u16>,
    ) -> Self {
        let members = members(name, size);
        let mut retired = earlier.map_or_default(|earlier| earlier.children(name));
        retired.retain(|child| !members.contains(child));
        Self { digest: digest.to_owned(), size, retired }
    }

    /// Returns all children that exist because of this record.
    pub(super) fn children(&self, name: &ProcessName) -> BTreeSet<ProcessName> {
        let mut children = members(name, self.size);
        children.extend(self.retired.iter().cloned());
        children
    }
}

/// Returns the name of a singleton, or the names of the members of a pool.
pub(super) fn members(name: &ProcessName, size: Option<u16>) -> BTreeSet<ProcessName> {
    match size {
        None => [name.clone()].into_iter().collect_inserting(),
        Some(size) => {
            (1..=size).filter_map(|number| member(name.as_str(), number.into())).collect_inserting()
        }
    }
}

/// Returns the name of a member of a pool; `None` if it would be too long.
pub(super) fn member(pool: &str, number: usize) -> Option<ProcessName> {
    format!("{pool}/{number}").parse().ok()
}

/// The change that the record of a declared child needs.
#[derive(Debug, PartialEq)]
pub(super) enum Change {
    Nothing,
    Update(Box<DesiredChild>),
    /// A running process cannot change its class, so the child ends first, and is then created again.
    Remove,
}

/// Compares a child with its declaration. What operators have done to the child stays.
pub(super) fn change(
    declared: &DesiredChild,
    recorded: &DesiredChild,
    do_arguments_agree: bool,
) -> Change {
    if declared.class != recorded.class || declared.blueprint != recorded.blueprint {
        return Change::Remove;
    }
    let updated = DesiredChild {
        arguments: if do_arguments_agree { declared } else { recorded }.arguments.clone(),
        preferred_node: recorded.preferred_node.clone(),
        restart_requests: recorded.restart_requests,
        created_at: recorded.created_at.clone(),
        ..declared.clone()
    };
    if updated == *recorded { Change::Nothing } else { Change::Update(Box::new(updated)) }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, from_value, json};

    use super::*;

    fn child(mut fields: Value) -> DesiredChild {
        fields["blueprint"] = "payer".into();
        from_value(fields).unwrap()
    }

    #[test]
    fn members_stay_retired_until_a_declaration_has_them_again() {
        let name = "payer".parse().unwrap();
        let retired = |record: &DeclarationRecord| {
            record.retired.iter().map(ToString::to_string).collect::<Vec<_>>()
        };
        let three = DeclarationRecord::after(None, &name, "", Some(3));
        let single = DeclarationRecord::after(Some(&three), &name, "", None);
        assert_eq!(retired(&single), ["payer/1", "payer/2", "payer/3"]);
        let two = DeclarationRecord::after(Some(&single), &name, "", Some(2));
        assert_eq!(retired(&two), ["payer", "payer/3"]);
    }

    #[test]
    fn arguments_are_recorded_once_all_nodes_have_them_and_a_pin_stays() {
        let declared = child(json!({ "arguments": { "fee": 2 } }));
        let recorded = child(json!({ "arguments": { "fee": 1 }, "preferred_node": "b" }));
        assert_eq!(change(&declared, &recorded, false), Change::Nothing);
        let updated = child(json!({ "arguments": { "fee": 2 }, "preferred_node": "b" }));
        assert_eq!(change(&declared, &recorded, true), Change::Update(Box::new(updated)));
        assert_eq!(change(&child(json!({ "class": "strict" })), &recorded, true), Change::Remove);
    }
}
