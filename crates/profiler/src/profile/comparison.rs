//! Compares a profile with a baseline.
//!
//! The *share* of an actor or a function is its part of the whole profile. Shares are compared, not absolute values, so
//! the duration and the load of the two profiles may differ. Profiles are samples, so a difference counts as significant
//! only if chance does not explain it.

use std::collections::{BTreeMap, BTreeSet};

use arsenal_core::{
    answer::columns,
    error::OperationError,
    lean::{CollectInserting as _, SharedSort as _},
    name::NodeName,
};
use arsenal_node::findings::wording;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{
    FrameKind, Profile, ProfileKind, ProfileView,
    fraction::{fraction, to_percent},
    report::{Attribution, Consumer},
};

/// The number of standard errors that a significant difference reaches. Many shares are compared at once, so with a
/// lower number some would differ by chance.
const STANDARD_ERRORS_MIN: f64 = 3.0;

/// The smallest difference of shares that is significant, however many samples there are.
const DIFFERENCE_MIN: f64 = 0.02;

/// Maximum number of changes that the summary names.
const CHANGES_IN_SUMMARY_MAX: usize = 3;

/// The differences between a profile and its baseline.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
pub struct ProfileComparison {
    /// The main differences, as sentences.
    pub summary: String,
    /// The actors, operations and functions whose shares differ most.
    pub changes: Vec<ProfileChange>,
}

/// The shares of a function or of an owner in two profiles.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns([
    "Change=change_points", "Baseline=baseline_percent", "Share=share_percent", "name", "kind", "Significant=is_significant",
]))]
pub struct ProfileChange {
    /// The name of the function or the owner. If a function waits, the kind of the wait follows in brackets.
    pub name: String,
    /// The kind of thing that `name` names.
    pub kind: FrameKind,
    /// The share in the baseline. The share of a function does not include the functions that it calls.
    pub baseline_percent: f64,
    /// The share in the profile.
    pub share_percent: f64,
    /// The difference of the two shares, in percentage points.
    pub change_points: f64,
    /// True if the difference is too large to be chance, given the number of samples.
    pub is_significant: bool,
}

/// The shares of the actors, operations and functions of one profile.
struct Distribution {
    /// The value of each of them.
    values: BTreeMap<Consumer, u64>,
    /// The total of the profile.
    total: u64,
    /// The number of samples on which the values rest.
    sample_count: u64,
}

/// Compares a profile with its baseline, and returns the largest changes first.
///
/// # Errors
///
/// `conflict` if the two profiles are of different kinds.
pub fn compare(
    profile: &Profile,
    baseline: &Profile,
    view: ProfileView,
) -> Result<ProfileComparison, OperationError> {
    profile.check_comparable(baseline)?;
    // An empty profile has no shares. Each function of the other profile would seem to have risen from 0 %.
    if let Some(emptiness) = describe_emptiness(profile, baseline) {
        let loads = describe_loads(profile, baseline);
        let summary = format!("{loads} {emptiness}, so no shares can be compared.");
        return Ok(ProfileComparison { summary, changes: Vec::new() });
    }
    let after = Distribution::of(profile, view);
    let before = Distribution::of(baseline, view);
    let consumers: BTreeSet<&Consumer> =
        after.values.keys().chain(before.values.keys()).collect_inserting();
    let mut changes: Vec<ProfileChange> =
        consumers.into_iter().map(|consumer| change_of(consumer, &before, &after)).collect();
    changes.shared_sort_by(|left, right| {
        right.change_points.abs().total_cmp(&left.change_points.abs())
    });
    // The summary is made first, so that it does not depend on the number of rows.
    let summary = summarize(profile, baseline, &changes);
    changes.truncate(view.limit as usize);
    Ok(ProfileComparison { summary, changes })
}

/// Returns how the share of an actor, an operation or a function has changed.
fn change_of(consumer: &Consumer, before: &Distribution, after: &Distribution) -> ProfileChange {
    let old_share = before.share_of(consumer);
    let new_share = after.share_of(consumer);
    let difference = new_share - old_share;
    // This is the standard error of the difference between two proportions, if both had the mean of the two shares.
    let mean_share = f64::midpoint(new_share, old_share);
    let inverse_sample_counts = fraction(1, after.sample_count) + fraction(1, before.sample_count);
    let standard_error = (mean_share * (1.0 - mean_share) * inverse_sample_counts).sqrt();
    ProfileChange {
        name: consumer.name.clone(),
        kind: consumer.kind,
        baseline_percent: to_percent(old_share),
        share_percent: to_percent(new_share),
        // Adding zero turns a rounded −0.0 into 0.0.
        change_points: to_percent(difference) + 0.0,
        is_significant: difference.abs()
            >= DIFFERENCE_MIN.max(STANDARD_ERRORS_MIN * standard_error),
    }
}

