//! The envelope that `#[derive(ArsenalMessage)]` puts around a message in transit, invisible to
//! sender and receiver.
//!
//! ractor boxes a message when it is sent and unboxes it when it is handled. In between, the
//! message is in a [`Parcel`], which is counted when it is created. The metadata of the message is
//! passed to the handler through a thread-local, because ractor calls the handler right after
//! unboxing, on the same thread.

use std::{any::TypeId, cell::Cell};

use ractor::{
    ActorId, Message,
    message::{BoxedDowncastErr, BoxedMessage, SerializedMessage},
};

use crate::{
    message::ArsenalMessage,
    recording::{Arrival, Record, records, waiting},
    trace::{self, Carried},
};

/// A message in transit with its metadata. Kept as small as possible, because it is allocated and
/// moved for each message.
enum Parcel<M> {
    /// The record of the receiver has counted the message.
    Counted(M),
    /// The message went to another node, or the receiver had no record.
    Uncounted(M),
    /// The message carries a trace context.
    Followed(Box<Followed<M>>),
}

struct Followed<M> {
    message: M,
    is_counted: bool,
    context: Box<Carried>,
}

/// A number that no variant has.
const NO_VARIANT: u16 = u16::MAX;

// Plain data, which costs next to nothing to store and to read. An actor that is not instrumented
// leaves it there.
thread_local! {
    /// The type of the message that was unboxed last.
    static UNBOXED: Cell<TypeId> = const { Cell::new(TypeId::of::<()>()) };
    static ARRIVAL: Cell<Arrival> = const { Cell::new(Arrival::UNKNOWN) };
    static CONTEXT: Cell<Option<Box<Carried>>> = const { Cell::new(None) };
}

/// Implements the derived `box_message`: counts the message for its receiver.
#[inline]
pub fn box_message<M: ArsenalMessage>(
    message: M,
    to: &ActorId,
) -> Result<BoxedMessage, BoxedDowncastErr> {
    if M::HAS_CALLS && message.is_call() && to.is_local() {
        waiting::called(to.pid());
    }
    let is_counted = match to {
        ActorId::Local(local) => records::look(*local, Record::sent).is_some(),
        ActorId::Remote { .. } => false,
    };
    let context = if trace::is_active() { trace::sent(&message, to) } else { None };
    Parcel::new(message, is_counted, context).box_message(to)
}

/// Implements the derived `from_boxed`: unwraps the message and stores its metadata for the
/// handler.
#[expect(clippy::inline_always, reason = "what is spared for each message counts")]
#[inline(always)]
pub fn from_boxed<M: ArsenalMessage>(boxed: BoxedMessage) -> Result<M, BoxedDowncastErr> {
    let (message, is_counted, context) = match Parcel::<M>::from_boxed(boxed)? {
        Parcel::Counted(message) => (message, true, None),
        Parcel::Uncounted(message) => (message, false, None),
        Parcel::Followed(followed) => {
            let Followed { message, is_counted, context } = *followed;
            (message, is_counted, Some(context))
        }
    };
    let has_context = context.is_some();
    if has_context {
        CONTEXT.set(context);
    }
    let arrival = Arrival { variant: message.variant(), is_uncounted: !is_counted, has_context };
    arrival.put_down::<M>();
    Ok(message)
}

impl Arrival {
    const UNKNOWN: Self = Self { variant: NO_VARIANT, is_uncounted: false, has_context: false };

    /// Returns the metadata of the message of this type that was unboxed just now.
    #[inline]
    pub(crate) fn of_last<M: 'static>() -> Self {
        let is_of_it = UNBOXED.try_with(|of| of.get() == TypeId::of::<M>());
        if is_of_it.unwrap_or(false) {
            ARRIVAL.try_with(Cell::get).unwrap_or(Self::UNKNOWN)
        } else {
            Self::UNKNOWN
        }
    }

    // `try_with` is inlined into its callers, but `set` is not. The thread may be ending.
    #[inline]
    fn put_down<M: 'static>(self) {
        let _put = UNBOXED.try_with(|of| of.set(TypeId::of::<M>()));
        let _put = ARRIVAL.try_with(|arrival| arrival.set(self));
    }

    /// Takes the trace context of the message. Another call does not return it again.
    pub(crate) fn take_context(self) -> Option<Box<Carried>> {
        if self.has_context { CONTEXT.take() } else { None }
    }
}

impl<M> Parcel<M> {
    #[inline]
    pub(crate) fn new(message: M, is_counted: bool, context: Option<Box<Carried>>) -> Self {
        match context {
            Some(context) => Self::Followed(Box::new(Followed { message, is_counted, context })),
            None if is_counted => Self::Counted(message),
            None => Self::Uncounted(message),
        }
    }
}

impl<M: ArsenalMessage> Message for Parcel<M> {
    fn serializable() -> bool {
        M::serializable()
    }

    fn serialize(self) -> Result<SerializedMessage, BoxedDowncastErr> {
        match self {
            Self::Counted(message) | Self::Uncounted(message) => message.serialize(),
            Self::Followed(followed) => {
                let serialized = followed.message.serialize()?;
                Ok(trace::serialized(serialized, &followed.context))
            }
        }
    }

    fn deserialize(serialized: SerializedMessage) -> Result<Self, BoxedDowncastErr> {
        if !trace::is_active() {
            let message = M::deserialize(serialized)?;
            return Ok(Self::new(message, false, None));
        }
        let context = trace::context_of(&serialized);
        let message = M::deserialize(serialized)?;
        let context = trace::arrived(&message, context);
        Ok(Self::new(message, false, context))
    }
}
