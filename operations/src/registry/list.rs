//! `GET /api/v1/horde/registry`

use std::collections::BTreeMap;

use arsenal_cluster::{
    directory::{
        Scope,
        names::{NameClass, NameEntry, Part},
    },
    node::{NodeRuntime, RuntimeExt as _},
    process::{AnyJson, ProcessId},
};
use arsenal_core::{answer::columns, lean::CollectInserting as _, prelude::*};
use arsenal_runtime::node::children_scope;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

/// A name and its actor.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["name", "pid", "node", "class", "value"]))]
pub struct RegisteredName {
    /// The name.
    pub name: String,
    /// The actor with this name.
    pub pid: ProcessId,
    /// The node that runs the actor.
    pub node: NodeName,
    /// The class of the name, which says how its uniqueness is enforced.
    #[serde(default)]
    pub class: NameClass,
    /// The value of the name, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub value: Option<AnyJson>,
    /// The epoch of a strict name. A system that the actor writes to can refuse writes with a
    /// smaller epoch.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub epoch: Option<u64>,
}

impl RegisteredName {
    /// Returns an entry with the epoch that other systems are to see.
    pub(super) fn shown(entry: NameEntry, runtime: &NodeRuntime) -> Self {
        let name = Self::from(entry);
        let epoch = name.epoch.map(|began_at| runtime.directory().agreement().epoch(began_at));
        Self { epoch, ..name }
    }
}

impl From<NameEntry> for RegisteredName {
    fn from(entry: NameEntry) -> Self {
        let value = entry.value.and_then(|text| RawValue::from_string(text.into()).ok());
        Self {
            name: entry.name.to_string(),
            node: entry.process.node.clone(),
            pid: entry.process,
            class: entry.class,
            value: value.map(AnyJson),
            epoch: (entry.class == NameClass::Strict).then_some(entry.stamp),
        }
    }
}

/// Lists the registered names of actors on all nodes.
///
/// `registry.list_members` shows whether a node is up to date with the names of the other nodes.
#[operation(
    get,
    "/api/v1/horde/registry",
    tag = "registry",
    alias = "/api/v1/registry",
    target = all_nodes(node)
)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn list_registry(
    context: NodeContext,
    /// Only this name.
    name: Option<String>,
    /// Only names with this prefix.
    #[param(default = "")]
    prefix: String,
    /// Only names of this class.
    class: Option<NameClass>,
    /// Only names whose value contains this text.
    #[param(length(max = 256))]
    value: Option<String>,
    /// Only names in this scope (namespace). By default, the names that operations accept in place
    /// of an actor id.
    scope: Option<Scope>,
    /// Only names of actors on this node.
    #[expect(unused_variables, reason = "used by the target")]
    node: Option<NodeName>,
    /// Maximum number of rows over all nodes.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<Page<RegisteredName>, OperationError> {
    let runtime = context.runtime()?;
    let names = runtime.directory().names();
    // The process of a child has an ordinary name. What makes it unique is the claim to the child.
    let scope = scope.unwrap_or_default();
    let has_children = scope == Scope::default();
    let claims = children_scope();
    let own_claims =
        class.filter(|_| has_children).map(|_| names.list_own(&claims, Part::ALL, |_| true));
    let children: BTreeMap<_, _> =
        own_claims.into_iter().flatten().map(|claim| (claim.name, claim.class)).collect_inserting();
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    let after = cursor.as_ref().map(Cursor::as_str);
    let is_wanted = |entry: &NameEntry| {
        class.is_none_or(|class| children.get(&entry.name).copied().unwrap_or(entry.class) == class)
            && value.as_ref().is_none_or(|text| {
                entry.value.as_ref().is_some_and(|value| value.contains(text.as_str()))
            })
    };
    // Each node lists its own names, so that a node that does not answer is reported.
    let rows = match &name {
        Some(name) if !name.starts_with(&prefix) => Vec::new(),
        Some(name) => {
            // An exact match sorts before all other names with this prefix.
            let rows = names.list_own(&scope, Part { prefix: name, after, limit: 1 }, is_wanted);
            rows.into_iter().filter(|entry| entry.name.as_str() == name).collect()
        }
        None => names.list_own(
            &scope,
            Part { prefix: &prefix, after, limit: limit.saturating_add(1) },
            is_wanted,
        ),
    };
    let rows = rows.into_iter().map(|mut entry| {
        if has_children && let Some(claim) = names.own_entry(&claims, &entry.name) {
            (entry.class, entry.stamp) = (claim.class, claim.stamp);
        }
        RegisteredName::shown(entry, runtime)
    });
    Ok(Page::take(rows, limit, |row| Cursor::new(row.name.clone())))
}
