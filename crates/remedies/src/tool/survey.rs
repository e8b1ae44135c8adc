//! Collects all that a decision needs: a snapshot of the cluster, the alerts, the rules and the ledger.
//!
//! An alert outlasts its finding by many seconds. So the findings are read again for each survey, and no
//! rule acts on a problem that has just ended.
//!
//! The *ledger* is the stored list of the attempts, proposals and observations of all rules. The *claim* is the
//! conditional write that adds an entry to the ledger; of two nodes, only one succeeds. A *case* is the part of a
//! finding that one call can help, such as one stuck actor. The *site* is the cluster, or the single program, around
//! this node.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use arsenal_core::{
    context::NodeContext, error::OperationError, lean::CollectInserting as _, name::NodeName,
    process::ProcessId,
};
use arsenal_node::{
    alerts::{Alert, Alerts},
    findings::{Finding, FindingCode, FindingLevel, Inspection},
};
use tokio::time::Instant;

use super::{Remedies, process_share::call_process_share, rights::obstacle_of_rule};
use crate::{
    case::cases_of,
    decide::RemedyCandidate,
    ledger::Ledger,
    rule::{RemedyMode, StoredRule},
    snapshot::ClusterSnapshot,
};

/// The time within which a survey, its claim and the start of its call must all happen. An older survey,
/// as after a freeze of the node, justifies no call.
pub(super) const SURVEY_LIFETIME: Duration = Duration::from_secs(10);

/// The inputs of all decisions at one moment.
pub(super) struct Survey {
    /// The findings, nodes and processes.
    pub(super) snapshot: ClusterSnapshot,
    /// The ledger, as it was just before the findings were read.
    pub(super) ledger: Ledger,
    /// All rules by name.
    pub(super) rules: BTreeMap<String, StoredRule>,
    /// The alerts that fire.
    pub(super) firing_alerts: Vec<Alert>,
    /// The time from which the survey justifies no call.
    pub(super) expires_at: Instant,
}

impl Remedies {
    /// Takes a survey. If this node cannot act, the survey has an obstacle, and still serves to explain.
    pub(super) async fn survey(&self, context: &NodeContext) -> Result<Survey, OperationError> {
        let expires_at = Instant::now() + SURVEY_LIFETIME;
        let store_obstacle = self.catch_up_unless_blocked().await.err();

        // The ledger is read before the findings. If another attempt begins in between, the findings may
        // not show its effect, but the claim that follows from this survey fails.
        let ledger = self.store.ledger();
        let alerts = Alerts::of(context)?;
        // `None` asks for the present findings, and not for those of a past moment.
        let report = Inspection::of(context)?.findings(context, None).await?;
        let mut snapshot = ClusterSnapshot {
            obstacle: store_obstacle.or_else(|| clock_obstacle(&report.findings, context.node())),
            findings: report.findings,
            looked_at: report.looked_at,
            nodes: self.site.nodes(),
            silences: alerts.silences(),
            paused_by: self.store.pause().map(|pause| pause.by),
            ..ClusterSnapshot::default()
        };
        // A finding of the program's detector keeps the suggested requests of only one of its nodes. Each case needs
        // those of its own node.
        let merges_problems =
            |finding: &Finding| finding.code == FindingCode::Custom && finding.nodes.len() > 1;
        if snapshot.findings.iter().any(merges_problems) {
            snapshot.problems_by_node = Some(Inspection::problems(context).await?);
        }
        add_processes(context, &ledger, &mut snapshot).await?;
        snapshot.now_ms = self.now_ms();

        let rules = self.store.rules(context.registry());
        Ok(Survey { snapshot, ledger, rules, firing_alerts: alerts.firing(), expires_at })
    }

    /// Brings this node's copy of the store up to date. The error is the reason for which the node can
    /// claim nothing.
    async fn catch_up_unless_blocked(&self) -> Result<(), String> {
        if let Some(obstacle) = self.site.obstacle() {
            return Err(obstacle);
        }
        self.store.catch_up().await.map_err(|error| error.detail().to_owned())
    }

    /// Returns the cases of a survey that have a firing alert and a rule, the worst first.
    pub(super) async fn candidates<'a>(
        &self,
        context: &NodeContext,
        survey: &'a Survey,
    ) -> Vec<RemedyCandidate<'a>> {
        let mut candidates = Vec::new();
        for finding in &survey.snapshot.findings {
            for case in cases_of(finding, &survey.snapshot) {
                let Some(alert) = case.alert(&survey.firing_alerts) else { continue };
                let Some(named_rule) = case.rule_in_charge(&survey.rules) else { continue };
                let mut candidate = RemedyCandidate::new(case, alert, named_rule, context.parts());
                candidate.rule_obstacle = obstacle_of_rule(named_rule.stored, context);
                // The site may ask other nodes, which is wasted on a rule that cannot act anyway.
                if survey.snapshot.obstacle.is_none() && candidate.rule().mode != RemedyMode::Off {
                    self.apply_objections(context, &mut candidate).await;
                }
                candidates.push(candidate);
            }
        }
        candidates
    }

    /// Replaces each call of a candidate to which the site objects by that objection.
    async fn apply_objections(&self, context: &NodeContext, candidate: &mut RemedyCandidate<'_>) {
        for step_call in &mut candidate.step_calls {
            if let Ok(call) = step_call
                && let Some(objection) = self.site.objection(context, &call.redacted).await
            {
                *step_call = Err(objection);
            }
        }
    }
}

/// Returns an obstacle if the clock of this node is far off. Budgets compare this clock with times that
/// other nodes have stored.
fn clock_obstacle(findings: &[Finding], this_node: &NodeName) -> Option<String> {
    let skew = findings.iter().find(|finding| {
        finding.code == FindingCode::ClockSkew
            && finding.level == FindingLevel::Critical
            && finding.nodes.contains(this_node)
    })?;
    Some(format!("remedy budgets need a correct clock: {}", skew.evidence))
}

/// Asks all nodes for the processes and actor types that the findings and the open entries name, and adds
/// the answers to the snapshot.
async fn add_processes(
    context: &NodeContext,
    ledger: &Ledger,
    snapshot: &mut ClusterSnapshot,
) -> Result<(), OperationError> {
    let pids_of_findings = snapshot.findings.iter().flat_map(|finding| &finding.processes);
    let pids_of_entries = ledger.open_entries().filter_map(|entry| entry.attempt.process.as_ref());
    let pids: BTreeSet<ProcessId> =
        pids_of_findings.chain(pids_of_entries).cloned().collect_inserting();
    if pids.is_empty() {
        return Ok(());
    }
    let types_of_findings = snapshot.findings.iter().map(|finding| &finding.actor_type);
    let types_of_entries = ledger.open_entries().map(|entry| &entry.replaced_type);
    let actor_types = types_of_findings.chain(types_of_entries).flatten().cloned().collect();

    let shares = call_process_share(context, Vec::from_iter(pids), actor_types).await?;
    for (node, share) in shares.data {
        snapshot.actor_types.insert(node, share.types);
        for process in share.processes {
            snapshot.processes.insert(process.pid.clone(), process);
        }
    }
    Ok(())
}
