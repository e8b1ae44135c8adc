//! `GET /api/v1/cluster/profiles/{id}/comparison`

use arsenal_core::{
    error::{Violation, ViolationPlace},
    prelude::*,
};
use arsenal_node::Node;
use arsenal_profiler::{
    Profiler,
    profile::{Profile, ProfileComparison, ProfileView, compare},
};

/// The two sides of a comparison.
#[derive(Debug, Parameters)]
pub struct ProfileSides {
    /// Only the stacks of this node.
    pub of_node: Option<NodeName>,
    /// The id of the profile to compare with.
    #[param(length(max = 200), values = "profile.list")]
    pub baseline: Option<String>,
    /// Only the stacks of this node in the baseline. Without `baseline`, the baseline is this node in the same profile.
    pub baseline_node: Option<NodeName>,
}

impl ProfileSides {
    /// Returns true if another profile, or a node of the same profile, is named as the baseline.
    pub(super) const fn has_baseline(&self) -> bool {
        self.baseline.is_some() || self.baseline_node.is_some()
    }

    /// Returns the profile with this id, and its baseline if one is named. The two are of the same kind.
    pub(super) async fn read(
        self,
        context: &NodeContext,
        id: &str,
    ) -> Result<(Profile, Option<Profile>), OperationError> {
        let profiler = Profiler::of(context)?;
        let has_baseline = self.has_baseline();
        let profile = profiler.read(context, id, self.of_node).await?;
        if !has_baseline {
            return Ok((profile, None));
        }
        let baseline_id = self.baseline.as_deref().unwrap_or(id);
        let baseline = profiler.read(context, baseline_id, self.baseline_node).await?;
        profile.check_comparable(&baseline)?;
        Ok((profile, Some(baseline)))
    }

    /// Returns the profile with this id and its baseline, which must be named.
    async fn read_both(
        self,
        context: &NodeContext,
        id: &str,
    ) -> Result<(Profile, Profile), OperationError> {
        let (profile, Some(baseline)) = self.read(context, id).await? else {
            let violation = Violation::of(
                ViolationPlace::Query,
                "baseline",
                "is required without `baseline_node`",
            );
            return Err(OperationError::invalid_input([violation]));
        };
        Ok((profile, baseline))
    }
}

/// Compares two profiles, or two nodes within one profile.
///
/// The shares of actors and functions are compared, so duration and load may differ.
#[operation(
    get,
    "/api/v1/cluster/profiles/{id}/comparison",
    tag = "profile",
    timeout = "15s",
    concurrency = 4,
    rehearse = rehearse,
    without_cluster
)]
pub async fn compare_profile(
    context: NodeContext,
    /// The id of the profile.
    #[param(length(max = 200), values = "profile.list")]
    id: String,
    /// The baseline, and the nodes to compare.
    #[param(flatten)]
    sides: ProfileSides,
    /// The options for the table of changes.
    #[param(flatten)]
    view: ProfileView,
) -> Result<ProfileComparison, OperationError> {
    let (profile, baseline) = sides.read_both(&context, &id).await?;
    Node::of(&context)?.run_blocking(move || compare(&profile, &baseline, view)).await?
}

/// Answers a dry run: checks that both profiles exist, and can be compared.
async fn rehearse(
    context: NodeContext,
    id: String,
    sides: ProfileSides,
    _view: ProfileView,
) -> Result<Vec<NodeName>, OperationError> {
    sides.read_both(&context, &id).await?;
    Ok(Vec::new())
}
