//! Checks of requests before the voters are asked, and what follows from a request.

use std::{collections::BTreeSet, time::Duration};

use arsenal_core::{
    error::{Code, OperationError, Violation},
    lean::{CollectInserting as _, from_json},
    limits::RECORD_BYTES_MAX,
    membership::NodeStatus,
    name::NodeName,
    process::ProcessName,
};
use arsenal_directory::Scope;
use arsenal_runtime::process::check_arguments;
use serde_json::{Map, Value};
use tokio::time::Instant;

use super::{
    ChildReport, ChildRow, ChildState, DesiredChild, PlannedMove, Supervisor, placement::fits,
};

impl Supervisor {
    /// Checks that a blueprint exists and takes these arguments.
    ///
    /// # Errors
    ///
    /// `invalid_input`.
    pub fn check_blueprint(
        &self,
        blueprint: &str,
        arguments: &Map<String, Value>,
    ) -> Result<(), OperationError> {
        check_arguments(&self.node, blueprint, arguments).map(drop)
    }

    /// Checks that there is a placement rule with this name.
    ///
    /// # Errors
    ///
    /// `invalid_input`.
    pub fn check_placement(&self, rule: &str) -> Result<(), OperationError> {
        let rules = &self.strategies;
        if rules.names().any(|known| known == rule) {
            return Ok(());
        }
        let known = rules.names().collect::<Vec<_>>().join(", ");
        let message = format!("no placement rule `{rule}`; the rules are {known}");
        Err(OperationError::invalid_input([Violation::of_body("placement", message)]))
    }

    /// Checks that a node can run a child.
    ///
    /// # Errors
    ///
    /// `not_found` for an unknown child; `conflict` if its placement excludes the node, or the node is down.
    pub fn check_child_node(
        &self,
        name: &ProcessName,
        node: &NodeName,
    ) -> Result<(), OperationError> {
        let child = self.child(name).ok_or_else(|| {
            OperationError::not_found(format!("the supervisor has no child `{name}`"))
        })?;
        self.check_moves()?;
        let settings = self.redistribution();
        let (_, nodes) = self.child_nodes(&settings, false);
        let Some(candidate) = nodes.get(node) else {
            let detail = format!("node `{node}` cannot run children: {}", self.why_not(node));
            let able: Vec<NodeName> = nodes.into_keys().collect();
            let able = format!("these nodes can run children: {}", NodeName::listed(&able));
            return Err(OperationError::conflict(detail).suggest(able));
        };
        if fits(&child.desired, node, candidate) {
            return Ok(());
        }
        if !candidate.has_blueprint(&child.desired) {
            let detail = format!("node `{node}` has no blueprint `{}`", child.desired.blueprint);
            return Err(OperationError::conflict(detail));
        }
        Err(OperationError::conflict(format!("the placement of `{name}` excludes node `{node}`")))
    }

    /// Checks that optional moves of children are allowed.
    ///
    /// # Errors
    ///
    /// `conflict` if moves are paused.
    pub fn check_moves(&self) -> Result<(), OperationError> {
        if !self.redistribution().is_paused {
            return Ok(());
        }
        let error = OperationError::conflict("moves between nodes are paused");
        Err(error.suggest("allow them first with `supervisor.resume`"))
    }

