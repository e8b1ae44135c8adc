//! Blueprints as the catalogue shows them.

use arsenal_cluster::blueprint::BlueprintSpec;
use arsenal_core::{answer::columns, openapi};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// A blueprint in a list.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["name", "summary", "package"]))]
pub struct BlueprintInfo {
    /// The name of the blueprint.
    pub name: String,
    /// One sentence about the actors that the blueprint starts.
    pub summary: String,
    /// The package that defines the blueprint.
    pub package: String,
}

/// A blueprint with the schema of its arguments.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct BlueprintDetail {
    /// The blueprint as lists show it.
    pub blueprint: BlueprintInfo,
    /// The full description.
    pub description: String,
    /// JSON Schema of the arguments, as one object.
    pub arguments_schema: Map<String, Value>,
}

impl From<&BlueprintSpec> for BlueprintInfo {
    fn from(spec: &BlueprintSpec) -> Self {
        Self {
            name: spec.name.to_owned(),
            summary: spec.summary.to_owned(),
            package: spec.source.package.to_owned(),
        }
    }
}

impl From<&'static BlueprintSpec> for BlueprintDetail {
    fn from(spec: &'static BlueprintSpec) -> Self {
        Self {
            blueprint: spec.into(),
            description: spec.description.to_owned(),
            arguments_schema: openapi::parameters_schema(spec.parameters),
        }
    }
}
