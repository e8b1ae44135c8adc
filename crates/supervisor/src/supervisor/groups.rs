//! Groups of children that restart together, as operations change them and as the voters store them.
//!
//! A group is a record of its own and not a field of its children. A node of the previous release
//! rewrites the record of a child with only the fields that it knows, and would drop such a field.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use arsenal_core::{
    Parameters,
    error::{OperationError, Violation},
    lean::from_json,
    process::ProcessName,
};
use arsenal_directory::agreement::{Command, Expected, RecordKey};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use super::{GROUP, RestartStrategy, Supervisor};

/// Maximum number of groups of a cluster.
pub const GROUPS_MAX: usize = 1_000;

/// Maximum number of children in a group.
pub const GROUP_CHILDREN_MAX: usize = 100;

/// Children that restart together.
// Stored by the voters as JSON: fields are only ever added, each with a default.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Parameters)]
pub struct ChildGroup {
    /// The children that restart after one has failed: `one_for_all` or `rest_for_one`.
    #[param(example = "one_for_all")]
    pub strategy: RestartStrategy,
    /// The names of the children. With `rest_for_one`, each depends on those before it.
    #[param(length(min = 1, max = GROUP_CHILDREN_MAX))]
    pub children: Vec<ProcessName>,
}

/// A group with its name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct GroupRow {
    /// The name of the group.
    pub name: ProcessName,
    /// The children that restart after one has failed.
    pub strategy: RestartStrategy,
    /// The names of the children, in their order.
    pub children: Vec<ProcessName>,
}

impl ChildGroup {
    /// Returns the mistakes that the schema of a group does not exclude.
    pub(crate) fn violations(&self) -> Vec<Violation> {
        let mut violations = Vec::new();
        if matches!(self.strategy, RestartStrategy::Never | RestartStrategy::OneForOne) {
            let message = "must be `one_for_all` or `rest_for_one`; to restart a child alone, set \
                           its own `restart`";
            violations.push(Violation::of_body("strategy", message));
        }
        let mut seen = BTreeSet::new();
        if let Some(twice) = self.children.iter().find(|child| !seen.insert(*child)) {
            violations.push(Violation::of_body("children", format!("names `{twice}` twice")));
        }
        violations
    }
}

impl GroupRow {
    fn new(name: ProcessName, ChildGroup { strategy, children }: ChildGroup) -> Self {
        Self { name, strategy, children }
    }
}

impl Supervisor {
    /// Returns the groups, by name.
    pub fn groups(&self) -> Vec<GroupRow> {
        self.node.directory().agreement().look(|agreed| {
            let rows = agreed.records(GROUP).filter_map(|(name, record)| {
                Some(GroupRow::new(name.parse().ok()?, from_json(&record.value).ok()?))
            });
            rows.collect()
        })
    }

    /// Creates or replaces a group.
    ///
    /// # Errors
    ///
    /// `invalid_input` for an unknown child; `conflict` if there are too many groups; `cluster_unstable` if the voters do
    /// not decide, and `distributed_timeout` if they may have.
    pub async fn set_group(
        self: &Arc<Self>,
        name: ProcessName,
        group: ChildGroup,
        time: Duration,
    ) -> Result<GroupRow, OperationError> {
        let deadline = Instant::now() + time;
        self.check_group(&name, &group, time).await?;
        let key = RecordKey::new(GROUP, name.as_str());
        let value = serde_json::to_string(&group).expect("it has only text keys").into();
        self.decided(Command::Put { key, value, expected: Expected::Anything }, deadline).await?;
        Ok(GroupRow::new(name, group))
    }

    /// Makes the checks of [`Self::set_group`], and changes nothing.
    #[doc(hidden)]
    pub async fn check_group(
        self: &Arc<Self>,
        name: &ProcessName,
        group: &ChildGroup,
        time: Duration,
    ) -> Result<(), OperationError> {
        let deadline = Instant::now() + time;
        let mut violations = group.violations();
        for child in &group.children {
            self.confirmed(child, deadline).await?;
            if self.child(child).is_none() {
                violations.push(Violation::of_body("children", format!("no child `{child}`")));
            }
        }
        if !violations.is_empty() {
            return Err(OperationError::invalid_input(violations));
        }
        if self.groups().iter().filter(|other| other.name != *name).count() >= GROUPS_MAX {
            let detail = format!("the cluster has {GROUPS_MAX} groups, which is the maximum");
            return Err(OperationError::conflict(detail));
        }
        Ok(())
    }

    /// Returns a group, from a copy of the records that has all acknowledged changes.
    ///
    /// # Errors
    ///
    /// `not_found`; `cluster_unstable` if the voters do not answer.
    pub async fn find_group(
        self: &Arc<Self>,
        name: &ProcessName,
        time: Duration,
    ) -> Result<GroupRow, OperationError> {
        // Another node may have acknowledged the creation of the group a moment ago.
        self.node.catch_up_with_voters(time).await?;
        let group = self.groups().into_iter().find(|group| group.name == *name);
        group.ok_or_else(|| OperationError::not_found(format!("no group `{name}`")))
    }

    /// Deletes a group, and returns it. Its children keep running.
    ///
    /// # Errors
    ///
    /// `not_found`; `cluster_unstable` if the voters do not decide, and `distributed_timeout` if they may have.
    pub async fn delete_group(
        self: &Arc<Self>,
        name: &ProcessName,
        time: Duration,
    ) -> Result<GroupRow, OperationError> {
        let deadline = Instant::now() + time;
        let group = self.find_group(name, time / 2).await?;
        let key = RecordKey::new(GROUP, name.as_str());
        self.decided(Command::Remove { key, expected: Expected::Anything }, deadline).await?;
        Ok(group)
    }
}
