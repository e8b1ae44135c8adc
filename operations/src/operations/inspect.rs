//! `GET /api/v1/operations/{name}`

use arsenal_core::prelude::*;

use super::OperationDetail;

/// Shows an operation with its parameters and its response.
#[operation(get, "/api/v1/operations/{name}", tag = "operation", without_cluster)]
pub async fn inspect_operation(
    context: NodeContext,
    /// The permanent name of the operation, such as `process.list`.
    #[param(values = "operation.list")]
    name: String,
) -> Result<OperationDetail, OperationError> {
    let spec = context.registry().get(&name);
    let added = || Some(OperationDetail::of(context.parts().offers()?.get(&name)?));
    spec.map(OperationDetail::from).or_else(added).ok_or_else(|| {
        let error = OperationError::not_found(format!("no operation `{name}`"));
        match context.registry().documented().nearest(&name) {
            near if near.is_empty() => error,
            near => error.suggest(format!("did you mean {}?", near.join(" or "))),
        }
    })
}
