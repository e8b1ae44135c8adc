//! Operations as the catalogue shows them.

use arsenal_core::{
    answer::columns,
    described::DescribedOperation,
    duration::milliseconds,
    openapi,
    spec::{ErrorCase, Limits, OperationSpec, Target},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// An operation in a list.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["name", "Role=access", "summary", "method", "path"]))]
pub struct OperationInfo {
    /// The permanent name.
    pub name: String,
    /// The group of the operation in lists.
    pub tag: String,
    /// The HTTP method.
    pub method: String,
    /// The path template.
    pub path: String,
    /// Further path templates of the operation.
    pub aliases: Vec<String>,
    /// One sentence about the operation.
    pub summary: String,
    /// The required role: `read`, `operate` or `admin`.
    pub access: String,
    /// The nodes on which the operation runs: `here`, `all_nodes`, `node`, `owner` or `any`.
    pub target: String,
    /// The timeout, in ms.
    pub timeout_ms: u64,
    /// True if only other nodes call the operation.
    pub internal: bool,
    /// True if clients should stop using the operation.
    pub deprecated: bool,
    /// The first API version with this operation; absent if it has always existed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<String>,
    /// The first API version without this operation; absent if its removal is not planned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// The operation that replaces this one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaced_by: Option<String>,
    /// The package that defines the operation.
    pub package: String,
}

/// The limits of an operation on one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OperationLimits {
    /// Maximum size of the request body, in bytes.
    pub body_bytes_max: usize,
    /// Maximum number of concurrent calls; absent if not limited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub concurrency: Option<u32>,
    /// Maximum rate of calls; absent if not limited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rate: Option<OperationRate>,
}

/// A rate limit: a number of calls per period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OperationRate {
    /// Number of calls.
    pub count: u32,
    /// The length of the period, in ms.
    pub per_ms: u64,
}

/// An error that only this operation returns.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OperationErrorCase {
    /// The error code.
    pub code: String,
    /// The HTTP status.
    pub status: u16,
    /// The condition under which the error is returned.
    pub description: String,
}

/// An operation with its schemas.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct OperationDetail {
    /// The operation as lists show it.
    pub operation: OperationInfo,
    /// The full description.
    pub description: String,
    /// The limits on one node.
    pub limits: OperationLimits,
    /// Errors that are specific to the operation, in addition to those that every operation can
    /// return.
    pub errors: Vec<OperationErrorCase>,
    /// JSON Schema of all parameters as one object.
    pub input_schema: Map<String, Value>,
    /// JSON Schema of the response.
    pub output_schema: Map<String, Value>,
}

impl From<&'static OperationSpec> for OperationInfo {
    fn from(spec: &'static OperationSpec) -> Self {
        let target = match spec.target {
            Target::Here => "here",
            Target::AllNodes { .. } => "all_nodes",
            Target::Node { .. } => "node",
            Target::Owner { .. } => "owner",
            Target::Any => "any",
        };
        Self {
            name: spec.name.to_owned(),
            tag: spec.tag.to_owned(),
            method: spec.method.as_str().to_owned(),
            path: spec.path.to_owned(),
            aliases: spec.aliases.iter().map(|alias| (*alias).to_owned()).collect(),
            summary: spec.summary.to_owned(),
            access: spec.access.as_str().to_owned(),
            target: target.to_owned(),
            timeout_ms: milliseconds(spec.timeout),
            internal: spec.is_internal,
            deprecated: spec.is_deprecated,
            since: spec.versions.since.map(|version| version.to_string()),
            until: spec.versions.until.map(|version| version.to_string()),
            replaced_by: spec.versions.replaced_by.map(str::to_owned),
            package: spec.source.package.to_owned(),
        }
    }
}

impl From<&'static OperationSpec> for OperationDetail {
    fn from(spec: &'static OperationSpec) -> Self {
        Self {
            operation: spec.into(),
            description: spec.description.to_owned(),
            limits: spec.limits.into(),
            errors: (spec.error_cases)().iter().map(OperationErrorCase::from).collect(),
            input_schema: openapi::input_schema(spec),
            output_schema: openapi::output_schema(spec),
        }
    }
}

impl OperationInfo {
    pub(super) fn of(operation: &DescribedOperation) -> Self {
        if let Some(spec) = operation.spec() {
            return spec.into();
        }
        let object = operation.object();
        let text = |key: &str| Some(object.get(format!("x-arsenal-{key}"))?.as_str()?.to_owned());
        let DescribedOperation { name, tag, path, aliases, summary, .. } = operation.clone();
        Self {
            name,
            tag,
            method: operation.method.as_str().to_owned(),
            path,
            aliases,
            summary,
            access: operation.access.as_str().to_owned(),
            target: text("target").unwrap_or_default().split('(').take(1).collect(),
            timeout_ms: milliseconds(operation.timeout),
            internal: false,
            deprecated: operation.is_deprecated,
            since: text("since"),
            until: text("until"),
            replaced_by: text("replaced-by"),
            package: text("package").unwrap_or_else(|| env!("CARGO_PKG_NAME").to_owned()),
        }
    }
}

impl OperationDetail {
    /// Describes an operation of other nodes. Its own errors are only in the OpenAPI document.
    pub(super) fn of(operation: &DescribedOperation) -> Self {
        let object = operation.object();
        let limit = |key: &str| object.get("x-arsenal-limits")?.get(key);
        let concurrency = limit("concurrency").and_then(|value| u32::deserialize(value).ok());
        let rate = limit("rate").and_then(|value| OperationRate::deserialize(value).ok());
        Self {
            operation: OperationInfo::of(operation),
            description: operation.description.clone(),
            limits: OperationLimits { body_bytes_max: operation.body_bytes_max, concurrency, rate },
            errors: Vec::new(),
            input_schema: operation.input_schema(),
            output_schema: operation.result_schema(),
        }
    }
}

impl From<Limits> for OperationLimits {
    fn from(limits: Limits) -> Self {
        let rate = limits
            .rate
            .map(|rate| OperationRate { count: rate.count, per_ms: milliseconds(rate.per) });
        Self { body_bytes_max: limits.body_bytes_max, concurrency: limits.concurrency, rate }
    }
}

impl From<&ErrorCase> for OperationErrorCase {
    fn from(case: &ErrorCase) -> Self {
        Self {
            code: case.code.to_owned(),
            status: case.status,
            description: case.description.to_owned(),
        }
    }
}
