//! The operations that can be called: those that are linked into this program, and those of the
//! server.

mod answer;
mod cache;
mod callers;
mod document;
mod kind;
mod linked;
mod names;
mod operation;
mod responses;
mod schema;

use std::collections::BTreeMap;

use arsenal_core::{lean::CollectInserting as _, path_template, registry::Registry};

pub(crate) use answer::{is_document, is_file};
pub(crate) use cache::{Cache, now};
pub(crate) use callers::{Audience, Callers, Carrier, Scheme};
pub(crate) use kind::Kind;
pub(crate) use names::NamedOperation;
#[cfg(test)]
pub(crate) use operation::BodyFormats;
pub(crate) use operation::{Details, Operation, Parameter, Place};
pub(crate) use responses::{NO_CONTENT, Response, is_json, is_redirect, is_text};

/// The operations that can be called, by tag and verb.
#[derive(Clone, Debug, Default)]
pub(crate) struct Catalogue {
    operations: BTreeMap<String, Operation>,
    /// True if the server has shown only what the public may call, so that it may have more.
    is_public_view: bool,
    /// True if the server has described itself, and has no cluster.
    is_served_alone: bool,
}

impl Catalogue {
    /// Returns the operations of this program.
    pub(crate) fn linked() -> Self {
        let shown = Registry::linked().filter(|spec| !spec.is_internal);
        let named = shown.map(|spec| (spec.name.to_owned(), Operation::linked(spec)));
        Self { operations: named.collect_inserting(), ..Self::default() }.with_command_names()
    }

    /// Returns the operations of the committed OpenAPI document.
    #[cfg(test)]
    pub(crate) fn built_in() -> Self {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../openapi/arsenal.json");
        let document = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();
        Self::default().overlaid(document::operations(document))
    }

    /// Adds the operations of a server. The server's description of an operation wins, because the server runs it.
    /// Operations that only this program has are marked.
    #[must_use]
    pub(crate) fn overlaid(mut self, served: Vec<Operation>) -> Self {
        if served.is_empty() {
            return self;
        }
        self.is_public_view = served
            .iter()
            .all(|operation| operation.details().callers.audience != Audience::Operators);
        self.is_served_alone = served.iter().all(|operation| operation.details().is_served_alone());
        for operation in self.operations.values_mut() {
            operation.is_missing_there = true;
        }
        let named = served.into_iter().map(|operation| (operation.name.clone(), operation));
        self.operations.extend(named);
        self.with_command_names()
    }

    /// Returns true if the server has shown only what the public may call.
    pub(crate) const fn is_public_view(&self) -> bool {
        self.is_public_view
    }

    /// Returns true if the server has described itself, and has no cluster.
    pub(crate) const fn is_served_alone(&self) -> bool {
        self.is_served_alone
    }

    /// Returns the schemes of each operation of the server that identifies its callers. Those of one operation are the ways
    /// of one kind of caller.
    pub(crate) fn schemes_by_caller(&self) -> Vec<Vec<Scheme>> {
        let mut kinds = Vec::new();
        for operation in self.operations.values().filter(|operation| !operation.is_missing_there) {
            let Callers { audience, schemes, .. } = operation.callers().into_owned();
            if audience.is_open() && !schemes.is_empty() && !kinds.contains(&schemes) {
                kinds.push(schemes);
            }
        }
        kinds
    }

    /// Returns all schemes of the server's callers, each once.
    pub(crate) fn schemes(&self) -> Vec<Scheme> {
        let mut schemes = Vec::new();
        for scheme in self.schemes_by_caller().into_iter().flatten() {
            if !schemes.contains(&scheme) {
                schemes.push(scheme);
            }
        }
        schemes
    }

    /// Returns the operation that gets a request.
    pub(crate) fn routed(&self, method: &str, path: &str) -> Option<&Operation> {
        let routes = self.operations.values().flat_map(|operation| {
            operation.templates(method).into_iter().map(move |template| (template, operation))
        });
        let matching = routes.filter(|(template, _)| path_template::matches(template, path));
        let (_, operation) =
            matching.min_by_key(|(template, _)| path_template::precedence(template))?;
        Some(operation)
    }

    /// Returns true if a path that was meant for an operation leads to another one, whose template is more specific.
    pub(crate) fn diverts(&self, details: &Details, path: &str) -> bool {
        let routed = self.routed(&details.method, path);
        routed.is_some_and(|routed| {
            !routed.templates(&details.method).contains(&details.path.as_str())
        })
    }

    /// Returns all operations, sorted by name.
    pub(crate) fn operations(&self) -> impl Iterator<Item = &Operation> {
        self.operations.values()
    }

    /// Returns true if another route has the value of a capture as a fixed segment in its place, and
    /// would take the request.
    pub(crate) fn hides(&self, details: &Details, capture: &str, value: &str) -> bool {
        let own = || details.path.split('/');
        let place = own().position(|segment| segment == capture);
        let all = self.operations.values().flat_map(|other| other.templates(&details.method));
        let mut alike = all.filter(|other| {
            let fits = |(a, b): (&str, &str)| a == b || a.starts_with('{') || b.starts_with('{');
            other.split('/').count() == own().count() && own().zip(other.split('/')).all(fits)
        });
        !value.starts_with('{')
            && alike.any(|other| place.and_then(|at| other.split('/').nth(at)) == Some(value))
    }

    /// Returns the operation with this name.
    pub(crate) fn get(&self, name: &str) -> Option<&Operation> {
        self.operations.get(name)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_fixed_path_or_alias_with_the_same_method_hides_a_value() {
        let served = document::operations(json!({ "paths": {
            "/notes/{name}": { "delete": { "operationId": "note.delete" } },
            "/notes/all": { "delete": { "operationId": "note.clear", "x-aliases": ["/notes/old"] } },
            "/notes/new": { "get": { "operationId": "note.draft" } },
            "/books/mine": { "delete": { "operationId": "book.clear" } },
        } }));
        let catalogue = Catalogue::default().overlaid(served);
        let details = catalogue.get("note.delete").unwrap().details();
        let values = ["all", "old", "new", "mine", "{name}"];
        let hidden = values.map(|value| catalogue.hides(&details, "{name}", value));
        assert_eq!(hidden, [true, true, false, false, false]);
    }

    #[test]
    fn the_document_of_a_contract_has_the_names_and_paths_of_the_program() {
        let wildcard =
            json!({ "name": "path", "in": "path", "schema": {}, "x-arsenal-wildcard": true });
        let served = document::operations(json!({
            "x-arsenal-base-path": "/api",
            "paths": { "/files/{path}": { "post": {
                "operationId": "FindFile",
                "x-arsenal-name": "file.find",
                "x-arsenal-audience": "public",
                "x-arsenal-effect": "reads",
                "parameters": [wildcard],
            } } },
        }));
        let catalogue = Catalogue::default().overlaid(served);
        let found = catalogue.routed("POST", "/api/files/a/b").unwrap();
        assert_eq!(found.name, "file.find");
        assert_eq!(found.details().path, "/api/files/{*path}");
        assert!(found.details().is_repeatable() && catalogue.is_public_view());
    }
}
