//! A message for another node, and the signature that the two nodes compare before the receiver accepts the
//! message.
//!
//! The bytes of a field do not show its type: the bytes of an `f32` are a valid `u32`. So a message travels
//! with the types of its fields and of its reply, as the compiler names them. Modules are left out, so that a
//! type can move.

use std::{any::type_name, borrow::Cow, cell::RefCell, fmt, sync::RwLock};

use arsenal_core::locks::IgnorePoison as _;
use litemap::LiteMap;
use ractor::message::SerializedMessage;
use serde::{Deserialize, Serialize};

/// A message for another node.
#[derive(Debug)]
pub struct Encoded {
    /// The message, with the context of its trace.
    pub message: SerializedMessage,
    /// The types of its fields.
    pub signature: Signature,
}

/// The fields of one variant of a message, in their order, and last its reply if it has one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Signature(Vec<Part>);

/// One field of a message, or its reply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Part {
    /// Empty for a field of a tuple, and [`REPLY`] for the reply.
    name: Cow<'static, str>,
    /// The name of the type, without modules.
    type_name: Cow<'static, str>,
}

/// The way in which a field or a reply becomes bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Encoding {
    /// By ractor's `BytesConvertable`.
    Bytes,
    Serde,
}

/// The name of the part that stands for the reply. It has a space, so no field can have this name.
pub(crate) const REPLY: &str = "the reply";

thread_local! {
    /// The parts that the derived code has written or read so far; `None` outside of [`Signature::record_during`].
    static RECORDED: RefCell<Option<Vec<Part>>> = const { RefCell::new(None) };
}

impl Signature {
    /// Runs `work`, which encodes or decodes a message, and returns its result and the signature of the message.
    ///
    /// The signature is empty unless the type of the message derives `ArsenalMessage`.
    pub(crate) fn record_during<T>(work: impl FnOnce() -> T) -> (T, Self) {
        /// Puts back the parts of an enclosing call, also if a conversion panics.
        struct RestoreOnDrop(Option<Vec<Part>>);
        impl Drop for RestoreOnDrop {
            fn drop(&mut self) {
                RECORDED.set(self.0.take());
            }
        }
        let _restore = RestoreOnDrop(RECORDED.replace(Some(Vec::new())));
        let result = work();
        (result, Self(RECORDED.take().unwrap_or_default()))
    }

    /// Returns the signature of a message that is a single value.
    pub(crate) fn of_value<T>() -> Self {
        Self(vec![Part::of::<T>("", Encoding::Bytes)])
    }

    /// Returns true if a receiver with the signature `other` reads the values of a message with this signature
    /// correctly.
    pub(crate) fn fits(&self, other: &Self) -> bool {
        // Without types on both sides, there is nothing to compare.
        if self.0.is_empty() || other.0.is_empty() {
            return true;
        }
        // A field may get a new name, but not the name of another field: that would be a change of order.
        let has_moved = |part: &Part, instead: &Part| {
            part.name != instead.name
                && !part.name.is_empty()
                && other.0.iter().any(|other_part| other_part.name == part.name)
        };
        let is_same = |(own, others): (&Part, &Part)| {
            own.type_name == others.type_name && !has_moved(own, others)
        };
        self.0.len() == other.0.len() && self.0.iter().zip(&other.0).all(is_same)
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

/// Adds a field or a reply of type `T` to the signature that is being recorded, if there is one.
pub(crate) fn note<T>(name: &'static str, encoding: Encoding) {
    RECORDED.with_borrow_mut(|recorded| {
        if let Some(parts) = recorded {
            parts.push(Part::of::<T>(name, encoding));
        }
    });
}

impl Part {
    fn of<T>(name: &'static str, encoding: Encoding) -> Self {
        Self { name: name.into(), type_name: name_in_signatures(type_name::<T>(), encoding).into() }
    }
}

/// Returns the name that a type has in signatures. Each is made once, and kept for as long as the program runs.
fn name_in_signatures(type_name: &'static str, encoding: Encoding) -> &'static str {
    static NAMES: RwLock<LiteMap<(&str, Encoding), &str>> = RwLock::new(LiteMap::new_vec());
    let key = (type_name, encoding);
    if let Some(name) = NAMES.read().ignore_poison().get(&key) {
        return name;
    }
    let mut name = without_modules(type_name);
    // A type that loses its `BytesConvertable` keeps its name, but not its bytes.
    if encoding == Encoding::Serde {
        name.push_str(" by serde");
    }
    let name: &'static str = name.leak();
    NAMES.write().ignore_poison().insert(key, name);
    name
}

/// Removes the module paths and the elided lifetimes from the name of a type.
fn without_modules(type_name: &str) -> String {
    let is_identifier = |character: char| character.is_alphanumeric() || character == '_';
    let mut short = String::new();
    for piece in type_name.split("::") {
        // The identifier before each `::` is a module, so it is removed again.
        short.truncate(short.trim_end_matches(is_identifier).len());
        short.push_str(piece);
    }
    // Only newer compilers name lifetimes.
    short.replace("'_, ", "").replace("<'_>", "")
}

impl fmt::Display for Signature {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = self.0.iter().map(|Part { name, type_name }| match name.as_ref() {
            "" => type_name.to_string(),
            name => format!("{name}: {type_name}"),
        });
        write!(formatter, "({})", parts.collect::<Vec<_>>().join(", "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn types_are_named_without_their_modules() {
        let name = "alloc::vec::Vec<(shop::cart_2::Item, core::option::Option<u32>)>";
        assert_eq!(without_modules(name), "Vec<(Item, Option<u32>)>");
        assert_eq!(without_modules("(a::Cow<'_, str>, b::Both<'_, '_>)"), "(Cow<str>, Both)");
    }

    fn part<T>(name: &'static str) -> Part {
        Part::of::<T>(name, Encoding::Bytes)
    }

    #[test]
    fn a_field_may_be_renamed_but_neither_retyped_nor_moved() {
        let pair = |first: Part, second: Part| Signature(vec![first, second]);
        let sent = pair(part::<u32>("from"), part::<u32>("to"));
        assert!(sent.fits(&pair(part::<u32>("source"), part::<u32>("to"))));
        assert!(sent.fits(&pair(part::<u32>(""), part::<u32>(""))));
        assert!(!sent.fits(&pair(part::<u32>("to"), part::<u32>("from"))));
        assert!(!sent.fits(&pair(part::<f32>("from"), part::<u32>("to"))));
        assert!(sent.fits(&Signature::default()), "the other node does not know its types");
    }
}
