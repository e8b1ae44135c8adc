//! The choice of one session or profile in each cluster.

use arsenal_core::{error::Code, prelude::*};
use arsenal_fleet::{Fleet, Source};
use serde_json::{Value, json};

/// A cluster, and what was chosen in it.
pub(super) struct Chosen {
    pub(super) source: Source,
    pub(super) id: Option<String>,
    is_named: bool,
}

impl Chosen {
    /// Reads values such as `eu/ID` and `eu`. Without any, all clusters are chosen.
    pub(super) fn all(
        context: &NodeContext,
        given: Option<Vec<String>>,
    ) -> Result<Vec<Self>, OperationError> {
        let fleet = Fleet::of(context)?;
        let Some(given) = given else {
            return Ok(fleet
                .sources(context)
                .into_iter()
                .map(|source| Self { source, id: None, is_named: false })
                .collect());
        };
        let mut all: Vec<Self> = Vec::new();
        for text in given.iter().flat_map(|it| it.split(',')).map(str::trim) {
            let (cluster, id) = text
                .split_once('/')
                .map_or((text, None), |(cluster, id)| (cluster, Some(id.to_owned())));
            let source = fleet
                .source(context, Some(cluster))
                .map_err(|it| it.suggest("write CLUSTER/ID, or CLUSTER for its newest one"))?;
            if all.iter().any(|it| it.source.name == source.name) {
                return Err(OperationError::new(
                    Code::InvalidInput,
                    format!("cluster `{cluster}` is named twice"),
                ));
            }
            if id.as_ref().is_some_and(|id| id.trim_matches('.').is_empty()) {
                return Err(OperationError::new(Code::InvalidInput, format!("`{text}` has no id")));
            }
            all.push(Self { source, id, is_named: true });
        }
        Ok(all)
    }

    /// Returns the chosen id, or else the newest one in a list. A cluster that was not named may have none.
    pub(super) async fn id(&self, list: &str) -> Result<Option<String>, OperationError> {
        if self.id.is_some() {
            return Ok(self.id.clone());
        }
        let listed = self.source.read_if_any::<Value>(list, json!({})).await?;
        let mut rows = listed.iter().filter_map(|it| it.get("data")?.as_array()).flatten();
        let is_merged = |row: &Value| row.pointer("/nodes/0/cluster").is_some();
        match rows.find(|row| !is_merged(row)).and_then(|row| row.get("id")?.as_str()) {
            None if self.is_named => Err(OperationError::not_found(format!(
                "`{list}` has nothing in cluster `{}`",
                self.source.name
            ))),
            newest => Ok(newest.map(str::to_owned)),
        }
    }
}
