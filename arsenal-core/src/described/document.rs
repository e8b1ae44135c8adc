//! Reads the OpenAPI document of another program, of any release.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use serde::{Deserialize, de::IgnoredAny};
use serde_json::{Value, json, value::RawValue};

use super::{Components, Definition, DescribedOperation, DescribedScheme, merge};
use crate::{
    effect::Effect,
    lean::{SharedSort as _, from_json},
    name::NodeName,
    spec::{Access, Method, supplement::Audience},
};

/// The tags of the built-in operations of Arsenal 0.1. Its documents do not mark the operations of the program, so only
/// the tag tells them apart.
const TAGS_OF_RELEASE_0_1: [&str; 19] = [
    "alert",
    "blueprint",
    "caller",
    "cluster",
    "fault",
    "group",
    "health",
    "node",
    "operation",
    "process",
    "registry",
    "sandbox",
    "silence",
    "simulation",
    "supervisor",
    "threshold",
    "tool",
    "trace",
    "trouble",
];

/// The operations of a program, as its OpenAPI document describes them.
#[derive(Debug)]
pub struct ApiDocument {
    /// The name of the program.
    pub title: String,
    /// The version of the program's API, or else the version of the program.
    pub version: String,
    /// The release of Arsenal; `None` for 0.1, which does not name its release.
    pub release: Option<String>,
    /// True if the program is a node of a cluster.
    pub has_cluster: bool,
    /// The operations, sorted by name.
    pub operations: Vec<Arc<DescribedOperation>>,
}

/// The members of an OpenAPI document that are read.
#[derive(Deserialize)]
struct DocumentObject {
    info: InfoObject,
    /// The Operation Objects by path and method.
    paths: BTreeMap<String, BTreeMap<String, Box<RawValue>>>,
    #[serde(default)]
    components: Components,
    #[serde(rename = "x-arsenal-release")]
    release: Option<String>,
    /// The beginning of all paths, which the document has left out.
    #[serde(default, rename = "x-arsenal-base-path")]
    base_path: String,
}

/// The members of the Info Object that are read.
#[derive(Deserialize)]
struct InfoObject {
    title: String,
    version: String,
}

/// The members of an Operation Object that are read.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
#[expect(clippy::struct_excessive_bools, reason = "as the document has them")]
struct OperationObject {
    #[serde(rename = "operationId")]
    id: String,
    /// The name of the operation, if its id is that of a foreign contract.
    x_arsenal_name: Option<String>,
    x_arsenal_audience: String,
    x_arsenal_audit: Option<bool>,
    x_arsenal_effect: String,
    x_arsenal_scopes: Vec<String>,
    /// The alternatives for credentials, each with the names of its schemes.
    security: Vec<BTreeMap<String, Vec<IgnoredAny>>>,
    summary: String,
    description: String,
    deprecated: bool,
    parameters: Vec<ParameterObject>,
    x_aliases: Vec<String>,
    x_arsenal_access: String,
    x_arsenal_idempotent: bool,
    x_arsenal_limits: LimitsObject,
    x_arsenal_long: bool,
    x_arsenal_nodes: Vec<NodeName>,
    /// Present for the operations of the program, and absent for built-in operations.
    x_arsenal_package: Option<IgnoredAny>,
    x_arsenal_scope: Option<String>,
    x_arsenal_stream: bool,
    /// Present in the documents of a cluster only.
    x_arsenal_target: Option<IgnoredAny>,
    x_arsenal_timeout_ms: u32,
}

/// The members of a Parameter Object that are read. They are empty for a reference to a header of the framework.
#[derive(Default, Deserialize)]
#[serde(default)]
struct ParameterObject {
    name: String,
    #[serde(rename = "in")]
    location: String,
    #[serde(rename = "x-arsenal-wildcard")]
    is_wildcard: bool,
}

/// The members of `x-arsenal-limits` that are read.
#[derive(Default, Deserialize)]
#[serde(default)]
struct LimitsObject {
    body_bytes: usize,
}

impl ApiDocument {
    /// Reads a document; `None` if Arsenal did not write it.
    ///
    /// An operation whose method or role this release does not know is left out, because no access rule could be applied
    /// to the operation.
    // Inline, so that only the programs that read documents compile the readers of serde for them.
    #[inline]
    pub fn read(json: &[u8]) -> Option<Self> {
        let DocumentObject { info, paths, components, release, base_path } =
            serde_json::from_slice(json).ok()?;
        let schemes = components.caller_schemes();
        let shared = SharedFacts { release: release.as_deref(), schemes: &schemes };
        let components = Arc::new(components);
        let mut operations = Vec::new();
        let mut has_cluster = false;
        for (path, by_method) in paths {
            let path = format!("{base_path}{path}");
            for (method, text) in by_method {
                let Ok(object) = from_json::<OperationObject>(text.get()) else {
                    continue;
                };
                has_cluster |= object.x_arsenal_target.is_some();
                let definition = Definition::Documented {
                    object: text.into(),
                    components: Arc::clone(&components),
                };
                let operation = object.into_operation(&method, &path, &shared, definition);
                operations.extend(operation.map(Arc::new));
            }
        }
        // Release 0.1 does not name itself, but each of its programs is a cluster.
        if release.is_none() && !has_cluster {
            return None;
        }
        operations.shared_sort_by(|left, right| left.name.cmp(&right.name));
        Some(Self { title: info.title, version: info.version, release, has_cluster, operations })
    }

