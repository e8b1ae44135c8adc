//! The counters of one instrumented actor.
//!
//! The counters form two groups on separate cache lines. The first group is written only by the
//! actor, one counter at a time and so without locked instructions. The second group is written by
//! senders. Readers may see one counter updated before another, but no counter ever decreases.

mod callbacks;
mod identity;
mod idleness;
mod probing;
mod progress;
mod reading;
mod recent;
mod sampling;
mod waited;

use std::{
    any::TypeId,
    fmt,
    sync::{
        Arc, OnceLock,
        atomic::{AtomicBool, AtomicU8, AtomicU16, AtomicU32, AtomicU64, Ordering::Relaxed},
    },
    time::Duration,
};

use arsenal_core::profiling::{Label, Waiter};

pub use self::{
    callbacks::Callback,
    progress::Awaited,
    reading::{Counts, Handling},
    recent::LAST_MESSAGES_MAX,
};
pub(crate) use self::{
    progress::Progress,
    recent::{TakenMessage, TracedMessage},
};
use super::{
    TypeRecord, clock, control::Control, histogram::Histogram, history::End, node_scope::NodeScope,
    quota::ActorQuota, send_times::SendTimes, waiting,
};
use crate::{
    limits::LimitsPlace,
    specs::{MessageSpec, StateSpec, message_spec, state_spec},
};

/// A pid that no process has.
const NOBODY: u64 = u64::MAX;

/// A tick in which nothing is measured: it is 13 years away.
const NEVER: u32 = u32::MAX;

/// The counters of an actor. They exist from before its start until the last reader drops them.
#[doc(hidden)]
pub struct Record {
    /// Local part of the actor's id in ractor.
    pub local: u64,
    pub(crate) home: NodeScope,
    /// Start time in nanoseconds, see [`clock::nanos`].
    pub(crate) started_at: u64,
    /// The types of the actor, its messages and its state.
    pub types: Types,
    supervisor: AtomicU64,
    /// Number of failed actors of the same type and supervisor that were replaced so far, see
    /// [`super::history`].
    restarts: AtomicU32,
    is_protected: AtomicBool,
    is_entity: AtomicBool,
    /// Set if the entity is stopped for lack of messages.
    stops_as_idle: AtomicBool,
    /// Set if the actor answers requests to save its state.
    pub(super) is_durable: AtomicBool,
    /// Part of the busy time that the last measurement of the node included, in nanoseconds.
    busy_measured: AtomicU64,
    /// Part of the received messages that the table of messages includes.
    received_measured: AtomicU64,
    /// Number of messages that were passed on to a successor.
    forwarded: AtomicU32,
    /// The last tick in which a call to the actor was overdue; zero if none was.
    pub(super) delayed_at: AtomicU32,
    /// The detail of the label at the moment at which `end` was set.
    ended_in: AtomicU16,
    name: OnceLock<Box<str>>,
    end: OnceLock<Box<End>>,
    control: OnceLock<Box<Control>>,
    /// Created when a handler or a callback first waits.
    waiter: OnceLock<Box<Waiter>>,
    #[cfg(feature = "ractor")]
    pub(super) screen: OnceLock<Box<dyn super::Screen>>,
    /// The quota that the actor counts in.
    pub(crate) quota: OnceLock<Arc<ActorQuota>>,
    own: Own,
    senders: Senders,
}

/// The types of an actor.
#[derive(Clone, Copy, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
#[doc(hidden)]
pub struct Types {
    /// The type of its handler, with its modules.
    pub(crate) actor: &'static str,
    /// The type of its messages, with its modules.
    pub message: &'static str,
    pub(crate) message_id: TypeId,
    /// The type of its state, with its modules.
    pub state: &'static str,
    /// Description of the message type, if it derives `ArsenalMessage`.
    pub(crate) message_spec: Option<&'static MessageSpec>,
    /// Description of the state type, if it derives `ArsenalState`.
    pub state_spec: Option<&'static StateSpec>,
    /// True if `#[observed]` writes the record, and not a wrapper.
    pub is_of_attribute: bool,
    /// True if the actor implements `Worker`. The type of its messages is then that of its jobs.
    pub(crate) is_worker: bool,
    /// True if its handler sends the actor its next message.
    pub(crate) is_own_loop: bool,
    pub(crate) limits_place: LimitsPlace,
    /// True if the actor is known to have ractor's default supervision, which stops the actor when a child ends.
    pub(crate) ends_with_child: bool,
}

/// Metadata of a message that is about to be handled.
#[derive(Clone, Copy, Debug)]
#[doc(hidden)]
pub struct Arrival {
    /// Number of the message's variant; `u16::MAX` if the message type does not provide it.
    pub(crate) variant: u16,
    /// True if the message type is counted when it is sent, but this message was not.
    pub(crate) is_uncounted: bool,
    pub(crate) has_context: bool,
    /// True for a call whose caller has given up.
    pub(crate) is_abandoned: bool,
}

