//! The request that the current span belongs to, so that its id can follow a message to another node.
//!
//! `tracing` lets nobody read the fields of a span, and ractor runs a handler in the span of the sender. So the ids are
//! noted in a table of fixed size, in which a later span can take the place of an earlier one.

use std::sync::{Mutex, OnceLock};

use tracing::{Span, span::Id};

use super::on_demand;
use crate::{locks::IgnorePoison as _, request_id::RequestId};

/// Number of bits of a place in the table.
const PLACE_BITS: u32 = 13;

struct Noted {
    span: Id,
    request: RequestId,
}

/// Empty in a program without other nodes.
static TABLE: OnceLock<Box<[Mutex<Option<Noted>>]>> = OnceLock::new();

/// Notes the requests of all spans from now on.
pub fn note_requests_of_spans() {
    TABLE.get_or_init(|| (0..1 << PLACE_BITS).map(|_| Mutex::default()).collect());
}

/// Returns the request that the calling code works for. In a handler, only the innermost span is looked at.
pub fn current_request() -> Option<RequestId> {
    on_demand::current_request().or_else(|| {
        let span = Span::current().id()?;
        let noted = place_of(&span)?.lock().ignore_poison();
        noted.as_ref().filter(|noted| noted.span == span).map(|noted| noted.request.clone())
    })
}

/// Returns the span for a message that another node has sent on behalf of a request.
pub fn span_of_message(request: &RequestId) -> Span {
    let span = tracing::info_span!(target: "arsenal::message", parent: None, "message", arsenal.request_id = %request);
    note(&span, request);
    span
}

pub(super) fn note(span: &Span, request: &RequestId) {
    if let Some(span) = span.id()
        && let Some(place) = place_of(&span)
    {
        *place.lock().ignore_poison() = Some(Noted { span, request: request.clone() });
    }
}

fn place_of(span: &Id) -> Option<&'static Mutex<Option<Noted>>> {
    // Fibonacci hashing: the ids of a subscriber may differ in any of their bits.
    let place = span.into_u64().wrapping_mul(0x9E37_79B9_7F4A_7C15) >> (u64::BITS - PLACE_BITS);
    TABLE.get()?.get(usize::try_from(place).ok()?)
}
