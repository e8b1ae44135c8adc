//! What a program says about its API at the top of the OpenAPI document.

use std::{fmt, sync::Arc};

use serde_json::{Map, Value, json};

use super::frame::HERE;
use crate::{lean::json_object, registry::Registry};

/// The extension with the beginning of all paths, if the document has moved it into the addresses of its servers.
pub const BASE_PATH: &str = "x-arsenal-base-path";

/// The head of the OpenAPI document: title, description, contact, licence, servers and tags.
///
/// ```
/// use arsenal_core::openapi::DocumentHead;
///
/// let head = DocumentHead::new()
///     .title("Pet shop")
///     .description("Everything about our pets.")
///     .license("MIT", "https://opensource.org/licenses/MIT")
///     .base_path("/api/v3")
///     .tag("pet", "The animals.");
/// ```
#[derive(Clone, Default)]
#[must_use]
pub struct DocumentHead {
    pub(crate) title: Option<String>,
    pub(crate) version: Option<String>,
    /// The further members of the Info Object.
    info: Map<String, Value>,
    external_docs: Option<Value>,
    servers: Vec<Value>,
    base_path: Option<String>,
    tags: Vec<Value>,
    edits: Vec<Arc<Edit>>,
}

type Edit = dyn Fn(&mut Value) + Send + Sync;

impl DocumentHead {
    /// Creates a head that changes nothing.
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the title, in place of the name of the program.
    pub fn title(self, title: impl Into<String>) -> Self {
        Self { title: Some(title.into()), ..self }
    }

    /// Sets the version, in place of that of the program. An API whose operations have `since` or `until` shows that version.
    pub fn version(self, version: impl Into<String>) -> Self {
        Self { version: Some(version.into()), ..self }
    }

    /// Sets the description, in Markdown.
    pub fn description(self, description: &str) -> Self {
        self.with_info("description", description.into())
    }

    /// Sets the address of the terms of service.
    pub fn terms_of_service(self, url: &str) -> Self {
        self.with_info("termsOfService", url.into())
    }

    /// Sets the contact. `address` is an e-mail address or a URL. An empty name is left out.
    pub fn contact(self, name: &str, address: &str) -> Self {
        let kind = if address.contains("://") { "url" } else { "email" };
        self.with_info("contact", without_empty([("name", name), (kind, address)]))
    }

    /// Sets the licence of the API. An empty address is left out.
    pub fn license(self, name: &str, url: &str) -> Self {
        self.with_info("license", without_empty([("name", name), ("url", url)]))
    }

    /// Links to further documentation.
    pub fn external_docs(self, description: &str, url: &str) -> Self {
        Self {
            external_docs: Some(without_empty([("description", description), ("url", url)])),
            ..self
        }
    }

    /// Adds the address of a server, which includes the [base path](Self::base_path). Without any, clients call the server
    /// from which they have the document.
    pub fn server(mut self, description: &str, url: &str) -> Self {
        self.servers.push(without_empty([("description", description), ("url", url)]));
        self
    }

    /// Moves the beginning of all paths, such as `/api`, into the address of the server, as many contracts have it.
    ///
    /// Operations still declare their whole paths. Only the document for the public changes, and only if all its paths begin
    /// in this way.
    pub fn base_path(self, path: &str) -> Self {
        Self {
            base_path: Some(format!("/{}", path.trim_matches('/'))).filter(|path| path != "/"),
            ..self
        }
    }

    /// Describes a tag. Described tags come first, in the order of these calls.
    pub fn tag(mut self, name: &str, description: &str) -> Self {
        self.tags.push(without_empty([("name", name), ("description", description)]));
        self
    }

    /// Adds a function that changes the finished document, for anything else that a contract demands. Commands and other
    /// nodes read the result, so leave the members `x-arsenal-…` and the paths alone.
    pub fn edit(mut self, edit: impl Fn(&mut Value) + Send + Sync + 'static) -> Self {
        self.edits.push(Arc::new(edit));
        self
    }

    fn with_info(mut self, key: &str, value: Value) -> Self {
        self.info.insert(key.to_owned(), value);
        self
    }

    /// Writes everything into the frame of a document that does not depend on its paths.
    pub(super) fn apply(&self, frame: &mut Map<String, Value>) {
        if let Some(Value::Object(info)) = frame.get_mut("info") {
            info.extend(self.info.clone());
        }
        frame.extend(self.external_docs.clone().map(|link| (String::from("externalDocs"), link)));
        if let Some(Value::Array(tags)) = frame.get_mut("tags") {
            let has_name_of = |one: &Value, other: &Value| one.get("name") == other.get("name");
            let mut described = self.tags.clone();
            described.retain(|tag| tags.iter().any(|used| has_name_of(used, tag)));
            tags.retain(|used| !described.iter().any(|tag| has_name_of(used, tag)));
            tags.splice(..0, described);
        }
    }
}

/// Returns an object with those members that are not empty.
fn without_empty(members: [(&str, &str); 2]) -> Value {
    json_object(members.into_iter().filter(|(_, text)| !text.is_empty()))
}

/// Applies the base path, the servers and the edits of the program to a document that has all its operations.
pub(crate) fn finish(document: &mut Value, registry: &Registry) {
    let Some(head) = registry.head() else { return };
    if let Value::Object(members) = document {
        let base_path = head.base_path.as_deref();
        let moved =
            base_path.filter(|base| registry.is_for_outsiders() && strip_base(members, base));
        // The addresses of the servers end with the base path, so they do not fit paths that still have it.
        if !head.servers.is_empty() && moved == base_path {
            members.insert(String::from("servers"), head.servers.clone().into());
        } else if let Some(base) = moved {
            members.insert(String::from("servers"), json!([{ "url": format!("{HERE}{base}") }]));
        }
    }
    for edit in &head.edits {
        edit(document);
    }
}

/// Removes the beginning of all paths. Returns false, and changes nothing, if a path does not have it.
fn strip_base(document: &mut Map<String, Value>, base: &str) -> bool {
    let Some(Value::Object(paths)) = document.get_mut("paths") else { return false };
    let rest_of = |path: &str| {
        path.strip_prefix(base).filter(|rest| rest.starts_with('/')).map(str::to_owned)
    };
    if !paths.keys().all(|path| rest_of(path).is_some()) {
        return false;
    }
    for (path, item) in std::mem::take(paths) {
        paths.extend(rest_of(&path).map(|rest| (rest, item)));
    }
    document.insert(BASE_PATH.to_owned(), base.into());
    true
}

impl fmt::Debug for DocumentHead {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("DocumentHead").field("title", &self.title).finish_non_exhaustive()
    }
}
