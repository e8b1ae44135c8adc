//! A field of a partial update, which tells a field that was left out from one that is `null`.

use std::{borrow::Cow, fmt, marker::PhantomData};

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{
    Deserialize, Deserializer, Serialize, Serializer,
    de::{Error, Visitor},
};
use serde_json::value::RawValue;

use super::{Inspect, Inspection, ItemsValue, LengthValue, Numeric, PatternValue, RangeValue};

/// The name by which the decoder recognises a [`Patch`] when it asks for the value of an absent argument.
pub(super) const PATCH_NAME: &str = "$arsenal::Patch";

/// A value that a request may leave out, to keep what is stored.
///
/// | Type | Left out | `null` | A value |
/// |---|---|---|---|
/// | `Patch<String>` | `Keep` | refused | `Set(text)` |
/// | `Patch<Option<String>>` | `Keep` | `Set(None)` | `Set(Some(text))` |
///
/// ```
/// use arsenal_core::request::Patch;
///
/// let mut biography = Some(String::from("Writes programs."));
/// Patch::Keep.apply_to(&mut biography);
/// assert!(biography.is_some());
/// Patch::Set(None).apply_to(&mut biography);
/// assert_eq!(biography, None);
/// ```
///
/// The rules of `#[param]` apply to the value. In a struct that derives serde's traits, the field also needs
/// `#[serde(default, skip_serializing_if = "Patch::is_keep")]`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Patch<T> {
    /// The request has left the value out.
    #[default]
    Keep,
    /// The request has this value.
    Set(T),
}

impl<T> Patch<T> {
    /// Returns true if the request has left the value out.
    pub const fn is_keep(&self) -> bool {
        matches!(self, Self::Keep)
    }

    /// Returns the new value; `None` if the request has left it out.
    pub fn into_option(self) -> Option<T> {
        match self {
            Self::Keep => None,
            Self::Set(value) => Some(value),
        }
    }

    /// Returns a reference to the new value; `None` if the request has left it out.
    pub const fn as_option(&self) -> Option<&T> {
        match self {
            Self::Keep => None,
            Self::Set(value) => Some(value),
        }
    }

    /// Replaces a stored value, unless the request has left it out.
    pub fn apply_to(self, stored: &mut T) {
        if let Self::Set(value) = self {
            *stored = value;
        }
    }

    /// Converts the new value, if there is one.
    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Patch<U> {
        match self {
            Self::Keep => Patch::Keep,
            Self::Set(value) => Patch::Set(convert(value)),
        }
    }
}

impl<'de, T: Deserialize<'de>> Deserialize<'de> for Patch<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_newtype_struct(PATCH_NAME, PatchVisitor(PhantomData))
    }
}

/// Formats pass a newtype its content, even `null`. Only the decoder of absent arguments passes it nothing.
struct PatchVisitor<T>(PhantomData<fn() -> T>);

impl<'de, T: Deserialize<'de>> Visitor<'de> for PatchVisitor<T> {
    type Value = Patch<T>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a value")
    }

    fn visit_newtype_struct<D: Deserializer<'de>>(self, content: D) -> Result<Patch<T>, D::Error> {
        T::deserialize(content).map(Patch::Set)
    }

    fn visit_none<E: Error>(self) -> Result<Patch<T>, E> {
        Ok(Patch::Keep)
    }
}

/// `Keep` has no form of its own in JSON. To write it as `null` would clear the value, so it is an error.
impl<T: Serialize> Serialize for Patch<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Set(value) => value.serialize(serializer),
            Self::Keep => Err(serde::ser::Error::custom(
                "`Patch::Keep` must be left out: add `#[serde(skip_serializing_if = \"Patch::is_keep\")]`",
            )),
        }
    }
}

impl<T: JsonSchema> JsonSchema for Patch<T> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        format!("Patch_of_{}", T::schema_name()).into()
    }

    fn schema_id() -> Cow<'static, str> {
        format!("Patch<{}>", T::schema_id()).into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        generator.subschema_for::<T>()
    }
}

impl<T: RangeValue> RangeValue for Patch<T> {
    fn numeric(&self) -> Option<Numeric> {
        self.as_option()?.numeric()
    }
}

impl<T: LengthValue> LengthValue for Patch<T> {
    fn length(&self) -> Option<usize> {
        self.as_option()?.length()
    }
}

impl<T: PatternValue> PatternValue for Patch<T> {
    fn text(&self) -> Option<&str> {
        self.as_option()?.text()
    }
}

impl<T: Inspect> Inspect for Patch<T> {
    fn inspect(json: &RawValue, inspection: &mut Inspection) {
        T::inspect(json, inspection);
    }
}

impl<List: ItemsValue> ItemsValue for Patch<List> {
    type Item = List::Item;

    const HAS_PLACES: bool = List::HAS_PLACES;

    fn items(&self) -> impl Iterator<Item = &List::Item> {
        self.as_option().into_iter().flat_map(List::items)
    }
}
