//! `/api/v1/cluster/voters/held`

use arsenal_cluster::{
    node::RuntimeExt as _,
    voters::{HeldChoice, HeldOutcome, HeldRow},
};
use arsenal_core::{error::Violation, lean::CollectInserting as _, prelude::*};

/// Lists the records that a repair or a recovery has held back.
#[operation(get, "/api/v1/cluster/voters/held", name = "voter.list_held", access = admin)]
pub async fn list_held(
    context: NodeContext,
    /// Maximum number of rows.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<Page<HeldRow>, OperationError> {
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    let after = cursor.as_ref().map_or("", Cursor::as_str);
    // One row more than the limit shows whether there is a further page.
    let rows = context.runtime()?.held_records(after, limit.saturating_add(1));
    Ok(Page::take(rows, limit, |row| Cursor::new(row.id.clone())))
}

/// Restores records that a repair or a recovery has held back.
///
/// The records are checked like the records of a backup. If another version of a record is in
/// effect, the held version is not restored, unless `replace` is set. A deletion that was held back
/// also needs `replace`, and then deletes its record.
#[operation(
    post,
    "/api/v1/cluster/voters/held/keep",
    name = "voter.keep_held",
    access = admin,
    partition = voters,
    timeout = "60s",
    rehearse = rehearse_keep
)]
pub async fn keep_held(
    context: NodeContext,
    /// The ids of the records to restore.
    #[param(length(min = 1, max = 1000))]
    ids: Option<Vec<String>>,
    /// Restores all records that are held back.
    #[param(default = false)]
    all: bool,
    /// Replaces the versions that are in effect.
    #[param(default = false)]
    replace: bool,
) -> Result<HeldOutcome, OperationError> {
    context.runtime()?.keep_held(&choice(ids, all)?, replace, context.time_left()).await
}

/// The dry run of [`keep_held`].
async fn rehearse_keep(
    context: NodeContext,
    ids: Option<Vec<String>>,
    all: bool,
    _replace: bool,
) -> Result<Vec<NodeName>, OperationError> {
    context.runtime()?.check_held_choice(&choice(ids, all)?, context.time_left() / 2).await?;
    Ok(vec![context.node().clone()])
}

/// Deletes records that a repair or a recovery has held back.
///
/// The records cannot be restored afterwards.
#[operation(
    post,
    "/api/v1/cluster/voters/held/drop",
    name = "voter.drop_held",
    access = admin,
    partition = voters,
    timeout = "60s",
    rehearse = rehearse_drop
)]
pub async fn drop_held(
    context: NodeContext,
    /// The ids of the records to delete.
    #[param(length(min = 1, max = 1000))]
    ids: Option<Vec<String>>,
    /// Deletes all records that are held back.
    #[param(default = false)]
    all: bool,
) -> Result<HeldOutcome, OperationError> {
    context.runtime()?.drop_held(&choice(ids, all)?, context.time_left()).await
}

/// The dry run of [`drop_held`].
async fn rehearse_drop(
    context: NodeContext,
    ids: Option<Vec<String>>,
    all: bool,
) -> Result<Vec<NodeName>, OperationError> {
    context.runtime()?.check_held_choice(&choice(ids, all)?, context.time_left() / 2).await?;
    Ok(vec![context.node().clone()])
}

/// Returns the selection of a request. Exactly one of `ids` and `all` must be given, so that an
/// omission never selects everything.
fn choice(ids: Option<Vec<String>>, all: bool) -> Result<HeldChoice, OperationError> {
    match (ids, all) {
        (Some(ids), false) => Ok(HeldChoice::Ids(ids.into_iter().collect_inserting())),
        (None, true) => Ok(HeldChoice::All),
        (Some(_), true) | (None, false) => {
            let message = "give either `ids` or `all`";
            Err(OperationError::invalid_input([Violation::of_body("ids", message)]))
        }
    }
}
