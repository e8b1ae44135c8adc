//! Encodes a message for a process of another node, and decodes it there before it enters the mailbox.
//!
//! ractor would decode it only when the actor takes it, and drop it without a word if that fails.

use std::{
    any::{TypeId, type_name},
    collections::BTreeMap,
    panic::{AssertUnwindSafe, catch_unwind},
    sync::{LazyLock, RwLock},
};

use arsenal_core::{lean::CollectInserting as _, locks::IgnorePoison as _};
use ractor::{ActorCell, ActorId, Message, message::SerializedMessage};

use crate::{
    encoded::{Encoded, Signature},
    trace,
};

/// The reason why a message of another node is not in the mailbox.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotEnqueued {
    /// The process is ending.
    Closed,
    /// The type of its messages cannot read it, for this reason.
    Unreadable(String),
}

/// Decodes a message for the actors of one type of messages, and puts it into a mailbox.
type Enqueue = fn(&ActorCell, Encoded) -> Result<(), NotEnqueued>;

/// An entry that `inventory` collects for each derived type that other nodes can send.
#[derive(Debug)]
pub struct WireRegistration {
    type_id: fn() -> TypeId,
    enqueue: Enqueue,
}

impl WireRegistration {
    /// Returns the entry of a type.
    pub const fn of<M: Message>() -> Self {
        Self { type_id: TypeId::of::<M>, enqueue: enqueue_as::<M> }
    }
}

inventory::collect!(WireRegistration);

/// The types of messages that this program can read: the derived ones, and those of instrumented actors.
static KNOWN: LazyLock<RwLock<BTreeMap<TypeId, Enqueue>>> = LazyLock::new(|| {
    let linked = inventory::iter::<WireRegistration>.into_iter();
    RwLock::new(linked.map(|linked| ((linked.type_id)(), linked.enqueue)).collect_inserting())
});

fn known(type_id: TypeId) -> Option<Enqueue> {
    KNOWN.read().ignore_poison().get(&type_id).copied()
}

/// Makes the type of an actor's messages known, if other nodes can send it.
#[inline]
pub(crate) fn learn<M: Message>() {
    if M::serializable() && known(TypeId::of::<M>()).is_none() {
        KNOWN.write().ignore_poison().insert(TypeId::of::<M>(), enqueue_as::<M>);
    }
}

/// Encodes a message; `None` if its type cannot be sent to other nodes.
pub fn encode_for_node<M: Message>(message: M) -> Option<Encoded> {
    // As for any remote actor: a derived type then records that the message was sent, and adds the context.
    let somewhere = ActorId::Remote { node_id: 0, pid: 0 };
    let (boxed, signature) = Signature::noting(|| message.box_message(&somewhere));
    Some(signed::<M>(boxed.ok()?.serialized_msg?, signature))
}

/// Encodes a message that an actor has taken but may not handle. It stays the same step of its trace.
pub(crate) fn encode_again<M: Message>(
    message: M,
    carried: Option<&trace::Carried>,
) -> Option<Encoded> {
    let (serialized, signature) = Signature::noting(|| message.serialize());
    let serialized = match carried {
        Some(carried) => trace::serialized(serialized.ok()?, carried),
        None => serialized.ok()?,
    };
    Some(signed::<M>(serialized, signature))
}

fn signed<M>(message: SerializedMessage, signature: Signature) -> Encoded {
    let signature =
        if variant_of(&message).is_empty() { Signature::of_value::<M>() } else { signature };
    Encoded { message, signature }
}

/// Puts a message of another node into the mailbox of a process. Its handler runs in the current span.
///
/// # Errors
///
/// The message is not in the mailbox. Only a type that is derived, or whose actor is instrumented, can be checked.
pub fn enqueue(cell: &ActorCell, encoded: Encoded) -> Result<(), NotEnqueued> {
    match known(cell.get_type_id()) {
        Some(enqueue) => enqueue(cell, encoded),
        None => cell.send_serialized(encoded.message).map_err(|_closed| NotEnqueued::Closed),
    }
}

fn enqueue_as<M: Message>(cell: &ActorCell, encoded: Encoded) -> Result<(), NotEnqueued> {
    let Encoded { message, signature: sent } = encoded;
    let variant = variant_of(&message).to_owned();
    let context = if trace::is_active() { trace::context_of(&message) } else { None };
    // ractor's conversions panic if the bytes are not of the type.
    let decode = || catch_unwind(AssertUnwindSafe(|| M::deserialize(message)));
    let (decoded, mut read) = Signature::noting(decode);
    if variant.is_empty() {
        read = Signature::of_value::<M>();
    }
    let message = decoded.ok().and_then(Result::ok);
    let is_read_whole = message.is_some();
    let Some(message) = message.filter(|_| sent.fits(&read)) else {
        return Err(NotEnqueued::Unreadable(why_unreadable(
            type_name::<M>(),
            &variant,
            &sent,
            (&read, is_read_whole),
        )));
    };
    trace::arriving(context, || cell.send_message(message)).map_err(|_closed| NotEnqueued::Closed)
}

/// Unless it is whole, `read` ends with the first field that could not be read.
fn why_unreadable(
    message_type: &str,
    variant: &str,
    sent: &Signature,
    (read, is_read_whole): (&Signature, bool),
) -> String {
    let described = if sent.is_empty() { variant.to_owned() } else { format!("{variant}{sent}") };
    let why = format!("its type `{message_type}` cannot read `{described}`");
    if read.is_empty() || read == sent {
        why
    } else if is_read_whole {
        format!("{why}; it expects {read}")
    } else {
        format!("{why}; its fields begin with {read}")
    }
}

fn variant_of(message: &SerializedMessage) -> &str {
    match message {
        SerializedMessage::Cast { variant, .. } | SerializedMessage::Call { variant, .. } => {
            variant
        }
        SerializedMessage::CallReply(..) => "",
    }
}
