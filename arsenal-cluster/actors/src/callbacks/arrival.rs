//! Passes the metadata of a message from where it is unboxed to its handler. ractor calls the handler right after
//! unboxing, on the same thread.

use std::{any::TypeId, cell::Cell};

use crate::{recording::Arrival, trace::Carried};

// Plain data, which costs next to nothing to store and to read. An actor that is not instrumented
// leaves it there.
thread_local! {
    /// The type of the message that was unboxed last.
    static UNBOXED: Cell<Option<TypeId>> = const { Cell::new(None) };
    static ARRIVAL: Cell<Arrival> = const { Cell::new(Arrival::UNKNOWN) };
    static CONTEXT: Cell<Option<Box<Carried>>> = const { Cell::new(None) };
}

impl Arrival {
    /// Returns the metadata of the message of this type that was unboxed just now.
    #[inline]
    pub(crate) fn of_last<M: 'static>() -> Self {
        let is_of_it = UNBOXED.try_with(|of| of.get() == Some(TypeId::of::<M>()));
        if is_of_it.unwrap_or(false) {
            ARRIVAL.try_with(Cell::get).unwrap_or(Self::UNKNOWN)
        } else {
            Self::UNKNOWN
        }
    }

    // `try_with` is inlined into its callers, but `set` is not. The thread may be ending.
    #[inline]
    pub(crate) fn put_down<M: 'static>(self, context: Option<Box<Carried>>) {
        if context.is_some() {
            CONTEXT.set(context);
        }
        let _put = UNBOXED.try_with(|of| of.set(Some(TypeId::of::<M>())));
        let _put = ARRIVAL.try_with(|arrival| arrival.set(self));
    }

    /// Takes the trace context of the message. Another call does not return it again.
    pub(super) fn take_context(self) -> Option<Box<Carried>> {
        if self.has_context { CONTEXT.take() } else { None }
    }
}
