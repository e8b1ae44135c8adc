//! Operations as data, whether this program has them or another one. Every release describes its operations in its
//! OpenAPI document, so that is the form in which they travel between nodes and between clusters.

mod components;
mod document;
mod merge;
mod request;
mod schemas;
mod search;
#[cfg(test)]
mod tests;

use std::{sync::Arc, time::Duration};

pub use document::Document;
pub use merge::merge;
pub use search::search;
use serde_json::{Value, json, value::RawValue};

use self::components::Components;
use crate::{
    effect::Effect,
    name::NodeName,
    spec::{Access, Method, OperationSpec},
};

/// An operation of any program. The fields mean the same as those of [`OperationSpec`].
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties, each named")]
pub struct Described {
    pub name: String,
    pub tag: String,
    /// The tag by which tokens may call it.
    pub scope: String,
    pub method: Method,
    pub path: String,
    pub aliases: Vec<String>,
    pub summary: String,
    pub description: String,
    pub access: Access,
    pub timeout: Duration,
    pub body_bytes_max: usize,
    /// The names of the headers that are parameters.
    pub headers: Vec<String>,
    pub is_stream: bool,
    pub is_long: bool,
    pub is_idempotent: bool,
    pub is_deprecated: bool,
    pub is_built_in: bool,
    /// The other nodes that have it, if this one does not.
    pub nodes: Vec<NodeName>,
    source: Source,
}

#[derive(Clone, Debug)]
enum Source {
    Linked(&'static OperationSpec),
    /// Its object stays text until it is needed: a parsed document takes ten times the memory.
    Document(Arc<RawValue>, Arc<Components>),
}

impl From<&'static OperationSpec> for Described {
    fn from(spec: &'static OperationSpec) -> Self {
        let headers =
            spec.parameters.iter().filter(|it| it.location == crate::spec::Location::Header);
        Self {
            name: spec.name.to_owned(),
            tag: spec.tag.to_owned(),
            scope: spec.tag.to_owned(),
            method: spec.method,
            path: spec.path.to_owned(),
            aliases: spec.aliases.iter().map(|alias| (*alias).to_owned()).collect(),
            summary: spec.summary.to_owned(),
            description: spec.description.to_owned(),
            access: spec.access,
            timeout: spec.timeout,
            body_bytes_max: spec.limits.body_bytes_max,
            headers: headers.map(|it| it.name.to_owned()).collect(),
            is_stream: spec.is_stream(),
            is_long: spec.is_long(),
            is_idempotent: spec.is_idempotent,
            is_deprecated: spec.is_deprecated,
            is_built_in: spec.is_built_in(),
            nodes: Vec::new(),
            source: Source::Linked(spec),
        }
    }
}

impl Described {
    /// Returns the specification, if this program has the operation.
    pub const fn spec(&self) -> Option<&'static OperationSpec> {
        if let Source::Linked(spec) = self.source { Some(spec) } else { None }
    }

    /// Returns its object in the document of another program; null if it is linked.
    pub fn object(&self) -> Value {
        match &self.source {
            Source::Linked(_) => Value::Null,
            Source::Document(object, _) => serde_json::from_str(object.get()).unwrap_or_default(),
        }
    }

    pub fn effect(&self) -> Effect {
        Effect::of(self.method.as_str(), self.access.as_str())
    }

    /// Returns true if each request for it is audited.
    pub fn is_change(&self) -> bool {
        crate::telemetry::audit::changes(&self.name, self.method, self.access, || self.is_built_in)
    }

    /// Returns its path and its aliases.
    pub fn templates(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.path).chain(&self.aliases).map(String::as_str)
    }

    /// Returns its row in the list of the page `/docs`.
    pub(crate) fn row(&self) -> Value {
        json!({
            "name": self.name,
            "method": self.method.as_str(),
            "path": self.path,
            "aliases": self.aliases,
            "summary": self.summary,
            "access": self.access.as_str(),
            "is_own": !self.is_built_in,
            "is_stream": self.is_stream,
            "is_long": self.is_long,
            "is_deprecated": self.is_deprecated,
            "nodes": self.nodes,
        })
    }
}
