//! The names of the variants of messages.
//!
//! A type that derives `ArsenalMessage` describes them. For any other enum, `#[observed]` names each variant when an
//! actor first receives it, so that the other messages cost only a look at their discriminants.

use std::{
    any::TypeId,
    sync::{LazyLock, atomic::Ordering::Relaxed},
};

use dashmap::DashMap;

use super::{Arrival, Record, Types};

/// By the type of the message and its discriminant. The enums of the program bound it.
static NAMES: LazyLock<DashMap<(TypeId, u16), &'static str>> = LazyLock::new(DashMap::new);

impl Types {
    /// Returns the name of a variant of the actor's messages, if it is known.
    pub(crate) fn message_name(&self, variant: u16) -> Option<&'static str> {
        match self.message_spec {
            Some(spec) => spec.variants.get(usize::from(variant)).map(|one| one.name),
            None => NAMES.get(&(self.message_id, variant)).map(|name| *name),
        }
    }
}

impl Record {
    /// Asks for the name of a variant, unless it is known or the actor has asked before.
    #[inline]
    pub(crate) fn name_message(&self, variant: u16, name: impl FnOnce() -> Option<String>) {
        // Only the first 64 variants have a bit.
        let bit = 1_u64.checked_shl(variant.into()).unwrap_or(0);
        if self.named().load(Relaxed) & bit == 0 {
            self.name_new(variant, bit, name);
        }
    }

    #[cold]
    fn name_new(&self, variant: u16, bit: u64, name: impl FnOnce() -> Option<String>) {
        self.named().fetch_or(bit, Relaxed);
        let key = (self.types.message_id, variant);
        // All variants with a negative or huge discriminant share that number.
        if variant != Arrival::NO_VARIANT
            && !NAMES.contains_key(&key)
            && let Some(name) = name()
        {
            NAMES.entry(key).or_insert_with(|| name.leak());
        }
    }
}
