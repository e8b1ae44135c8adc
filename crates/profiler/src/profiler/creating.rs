//! Creates a profile of several nodes, imports a profile, and reads a profile from the node that keeps it.
//!
//! A *share* is all that one node has recorded for a profile. Shares and profiles are sent and kept *packed*: as
//! compressed JSON.

use std::{collections::BTreeSet, time::Duration};

use arsenal_core::{
    context::NodeContext,
    duration::milliseconds,
    error::{Failure, OperationError, Violation},
    lean::CollectInserting as _,
    locks::IgnorePoison as _,
    membership::NodeStatus,
    name::NodeName,
};
use futures_util::future::join_all;
use tokio::time::{Instant, sleep};

use super::{
    Profiler,
    ids::node_that_keeps,
    operations::{call_read_packed, call_record_share},
};
use crate::{
    ProfilePlan,
    profile::{Packed, Profile, ProfileSummary, Share, merge},
};

/// The interval at which the progress of a profile is reported, and its cancellation is noticed.
const PROGRESS_EVERY: Duration = Duration::from_millis(250);

impl Profiler {
    /// Lets `nodes`, or else all nodes, record their shares. Merges the shares, and keeps the profile on this node.
    ///
    /// The progress is reported to the run of the operation. A node that gives no share is listed under `failures`.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the plan can give no profile, or names an unknown node; `conflict` if the run is cancelled; the
    /// errors of the nodes if none of them gives a share.
    pub async fn create(
        &self,
        context: &NodeContext,
        plan: ProfilePlan,
        nodes: Option<Vec<NodeName>>,
        title: Option<String>,
    ) -> Result<Profile, OperationError> {
        let now_ms = self.recorder.node.clock().millis();
        let plan = plan.with_fixed_moment(now_ms);
        plan.validate(context, now_ms).await?;
        let nodes = nodes_to_profile(context, nodes)?;
        let mut summary = self.initial_summary(&plan, title);
        let calls = nodes.iter().map(|node| call_record_share(context, node.clone(), plan.clone()));
        // Without `biased`, `select!` would draw a random number. Dropping the calls ends the recordings.
        let answers = tokio::select! {
            biased;
            answers = join_all(calls) => answers,
            () = report_progress_until_cancelled(context, &plan) => {
                return Err(OperationError::conflict("the profile was cancelled"));
            }
        };
        let mut packed_shares = Vec::new();
        for (node, answer) in nodes.into_iter().zip(answers) {
            match answer {
                Ok(share) => packed_shares.push(share),
                Err(error) => summary.failures.push(Failure::of_error(node, &error)),
            }
        }
        if packed_shares.is_empty() {
            // The zero is the number of nodes that have answered.
            return Err(OperationError::of_failures(0, summary.failures));
        }
        let merge_shares = move || {
            let shares: Result<Vec<Share>, _> = packed_shares.iter().map(Packed::unpack).collect();
            Ok(merge(summary, &shares?))
        };
        self.build_and_keep(merge_shares).await
    }

    /// Keeps a profile that this node has not recorded, under a new id. Returns the summary with that id.
    ///
    /// # Errors
    ///
    /// `invalid_input` if the profile is malformed or exceeds a limit.
    pub async fn import(&self, mut profile: Profile) -> Result<ProfileSummary, OperationError> {
        let validate = move || {
            profile.validate()?;
            profile.normalize();
            Ok(profile)
        };
        Ok(self.build_and_keep(validate).await?.summary)
    }

    /// Fetches a profile from the node that keeps it. With `of_node`, returns only the part of that node.
    ///
    /// # Errors
    ///
    /// `not_found` if there is no such profile or part; the error of the call if the node does not answer.
    pub async fn read(
        &self,
        context: &NodeContext,
        id: &str,
        of_node: Option<NodeName>,
    ) -> Result<Profile, OperationError> {
        let keeper =
            node_that_keeps(id, |node| context.membership().member(node.as_str()).is_some())?;
        let packed = call_read_packed(context, keeper, id.to_owned()).await?;
        let unpack = move || {
            let profile: Profile = packed.unpack()?;
            match &of_node {
                Some(node) => profile.of_node(node),
                None => Ok(profile),
            }
        };
        self.recorder.node.run_blocking(unpack).await?
    }

    /// Runs `build` on a blocking thread, and keeps the resulting profile under a new id.
    ///
    /// Returns the profile as it is kept: a very large profile has lost the functions of its smallest stacks.
    async fn build_and_keep(
        &self,
        build: impl FnOnce() -> Result<Profile, OperationError> + Send + 'static,
    ) -> Result<Profile, OperationError> {
        let node = &self.recorder.node;
        let id = self.store.lock().ignore_poison().new_id(node.name(), node.clock().millis());
        let build_and_pack = move || {
            let mut profile = build()?;
            profile.summary.id = id;
            Packed::of_profile(&profile)
        };
        let fitted = node.run_blocking(build_and_pack).await??;
        self.store.lock().ignore_poison().add(fitted.value.summary.clone(), fitted.packed);
        Ok(fitted.value)
    }

    /// Returns the summary of a profile that starts now. Its id, nodes, failures and notes are filled in later.
    fn initial_summary(&self, plan: &ProfilePlan, title: Option<String>) -> ProfileSummary {
        ProfileSummary {
            id: String::new(),
            kind: plan.kind,
            title,
            started_at: self.recorder.node.clock().now(),
            duration_ms: plan.duration_ms.into(),
            actor_type: plan.actor_type.as_ref().map(|pattern| pattern.as_str().to_owned()),
            sandbox: plan.sandbox.clone(),
            operation: plan.operation.clone(),
            nodes: Vec::new(),
            failures: Vec::new(),
            notes: Vec::new(),
        }
    }
}

/// Returns the requested nodes, or all members if none are requested.
///
/// Members that are down are included, so that the profile lists them as failures. Only members that have left are not.
///
/// # Errors
///
/// `invalid_input` if a requested node is no member.
pub(super) fn nodes_to_profile(
    context: &NodeContext,
    requested: Option<Vec<NodeName>>,
) -> Result<BTreeSet<NodeName>, OperationError> {
    let view = context.membership();
    let members = view.members.iter().filter(|member| member.status != NodeStatus::Left);
    let members: BTreeSet<NodeName> = members.map(|member| member.name.clone()).collect_inserting();
    let Some(requested) = requested.map(BTreeSet::from_iter) else { return Ok(members) };
    if requested.is_subset(&members) {
        return Ok(requested);
    }
    let violations = requested.difference(&members).map(|node| {
        let message = format!("`{node}` is not one of {}", NodeName::listed(&members));
        Violation::of_body("nodes", message)
    });
    Err(OperationError::invalid_input(violations))
}

/// Reports the progress of a profile, by the time that has passed. Returns only when the run is cancelled.
async fn report_progress_until_cancelled(context: &NodeContext, plan: &ProfilePlan) {
    let started_at = Instant::now();
    // A profile of the past has its samples already.
    let recording_time = if plan.at.is_some() { Duration::ZERO } else { plan.duration() };
    let total_seconds = u64::from(plan.duration_ms.div_ceil(1000));
    while !context.is_cancelled() {
        let elapsed = started_at.elapsed();
        if elapsed < recording_time {
            context.step("recording");
            context.progress(milliseconds(elapsed) / 1000, total_seconds);
        } else {
            context.step("reading the names of functions");
        }
        sleep(PROGRESS_EVERY).await;
    }
}
