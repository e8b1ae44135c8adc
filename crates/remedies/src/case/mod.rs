//! Splits findings into cases. Pure.
//!
//! One finding can cover many processes on many nodes, but one call helps only one of them. So each
//! part is decided, budgeted and proved separately, as a [`Case`].

mod matching;
mod target;

use std::time::UNIX_EPOCH;

use arsenal_actors::process::{ProcessFacts, Replacement};
use arsenal_core::{name::NodeName, process::ProcessId};
use arsenal_node::{
    alerts::Alert,
    findings::{Finding, FindingCode, NextOperation},
};

pub(crate) use self::{matching::NamedRule, target::is_node_target};
use crate::{
    finding_kinds::{
        is_about_absent_nodes, is_about_child, is_about_factory, is_about_processes, subject_of,
    },
    snapshot::{ClusterSnapshot, NodeState},
};

/// The part of a finding that one call can help.
#[derive(Clone, Debug)]
pub(crate) struct Case<'a> {
    /// The whole finding.
    pub(crate) finding: &'a Finding,
    /// The name by which a rule's attempts are counted against its budget, such as `Worker@a`. The name stays the same
    /// when a process is restarted.
    pub(crate) target: String,
    /// The affected node, unless the finding is about the cluster as a whole.
    pub(crate) node: Option<&'a NodeName>,
    /// The state of the affected node, if that node is a member.
    pub(crate) node_state: Option<&'a NodeState>,
    /// The affected process, if the finding names a process that still runs.
    pub(crate) process: Option<&'a ProcessFacts>,
    /// The name of the affected child: a process that the cluster keeps running, on any node.
    pub(crate) child: Option<&'a str>,
    /// The ready-made requests that the finding suggests, as the affected node has reported them.
    pub(crate) offers: &'a [NextOperation],
}

/// Returns the cases of a finding.
///
/// A process that the snapshot does not describe has no case: the process has ended, or its node has
/// not answered. A factory has a case on each of its nodes, whether or not its actor is described.
pub(crate) fn cases_of<'a>(finding: &'a Finding, snapshot: &'a ClusterSnapshot) -> Vec<Case<'a>> {
    let running_processes =
        || finding.processes.iter().filter_map(|pid| snapshot.processes.get(pid));
    let case_of_process = |process: &'a ProcessFacts| {
        Case::new(finding, Some(&process.pid.node), Some(process), snapshot)
    };

    if finding.code == FindingCode::Deadlock {
        // The restart of one member breaks the cycle. The choice prefers a member that can be
        // restarted, and goes by the target, so that a relapse spends the same budget.
        let members = running_processes().map(case_of_process);
        let chosen =
            members.min_by_key(|case| (case.has_irreplaceable_process(), case.target.clone()));
        return chosen.into_iter().collect();
    }
    if is_about_processes(finding.code)
        && !finding.processes.is_empty()
        && !is_about_factory(finding)
    {
        return running_processes().map(case_of_process).collect();
    }
    if finding.nodes.is_empty() {
        return vec![Case::new(finding, None, None, snapshot)];
    }
    let case_of_node = |node: &'a NodeName| {
        let process = running_processes().find(|process| process.pid.node == *node);
        Case::new(finding, Some(node), process, snapshot)
    };
    finding.nodes.iter().map(case_of_node).collect()
}

impl<'a> Case<'a> {
    /// Creates the case of a finding for a node, and perhaps for a process on that node.
    fn new(
        finding: &'a Finding,
        node: Option<&'a NodeName>,
        process: Option<&'a ProcessFacts>,
        snapshot: &'a ClusterSnapshot,
    ) -> Self {
        let child = if is_about_child(finding.code) {
            Some(subject_of(finding))
        } else {
            process.and_then(|process| process.child.as_deref())
        };
        let mut case = Self {
            finding,
            target: String::new(),
            node,
            node_state: node.and_then(|node| snapshot.nodes.get(node)),
            process,
            child,
            offers: offers_on_node(finding, node, snapshot),
        };
        case.target = target::target_of(&case);
        case
    }

