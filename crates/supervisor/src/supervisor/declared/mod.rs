//! The entities, singletons and pools that a program declares.
//!
//! A declared child is an ordinary child, whose record the nodes write by themselves. In a rolling upgrade they declare
//! different things, so each node publishes a digest of each declaration as a name, and the records change only once all
//! digests agree. Arguments are the exception: a node starts a child with its own, which always fit its code.

mod builders;
mod following;
mod handles;
mod plan;

use std::{collections::BTreeSet, sync::atomic::AtomicUsize};

use arsenal_actors::blueprint_states::missing_state;
use arsenal_core::{context::Services, error::OperationError, fnv::Fnv, process::ProcessName};
use arsenal_directory::{
    Scope,
    names::{NO_PROCESS, NameClass, NewName},
};
use arsenal_runtime::node::{ClusterNode, declarations_scope};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

pub(super) use self::builders::{Common, EntityRules};
pub(crate) use self::plan::{DECLARATION, DeclarationRecord};
use self::{builders::Shape, following::Stored};
pub use self::{
    builders::{Declaration, Entities, EntityId, POOL_SIZE_MAX, Pool, Singleton},
    handles::{Handles, PoolHandle},
};
use super::{ChildClass, DesiredChild, Strategies, Supervisor, check_child_size};

/// The longest time for a process to stop, as for any child.
const SHUTDOWN_MS_MAX: u32 = 60_000;

/// The declarations of the program on one node.
#[derive(Debug)]
pub(super) struct Declared {
    all: Vec<Declaration>,
    children: Vec<DeclaredChildren>,
    /// Counts the messages to pools that only other nodes declare.
    other_turns: AtomicUsize,
}

/// A singleton or a pool.
#[derive(Debug)]
struct DeclaredChildren {
    name: ProcessName,
    child: DesiredChild,
    /// The size of a pool.
    size: Option<u16>,
    digests: Digests,
    /// Counts the messages that were sent by turns.
    turns: AtomicUsize,
}

/// The value of the name that a node publishes for a declaration.
#[derive(Debug, Serialize, Deserialize)]
struct Digests {
    /// Identifies all but the arguments.
    rules: String,
    /// Identifies the arguments, which may differ from node to node for good.
    arguments: String,
}

fn digest(value: &impl Serialize) -> String {
    let json = serde_json::to_vec(value).expect("it has only text keys");
    format!("{:016x}", Fnv::new().with(&json).get())
}

impl Declared {
    /// Publishes the declarations before the node connects, so that whoever has its names knows them.
    pub(super) fn new(node: &ClusterNode, mut all: Vec<Declaration>) -> Self {
        // The node of a sandbox gets no other processes, and may run any version of the program.
        if node.card().sandbox.is_some() {
            all.clear();
        }
        let children: Vec<_> = all.iter().filter_map(DeclaredChildren::of).collect();
        for DeclaredChildren { name, digests, .. } in &children {
            let published = NewName {
                scope: declarations_scope().clone(),
                name: name.clone(),
                class: NameClass::Local,
                local: NO_PROCESS,
                stamp: None,
                value: Some(serde_json::to_string(digests).expect("it has only text keys").into()),
            };
            node.directory()
                .names()
                .register(published)
                .expect("a new node has room, and no process has the name");
        }
        Self { all, children, other_turns: AtomicUsize::new(0) }
    }

    /// Checks the declarations when the node starts. The error has all mistakes.
    pub(super) fn check(&self, strategies: &Strategies, services: &Services) -> Result<(), String> {
        let mut names = BTreeSet::new();
        let mut mistakes = Vec::new();
        for declaration in &self.all {
            let name = declaration.common.name;
            let mut found = mistakes_of(declaration, strategies, services);
            if !names.insert(name) {
                found.push(String::from("the program has two declarations with this name"));
            }
            mistakes.extend(
                found.iter().map(|mistake| format!("the declaration of `{name}`: {mistake}")),
            );
        }
        if mistakes.is_empty() { Ok(()) } else { Err(mistakes.join("; ")) }
    }

    pub(super) fn has_strict(&self) -> bool {
        self.all.iter().any(|declaration| declaration.common.child.class == ChildClass::Strict)
    }

    /// Returns the declarations of entities.
    pub(super) fn entities(&self) -> impl Iterator<Item = (&Common, EntityRules)> {
        self.all.iter().filter_map(|Declaration { common, shape }| match shape {
            Shape::Entities(rules) => Some((common, *rules)),
            Shape::Singleton | Shape::Pool { .. } => None,
        })
    }

