//! A profile as two tables: the owners and the functions with the largest shares.
//!
//! The *owner* of a stack is the actor with its message, the operation or the component whose work the stack is.

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

use arsenal_core::{
    answer::{Shortfall, columns},
    lean::{CollectInserting as _, SharedSort as _},
    prelude::*,
};
use schemars::{JsonSchema, Schema, transform::Transform as _};
use serde::{Deserialize, Serialize};

use super::{Frame, FrameKind, Profile, ProfileKind, ProfileSummary, fraction::percent};

/// Number of rows in each table, unless the caller asks for another number.
pub const FUNCTIONS_SHOWN: u32 = 20;

/// The kinds of frames that stand before the owner of a stack, and say where the owner runs.
const LOCATION_KINDS: [FrameKind; 4] =
    [FrameKind::Cluster, FrameKind::Node, FrameKind::Sandbox, FrameKind::Supervisor];

/// A profile as tables of the owners and the functions with the largest shares.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = mark_failures)]
pub struct ProfileReport {
    /// The description of the profile.
    #[serde(flatten)]
    pub summary: ProfileSummary,
    /// The sum of all stacks; absent for the kind `allocations`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub total_ms: Option<u64>,
    /// The sum of all stacks; only for the kind `allocations`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub total_bytes: Option<u64>,
    /// The actors, operations and components with the largest shares.
    pub owners: Vec<ProfileOwner>,
    /// The functions with the largest shares, not counting the functions that they call.
    pub functions: Vec<ProfileFunction>,
}

/// The share of an owner of work: an actor type with one of its messages, an operation, or a component.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["Share=share_percent", "name", "kind"]))]
pub struct ProfileOwner {
    /// The name of the owner, such as `Till.Pay`.
    pub name: String,
    /// The kind of the owner.
    pub kind: FrameKind,
    /// The owner's share of the whole profile.
    pub share_percent: f64,
}

/// The share of a function in a profile.
#[derive(Clone, Debug, Serialize, Deserialize, JsonSchema)]
#[schemars(transform = columns(["Self=self_percent", "Total=total_percent", "function", "place", "waits_for"]))]
pub struct ProfileFunction {
    /// The name of the function.
    pub function: String,
    /// The file and the line at which the function has its largest share.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<String>,
    /// The kind of thing that the function waits for at this line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waits_for: Option<String>,
    /// True for a function of the program.
    pub is_own: bool,
    /// The function's share without the functions that it calls.
    pub self_percent: f64,
    /// The function's share including the functions that it calls.
    pub total_percent: f64,
}

/// The options for the tables of a profile.
#[derive(Clone, Copy, Debug, Serialize, Parameters)]
pub struct ProfileView {
    /// Counts the time or memory of a library function towards the program's function that called it. Profiles of the
    /// kind `waits` always do so.
    #[param(default = false)]
    pub own_code: bool,
    /// Maximum number of rows in each table.
    #[param(range(min = 1, max = 1000), default = FUNCTIONS_SHOWN)]
    pub limit: u32,
}

/// An owner or a function that uses a part of what a profile measures.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Consumer {
    /// The kind of the frame that names the consumer.
    pub(super) kind: FrameKind,
    /// The name, such as `Till.Pay` or `shop::charge`.
    pub(super) name: String,
}

/// The choice of the function to which the value of a stack is attributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Attribution {
    /// The innermost function, even if that is in a library.
    InnermostFunction,
    /// The innermost function of the program, if the stack has one.
    OwnCode,
}

/// The place to which the value of a stack is attributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StackEnd<'a> {
    /// The function, with its line.
    pub(super) function: &'a Frame,
    /// The kind of thing that the function waits for, in a profile of waits.
    pub(super) wait: Option<&'a str>,
}

/// The identity of a row in the table of functions.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct FunctionKey<'a> {
    /// The title of the function's frames; see [`Frame::title`].
    title: String,
    /// The kind of thing that the function waits for.
    wait: Option<&'a str>,
}

impl Attribution {
    /// Returns the attribution with which a view reads a profile of this kind.
    pub(super) fn of(view: ProfileView, kind: ProfileKind) -> Self {
        // Every wait ends in the runtime, so only the line of the program tells two waits apart.
        if view.own_code || kind == ProfileKind::Waits {
            Self::OwnCode
        } else {
            Self::InnermostFunction
        }
    }
}

impl Profile {
    /// Returns the tables of the owners and the functions with the largest shares.
    pub fn report(&self, view: ProfileView) -> ProfileReport {
        let total = self.total();
        let is_in_bytes = self.summary.kind == ProfileKind::Allocations;
        // Times in a profile are in microseconds.
        let rounded_total_ms = (total + 500) / 1000;
        let mut owners = Vec::new();
        for (Consumer { kind, name }, value) in largest(self.values_by_owner(), view.limit as usize)
        {
            owners.push(ProfileOwner { name, kind, share_percent: percent(value, total) });
        }
        ProfileReport {
            summary: self.summary.clone(),
            total_ms: (!is_in_bytes).then_some(rounded_total_ms),
            total_bytes: is_in_bytes.then_some(total),
            owners,
            functions: self.top_functions(view),
        }
    }

