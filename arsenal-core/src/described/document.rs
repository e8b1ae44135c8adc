//! Reads the OpenAPI document of another program, of any release.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use serde::{Deserialize, de::IgnoredAny};
use serde_json::{Value, json, value::RawValue};

use super::{Components, Described, Source, merge};
use crate::{
    lean::SharedSort as _,
    spec::{Access, Method},
};

/// The tags of Arsenal 0.1, whose documents do not tell its operations from those of the program.
const FIRST_TAGS: &str = "alert blueprint caller cluster fault group health node operation process registry \
    sandbox silence simulation supervisor threshold tool trace trouble";

/// The operations of a program.
#[derive(Debug)]
pub struct Document {
    /// The name of the program.
    pub title: String,
    /// The version of its API, or else its own.
    pub version: String,
    /// The release of Arsenal; `None` for 0.1.
    pub release: Option<String>,
    pub has_cluster: bool,
    /// Sorted by name.
    pub operations: Vec<Arc<Described>>,
}

#[derive(Deserialize)]
struct Written {
    info: Info,
    paths: BTreeMap<String, BTreeMap<String, Box<RawValue>>>,
    #[serde(default)]
    components: Components,
    #[serde(rename = "x-arsenal-release")]
    release: Option<String>,
}

#[derive(Deserialize)]
struct Info {
    title: String,
    version: String,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
#[expect(clippy::struct_excessive_bools, reason = "as the document has them")]
struct Object {
    #[serde(rename = "operationId")]
    name: String,
    summary: String,
    description: String,
    deprecated: bool,
    parameters: Vec<Parameter>,
    x_aliases: Vec<String>,
    x_arsenal_access: String,
    x_arsenal_idempotent: bool,
    x_arsenal_limits: Limits,
    x_arsenal_long: bool,
    x_arsenal_nodes: Vec<crate::name::NodeName>,
    x_arsenal_package: Option<IgnoredAny>,
    x_arsenal_scope: Option<String>,
    x_arsenal_stream: bool,
    x_arsenal_target: Option<IgnoredAny>,
    x_arsenal_timeout_ms: u32,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Parameter {
    name: String,
    r#in: String,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Limits {
    body_bytes: usize,
}

impl Document {
    /// Reads a document; `None` if it is none of Arsenal. An operation whose rules are not understood is left out.
    pub fn read(json: &[u8]) -> Option<Self> {
        let Written { info, paths, components, release } = serde_json::from_slice(json).ok()?;
        let (components, mut operations, mut has_cluster) =
            (Arc::new(components), Vec::new(), false);
        for (path, item) in paths {
            for (method, text) in item {
                let Ok(object) = serde_json::from_str::<Object>(text.get()) else { continue };
                has_cluster |= object.x_arsenal_target.is_some();
                let source = Source::Document(text.into(), Arc::clone(&components));
                operations.extend(
                    object.described(&method, &path, release.is_some(), source).map(Arc::new),
                );
            }
        }
        operations.shared_sort_by(|one, other| one.name.cmp(&other.name));
        let Info { title, version } = info;
        (release.is_some() || has_cluster).then_some(Self {
            title,
            version,
            release,
            has_cluster,
            operations,
        })
    }

    pub fn get(&self, name: &str) -> Option<&Arc<Described>> {
        let index = self.operations.binary_search_by(|it| it.name.as_str().cmp(name)).ok()?;
        self.operations.get(index)
    }

    /// Returns the list with which the page `/docs` starts. `command` is the program that its examples use.
    pub fn index(&self, command: &str) -> Value {
        let mut operations = self.operations.clone();
        operations.shared_sort_by_key(|it| it.is_built_in);
        json!({
            "title": self.title,
            "version": self.version,
            "command": command,
            "has_cluster": self.has_cluster,
            "has_swagger": false,
            "operations": operations.iter().map(|it| it.row()).collect::<Value>(),
        })
    }

    /// Returns a document with only one of its operations.
    pub fn with_only(&self, name: &str) -> Option<Value> {
        let info = json!({ "title": self.title, "version": self.version });
        let mut document = json!({ "openapi": "3.1.0", "info": info });
        merge(&mut document, std::slice::from_ref(self.get(name)?));
        Some(document)
    }
}

impl Object {
    fn described(
        self,
        method: &str,
        path: &str,
        names_packages: bool,
        source: Source,
    ) -> Option<Described> {
        let mut methods =
            [Method::Get, Method::Post, Method::Put, Method::Patch, Method::Delete].into_iter();
        let mut roles = [Access::Read, Access::Operate, Access::Admin].into_iter();
        let tag = self.name.split_once('.')?.0.to_owned();
        let headers = self.parameters.into_iter().filter(|it| it.r#in == "header");
        Some(Described {
            method: methods.find(|it| it.as_str().eq_ignore_ascii_case(method))?,
            access: roles.find(|it| it.as_str() == self.x_arsenal_access)?,
            is_built_in: self.x_arsenal_package.is_none()
                && (names_packages || FIRST_TAGS.split(' ').any(|it| it == tag)),
            scope: self.x_arsenal_scope.unwrap_or_else(|| tag.clone()),
            tag,
            name: self.name,
            path: path.to_owned(),
            aliases: self.x_aliases,
            summary: self.summary,
            description: self.description,
            timeout: Duration::from_millis(self.x_arsenal_timeout_ms.into()),
            body_bytes_max: self.x_arsenal_limits.body_bytes,
            headers: headers.map(|it| it.name).collect(),
            is_stream: self.x_arsenal_stream,
            is_long: self.x_arsenal_long,
            is_idempotent: self.x_arsenal_idempotent,
            is_deprecated: self.deprecated,
            nodes: self.x_arsenal_nodes,
            source,
        })
    }
}
