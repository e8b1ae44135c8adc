//! The public form of descriptions and of their differences.

use std::collections::BTreeMap;

use arsenal_core::{
    answer::{Shortfall, columns},
    lean::SharedSort as _,
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The version of the format of a [`Description`].
pub(super) const FORMAT: u32 = 1;

/// The part with the versions of Arsenal and of the program.
pub(super) const VERSIONS: &str = "versions";

/// The part with the operations of the program.
pub(super) const OPERATIONS: &str = "operations";

/// The part with the operations of Arsenal itself, which a description has only on request.
pub const BUILT_IN: &str = "built_in_operations";

/// The part with the arguments of the blueprints.
pub(super) const BLUEPRINTS: &str = "blueprints";

/// The part with the settings of the node that has answered.
pub(super) const SETTINGS: &str = "settings";

/// The part with the number of voters.
pub(super) const VOTERS: &str = "voters";

/// The part with the thresholds of findings.
pub(super) const THRESHOLDS: &str = "thresholds";

/// The part with the rules of remedies.
pub(super) const RULES: &str = "rules";

/// The part with the children of the supervisor.
pub(super) const CHILDREN: &str = "children";

/// The part with the groups of children.
pub(super) const GROUPS: &str = "groups";

/// All parts that this release describes.
pub(super) const PARTS: [&str; 10] = [
    VERSIONS, OPERATIONS, BUILT_IN, BLUEPRINTS, SETTINGS, VOTERS, THRESHOLDS, RULES, CHILDREN,
    GROUPS,
];

/// The parts on which clients rely, so that their differences can break clients.
pub(super) const CONTRACT_PARTS: [&str; 3] = [OPERATIONS, BUILT_IN, BLUEPRINTS];

/// Maximum number of differences in an answer.
const LISTED_MAX: usize = 1000;

/// The items of one part of a description, by name.
pub(super) type Part = BTreeMap<String, Value>;

/// The description of a cluster. It has no secrets, addresses, ids or times, so equal clusters have equal descriptions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ClusterDescription", extend("x-arsenal-document" = true))]
pub struct Description {
    /// The version of this format: 1.
    pub format: u32,
    /// The parts of the cluster, such as `operations`, each with its items by name. A part that the program lacks is absent.
    pub parts: BTreeMap<String, BTreeMap<String, Value>>,
    /// The parts that could not be read, each as `part: reason`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(transform = Shortfall::Unanswered)]
    pub unread: Vec<String>,
}

/// The differences between two clusters, or between nodes.
#[derive(Clone, Debug, Default, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ClusterComparison")]
pub struct Comparison {
    /// The differences, at most 1,000. Differences that break clients come first.
    pub differences: Vec<Difference>,
    /// True if everything was compared, and nothing differs.
    pub is_equal: bool,
    /// The parts and nodes that could not be compared, each with the reason.
    #[schemars(transform = Shortfall::Unanswered)]
    pub not_compared: Vec<String>,
    /// Present if there are differences of the kind that `fail_on` names. The command then exits with 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Shortfall::Failed)]
    pub failure: Option<String>,
}

/// One difference between the two sides of a comparison.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ClusterDifference", transform = columns(["part", "name", "field", "from", "to", "Breaks=breaks_clients", "nodes"]))]
pub struct Difference {
    /// The part of the description, such as `operations`.
    pub part: String,
    /// The name of the item; `*` if one side lacks the whole part.
    pub name: String,
    /// The place within the item, such as `input.address.city`. A changed type is listed at its first place only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub field: Option<String>,
    /// The value on the first side; absent if that side has no value at this place.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<String>,
    /// The value on the second side; absent if that side has no value at this place.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<String>,
    /// True if a client that was written for the first side can fail with the second side.
    pub breaks_clients: bool,
    /// In a comparison of nodes: the nodes that form the second side. The first side is what most nodes have.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub nodes: Vec<NodeName>,
}

/// The differences that count as a failure.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FailOn {
    /// Every difference is a failure.
    Any,
    /// Only a difference that breaks clients is a failure.
    Breaking,
    /// No difference is a failure.
    Never,
}

impl Description {
    /// Returns the names of the parts that are listed as unread.
    pub(super) fn unread_parts(&self) -> impl Iterator<Item = &str> {
        // The entries are texts of the form `part: reason`, because saved descriptions have them so.
        self.unread.iter().filter_map(|entry| entry.split(':').next())
    }
}

impl Comparison {
    /// Puts the differences that break clients first, and sets `is_equal` and `failure`.
    #[must_use]
    pub fn judged(mut self, fail_on: FailOn) -> Self {
        self.differences.shared_sort_by_key(|difference| !difference.breaks_clients);
        let total = self.differences.len();
        let breaking = self.differences.partition_point(|difference| difference.breaks_clients);
        let has_failed = match fail_on {
            FailOn::Any => total > 0,
            FailOn::Breaking => breaking > 0,
            FailOn::Never => false,
        };
        self.failure = has_failed
            .then(|| format!("differences: {total}; differences that break clients: {breaking}"));
        self.is_equal = total == 0 && self.not_compared.is_empty();
        // The list is cut last, so that the verdict counts all differences.
        self.differences.truncate(LISTED_MAX);
        self
    }
}
