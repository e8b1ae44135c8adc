//! Newtypes that derive `Parameters`: one value, whose rules are checked wherever serde meets it.

use schemars::{Schema, SchemaGenerator};
use serde::de::{DeserializeSeed, Deserializer, Error as _, MapAccess};

use super::{
    abridged::abridged,
    cause::{self, Reason},
    list::{Slots as _, Typed},
    report::Report,
    secret::{IS_HIDDEN, without_value},
    wording::in_plain_words,
};
use crate::{error::RuleKind, openapi, spec::Parameter};

/// A struct with one field that has no name.
pub trait Newtype: Sized {
    /// The slot of the field.
    type Slots: Typed<Values = Self>;
    /// The description of the field.
    const FIELD: &'static Parameter;
    /// True if the value is never shown.
    const IS_SECRET: bool;

    /// Returns true for a secret that is `***`.
    fn is_placeholder(&self) -> bool {
        false
    }
}

/// Decodes a newtype, and checks its rules.
///
/// # Errors
/// The error of the format, or the first broken rule.
pub fn deserialize_newtype<'de, T: Newtype, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    let mut slots = T::Slots::EMPTY;
    if let Err(error) = slots.read_field(0, &mut OnlyValue(Some(deserializer))) {
        if T::IS_SECRET {
            return Err(D::Error::custom(without_value(&in_plain_words(abridged(&error)))));
        }
        cause::note_mistyped(&error, T::FIELD.rules);
        return Err(error);
    }
    let mut report = Report::default();
    slots.settle(0, std::slice::from_ref(T::FIELD), &mut report);
    let value = slots.into_values();
    let reasons = if value.is_placeholder() {
        vec![Reason { message: IS_HIDDEN.to_owned(), breach: RuleKind::Type.into() }]
    } else if report.total() == 0 {
        return Ok(value);
    } else {
        report.into_reasons(|violation| violation.message)
    };
    Err(D::Error::custom(cause::note_broken_rules(reasons)))
}

/// Returns the schema of a newtype: that of its content, with the rules.
pub fn newtype_schema<T: Newtype>(generator: &mut SchemaGenerator) -> Schema {
    openapi::newtype(T::FIELD, T::IS_SECRET, generator)
}

/// Presents a value to a slot as a field whose name was just read.
struct OnlyValue<D>(Option<D>);

impl<'de, D: Deserializer<'de>> MapAccess<'de> for OnlyValue<D> {
    type Error = D::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        _: K,
    ) -> Result<Option<K::Value>, D::Error> {
        Ok(None)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, D::Error> {
        seed.deserialize(self.0.take().expect("a slot reads its value once"))
    }
}
