//! The public form of a profile, as `profile.stacks` returns it and `profile.import` reads it.

use arsenal_core::{
    answer::{Unit, columns},
    error::{Failure, OperationError},
    name::NodeName,
};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::ProfileBuilder;

/// The name of the frame for work that has no owner.
pub(crate) const UNLABELLED_NAME: &str = "other";

/// The quantity that a profile measures.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ProfileKind {
    /// The functions that use CPU time. Needs Linux.
    Cpu,
    /// The lines at which handlers and operations wait, or block their threads.
    Waits,
    /// The time for which actors keep threads busy, by supervision path. It is read from the counters of the actors.
    Busy,
    /// The functions that allocate memory. Needs `arsenal::profiles::Allocator` as the global allocator.
    Allocations,
}

/// A profile with all its stacks.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(extend("x-arsenal-document" = true))]
pub struct Profile {
    /// The description of the profile.
    pub summary: ProfileSummary,
    /// The frames of all stacks. Each frame is listed once, and stacks refer to it by its index.
    pub frames: Vec<Frame>,
    /// The stacks, each with its value.
    pub stacks: Vec<ProfileStack>,
}

/// The description of a profile.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["id", "kind", "title", "Age=started_at", "duration_ms", "type", "sandbox", "operation"]))]
pub struct ProfileSummary {
    /// The id of the profile, which begins with the name of the node that keeps it.
    pub id: String,
    /// The quantity that the profile measures.
    pub kind: ProfileKind,
    /// The title that the profile was given.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The start of the time that the profile covers (RFC 3339).
    #[schemars(extend("examples" = ["2026-01-31T12:00:00Z"]))]
    pub started_at: String,
    /// The length of the time that the profile covers, in ms.
    pub duration_ms: u64,
    /// The type of actors to which the profile is narrowed.
    #[serde(rename = "type", default, skip_serializing_if = "Option::is_none")]
    pub actor_type: Option<String>,
    /// The sandbox to which the profile is narrowed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub sandbox: Option<String>,
    /// The operation to which the profile is narrowed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub operation: Option<String>,
    /// The nodes whose stacks are in the profile.
    pub nodes: Vec<NodeProfile>,
    /// The nodes whose stacks are missing.
    pub failures: Vec<Failure>,
    /// Notes on what the stacks lack, such as lines, and how to get that.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
}

/// The part of one node in a profile.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["cluster", "node", "samples", "CPU time=cpu_ms", "Hz=rate_hz", "incomplete", "lost"]))]
pub struct NodeProfile {
    /// The cluster of the node, in a profile of several clusters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// The name of the node.
    pub node: NodeName,
    /// Number of samples that the node has contributed.
    pub samples: u64,
    /// Number of samples whose stacks do not reach the start of their thread.
    pub incomplete: u64,
    /// Number of further samples that were lost: there was no room for them, or a wait had ended before it was probed.
    pub lost: u64,
    /// The CPU time of the node's whole process, in ms; only for the kind `cpu`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cpu_ms: Option<u64>,
    /// The sampling rate that was reached, in samples for each second of CPU time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(transform = Unit::None)]
    pub rate_hz: Option<u64>,
    /// The build id of the node's program, if the program is stripped.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub build_id: Option<String>,
}

/// One level of a stack.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema)]
#[schemars(rename = "ProfileFrame")]
pub struct Frame {
    /// The kind of thing that the frame names.
    pub kind: FrameKind,
    /// The name of the node, the actor type, the function or whatever else the frame stands for.
    pub name: String,
    /// The source file of a function. The path begins with its package.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The line in the source file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub line: Option<u32>,
    /// True for a function of the program, false for a function of Arsenal or another library.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_own: bool,
}

/// The kind of thing that a frame names.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "ProfileFrameKind")]
#[non_exhaustive]
pub enum FrameKind {
    /// A cluster, in a profile of several clusters.
    Cluster,
    /// A node.
    Node,
    /// A sandbox.
    Sandbox,
    /// The type of a supervisor.
    Supervisor,
    /// The type of an actor.
    Actor,
    /// A message, or a callback.
    Message,
    /// An operation.
    Operation,
    /// A component of a node.
    Component,
    /// A function.
    Function,
    /// The kind of thing that a function waits for.
    Wait,
    /// Work that belongs to no actor, operation or component: the runtime, other tasks and other threads.
    #[serde(other)]
    Unlabelled,
}

