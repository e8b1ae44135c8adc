//! Prepares a run on real nodes: asks the nodes what they allow, plans the experiment, and describes the plan.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use arsenal_core::{
    answer::{FanOut, Unit, columns},
    authorize::authorize,
    context::NodeContext,
    effect::Effect,
    error::{Code, OperationError},
    lean::{CollectInserting as _, SharedSort as _},
    membership::{MembershipView, NodeStatus},
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    Experiments, Machines,
    operations::{ExperimentSurvey, call_survey},
};
use crate::{
    file::{Experiment, ExperimentFault, ExperimentFile, mistake},
    plan::{BlastRadius, NO_FAULT_ADVICE, Plan, RealNodes, Stage},
};

/// The maximum number of nodes in a run.
const NODES_MAX: usize = 64;

/// The effects that a run would have.
#[derive(Eq, Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
pub struct ExperimentPlan {
    /// The name of the experiment.
    pub name: String,
    /// The node to send `experiment.run` to, because no fault affects that node.
    pub runner: NodeName,
    /// The time during which the load runs and faults are injected.
    pub duration_ms: u64,
    /// The largest damage at any time.
    pub blast_radius: String,
    /// The faults, in the order of time.
    pub faults: Vec<PlannedFault>,
    /// The calls that change real data.
    pub changes: Vec<String>,
}

/// A fault of a plan.
#[derive(Eq, Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["fault", "at_ms", "for_ms", "targets"]))]
pub struct PlannedFault {
    /// The kind and the target of the fault.
    pub fault: String,
    /// The time at which the fault is injected, from the start of the load.
    #[schemars(transform = Unit::Milliseconds)]
    pub at_ms: u64,
    /// The duration of the fault.
    pub for_ms: u64,
    /// The nodes of the fault, or the number of its actors that exist before the setup.
    pub targets: String,
}

/// An experiment that the real nodes can run, as they are now.
#[derive(Debug)]
#[non_exhaustive]
pub struct PreparedRun {
    /// The plan, for [`Experiments::run`].
    pub plan: Plan,
    /// The description of the plan for the user.
    pub preview: ExperimentPlan,
    /// The state of the nodes on which the plan rests.
    pub(super) surveys: Surveys,
}

/// The state of each node before a run.
pub(super) type Surveys = BTreeMap<NodeName, ExperimentSurvey>;

impl Experiments {
    /// Validates an experiment against the nodes as they are now, and plans it. Nothing is changed.
    ///
    /// # Errors
    ///
    /// The file has mistakes, the caller may not make one of its calls, or the cluster is not ready for an experiment.
    pub async fn prepare(
        &self,
        context: &NodeContext,
        file: ExperimentFile,
    ) -> Result<PreparedRun, OperationError> {
        let view = context.membership();
        let nodes = participating_nodes(&view)?;
        let experiment = file.read(context.registry(), &nodes)?;
        let changes = authorize_calls(context, &experiment)?;

        let surveys = survey(context, actor_patterns(&experiment), None).await?;
        let controlled = match context.service::<Arc<dyn Machines>>() {
            // `hold(None)` changes nothing, and returns the nodes whose processes their owner can kill or freeze.
            // If that owner does not answer, it can kill none of them.
            Some(machines) => machines.hold(None).await.unwrap_or_default(),
            None => BTreeSet::new(),
        };
        let stage = real_stage(context, &view, nodes, &surveys, &controlled)?;

        // Drawing many random faults for many nodes takes too long for a thread of the runtime.
        let prepare = move || {
            let plan = Plan::new(experiment, stage)?;
            check_actor_limits(&plan, &surveys)?;
            let preview = preview(&plan, &surveys, changes)?;
            Ok(PreparedRun { plan, preview, surveys })
        };
        self.node.run_blocking(prepare).await?
    }
}

impl ExperimentPlan {
    /// Checks that `node` is the runner of this plan. Only that node is sure to be spared by the faults.
    pub fn check_runner(&self, node: &NodeName) -> Result<(), OperationError> {
        let runner = &self.runner;
        if runner == node {
            return Ok(());
        }
        let detail = format!(
            "node `{node}` cannot run this experiment: faults are aimed at the node, or it allows no faults"
        );
        Err(OperationError::conflict(detail)
            .suggest(format!("send the request to node `{runner}`")))
    }
}