    /// Returns the id of the affected process.
    pub(crate) fn pid(&self) -> Option<&ProcessId> {
        self.process.map(|process| &process.pid)
    }

    /// Returns the actor type of the affected process, or else the type that the finding names.
    pub(crate) fn actor_type(&self) -> Option<&String> {
        match self.process {
            Some(process) => Some(&process.actor_type),
            None => self.finding.actor_type.as_ref(),
        }
    }

    /// Returns true if nothing would start a successor of the affected process.
    fn has_irreplaceable_process(&self) -> bool {
        self.process.is_some_and(|process| matches!(process.replacement, Replacement::None(_)))
    }

    /// Returns the time at which the case began, in ms since 1970.
    ///
    /// If only the start of the whole finding is known, this is the earliest time that is possible.
    pub(crate) fn began_at_ms(&self, alert: &Alert, snapshot: &ClusterSnapshot) -> i64 {
        if let Some(began_at_ms) = self.measured_start_ms(snapshot) {
            // A handler is a problem only from the end of its limit, or from its last sign of life.
            let since = self
                .finding
                .since
                .as_deref()
                .filter(|_| self.finding.code == FindingCode::StuckHandler);
            return since
                .and_then(parse_time_ms)
                .map_or(began_at_ms, |since_ms| since_ms.min(snapshot.now_ms).max(began_at_ms));
        }
        let finding_start = parse_time_ms(self.finding.since.as_ref().unwrap_or(&alert.since));
        // A process cannot have had the problem before the process started.
        let process_start = self.process.map(|process| snapshot.start_of(process));
        let began_at_ms = finding_start.max(process_start).unwrap_or(alert.fired_at_ms);
        began_at_ms.min(snapshot.now_ms)
    }

    /// Returns the exact start of the case in ms since 1970, if the process or the node measures it:
    /// the start of a handler that hangs, or the last change of the status of an absent node.
    pub(crate) fn measured_start_ms(&self, snapshot: &ClusterSnapshot) -> Option<i64> {
        let code = self.finding.code;
        let duration_ms = if matches!(code, FindingCode::StuckHandler | FindingCode::Deadlock) {
            self.process?.handling_ms?
        } else if is_about_absent_nodes(code) {
            // `u64::MAX` stands for a status that has never changed.
            self.node_state.map(|node| node.status_ms).filter(|&status_ms| status_ms < u64::MAX)?
        } else {
            return None;
        };
        Some(snapshot.time_before(duration_ms))
    }
}

/// Returns the operations that a finding offers for one of its nodes.
///
/// A finding of the program's detector keeps the offers of only one node, and their arguments may
/// differ between nodes. So these offers come from the problem that the node itself has reported.
fn offers_on_node<'a>(
    finding: &'a Finding,
    node: Option<&NodeName>,
    snapshot: &'a ClusterSnapshot,
) -> &'a [NextOperation] {
    // `Custom` is the code of all findings from the program's own detectors.
    if finding.code != FindingCode::Custom {
        return &finding.next;
    }
    let (Some(node), Some(problems_by_node)) = (node, &snapshot.problems_by_node) else {
        return &finding.next;
    };
    // The subject of such a finding is `DETECTOR:SUBJECT`, or only the name of the detector.
    let full_subject = subject_of(finding);
    let (detector, subject) = full_subject.split_once(':').unwrap_or((full_subject, ""));
    let mut problems = problems_by_node.get(node).into_iter().flatten();
    match problems.find(|problem| problem.detector == detector && problem.subject == subject) {
        Some(problem) => &problem.next,
        None => &[],
    }
}

/// Converts a time in RFC 3339 to ms since 1970.
fn parse_time_ms(text: &str) -> Option<i64> {
    let time = humantime::parse_rfc3339(text).ok()?;
    let since_epoch = time.duration_since(UNIX_EPOCH).ok()?;
    i64::try_from(since_epoch.as_millis()).ok()
}
