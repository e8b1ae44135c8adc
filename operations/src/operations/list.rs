//! `GET /api/v1/operations`

use std::sync::Arc;

use arsenal_core::{
    described::{self, DescribedOperation},
    error::ViolationPlace,
    lean::SharedSort as _,
    prelude::*,
    spec::Version,
};

use super::OperationInfo;

/// Lists the operations of this node and of the other nodes.
///
/// Rows are sorted by name. With `search`, the best match comes first; a match in the name of an
/// operation counts more than a match in its description.
#[operation(get, "/api/v1/operations", tag = "operation", without_cluster)]
#[expect(clippy::too_many_arguments, reason = "each is a parameter of the request")]
pub async fn list_operations(
    context: NodeContext,
    /// Only operations that contain each of these words in their name, path, summary, description
    /// or parameters.
    #[param(length(max = 200))]
    search: Option<String>,
    /// Only operations with this tag.
    tag: Option<String>,
    /// Only operations of this API version, such as `1.4`. Without it, operations of all versions
    /// are listed.
    version: Option<Version>,
    /// Includes the operations that only other nodes call.
    #[param(default = false)]
    include_internal: bool,
    /// Maximum number of rows.
    #[param(range(min = 1, max = 1000), default = 100)]
    limit: u32,
    /// The `next_cursor` of the previous page.
    cursor: Option<Cursor>,
) -> Result<Page<OperationInfo>, OperationError> {
    let of_version = version.map(|version| context.registry().in_version(version)).transpose();
    let of_version =
        of_version.map_err(|too_new| too_new.violation(ViolationPlace::Query, "version"))?;
    let registry = of_version.as_ref().unwrap_or_else(|| context.registry());
    let own = registry.operations().iter().filter(|spec| include_internal || !spec.is_internal);
    let mut all: Vec<_> = own.map(|spec| Arc::new(DescribedOperation::from(*spec))).collect();
    all.extend(
        context
            .parts()
            .offers()
            .iter()
            .filter(|_| version.is_none())
            .flat_map(|offers| offers.added.clone()),
    );
    all.retain(|operation| tag.as_ref().is_none_or(|tag| operation.tag == *tag));
    all.shared_sort_by(|one, other| one.name.cmp(&other.name));
    let specs = described::search(all, search.as_deref().unwrap_or_default());
    let start = cursor.map_or(0, |cursor| behind(&specs, cursor.as_str(), search.is_some()));
    let rows = specs.into_iter().skip(start).map(|operation| OperationInfo::of(&operation));
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    Ok(Page::take(rows, limit, |row| Cursor::new(row.name.clone())))
}

/// Returns the index of the first row after the previous page. If the last row no longer exists, a
/// list sorted by name continues after its position. A ranked list ends, because the row has no
/// position in it.
fn behind(specs: &[Arc<DescribedOperation>], last: &str, is_ranked: bool) -> usize {
    if !is_ranked {
        return specs.partition_point(|spec| *spec.name <= *last);
    }
    let place = specs.iter().position(|spec| spec.name == last);
    place.map_or(specs.len(), |place| place + 1)
}

#[cfg(test)]
mod tests {
    use arsenal_core::testing;
    use serde_json::{Value, json};

    use super::*;

    async fn list(input: Value) -> Page<OperationInfo> {
        testing::call("operation.list", input).await.unwrap()
    }

    fn names(page: &Page<OperationInfo>) -> Vec<&str> {
        page.items.iter().map(|row| row.name.as_str()).collect()
    }

    #[tokio::test]
    async fn pages_go_on_where_they_ended_by_name_and_by_rank() {
        for search in [None, Some("node")] {
            let all = list(json!({ "search": search, "limit": 1000 })).await;
            let (mut seen, mut cursor) = (Vec::new(), None);
            loop {
                let page = list(json!({ "search": search, "limit": 3, "cursor": cursor })).await;
                seen.extend(names(&page).into_iter().map(str::to_owned));
                cursor = page.next_cursor;
                if cursor.is_none() {
                    break;
                }
            }
            assert_eq!(seen, names(&all), "{search:?}");
            assert!(seen.len() > 3, "{seen:?}");
        }
    }

    #[tokio::test]
    async fn filters_narrow_each_other() {
        let found = list(json!({ "search": "optionally sorted by", "tag": "process" })).await;
        assert_eq!(names(&found), ["process.list"]);
        assert_eq!(names(&list(json!({ "search": "zebra crossing" })).await), [""; 0]);
    }

    #[cfg(feature = "sandboxes")]
    #[tokio::test]
    async fn internal_operations_are_listed_on_request() {
        let found = async |include_internal: bool| {
            let search = "sandbox start_share";
            list(json!({ "search": search, "include_internal": include_internal })).await
        };
        assert_eq!(names(&found(false).await), [""; 0]);
        let shares = found(true).await;
        assert_eq!(names(&shares), ["sandbox.restart_share", "sandbox.start_share"]);
        assert!(shares.items[0].internal);
    }

    #[tokio::test]
    async fn a_version_is_a_version() {
        assert!(!list(json!({ "version": "1.4" })).await.items.is_empty());
        let refused = testing::call::<Value>("operation.list", json!({ "version": "new" })).await;
        let error = refused.unwrap_err();
        let violation = &error.violations()[0];
        assert_eq!((error.status(), &*violation.name), (422, "version"));
        assert_eq!(violation.message, "is not a version such as `1.4`");
    }
}
