//! The processes of the own node that a thread has sent messages to lately, so that the next message goes straight to the mailbox.
//!
//! The memory belongs to the thread and not to the handle. Programs create handles for single messages, and keep others long
//! after their processes have ended, whose mailboxes they would then keep, too.

use std::cell::RefCell;

use arsenal_directory::names::NamesVersion;
use ractor::{ActorCell, Message, MessagingErr};

use super::{HandleErrorCause as Cause, Recipient, transmit::takes_no};
use crate::node::current::CurrentMark;

/// The number of recipients that a thread remembers.
const SLOTS: usize = 32;

thread_local! {
    static NEARBY: RefCell<[Option<Nearby>; SLOTS]> = const { RefCell::new([const { None }; SLOTS]) };
}

/// The process that a recipient was found to be.
struct Nearby {
    recipient: Recipient,
    cell: ActorCell,
    validity: Validity,
}

/// The circumstances of a look-up. While they last, another one would have the same result.
pub(super) struct Validity {
    pub(super) node: CurrentMark,
    pub(super) names: NamesVersion,
}

/// The outcome of an attempt to send a message straight to a mailbox.
pub(super) enum Attempt<M> {
    /// The message is in the mailbox of the process with this local number.
    Enqueued(u64),
    Failed(Cause),
    /// The recipient has to be looked up.
    Unsent(M),
}

/// Sends a message if the recipient is remembered.
#[inline]
pub(super) fn try_send<M: Message>(recipient: &Recipient, message: M) -> Attempt<M> {
    let Some(cell) = find(recipient) else { return Attempt::Unsent(message) };
    match cell.send_message(message) {
        Ok(()) => Attempt::Enqueued(cell.get_id().pid()),
        Err(MessagingErr::SendErr(message)) => Attempt::Unsent(message),
        Err(MessagingErr::InvalidActorType) => Attempt::Failed(takes_no::<M>()),
        Err(MessagingErr::ChannelClosed) => Attempt::Failed(Cause::NoProcess),
    }
}

fn find(recipient: &Recipient) -> Option<ActorCell> {
    let in_slots = |slots: &RefCell<[Option<Nearby>; SLOTS]>| {
        let slots = slots.borrow();
        let Nearby { recipient: known, cell, validity } =
            slots.get(slot_of(recipient))?.as_ref()?;
        let holds = validity.node == CurrentMark::now() && validity.names.is_current();
        (holds && known == recipient).then(|| cell.clone())
    };
    // The thread may be ending.
    NEARBY.try_with(in_slots).ok()?
}

/// Remembers the process of a recipient, in place of another one with the same slot.
pub(super) fn remember(recipient: &Recipient, cell: &ActorCell, validity: Validity) {
    let nearby = Nearby { recipient: recipient.clone(), cell: cell.clone(), validity };
    // Dropped outside of the borrow: the last reference to an actor may own messages, whose drop may send others.
    let _replaced =
        NEARBY.try_with(|slots| slots.borrow_mut().get_mut(slot_of(recipient))?.replace(nearby));
}

/// Returns the slot of a recipient. Names that a program makes up differ at their ends.
fn slot_of(recipient: &Recipient) -> usize {
    let hash = match recipient {
        Recipient::Process(id) => usize::from(id.local.to_le_bytes()[0]),
        Recipient::Name(_, name) => {
            let end = name.as_str().bytes().rev().take(4);
            end.fold(name.as_str().len(), |hash, byte| hash * 7 + usize::from(byte))
        }
    };
    hash % SLOTS
}
