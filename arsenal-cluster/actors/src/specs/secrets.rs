//! Hides the secrets of messages, replies and states, by the schemas of the types that are linked into this program.

use std::{any::TypeId, fmt, sync::LazyLock};

use arsenal_core::{
    decode::{Misread, without_value},
    lean::CollectInserting as _,
    secret::{HIDDEN, Secrets},
};
use litemap::LiteMap;
use serde_json::{Value, value::RawValue};

use super::{MessageRegistration, MessageSpec, StateRegistration, StateSpec};

static STATES: LazyLock<LiteMap<TypeId, Secrets>> = LazyLock::new(|| {
    let all = inventory::iter::<StateRegistration>.into_iter().map(|linked| linked.0);
    all.filter_map(|spec| Some(((spec.type_id)(), Secrets::of(spec.schema())?))).collect_inserting()
});

/// The variants that have secrets, by type and index.
static VARIANTS: LazyLock<LiteMap<(TypeId, usize), OfVariant>> = LazyLock::new(|| {
    let mut found = LiteMap::new_vec();
    for spec in messages() {
        for (index, variant) in spec.variants.iter().enumerate() {
            let message = spec.variant_schema(variant).and_then(Secrets::of);
            let reply = variant.reply_schema().and_then(Secrets::of);
            if message.is_some() || reply.is_some() {
                found.insert(((spec.type_id)(), index), OfVariant { message, reply });
            }
        }
    }
    found
});

struct OfVariant {
    message: Option<Secrets>,
    reply: Option<Secrets>,
}

/// The content of a message with a secret, as traces show it.
#[derive(Clone, Copy)]
pub struct Hidden;

impl fmt::Debug for Hidden {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(HIDDEN)
    }
}

/// Returns a state without its secrets.
pub fn shown_state(spec: &StateSpec, state: Box<RawValue>) -> Box<RawValue> {
    match STATES.get(&(spec.type_id)()) {
        Some(secrets) => secrets.hidden(&state),
        None => state,
    }
}

/// Returns the secrets of the messages of a variant, if they have any.
pub(crate) fn of_message(of: TypeId, variant: usize) -> Option<&'static Secrets> {
    VARIANTS.get(&(of, variant))?.message.as_ref()
}

/// Returns the secrets of the replies to a variant, if they have any.
pub(crate) fn of_reply(of: TypeId, variant: usize) -> Option<&'static Secrets> {
    VARIANTS.get(&(of, variant))?.reply.as_ref()
}

/// Rewords the error of a message if it is about a secret, or about a value that contains one.
pub(crate) fn hide_in_error(secrets: &Secrets, json: &[u8], misread: &mut Misread) {
    let given: Value = serde_json::from_slice(json).unwrap_or_default();
    let mut shown = given.clone();
    secrets.hide(&mut shown);
    let Misread { pointer, message } = misread;
    let is_shown = shown.pointer(pointer).is_some_and(|it| Some(it) == given.pointer(pointer));
    if given.is_null() || !is_shown {
        *message = without_value(message);
    }
    // The keys of a secret map belong to it.
    while shown.pointer(pointer).is_none() {
        pointer.truncate(pointer.rfind('/').unwrap_or_default());
    }
}

/// The receiver may be on another node, so this hides what is secret in any variant of this name, or in any struct. A
/// message that names no known variant is hidden as a whole.
pub(crate) fn hide_in_message(message: &mut Value) {
    let only = message.as_object().filter(|it| it.len() == 1).and_then(|it| it.keys().next());
    let name = only.map(String::as_str).or(message.as_str()).unwrap_or_default().to_owned();
    let mut is_known = false;
    for spec in messages() {
        let is_struct = spec.json.is_some_and(|json| !json.is_tagged);
        for (index, variant) in spec.variants.iter().enumerate() {
            let is_named = !is_struct && variant.json.is_some() && variant.name == name;
            is_known |= is_named;
            if let Some(secrets) = of_message((spec.type_id)(), index)
                && (is_named || is_struct && message.is_object())
            {
                secrets.hide(message);
            }
        }
    }
    if !is_known {
        *message = HIDDEN.into();
    }
}

fn messages() -> impl Iterator<Item = &'static MessageSpec> {
    inventory::iter::<MessageRegistration>.into_iter().map(|linked| linked.0)
}