    /// Returns the reason for which a node cannot run children.
    fn why_not(&self, node: &NodeName) -> &'static str {
        let members = self.node.members();
        let state = members.others().get(node);
        let status = state.map(|state| state.status);
        match status {
            _ if self.redistribution().drained.contains(node) => "it is drained",
            None => "it is not a member of the cluster",
            Some(NodeStatus::Down | NodeStatus::Left) => "it is down",
            Some(_) => "it is an observer, or runs a release without a supervisor",
        }
    }

    /// Returns the node that a child would run on.
    pub fn node_for_child(&self, name: &ProcessName, child: &DesiredChild) -> Option<NodeName> {
        let (_, nodes) = self.child_nodes(&self.redistribution(), false);
        self.strategies.choose(name, child, &nodes)
    }

    /// Waits until a child runs, was given up, or fits nowhere, but not for longer than this time. Returns the child.
    ///
    /// # Errors
    ///
    /// `not_found` if there is no such child, or this node has not heard of it in time.
    pub async fn started_child(
        &self,
        name: &ProcessName,
        time: Duration,
    ) -> Result<ChildRow, OperationError> {
        self.changed_child(name, None, time).await
    }

    /// Waits for at most this time until a child's state differs from an earlier report and has
    /// settled. Returns the child.
    ///
    /// # Errors
    ///
    /// As [`Self::started_child`].
    pub async fn changed_child(
        &self,
        name: &ProcessName,
        before: Option<&ChildReport>,
        time: Duration,
    ) -> Result<ChildRow, OperationError> {
        let until = Instant::now() + time;
        let mut watcher = self.watchers.watch(name);
        let mut is_checked = false;
        loop {
            let is_over = Instant::now() >= until;
            if is_over || self.has_settled_report(name, before) || !is_checked {
                let row = self.child(name);
                // Judged by the row itself: a second look-up may find a report that the row does not have yet.
                let is_answer = row.as_ref().is_some_and(|row| {
                    row.desired_node.is_none() || is_settled(row.report.as_ref(), before)
                });
                if is_answer || is_over {
                    return row.ok_or_else(|| {
                        OperationError::not_found(format!("the supervisor has no child `{name}`"))
                    });
                }
                is_checked = row.is_some();
            }
            watcher.changed(until).await;
        }
    }

    /// True if a child runs or was given up. Costs only a look-up, because requests wait for it.
    fn has_settled_report(&self, name: &ProcessName, before: Option<&ChildReport>) -> bool {
        let entry = self.node.directory().names().find(&super::scope(), name).into_iter().next();
        let report: Option<ChildReport> = entry.and_then(|entry| from_json(&entry.value?).ok());
        is_settled(report.as_ref(), before)
    }

    /// Returns the error for a child that has no process here at the moment; `None` if there is no such child.
    pub(crate) fn missing_child(&self, name: &ProcessName) -> Option<OperationError> {
        let why = self.child(name)?.why_not_running;
        let why = why.unwrap_or_else(|| String::from("it is moving to another node"));
        let detail = format!("the child `{name}` does not run here at the moment: {why}");
        let error = OperationError::new(Code::NodeUnavailable, detail);
        Some(error.suggest("`supervisor.inspect_child` shows the state of the child"))
    }

    /// Returns the child that a process of this node belongs to.
    pub fn child_of_process(&self, local: u64) -> Option<ProcessName> {
        let name = self.node.processes().names().of(local)?;
        self.own_claim(&name).is_some().then_some(name)
    }

    /// Checks that a process which is not a child may take a name.
    ///
    /// # Errors
    ///
    /// `conflict` if a child of the cluster has the name.
    pub fn check_process_name(&self, name: &ProcessName) -> Result<(), OperationError> {
        if self.child(name).is_none() {
            return Ok(());
        }
        let error = OperationError::conflict(format!("a child of the cluster is called `{name}`"));
        Err(error.suggest("choose another name"))
    }

    /// Checks that a new child may have a name.
    ///
    /// # Errors
    ///
    /// `conflict` if a process that is no child has the name; `invalid_input` if the name is the address of
    /// another process.
    pub fn check_child_name(&self, name: &ProcessName) -> Result<(), OperationError> {
        // A stored child keeps its name, and the request that started it may be repeated.
        if self.child(name).is_none() {
            self.node.check_new_name(name)?;
        }
        let names = self.node.directory().names();
        let Some((process, _)) = names.first(&Scope::default(), name) else { return Ok(()) };
        if names.first(&super::scope(), name).is_some() || self.child(name).is_some() {
            return Ok(());
        }
        let detail = format!("the actor `{process}` has the name `{name}`, and is not a child");
        Err(OperationError::conflict(detail).suggest("choose another name"))
    }

    /// Waits until no node is responsible for a child any more, but not for longer than this time.
    pub async fn ended_child(&self, name: &ProcessName, time: Duration) {
        let until = Instant::now() + time;
        let names = self.node.directory().names();
        let mut watcher = self.watchers.watch(name);
        while names.first(&super::scope(), name).is_some() && Instant::now() < until {
            watcher.changed(until).await;
        }
    }

    /// Waits until a child runs on a node.
    ///
    /// # Errors
    ///
    /// `conflict` if it does not move there in time, with the reason.
    pub async fn moved_child(
        &self,
        name: &ProcessName,
        node: Option<&NodeName>,
        time: Duration,
    ) -> Result<ChildRow, OperationError> {
        let until = Instant::now() + time;
        let mut watcher = self.watchers.watch(name);
        loop {
            let row = self.child(name).ok_or_else(|| {
                OperationError::not_found(format!("the supervisor has no child `{name}`"))
            })?;
            let runs =
                row.report.as_ref().is_some_and(|report| report.state == ChildState::Running);
            if runs && (node.is_none() || row.node.as_ref() == node) {
                return Ok(row);
            }
            if Instant::now() >= until {
                let has_given_up =
                    row.report.as_ref().is_some_and(|report| report.state == ChildState::GaveUp);
                let why = row.report.and_then(|report| report.last_error).or(row.why_not_running);
                let why = why.unwrap_or_else(|| String::from("it is still moving"));
                if let Some(from) = row.node.filter(|_| has_given_up) {
                    let detail = format!(
                        "`{name}` has not moved yet, because node {from} has given up \
                         restarting it: {why}"
                    );
                    return Err(OperationError::conflict(detail).suggest(
                        "restart it with `supervisor.restart_child`; it moves once it runs",
                    ));
                }
                return Err(OperationError::conflict(format!("`{name}` has not moved yet: {why}")));
            }
            watcher.changed(until).await;
        }
    }

    /// Returns the moves that would follow if the nodes in `without` stopped. If that list is
    /// empty, these are the moves of a rebalance.
    pub fn planned_moves(&self, without: &[NodeName]) -> Vec<PlannedMove> {
        let (_, mut nodes) = self.child_nodes(&self.redistribution(), false);
        let gone: BTreeSet<&NodeName> = without.iter().collect_inserting();
        nodes.retain(|node, _| !gone.contains(node));
        let strategies = &self.strategies;
        let rows = self.children_after(None, usize::MAX, |_| true).into_iter();
        rows.filter_map(|row| {
            let stays = row.node.as_ref().is_some_and(|node| nodes.contains_key(node));
            if stays && !without.is_empty() {
                return None;
            }
            let to = strategies.choose(&row.name, &row.desired, &nodes);
            (to != row.node).then_some(PlannedMove { name: row.name, from: row.node, to })
        })
        .collect()
    }
}

