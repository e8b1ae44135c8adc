//! The properties that `#[operation]` declares for one argument, as traits of a marker type.
//!
//! Each bound on a user's type is required in exactly one place: the `type Value = …` that the
//! expansion writes with the user's tokens. Therefore rustc reports a missing bound once, and
//! there.

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;

use super::{
    absent,
    inspect::Inspector,
    items::ItemsValue,
    rules::{LengthValue, Numeric, PatternValue},
};

/// A type that an operation accepts as an argument.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be an argument of an operation",
    label = "not an argument",
    note = "an argument derives `serde::Deserialize` and `schemars::JsonSchema`, and owns its data"
)]
pub trait Argument: DeserializeOwned + JsonSchema + Send + 'static {}

#[diagnostic::do_not_recommend]
impl<T: DeserializeOwned + JsonSchema + Send + 'static> Argument for T {}

/// An argument of an operation.
pub trait Named: 'static {
    /// The type of the argument. rustc shows the next line if clients cannot send the type: the
    /// argument may be meant as something else.
    #[rustfmt::skip]
    type Value: Argument; // Sent by clients. Mark other values with `#[state]`, `#[caller]` or `#[per_request]`.
    /// Returns the default of the argument, for requests that omit it.
    fn default() -> Option<Self::Value> {
        None
    }
    /// Adjusts the value of a field that a request has. For `Option<Option<T>>`, `null` becomes `Some(None)`.
    #[inline]
    fn given(value: Self::Value) -> Self::Value {
        value
    }

    /// Returns the inspector that finds all errors of a value; `None` if the type has none.
    fn inspector() -> Option<Inspector> {
        None
    }
}

/// An argument with `default`, which is shown in the documentation.
pub trait Defaulted {
    /// The type of the argument.
    type Value: Serialize;
}

/// An argument with `range`.
pub trait RangeOf {
    /// The type of the argument.
    type Value: Send + 'static;

    /// Returns the number; `None` if there is nothing to check.
    fn numeric(value: &Self::Value) -> Option<Numeric>;
}

/// An argument with `length`.
pub trait LengthOf {
    /// The type of the argument.
    type Value: LengthValue + Send + 'static;
}

/// An argument with `pattern`.
pub trait PatternOf {
    /// The type of the argument.
    type Value: PatternValue + Send + 'static;
}

/// An argument with `items(…)`.
pub trait ItemsOf {
    /// The type of the argument.
    type Value: ItemsValue + Send + 'static;
}

/// The type of the items of an argument.
pub type ItemOf<A> = <<A as ItemsOf>::Value as ItemsValue>::Item;

/// Returns the schema of an argument.
pub fn parameter_schema<A: Named>(generator: &mut SchemaGenerator) -> Schema {
    generator.subschema_for::<A::Value>()
}

/// Returns a schema with the key `format`; for a list, that is the format of its items.
pub fn with_format(mut schema: Schema, format: &str) -> Schema {
    let keywords = schema.ensure_object();
    match keywords.get_mut("items").and_then(Value::as_object_mut) {
        Some(items) => items.insert(String::from("format"), format.into()),
        None => keywords.insert(String::from("format"), format.into()),
    };
    schema
}

/// True if the type of the argument has a value for a missing argument.
pub fn is_optional<A: Named>() -> bool {
    absent::value::<A::Value>().is_some()
}

/// Returns the default of an argument, for the documentation.
pub fn default_value<A>() -> Value
where
    A: Defaulted + Named<Value = <A as Defaulted>::Value>,
{
    A::default().map_or(Value::Null, |value| example_value(&value))
}

/// Returns a value as JSON, for the documentation.
pub fn example_value(value: &impl Serialize) -> Value {
    serde_json::to_value(value).unwrap_or(Value::Null)
}
