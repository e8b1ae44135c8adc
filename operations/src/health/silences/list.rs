//! `GET /api/v1/health/silences`

use arsenal_core::prelude::*;
use arsenal_node::alerts::{Alerts, Silence};

/// Lists the silences that have not ended.
#[operation(get, "/api/v1/health/silences", tag = "silence")]
pub async fn list_silences(context: NodeContext) -> Result<Vec<Silence>, OperationError> {
    Ok(Alerts::of(&context)?.silences())
}