/// Counters that only the actor writes, except for the flags. Fields that are written for each
/// message come first and share a cache line.
#[derive(Default)]
#[repr(C, align(64))]
struct Own {
    taken: AtomicU64,
    handled: AtomicU64,
    /// Number of messages taken by the last measurement, and the tick of that measurement. This is
    /// also the tick of the last message, because the first message of each tick is measured.
    measured_through: AtomicU64,
    measured_at: AtomicU32,
    /// Variant of the message that was taken last.
    variant: AtomicU16,
    flags: AtomicU8,
    /// The running [`Callback`]; zero if there is none.
    callback: AtomicU8,
    /// The tick in which the last handler ended.
    ended_at: AtomicU32,
    /// The tick in which a handler or a callback that had waited was polled again, plus one; zero while it waits.
    resumed_at: AtomicU32,
    /// The label of the actor, without a message.
    label: Label,
    /// One bit for each variant of the messages whose name was asked for.
    named: AtomicU64,
    /// Time at which the running handler first had to wait, in nanoseconds; zero if it has not
    /// waited.
    waits_since: AtomicU64,
    /// The receiver of the call that the running handler waits for, see [`crate::recording::waiting`].
    waits_for: AtomicU64,
    /// Duration of the last measured handler, and the part of it that kept a thread busy.
    last_nanos: AtomicU64,
    last_busy_nanos: AtomicU64,
    busy_nanos: AtomicU64,
    longest_nanos: AtomicU64,
    /// Number of measured handlers.
    measured: AtomicU64,
    /// For a running handler that is measured and has waited: the time of its first poll, and the
    /// total duration of its polls, in nanoseconds.
    polled_since: AtomicU64,
    polled_nanos: AtomicU64,
    durations: OnceLock<Box<Histogram>>,
    /// The tick in which the running callback began.
    callback_since: AtomicU32,
    /// The tick since which the actor has not been idle, and the last one that began between two handlers.
    busy_since: AtomicU32,
    gap_at: AtomicU32,
    /// The ticks for which the last measured message had waited, plus one; zero if it had no stamp.
    waited: AtomicU32,
    /// The record of the actor's type. It is optional only so that this struct has a default.
    of_type: Option<&'static TypeRecord>,
    /// Part of `handled` that the record of the type includes. The measurement of the node writes it, too.
    handled_in_type: AtomicU64,
    wake_ups: progress::WakeUps,
    /// Variant of the last measured message.
    measured_variant: AtomicU16,
    recent: recent::Recent,
}

/// Counters that senders write.
#[derive(Default)]
#[repr(align(64))]
struct Senders {
    sent: AtomicU64,
    /// The tick of the last message, plus one.
    last: AtomicU32,
    /// Set if messages to the actor are reported to trace sessions.
    is_traced: AtomicBool,
    times: OnceLock<Box<SendTimes>>,
}

/// Extra work for each message. Usually no flag is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
#[doc(hidden)]
pub enum Flag {
    /// Messages wait until the actor is resumed.
    Paused = 1,
    /// Every message is measured.
    Full = 2,
    /// Events of messages are reported to trace sessions.
    Traced = 4,
    /// The actor asks before each message if it may still handle it.
    Screened = 8,
    /// Messages are delayed or dropped, to test the program.
    Disturbed = 16,
    /// A profiler asks where the handler waits.
    Probed = 32,
    /// The record knows the task of the actor.
    HasTask = 64,
    /// Another process has replaced the actor, which only passes on its messages, and ends without `post_stop`.
    Deposed = 128,
}

impl Arrival {
    /// A number that no variant has.
    pub(crate) const NO_VARIANT: u16 = u16::MAX;

    pub(crate) const UNKNOWN: Self = Self {
        variant: Self::NO_VARIANT,
        is_uncounted: false,
        has_context: false,
        is_abandoned: false,
    };
}

impl Types {
    /// Returns the types of an actor with this handler, these messages and this state.
    pub(crate) fn of<A, M: 'static, S: 'static>() -> Self {
        let state_spec = state_spec(TypeId::of::<S>());
        Self { state_spec, is_of_attribute: false, ..Self::of_attribute::<A, M, S>() }
    }

    /// Returns the same for an actor with `#[observed]`, whose state cannot be shown.
    pub(crate) fn of_attribute<A, M: 'static, S>() -> Self {
        Self {
            actor: std::any::type_name::<A>(),
            message: std::any::type_name::<M>(),
            message_id: TypeId::of::<M>(),
            state: std::any::type_name::<S>(),
            message_spec: message_spec(TypeId::of::<M>()),
            state_spec: None,
            is_of_attribute: true,
            is_worker: false,
            is_own_loop: false,
            limits_place: LimitsPlace::Call,
            ends_with_child: false,
        }
    }
}

