//! Arguments of foreign types that lack a schema, or that serde reads in another format: `#[param(schema = …, with = …)]`.
//!
//! The slot reads a wrapper that has both, and passes on its content.

use std::{borrow::Cow, fmt, marker::PhantomData};

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::MapAccess};

use super::{
    report::Report,
    slots::Slot,
    text::{TextError, Texts},
};
use crate::spec::Parameter;

/// The way in which an argument is read and described. Implemented by its marker type.
pub trait Adapter: 'static {
    /// The type of the argument.
    type Value: Send + 'static;
    /// The type whose schema describes the argument.
    type Schema: JsonSchema;

    /// Reads the argument.
    ///
    /// # Errors
    /// The value is not of its type.
    fn read<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Self::Value, D::Error>;
}

/// The way in which the default of such an argument is written.
pub trait WritingAdapter: Adapter {
    /// Writes a value.
    ///
    /// # Errors
    /// The format cannot express the value.
    fn write<S: Serializer>(value: &Self::Value, serializer: S) -> Result<S::Ok, S::Error>;
}

/// A value with the traits that its adapter gives it.
pub struct Adapted<A: Adapter>(pub A::Value);

impl<A: Adapter> fmt::Debug for Adapted<A> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Adapted").finish_non_exhaustive()
    }
}

impl<'de, A: Adapter> Deserialize<'de> for Adapted<A> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        A::read(deserializer).map(Self)
    }
}

impl<A: WritingAdapter> Serialize for Adapted<A> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        A::write(&self.0, serializer)
    }
}

impl<A: Adapter> JsonSchema for Adapted<A> {
    fn inline_schema() -> bool {
        true
    }

    fn schema_name() -> Cow<'static, str> {
        A::Schema::schema_name()
    }

    fn schema_id() -> Cow<'static, str> {
        format!("Adapted<{}>", A::Schema::schema_id()).into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        generator.subschema_for::<A::Schema>()
    }
}

/// A slot that passes on the content of an [`Adapted`] value.
#[derive(Debug)]
pub struct Unwrapping<A, S> {
    slot: S,
    adapter: PhantomData<fn(A)>,
}

impl<A: Adapter, S: Slot<Value = Adapted<A>>> Slot for Unwrapping<A, S> {
    type Value = A::Value;
    const EMPTY: Self = Self { slot: S::EMPTY, adapter: PhantomData };
    fn read_texts(&mut self, texts: Texts<'_>) -> Result<(), TextError> {
        self.slot.read_texts(texts)
    }
    fn read_body(&mut self, body: &[u8]) -> Result<(), serde_json::Error> {
        self.slot.read_body(body)
    }
    fn read_field<'de, M: MapAccess<'de>>(&mut self, map: &mut M) -> Result<(), M::Error> {
        self.slot.read_field(map)
    }
    fn settle(&mut self, index: usize, parameter: &Parameter, report: &mut Report) {
        self.slot.settle(index, parameter, report);
    }
    fn value(&self) -> Option<&A::Value> {
        self.slot.value().map(|adapted| &adapted.0)
    }
    fn into_value(self) -> A::Value {
        self.slot.into_value().0
    }
}
