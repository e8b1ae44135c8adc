//! Operations as data, whether this program has them or another program does.
//!
//! Every release describes its operations in its OpenAPI document. That document is therefore the form in which
//! operations travel between nodes and between clusters: [`ApiDocument::read`] parses it, and [`merge`] writes its
//! operations into another document. Both need the feature `described`, as do the schemas and requests of an operation.

#[cfg(feature = "described")]
mod answer;
#[cfg(feature = "described")]
mod body;
#[cfg(feature = "described")]
mod components;
mod credentials;
#[cfg(feature = "described")]
mod document;
#[cfg(feature = "described")]
mod merge;
#[cfg(feature = "described")]
mod request;
#[cfg(feature = "described")]
mod schemas;
mod search;
#[cfg(test)]
#[cfg(feature = "described")]
mod tests;

use std::{sync::Arc, time::Duration};

#[cfg(feature = "described")]
pub use answer::{DescribedHeader, TypedAnswer};
#[cfg(feature = "routes")]
pub(crate) use credentials::is_json_web_token;
pub use credentials::{
    CredentialPlace, DescribedScheme, is_own_cookie, named_cookie, presented_credentials,
};
#[cfg(feature = "described")]
pub use document::ApiDocument;
#[cfg(feature = "described")]
pub use merge::merge;
pub use search::search;
use serde_json::{Value, json};

#[cfg(feature = "described")]
use self::components::Components;
use crate::{
    effect::Effect,
    name::NodeName,
    path_template::{self, Segment},
    spec::{Access, Location, Method, OperationSpec, Parameter, supplement::Audience},
    telemetry::audit::changes,
};

/// An operation of any program. The fields mean the same as those of [`OperationSpec`].
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent properties, each named")]
pub struct DescribedOperation {
    /// The full name, such as `process.stop`.
    pub name: String,
    /// The part of the name before the dot.
    pub tag: String,
    /// The tag that the scopes of a token must allow. It differs from `tag` for the operations of a sandbox.
    pub scope: String,
    /// The HTTP method.
    pub method: Method,
    /// The path template, such as `/api/v1/notes/{id}`.
    pub path: String,
    /// Further path templates of the same operation.
    pub aliases: Vec<String>,
    /// The first sentence of the documentation.
    pub summary: String,
    /// The rest of the documentation.
    pub description: String,
    /// The role that a caller needs.
    pub access: Access,
    /// The callers that the operation admits, beside or in place of operators with that role.
    pub audience: Audience,
    /// The ways in which the program's own callers identify themselves to the operation.
    pub schemes: Vec<DescribedScheme>,
    /// The scopes that such a caller must have.
    pub caller_scopes: Vec<String>,
    /// The key `effect`, if the operation has it.
    declared_effect: Option<Effect>,
    /// The key `audit`, if the operation has it.
    is_audited: Option<bool>,
    /// The time limit of one call.
    pub timeout: Duration,
    /// Maximum size of the body of a request.
    pub body_bytes_max: usize,
    /// The names of the headers that are parameters.
    pub headers: Vec<String>,
    /// The names of the cookies that are parameters.
    pub cookies: Vec<String>,
    /// The name of the parameter that takes the rest of the path, with its slashes. The templates do not show that.
    pub wildcard: Option<String>,
    /// True if the answer is a stream of events.
    pub is_stream: bool,
    /// True if the answer is a run, which clients follow until it has a result.
    pub is_long: bool,
    /// True if the operation is declared `idempotent`.
    pub is_idempotent: bool,
    /// True if clients should stop using the operation.
    pub is_deprecated: bool,
    /// True for an operation of Arsenal itself, and false for an operation of the user's program.
    pub is_built_in: bool,
    /// The other nodes that have the operation; empty if this node has it.
    pub nodes: Vec<NodeName>,
    /// The place from which the schemas are read.
    definition: Definition,
}

