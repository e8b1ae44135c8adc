//! Structs whose fields are parameters: the trait that `#[derive(Parameters)]` implements, and the
//! decoding of such a struct inside of another value.

use std::{fmt, marker::PhantomData};

use schemars::{Schema, SchemaGenerator};
use serde::de::{Deserializer, Error as _, MapAccess, Visitor};
use serde_json::value::RawValue;

use super::{
    cause, diagnose,
    inspect::Inspection,
    list::{Slots as _, Typed},
    object::{self, Fields, FieldsOf},
    report::{Report, Subject},
    slots::{Field, Place},
};
use crate::{openapi, spec::Parameter, unknown_names};

/// A struct whose fields are parameters, with the same rules as arguments. Derive this trait; do
/// not implement it by hand.
#[diagnostic::on_unimplemented(
    message = "the fields of `{Self}` are not parameters",
    label = "does not derive `Parameters`",
    note = "only a struct with named fields and `#[derive(Parameters)]` can be flattened"
)]
pub trait Parameters: Sized + Send + 'static {
    /// The slots of the fields while they are collected.
    type Slots<P: Place>: Typed<Values = Self>;
    /// The name of the struct in messages.
    const NAME: &'static str;
    /// The descriptions of the fields, in their order.
    const PARAMETERS: &'static [Parameter];
    /// True if a field is secret.
    const HAS_SECRETS: bool = false;

    /// True if serde may leave out the field with this name when it writes the struct.
    #[doc(hidden)]
    fn may_skip(_name: &str) -> bool {
        false
    }
}

/// An argument with `flatten`.
pub trait Flattened {
    /// The type of the argument.
    type Value: Parameters;
}

/// The slots of a flattened argument.
pub type FlatSlots<A, P> = <<A as Flattened>::Value as Parameters>::Slots<P>;

/// Returns the schema of a struct.
pub fn object_schema<T: Parameters>(
    generator: &mut SchemaGenerator,
    description: &'static str,
) -> Schema {
    let mut schema = openapi::object(T::PARAMETERS.iter(), T::may_skip, generator);
    if !description.is_empty() {
        schema.insert(String::from("description"), description.into());
    }
    schema
}

/// Decodes a struct wherever serde meets it, and checks its rules. Stops at the first error.
///
/// # Errors
/// The error of the format, or the first broken rule.
pub fn deserialize<'de, T: Parameters, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<T, D::Error> {
    deserializer.deserialize_map(Nested::<T>(PhantomData))
}

struct Nested<T>(PhantomData<fn() -> T>);

impl<'de, T: Parameters> Visitor<'de> for Nested<T> {
    type Value = T;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<M: MapAccess<'de>>(self, map: M) -> Result<T, M::Error> {
        let mut slots = T::Slots::<Field>::EMPTY;
        object::read_map(&mut slots, fields_of::<T>(), map)
            .inspect_err(|_| cause::note_failed_struct(inspect::<T>))?;
        let mut report = Report::about(Subject::Struct(T::NAME));
        slots.settle(0, T::PARAMETERS, &mut report);
        if report.total() == 0 {
            return Ok(slots.into_values());
        }
        let reasons = report.into_reasons(|broken| format!("`{}` {}", broken.name, broken.message));
        Err(M::Error::custom(cause::note_broken_rules(reasons)))
    }
}

/// Finds all errors inside of a value that could not be decoded.
pub fn inspect<T: Parameters>(json: &RawValue, inspection: &mut Inspection) {
    let mut slots = T::Slots::<Field>::EMPTY;
    let mut report = inspection.report(Subject::Struct(T::NAME));
    if diagnose::fields(&mut slots, fields_of::<T>(), json.get().as_bytes(), &mut report).is_ok() {
        slots.settle(0, T::PARAMETERS, &mut report);
    }
    inspection.take(report);
}

fn fields_of<T: Parameters>() -> Fields<'static> {
    Fields {
        parameters: T::PARAMETERS,
        of: FieldsOf::Everything,
        unknown: unknown_names::current(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        Parameters,
        unknown_names::{Scope, UnknownNames},
    };

    #[derive(Debug, PartialEq, serde::Serialize, Parameters)]
    struct Leaf {
        #[param(range(min = 1))]
        size: u8,
        #[param(default = Vec::new())]
        children: Vec<Self>,
    }

    fn read(json: &str) -> Result<Leaf, String> {
        serde_json::from_str(json).map_err(|error| error.to_string())
    }

    #[test]
    fn unknown_fields_are_refused_unless_another_node_checked() {
        let json = r#"{"size":1,"new":[{}],"children":[{"size":2,"newer":1}]}"#;
        assert!(read(json).unwrap_err().contains("unknown field"));
        let scope = Scope::of(UnknownNames::Ignored);
        assert_eq!(read(json).unwrap().children[0].size, 2);
        assert!(read(r#"{"size":0}"#).unwrap_err().contains("`size` must be at least 1"));
        drop(scope);
        let answer: Leaf = crate::decode::read_answer(json.as_bytes()).unwrap();
        assert_eq!(answer.children[0].size, 2, "an answer may have unknown fields, too");
        assert!(read(json).is_err());
    }

    #[test]
    fn fields_have_the_order_of_the_struct() {
        let names: Vec<&str> = Leaf::PARAMETERS.iter().map(|field| field.name).collect();
        assert_eq!((names, Leaf::NAME), (vec!["size", "children"], "Leaf"));
        assert_eq!(<Leaf as Parameters>::Slots::<Field>::COUNT, 2);
    }

    #[test]
    fn it_is_no_value_that_may_be_left_out() {
        assert!(serde_json::from_str::<Leaf>("null").is_err());
        assert!(serde_json::from_str::<Option<Leaf>>("null").unwrap().is_none());
    }
}
