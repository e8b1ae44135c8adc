//! The children as operations show them.

use std::collections::BTreeMap;

use arsenal_actors::secrets::hide_arguments;
use arsenal_core::{
    answer::{Shortfall, columns},
    lean::{CollectInserting as _, from_json},
    membership::{Cluster as _, Verdict},
    name::NodeName,
    process::ProcessName,
};
use arsenal_directory::{
    agreement::Revision,
    names::{NameEntry, Part},
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize, Serializer};

use super::{
    CHILD, ChildClass, ChildReport, ChildState, DesiredChild, Redistribution, Supervisor,
    placement::{ChildNodes, unmet},
    scope,
};

/// A child, with its desired and its actual state.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "name", "Blueprint=desired.blueprint", "node", "State=report.state", "Restarts=report.restarts",
    "Problem=why_not_running", "Age=desired.created_at",
]))]
pub struct ChildRow {
    /// The name of the child, and of its actor.
    pub name: ProcessName,
    /// The definition of the child: how it should run.
    #[serde(serialize_with = "without_secrets")]
    pub desired: DesiredChild,
    /// The node that the child's placement chooses; absent if no node fits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub desired_node: Option<NodeName>,
    /// The node that is responsible for the child; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeName>,
    /// The actual state of the child; absent if no node is responsible for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub report: Option<ChildReport>,
    /// The reason why the child does not run; absent if it runs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Shortfall::NotWorking)]
    pub why_not_running: Option<String>,
    /// True if the voters have not stored the child yet. Only the answering node has stored it, and
    /// sends it to the voters as soon as they can decide again.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_unconfirmed: bool,
}

/// A row is only encoded for answers. The supervisor compares and places children by their real arguments.
fn without_secrets<S: Serializer>(child: &DesiredChild, to: S) -> Result<S::Ok, S::Error> {
    if child.arguments.is_empty() {
        return child.serialize(to);
    }
    let mut shown = child.clone();
    hide_arguments(&shown.blueprint, &mut shown.arguments);
    shown.serialize(to)
}

/// The supervisor as a whole.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct SupervisorState {
    /// Number of children that should run.
    pub children: usize,
    /// Number of these children that are running.
    pub running: usize,
    /// The settings for moving children between nodes.
    pub redistribution: Redistribution,
    /// The revision of the agreed state on this node.
    pub revision: Revision,
}

impl Supervisor {
    /// Returns a child.
    pub fn child(&self, name: &ProcessName) -> Option<ChildRow> {
        // Read first: a child leaves these only after the voters have it.
        let unconfirmed = self.unconfirmed.get(name);
        let key = arsenal_directory::agreement::RecordKey::new(CHILD, name.as_str());
        let value = self
            .node
            .directory()
            .agreement()
            .look(|agreed| agreed.record(&key).map(|record| record.value.clone()));
        let desired = match &value {
            Some(value) => from_json(value).ok()?,
            None => DesiredChild::clone(&*unconfirmed?),
        };
        let (_, nodes) = self.child_nodes(&self.redistribution(), false);
        Some(self.child_row(name.clone(), desired, value.is_none(), &nodes))
    }

    /// Returns at most `limit` children for which the predicate holds, in order, after a name.
    pub fn children_after(
        &self,
        after: Option<&str>,
        limit: usize,
        is_wanted: impl Fn(&ChildRow) -> bool,
    ) -> Vec<ChildRow> {
        let (_, nodes) = self.child_nodes(&self.redistribution(), false);
        let is_later = |name: &str| after.is_none_or(|after| name > after);
        let mut unconfirmed = self.unconfirmed.children().clone();
        unconfirmed.retain(|name, _| is_later(name.as_str()));
        // Copied, because decisions wait for whoever looks.
        let mut records: BTreeMap<ProcessName, Option<Box<str>>> =
            self.node.directory().agreement().look(|agreed| {
                let rows = agreed.records(CHILD).filter(|(name, _)| is_later(name));
                rows.filter_map(|(name, row)| Some((name.parse().ok()?, Some(row.value.clone()))))
                    .collect_inserting()
            });
        for name in unconfirmed.keys() {
            records.entry(name.clone()).or_default();
        }
        let rows = records.into_iter().filter_map(|(name, value)| {
            let child = match &value {
                Some(value) => from_json(value).ok()?,
                None => DesiredChild::clone(&unconfirmed.get(&name)?.child),
            };
            Some(self.child_row(name, child, value.is_none(), &nodes))
        });
        rows.filter(|row| is_wanted(row)).take(limit).collect()
    }

