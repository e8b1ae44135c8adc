//! The OpenAPI document of the version of the API that a query selects.

use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use serde_json::{Map, Value};

use super::files::StaticContent;
use crate::{
    answer::JSON_MEDIA_TYPE,
    error::{InvalidInput, Violation, ViolationPlace},
    fnv::Fnv,
    registry::Registry,
    spec::Version,
    versions::InvalidVersion,
};

/// The query parameter that selects another version.
const VERSION: &str = "version";

/// Maximum number of documents that are kept. Versions differ only at the boundaries where an
/// operation begins or ends, and a program has few of them. Beyond the limit, the documents of the
/// oldest versions are rendered for each request, because they are rarely requested.
const DOCUMENTS_KEPT_MAX: usize = 32;

/// The members that come first. They name the version, so they differ even if the rest of two
/// documents is the same.
const HEAD: [&str; 2] = ["openapi", "info"];

/// Capacity for the head in bytes: mostly the description of the API.
const HEAD_BYTES_USUAL: usize = 1 << 10;

/// Renders each document when it is first requested.
pub(super) struct VersionedDocument {
    render: fn(&Registry) -> Value,
    /// The versions at which operations begin or end.
    boundaries: Vec<Version>,
    /// The document for requests without a version, then one for each range between boundaries, the
    /// newest first.
    kept: Vec<OnceLock<Rendering>>,
    /// The document that nearly all clients ask for, so that it is compressed once.
    usual: OnceLock<Arc<StaticContent>>,
}

impl VersionedDocument {
    /// Creates the documents of a catalogue with `render`.
    pub(super) fn new(registry: &Registry, render: fn(&Registry) -> Value) -> Self {
        let boundaries = registry.boundaries();
        let count = (boundaries.len() + 2).min(DOCUMENTS_KEPT_MAX);
        let kept = (0..count).map(|_| OnceLock::new()).collect();
        Self { render, boundaries, kept, usual: OnceLock::new() }
    }

    /// Returns the document that a query selects.
    ///
    /// # Errors
    /// If `version` is not a version, or is newer than the API.
    pub(super) fn asked_for(
        &self,
        registry: &Registry,
        query: &str,
    ) -> Result<Arc<StaticContent>, InvalidInput> {
        let version = registry
            .meant(asked(query)?)
            .map_err(|too_new| too_new.violation(ViolationPlace::Query, VERSION))?;
        let render = || Rendering::new((self.render)(&registry.those_of(version)));
        let fixed = |rendering: &Rendering| {
            Arc::new(StaticContent::tagged(
                JSON_MEDIA_TYPE,
                rendering.tag(version),
                rendering.naming(version),
            ))
        };
        let document = || match self.kept.get(self.place(version)) {
            Some(kept) => fixed(kept.get_or_init(render)),
            None => fixed(&render()),
        };
        let is_usual = version == registry.api_version();
        Ok(if is_usual { Arc::clone(self.usual.get_or_init(document)) } else { document() })
    }

    fn place(&self, version: Option<Version>) -> usize {
        let later =
            |version| self.boundaries.iter().filter(|boundary| **boundary > version).count();
        version.map_or(0, |version| 1 + later(version))
    }
}

fn asked(query: &str) -> Result<Option<Version>, InvalidInput> {
    let mut pairs = query.split('&').filter_map(|pair| pair.split_once('='));
    let text = pairs.find(|(key, _)| *key == VERSION).map(|(_, text)| text);
    text.map(str::parse).transpose().map_err(|invalid: InvalidVersion| {
        InvalidInput::new(vec![Violation::of(ViolationPlace::Query, VERSION, invalid.to_string())])
    })
}

/// A rendered document. Its head is written separately for each version that shares the document.
struct Rendering {
    head: Map<String, Value>,
    /// The members after the head, up to the end of the document.
    rest: String,
    hash: u64,
}

impl Rendering {
    fn new(document: Value) -> Self {
        let Value::Object(members) = document else { unreachable!("a document is an object") };
        let (head, rest): (Map<_, _>, Map<_, _>) =
            members.into_iter().partition(|(key, _)| HEAD.contains(&key.as_str()));
        let rest = Value::Object(rest).to_string().split_off("{".len());
        let head_text = serde_json::to_vec(&head).unwrap_or_default();
        let hash = Fnv::new().with(&head_text).with(rest.as_bytes()).get();
        Self { head, rest, hash }
    }

    fn tag(&self, version: Option<Version>) -> String {
        let version = version.map_or_default(|version| format!("-{version}"));
        format!("\"{:016x}{version}\"", self.hash)
    }

    /// Returns the document with this version in its head. Without a version, the document stays as
    /// rendered.
    fn naming(&self, version: Option<Version>) -> Bytes {
        let mut head = self.head.clone();
        if let (Some(Value::Object(info)), Some(version)) = (head.get_mut("info"), version) {
            info.insert(String::from("version"), version.to_string().into());
        }
        let mut text = String::with_capacity(self.rest.len() + HEAD_BYTES_USUAL);
        text.push('{');
        for (key, value) in HEAD.iter().filter_map(|key| head.get_key_value(*key)) {
            text.extend(["\"", key, "\":", &value.to_string(), ","]);
        }
        text.push_str(&self.rest);
        text.into()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;
    use crate::{openapi::document, samples, spec::Versions};

    static RENDERED: AtomicUsize = AtomicUsize::new(0);

    fn counted(registry: &Registry) -> Value {
        RENDERED.fetch_add(1, Ordering::Relaxed);
        document(registry)
    }

    #[test]
    fn versions_without_a_boundary_between_them_are_rendered_once() {
        let mut catalogue = samples::catalogue();
        let since = Some(Version { major: 2, minor: 0 });
        catalogue[0].versions = Versions { since, ..Versions::default() };
        let registry = Registry::from_specs(samples::leaked(catalogue)).unwrap();
        let documents = VersionedDocument::new(&registry, counted);
        let asked = |query: &str| {
            let text = documents.asked_for(&registry, query).unwrap();
            let document: Value = serde_json::from_slice(text.plain()).unwrap();
            let rendered = RENDERED.load(Ordering::Relaxed);
            (document["info"]["version"].as_str().unwrap().to_owned(), rendered)
        };
        for (query, version, rendered) in [
            ("version=1.0", "1.0", 1),
            ("version=1.9", "1.9", 1),
            ("version=2.0", "2.0", 2),
            ("", "2.0", 2),
            ("version=0.0", "0.0", 2),
        ] {
            assert_eq!(asked(query), (version.to_owned(), rendered), "{query}");
        }
    }
}
