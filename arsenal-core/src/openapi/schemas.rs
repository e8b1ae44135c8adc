//! Schemas of one direction, as schemars generates them.

use std::collections::BTreeMap;

use schemars::{Schema, SchemaGenerator, generate::SchemaSettings, transform::RecursiveTransform};
use serde_json::{Map, Value};

use super::{plain, type_paths};
use crate::{extensions::CHECKS_ITSELF, lean::CollectInserting as _};

/// The side of a type that a schema describes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Contract {
    /// Data that is accepted.
    Read,
    /// Data that is sent.
    Written,
}

/// The location of the definitions for data that is read, while a document is built.
/// [`super::twofold`] moves them to [`DEFINITIONS`] when it is known which of them differ there.
pub(super) const INPUT_DEFINITIONS: &str = "/components/inputs";

/// The location of definitions in a document.
pub(super) const DEFINITIONS: &str = "/components/schemas";

/// Marks a generator that omits the rules of parameters. The mark replaces the meta schema, because
/// this is the only setting that reaches every `json_schema` and appears in none.
const WITHOUT_RULES: &str = "without-rules";

/// Marks an object whose fields are parameters, in schemas without rules: the requirements of their
/// types are enforced.
pub(crate) const IS_ENFORCED: &str = "x-is-enforced";

/// Marks a newtype whose field is secret, in schemas without rules.
pub(crate) const SECRET_BY_TYPE: &str = "x-secret-by-type";

/// Holds the error of a newtype's pattern that is not a regular expression, in schemas without rules.
pub(crate) const INVALID_PATTERN: &str = "x-invalid-pattern";

/// True if schemas contain the rules of parameters.
pub(super) fn has_rules(generator: &SchemaGenerator) -> bool {
    generator.settings().meta_schema.as_deref() != Some(WITHOUT_RULES)
}

/// Definitions under the names that schemars chose.
pub(super) struct Definitions {
    pub(super) schemas: Map<String, Value>,
    /// The path of the type for each name, if it is known.
    pub(super) paths: BTreeMap<String, String>,
}

impl Definitions {
    /// Returns the identity of the type of a definition: its path, or the name itself.
    pub(super) fn path<'a>(&'a self, name: &'a str) -> &'a str {
        self.paths.get(name).map_or(name, String::as_str)
    }

    /// Renames the definitions by the paths of their types. Also returns the new name for each old
    /// name.
    pub(super) fn renamed(
        self,
        names: &BTreeMap<String, String>,
    ) -> (Map<String, Value>, BTreeMap<String, String>) {
        let new_name = |old: &str| names.get(self.path(old)).map_or(old, String::as_str).to_owned();
        let renamed =
            self.schemas.keys().map(|old| (old.clone(), new_name(old))).collect_inserting();
        let schemas = self.schemas.iter().map(|(old, schema)| (new_name(old), schema.clone()));
        (schemas.collect_inserting(), renamed)
    }
}

/// A generator and the definitions that it has collected.
pub(crate) struct Schemas {
    generator: SchemaGenerator,
}

impl Schemas {
    /// Creates a generator for a document: definitions are located under its components.
    pub(crate) fn new(contract: Contract) -> Self {
        let path = match contract {
            Contract::Read => INPUT_DEFINITIONS,
            Contract::Written => DEFINITIONS,
        };
        Self::with_settings(contract, |settings| {
            settings.definitions_path = path.into();
            settings.transforms.push(Box::new(RecursiveTransform(unmark)));
            settings.transforms.push(Box::new(RecursiveTransform(plain::restate)));
        })
    }

    /// Creates a generator for a standalone schema: definitions are located under `$defs`.
    pub(super) fn standalone(contract: Contract) -> Self {
        Self::with_settings(contract, |settings| {
            settings.transforms.push(Box::new(RecursiveTransform(unmark)));
            settings.transforms.push(Box::new(RecursiveTransform(plain::restate)));
        })
    }

    /// Returns the schema that a function makes; nested types become references.
    pub(crate) fn of(&mut self, schema: impl FnOnce(&mut SchemaGenerator) -> Schema) -> Value {
        let mut schema = schema(&mut self.generator);
        // Transforms are applied to definitions automatically, but to an inline schema only here.
        for transform in self.generator.transforms_mut() {
            transform.transform(&mut schema);
        }
        schema.to_value()
    }

    /// Creates a generator that omits the rules of parameters, to inspect what types require by
    /// themselves.
    pub(crate) fn without_rules() -> Self {
        Self::with_settings(Contract::Read, |settings| {
            settings.meta_schema = Some(WITHOUT_RULES.into());
        })
    }

    /// Returns the definitions so far.
    pub(super) fn definitions(&self) -> &Map<String, Value> {
        self.generator.definitions()
    }

    /// Returns all definitions by name.
    pub(crate) fn into_definitions(mut self) -> Map<String, Value> {
        self.generator.take_definitions(true)
    }

    /// Returns all definitions, with the types that they belong to.
    pub(super) fn into_typed_definitions(mut self) -> Definitions {
        let schemas = self.generator.take_definitions(true);
        Definitions { schemas, paths: type_paths::behind_names(&self.generator) }
    }

    fn with_settings(contract: Contract, change: impl FnOnce(&mut SchemaSettings)) -> Self {
        let settings = SchemaSettings::draft2020_12().with(|settings| {
            settings.meta_schema = None;
            change(settings);
        });
        let settings = match contract {
            Contract::Read => settings.for_deserialize(),
            Contract::Written => settings.for_serialize(),
        };
        Self { generator: settings.into_generator() }
    }
}

fn unmark(schema: &mut Schema) {
    schema.remove(CHECKS_ITSELF);
}

/// Returns the members of an object. The schema `true` has none.
pub(super) fn keywords(schema: Value) -> Map<String, Value> {
    if let Value::Object(keywords) = schema { keywords } else { Map::new() }
}