/// A stack, with the time or the memory that was measured for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ProfileStack {
    /// Indexes into the frames of the profile: the node first, the function that ran or the wait last.
    pub frames: Vec<usize>,
    /// The value of the stack: microseconds, or bytes for the kind `allocations`.
    pub value: u64,
}

impl ProfileKind {
    /// Returns the kind as it appears in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Cpu => "cpu",
            Self::Waits => "waits",
            Self::Busy => "busy",
            Self::Allocations => "allocations",
        }
    }
}

impl Frame {
    /// Creates a frame that has no place in a source file.
    pub(crate) fn new(kind: FrameKind, name: impl Into<String>) -> Self {
        Self { kind, name: name.into(), file: None, line: None, is_own: false }
    }

    /// Returns the place of a function as `file:line`, if both are known.
    pub(super) fn place(&self) -> Option<String> {
        Some(format!("{}:{}", self.file.as_ref()?, self.line?))
    }

    /// Returns the name of the frame in the graph of a profile. Frames with the same title are shown as one.
    ///
    /// In a profile of waits, each `.await` of the program counts by itself, so the title has the line. In other
    /// profiles, all lines of a function count together.
    pub(super) fn title(&self, profile_kind: ProfileKind) -> String {
        let name = &self.name;
        if profile_kind == ProfileKind::Waits
            && self.is_own
            && let Some(place) = self.place()
        {
            let place_without_folders = place.rsplit('/').next().unwrap_or(&place);
            return format!("{name} ({place_without_folders})");
        }
        if self.kind == FrameKind::Wait { format!("[{name}]") } else { name.clone() }
    }
}

impl Profile {
    /// Returns the sum of the values of all stacks.
    pub fn total(&self) -> u64 {
        self.stacks.iter().map(|stack| stack.value).sum()
    }

    /// Returns the part of the profile that one node has recorded.
    ///
    /// # Errors
    ///
    /// `not_found` if the node has no part in the profile.
    pub fn of_node(mut self, node: &NodeName) -> Result<Self, OperationError> {
        let ProfileSummary { id, nodes, .. } = &self.summary;
        if !nodes.iter().any(|part| part.node == *node) {
            let names: Vec<NodeName> = nodes.iter().map(|part| part.node.clone()).collect();
            let error = OperationError::not_found(format!(
                "profile `{id}` has no samples from node `{node}`"
            ));
            return Err(error.suggest(format!("its nodes are {}", NodeName::listed(&names))));
        }
        let mut builder = ProfileBuilder::default();
        for stack in &self.stacks {
            let frames = self.frames_of(stack);
            // A stack belongs to the node on which it begins, even if it continues on others.
            let node_frame = frames.iter().find(|frame| frame.kind != FrameKind::Cluster);
            if node_frame.is_some_and(|frame| frame.name == node.as_str()) {
                builder.add(frames, stack.value);
            }
        }
        self.summary.nodes.retain(|part| part.node == *node);
        // The failures are those of other nodes, so this part is complete.
        self.summary.failures.clear();
        Ok(builder.finish(self.summary))
    }

    /// Returns the frames of one of the profile's stacks, the outermost first.
    pub(super) fn frames_of(&self, stack: &ProfileStack) -> Vec<&Frame> {
        stack.frames.iter().filter_map(|index| self.frames.get(*index)).collect()
    }

    /// Returns the number of samples of all nodes.
    ///
    /// A profile of busy time is read from counters, and has no sampling error. It counts as having endless samples.
    pub(super) fn sample_count(&self) -> u64 {
        if self.summary.kind == ProfileKind::Busy {
            return u64::MAX;
        }
        self.summary.nodes.iter().fold(0, |sum, node| sum.saturating_add(node.samples))
    }

    /// Returns the size that the stacks would have with the name and the file of each frame written out.
    pub(super) fn text_bytes(&self) -> usize {
        let frames = self.stacks.iter().flat_map(|stack| self.frames_of(stack));
        frames.map(|frame| frame.name.len() + frame.file.as_ref().map_or(0, String::len)).sum()
    }
}
