//! The ractor process groups that have members on a node.

use std::sync::Arc;

use arsenal_core::{
    answer::{Cursor, Page, columns},
    error::OperationError,
    lean::{SharedSort as _, from_json},
    name::NodeName,
    process::INTERNAL_GROUP_SCOPE,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{ActorHandle, GroupPlace, Pattern, ProcessId, ProcessTable, position::not_ours};
use crate::frame_budget::{FirstRow, FrameBudget};

/// Maximum number of members that a row lists; the others are only counted.
const MEMBERS_SHOWN_MAX: usize = 100;

/// The members of an actor group on one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["name", "scope", "node", "Members=members_total"]))]
pub struct ProcessGroup {
    /// The scope of the group; `__default_scope__` if it was created without one.
    pub scope: String,
    /// The name of the group.
    pub name: String,
    /// The node.
    pub node: NodeName,
    /// The members on the node, in the order in which they started; at most 100.
    pub members: Vec<ProcessId>,
    /// Number of members on the node.
    pub members_total: usize,
    /// True if Arsenal created the group for itself.
    pub internal: bool,
}

/// The filters and the page of a list of process groups.
#[derive(Clone, Debug, Default)]
pub struct GroupQuery {
    /// Only groups with a matching name.
    pub name: Option<Pattern>,
    /// Only groups of this scope.
    pub scope: Option<String>,
    /// Set to include Arsenal's internal groups.
    pub include_internal: bool,
    /// Position of the last row of the previous page.
    pub after: Option<GroupPlace>,
    /// Maximum number of rows of the page.
    pub limit: usize,
}

impl GroupQuery {
    /// Returns a query for all groups except Arsenal's internal ones, from the row after this
    /// cursor.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the cursor is not from a list of groups.
    pub fn page(limit: u32, cursor: Option<&Cursor>) -> Result<Self, OperationError> {
        let after = cursor.map(|cursor| from_json(cursor.as_str()));
        let after = after.transpose().map_err(|_other| not_ours())?;
        let limit = usize::try_from(limit).unwrap_or(usize::MAX);
        Ok(Self { after, limit, ..Self::default() })
    }

    fn asks_for(&self, place: &GroupPlace) -> bool {
        self.after.as_ref().is_none_or(|after| place > after)
            && self.scope.as_ref().is_none_or(|scope| *scope == place.scope)
            && self.name.as_ref().is_none_or(|name| name.matches(&place.name))
            && (self.include_internal || !place.is_internal())
    }

    /// Returns the first groups that match the query and have members, as many as fit into a frame.
    fn answer(
        &self,
        mut places: Vec<GroupPlace>,
        group: impl Fn(GroupPlace) -> Option<ProcessGroup>,
    ) -> Page<ProcessGroup> {
        places.retain(|place| self.asks_for(place));
        places.shared_sort();
        let mut fitting = FrameBudget::new(FirstRow::Always);
        let mut rows = places.into_iter().filter_map(group).peekable();
        let mut items = Vec::new();
        while items.len() < self.limit
            && let Some(row) = rows.next_if(|row| fitting.takes(row))
        {
            items.push(row);
        }
        let last = items.last().filter(|_| rows.peek().is_some());
        let next_cursor = last.map(GroupPlace::of).map(|place| place.to_cursor());
        Page { items, next_cursor }
    }
}

impl GroupPlace {
    fn of(row: &ProcessGroup) -> Self {
        Self { scope: row.scope.clone(), name: row.name.clone() }
    }

    fn to_cursor(&self) -> Cursor {
        Cursor::new(serde_json::to_string(self).expect("two texts are JSON"))
    }

    fn is_internal(&self) -> bool {
        self.scope == INTERNAL_GROUP_SCOPE
    }
}

impl ProcessTable {
    /// Returns the process groups that have members on this node.
    ///
    /// # Errors
    ///
    /// `internal` if the node is shutting down.
    pub async fn groups(
        self: &Arc<Self>,
        query: GroupQuery,
    ) -> Result<Page<ProcessGroup>, OperationError> {
        self.run_blocking(move |table| {
            query.answer(table.source.groups(), |place| table.group(place))
        })
        .await
    }

    /// Returns the groups that an actor is a member of, in order.
    pub(crate) fn groups_of(&self, cell: &dyn ActorHandle) -> Vec<GroupPlace> {
        let mut places = self.source.groups();
        places.retain(|place| {
            self.source.members(place).iter().any(|member| member.key() == cell.key())
        });
        places.shared_sort();
        places
    }

    /// Returns a group; `None` if it has no member on this node.
    fn group(&self, place: GroupPlace) -> Option<ProcessGroup> {
        let members = self.source.members(&place);
        let own = members.iter().filter(|cell| self.has(&***cell));
        let mut locals: Vec<u64> = own.map(|cell| cell.key().pid).collect();
        locals.shared_sort();
        let shown = locals.iter().take(MEMBERS_SHOWN_MAX);
        (!locals.is_empty()).then(|| ProcessGroup {
            members: shown.map(|local| self.id(*local)).collect(),
            members_total: locals.len(),
            internal: place.is_internal(),
            node: self.node.clone(),
            scope: place.scope,
            name: place.name,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame_budget::ROWS_BYTES_MAX;

    fn place(scope: &str, name: &str) -> GroupPlace {
        GroupPlace { scope: scope.to_owned(), name: name.to_owned() }
    }

    fn row(place: GroupPlace) -> ProcessGroup {
        ProcessGroup {
            internal: place.is_internal(),
            scope: place.scope,
            name: place.name,
            node: "a".parse().unwrap(),
            members: Vec::new(),
            members_total: 1,
        }
    }

    fn places() -> Vec<GroupPlace> {
        [("x", "b"), ("arsenal", "a.1"), ("x", "empty"), ("x", "a"), ("y", "a")]
            .map(|(scope, name)| place(scope, name))
            .into()
    }

    /// Returns the rows of all pages of this length.
    fn all(limit: u32, query: impl Fn(GroupQuery) -> GroupQuery) -> Vec<String> {
        let mut seen = Vec::new();
        let mut cursor = None;
        loop {
            let query = query(GroupQuery::page(limit, cursor.as_ref()).unwrap());
            let page = query.answer(places(), |place| (place.name != "empty").then(|| row(place)));
            seen.extend(page.items.iter().map(|row| format!("{}/{}", row.scope, row.name)));
            cursor = page.next_cursor;
            if cursor.is_none() {
                return seen;
            }
        }
    }

    #[test]
    fn pages_list_every_group_that_is_asked_for_once() {
        for limit in [1, 2, 100] {
            assert_eq!(all(limit, |query| query), ["x/a", "x/b", "y/a"]);
            let of_scope = |query| GroupQuery { scope: Some(String::from("x")), ..query };
            assert_eq!(all(limit, of_scope), ["x/a", "x/b"]);
            let named = |query| GroupQuery { name: Some(Pattern::new("a")), ..query };
            assert_eq!(all(limit, named), ["x/a", "y/a"]);
            let whole = |query| GroupQuery { include_internal: true, ..query };
            assert_eq!(all(limit, whole), ["arsenal/a.1", "x/a", "x/b", "y/a"]);
        }
        assert!(GroupQuery::page(1, Some(&Cursor::new("x"))).is_err());
    }

    #[test]
    fn a_page_ends_where_it_would_not_fit_into_a_frame() {
        let large = |place: GroupPlace| {
            let filler = "x".repeat(ROWS_BYTES_MAX);
            Some(ProcessGroup { scope: format!("{}{filler}", place.scope), ..row(place) })
        };
        let page = GroupQuery::page(100, None).unwrap().answer(places(), large);
        assert_eq!((page.items.len(), page.next_cursor.is_some()), (1, true));
    }
}