/// Returns the nodes of a run: all members that have not left.
fn participating_nodes(view: &MembershipView) -> Result<Vec<NodeName>, OperationError> {
    let mut nodes = Vec::new();
    for member in &view.members {
        if member.status != NodeStatus::Left && is_node(&member.name) {
            nodes.push(member.name.clone());
        }
    }
    if nodes.len() > NODES_MAX {
        let detail = format!("an experiment takes at most {NODES_MAX} nodes");
        return Err(OperationError::conflict(detail));
    }
    Ok(nodes)
}

/// Returns false for the process of a sandbox, which is a member of the cluster but takes no part in experiments.
fn is_node(name: &NodeName) -> bool {
    name.sandbox_host().is_none()
}

/// Returns the types and names of the actors that the listed and the random faults are aimed at.
fn actor_patterns(experiment: &Experiment) -> BTreeSet<String> {
    let of_listed = experiment.faults.iter().filter_map(|fault| fault.actors.clone());
    let of_random = experiment.random.as_ref().and_then(|random| random.actors.clone());
    of_listed.chain(of_random).collect_inserting()
}

/// Returns the real nodes as a stage, unless none allows faults or a voter is missing.
///
/// `controlled` are the nodes whose processes can be killed or frozen.
fn real_stage(
    context: &NodeContext,
    view: &MembershipView,
    nodes: Vec<NodeName>,
    surveys: &Surveys,
    controlled: &BTreeSet<NodeName>,
) -> Result<Stage, OperationError> {
    let mut stage = Stage { nodes, voters: BTreeSet::new(), real: None };

    let allowing = surveys.iter().filter(|(_, survey)| survey.allows_faults).map(|(node, _)| node);
    let allowing_faults = stage.indexes_of(allowing);
    if allowing_faults.is_empty() {
        return Err(OperationError::forbidden("faults are not allowed").suggest(
            "start the program with ARSENAL_ALLOW_FAULTS=true, or a node with --allow-faults",
        ));
    }
    // The limits count the voters of the stage. With one missing, the plan would overrate what the cluster can lose.
    if let Some(voter) = view.quorum.expected.iter().find(|voter| !stage.nodes.contains(voter)) {
        return Err(OperationError::conflict(format!(
            "the voter `{voter}` is missing, and an experiment needs all voters; nothing ran"
        )));
    }

    stage.voters = stage.indexes_of(&view.quorum.expected);
    stage.real = Some(RealNodes {
        receiver: stage.index_of(context.node()).unwrap_or_default(),
        allowing_faults,
        controlled: stage.indexes_of(controlled),
    });
    Ok(stage)
}

/// Asks all nodes for their state, and for the number of their actors that match each pattern.
///
/// # Errors
///
/// A node does not answer, or is in another run than that with the id `own_run_id`.
pub(super) async fn survey(
    context: &NodeContext,
    actor_patterns: BTreeSet<String>,
    own_run_id: Option<&str>,
) -> Result<Surveys, OperationError> {
    let FanOut { data: mut surveys, mut failures, .. } =
        call_survey(context, actor_patterns).await?;

    // This comes first, because the faults of another run are the likely reason for a silent node.
    let mut runs = surveys.values().filter_map(|survey| survey.running.as_ref());
    if let Some(other) = runs.find(|run| Some(run.id.as_str()) != own_run_id) {
        return Err(already_running(&other.name));
    }
    failures.retain(|failure| is_node(&failure.node));
    if !failures.is_empty() {
        let detail =
            "an experiment needs every node, each with the feature `experiments`; nothing ran";
        return Err(OperationError::new(Code::NodeRequired, detail).with_failures(failures));
    }
    surveys.retain(|node, _| is_node(node));
    Ok(surveys)
}

/// Returns the refusal of a run while the experiment with this name is running.
pub(super) fn already_running(name: &str) -> OperationError {
    OperationError::conflict(format!("the experiment `{name}` is running"))
        .suggest("wait for its end, or use `experiment.stop`")
}