    /// Returns the arguments with which this node starts a child.
    pub(super) fn arguments_of<'a>(
        &'a self,
        name: &ProcessName,
        child: &'a DesiredChild,
    ) -> &'a Map<String, Value> {
        // Also for a member beyond this node's size of the pool.
        let declared = self.named(name.as_str()).or_else(|| Some(self.pool_of(name)?.0));
        let own =
            declared.map(|declared| &declared.child).filter(|own| own.blueprint == child.blueprint);
        &own.unwrap_or(child).arguments
    }

    /// Returns true if this node declares a child with this name.
    pub(super) fn has_child(&self, name: &ProcessName) -> bool {
        self.named(name.as_str()).is_some_and(|declared| declared.size.is_none())
            || self.pool_of(name).is_some_and(|(pool, number)| Some(number) <= pool.size)
    }

    fn named(&self, name: &str) -> Option<&DeclaredChildren> {
        self.children.iter().find(|declared| declared.name.as_str() == name)
    }

    /// Returns the pool of a name such as `payer/3`, and the number in the name.
    fn pool_of(&self, member: &ProcessName) -> Option<(&DeclaredChildren, u16)> {
        let (name, number) = member.as_str().rsplit_once('/')?;
        let pool = self.named(name).filter(|declared| declared.size.is_some())?;
        Some((pool, number.parse().ok().filter(|number| *number > 0)?))
    }
}

impl DeclaredChildren {
    fn of(Declaration { common, shape }: &Declaration) -> Option<Self> {
        let size = match shape {
            Shape::Entities(_) => return None,
            Shape::Singleton => None,
            Shape::Pool { size } => Some(*size),
        };
        let shared = DesiredChild { arguments: Map::new(), ..common.child.clone() };
        Some(Self {
            name: common.name.parse().ok()?,
            child: common.child.clone(),
            size,
            digests: Digests {
                rules: digest(&(shared, size)),
                arguments: digest(&common.child.arguments),
            },
            turns: AtomicUsize::new(0),
        })
    }
}

impl Supervisor {
    /// Returns the children that this node declares and that have no process, each with the reason if it is known.
    pub fn declared_without_process(&self) -> Vec<String> {
        let names = self.node.directory().names();
        let size_in_effect = |declared: &DeclaredChildren| {
            Stored::read(&self.node, declared.name.as_str())
                .map_or(declared.size, |stored| stored.record.size)
        };
        let children = self
            .declared
            .children
            .iter()
            .flat_map(|declared| plan::members(&declared.name, size_in_effect(declared)));
        let describe = |name: ProcessName| {
            let why = self.child(&name).and_then(|row| row.why_not_running);
            format!("`{name}`: {}", why.as_deref().unwrap_or("it has not started"))
        };
        children
            .filter(|name| names.first(&Scope::default(), name).is_none())
            .map(describe)
            .collect()
    }

    /// Checks that a child may be terminated.
    ///
    /// # Errors
    ///
    /// `conflict` if the program declares the child, which would be back at once.
    pub fn check_not_declared(&self, name: &ProcessName) -> Result<(), OperationError> {
        if !self.declared.has_child(name) {
            return Ok(());
        }
        let error = OperationError::conflict(format!("the program declares the child `{name}`"));
        Err(error.suggest("remove the declaration from the program, or restart the child"))
    }
}

fn mistakes_of(
    Declaration { common, shape }: &Declaration,
    strategies: &Strategies,
    services: &Services,
) -> Vec<String> {
    let Common { name, blueprint, child, states, mistake } = common;
    let mut mistakes: Vec<String> = mistake.iter().cloned().collect();
    mistakes.extend(name.parse::<ProcessName>().err().map(|error| error.to_string()));
    let missing = states.iter().filter(|state| !(state.is_present)(services));
    mistakes.extend(missing.map(|state| missing_state((state.type_name)())));
    let rule = child.placement.strategy.0.as_str();
    if !strategies.names().any(|known| known == rule) {
        mistakes.push(format!("there is no placement rule `{rule}`"));
    }
    if child.shutdown_ms > SHUTDOWN_MS_MAX {
        mistakes.push(String::from("`shutdown_within` is at most a minute"));
    }
    match shape {
        Shape::Entities(_) if rule == "least_loaded" => {
            mistakes.push(String::from(
                "all nodes must choose the same node for an entity, which `least_loaded` does not",
            ));
        }
        Shape::Entities(_) => {}
        Shape::Pool { size } if !(1..=POOL_SIZE_MAX).contains(size) => {
            mistakes.push(format!("a pool has 1 to {POOL_SIZE_MAX} members"));
        }
        Shape::Singleton | Shape::Pool { .. } => {
            let arguments = serde_json::to_vec(&child.arguments).expect("it has only text keys");
            let checked = (blueprint.check)(&arguments).map_err(OperationError::from);
            mistakes.extend(
                checked.and_then(|()| check_child_size(child)).err().as_ref().map(violations_text),
            );
        }
    }
    mistakes
}

/// Returns the violations of an error in one line, or its detail if it has none.
pub(super) fn violations_text(error: &OperationError) -> String {
    let texts: Vec<_> = error
        .violations()
        .iter()
        .map(|violation| format!("`{}` {}", violation.name, violation.message))
        .collect();
    if texts.is_empty() { error.detail().to_owned() } else { texts.join(", ") }
}
