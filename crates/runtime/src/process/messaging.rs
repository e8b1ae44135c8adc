//! Sends a message given as JSON to a process.

use std::{collections::BTreeMap, time::Duration};

use arsenal_actors::{
    instrument::{clock, records},
    message::{MessageError, MessageJson, MessageSpec, message_spec},
    process::AnyJson,
    trace::in_context,
};
use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError, Violation, ViolationPlace},
    lean::from_json,
    process::{ProcessAddress, ProcessId},
};
use arsenal_directory::Scope;
use ractor::{ActorCell, ActorStatus};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, de::IgnoredAny};
use tokio::time::timeout;

use super::{answered_within, ended, for_people};
use crate::node::ClusterNode;

/// The ways to send a message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum MessageMode {
    /// Puts the message into the mailbox without waiting for a reply. A reply is dropped.
    #[default]
    Send,
    /// Waits for the reply.
    Call,
}

/// A request to send a message.
#[derive(Clone, Debug)]
pub struct MessageRequest {
    /// The message.
    pub message: AnyJson,
    /// Set to `Call` to wait for a reply.
    pub mode: MessageMode,
    /// Maximum time to wait for the reply.
    pub timeout: Duration,
}

/// The result of sending a message.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct MessageOutcome {
    /// The actor that received the message.
    pub pid: ProcessId,
    /// The way in which the message was sent.
    pub mode: MessageMode,
    /// The reply; absent if the message was not a call.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reply: Option<AnyJson>,
    /// Number of waiting messages after this one was sent; known if the actor is instrumented.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mailbox_depth: Option<u64>,
}

/// Sends a message to a process of this node.
///
/// # Errors
///
/// `not_found`; `forbidden` if the process is protected; `conflict` if its messages cannot be given
/// as JSON; `invalid_input` with a pointer if the process has no such message; `gone` if the
/// process has ended. For a call also `distributed_timeout` if the reply does not arrive in time,
/// and `distributed_exit` if there will be no reply.
pub async fn message(
    context: &NodeContext,
    address: &ProcessAddress,
    request: MessageRequest,
) -> Result<MessageOutcome, OperationError> {
    let runtime = ClusterNode::of(context)?;
    let cell = runtime.processes().find_free(address)?;
    let offered = offered(&cell)?;
    if cell.get_status() == ActorStatus::Draining {
        return Err(OperationError::conflict(
            "the actor stops after its waiting messages, and accepts no new ones",
        ));
    }
    let local = cell.get_id().pid();
    // A process that is moving, or has lost its lease, may pass the message on.
    let held = records::get(local).filter(|record| record.is_halted() || record.is_screened_off());
    let held = held.and_then(|record| Some((record, runtime.processes().names().of(local)?)));
    let json = request.message.0.get().as_bytes();
    let reply = match request.mode {
        MessageMode::Send => {
            in_context(context.trace(), || (offered.send)(&cell, json)).map_err(refused)?;
            None
        }
        MessageMode::Call => {
            let reply = in_context(context.trace(), || (offered.call)(&cell, json));
            let reply = reply.map_err(refused)?;
            let patience = answered_within(context, request.timeout);
            let replied = timeout(patience, reply).await;
            let reply = replied.map_err(|_elapsed| unanswered(&cell, patience))?;
            Some(AnyJson(reply.map_err(|error| unreplied(&cell, error))?))
        }
    };
    let own = runtime.processes().id(local);
    let passed_on = held.filter(|(record, _)| reply.is_some() && record.is_screened_off());
    let successor = passed_on.and_then(|(_, name)| {
        let holders = runtime.directory().names().find(&Scope::default(), &name);
        holders.into_iter().map(|entry| entry.process).find(|process| *process != own)
    });
    Ok(MessageOutcome {
        pid: successor.unwrap_or(own),
        mode: request.mode,
        reply,
        mailbox_depth: records::get(local).and_then(|record| record.depth()),
    })
}