/// Checks that the caller may make each call of the experiment, and describes the calls that change data.
///
/// The caller's role and scopes apply to each call. A refusal now is better than a run that fails in its middle.
fn authorize_calls(
    context: &NodeContext,
    experiment: &Experiment,
) -> Result<Vec<String>, OperationError> {
    let mut changes = Vec::new();
    let mut check = |operation: &str, occasion: &str| -> Result<(), OperationError> {
        // The validation of the file has found each operation.
        let spec = context.registry().get(operation).ok_or_else(OperationError::internal)?;
        authorize(spec, context.principal())?;
        if spec.effect() != Effect::Reads {
            changes.push(format!("{operation} {occasion}"));
        }
        Ok(())
    };

    for step in &experiment.setup {
        check(&step.call, "in the setup")?;
    }
    for load in &experiment.load {
        let call_count = load.rate * experiment.duration.millis() / 1000;
        check(&load.call, &format!("{call_count} times"))?;
    }
    for condition in &experiment.checks {
        check(&condition.call, "in a check")?;
    }
    for step in &experiment.cleanup {
        check(&step.call, "in the cleanup")?;
    }
    changes.dedup();
    Ok(changes)
}

/// Refuses the faults that would hit more of the running actors than `limits.actors_percent` allows.
fn check_actor_limits(plan: &Plan, surveys: &Surveys) -> Result<(), OperationError> {
    // A setup may start more actors. The runner counts again when each fault is due.
    if !plan.experiment.setup.is_empty() {
        return Ok(());
    }
    let mut mistakes = Vec::new();
    for (index, fault) in plan.faults.iter().enumerate() {
        let existing = matching_actors(surveys, fault, None);
        if let Err(reason) = plan.check_actor_limit(fault, existing) {
            mistakes.push(mistake(format!("/faults/{index}"), reason));
        }
    }
    if mistakes.is_empty() { Ok(()) } else { Err(OperationError::invalid_input(mistakes)) }
}

/// Returns the number of actors that match the pattern of a fault, on one node or else on all nodes.
pub(super) fn matching_actors(
    surveys: &Surveys,
    fault: &ExperimentFault,
    node: Option<&NodeName>,
) -> usize {
    let Some(pattern) = &fault.actors else { return 0 };
    let meant = surveys.iter().filter(|(name, _)| node.is_none_or(|node| node == *name));
    meant.filter_map(|(_, survey)| survey.actor_counts.get(pattern)).sum()
}

/// Describes a plan for the user. `changes` are the calls that change data.
fn preview(
    plan: &Plan,
    surveys: &Surveys,
    changes: Vec<String>,
) -> Result<ExperimentPlan, OperationError> {
    let faults = plan.faults.iter().map(|fault| PlannedFault {
        fault: fault.to_string(),
        at_ms: fault.start_ms(),
        for_ms: fault.duration_ms(),
        targets: describe_targets(fault, surveys),
    });
    let mut faults: Vec<PlannedFault> = faults.collect();
    faults.shared_sort_by_key(|fault| fault.at_ms);

    Ok(ExperimentPlan {
        name: plan.experiment.name.clone(),
        // A plan for real nodes has a runner.
        runner: plan.runner_name().ok_or_else(OperationError::internal)?,
        duration_ms: plan.experiment.duration.millis(),
        blast_radius: describe_blast_radius(plan),
        faults,
        changes,
    })
}

/// Names the nodes of a fault, or says how many of the running actors it would hit.
fn describe_targets(fault: &ExperimentFault, surveys: &Surveys) -> String {
    if fault.actors.is_none() {
        let nodes: Vec<NodeName> = fault.named_nodes().cloned().collect();
        return NodeName::listed(&nodes);
    }
    match matching_actors(surveys, fault, fault.node.as_ref()) {
        0 => String::from("no such actor yet"),
        existing => format!("{} of {existing} actors", fault.actor_count().min(existing)),
    }
}

/// Says how many nodes are lost at the worst moment of a plan, or that the plan has no fault.
fn describe_blast_radius(plan: &Plan) -> String {
    if plan.experiment.baseline {
        return String::from("a baseline without faults");
    }
    if plan.lacks_faults() {
        return format!("without a fault, the experiment cannot pass: {NO_FAULT_ADVICE}");
    }
    let BlastRadius { lost_nodes, connected_voters } = plan.blast_radius();
    if plan.stage.nodes.len() == 1 && plan.faults.iter().all(|fault| fault.actors.is_some()) {
        return String::from("only actors are affected");
    }
    if lost_nodes == 0 {
        return String::from("no node is lost");
    }
    let nodes = plan.stage.nodes.len();
    let voters = plan.stage.voters.len();
    format!(
        "{lost_nodes} of {nodes} nodes may be lost at a time; {connected_voters} of {voters} voters \
         stay connected"
    )
}