/// Returns sentences about the load of both profiles, and about the largest significant changes.
fn summarize(profile: &Profile, baseline: &Profile, changes: &[ProfileChange]) -> String {
    let mut sentences = vec![describe_loads(profile, baseline)];
    let significant_changes = changes.iter().filter(|change| change.is_significant);
    let (function_changes, owner_changes): (Vec<_>, Vec<_>) =
        significant_changes.partition(|change| change.kind == FrameKind::Function);
    // One actor or operation says where the change is; the functions say what it is.
    let main_changes = owner_changes.into_iter().take(1).chain(function_changes);
    for change in main_changes.take(CHANGES_IN_SUMMARY_MAX) {
        let ProfileChange { name, baseline_percent, share_percent, .. } = change;
        let verb = if change.change_points > 0.0 { "rose" } else { "fell" };
        sentences.push(format!(
            "The share of `{name}` {verb} from {baseline_percent} % to {share_percent} %."
        ));
    }
    if !changes.iter().any(|change| change.is_significant) {
        sentences.push(String::from("No share differs by more than could be chance."));
    }
    sentences.join(" ")
}

/// Says which of the two profiles is empty; `None` if both have stacks.
const fn describe_emptiness(profile: &Profile, baseline: &Profile) -> Option<&'static str> {
    match (profile.stacks.is_empty(), baseline.stacks.is_empty()) {
        (true, true) => Some("Both profiles are empty"),
        (true, false) => Some("The profile is empty"),
        (false, true) => Some("The baseline is empty"),
        (false, false) => None,
    }
}

/// Returns the sentence about the absolute load of both profiles.
fn describe_loads(profile: &Profile, baseline: &Profile) -> String {
    format!("{}, against {} in the baseline.", describe_load(profile), describe_load(baseline))
}

/// Returns the absolute load of a profile as text, such as "1.50 cores in use on a and b".
fn describe_load(profile: &Profile) -> String {
    let summary = &profile.summary;
    // Microseconds for each microsecond are a number of cores or handlers; bytes for each microsecond are MB/s.
    let duration_micros = summary.duration_ms.saturating_mul(1000);
    let load = fraction(profile.total(), duration_micros);
    let unit = match summary.kind {
        ProfileKind::Cpu => "cores in use",
        ProfileKind::Waits => "handlers waiting",
        ProfileKind::Busy => "threads busy",
        ProfileKind::Allocations => "MB/s allocated",
    };
    let nodes: Vec<NodeName> = summary.nodes.iter().map(|part| part.node.clone()).collect();
    format!("{load:.2} {unit} on {}", wording::list(&nodes))
}

impl Distribution {
    /// Adds up the stacks of a profile by their owners (the actors, operations or components whose work they are), and
    /// by the functions in which they end.
    fn of(profile: &Profile, view: ProfileView) -> Self {
        let mut values = profile.values_by_owner();
        let attribution = Attribution::of(view, profile.summary.kind);
        for (end, value) in profile.values_by_end(attribution) {
            // The name has no line, because lines move between two versions of a program.
            let function = &end.function.name;
            let name = match end.wait {
                Some(wait) => format!("{function} [{wait}]"),
                None => function.clone(),
            };
            *values.entry(Consumer { kind: FrameKind::Function, name }).or_default() += value;
        }
        Self { values, total: profile.total(), sample_count: profile.sample_count() }
    }

    /// Returns the share of an actor, an operation or a function, from 0 to 1.
    fn share_of(&self, consumer: &Consumer) -> f64 {
        fraction(self.values.get(consumer).copied().unwrap_or(0), self.total)
    }
}

impl Profile {
    /// Checks that this profile measures the same thing as a baseline.
    ///
    /// # Errors
    ///
    /// `conflict` if the two profiles are of different kinds.
    pub fn check_comparable(&self, baseline: &Self) -> Result<(), OperationError> {
        if self.summary.kind == baseline.summary.kind {
            return Ok(());
        }
        let kind = self.summary.kind.as_str();
        let baseline_kind = baseline.summary.kind.as_str();
        Err(OperationError::conflict(format!(
            "the profile has the kind `{kind}` and the baseline has `{baseline_kind}`; only profiles of the same kind can be compared"
        )))
    }
}
