//! The dry runs of the operations that add a profile. Each makes the checks of its real run, and keeps nothing.

use arsenal_core::{
    context::NodeContext,
    error::{Code, Failure, OperationError},
    name::NodeName,
};
use futures_util::future::join_all;
use serde::Serialize;

use super::{Profiler, creating::nodes_to_profile, operations::call_check_share};
use crate::{
    ProfilePlan,
    profile::{Packed, Profile},
};

/// The preview of a profile in which some nodes would not take part.
#[derive(Serialize)]
struct PartialPreview {
    /// The nodes that would refuse, with their reasons.
    failures: Vec<Failure>,
}

impl Profiler {
    /// Checks what [`Self::create`] would check, and returns the nodes that would be asked to record.
    ///
    /// Nodes that would refuse while others record are listed in the preview of the dry run.
    ///
    /// # Errors
    ///
    /// `invalid_input` as for a real run; the refusals of the nodes if all of them would refuse.
    pub async fn rehearse_create(
        &self,
        context: &NodeContext,
        plan: &ProfilePlan,
        nodes: Option<Vec<NodeName>>,
    ) -> Result<Vec<NodeName>, OperationError> {
        let now_ms = self.recorder.node.clock().millis();
        let plan = plan.clone().with_fixed_moment(now_ms);
        plan.validate(context, now_ms).await?;
        let nodes: Vec<NodeName> = nodes_to_profile(context, nodes)?.into_iter().collect();
        let checks = nodes.iter().map(|node| call_check_share(context, node.clone(), plan.clone()));
        let mut failures = Vec::new();
        for (node, answer) in nodes.iter().zip(join_all(checks).await) {
            // A node refuses with `conflict` if it cannot take such a profile, and with `gone` if it lacks the samples.
            // Other errors say nothing about the real run: a node of an earlier release lacks this check, but records.
            // Nodes that cannot be reached are marked by the dry run itself.
            if let Err(error) = answer
                && matches!(error.code(), Code::Conflict | Code::Gone)
            {
                failures.push(Failure::of_error(node.clone(), &error));
            }
        }
        if failures.len() == nodes.len() {
            let answered_count = 0;
            return Err(OperationError::of_failures(answered_count, failures));
        }
        if !failures.is_empty() {
            context.preview(&PartialPreview { failures });
        }
        Ok(nodes)
    }

    /// Checks what [`Self::import`] would check.
    ///
    /// # Errors
    ///
    /// The errors of a real import: the profile is invalid, or too large.
    pub async fn rehearse_import(&self, profile: Profile) -> Result<(), OperationError> {
        let check = move || {
            profile.validate()?;
            // Only packing shows whether the profile is too large to be kept.
            Packed::of_profile(&profile).map(drop)
        };
        self.recorder.node.run_blocking(check).await?
    }
}