    /// Adds up the values of the stacks by their owners.
    pub(super) fn values_by_owner(&self) -> BTreeMap<Consumer, u64> {
        let mut values = BTreeMap::new();
        for stack in &self.stacks {
            if let Some(owner) = owner_of(&self.frames_of(stack)) {
                *values.entry(owner).or_default() += stack.value;
            }
        }
        values
    }

    /// Adds up the values of the stacks by the places to which they are attributed.
    pub(super) fn values_by_end(&self, attribution: Attribution) -> BTreeMap<StackEnd<'_>, u64> {
        let mut values = BTreeMap::new();
        for stack in &self.stacks {
            if let Some(end) = end_of(&self.frames_of(stack), attribution) {
                *values.entry(end).or_default() += stack.value;
            }
        }
        values
    }

    /// Returns the rows of the functions that have the largest shares without the functions that they call.
    fn top_functions(&self, view: ProfileView) -> Vec<ProfileFunction> {
        let kind = self.summary.kind;
        let mut self_values = BTreeMap::new();
        let mut hottest_lines = BTreeMap::new();
        // The largest value comes first, so the first frame of a function is its hottest line.
        for (end, value) in largest(self.values_by_end(Attribution::of(view, kind)), usize::MAX) {
            let key = FunctionKey { title: end.function.title(kind), wait: end.wait };
            *self_values.entry(key.clone()).or_default() += value;
            hottest_lines.entry(key).or_insert(end.function);
        }
        let total = self.total();
        let inclusive_values = self.inclusive_values_by_title();
        let mut rows = Vec::new();
        for (key, self_value) in largest(self_values, view.limit as usize) {
            let Some(frame) = hottest_lines.get(&key) else { continue };
            let inclusive_value = inclusive_values.get(&key.title).copied().unwrap_or(self_value);
            rows.push(ProfileFunction {
                function: frame.name.clone(),
                place: frame.place(),
                waits_for: key.wait.map(str::to_owned),
                is_own: frame.is_own,
                self_percent: percent(self_value, total),
                total_percent: percent(inclusive_value, total),
            });
        }
        rows
    }

    /// Returns for the title of each frame the sum of all stacks that pass through such a frame.
    fn inclusive_values_by_title(&self) -> BTreeMap<String, u64> {
        let titles: Vec<String> =
            self.frames.iter().map(|frame| frame.title(self.summary.kind)).collect();
        let mut values = BTreeMap::new();
        for stack in &self.stacks {
            // A recursive function counts only once for a stack.
            let distinct_titles: BTreeSet<&String> =
                stack.frames.iter().filter_map(|index| titles.get(*index)).collect_inserting();
            for title in distinct_titles {
                *values.entry(title.clone()).or_default() += stack.value;
            }
        }
        values
    }
}

/// Returns the owner of a stack. The name of an actor is followed by its message, as in `Till.Pay`.
fn owner_of(frames: &[&Frame]) -> Option<Consumer> {
    let mut from_owner = frames.iter().skip_while(|frame| LOCATION_KINDS.contains(&frame.kind));
    let owner = from_owner.next()?;
    let name = match from_owner.next() {
        Some(next) if next.kind == FrameKind::Message => format!("{}.{}", owner.name, next.name),
        Some(_) | None => owner.name.clone(),
    };
    Some(Consumer { kind: owner.kind, name })
}

/// Returns the place to which the value of a stack is attributed, or `None` if the stack ends without a function.
fn end_of<'a>(frames: &[&'a Frame], attribution: Attribution) -> Option<StackEnd<'a>> {
    // Each actor in a chain of calls begins with its node. The cause of the wait is in the last actor.
    let last_actor = frames.iter().copied().rev().take_while(|frame| frame.kind != FrameKind::Node);
    let mut innermost_first =
        last_actor.filter(|frame| frame.kind == FrameKind::Function).peekable();
    let innermost = *innermost_first.peek()?;
    let function = match attribution {
        Attribution::InnermostFunction => innermost,
        Attribution::OwnCode => innermost_first.find(|frame| frame.is_own).unwrap_or(innermost),
    };
    let wait_frame = frames.last().copied().filter(|frame| frame.kind == FrameKind::Wait);
    Some(StackEnd { function, wait: wait_frame.map(|frame| frame.name.as_str()) })
}

/// Marks `failures` in the schema of a report, so that a command exits with 7 ("some nodes did not answer") if a node's
/// part is missing.
///
/// The mark is not on [`ProfileSummary`] itself, because a list or a saved copy of such a profile is complete.
fn mark_failures(report_schema: &mut Schema) {
    let failures = report_schema.pointer_mut("/properties/failures");
    if let Some(Ok(failures_schema)) = failures.map(TryInto::try_into) {
        Shortfall::Unanswered.transform(failures_schema);
    }
}

/// Returns the `count_max` entries with the largest values, the largest first.
fn largest<K>(values: BTreeMap<K, u64>, count_max: usize) -> Vec<(K, u64)> {
    let mut entries: Vec<(K, u64)> = values.into_iter().collect();
    entries.shared_sort_by_key(|(_, value)| Reverse(*value));
    entries.truncate(count_max);
    entries
}
