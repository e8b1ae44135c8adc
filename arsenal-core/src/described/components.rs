//! The components of another program's OpenAPI document: the schemas, headers and responses that its operations share.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Value, value::RawValue};

use super::DescribedScheme;
use crate::{lean::from_json, schema::references_in};

/// The kind of the components that describe credentials.
pub(super) const SECURITY_SCHEMES: &str = "securitySchemes";

/// The components by kind and name. Each stays text until an operation needs it.
#[derive(Debug, Default, Deserialize)]
#[serde(transparent)]
pub(super) struct Components(BTreeMap<String, BTreeMap<String, Box<RawValue>>>);

/// The place of a component in a document.
pub(super) struct ComponentPath<'a> {
    /// The kind of component, such as `schemas`.
    pub(super) kind: &'a str,
    /// The name within that kind.
    pub(super) name: &'a str,
}

impl<'a> ComponentPath<'a> {
    /// Parses a reference such as `#/components/schemas/Order`. OpenAPI allows no characters in these names that would
    /// need escapes.
    pub(super) fn parse(reference: &'a str) -> Option<Self> {
        let (kind, name) = reference.strip_prefix("#/components/")?.split_once('/')?;
        Some(Self { kind, name })
    }
}

impl Components {
    /// Returns the components that a value refers to, directly or through other components. The keys are the references.
    pub(super) fn reached_from(&self, value: &Value) -> BTreeMap<String, Value> {
        let mut reached = BTreeMap::new();
        let mut waiting = owned_references(value);
        while let Some(reference) = waiting.pop() {
            if !reached.contains_key(&reference)
                && let Some(component) = self.parse(&reference)
            {
                waiting.extend(owned_references(&component));
                reached.insert(reference, component);
            }
        }
        reached
    }

    /// Returns the schemes by which the program identifies its own callers.
    pub(super) fn caller_schemes(&self) -> Vec<DescribedScheme> {
        let names = self.0.get(SECURITY_SCHEMES).into_iter().flat_map(BTreeMap::keys);
        let read = |name: &String| DescribedScheme::read(name, &self.get(SECURITY_SCHEMES, name)?);
        names.filter_map(read).collect()
    }

    /// Parses the component of this kind and name.
    pub(super) fn get(&self, kind: &str, name: &str) -> Option<Value> {
        let text = self.0.get(kind)?.get(name)?;
        from_json(text.get()).ok()
    }

    /// Parses the component to which a reference points.
    fn parse(&self, reference: &str) -> Option<Value> {
        let path = ComponentPath::parse(reference)?;
        self.get(path.kind, path.name)
    }
}

/// Returns copies of all references in a value.
fn owned_references(value: &Value) -> Vec<String> {
    references_in(value).into_iter().map(|reference| reference.as_str().to_owned()).collect()
}
