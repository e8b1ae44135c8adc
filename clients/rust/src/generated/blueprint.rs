//! The operations `blueprint.*` and their types.

use super::*;

impl Client {
    /// Shows a blueprint with the schema of its arguments.
    ///
    /// `GET /api/v1/blueprints/{name}`
    #[inline]
    pub fn blueprint_inspect(&self, name: impl Display) -> Call<BlueprintDetail> {
        Call::json(self, Request::get("/api/v1/blueprints/{name}").path("name", name))
    }

    /// Lists the blueprints that sandboxes can start.
    ///
    /// `GET /api/v1/blueprints`
    #[inline]
    pub fn blueprint_list(
        &self,
        query: &BlueprintListQuery,
    ) -> Call<Page<BlueprintInfo>> {
        Call::json(self, Request::get("/api/v1/blueprints").query_of(query))
    }
}

/// The query of [`Client::blueprint_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct BlueprintListQuery {
    /// Maximum number of rows.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// A blueprint with the schema of its arguments.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct BlueprintDetail {
    /// JSON Schema of the arguments, as one object.
    pub arguments_schema: BTreeMap<String, Value>,
    /// The blueprint as lists show it.
    pub blueprint: BlueprintInfo,
    /// The full description.
    pub description: String,
}

/// A blueprint in a list.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct BlueprintInfo {
    /// The name of the blueprint.
    pub name: String,
    /// The package that defines the blueprint.
    pub package: String,
    /// One sentence about the actors that the blueprint starts.
    pub summary: String,
}
