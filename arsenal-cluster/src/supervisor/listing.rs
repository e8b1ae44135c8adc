//! The children as operations show them.

use std::collections::BTreeMap;

use arsenal_core::{
    membership::{Cluster as _, Verdict},
    name::NodeName,
    process::ProcessName,
};
use arsenal_directory::{
    agreement::Revision,
    names::{NameEntry, Part},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    CHILD, Candidate, ChildClass, ChildReport, ChildState, DesiredChild, Redistribution,
    placement::unmet, scope,
};
use crate::node::NodeRuntime;

/// A child: how it should run, and how it does.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ChildRow {
    /// The name of the child, and of its process.
    pub name: ProcessName,
    /// How it should run.
    pub desired: DesiredChild,
    /// The node that should run it by its placement; absent if no node fits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub desired_node: Option<NodeName>,
    /// The node that is responsible for it; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeName>,
    /// How it does; absent if no node is responsible for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report: Option<ChildReport>,
    /// The reason for which it does not run; absent if it does.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub why_not_running: Option<String>,
}

/// The supervisor as a whole.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SupervisorState {
    /// Number of children that should run.
    pub children: usize,
    /// Number of those whose process runs.
    pub running: usize,
    /// How children move between nodes.
    pub redistribution: Redistribution,
    /// The revision of the agreed state on this node.
    pub revision: Revision,
}

impl NodeRuntime {
    /// Returns a child.
    pub fn child(&self, name: &ProcessName) -> Option<ChildRow> {
        let key = arsenal_directory::agreement::RecordKey::new(CHILD, name.as_str());
        let value = self
            .directory()
            .agreement()
            .look(|agreed| agreed.record(&key).map(|record| record.value.clone()));
        let desired = match value {
            Some(value) => serde_json::from_str(&value).ok()?,
            None => DesiredChild::clone(&**self.supervisor().provisional().get(name)?),
        };
        let (_, nodes) = self.child_nodes(&self.redistribution(), false);
        Some(self.child_row(name.clone(), desired, &nodes))
    }

    /// Returns at most `limit` children for which the predicate holds, in order, after a name.
    pub fn children_after(
        &self,
        after: Option<&str>,
        limit: usize,
        is_wanted: impl Fn(&ChildRow) -> bool,
    ) -> Vec<ChildRow> {
        let (_, nodes) = self.child_nodes(&self.redistribution(), false);
        // Copied, because decisions wait for whoever looks.
        let records: Vec<(ProcessName, Box<str>)> = self.directory().agreement().look(|agreed| {
            let rows = agreed.records(CHILD).filter(|(name, _)| after.is_none_or(|it| *name > it));
            rows.filter_map(|(name, row)| Some((name.parse().ok()?, row.value.clone()))).collect()
        });
        let mut children: BTreeMap<ProcessName, DesiredChild> = BTreeMap::new();
        for (name, child) in &*self.supervisor().provisional() {
            if after.is_none_or(|after| name.as_str() > after) {
                children.insert(name.clone(), DesiredChild::clone(child));
            }
        }
        for (name, value) in records {
            if let Ok(child) = serde_json::from_str(&value) {
                children.insert(name, child);
            }
        }
        let rows = children.into_iter().map(|(name, child)| self.child_row(name, child, &nodes));
        rows.filter(|row| is_wanted(row)).take(limit).collect()
    }

    /// Returns the claim of this node to a child.
    pub fn own_claim(&self, name: &ProcessName) -> Option<NameEntry> {
        self.directory().names().own_entry(&scope(), name)
    }

    /// Returns the claims of this node to children.
    pub fn own_claims(&self) -> BTreeMap<ProcessName, NameEntry> {
        let rows = self.directory().names().list_own(&scope(), Part::ALL, |_| true);
        rows.into_iter().map(|entry| (entry.name.clone(), entry)).collect()
    }

    /// Returns the state of the supervisor as a whole.
    pub fn supervisor_state(&self) -> SupervisorState {
        let agreement = self.directory().agreement();
        let children = agreement.look(|agreed| agreed.records(CHILD).count());
        let rows = self.directory().names().list(&scope(), Part::ALL, |_| true);
        let is_running = |value: &str| {
            let report = serde_json::from_str::<ChildReport>(value);
            report.is_ok_and(|report| report.state == ChildState::Running)
        };
        let running = rows.iter().filter(|row| row.value.as_deref().is_some_and(is_running));
        SupervisorState {
            children,
            running: running.count(),
            redistribution: self.redistribution(),
            revision: agreement.revision(),
        }
    }

    fn child_row(
        &self,
        name: ProcessName,
        desired: DesiredChild,
        nodes: &BTreeMap<NodeName, Candidate>,
    ) -> ChildRow {
        let desired_node = self.supervisor().strategies.choose(&name, &desired, nodes);
        let entry = self.directory().names().find(&scope(), &name).into_iter().next();
        let report = entry.as_ref().and_then(|entry| entry.value.as_deref());
        let report: Option<ChildReport> = report.and_then(|text| serde_json::from_str(text).ok());
        let node = entry.map(|entry| entry.process.node);
        let unmet = desired_node.is_none().then(|| unmet(&desired, nodes));
        let why_not_running = self.why_not_running(&name, &desired, unmet, report.as_ref());
        ChildRow { name, desired, desired_node, node, report, why_not_running }
    }

    fn why_not_running(
        &self,
        name: &ProcessName,
        desired: &DesiredChild,
        unmet: Option<String>,
        report: Option<&ChildReport>,
    ) -> Option<String> {
        if let Some(report) = report {
            let error = report.last_error.as_deref().unwrap_or("no error is known");
            return match report.state {
                ChildState::Running | ChildState::Moving | ChildState::Done => None,
                ChildState::Starting => Some(String::from("its process is being started")),
                ChildState::Waiting => Some(format!("it is started again in a moment: {error}")),
                ChildState::GaveUp => Some(format!(
                    "it was restarted more than {} times in {} s: {error}",
                    desired.max_restarts, desired.max_seconds
                )),
            };
        }
        if let Some(node) = self.directory().names().hidden_holder(&scope(), name) {
            return Some(format!("node `{node}` ran it, and does not answer"));
        }
        if unmet.is_some() {
            return unmet;
        }
        if self.directory().agreement().is_stuck() {
            return Some(String::from("the voters have no leader"));
        }
        let verdict = self.view().quorum.verdict;
        let is_minority = matches!(verdict, Verdict::Minority | Verdict::SplitBrain);
        Some(match (desired.class, verdict) {
            (_, Verdict::Forming) => String::from("the cluster is forming"),
            (ChildClass::Strict, _) if is_minority => {
                String::from("this side of the partition has no majority of the voters")
            }
            _ => String::from("it is about to be started"),
        })
    }
}