impl fmt::Debug for Record {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Record").field("local", &self.local).finish_non_exhaustive()
    }
}

impl Record {
    pub(crate) fn new(local: u64, types: Types) -> Self {
        let home = NodeScope::current();
        let of_type = TypeRecord::named(types.actor);
        of_type.types.get_or_init(|| types);
        let label = if local == NOBODY { Label::NONE } else { of_type.label.with_instance(local) };
        let label = label.simulated(home.is_simulated());
        let own = Own { label, of_type: Some(of_type), ..Own::default() };
        own.measured_at.store(NEVER, Relaxed);
        own.ended_at.store(NEVER, Relaxed);
        Self {
            local,
            home,
            started_at: clock::nanos(),
            types,
            supervisor: AtomicU64::new(NOBODY),
            restarts: AtomicU32::new(0),
            is_protected: AtomicBool::new(false),
            is_entity: AtomicBool::new(false),
            stops_as_idle: AtomicBool::new(false),
            is_durable: AtomicBool::new(false),
            busy_measured: AtomicU64::new(0),
            received_measured: AtomicU64::new(0),
            forwarded: AtomicU32::new(0),
            delayed_at: AtomicU32::new(0),
            ended_in: AtomicU16::new(0),
            name: OnceLock::new(),
            end: OnceLock::new(),
            control: OnceLock::new(),
            waiter: OnceLock::new(),
            #[cfg(feature = "ractor")]
            screen: OnceLock::new(),
            quota: OnceLock::new(),
            own,
            senders: Senders::default(),
        }
    }

    /// Records that a message was sent to the actor.
    #[inline]
    pub(crate) fn sent(&self) {
        let number = self.senders.sent.fetch_add(1, Relaxed);
        let tick = clock::tick();
        let stamp = tick.wrapping_add(1);
        if self.senders.last.load(Relaxed) != stamp {
            self.senders.last.store(stamp, Relaxed);
            let times = self.senders.times.get_or_init(Box::default);
            times.mark(number, tick, || self.own.taken.load(Relaxed));
        }
    }

    /// Records the receiver of the call that the running handler waits for.
    ///
    /// A probe wakes the handler, and so does a request for the state. Such a poll sends no call, and the handler still
    /// waits for the earlier one.
    #[inline]
    pub(crate) fn waits_for(&self, callee: u64, is_woken_by_arsenal: bool) {
        if callee != waiting::NOBODY || !is_woken_by_arsenal {
            self.own.waits_for.store(callee, Relaxed);
        }
        self.own.resumed_at.store(0, Relaxed);
    }

    /// Records that a handler or a callback that has waited is polled again.
    pub(crate) fn resumes(&self) {
        self.own.resumed_at.store(clock::tick().wrapping_add(1), Relaxed);
    }

    pub(super) fn named(&self) -> &AtomicU64 {
        &self.own.named
    }

    /// True if the flag is set.
    #[inline]
    #[doc(hidden)]
    pub fn is(&self, flag: Flag) -> bool {
        self.own.flags.load(Relaxed) & flag as u8 != 0
    }

    /// True if messages are neither held back nor traced, screened or disturbed.
    #[inline]
    pub(crate) fn is_plain(&self) -> bool {
        self.own.flags.load(Relaxed)
            & (Flag::Paused as u8
                | Flag::Traced as u8
                | Flag::Screened as u8
                | Flag::Disturbed as u8)
            == 0
    }

    /// Sets or clears a flag.
    pub fn set(&self, flag: Flag, is_set: bool) {
        let bit = flag as u8;
        if is_set {
            self.own.flags.fetch_or(bit, Relaxed);
        } else {
            self.own.flags.fetch_and(!bit, Relaxed);
        }
        if flag == Flag::Traced {
            self.senders.is_traced.store(is_set, Relaxed);
        }
    }

    /// True if messages to the actor are reported to trace sessions.
    #[inline]
    pub(crate) fn is_traced(&self) -> bool {
        self.senders.is_traced.load(Relaxed)
    }
}

/// Increments a counter. There is only one writer, so load and store need not be one atomic step.
#[inline]
fn bump(counter: &AtomicU64) -> u64 {
    let next = counter.load(Relaxed).wrapping_add(1);
    counter.store(next, Relaxed);
    next
}

/// Adds to a counter that has only one writer, like [`bump`].
fn add(counter: &AtomicU64, more: u64) {
    counter.store(counter.load(Relaxed).saturating_add(more), Relaxed);
}

pub(super) fn nanos(duration: Duration) -> u64 {
    u64::try_from(duration.as_nanos()).unwrap_or(u64::MAX)
}
