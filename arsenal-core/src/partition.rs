//! Decides if an operation may run on this side of a network partition. Pure.

use crate::{
    defect::Defect,
    error::{Code, OperationError},
    membership::{Cluster, Quorum, Verdict},
    spec::{OperationSpec, Partition},
};

/// Refuses an operation that needs the majority if this node is not certain to be part of it. The
/// operation did not run. The error contains the quorum.
pub fn admit(spec: &OperationSpec, quorum: &Quorum) -> Result<(), OperationError> {
    if spec.is_decided_by_voters && quorum.verdict == Verdict::Unstable {
        return Ok(());
    }
    match (spec.partition, reason(quorum.verdict)) {
        (Partition::Any, _) | (Partition::Majority, None) => Ok(()),
        (Partition::Majority, Some(_)) if Defect::NoGate.is_present() => Ok(()),
        (Partition::Majority, Some((code, why, next))) => {
            let detail = format!("`{}` was not run: {why}", spec.name);
            Err(OperationError::new(code, detail).with_quorum(quorum.clone()).suggest(next))
        }
    }
}

/// Like [`admit`], and refuses mutating requests if the node is leaving the cluster.
pub fn admit_here(
    spec: &OperationSpec,
    quorum: &Quorum,
    cluster: &dyn Cluster,
) -> Result<(), OperationError> {
    admit(spec, quorum)?;
    match (spec.partition, cluster.leaving()) {
        (Partition::Majority, Some(leaving)) => Err(leaving),
        (Partition::Majority, None) | (Partition::Any, _) => Ok(()),
    }
}

/// Returns the error for mutating requests on this side; `None` if they are allowed. The error
/// contains the quorum.
pub fn refusal(quorum: &Quorum) -> Option<OperationError> {
    let (code, why, next) = reason(quorum.verdict)?;
    Some(OperationError::new(code, why).with_quorum(quorum.clone()).suggest(next))
}

/// Returns the code, the reason and the next step if this side has no quorum.
fn reason(verdict: Verdict) -> Option<(Code, &'static str, &'static str)> {
    match verdict {
        Verdict::Solo | Verdict::Whole | Verdict::Majority => None,
        Verdict::Forming => Some((
            Code::ClusterForming,
            "this node has not reached a majority of the voters since it started",
            "start the missing voters, or check the flags --join and --voters",
        )),
        Verdict::Minority => Some((
            Code::MinorityPartition,
            "this node is cut off from the majority of the voters",
            "ask a node on the other side, or bring the missing voters back",
        )),
        Verdict::Unstable => Some((
            Code::ClusterUnstable,
            "the majority of the voters is not stable yet",
            "try again in a few seconds",
        )),
        Verdict::SplitBrain => Some((
            Code::SplitBrain,
            "two groups of nodes claim to decide for the cluster (split brain)",
            "choose the voters with `cluster.resolve_partition`; without `confirm`, it only shows what it would do",
        )),
    }
}

/// Returns true if this node's view of the cluster may be out of date.
pub fn is_stale(quorum: &Quorum) -> bool {
    let is_cut_off = matches!(quorum.verdict, Verdict::Minority | Verdict::SplitBrain);
    is_cut_off && !Defect::StaleUnmarked.is_present()
}