/// The full definition of an operation, with its schemas.
#[derive(Clone, Debug)]
enum Definition {
    /// The operation is linked into this program.
    Linked(&'static OperationSpec),
    /// The operation was read from the document of another program.
    #[cfg(feature = "described")]
    Documented {
        /// The Operation Object. It stays text until it is needed, because a parsed document takes ten times the memory.
        object: Arc<serde_json::value::RawValue>,
        /// The components of the document, to which the object refers.
        components: Arc<Components>,
    },
}

/// Adds nothing, because this program reads the document of no other program.
#[cfg(not(feature = "described"))]
pub const fn merge(_document: &mut Value, _operations: &[Arc<DescribedOperation>]) {}

impl From<&'static OperationSpec> for DescribedOperation {
    fn from(spec: &'static OperationSpec) -> Self {
        let in_head =
            spec.parameters.iter().filter(|parameter| parameter.location == Location::Header);
        let (cookies, headers): (Vec<&Parameter>, Vec<&Parameter>) =
            in_head.partition(|parameter| parameter.is_cookie());
        let caller = spec.supplement().caller;
        let schemes = caller.map_or(&[][..], |caller| caller.kind.schemes);
        let scopes = caller.map_or(&[][..], |caller| caller.scopes);
        let wildcard = path_template::segments(spec.path)
            .find(|segment| matches!(segment, Segment::Wildcard(_)))
            .and_then(Segment::name);
        Self {
            name: spec.name.to_owned(),
            tag: spec.tag.to_owned(),
            scope: spec.tag.to_owned(),
            method: spec.method,
            path: path_template::documented(spec.path),
            aliases: spec.aliases.iter().map(|alias| path_template::documented(alias)).collect(),
            summary: spec.summary.to_owned(),
            description: spec.description.to_owned(),
            access: spec.access,
            audience: spec.supplement().audience,
            schemes: schemes.iter().map(DescribedScheme::from).collect(),
            caller_scopes: scopes.iter().map(|scope| (*scope).to_owned()).collect(),
            declared_effect: spec.supplement().effect,
            is_audited: spec.supplement().is_audited,
            timeout: spec.timeout,
            body_bytes_max: spec.buffered_bytes_max(),
            headers: headers.iter().map(|header| header.name.to_owned()).collect(),
            cookies: cookies.iter().map(|cookie| cookie.name.to_owned()).collect(),
            wildcard: wildcard.map(str::to_owned),
            is_stream: spec.is_stream(),
            is_long: spec.is_long(),
            is_idempotent: spec.is_idempotent,
            is_deprecated: spec.is_deprecated,
            is_built_in: spec.is_built_in(),
            nodes: Vec::new(),
            definition: Definition::Linked(spec),
        }
    }
}

impl DescribedOperation {
    /// Returns the specification, if this program has the operation.
    #[cfg_attr(
        not(feature = "described"),
        expect(clippy::unnecessary_wraps, reason = "all operations are linked then")
    )]
    pub const fn spec(&self) -> Option<&'static OperationSpec> {
        match self.definition {
            Definition::Linked(spec) => Some(spec),
            #[cfg(feature = "described")]
            Definition::Documented { .. } => None,
        }
    }

    /// Parses the Operation Object in the document of another program. Returns null for a linked operation.
    #[cfg(feature = "described")]
    pub fn object(&self) -> Value {
        match &self.definition {
            Definition::Linked(_) => Value::Null,
            Definition::Documented { object, .. } => {
                crate::lean::from_json(object.get()).unwrap_or_default()
            }
        }
    }

    /// Says whether the operation reads, changes or destroys something.
    pub fn effect(&self) -> Effect {
        self.declared_effect
            .unwrap_or_else(|| Effect::of(self.method.as_str(), self.access.as_str()))
    }

    /// Returns true if the audit records each request for the operation as a change.
    pub fn is_change(&self) -> bool {
        let by_default = || {
            !self.audience.is_open()
                && changes(&self.name, self.effect(), self.access, self.is_built_in)
        };
        self.is_audited.unwrap_or_else(by_default)
    }

    /// Returns all path templates: the path, and then the aliases.
    pub fn templates(&self) -> impl Iterator<Item = &str> {
        std::iter::once(&self.path).chain(&self.aliases).map(String::as_str)
    }

    /// Returns [`Self::templates`] as requests are matched against them: with `{*name}` for a wildcard.
    pub fn routes(&self) -> impl Iterator<Item = String> {
        self.templates().map(|template| {
            let with_wildcard = self.wildcard.as_ref().and_then(|name| {
                let before = template.strip_suffix(&format!("/{{{name}}}"))?;
                Some(format!("{before}/{{*{name}}}"))
            });
            with_wildcard.unwrap_or_else(|| template.to_owned())
        })
    }

    /// Returns the row of the operation in the list of the page `/docs`.
    pub(crate) fn row(&self) -> Value {
        json!({
            "name": self.name,
            "method": self.method.as_str(),
            "path": self.path,
            "aliases": self.aliases,
            "summary": self.summary,
            "access": self.access.as_str(),
            "audience": self.audience.as_str().filter(|_| self.audience.is_open()),
            "effect": self.effect().as_str(),
            "is_own": !self.is_built_in,
            "is_stream": self.is_stream,
            "is_long": self.is_long,
            "is_deprecated": self.is_deprecated,
            "nodes": self.nodes,
        })
    }
}
