//! Measures for how long messages wait, without any change to their types.
//!
//! ractor stores `Span::current()` with each message, and enters that span around the handler. A wrapper around the
//! subscriber answers this call with a *ticket*: an id that stands for the span, and also has the time. The wrapped
//! subscriber only ever sees its own ids.

mod stamping;
#[cfg(test)]
mod tests;
mod tickets;

use std::any::type_name;

use tracing::{Dispatch, Subscriber, dispatcher, subscriber::NoSubscriber};

use self::stamping::Stamping;
use crate::recording::{is_disabled, stamps::SETUP};

/// Parts of the type names of layers that look up the id of a span without going through the outermost
/// subscriber. Such a layer would not find a ticket. A boxed layer or subscriber may contain such a layer.
const INCOMPATIBLE_TYPES: [&str; 4] = [
    "tracing_opentelemetry::",
    "tracing_error::",
    "dyn tracing_subscriber::layer::Layer",
    "dyn tracing_core::subscriber::Subscriber",
];

/// Wraps the subscriber of a program, so that findings tell for how long the messages of observed actors wait.
///
/// ```
/// # use arsenal_actors as arsenal;
/// use tracing_subscriber::util::SubscriberInitExt as _;
///
/// arsenal::with_waiting_times(tracing_subscriber::fmt().finish()).init();
/// ```
///
/// The subscriber gets the same spans and events as without it. But `Span::current()` is never disabled and has an id of
/// its own, and the subscriber cannot be found by a downcast. So one with a layer of `tracing-opentelemetry` or
/// `tracing-error`, with a boxed layer, or in a box, is returned as it is, and findings say so.
///
/// It needs ractor's default feature `message_span_propogation`.
pub fn with_waiting_times<S: Subscriber + Send + Sync>(subscriber: S) -> Dispatch {
    if is_disabled() {
        return Dispatch::new(subscriber);
    }
    if INCOMPATIBLE_TYPES.iter().any(|name| type_name::<S>().contains(name)) {
        SETUP.get_or_init(|| {
            Err("Waiting times are off: they would disturb a layer of tracing-opentelemetry or \
                tracing-error. The subscriber has such a layer, or a boxed layer that may be one.")
        });
        return Dispatch::new(subscriber);
    }
    SETUP.get_or_init(|| Ok(()));
    Dispatch::new(Stamping::new(subscriber))
}

/// Does what [`with_waiting_times`] does, in a program that has no subscriber. Nothing is logged.
pub fn waiting_times() {
    if is_disabled() {
        return;
    }
    let installed =
        dispatcher::set_global_default(Dispatch::new(Stamping::new(NoSubscriber::new())));
    SETUP.get_or_init(|| {
        installed.map_err(|_taken| {
            "The program has a `tracing` subscriber: wrap it in `arsenal::with_waiting_times`, instead of calling \
             `waiting_times`."
        })
    });
}
