//! The operations `group.*` and their types.

use super::*;

impl Client {
    /// Lists ractor's process groups, with their members.
    ///
    /// A group with members on several nodes has one row per node.
    ///
    /// `GET /api/v1/groups`
    #[inline]
    pub fn group_list(
        &self,
        query: &GroupListQuery,
    ) -> Call<Gathered<Page<ProcessGroup>>> {
        Call::json(self, Request::get("/api/v1/groups").query_of(query))
    }
}

/// The query of [`Client::group_list`].
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct GroupListQuery {
    /// Only members on this node.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub node: Option<String>,
    /// Only groups with a matching name: a substring, or the whole name with `*` as wildcard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Only groups of this scope. Groups that were created without a scope are in
    /// `__default_scope__`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scope: Option<String>,
    /// Includes the groups that nodes use internally to find each other.
    #[serde(default, skip_serializing_if = "is_default")]
    pub include_internal: bool,
    /// Maximum number of rows over all nodes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cursor: Option<String>,
}

/// The members of an actor group on one node.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ProcessGroup {
    /// True if Arsenal created the group for itself.
    pub internal: bool,
    /// The members on the node, in the order in which they started; at most 100.
    pub members: Vec<String>,
    /// Number of members on the node.
    pub members_total: u64,
    /// The name of the group.
    pub name: String,
    /// The node.
    pub node: String,
    /// The scope of the group; `__default_scope__` if it was created without one.
    pub scope: String,
}
