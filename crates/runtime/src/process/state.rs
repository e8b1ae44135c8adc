//! Reads the state of a process, which the task of the process itself serialises.

use std::time::Duration;

use arsenal_actors::{
    instrument::{Record, clock},
    process::AnyJson,
    secrets::shown_state,
};
use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
    process::{ProcessAddress, ProcessId},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::timeout;

use super::{answered_within, ended, for_people, instrumented};
use crate::node::ClusterNode;

/// The state of an actor between two messages.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProcessState {
    /// The actor.
    pub pid: ProcessId,
    /// The Rust type of the actor's state.
    #[serde(rename = "type")]
    pub state_type: String,
    /// The state as JSON.
    pub state: AnyJson,
}

/// Reads the state of a process of this node.
///
/// # Errors
///
/// `not_found`; `conflict` if the process does not show its state; `distributed_timeout` if the
/// process is busy.
pub async fn state(
    context: &NodeContext,
    address: &ProcessAddress,
    patience: Duration,
) -> Result<ProcessState, OperationError> {
    let runtime = ClusterNode::of(context)?;
    let cell = runtime.processes().find(address)?;
    let record = instrumented(&cell, "show its state")?;
    let Some(spec) = record.types.state_spec else { return Err(not_offered(&record)) };
    let via = runtime.root().ok_or_else(OperationError::internal)?;
    let patience = answered_within(context, patience);
    let answered = record.ask_state(&cell, via).ok_or_else(|| {
        OperationError::new(
            Code::Overloaded,
            "too many requests are reading the state of this actor",
        )
    })?;
    let shown = match timeout(patience, answered).await {
        Ok(Ok(shown)) => shown,
        Ok(Err(_dropped)) => return Err(ended()),
        Err(_too_late) => return Err(busy(&record, patience)),
    };
    let state = shown.map_err(|error| OperationError::conflict(error.to_string()))?;
    Ok(ProcessState {
        pid: runtime.processes().id(record.local),
        state_type: (spec.type_name)().to_owned(),
        state: AnyJson(shown_state(spec, state)),
    })
}

fn not_offered(record: &Record) -> OperationError {
    let state = record.types.state;
    if record.types.is_of_attribute {
        return OperationError::conflict("`#[observed]` does not show the state of an actor")
            .suggest(
                "spawn the actor with `spawn_instrumented`, and derive `ArsenalState` on its state",
            );
    }
    let is_own =
        state.contains("::") && !state.starts_with("alloc::") && !state.starts_with("core::");
    let suggestion = if is_own {
        format!("derive `ArsenalState` (and `serde::Serialize`) on `{state}`")
    } else {
        format!("put the `{state}` into a struct of your own that derives `ArsenalState`")
    };
    OperationError::conflict(format!("the actor's state, a `{state}`, cannot be shown"))
        .suggest(suggestion)
}

/// Returns the error for a process that did not answer in time. It answers between two messages, so
/// a long handler delays the answer.
fn busy(record: &Record, patience: Duration) -> OperationError {
    let handling = record.handling(clock::nanos());
    let what = handling.map_or_else(String::new, |handling| {
        format!(": its handler has run for {}", for_people(handling.duration))
    });
    let detail = format!("the actor did not answer within {} ms{what}", patience.as_millis());
    OperationError::new(Code::DistributedTimeout, detail)
}
