//! The complete data of one process.

use arsenal_core::{
    answer::columns,
    context::NodeContext,
    error::OperationError,
    lean::SharedSort as _,
    process::{ProcessAddress, ProcessId},
};
use arsenal_node::findings::WaitStack;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::{
    library::{self, ActorHandle, AnyActor},
    process::{NamedProcess, Process, ProcessTable},
    recording::{FactoryCounters, Flag, factory_counters, records},
    specs::{MessageSpec, StateSpec, message_spec},
};

/// Maximum number of children that are listed.
const CHILDREN_MAX: usize = 100;

/// Maximum number of supervisors above a process that are listed.
const ANCESTORS_MAX: usize = 64;

/// An actor with all its details.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessDetail {
    /// The data shown in lists.
    #[serde(flatten)]
    pub process: Process,
    /// The source line at which the handler waits, if the handler has run for at least a second.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stack: Option<WaitStack>,
    /// The supervisor of the actor, the supervisor of that supervisor, and so on.
    pub ancestors: Vec<Ancestor>,
    /// The children of the actor, in the order in which they started; at most 100.
    pub child_pids: Vec<ProcessId>,
    /// Number of children that are not listed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub children_omitted: Option<usize>,
    /// The ractor process groups that the actor is a member of.
    pub groups: Vec<GroupName>,
    /// The blueprint and arguments that the actor was started from; absent if it was not started from a blueprint.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub started_from: Option<StartedFrom>,
    /// The Rust type of its messages; known if the actor is instrumented or the type derives `ArsenalMessage`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message_type: Option<String>,
    /// The messages that the actor accepts; known if their type derives `ArsenalMessage`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub messages: Option<Vec<MessageInfo>>,
    /// JSON Schema of a message for `process.message`; absent if no message can be given as JSON.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message_schema: Option<Map<String, Value>>,
    /// The Rust type of its state; known if the actor is instrumented.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state_type: Option<String>,
    /// True if `process.state` can show its state.
    pub state_offered: bool,
    /// JSON Schema of its state; absent if `process.state` cannot show the state.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub state_schema: Option<Map<String, Value>>,
    /// The job counters of a factory; known if the factory has a name in ractor, and
    /// `factory_stats!()` or `CountedFactory` as its `stats`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub factory: Option<FactoryCounters>,
    /// True if every handler is measured, not only samples.
    pub measured_fully: bool,
    /// True if other nodes can send messages to the actor.
    pub supports_remoting: bool,
}

/// A supervisor above an actor.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct Ancestor {
    /// The id of the actor.
    pub pid: ProcessId,
    /// The name of the actor, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The Rust type of the actor; known if the actor is instrumented.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
}

/// The name of a ractor process group.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
pub struct GroupName {
    /// The scope of the group.
    pub scope: String,
    /// The name of the group.
    pub group: String,
}

/// The blueprint and arguments that an actor was started from.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct StartedFrom {
    /// The name of the blueprint.
    pub blueprint: String,
    /// The arguments of the blueprint.
    pub arguments: Map<String, Value>,
}

/// A message that an actor accepts.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["name", "Call=is_call", "Offered=is_offered", "description"]))]
pub struct MessageInfo {
    /// The name of the message in JSON.
    pub name: String,
    /// The purpose of the message.
    pub description: String,
    /// True if the message has a reply.
    pub is_call: bool,
    /// True if the message can be given as JSON.
    pub is_offered: bool,
}

/// Describes a process of this node.
///
/// # Errors
///
/// `not_found`.
pub async fn detail(
    context: &NodeContext,
    address: &ProcessAddress,
) -> Result<ProcessDetail, OperationError> {
    let table = ProcessTable::of(context)?;
    let cell = table.locate(address)?;
    // The process may have many children, and there may be many groups.
    table.run_blocking(move |table| all_of(table, &*cell)).await
}

fn all_of(table: &ProcessTable, cell: &dyn ActorHandle) -> ProcessDetail {
    let local = cell.key().pid;
    let record = records::get(local);
    let types = record.as_ref().map(|record| record.types);
    let messages = message_spec(cell.message_type());
    let message_type = messages.map(|spec| (spec.type_name)());
    let state = types.and_then(|types| types.state_spec);
    let mut child_pids: Vec<ProcessId> =
        cell.children().iter().map(|child| table.id(child.key().pid)).collect();
    child_pids.shared_sort();
    let omitted = child_pids.len().saturating_sub(CHILDREN_MAX);
    child_pids.truncate(CHILDREN_MAX);
    ProcessDetail {
        process: table.row(cell),
        stack: None,
        ancestors: ancestors(table, cell),
        child_pids,
        children_omitted: (omitted > 0).then_some(omitted),
        groups: groups(table, cell),
        started_from: started_from(table, local),
        message_type: message_type.or_else(|| Some(types?.message)).map(str::to_owned),
        messages: messages.map(|spec| {
            spec.variants
                .iter()
                .map(|variant| MessageInfo {
                    name: variant.name.to_owned(),
                    description: variant.description.to_owned(),
                    is_call: variant.is_call,
                    is_offered: variant.json.is_some(),
                })
                .collect()
        }),
        message_schema: messages.and_then(MessageSpec::schema),
        state_type: types.map(|types| types.state.to_owned()),
        state_offered: state.is_some(),
        state_schema: state.map(StateSpec::schema),
        factory: cell.name().and_then(|name| factory_counters(table.home, &name)),
        measured_fully: record.is_some_and(|record| record.is(Flag::Full)),
        supports_remoting: cell.is_remotable(),
    }
}

fn ancestors(table: &ProcessTable, cell: &dyn ActorHandle) -> Vec<Ancestor> {
    let ancestor = |cell: AnyActor| {
        let NamedProcess { pid, name, ractor_name, actor_type, node: _ } =
            table.named_process(&*cell);
        Ancestor { pid, name: name.or(ractor_name), actor_type }
    };
    library::ancestors(cell).take(ANCESTORS_MAX).map(ancestor).collect()
}

fn groups(table: &ProcessTable, cell: &dyn ActorHandle) -> Vec<GroupName> {
    let places = table.groups_of(cell).into_iter();
    places.map(|place| GroupName { scope: place.scope, group: place.name }).collect()
}

#[cfg(not(feature = "ractor"))]
fn started_from(_: &ProcessTable, _: u64) -> Option<StartedFrom> {
    None
}

#[cfg(feature = "ractor")]
fn started_from(table: &ProcessTable, local: u64) -> Option<StartedFrom> {
    let recipe = table.recipe(local)?;
    let mut arguments = serde_json::from_slice(&recipe.arguments).ok()?;
    crate::secrets::hide_arguments(recipe.blueprint.name, &mut arguments);
    Some(StartedFrom { blueprint: recipe.blueprint.name.to_owned(), arguments })
}
