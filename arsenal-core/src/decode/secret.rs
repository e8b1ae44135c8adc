//! Decodes a secret argument, so that no error quotes its value.
//!
//! A secret has a slot type of its own, which wraps the ordinary slot. Other arguments therefore pay nothing.

use std::fmt;

use serde::de::{DeserializeOwned, Error, MapAccess};
use serde_json::Value;

use super::{
    cause, diagnose,
    marker::Named,
    report::Report,
    slots::{GIVEN_TWICE, Held, Place, Slot},
    text::{TextError, Texts},
};
use crate::{
    openapi::read_schema,
    secret::{HIDDEN, Secrets},
    spec::Parameter,
};

/// The violation for `***`, which a client has most likely copied from an answer.
pub(super) const IS_HIDDEN: &str =
    "is `***`, which answers show in place of a secret; give the real value";

/// The slot that receives the secret argument `A` from the part `P` of a request.
pub struct HeldSecret<A: Named, P>(Held<A, P>);

impl<A: Named, P> fmt::Debug for HeldSecret<A, P> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl<A: Named, P: Place> Slot for HeldSecret<A, P> {
    type Value = A::Value;
    const EMPTY: Self = Self(Held::EMPTY);
    fn read_texts(&mut self, texts: Texts<'_>) -> Result<(), TextError> {
        if texts.scalar().is_ok_and(|text| text == HIDDEN) {
            return Err(TextError::Other(IS_HIDDEN.to_owned()));
        }
        self.0.read_texts(texts).map_err(|error| match error {
            TextError::Other(message) => TextError::Other(without_value(&message)),
            // These errors describe only the type.
            harmless @ (TextError::NotWhole { .. } | TextError::NoObject) => harmless,
        })
    }
    fn read_body(&mut self, body: &[u8]) -> Result<(), serde_json::Error> {
        let value = serde_json::from_slice(body)?;
        self.0.value = Some(deserialize_secret::<_, serde_json::Error>(value)?);
        Ok(())
    }
    fn read_field<'de, M: MapAccess<'de>>(&mut self, map: &mut M) -> Result<(), M::Error> {
        if self.0.value.is_some() {
            return Err(M::Error::custom(GIVEN_TWICE));
        }
        let value = map.next_value()?;
        self.0.value = Some(A::given(deserialize_secret::<_, M::Error>(value)?));
        Ok(())
    }
    fn settle(&mut self, index: usize, parameter: &Parameter, report: &mut Report) {
        self.0.settle(index, parameter, report);
    }
    fn value(&self) -> Option<&A::Value> {
        self.0.value()
    }
    fn into_value(self) -> A::Value {
        self.0.into_value()
    }
}

/// Converts JSON to the type of the secret. Refuses `***`, and removes the value from the text of any error.
fn deserialize_secret<T: DeserializeOwned, E: Error>(value: Value) -> Result<T, E> {
    if value == HIDDEN {
        return Err(E::custom(IS_HIDDEN));
    }
    T::deserialize(value).map_err(|error| E::custom(without_value(&diagnose::message(&error))))
}

/// Returns the part of an error message that is known not to quote the value.
///
/// Only Arsenal's own wordings are known. Any other message may come from the parser of a user's type, and is
/// replaced as a whole.
pub fn without_value(message: &str) -> String {
    if cause::is_broken_rule(message) {
        return message.to_owned();
    }
    match message.split_once(", not ") {
        Some((expected, _)) if expected.starts_with("must be ") => expected.to_owned(),
        _ if message.starts_with("lacks the field ") || message == IS_HIDDEN => message.to_owned(),
        _ => String::from("is not valid; the reason could show a secret"),
    }
}

/// Returns true if the value of a parameter may contain a secret: its schema marks a secret, or allows any
/// JSON. Such JSON may be a message or the arguments of a blueprint, whose schemas are not known here.
pub(super) fn may_have_secrets(parameter: &Parameter) -> bool {
    let schema = Value::Object(read_schema(parameter.schema));
    Secrets::are_in(&schema) || allows_any_json(&schema)
}

/// Returns true if a schema, or a schema inside of it, accepts JSON of any shape.
fn allows_any_json(schema: &Value) -> bool {
    let Some(keywords) = schema.as_object() else {
        return schema.as_array().is_some_and(|schemas| schemas.iter().any(allows_any_json));
    };
    keywords.iter().any(|(key, inner)| match key.as_str() {
        "additionalProperties" if *inner == true => true,
        // A schema with nothing but a description restricts nothing.
        "description" if inner.is_string() => keywords.len() == 1,
        _ => allows_any_json(inner),
    })
}