    /// Returns the operation with this name.
    pub fn get(&self, name: &str) -> Option<&Arc<DescribedOperation>> {
        let position = self.operations.binary_search_by(|listed| listed.name.as_str().cmp(name));
        self.operations.get(position.ok()?)
    }

    /// Returns the list with which the page `/docs` starts. `command` is the program that the examples of the page use.
    pub fn index(&self, command: &str) -> Value {
        // The operations of the program come first.
        let mut operations = self.operations.clone();
        operations.shared_sort_by_key(|operation| operation.is_built_in);
        json!({
            "title": self.title,
            "version": self.version,
            "command": command,
            "has_cluster": self.has_cluster,
            "has_swagger": false,
            "operations": operations.iter().map(|operation| operation.row()).collect::<Value>(),
        })
    }

    /// Returns an OpenAPI document that has only the operation with this name.
    pub fn with_only(&self, name: &str) -> Option<Value> {
        let operation = self.get(name)?;
        let info = json!({ "title": self.title, "version": self.version });
        let mut document = json!({ "openapi": "3.1.0", "info": info });
        merge(&mut document, std::slice::from_ref(operation));
        Some(document)
    }
}

/// The facts of a document that apply to all of its operations.
struct SharedFacts<'a> {
    /// The release of Arsenal that has written the document.
    release: Option<&'a str>,
    /// The schemes of all callers.
    schemes: &'a [DescribedScheme],
}

impl OperationObject {
    /// Returns the operation at a route of a document; `None` if it is not understood.
    fn into_operation(
        self,
        method: &str,
        path: &str,
        shared: &SharedFacts<'_>,
        definition: Definition,
    ) -> Option<DescribedOperation> {
        let SharedFacts { release, schemes } = *shared;
        let method = [Method::Get, Method::Post, Method::Put, Method::Patch, Method::Delete]
            .into_iter()
            .find(|candidate| candidate.as_str().eq_ignore_ascii_case(method))?;
        let access = [Access::Read, Access::Operate, Access::Admin]
            .into_iter()
            .find(|candidate| candidate.as_str() == self.x_arsenal_access)?;
        let name = self.x_arsenal_name.unwrap_or(self.id);
        let (tag, _verb) = name.split_once('.')?;
        let is_built_in = self.x_arsenal_package.is_none()
            && (release.is_some() || TAGS_OF_RELEASE_0_1.contains(&tag));
        let names_in = |location: &str| {
            let there = self.parameters.iter().filter(|parameter| parameter.location == location);
            there.map(|parameter| parameter.name.clone()).collect()
        };
        let wildcard = self.parameters.iter().find(|parameter| parameter.is_wildcard);
        let is_accepted = |scheme: &&DescribedScheme| {
            self.security.iter().any(|alternative| alternative.contains_key(&scheme.name))
        };
        Some(DescribedOperation {
            tag: tag.to_owned(),
            scope: self.x_arsenal_scope.unwrap_or_else(|| tag.to_owned()),
            name: name.clone(),
            method,
            path: path.to_owned(),
            aliases: self.x_aliases,
            summary: self.summary,
            description: self.description,
            access,
            audience: Audience::parse(&self.x_arsenal_audience),
            schemes: schemes.iter().filter(is_accepted).cloned().collect(),
            caller_scopes: self.x_arsenal_scopes,
            declared_effect: Effect::parse(&self.x_arsenal_effect),
            is_audited: self.x_arsenal_audit,
            timeout: Duration::from_millis(self.x_arsenal_timeout_ms.into()),
            body_bytes_max: self.x_arsenal_limits.body_bytes,
            headers: names_in("header"),
            cookies: names_in("cookie"),
            wildcard: wildcard.map(|parameter| parameter.name.clone()),
            is_stream: self.x_arsenal_stream,
            is_long: self.x_arsenal_long,
            is_idempotent: self.x_arsenal_idempotent,
            is_deprecated: self.deprecated,
            is_built_in,
            nodes: self.x_arsenal_nodes,
            definition,
        })
    }
}