/// True if a report says that its child runs or has ended for good, and is not the earlier report.
fn is_settled(report: Option<&ChildReport>, before: Option<&ChildReport>) -> bool {
    report.is_some_and(|report| {
        let is_final =
            matches!(report.state, ChildState::Running | ChildState::GaveUp | ChildState::Done);
        is_final && before.is_none_or(|before| before.since != report.since)
    })
}

/// Checks that the voters may keep a new child.
///
/// # Errors
///
/// `invalid_input` if its record is larger than [`RECORD_BYTES_MAX`].
pub fn check_child_size(child: &DesiredChild) -> Result<(), OperationError> {
    let labels: usize =
        child.placement.labels.iter().map(|(key, value)| key.len() + value.len()).sum();
    let record = serde_json::to_string(child).expect("it has only text keys");
    check_record_size(if labels > record.len() / 2 { "labels" } else { "arguments" }, &record)
}

/// Checks the size of a new record, and blames a parameter for it.
pub(super) fn check_record_size(parameter: &str, record: &str) -> Result<(), OperationError> {
    let bytes = record.len();
    if bytes <= RECORD_BYTES_MAX {
        return Ok(());
    }
    let message =
        format!("the record would have {bytes} bytes; the voters keep at most {RECORD_BYTES_MAX}");
    Err(OperationError::invalid_input([Violation::of_body(parameter, message)]))
}

/// Returns a new name for a child.
///
/// # Errors
///
/// `internal` if the system has no randomness.
pub fn new_child_name(blueprint: &str) -> Result<ProcessName, OperationError> {
    let number =
        getrandom::u32().map_err(|error| OperationError::internal().because(error.to_string()))?;
    let name = format!("{blueprint}-{number:08x}");
    name.parse().map_err(|error| OperationError::internal().because(error))
}