/// Returns the default mode: a message that has a reply is a call.
pub fn usual_mode(
    context: &NodeContext,
    address: &ProcessAddress,
    message: &AnyJson,
) -> MessageMode {
    let cell = ClusterNode::of(context).and_then(|runtime| runtime.processes().find(address));
    let spec = cell.ok().and_then(|cell| message_spec(cell.get_type_id()));
    if spec.is_some_and(|spec| wants_reply(spec, message.0.get())) {
        MessageMode::Call
    } else {
        MessageMode::Send
    }
}

/// Returns true if an actor replies to a message.
pub fn wants_reply_of(cell: &ActorCell, json: &[u8]) -> bool {
    let json = std::str::from_utf8(json).unwrap_or_default();
    message_spec(cell.get_type_id()).is_some_and(|spec| wants_reply(spec, json))
}

/// Returns true if the message has a reply. A text that is not a valid message is refused later,
/// when it is sent.
fn wants_reply(spec: &MessageSpec, json: &str) -> bool {
    let is_tagged = spec.json.is_some_and(|json| json.is_tagged);
    let variant = match from_json(json) {
        _ if !is_tagged => return spec.variants.iter().any(|variant| variant.is_call),
        Ok(Variant::Name(name)) => name,
        Ok(Variant::Holding(fields)) => fields.into_keys().next().unwrap_or_default(),
        Err(_) => return false,
    };
    spec.variants.iter().any(|known| known.name == variant && known.is_call)
}

/// The name of an enum variant in JSON, whatever the variant contains.
#[derive(Deserialize)]
#[serde(untagged)]
enum Variant {
    Name(String),
    #[expect(clippy::zero_sized_map_values, reason = "an object of JSON is read as a map")]
    Holding(BTreeMap<String, IgnoredAny>),
}

/// Returns the functions that send messages to an actor from JSON.
///
/// # Errors
///
/// `conflict` if its messages cannot be given as JSON.
pub fn offered(cell: &ActorCell) -> Result<MessageJson, OperationError> {
    let spec = message_spec(cell.get_type_id());
    if let Some(json) = spec.and_then(|spec| spec.json) {
        return Ok(json);
    }
    let record = records::get(cell.get_id().pid());
    let name = spec.map(|spec| (spec.type_name)());
    let name = name.or_else(|| record.map(|record| record.types.message));
    let name = name.map_or_else(String::new, |name| format!(", of type `{name}`,"));
    let detail = format!("the actor's messages{name} cannot be given as JSON");
    Err(OperationError::conflict(detail)
        .suggest("derive `ArsenalMessage` with `#[message(json)]` on the type of its messages"))
}

fn refused(error: MessageError) -> OperationError {
    match &error {
        MessageError::Invalid(misread) => {
            let pointer = format!("/message{}", misread.pointer);
            OperationError::invalid_input([Violation {
                place: ViolationPlace::Body,
                name: String::from("message"),
                pointer,
                message: misread.message.clone(),
            }])
        }
        MessageError::NotACall(_) => {
            OperationError::invalid_input([Violation::of_body("mode", error.to_string())])
        }
        MessageError::OtherType => OperationError::internal().because(error),
        MessageError::Ended => ended(),
        MessageError::NoReply => OperationError::new(Code::DistributedExit, error.to_string()),
        MessageError::Unencodable(_) => OperationError::conflict(error.to_string()),
    }
}

/// Returns the error of a call without a reply: the process may have ended, or dropped the message.
fn unreplied(cell: &ActorCell, error: MessageError) -> OperationError {
    let has_ended = cell.get_status() >= ActorStatus::Stopping;
    if has_ended && error == MessageError::NoReply { ended() } else { refused(error) }
}

fn unanswered(cell: &ActorCell, waited: Duration) -> OperationError {
    let record = records::get(cell.get_id().pid());
    let paused = record.as_ref().is_some_and(|record| record.paused_until().is_some());
    let handling = record.and_then(|record| record.handling(clock::nanos()));
    let why = match handling {
        _ if paused => String::from(": the actor is paused"),
        Some(handling) => format!(
            ": the actor is busy, and its handler has run for {}",
            for_people(handling.duration)
        ),
        None => String::new(),
    };
    let detail = format!("no reply within {} ms{why}", waited.as_millis());
    OperationError::new(Code::DistributedTimeout, detail)
}
