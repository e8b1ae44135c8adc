//! Tracing of messages when they are sent, while any session is active.

use std::{any::TypeId, cell::Cell, sync::Arc};

use ractor::{ActorId, message::SerializedMessage};

use super::{
    Sessions, TraceKind,
    context::{Carried, Context, current},
    event::{Actor, Happened},
    is_running, metadata, payload,
    reply::ReplyWatch,
};
use crate::{
    recording::{NodeScope, clock, records},
    specs::{ArsenalMessage, secrets},
};

/// A message of another node that is being put into a mailbox.
#[derive(Clone, Copy)]
struct Arriving(Option<Context>);

thread_local! {
    static ARRIVING: Cell<Option<Arriving>> = const { Cell::new(None) };
}

/// Runs `enqueue`, which puts a decoded message of another node into a mailbox. That is no new step of its trace.
pub(crate) fn arriving<T>(context: Option<Context>, enqueue: impl FnOnce() -> T) -> T {
    ARRIVING.set(Some(Arriving(context)));
    let enqueued = enqueue();
    ARRIVING.set(None);
    enqueued
}

/// Records that a message is about to be sent. Returns the context for the message; `None` if
/// neither its receiver nor the work of this thread is traced.
#[cold]
pub(crate) fn sent<M: ArsenalMessage>(message: &M, to: &ActorId) -> Option<Box<Carried>> {
    if let Some(Arriving(context)) = ARRIVING.take() {
        return arrived(message, context);
    }
    let reply = ReplyWatch::of_last();
    let current = current();
    if current.is_none() && !is_running() {
        return None;
    }
    let record = match to {
        ActorId::Local(local) => records::get(*local),
        ActorId::Remote { .. } => None,
    };
    let target = record.as_ref().filter(|record| record.is_traced());
    let home = match (&current, target) {
        (Some(current), _) => current.home,
        (None, Some(record)) => record.home,
        (None, None) => return None,
    };
    let sessions = Sessions::of(home)?;
    let at = clock::nanos();
    let name = M::VARIANTS.get(usize::from(message.variant())).copied();
    let is_continued = current.is_some();
    let mut context = current.as_ref().map_or_else(Context::new, |current| current.context.child());
    let target = target.map(|record| Actor::of(record));
    let mut chosen = sessions.choose(target, name, &mut context, at);
    for session in current.iter().flat_map(|current| &current.sessions) {
        if chosen.iter().all(|one| one.id() != session.id()) {
            chosen.push(session.clone());
        }
    }
    let is_shown = chosen.iter().any(|session| session.plan.payloads);
    let payload = is_shown.then(|| content(message)).flatten();
    let parent = current.as_ref().and_then(|current| current.context.span());
    let actor = current.as_ref().and_then(|current| current.actor).or_else(|| running_actor(home));
    let event = Happened {
        to: to.is_local().then(|| to.pid()),
        message: name,
        trace: Some(context.w3c.trace_id()),
        span: context.span(),
        parent,
        ..Happened::new(TraceKind::Sent, at, actor)
    };
    for session in chosen {
        let payload = payload.clone().filter(|_| session.plan.payloads);
        session.tell(Happened { payload, ..event.clone() });
    }
    let sent_at = Some(at);
    Some(Box::new(Carried {
        context,
        parent,
        is_continued,
        message: name,
        sent_at,
        payload,
        reply,
    }))
}

/// Returns the actor whose code this thread runs, although no session traces that actor.
fn running_actor(home: NodeScope) -> Option<Actor> {
    records::current().filter(|record| record.home == home).map(|record| Actor::of(&record))
}

/// Adds the context to a message for another node.
pub(crate) fn serialized(message: SerializedMessage, carried: &Carried) -> SerializedMessage {
    metadata::with_context(message, &carried.context)
}

/// Returns the context of a message from another node, see [`arrived`].
pub(crate) fn context_of(message: &SerializedMessage) -> Option<Context> {
    // This thread may still hold the port of an earlier message that was not taken.
    ReplyWatch::forget_last();
    metadata::context_of(message)
}

/// Returns the context to keep with a message from another node; `None` if the message has no
/// context and waits for no reply.
#[cold]
pub(crate) fn arrived<M: ArsenalMessage>(
    message: &M,
    context: Option<Context>,
) -> Option<Box<Carried>> {
    let reply = ReplyWatch::of_last();
    if context.is_none() && reply.is_none() {
        return None;
    }
    let sessions = Sessions::of(NodeScope::current());
    let is_shown = sessions
        .is_some_and(|sessions| sessions.live().iter().any(|session| session.plan.payloads));
    Some(Box::new(Carried {
        is_continued: context.is_some(),
        context: context.unwrap_or_else(Context::new),
        parent: None,
        message: M::VARIANTS.get(usize::from(message.variant())).copied(),
        sent_at: None,
        payload: is_shown.then(|| content(message)).flatten(),
        reply,
    }))
}

/// The derive only sees the marks of a message's own fields. The schema also has those inside of their types.
fn content<M: ArsenalMessage>(message: &M) -> Option<Arc<str>> {
    let shown = message.show()?;
    let has_secrets = secrets::of_message(TypeId::of::<M>(), message.variant().into()).is_some();
    Some(payload::shortened(if has_secrets { &secrets::Hidden } else { shown }))
}
