//! The dry run of an experiment: finds what would make a run inconclusive if the run began now. Nothing is changed.
//!
//! An *obstacle* is certain to do so, and refuses the dry run. What the setup, the load or the program may still change
//! is only a note in the preview.

use arsenal_core::{
    context::NodeContext,
    error::{Code, OperationError},
    name::NodeName,
};
use arsenal_node::dry_run::rehearse_step;
use futures_util::future::join_all;
use serde::Serialize;
use serde_json::Value;

use super::{ExperimentPlan, PreparedRun, preview::matching_actors};
use crate::{
    call::describe_error,
    file::{CheckHolds, ExperimentCheck, ExperimentStep, mistake},
    lease::Observation,
    participant::{probe_check, probe_findings},
    plan::NO_FAULT_ADVICE,
    runner::blocking_finding,
};

/// The preview in the answer of a dry run.
#[derive(Serialize)]
struct RunPreview<'a> {
    /// The effects that the run would have.
    #[serde(flatten)]
    plan: &'a ExperimentPlan,
    /// The reasons why the run may still be inconclusive.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
}

/// The reasons against a run, each as a sentence.
#[derive(Default)]
struct Objections {
    /// The reasons why the run would be inconclusive.
    obstacles: Vec<String>,
    /// The reasons why the run may be inconclusive.
    notes: Vec<String>,
}

impl PreparedRun {
    /// Checks that the run has a chance to pass, and adds the plan with its notes to the answer of the dry run.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the experiment has no fault; `conflict` if a run that began now would be inconclusive.
    pub async fn rehearse(&self, context: &NodeContext) -> Result<(), OperationError> {
        if self.plan.lacks_faults() {
            let message =
                format!("the experiment has no fault, and cannot pass: {NO_FAULT_ADVICE}");
            return Err(OperationError::invalid_input([mistake("/faults", message)]));
        }

        let mut objections = Objections::default();
        objections.obstacles.extend(self.broken_link());
        self.rehearse_setup(context, &mut objections).await;
        self.read_findings(context, &mut objections).await;
        // The checks and the faults are usually about what the setup starts, so they say nothing before it has run.
        if self.plan.experiment.setup.is_empty() {
            self.read_checks(context, &mut objections).await;
            self.note_missing_actors(&mut objections);
        }

        let Objections { obstacles, notes } = objections;
        if !obstacles.is_empty() {
            let obstacles = obstacles.join(" ");
            let detail = format!("a run that began now would be inconclusive. {obstacles}");
            return Err(OperationError::conflict(detail));
        }
        context.preview(&RunPreview { plan: &self.preview, notes });
        Ok(())
    }

    /// Describes the first node that does not reach all other nodes of the run.
    fn broken_link(&self) -> Option<String> {
        self.surveys.iter().find_map(|(node, survey)| {
            let mut unreachable = survey.unreachable.clone();
            unreachable.retain(|peer| self.plan.stage.nodes.contains(peer));
            if unreachable.is_empty() {
                return None;
            }
            let peers = NodeName::listed(&unreachable);
            Some(format!(
                "Node {node} does not reach {peers}, and the built-in checks need each node to reach all others."
            ))
        })
    }

    /// Makes the dry run of each step of the setup.
    async fn rehearse_setup(&self, context: &NodeContext, objections: &mut Objections) {
        for (index, step) in self.plan.experiment.setup.iter().enumerate() {
            let Err(refusal) = rehearse(context, step).await else { continue };
            let subject = format!("Setup step {} (`{}`)", index + 1, step.call);
            let reason = describe_error(&refusal);
            if index == 0 {
                objections.obstacles.push(format!("{subject} would fail: {reason}."));
            } else if *refusal.code() == Code::InvalidInput {
                // Other refusals of a later step are normal: it often needs what an earlier step creates.
                objections.notes.push(format!(
                    "{subject} will fail, unless an earlier step changes this: {reason}."
                ));
            }
        }
    }

    /// Reads the findings once, as the built-in checks do.
    async fn read_findings(&self, context: &NodeContext, objections: &mut Objections) {
        let experiment = &self.plan.experiment;
        let Observation::Findings { list, .. } = probe_findings(context).await else { return };
        let Some(finding) = blocking_finding(&list, experiment) else { return };
        if experiment.setup.is_empty() {
            objections.obstacles.push(format!(
                "There is a critical finding that `ignore` does not name: {finding}."
            ));
        } else {
            objections.notes.push(format!(
                "The run is inconclusive unless the setup ends this critical finding, or `ignore` names it: {finding}."
            ));
        }
    }

    /// Reads each check of the file that must hold before the faults, once and on this node.
    async fn read_checks(&self, context: &NodeContext, objections: &mut Objections) {
        let checks = self.plan.experiment.checks.iter();
        let of_steady_state = checks.filter(|check| check.holds != CheckHolds::Sometimes);
        let complaints =
            join_all(of_steady_state.map(|check| complaint_about(context, check))).await;
        objections.obstacles.extend(complaints.into_iter().flatten());
    }

    /// Notes each type or name that faults are aimed at, and that no actor has. The program may still start such actors.
    fn note_missing_actors(&self, objections: &mut Objections) {
        let listed_count = self.plan.experiment.faults.len();
        for (index, fault) in self.plan.faults.iter().enumerate() {
            let Some(pattern) = &fault.actors else { continue };
            // The random faults follow the listed faults. It is enough that one of them finds an actor, on any node.
            let node = fault.node.as_ref().filter(|_| index < listed_count);
            if matching_actors(&self.surveys, fault, node) > 0 {
                continue;
            }
            let place = node.map_or_default(|node| format!(" on node {node}"));
            let note = format!(
                "No instrumented actor{place} matches `{pattern}`. The run is inconclusive unless one starts before its fault."
            );
            if !objections.notes.contains(&note) {
                objections.notes.push(note);
            }
        }
    }
}

/// Makes the dry run of a step.
async fn rehearse(context: &NodeContext, step: &ExperimentStep) -> Result<(), OperationError> {
    // The validation of the file has found each operation.
    let spec = context.registry().get(&step.call).ok_or_else(OperationError::internal)?;
    let arguments = Value::from(step.arguments.clone()).to_string();
    rehearse_step(context, spec, &arguments).await
}

/// Reads a check, and returns a sentence about it unless it holds.
async fn complaint_about(context: &NodeContext, check: &ExperimentCheck) -> Option<String> {
    let name = &check.name;
    // The index of the check and the number of acknowledged calls matter only to a runner.
    match probe_check(context, 0, check, 0).await {
        Observation::Value { holds: false, text, .. } => {
            Some(format!("The check `{name}` does not hold: {text}."))
        }
        Observation::NoValue { reason, .. } => {
            Some(format!("The check `{name}` gets no answer: {reason}."))
        }
        Observation::Value { holds: true, .. }
        | Observation::Members { .. }
        | Observation::Findings { .. }
        | Observation::NoFindings { .. }
        | Observation::Actors(_) => None,
    }
}