    /// Returns the claim of this node to a child.
    pub fn own_claim(&self, name: &ProcessName) -> Option<NameEntry> {
        self.node.directory().names().own_entry(&scope(), name)
    }

    /// Returns the claims of this node to children.
    pub fn own_claims(&self) -> BTreeMap<ProcessName, NameEntry> {
        let rows = self.node.directory().names().list_own(&scope(), Part::ALL, |_| true);
        rows.into_iter().map(|entry| (entry.name.clone(), entry)).collect_inserting()
    }

    /// Returns the state of the supervisor as a whole.
    pub fn supervisor_state(&self) -> SupervisorState {
        let agreement = self.node.directory().agreement();
        let children = agreement.look(|agreed| agreed.records(CHILD).count());
        let rows = self.node.directory().names().list(&scope(), Part::ALL, |_| true);
        let is_running = |value: &str| {
            let report = from_json::<ChildReport>(value);
            report.is_ok_and(|report| report.state == ChildState::Running)
        };
        let mut running: Vec<&ProcessName> = rows
            .iter()
            .filter(|row| row.value.as_deref().is_some_and(is_running))
            .map(|row| &row.name)
            .collect();
        // A child that moves has two claims for a moment.
        running.dedup();
        SupervisorState {
            children,
            running: running.len(),
            redistribution: self.redistribution(),
            revision: agreement.revision(),
        }
    }

    fn child_row(
        &self,
        name: ProcessName,
        desired: DesiredChild,
        is_unconfirmed: bool,
        nodes: &ChildNodes,
    ) -> ChildRow {
        let desired_node = self.strategies.choose(&name, &desired, nodes);
        let entry = self.node.directory().names().find(&scope(), &name).into_iter().next();
        let report = entry.as_ref().and_then(|entry| entry.value.as_deref());
        let report: Option<ChildReport> = report.and_then(|text| from_json(text).ok());
        let node = entry.map(|entry| entry.process.node);
        let unmet = desired_node.is_none().then(|| unmet(&desired, nodes));
        let unmet = unmet.or_else(|| {
            let unreached = report.is_none().then(|| self.node.members().unreachable())?;
            match self.unseen_holder((&name, &desired), &unreached, nodes) {
                Some(node) => Some(format!(
                    "it may be running on node `{node}`, which this node does not reach"
                )),
                None => is_unconfirmed.then(|| String::from("the voters have not stored it yet")),
            }
        });
        let why_not_running = self.why_not_running(&name, &desired, unmet, report.as_ref());
        ChildRow { name, desired, desired_node, node, report, why_not_running, is_unconfirmed }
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
                ChildState::Starting => Some(String::from("its actor is starting")),
                ChildState::Waiting => {
                    Some(format!("it restarts in a moment, after this error: {error}"))
                }
                ChildState::GaveUp => Some(format!(
                    "it was restarted more than {} times in {} s: {error}",
                    desired.max_restarts, desired.max_seconds
                )),
            };
        }
        if let Some(node) = self.node.directory().names().hidden_holder(&scope(), name) {
            return Some(format!("it last ran on node `{node}`, which does not answer"));
        }
        if unmet.is_some() {
            return unmet;
        }
        if self.node.directory().agreement().is_stuck() {
            return Some(String::from("the voters have no leader"));
        }
        let verdict = self.node.view().quorum.verdict;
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
