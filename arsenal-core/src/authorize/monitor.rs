//! What the role `monitor` sees of Arsenal's operations. One that is not listed here is refused, so that a new
//! operation shows nothing by oversight.

use bytes::Bytes;
use serde_json::{Map, Value};

use crate::{
    principal::{Principal, TokenRole},
    spec::OperationSpec,
};

/// The operations that show no arguments, states, message contents or values.
const WHOLE: &str = "alert.list alert.watch blueprint.inspect blueprint.list caller.show cluster.activity \
    cluster.connections cluster.distribution cluster.events cluster.findings cluster.health cluster.partitions \
    cluster.round_trips cluster.show_mode cluster.status cluster.topology fault.list group.list health.history \
    health.metrics health.top node.health node.inspect operation.inspect operation.list process.failures \
    process.find process.list profile.compare profile.export profile.inspect profile.list profile.stacks \
    registry.list_members sandbox.events sandbox.report silence.list simulation.inspect supervisor.list \
    supervisor.list_groups supervisor.show supervisor.trees supervisor.what_if threshold.list tool.list tool.show \
    trace.list experiment.status clusters.findings clusters.list";

/// The operations that it may call without seeing the members with this name.
const IN_PART: [(&str, &str); 10] = [
    ("process.inspect", "arguments"),
    ("registry.list", "value"),
    ("remedy.explain", "arguments"),
    ("remedy.history", "arguments"),
    ("remedy.list", "arguments"),
    ("remedy.proposals", "arguments"),
    ("sandbox.inspect", "arguments"),
    ("sandbox.list", "arguments"),
    ("supervisor.inspect_child", "arguments"),
    ("supervisor.list_children", "arguments"),
];

pub(super) fn may_call(operation: &str) -> bool {
    WHOLE.split(' ').chain(IN_PART.map(|(name, _)| name)).any(|name| name == operation)
}

/// Returns the name of the members that a caller may not see in an answer. The node that answers the client removes
/// them, so it does not matter which release the others run.
pub(crate) fn hidden_member(spec: &OperationSpec, principal: &Principal) -> Option<&'static str> {
    hidden_member_of(spec.name, principal)
}

/// The same by the name of an operation, which this program need not have.
#[inline]
pub fn hidden_member_of(operation: &str, principal: &Principal) -> Option<&'static str> {
    principal.grant().filter(|grant| grant.role == TokenRole::Monitor)?;
    IN_PART.iter().find(|(name, _)| *name == operation).map(|(_, member)| *member)
}

/// Replaces each member with this name by an empty object, which their schemas allow.
pub fn without_member(json: &[u8], name: &str) -> serde_json::Result<Bytes> {
    let mut answer = serde_json::from_slice(json)?;
    empty(&mut answer, name);
    Ok(answer.to_string().into())
}

fn empty(value: &mut Value, name: &str) {
    for item in value.as_array_mut().into_iter().flatten() {
        empty(item, name);
    }
    for (key, member) in value.as_object_mut().into_iter().flatten() {
        if key == name && !member.is_null() {
            *member = Value::Object(Map::new());
        } else {
            empty(member, name);
        }
    }
}
